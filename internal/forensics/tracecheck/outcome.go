package tracecheck

import (
	"fmt"
	"slices"

	"mc/model/evidence"
	"mc/model/transition"
)

// outcome is the way to a node, and what stopped the search there.
func (f *finder) outcome(n *node, found, cut bool) (*Outcome[transition.State], error) {
	o := &Outcome[transition.State]{Found: found, Cut: cut, Stuck: -1, Nodes: f.nodes, Memory: f.memory, Full: f.memory > f.Memory}
	end := n
	for ; n.parent != nil; n = n.parent {
		o.Stale = append(o.Stale, n.over...)
		if !n.step {
			o.Stale = append(o.Stale, n.lines...)
			continue
		}
		o.Path.Steps = append(o.Path.Steps, transition.Transition{Action: n.action, After: n.state})
		o.Lines = append(o.Lines, n.lines)
	}
	o.Stale = append(o.Stale, n.over...)
	o.Path.Start = n.state
	slices.Reverse(o.Path.Steps)
	slices.Reverse(o.Lines)
	slices.Sort(o.Stale)
	if !found {
		o.Stuck = slices.Index(f.told, false)
		var err error
		if o.Could, err = f.instead(end, o.Stuck); err != nil {
			return nil, fmt.Errorf("retrace: %w", err)
		}
	}
	return o, nil
}

// instead is what the model could have shown at the end of the longest run, in the stream
// of the line that nothing tells.
func (f *finder) instead(end *node, stuck int) (could []Instead, err error) {
	if stuck < 0 {
		return nil, nil
	}
	stream := f.r.Lines[stuck].Stream
	err = f.stepper.Successors(end.state.Ptr(), func(st *transition.Step) {
		a, after := st.Action, st.State
		next := func(s int) *evidence.Line { return f.head(end, s) }
		for _, way := range f.r.Ways(end.state.Ptr(), f.m.Rules[a.Rule].Name, a.Args, after, next) {
			for _, sign := range way {
				if sign.Stream == stream && !sign.Peek {
					could = append(could, Instead{a, sign.Fact})
				}
			}
		}
	})
	return could, err
}
