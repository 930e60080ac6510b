package windows

import (
	"fmt"

	"mc/internal/forensics/dataloss"
	"mc/model"
	"mc/model/evidence"
	"mc/model/kafka"
)

// LossInvariant is the invariant that the trace of a window with Loses violates.
const LossInvariant = "acked-all-never-lost"

// Verdict says whether the model explains the logs.
type Verdict uint8

const (
	// NotChecked means that evidence is missing or that the state limit was reached.
	NotChecked Verdict = iota
	// Explained means that a run of the model matches the logs.
	Explained
	// NotModelled means that the search found no matching run.
	NotModelled
	// Contradicted means that the logs state something that Kafka cannot do.
	Contradicted
)

func (v Verdict) String() string {
	return [...]string{"not checked", "explained", "not modelled", "contradicted"}[v]
}

// Result is the conformance of one partition.
type Result struct {
	Verdict Verdict
	// Reason gives the cause of the verdict. For Explained, it states what was
	// assumed, if anything.
	Reason   string
	Evidence []dataloss.Evidence
	Windows  []Window // oldest first
	Stopped  bool     // the state limit or an interruption left a window unchecked
}

// Best returns the first window whose trace loses records, or else the last
// explained window that has steps. It returns nil if no window has a trace.
func (r *Result) Best() (best *Window) {
	for i := range r.Windows {
		switch w := &r.Windows[i]; {
		case w.Loses:
			return w
		case w.Verdict != Explained || w.Constants == nil || best != nil && best.hasFinding:
		case best == nil || len(w.actions) > 0:
			best = w
		}
	}
	return best
}

// Window is one interval of a partition's history. It has a trace if it is
// explained, or if the matched part of it loses records.
type Window struct {
	Verdict               Verdict
	Reason                string // as in Result
	Evidence              []dataloss.Evidence
	FirstEpoch, LastEpoch int // leader epochs, as logged

	Constants map[string]string      // nil without a trace
	Legend    []evidence.LegendEntry // the real brokers, epochs and offsets
	Lines     [][]dataloss.Evidence  // the log lines that match each step
	Loses     bool                   // some state of the trace violates LossInvariant

	actions    []model.Action
	hasFinding bool
}

// Path returns the window's trace. The model must be built from w.Constants.
func (w *Window) Path(m *model.Model[kafka.State]) (path model.Path[kafka.State], err error) {
	m.Init(func(s kafka.State) { path.Start = s })
	for i, a := range w.actions {
		before := path.Last()
		after, enabled := m.Successor(&before, a)
		if !enabled {
			return path, fmt.Errorf("step %d of the reconstructed trace, %s, is not enabled", i+1, m.Text(a))
		}
		path.Steps = append(path.Steps, model.Transition[kafka.State]{Action: a, After: after})
	}
	return path, nil
}
