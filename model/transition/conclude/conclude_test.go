package conclude

import (
	"testing"

	"mc/model"
)

// TestOnlyACompleteCheckHolds tries every combination of the facts that a record can have.
func TestOnlyACompleteCheckHolds(t *testing.T) {
	properties := []Property{{Kind: model.Always}, {Kind: model.Step}, {Kind: model.Deadlock}, {Kind: model.TemporalFormula}}
	for facts := range 1 << 12 {
		has := func(i int) bool { return facts>>i&1 == 1 }
		text := func(i int) string { return map[bool]string{true: "a reason"}[has(i)] }
		r := Record{States: 1, Complete: !has(0), Excluded: has(1), Exited: has(2), StoppedAtFirst: has(3), Aborted: has(4), Restriction: text(10), Drawn: has(11)}
		if has(5) {
			r.States = 0
		}
		for _, p := range properties {
			p.Undecided, p.Bounded, p.Vacuous, p.Untested = text(6), text(7), text(8), has(9)
			verdict, why := r.Verdict(p)
			if (verdict == model.Holds) != (facts == 0) || verdict == model.Inconclusive && why == "" {
				t.Errorf("%+v, %+v: %s (%s)", r, p, verdict, why)
			}
		}
	}
}

func TestVerdict(t *testing.T) {
	invariant, goal, post := Property{Kind: model.Always}, Property{Kind: model.Reachable}, Property{Postcondition: true}
	for name, c := range map[string]struct {
		record   Record
		property Property
		want     model.Verdict
	}{
		"zero record":                  {Record{}, invariant, model.Inconclusive},
		"at a limit":                   {Record{States: 1}, invariant, model.HoldsWithinBounds},
		"skipped states":               {Record{States: 1, Restriction: "a reason"}, invariant, model.Inconclusive},
		"liveness at a limit":          {Record{States: 1}, Property{Kind: model.TemporalFormula}, model.Inconclusive},
		"no initial state":             {Record{Complete: true}, invariant, model.Vacuous},
		"goal":                         {Record{States: 1, Complete: true}, goal, model.Unreachable},
		"goal under a constraint":      {Record{States: 1, Complete: true, Excluded: true}, goal, model.Inconclusive},
		"goal in one draw":             {Record{States: 1, Complete: true, Drawn: true}, goal, model.Inconclusive},
		"postcondition in one draw":    {Record{States: 1, Complete: true, Drawn: true}, post, model.HoldsWithinBounds},
		"postcondition":                {Record{States: 1, Complete: true, Excluded: true}, post, model.Holds},
		"postcondition after a goal":   {Record{States: 1}, post, model.Inconclusive},
		"walks":                        {Record{Sampled: true, Steps: 1}, invariant, model.HoldsWithinBounds},
		"walks without steps":          {Record{Sampled: true}, invariant, model.Inconclusive},
		"walks without checks":         {Record{Sampled: true, Steps: 1, Unchecked: true}, invariant, model.Inconclusive},
		"postcondition with gaps":      {Record{States: 1, Complete: true, Restriction: "a reason"}, post, model.Inconclusive},
		"postcondition after walks":    {Record{Sampled: true, Steps: 1}, post, model.Holds},
		"postcondition without a step": {Record{Sampled: true}, post, model.Inconclusive},
	} {
		if got, why := c.record.Verdict(c.property); got != c.want {
			t.Errorf("%s: got %s (%s), want %s", name, got, why, c.want)
		}
	}
}
