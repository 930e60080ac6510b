package cputime

import (
	"syscall"
	"time"
)

// Times returns the CPU time of the process itself, and the time that the system has spent on its behalf.
func Times() (user, system time.Duration) {
	var u syscall.Rusage
	process, _ := syscall.GetCurrentProcess() // Neither call can fail for the calling process.
	_ = syscall.GetProcessTimes(process, &u.CreationTime, &u.ExitTime, &u.KernelTime, &u.UserTime)
	return duration(u.UserTime), duration(u.KernelTime)
}

func duration(t syscall.Filetime) time.Duration {
	const tick = 100 * time.Nanosecond
	return (time.Duration(t.HighDateTime)<<32 | time.Duration(t.LowDateTime)) * tick
}
