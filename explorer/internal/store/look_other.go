//go:build !amd64

package store

// look finds out where the states of a stage stand in their home lines, and
// fetches the states that they may be.
func look(v *view, s *stage) { lookPlain(v, s) }

func hashStage(v *view, s *stage) { hashStagePlain(v, s) }
