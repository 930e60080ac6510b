package compilertest

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/tla/compiler"
	"mc/model/transition"
)

// Counts says how much an audit has compared.
type Counts struct {
	States    int // of the model
	Errors    int // the states in which the evaluator reports an error
	Layouts   int
	TooLarge  int // the layouts that exceed a limit of the compiler, and that are therefore not compared
	Compared  int // the pairs of a state and a layout
	GivenUp   int // the pairs whose successors came from the evaluator on both sides
	Truncated int // 1 if the model has more states than the limit
}

// Add adds other counts to c.
func (c *Counts) Add(other Counts) {
	*c = Counts{c.States + other.States, c.Errors + other.Errors, c.Layouts + other.Layouts, c.TooLarge + other.TooLarge,
		c.Compared + other.Compared, c.GivenUp + other.GivenUp, c.Truncated + other.Truncated}
}

// Audit compares compiled code with the evaluator in up to limit reachable states of a model that
// can be compiled. It continues past errors and violations, and returns the first difference.
//
// For each state, it compares the successors of all actions and of each, their order, the constraints, the properties, the
// atoms of temporal formulas, every error, and the states that SYMMETRY and VIEW identify with it.
// It does so for each form of all variables, and with each variable in turn as a handle. The
// layouts come first from a small sample and have faults, so that the compiled code often gives up.
// They then come from all states and have no faults, so that it seldom does.
func Audit(sys *transition.System, limit int) (Counts, error) {
	a := &auditor{original: sys, reduction: transition.ReductionFor(sys.Canonical != nil)}
	if a.findStates(limit); len(a.states) == 0 {
		return a.counts, nil
	}
	a.current, a.encoded = sys, a.states
	for _, s := range a.states {
		o := observe(sys, a.reduction, s, func(s transition.State) transition.State { return s })
		if o.conflict != nil {
			return a.counts, fmt.Errorf("in the state %s, %w", sys.Render(s.Ptr()), o.conflict)
		}
		if a.want = append(a.want, o); o.failed {
			a.counts.Errors++
		}
	}
	a.recoder = sys.NewRecoder(sys, a.reduction).(recoder)
	names := sys.Source.Names
	for _, pass := range []pass{{1 + len(a.states)/8, compiler.Faults{Lookups: 0.02, Values: 0.05}}, {len(a.states), compiler.Faults{}}} {
		for form := range compiler.Form(compiler.Forms) {
			if err := a.compare(pass, slices.Repeat([]compiler.Form{form}, len(names))); err != nil {
				return a.counts, fmt.Errorf("with every variable in the form %q, and a sample of %d states: %w", form, pass.sample, err)
			}
		}
		for i, name := range names {
			if err := a.compare(pass, append(make([]compiler.Form, i), compiler.Handle)); err != nil {
				return a.counts, fmt.Errorf("with %s as a handle, and a sample of %d states: %w", name, pass.sample, err)
			}
		}
	}
	return a.counts, nil
}

// A pass says how the layouts are made.
type pass struct {
	sample int // the number of states, starting with the first
	faults compiler.Faults
}

type auditor struct {
	original  *transition.System
	reduction transition.Reduction
	states    []transition.State
	want      []observation // by state
	counts    Counts

	recoder recoder
	current *transition.System
	encoded []transition.State // the states in the encoding of current
}

// findStates lists reachable states. Every other expansion takes the latest state, so that some are deep.
func (a *auditor) findStates(limit int) {
	sys, known, expanded := a.original, map[transition.State]bool{}, map[transition.State]bool{}
	stepper, constraint := sys.NewStepper(transition.Exact), sys.NewStepper(transition.Exact)
	added := 0
	add := func(st *transition.Step) {
		s, within := sys.State(st.State), true
		_ = constraint.Guard(func() { within = constraint.Within(st.State) })
		switch {
		case known[s] || !within:
		case len(a.states) == limit || added > limit/2: // The states must not all come from one expansion.
			a.counts.Truncated = 1
			stepper.Abandon()
		default:
			known[s], a.states, added = true, append(a.states, s), added+1
		}
	}
	_ = stepper.Initial(add)
	for i := 0; i < len(a.states); i++ {
		for _, s := range []transition.State{a.states[i], a.states[len(a.states)-1]} {
			if !expanded[s] && (len(a.states) < limit || a.counts.Truncated == 0) {
				expanded[s], added = true, 0
				_ = stepper.Successors(s.Ptr(), add) // The comparison meets the error again.
			}
		}
	}
	a.counts.States = len(a.states)
}

// compare converts the states to a new layout, and compares them.
func (a *auditor) compare(p pass, forms []compiler.Form) error {
	n := uint64(p.sample)
	p.faults.Seed = uint64(a.counts.Layouts)
	progress := transition.Progress{States: n, Frontier: n, State: func(rank uint64, to transition.Ptr) { a.current.Copy(to, a.encoded[rank].Ptr()) }}
	recoding, err := a.recoder.CompileNow(progress, p.sample+1, 0, compiler.Variation{Forms: forms, Faults: p.faults, AllImages: a.counts.Layouts%2 == 0})
	if isTooLarge(err) {
		a.counts.TooLarge++
		return nil
	} else if err != nil {
		return fmt.Errorf("the compilation fails: %w", err)
	}
	encode, decode := converter(recoding), converter(a.recoder.Restore())
	a.current, a.encoded = recoding.System, slices.Clone(a.encoded)
	encodings := map[transition.State]transition.State{}
	var conflict error
	restore := func(encoded transition.State) transition.State {
		s := decode(encoded)
		if known, seen := encodings[s]; seen && known != encoded {
			conflict = fmt.Errorf("the state %s has two encodings", a.original.Render(s.Ptr()))
		}
		encodings[s] = encoded
		return s
	}
	classes := [2]map[string]int{{}, {}}
	for i, s := range a.states {
		if a.encoded[i] = encode(a.encoded[i]); restore(a.encoded[i]) != s {
			return fmt.Errorf("the conversion changes the state %s", a.original.Render(s.Ptr()))
		}
		got, want := observe(a.current, a.reduction, a.encoded[i], restore), a.want[i]
		if !slices.Equal(got.facts, want.facts) {
			return fmt.Errorf("in the state %s\n%s", a.original.Render(s.Ptr()), a.difference(want.facts, got.facts))
		}
		if classes[0][want.identity] != classes[1][got.identity] {
			return fmt.Errorf("the evaluator and the compiled code identify %s with different states", a.original.Render(s.Ptr()))
		}
		classes[0][want.identity], classes[1][got.identity] = i+1, i+1
	}
	a.counts.Add(Counts{Layouts: 1, Compared: len(a.states), GivenUp: a.recoder.GivenUp()})
	return conflict
}

func converter(r *transition.Recoding) func(transition.State) transition.State {
	convert := r.NewConverter()
	return func(s transition.State) transition.State {
		to := r.System.New()
		convert(s.Ptr(), to)
		return r.System.State(to)
	}
}

// difference describes the first position at which two lists of facts differ.
func (a *auditor) difference(want, got []fact) string {
	i := 0
	for i < min(len(want), len(got)) && want[i] == got[i] {
		i++
	}
	describe := func(facts []fact) string {
		if i == len(facts) {
			return "nothing more"
		}
		text := fmt.Sprintf("%s %d: %s", facts[i].subject, facts[i].index, facts[i].result)
		if !facts[i].successor.IsZero() {
			text += " " + a.original.Render(facts[i].successor.Ptr())
		}
		return strings.TrimSpace(text)
	}
	return fmt.Sprintf("evaluator: %s\ncompiled:  %s", describe(want), describe(got))
}
