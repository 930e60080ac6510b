package traces

import (
	"mc/model/view"
	"mc/model/view/stateview"
)

// Analysis is what became of the records of a trace. It reads the pictures of
// the logs only, so there is one for every model that keeps logs; for the
// others it is empty.
type Analysis struct {
	// Losses are the committed records that the trace cuts, each once; or, if
	// it cuts none, those that the violation finds missing.
	Losses []Loss

	cuts     []Loss   // every step at which a replica cuts committed records for good
	Missing  []Loss   // the committed records that the violation finds missing
	Timeline []Moment // what was committed, acknowledged, cut and lost, in the order of steps

	endsInLoss bool
}

// Analysis is made at the first call and kept: f must not be changed after it,
// other than by its own methods.
func (f *File) Analysis() *Analysis {
	if f.analysis == nil && f.listsVariables() {
		f.analysis = &Analysis{}
	}
	if f.analysis == nil {
		f.analysis = analyze(f)
	}
	return f.analysis
}

// Moment is a step after which records were for the first time below a high
// watermark, or acknowledged, or were cut although they had been, or were lost.
type Moment struct {
	Step    int
	What    string // MomentCommitted, MomentAcked, MomentRemoved or MomentLost
	Records []string
	Lane    string // whose high watermark or log, or who was told
}

// What a Moment can be.
const (
	MomentCommitted = "committed"
	MomentAcked     = "acknowledged"
	MomentRemoved   = "cut"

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
