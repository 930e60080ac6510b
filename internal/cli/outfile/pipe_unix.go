//go:build unix

package outfile

import "syscall"

// withoutWaiting is the flag that opens a named pipe only if it has a reader.
const withoutWaiting = syscall.O_NONBLOCK
