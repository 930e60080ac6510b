package runs

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// Lock keeps other processes out of a run directory until unlock is called or this process ends.
// It returns ErrBusy if another process has the lock, and ErrNoLocks if the file system has no locks.
func Lock(dir string) (unlock func(), err error) {
	f, err := openRegular(filepath.Join(dir, LockFile), os.O_CREATE|os.O_RDWR)
	if err != nil {
		return nil, fmt.Errorf("runs: the run directory cannot be locked: %w", err)
	}
	// Windows refuses to read a locked range, so the range is far beyond the end of the file.
	const flags = windows.LOCKFILE_EXCLUSIVE_LOCK | windows.LOCKFILE_FAIL_IMMEDIATELY
	if err = windows.LockFileEx(windows.Handle(f.Fd()), flags, 0, 1, 0, &windows.Overlapped{Offset: 1 << 30}); err == nil {
		return func() { f.Close() }, nil
	}
	f.Close()
	switch {
	case errors.Is(err, windows.ERROR_LOCK_VIOLATION):
		return nil, ErrBusy
	case errors.Is(err, errors.ErrUnsupported), errors.Is(err, windows.ERROR_INVALID_FUNCTION):
		return nil, ErrNoLocks
	}
	return nil, fmt.Errorf("runs: the run directory %s cannot be locked: %w; choose one on another file system", dir, err)
}
