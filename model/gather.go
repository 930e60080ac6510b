package model

import "unsafe"

// Gatherer collects the successors that a model's rules generate, and passes them to a callback. It
// is the receiving side of [Steps]. You need a Gatherer only to write your own search: create one
// with [NewSteps], and pass it to [Model.Expand].
//
// A Gatherer delivers successors in batches, which saves several calls for each. It is not safe for
// concurrent use.
type Gatherer[S comparable] struct{ buffer stepBuffer }

// present is what expanding needs of a rule that is not absent. The rules themselves are
// large: to pass by some sixty absent ones in every state took an eighth of a run.
type present struct {
	expand func(s unsafe.Pointer, out *stepBuffer)
	rule   uint16
	arity  int
}

// NewGatherer returns a Gatherer that calls sink with batches of up to size successors. One batch
// may have successors of several states. The successor of actions[i] is [Gatherer.At](i). For
// speed, only the Rule of each action is valid, unless you call [Gatherer.WithArgs] with true.
// [NewSteps] is simpler to use.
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

// NewSteps returns a Gatherer that calls sink once for each successor, with the action that leads
// to it. All calls happen before [Model.Expand] returns. The state is valid only until sink
// returns, and sink may modify it.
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

// WithArgs sets whether the actions that the callback receives include their arguments.
func (g *Gatherer[S]) WithArgs(wanted bool) { g.buffer.named = wanted }

// At returns successor i of the batch that the callback of [NewGatherer] is handling. The
// successors are consecutive in memory, and each starts at a multiple of 8 bytes.
func (g *Gatherer[S]) At(i int) *S { return (*S)(g.buffer.at(i)) }

func (o *stepBuffer) at(i int) unsafe.Pointer {
	return unsafe.Pointer(&o.words[uintptr(i)*o.stride/8])
}

// Flush passes the buffered successors to the callback. Call it after the last [Model.Gather].
func (g *Gatherer[S]) Flush() { g.buffer.flush() }

// Count returns the number of successors that g has collected since its creation, including those
// that are still buffered.
func (g *Gatherer[S]) Count() int { return g.buffer.passed + g.buffer.n }

// Narrow speeds up [Steps.Step]. It declares that no state has a bit that widest lacks, so that
// Step need not copy the bytes after the last of those bits. Pass Model.Widest. A nil argument has
// no effect.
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

// Overflowed returns the first error that a rule has caused, with the index of that rule. A rule
// causes an error if it calls [Steps.Overflow], or passes the wrong number of arguments to
// [Steps.Step]. If there was no error, complaint is "".
func (g *Gatherer[S]) Overflowed() (rule int, complaint string) {
	return g.buffer.culprit, g.buffer.over
}

// Stopped returns the bounds that blocked steps in the state that was expanded last. Each bound in
// alone blocked some step by itself. Each entry of jointly is a set of bounds that blocked a step
// together. The slice is valid until the next state is expanded.
func (g *Gatherer[S]) Stopped() (alone Budgets, jointly []Budgets) {
	return g.buffer.alone, g.buffer.jointly
}

// BlockedStep is a step that a rule would have taken if bounds had not blocked it. A rule reports
// it with [Steps.Stopped], and [Gatherer.Stops] returns it.
type BlockedStep struct {
	Action Action  // the blocked action
	Any    bool    // whether the rule gave no arguments, so that all its instances count
	By     Budgets // the bounds that blocked the step
}

// NoteStops sets whether g records each step that a bound blocks, for [Gatherer.Stops].
func (g *Gatherer[S]) NoteStops(wanted bool) { g.buffer.noting = wanted }

// Stops returns the steps that bounds blocked in the state that was expanded last. It needs an
// earlier call of [Gatherer.NoteStops]. The slice is valid until the next state is expanded.
func (g *Gatherer[S]) Stops() []BlockedStep { return g.buffer.stops }

// Rule returns the index of the rule that ran last. After a panic, it identifies the rule that
// panicked.
func (g *Gatherer[S]) Rule() int { return int(g.buffer.rule) }

// Expand generates all successors of s, and passes them to the callback of out. It runs every rule
// that is not Absent, in the order of m.Rules.
func (m *Model[S]) Expand(s *S, out *Gatherer[S]) {
	m.Gather(s, out)
	out.Flush()
}

// Gather is like [Model.Expand], but may leave successors in the buffer of out until
// [Gatherer.Flush]. Both methods read Rule.Absent when out is first used with m, and not again for
// each state.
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

// GatherRule is like [Model.Gather], but runs only the rule with the given index, even if it is
// Absent.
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

// Successor returns the state to which the action a leads from s, and reports whether a is enabled
// in s. It runs the rule even if the rule is Absent. Successor allocates on each call, and is meant
// for replaying a trace.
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
