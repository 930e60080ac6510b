package traces

// This file replays a TLA+ trace, possibly against an edited specification.
//
// A step matches by the name of its action, the values of its arguments and the values of
// the recorded variables. The specification may have gained variables, so several states
// can match one frame. The replay follows all of them.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/core"
	"mc/internal/tlatext"
	"mc/model"
	"mc/term"
)

// maxCandidates limits the states that a replay follows besides one for each frame.
const maxCandidates = 100_000

// variableReplay holds the states that match the frames replayed so far.
type variableReplay struct {
	m          *executor
	f          *File
	candidates []candidate
	latest     int // the index of the first candidate for the latest frame
}

type candidate struct {
	step   core.Transition
	parent int // -1 for an initial state
}

// replayVariables stores in out the part of f that m allows.
func replayVariables(m *executor, f *File, out *Replayed[core.State]) error {
	r := &variableReplay{m: m, f: f}
	err := r.start()
	if err != nil {
		return err
	}
	for i := range f.Steps {
		if err := r.step(i + 1); err != nil {
			out.Path = r.path(r.latest)
			return err
		}
	}
	for n := r.latest; n < len(r.candidates); n++ {
		out.Path = r.path(n)
		if err = closes(m, &out.Path, f); err == nil {
			err = judge(m, out, f)
		}
		if _, diverged := err.(*Divergence); !diverged {
			break
		}
	}
	if f.drawing == nil {
		f.drawing = draw(m, &out.Path)
	}
	if err == nil && f.reasons == nil {
		findReasons(m, &out.Path, f)
	}
	return err
}

func (r *variableReplay) path(n int) (path core.Path) {
	for ; r.candidates[n].parent >= 0; n = r.candidates[n].parent {
		path.Steps = append(path.Steps, r.candidates[n].step)
	}
	slices.Reverse(path.Steps)
	path.Start = r.candidates[n].step.After
	return path
}

// variables returns the variables of s in the form in which the trace records them.
func (r *variableReplay) variables(s core.State, recorded map[string]string) []model.Field {
	for _, value := range recorded {
		if len(value) > core.MaxShown {
			return r.m.Source.Unabbreviated(s.Ptr())
		}
	}
	return r.m.Source.Variables(s.Ptr())
}

// agree reports whether each of the variables has its recorded value, if it has one.
func agree(variables []model.Field, recorded map[string]string) bool {
	return !slices.ContainsFunc(variables, func(v model.Field) bool {
		value, known := recorded[v.Name]
		return known && !tlatext.Equal(value, v.Value)
	})
}

func (r *variableReplay) start() error {
	recorded, err := r.f.Variables(0)
	if err != nil {
		return err
	}
	var last core.State
	starts := 0
	r.m.eachInitial(func(s core.State) bool {
		variables := r.variables(s, recorded)
		if last, starts = s, starts+1; starts == 1 {
			err = checkDeclared(variables, recorded)
		}
		if err != nil || !agree(variables, recorded) {
			return err == nil
		}
		r.candidates = append(r.candidates, candidate{core.Transition{After: s}, -1})
		return !r.identifiesState(recorded)
	})
	if err != nil || len(r.candidates) > 0 {
		return err
	}
	d := &Divergence{Kind: StartDiffers, Detail: "the trace's first state is not an initial state of the specification"}
	if starts == 1 {
		r.describe(d, recorded, last)
	}
	return d
}

// identifiesState reports whether a replay needs only the first state that has the recorded values.
func (r *variableReplay) identifiesState(recorded map[string]string) bool {
	return len(recorded) == len(r.m.Source.Names) && r.m.Effects == nil
}

func checkDeclared(variables []model.Field, recorded map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(recorded)) {
		if !slices.ContainsFunc(variables, func(v model.Field) bool { return v.Name == name }) {
			return &Divergence{Kind: StartDiffers, Detail: fmt.Sprintf("the specification does not declare the trace's variable %q", name)}
		}
	}
	return nil
}

// step replaces the latest candidates by their successors that match step i.
func (r *variableReplay) step(i int) error {
	recorded, err := r.f.Variables(i)
	if err != nil {
		return err
	}
	end, seen := len(r.candidates), map[core.State]bool{}
	for n := r.latest; n < end; n++ {
		err = cmp.Or(err, r.m.eachSuccessor(r.candidates[n].step.After, func(t core.Transition) bool {
			if seen[t.After] || !sameLabel(r.m, t.Action, &r.f.Steps[i-1]) || !agree(r.variables(t.After, recorded), recorded) {
				return true
			}
			seen[t.After] = true
			r.candidates = append(r.candidates, candidate{t, n})
			return !r.identifiesState(recorded) && len(r.candidates) <= maxCandidates+i
		}))
		if len(r.candidates) > maxCandidates+i {
			return fmt.Errorf("traces: step %d: more than %d states match the trace, because it lacks variables of the specification; "+
				"check the specification to get a new trace", i, maxCandidates)
		}
	}
	switch {
	case len(seen) > 0:
		r.latest = end
		return nil
	case err != nil:
		return err
	}
	return r.divergence(i, recorded)
}

// sameLabel reports whether a has the name and the arguments that e records.
func sameLabel(m *executor, a model.Action, e *Event) bool {
	return m.Rules[a.Rule].Name == e.Rule &&
		slices.EqualFunc(m.Source.Label(a).Args, e.Args, func(arg model.Field, value string) bool { return tlatext.Equal(arg.Value, value) })
}

// divergence explains why no successor matches step i.
func (r *variableReplay) divergence(i int, recorded map[string]string) (d *Divergence) {
	e, from := &r.f.Steps[i-1], r.candidates[r.latest].step.After.Ptr()
	for _, move := range movesOf(r.m, from, e) {
		if r.m.overBudget() {
			break
		}
		other := &Divergence{Step: i, Action: e.Action, Kind: StateDiffers, Detail: "the action leads to a different state"}
		if r.describe(other, recorded, move.After); d == nil || len(other.Changes) < len(d.Changes) {
			d = other
		}
	}
	if d == nil {
		d = notEnabled(r.m, from, e, i)
	}
	for _, t := range r.m.successors(from) {
		if agree(r.variables(t.After, recorded), recorded) {
			d.Detail += ". The action " + r.m.Text(t.Action) + " leads to the recorded state, so the behavior may still be possible"
			break
		}
	}
	return d
}

// describe adds the differences between the recorded state and s to d.
func (r *variableReplay) describe(d *Divergence, recorded map[string]string, s core.State) {
	const maxListed, maxWidth = 4, 200
	for _, v := range r.variables(s, recorded) {
		if value, known := recorded[v.Name]; known {
			d.Changes = append(d.Changes, diffValues(stateLane, v.Name, value, v.Value)...)
		}
	}
	var listed []string
	for _, c := range d.Changes[:min(len(d.Changes), maxListed)] {
		listed = append(listed, fmt.Sprintf("%s is %s in the specification but %s in the trace",
			c.Field, term.Clip(c.After, maxWidth), term.Clip(c.Before, maxWidth)))
	}
	d.Detail += ", in which " + strings.Join(listed, "; ")
}

// partOf returns the name by which m knows a property that path violates. A TLA+
// PROPERTY has several parts, of which the last is the one about cycles.
func partOf(m *executor, name string, path *core.Path, hasCycle bool) string {
	switch parts := m.Parts(name); {
	case m.Source == nil || len(parts) == 0:
		return name
	case hasCycle:
		return parts[len(parts)-1].Name
	}
	return m.PartAt(name, *path).Name
}
