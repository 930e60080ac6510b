package runs

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"syscall"

	"github.com/gofrs/flock"
)

// TryLock takes a lock without waiting. Tests replace it.
var TryLock = (*flock.Flock).TryLock

// Lock keeps other processes out of a run directory until unlock is called or this process ends.
// It returns ErrBusy if another process has the lock, and ErrNoLocks if the file system has no locks.
func Lock(dir string) (unlock func(), err error) {
	path := filepath.Join(dir, LockFile)
	f, err := openRegular(path, os.O_CREATE|os.O_RDWR)
	if err != nil {
		return nil, fmt.Errorf("the run directory cannot be locked: %w", err)
	}
	f.Close()
	lock := flock.New(path, flock.SetFlag(os.O_CREATE|os.O_RDWR|regularFlags), flock.SetPermissions(0o666))
	switch locked, err := TryLock(lock); {
	case isUnsupported(err):
		return nil, ErrNoLocks
	case err != nil:
		return nil, fmt.Errorf("the run directory %s cannot be locked: %w; choose one on another file system", dir, err)
	case !locked:
		return nil, ErrBusy
	}
	return func() { _ = lock.Unlock() }, nil // The lock ends with the process in any case.
}

// isUnsupported reports whether err comes from a file system without locks.
func isUnsupported(err error) bool {
	const invalidFunction = syscall.Errno(1) // ERROR_INVALID_FUNCTION of Windows
	return errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.ENOLCK) ||
		runtime.GOOS == "windows" && errors.Is(err, invalidFunction)
}
