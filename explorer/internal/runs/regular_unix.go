//go:build unix

package runs

import "syscall"

// regularFlags protect against a file that is replaced just before it is opened.
const regularFlags = syscall.O_NOFOLLOW | syscall.O_NONBLOCK
