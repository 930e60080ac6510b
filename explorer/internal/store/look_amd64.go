package store

import "golang.org/x/sys/cpu"

var hasAVX2 = cpu.X86.HasAVX2 && cpu.X86.HasBMI1

// look finds out where the states of a stage stand in their home lines, and
// fetches the states that they may be.
func look(v *view, s *stage) {
	switch {
	case s.n == 0:
	case hasAVX2:
		lookAVX2(v, s)
	default:
		lookPlain(v, s)
	}
}

//go:noescape
func lookAVX2(v *view, s *stage)

// hashStage computes the hash and the home line of each state, and prefetches the line.
func hashStage(v *view, s *stage) {
	switch {
	case s.n == 0:
	case hasAVX2: // Not required, but disabling AVX2 should select all of the portable code.
		hashStageAMD64(v, s)
	default:
		hashStagePlain(v, s)
	}
}

//go:noescape
func hashStageAMD64(v *view, s *stage)
