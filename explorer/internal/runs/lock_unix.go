//go:build linux || darwin || freebsd

package runs

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
)

// Flock is the system call. Tests replace it.
var Flock = syscall.Flock

// Lock keeps other processes out of a run directory until the returned
// function is called, or this process ends in any way. If another has it the error is
// ErrBusy; if the file system has no locks it is ErrNoLocks.
func Lock(dir string) (unlock func(), err error) {
	f, err := openRegular(filepath.Join(dir, LockFile), os.O_CREATE|os.O_RDWR)
	if err != nil {
		return nil, fmt.Errorf("runs: the run directory cannot be locked: %w", err)
	}
	if err := Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		f.Close()
		if errors.Is(err, syscall.EWOULDBLOCK) {
			return nil, ErrBusy
		}
		if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.ENOLCK) {
			return nil, ErrNoLocks
		}
		return nil, fmt.Errorf("runs: the run directory %s cannot be locked: %w; give one on another file system", dir, err)
	}
	return func() {
		// Close alone keeps the lock while another goroutine starts a process,
		// because the child shares the descriptor between fork and exec.
		_ = Flock(int(f.Fd()), syscall.LOCK_UN)
		f.Close()
	}, nil
}
