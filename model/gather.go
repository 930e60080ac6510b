package model

import "unsafe"

// Gatherer expands states: it hands a Steps to the rules of a model and passes
// the successors on, many at a time, which spares each the way through several
// calls. Like its Steps it belongs to one goroutine.
type Gatherer[S comparable] struct{ buffer stepBuffer }

// present is what expanding needs of a rule that is not absent. The rules themselves are
// large: to pass by some sixty absent ones in every state took an eighth of a run.
type present struct {
	expand func(s unsafe.Pointer, out *stepBuffer)
	rule   uint16
	arity  int
}

// NewGatherer returns a Gatherer that calls sink for up to size successors, of
// any number of states; At has them. Unless WithArgs is called, of an action
// only the rule is given.
func NewGatherer[S comparable](size int, sink func(actions []Action)) *Gatherer[S] {
	var s S
	g := new(Gatherer[S])
	if g.buffer.init(unsafe.Sizeof(s), size, sink); g.buffer.stride == unsafe.Sizeof(s) && unsafe.Alignof(s) == 8 {
		// The garbage collector sees any pointers in typed memory.
		g.buffer.next = unsafe.Pointer(&make([]S, size+1)[0])
		g.buffer.words = unsafe.Slice((*uint64)(g.buffer.next), len(g.buffer.words))
	}
	return g
}

// init makes room for batch successors of size bytes each.
func (o *stepBuffer) init(size uintptr, batch int, sink func(actions []Action)) {
	o.size, o.span, o.stride = size, size, max(8, (size+7)&^7)
	o.sink, o.actions = sink, make([]Action, batch)
	o.words = make([]uint64, uintptr(batch+1)*o.stride/8)
	o.next = unsafe.Pointer(&o.words[0])
}

// NewSteps returns a Gatherer that passes each successor to sink, before
// Expand returns. The state that sink receives is valid, and may be rewritten
// by it, until sink returns.
func NewSteps[S comparable](sink func(Action, *S)) *Gatherer[S] {
	var s S
	return (*Gatherer[S])(unsafe.Pointer(newSteps(unsafe.Sizeof(s), func(a Action, after unsafe.Pointer) { sink(a, (*S)(after)) })))
}

//go:noinline
func newSteps(size uintptr, sink func(Action, unsafe.Pointer)) *stepBuffer {
	o := &stepBuffer{named: true}
	o.init(size, 16, func(actions []Action) {
		for i, a := range actions {
			sink(a, o.at(i))
		}
	})
	return o
}

// WithArgs tells whether actions are to have their arguments.
func (g *Gatherer[S]) WithArgs(wanted bool) { g.buffer.named = wanted }

// At is the i-th of the successors that sink is called for. They lie one
// behind the other, each at a multiple of 8 bytes.
func (g *Gatherer[S]) At(i int) *S { return (*S)(g.buffer.at(i)) }

func (o *stepBuffer) at(i int) unsafe.Pointer {
	return unsafe.Pointer(&o.words[uintptr(i)*o.stride/8])
}

// Flush passes on what has been gathered.
func (g *Gatherer[S]) Flush() { g.buffer.flush() }

// Count is the number of successors so far.
func (g *Gatherer[S]) Count() int { return g.buffer.passed + g.buffer.n }

// Narrow tells that no state has a bit that widest lacks, so that a step need
// not copy what comes behind the last of them. Nil tells nothing.
func (g *Gatherer[S]) Narrow(widest *S) { g.buffer.narrow(unsafe.Pointer(widest)) }

//go:noinline
func (o *stepBuffer) narrow(widest unsafe.Pointer) {
	if widest == nil {
		return
	}
	bytes := bytesAt(widest, o.size)
	n := len(bytes)
	for n > 0 && bytes[n-1] == 0 {
		n--
	}
	n = (n + copyBlock - 1) &^ (copyBlock - 1)
	if n > 0 && n <= len(bytes)*3/4 { // else a copy of known length is faster
		o.span = uintptr(n)
	}
}

