//go:build linux || darwin || freebsd

package bench

import (
	"runtime"
	"syscall"
)

// peakRSS is the largest resident set of this process so far, in bytes.
func peakRSS() uint64 {
	unit := uint64(1024)
	if runtime.GOOS == "darwin" {
		unit = 1
	}
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // cannot fail for one's own process
	return uint64(u.Maxrss) * unit
}
