package traces

import (
	"slices"

	"mc/model/transition"
)

// Choice is an action that is enabled in one state of a trace. Reports use choices to show the
// alternatives to the step that the trace takes.
type Choice struct {
	Action string // the action with its arguments, such as "Fetch b2"
	Title  string // a short description of the step
	Taken  bool   // the trace takes this action next

	Leads  int  // the number of the trace's state that the step leads to, or -1 for any other state
	Breaks bool // the step violates the trace's safety property, or reaches its goal
}

// ChoicesSystem lists the actions that sys enables after step i of f, in the model's order.
// Consecutive outcomes of one action share a Choice, which describes the first of them. The
// argument r must be the result of [ReplaySystem] for sys and f. A panic in the model is returned
// as an error.
func ChoicesSystem(sys *transition.System, r *Replayed[transition.State], f *File, i int) ([]Choice, error) {
	m := newExecutor(sys)
	return execute(m, func() ([]Choice, error) { return choices(m, &r.Path, f, i), nil })
}

func choices(m *executor, path *transition.Path, f *File, i int) (out []Choice) {
	at := stateAt(path, i)
	p, known := m.Property(partOf(m, f.Property.Name, path, f.Loop != nil))
	known = known && !p.Kind.Temporal()
	for _, step := range m.alternatives(at.Ptr()) {
		if m.overBudget() {
			break
		}
		title := m.Story(step.Action, at.Ptr(), step.After.Ptr()).Title
		c := Choice{Action: m.Text(step.Action), Title: f.Labelled(title), Leads: stateIndex(path, step.After)}
		if known && m.Source != nil {
			// A step after which the property cannot be evaluated is listed as an ordinary step.
			_ = m.guard.Guard(func() {
				c.Breaks, _ = m.decidedAt(p, &transition.Path{Start: at, Steps: []transition.Transition{step}})
			})
		} else if known {
			c.Breaks, _ = m.decidedAt(p, &transition.Path{Start: at, Steps: []transition.Transition{step}})
		}
		c.Taken = i < len(f.Steps) && f.Steps[i].Action == c.Action
		if n := len(out); n == 0 || out[n-1].Action != c.Action {
			out = append(out, c)
		}
	}
	return out
}

// alternatives is successors, but it tolerates the evaluation error in which a TLA+ trace may end.
func (m *executor) alternatives(s transition.Ptr) []transition.Transition {
	if m.Source == nil {
		return m.successors(s)
	}
	var steps []transition.Transition
	_ = m.eachSuccessor(m.State(s), func(t transition.Transition) bool {
		steps = append(steps, t)
		return true
	})
	return steps
}

// stateIndex returns the number of steps after which path first reaches s, or -1.
func stateIndex(path *transition.Path, s transition.State) int {
	if s == path.Start {
		return 0
	}
	if i := slices.IndexFunc(path.Steps, func(t transition.Transition) bool { return t.After == s }); i >= 0 {
		return i + 1
	}
	return -1
}
