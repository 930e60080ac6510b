package mctest_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/explorer"
	"mc/mctest"
	"mc/model"
	"mc/model/tla"
)

// sharedID is an algorithm whose two processes share one identifier, so that its translation has only one.
const sharedID = `---- MODULE Shared ----
EXTENDS Integers
(* --algorithm Shared
variables n = 0;
process A = 1 begin a: n := n + 1; end process;
process B = 1 begin b: n := n + 1; end process;
end algorithm; *)
Small == n < 2
====
`

func loadSharedID(t *testing.T) *tla.Spec {
	dir := t.TempDir()
	for name, text := range map[string]string{"Shared.tla": sharedID, "Shared.cfg": "SPECIFICATION Spec INVARIANT Small CHECK_DEADLOCK FALSE"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load(filepath.Join(dir, "Shared.tla"), tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

// checkGap is the child process of TestGaps. kind has a flaw of the model, and then how the test names or accepts it.
func checkGap(t *testing.T, kind string) {
	flaw, how, _ := strings.Cut(kind, " ")
	m, name, verdict := stairs(false, 8), "within", model.HoldsWithinBounds
	switch flaw {
	case "waived":
		m.Properties[0].Waived = func(s *uint16) string { return map[uint16]string{4: "on the landing"}[*s] }
	case "premise":
		m.Properties[0].Premise, verdict = func(*uint16) bool { return false }, model.Vacuous
	case "alone":
		m.Properties[0].Premise, m.Properties = func(*uint16) bool { return false }, m.Properties[:1]
	case "module":
		name = "Small"
	case "drive":
		name = "Shared"
	}
	var options []mctest.Option
	switch how {
	case "named":
		options = append(options, mctest.With(explorer.Options{Check: []string{name}}))
	case "accepted":
		options = append(options, mctest.Expect(name, verdict))
	}
	switch flaw {
	case "module":
		mctest.CheckTLA(t, loadSharedID(t), options...)
	case "drive":
		var s struct{ N int }
		apply := func(step mctest.Step) error {
			if s.N++; step.Action == "init" {
				s.N = 0
			} else if step.Action == "Terminating" {
				s.N--
			}
			return nil
		}
		mctest.DriveTLA(t, loadSharedID(t), apply, func() struct{ N int } { return s }, options...)
	default:
		mctest.Check(t, m, options...)
	}
}

func TestGaps(t *testing.T) {
	dir := t.TempDir()
	in(t, dir, "gap waived", true, nil, "holds; within is waived on the landing")
	in(t, dir, "gap waived named", false, nil, "not decided: within is waived on the landing", `mctest.Expect("within", model.HoldsWithinBounds)`)
	in(t, dir, "gap waived named", false, []string{"-test.short"})
	in(t, dir, "gap waived accepted", true, nil)
	in(t, dir, "gap premise", true, nil, "holds vacuously")
	in(t, dir, "gap premise named", false, nil, `mctest.Expect("within", model.Vacuous)`)
	in(t, dir, "gap premise accepted", true, nil)
	in(t, dir, "gap alone", false, nil, "vacuous: its premise was never true")
	in(t, dir, "gap module", false, nil, `mctest.Expect("Small", model.HoldsWithinBounds)`)
	in(t, dir, "gap module accepted", true, nil)
	in(t, dir, "gap drive", false, nil, `mctest.Expect("Shared", model.HoldsWithinBounds)`)
	in(t, dir, "gap drive accepted", true, nil)
}
