//go:build unix

package cputime

import (
	"syscall"
	"time"
)

// Times returns the CPU time of the process itself, and the time that the system has spent on its behalf.
func Times() (user, system time.Duration) {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // The call cannot fail for the calling process.
	return time.Duration(u.Utime.Nano()), time.Duration(u.Stime.Nano())
}
