package model

import (
	"fmt"
	"strings"
	"unsafe"
)

// LassoEvaluation says whether one [Lasso] is a counterexample to a liveness property, and why.
// [Model.Assess] returns it.
type LassoEvaluation struct {
	Broken   bool       // whether the lasso is fair and violates the property
	Why      string     // the explanation of Broken, whether true or false
	Evidence []Evidence // one entry for each fairness condition
}

// Evidence explains why a [Lasso] satisfies one fairness condition, or why it does not.
type Evidence struct {
	Condition string `json:"condition"` // the text of the condition
	Met       bool   `json:"met"`       // whether the lasso satisfies the condition
	Words     string `json:"words"`     // the reason, such as "taken in step 4"
}

// Assess checks whether a lasso is a counterexample to the liveness property p under the fairness
// assumption f. A nil f means no fairness. Assess applies the definitions state by state,
// independently of the search, so it can confirm the result of a search. It does not check that the
// lasso is a trace of m.
func (m *Model[S]) Assess(p *Property[S], f *Fairness[S], lasso *Lasso[S]) (*LassoEvaluation, error) {
	states := make([]unsafe.Pointer, 1+len(lasso.Steps))
	states[0] = unsafe.Pointer(&lasso.Start)
	for i := range lasso.Steps {
		states[i+1] = unsafe.Pointer(&lasso.Steps[i].After)
	}
	return assess(unsafe.Pointer(m), unsafe.Sizeof(lasso.Start), unsafe.Pointer(p), unsafe.Pointer(f), states, lasso.Loop)
}

func assess(m unsafe.Pointer, size uintptr, property, fairness unsafe.Pointer, states []unsafe.Pointer, loop int) (*LassoEvaluation, error) {
	p, lasso := (*Property[raw])(property), &untypedLasso{states, size, loop}
	var first *LassoEvaluation
	for _, one := range p.Instances() {
		got, err := assessInstance((*untypedModel)(m), &one, (*Fairness[raw])(fairness), lasso)
		if err != nil {
			return nil, err
		}
		if got.Broken && len(p.Each) > 0 {
			got.Why = "for " + one.Name + ", " + got.Why
		}
		if first == nil || got.Broken {
			first = got
		}
		if got.Broken {
			break
		}
	}
	return first, nil
}

// assessInstance is Assess of a claim that is not made of others.
func assessInstance(m *untypedModel, p *Property[raw], f *Fairness[raw], lasso *untypedLasso) (*LassoEvaluation, error) {
	var conditions []Condition[raw]
	if f != nil {
		conditions = append(conditions, f.Conditions...)
	}
	o, err := m.Obligations(append(conditions, p.Given...))
	if err != nil {
		return nil, err
	}
	if lasso.loop < 0 || lasso.loop > lasso.last() {
		return nil, fmt.Errorf("model: the loop begins at state %d; the run has states 0 to %d", lasso.loop, lasso.last())
	}
	r := &round{m: m, o: o, lasso: lasso}
	r.look(p)
	out := &LassoEvaluation{}
	fair := true
	for i := range o.Len() {
		e := r.evidence(i)
		out.Evidence, fair = append(out.Evidence, e), fair && e.Met
		if !e.Met && out.Why == "" {
			out.Why = "the trace violates the fairness assumption: " + e.Condition + ": " + e.Words
		}
	}
	breaks, why := r.breaks(p)
	if fair {
		out.Broken, out.Why = breaks, why
	}
	return out, nil
}

// round is what is seen on the way once around a loop.
type round struct {
	m     *untypedModel
	o     *CompiledConditions[raw]
	lasso *untypedLasso

	taken   []uint64 // by step of the loop: the conditions that it is a step of
	enabled []uint64 // by state of the loop, likewise; stopped steps included
	met     []uint64 // by state of the loop: the conditions about states
	waits   []map[int]string
	has     int // the first step of the loop that is one of the claim's; -1 is none
}

// untypedLasso holds the states of a Lasso, which have size bytes each.
type untypedLasso struct {
	states []unsafe.Pointer
	size   uintptr
	loop   int
}

// state returns a copy of state i.
func (l *untypedLasso) state(i int) *raw { return cloneState((*raw)(l.states[i]), l.size) }

// last returns the index of the last state.
func (l *untypedLasso) last() int { return len(l.states) - 1 }

// look goes around the loop.
func (r *round) look(p *Property[raw]) {
	r.has = -1
	last := r.lasso.last()
	for i := r.lasso.loop; i <= last; i++ {
		next := i + 1
		if next > last {
			next = r.lasso.loop
		}
		from, to := r.lasso.state(i), r.lasso.state(next)
		r.lookAt(p, i, from, to)
	}
}

// lookAt looks at state i of the run, from, and at the step to the next.
func (r *round) lookAt(p *Property[raw], i int, from, to *raw) {
	var taken, enabled uint64
	waits := map[int]string{}
	size := r.lasso.size
	g := newSteps(size, func(a Action, successor unsafe.Pointer) {
		after := (*raw)(successor)
		if equalStates(after, from, size) {
			return // who repeats the state takes no step
		}
		served := r.o.Served(from, a, after)
		enabled |= served
		if !alike(r.m, size, after, to) {
			return
		}
		taken |= served
		if p.Taken != nil && r.has < 0 && p.Taken(from, a, after) {
			r.has = i + 1
		}
	})
	g.noting = true
	r.o.table.expand(unsafe.Pointer(cloneState(from, size)), g)
	for _, stop := range g.stops {
		served := r.o.ServedBy(from, stop)
		r.wait(waits, served&^enabled, stop.By)
		enabled |= served
	}
	r.taken, r.enabled = append(r.taken, taken), append(r.enabled, enabled)
	r.met, r.waits = append(r.met, r.o.Met(from)), append(r.waits, waits)
}

