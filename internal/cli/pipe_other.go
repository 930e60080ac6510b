//go:build !unix

package cli

// surviveClosedPipe does nothing, because a closed pipe ends a process only on Unix.
func surviveClosedPipe() (stop func()) { return func() {} }
