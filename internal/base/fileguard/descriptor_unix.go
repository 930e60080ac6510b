//go:build unix

package fileguard

import (
	"os"

	"golang.org/x/sys/unix"
)

// withoutWaiting is the flag that opens a named pipe only if it has a reader.
const withoutWaiting = unix.O_NONBLOCK

// duplicate returns a copy of a descriptor that the process has inherited for writing.
// Go marks each descriptor that it opens as close-on-exec, so a wrong number cannot reach one of mc's own files.
func duplicate(number int, name string) (*os.File, error) {
	flags, err := unix.FcntlInt(uintptr(number), unix.F_GETFD, 0)
	if err != nil || flags&unix.FD_CLOEXEC != 0 {
		return nil, errNotInherited
	}
	status, err := unix.FcntlInt(uintptr(number), unix.F_GETFL, 0)
	if err != nil || status&unix.O_ACCMODE == unix.O_RDONLY {
		return nil, errNotInherited
	}
	copied, err := unix.FcntlInt(uintptr(number), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	return os.NewFile(uintptr(copied), name), nil
}
