//go:build !linux && !darwin && !freebsd

package bench

func peakRSS() uint64 { return 0 } // not known on this system
