package tla

import (
	"fmt"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla/compilertest"
	"mc/model"
)

// An error beyond the state limit must not prevent the liveness check on the states within it.
func TestLivenessAtStateLimit(t *testing.T) {
	testtier.Long(t)
	const discovered = 79 // before the expansion of x = 40 fails
	eachGeneratedSpec(t, 1, 1, func(int) (string, string) {
		return `---- MODULE Test ----
		EXTENDS Integers, TLC
		VARIABLE x
		Next == Assert(x # 40, "40") /\ \E d \in 0..1 : x' = 2 * x + d
		Spec == x = 1 /\ [][Next]_x /\ WF_x(x # 20 /\ Next)
		Large == <>(x > 20)
		====`, "SPECIFICATION Spec PROPERTY Large"
	}, func(_ int, load func(Options) *Spec) {
		for _, limit := range []uint64{62, 63, discovered - 1, discovered, 126} {
			for variant := range 4 {
				spec := load(Options{NoCompile: variant < 2})
				r, err := explorer.CheckSystem(t.Context(), compilertest.Compiled(spec.System(), 100),
					explorer.Options{Workers: 1 + variant%2, Check: spec.Checks(), StopAtFirst: true, MaxStates: limit})
				name := fmt.Sprintf("limit %d, variant %d", limit, variant)
				if (err != nil) != (limit >= discovered) {
					t.Errorf("%s: got the error %v", name, err)
				} else if err == nil && (r.Complete || (r.Verdict == model.Violated) != (limit >= 63)) {
					t.Errorf("%s: the verdict is %s, and complete is %t", name, r.Verdict, r.Complete)
				}
			}
		}
	})
}