// Overflowed returns the rule that had no room for a step and what is to be
// said of it: "" if there is none.
func (g *Gatherer[S]) Overflowed() (rule int, complaint string) {
	return g.buffer.culprit, g.buffer.over
}

// Stopped gives the budgets that stopped a step of the state gathered last:
// those of which one alone did, and the sets of several that did together. The
// slice is valid until the next state.
func (g *Gatherer[S]) Stopped() (alone Budgets, jointly []Budgets) {
	return g.buffer.alone, g.buffer.jointly
}

// BlockedStep is a step that budgets kept a rule from taking: of the instance that the
// action is, or of Any.
type BlockedStep struct {
	Action Action
	Any    bool
	By     Budgets
}

// NoteStops tells whether stopped steps are to be kept one by one.
func (g *Gatherer[S]) NoteStops(wanted bool) { g.buffer.noting = wanted }

// Stops are the steps that budgets stopped in the state gathered last. The
// slice is valid until the next state.
func (g *Gatherer[S]) Stops() []BlockedStep { return g.buffer.stops }

// Rule is the index of the rule that was applied last: the culprit when a
// rule panics.
func (g *Gatherer[S]) Rule() int { return int(g.buffer.rule) }

// Expand applies every rule of m that is not absent to s, in the model's order.
func (m *Model[S]) Expand(s *S, out *Gatherer[S]) {
	m.Gather(s, out)
	out.Flush()
}

// Gather is Expand, but successors may be left for a later Flush. Which rules are absent is
// looked at when out is first given m, not in every state.
func (m *Model[S]) Gather(s *S, out *Gatherer[S]) {
	out.buffer.gather(unsafe.Pointer(m), unsafe.Pointer(s))
}

func (o *stepBuffer) gather(m, s unsafe.Pointer) {
	o.base = s
	o.alone, o.jointly, o.stops = 0, o.jointly[:0], o.stops[:0]
	if o.model != m {
		o.learn(m)
	}
	for _, r := range o.rules {
		o.rule, o.arity = r.rule, r.arity
		o.live = false
		r.expand(s, o)
	}
}

// learn caches the rules of a model that are not absent.
func (o *stepBuffer) learn(untyped unsafe.Pointer) {
	m := (*untypedModel)(untyped)
	o.model, o.rules = untyped, o.rules[:0]
	for i := range m.Rules {
		if r := &m.Rules[i]; !r.Absent {
			expand := *(*func(unsafe.Pointer, *stepBuffer))(unsafe.Pointer(&r.Expand))
			o.rules = append(o.rules, present{expand, uint16(i), len(r.Params)})
		}
	}
}

// GatherRule is Gather with one rule of m, by its index.
func (m *Model[S]) GatherRule(rule int, s *S, out *Gatherer[S]) {
	out.buffer.gatherRule(unsafe.Pointer(m), rule, unsafe.Pointer(s))
}

func (o *stepBuffer) gatherRule(m unsafe.Pointer, rule int, s unsafe.Pointer) {
	r := &(*untypedModel)(m).Rules[rule]
	o.base = s
	o.alone, o.jointly = 0, o.jointly[:0]
	o.rule, o.arity = uint16(rule), len(r.Params)
	o.live = false
	r.Expand((*raw)(s), (*Steps[raw])(unsafe.Pointer(o)))
}

// Successor applies the single action a to s and reports whether it is
// enabled there. It is the slow, careful way that replay uses.
func (m *Model[S]) Successor(s *S, a Action) (after S, enabled bool) {
	if next := successor(unsafe.Pointer(m), unsafe.Sizeof(after), unsafe.Pointer(s), a); next != nil {
		return *(*S)(next), true
	}
	return after, false
}

// successor returns the first state that a leads to, or nil.
func successor(m unsafe.Pointer, size uintptr, s unsafe.Pointer, a Action) (after unsafe.Pointer) {
	o := newSteps(size, func(b Action, next unsafe.Pointer) {
		if b == a && after == nil {
			after = unsafe.Pointer(cloneState((*raw)(next), size))
		}
	})
	o.gatherRule(m, int(a.Rule), s)
	o.flush()
	return after
}
