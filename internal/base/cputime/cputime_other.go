//go:build !unix && !windows

package cputime

import "time"

// Times returns zeros, because this system does not report CPU time.
func Times() (user, system time.Duration) { return 0, 0 }
