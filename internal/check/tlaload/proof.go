package tlaload

import "mc/internal/check/specfile"

// RefuseProof returns an error for a spec that states a proof, which a search must not replace.
func RefuseProof(s *specfile.Spec) error {
	if s.Proof == nil {
		return nil
	}
	return s.Complain("prove", "this spec states a proof, which has no search and no trace; run it with mc check or mc prove")
}
