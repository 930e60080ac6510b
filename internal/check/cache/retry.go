package cache

import (
	"errors"
	"io/fs"
	"runtime"
	"syscall"
	"time"
)

// whileShared runs an operation on an entry. Windows cannot replace a file that is being
// read, or read one that is being replaced, so it retries there for about two seconds.
func whileShared(operation func() error) error {
	const sharingViolation = syscall.Errno(32)
	for delay := time.Millisecond; ; delay += time.Millisecond {
		err := operation()
		shared := errors.Is(err, fs.ErrPermission) || errors.Is(err, sharingViolation)
		if runtime.GOOS != "windows" || !shared || delay > 60*time.Millisecond {
			return err
		}
		time.Sleep(delay)
	}
}
