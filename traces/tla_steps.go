package traces

// This file tests the steps of a TLA+ counterexample on another specification.
//
// Invariant: a trace file does not store the result. Recording and replaying compute it, and no
// verdict depends on it.

import (
	"slices"
	"strings"

	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/stepcheck"
)

// testOnOriginal sets f.OnOriginal if m is an edited copy of a built-in module.
func testOnOriginal(m *executor, f *File) {
	if m.Source != nil && !m.Source.LikeTLC && f.Verdict == model.Violated && m.err == nil {
		f.OnOriginal = stepcheck.OnOriginal(f.forStepCheck(), m.System)
	}
}

func (f *File) forStepCheck() stepcheck.Trace {
	t := stepcheck.Trace{States: f.Variables, Property: f.Property.Name, Loop: -1, OwnsStart: transition.HasOwnStart(f.Source.Set)}
	for _, e := range f.Steps {
		t.Steps = append(t.Steps, stepcheck.Action{Rule: e.Rule, Args: e.Args, Text: e.Action})
	}
	if f.Loop == nil {
		return t
	}
	if t.Loop, t.Closes = f.Loop.To, !f.Loop.Stays(); t.Closes {
		rule, args, _ := strings.Cut(strings.TrimSuffix(f.Loop.Action, ")"), "(")
		t.Steps = append(t.Steps, stepcheck.Action{Rule: rule, Args: tlatext.Parse("<<"+args+">>", 0).Items, Text: f.Loop.Action})
		t.States = func(i int) (map[string]string, error) {
			if i == f.States() {
				return f.closingState()
			}
			return f.Variables(i)
		}
	}
	return t
}

// closingState returns the variables after the step that closes the cycle. Under a VIEW, only Loop.View has them.
func (f *File) closingState() (map[string]string, error) {
	values, err := f.Variables(f.Loop.To)
	if err != nil || f.Loop.View == nil || len(f.Loop.View.Lanes) != 1 {
		return values, err
	}
	shown := map[string]string{}
	for _, field := range f.Loop.View.Lanes[0].Fields {
		if _, isVariable := values[field.Name]; isVariable {
			shown[field.Name] = field.Value
		}
	}
	if isAlias := len(shown) != len(values) || !showsVariables(f, f.Loop.To, values); isAlias {
		return values, nil
	}
	return shown, nil
}

// showsVariables reports whether the view of state i has the values of the variables, which an ALIAS can replace.
func showsVariables(f *File, i int, values map[string]string) bool {
	lanes := f.Frame(i).View.Lanes
	return len(lanes) == 1 && !slices.ContainsFunc(lanes[0].Fields, func(field model.Field) bool { return values[field.Name] != field.Value })
}

// ShowRecorded prepares a comparison of TLA+ specifications for display, after its verdict is
// known.
//
// Where an action has several outcomes, the comparison prefers any outcome that enables later
// steps, and so may even change a fault. ShowRecorded replaces c.Pairs by the run that stays
// nearest to the recorded states, provided that this run has the same result.
//
// If modulesDiffer is true, ShowRecorded also sets c.OnSecond. The argument own is then the trace's
// own specification, or nil if that is no longer available.
func (c *Comparison) ShowRecorded(own *transition.System, modulesDiffer bool) {
	second, f := c.runs[1], c.recorded
	if second == nil || f == nil {
		return
	}
	if modulesDiffer {
		c.OnSecond = stepcheck.On(f.forStepCheck(), own, second.m.System)
		f = f.withActions(c.OnSecond.Equivalent)
	}
	m := newExecutor(second.m.System)
	r, shown := &follower{m: m, f: f, staysNear: true}, Comparison{File: f}
	err := m.run(func() error {
		if err := r.run(); err != nil {
			return err
		}
		return shown.pairVariables(m, r.attempts[0].history())
	})
	if err != nil || r.decided != c.Broken[1] || c.Recovery != nil || shown.File.listsVariables() != c.File.listsVariables() {
		return
	}
	c.judged, c.Pairs, c.Parting, c.Witness[1] = c.Pairs, shown.Pairs, shown.Parting, r.witness
	second.end = r.attempts[0]
	for i, v := range c.Others { // A witness says whether the displayed run has the violation.
		if witness, err := second.check(v.Property, f.Loop); err == nil && witness != "" {
			c.Others[i].Witness = witness
		}
	}
}

// withActions returns a copy of f in which some steps have other labels.
func (f *File) withActions(actions map[int]stepcheck.Action) *File {
	out := *f
	out.Steps = slices.Clone(f.Steps)
	for i, a := range actions {
		if i < f.States() {
			e := &out.Steps[i-1]
			e.Rule, e.Args, e.Action = a.Rule, a.Args, a.Text
		} else {
			out.Loop = new(*f.Loop)
			out.Loop.Action = a.Text
		}
	}
	return &out
}
