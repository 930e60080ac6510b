package traces

import (
	"mc/model/view"
	"mc/model/view/stateview"
)

// Analysis reports when a trace commits, acknowledges, removes and loses records. [File.Analysis]
// computes it from the logs in the trace's views, so it works for any model whose views have logs.
// It is empty for other models.
type Analysis struct {
	// Losses lists the committed records that a step removes from a replica's log, and that the
	// replica still lacks at the end. If there are none, Losses equals Missing.
	Losses []Loss

	cuts []Loss // every step at which a replica cuts committed records for good

	// Missing lists the committed records that the property's witness names, and that a replica
	// named by the witness lacks in the last state.
	Missing []Loss

	// Timeline lists the commits, acknowledgments, removals and losses in the order of the steps.
	Timeline []Moment

	endsInLoss bool
}

// Analysis reports what happens to the records of f. The first call computes the result, and later
// calls reuse it. After the first call, change f only through its own methods.
func (f *File) Analysis() *Analysis {
	if f.analysis == nil && f.listsVariables() {
		f.analysis = &Analysis{}
	}
	if f.analysis == nil {
		f.analysis = analyze(f)
	}
	return f.analysis
}

// Moment is one entry of [Analysis.Timeline]: a step that commits, acknowledges, removes or loses
// some records.
type Moment struct {
	Step    int      // the number of the step; 0 is the initial state
	What    string   // MomentCommitted, MomentAcked, MomentRemoved or MomentLost
	Records []string // the affected records
	Lane    string   // the participant concerned; see the values of What
}

// The values of [Moment.What].
const (
	// MomentCommitted means that the records are below a high watermark for the first time.
	// Moment.Lane is the replica with that high watermark, or "a leader" if the view shows none.
	MomentCommitted = "committed"

	// MomentAcked means that the producer has received an acknowledgment of the records.
	// Moment.Lane is the participant whose view lists the acknowledged records.
	MomentAcked = "acknowledged"

	// MomentRemoved means that the step removes committed records from the log of the replica
	// Moment.Lane, and that the replica still lacks them at the end of the trace.
	MomentRemoved = "cut"

	// MomentLost means that the acting leader, which is Moment.Lane, lacks committed records.
	// Without such a leader, Lane is empty and no replica has them.
	MomentLost = "lost"
)

func analyze(f *File) *Analysis {
	a, ledger := &Analysis{}, &stateview.Ledger{}
	note := func(step int, what, lane, record string) {
		if n := len(a.Timeline) - 1; n >= 0 && a.Timeline[n].Step == step && a.Timeline[n].What == what && a.Timeline[n].Lane == lane {
			a.Timeline[n].Records = append(a.Timeline[n].Records, record)
		} else {
			a.Timeline = append(a.Timeline, Moment{step, what, []string{record}, lane})
		}
	}
	for i := range f.States() {
		shown := f.Frame(i).View
		var cuts []Loss
		for k := 0; i > 0 && k < len(shown.Lanes); k++ {
			cuts = append(cuts, f.cutFrom(shown.Lanes[k], i, ledger)...)
		}
		news := ledger.Add(shown)
		for _, c := range news.Committed {
			note(i, MomentCommitted, c.By, view.Record(c.Cell))
		}
		if m, any := f.acked(i); any {
			a.Timeline = append(a.Timeline, m)
		}
		for _, l := range cuts {
			a.cuts, a.Timeline = append(a.cuts, l), append(a.Timeline, Moment{i, MomentRemoved, l.Records, l.From})
		}
		for _, c := range news.Lost {
			note(i, MomentLost, news.Leader, c.Cell.Text)
		}
	}
	a.Missing, a.endsInLoss = absent(f, ledger), ledger.HasLoss()
	if a.Losses = once(a.cuts); a.cuts == nil {
		a.Losses = a.Missing
	}
	return a
}
