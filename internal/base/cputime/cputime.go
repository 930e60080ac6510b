// Package cputime reads the CPU time of the process.
package cputime

import "time"

// Total returns the CPU time that all threads have used so far. It is 0 if the system does not report it.
func Total() time.Duration {
	user, system := Times()
	return user + system
}