// wait notes that conditions are enabled but for budgets.
func (r *round) wait(waits map[int]string, set uint64, by Budgets) {
	for i := range r.o.Len() {
		if set>>i&1 == 0 || waits[i] != "" {
			continue
		}
		var names []string
		for k, b := range r.m.Budgets {
			if by.Has(k) {
				names = append(names, b.Constant)
			}
		}
		waits[i] = strings.Join(names, " and ")
	}
}

// evidence is why the loop meets condition i, or does not.
func (r *round) evidence(i int) Evidence {
	e := Evidence{Condition: r.o.Text(i), Met: true}
	taken, off, on, met := first(r.taken, i, true), first(r.enabled, i, false), first(r.enabled, i, true), first(r.met, i, true)
	stays := r.lasso.loop == r.lasso.last()
	switch d := r.o.table.list[i].demand; {
	case d == InfinitelyOftenCondition && met >= 0:
		e.Words = "met " + r.place(met)
	case d == InfinitelyOftenCondition:
		e.Met, e.Words = false, "never met in the cycle"
	case d == FinitelyOftenCondition && taken >= 0:
		e.Met, e.Words = false, "taken in step "+r.number(taken+1)+", in every repetition of the cycle"
	case d == FinitelyOftenCondition:
		e.Words = "not taken in the cycle"
	case taken >= 0:
		e.Words = "taken in step " + r.number(taken+1)
	case on < 0 && stays:
		e.Words = "not enabled here"
	case on < 0:
		e.Words = "never enabled in the cycle"
	case d == WeakCondition && off >= 0:
		e.Words = "not enabled " + r.place(off)
	case r.waiting(i) >= 0:
		k := r.waiting(i)
		e.Met, e.Words = false, r.place(k)+" the action is blocked by the bound "+r.waits[k][i]
	default:
		e.Met, e.Words = false, "enabled "+r.place(on)+" but never taken in the cycle"
	}
	return e
}

// waiting is the first place of the loop where condition i waits for a budget.
func (r *round) waiting(i int) int {
	for k := range r.waits {
		if r.waits[k][i] != "" {
			return k
		}
	}
	return -1
}

// number is step k of the loop as a number of the run.
func (r *round) number(k int) string { return fmt.Sprint(r.lasso.loop + k) }

// place is state k of the loop in words.
func (r *round) place(k int) string { return AfterStep(r.lasso.loop + k) }

// AfterStep names state i of a trace for a message: "at the start" for 0, and otherwise "after step
// i". Only mc's own packages need it.
func AfterStep(i int) string {
	if i == 0 {
		return "at the start"
	}
	return fmt.Sprint("after step ", i)
}

// first is the first of some sets that has i, or lacks it; -1 if none does.
func first(sets []uint64, i int, has bool) int {
	for k, set := range sets {
		if set>>i&1 == 1 == has {
			return k
		}
	}
	return -1
}

// breaks reports whether the run does what the claim excludes, and how, or what it
// does instead.
func (r *round) breaks(p *Property[raw]) (bool, string) {
	last := r.lasso.last()
	from := r.lasso.loop
	switch p.Kind {
	case Eventually:
		return r.lacks(p.To, 0, "")
	case AlwaysEventually:
		return r.lacks(p.To, from, ", in every repetition of the cycle")
	case EventuallyAlways:
		for i := from; i <= last; i++ {
			s := r.lasso.state(i)
			switch {
			case p.To(s):
			case p.Tell != nil && from == last:
				return true, fmt.Sprintf("nothing changes %s, and %v", AfterStep(i), p.Tell(s))
			case p.Tell != nil:
				return true, fmt.Sprintf("%s, in every repetition of the cycle, %v", AfterStep(i), p.Tell(s))
			default:
				return true, "the property fails " + AfterStep(i) + ", in every repetition of the cycle"
			}
		}
		return false, "the condition stays true"
	case LeadsTo:
		for i := 0; i <= last; i++ {
			if s := r.lasso.state(i); p.From(s) && r.meets(p.To, min(i, from)) < 0 {
				return true, AfterStep(i) + ", the property waits for an outcome that never happens"
			}
		}
		return false, "the required outcome follows"
	case AlwaysEventuallyHas, EventuallyNeverHas:
		if r.has < 0 {
			return p.Kind == AlwaysEventuallyHas, "the cycle has no matching step"
		}
		if p.Kind == EventuallyNeverHas {
			return true, fmt.Sprintf("step %d violates the property, in every repetition of the cycle", r.has)
		}
		return false, fmt.Sprintf("step %d matches, in every repetition of the cycle", r.has)
	}
	return false, "the property is not a liveness property"
}

// lacks reports whether no state of the run from the given one on is wanted; again
// is what to say of one that is.
func (r *round) lacks(wanted func(*raw) bool, from int, again string) (bool, string) {
	switch met := r.meets(wanted, from); {
	case met >= 0:
		return false, "the condition is true " + AfterStep(met) + again
	case from == 0:
		return true, "the property fails from the initial state on"
	}
	return true, fmt.Sprintf("the property fails from step %d on", from)
}

// meets is the first state of the run, from the given one on, that is wanted; -1 if
// none is.
func (r *round) meets(wanted func(*raw) bool, from int) int {
	for i := from; i <= r.lasso.last(); i++ {
		if s := r.lasso.state(i); wanted(s) {
			return i
		}
	}
	return -1
}
