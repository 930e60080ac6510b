//go:build unix

package cli

import (
	"os"
	"os/signal"
	"syscall"
)

// surviveClosedPipe makes a write to a closed pipe return an error instead of ending the process, until stop is called.
func surviveClosedPipe() (stop func()) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGPIPE)
	return func() { signal.Stop(signals) }
}
