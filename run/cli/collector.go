package cli

import (
	"os"
	"runtime/debug"
	"sync"
)

// collector counts the running commands that need frequent garbage collection.
var collector struct {
	sync.Mutex
	users   int
	percent int // to restore after the last user
}

// collectOften makes the garbage collector run more often until restore is called, if the
// memory limit is small. By default, Go lets garbage grow to 4 MiB, which is a noticeable
// share of such a limit. The environment variable GOGC takes precedence.
func collectOften(limit uint64) (restore func()) {
	const smallLimit, percent = 64 << 20, 25
	if limit == 0 || limit > smallLimit || os.Getenv("GOGC") != "" {
		return func() {}
	}
	collector.Lock()
	defer collector.Unlock()
	if collector.users++; collector.users == 1 {
		collector.percent = debug.SetGCPercent(percent)
	}
	return func() {
		collector.Lock()
		defer collector.Unlock()
		if collector.users--; collector.users == 0 {
			debug.SetGCPercent(collector.percent)
		}
	}
}
