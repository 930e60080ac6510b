package specs_test

import (
	"testing"

	"mc/internal/test/testtier"
	"mc/run/verdict"
)

// TestElrMemberIsElected shows that these specs do not pass only because the partition stays offline.
func TestElrMemberIsElected(t *testing.T) {
	testtier.Long(t)
	wantReplay(t, "check -q kip-966-fixed --goal leader'∈elr", verdict.OK, "1 of 1 goal reached")
	for _, name := range []string{"tla-kip-966-fixed", "tla-recovery", "tla-recovery-three-brokers"} {
		wantReplay(t, "check -q "+name+` --goal controller'.leader\in(controller.elr)`, verdict.OK, "1 of 1 goal reached")
	}
}
