package explanation

import (
	"slices"

	"mc/model"
	"mc/model/view/stateview"
	"mc/traces"
)

// Stops reports whether a change stops the trace that c replays on it. A change does not stop a trace
// if it only postpones the violation, waives the property or hides a loss from it.
func Stops(c *traces.Comparison) bool {
	isPostponed := c.Recovery != nil && c.Recovery.Broken
	provesNothing := c.Caveat != "" && c.File.Loop == nil // A fix may open a cycle.
	return !c.Broken[1] && !isPostponed && !provesNothing && !StillLoses(c)
}

// StillLoses reports whether both runs lose a record, and the property misses the second loss,
// for example because no leader is elected. If both runs end with the same logs and the same
// leader, the property does not concern those records.
func StillLoses(c *traces.Comparison) bool {
	f := c.File
	if f.Loop != nil || len(f.Analysis().Losses) == 0 {
		return false
	}
	var second stateview.Ledger
	for _, p := range c.Pairs {
		second.Add(p.Frame.View)
	}
	if !second.HasLoss() || len(stateview.FinalLoss(f.States(), func(i int) model.View { return f.Frame(i).View })) == 0 {
		return false
	}
	a, b := f.Last().View, c.Pairs[len(c.Pairs)-1].Frame.View
	leader := new(stateview.Ledger).Add(a).Leader
	return leader == "" || leader != new(stateview.Ledger).Add(b).Leader || !slices.EqualFunc(a.Lanes, b.Lanes, func(x, y model.Lane) bool {
		return x.Log == y.Log || x.Log != nil && y.Log != nil && slices.Equal(x.Log.Cells, y.Log.Cells)
	})
}
