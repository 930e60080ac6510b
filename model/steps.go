package model

import (
	"fmt"
	"slices"
	"unsafe"
)

// Steps receives the successors that a rule's Expand function generates. Most rules call only
// [Steps.Step]. A search reuses one Steps for every state, without allocating, so a rule must not
// keep it or share it between goroutines. A [Gatherer] passes the successors on to the search.
type Steps[S comparable] struct{ buffer stepBuffer }

// stepBuffer implements Steps and Gatherer for states of any size.
type stepBuffer struct {
	_       [16]uint64     // no cache line in common with what another goroutine writes
	base    unsafe.Pointer // the state being expanded
	rule    uint16         // the rule being applied
	arity   int            // how many arguments its Params name
	live    bool           // that rule may still take its last Step back
	named   bool           // arguments are wanted
	size    uintptr        // bytes of a state
	span    uintptr        // how many of them Step copies
	stride  uintptr        // bytes from one successor to the next
	n       int            // successors gathered
	next    unsafe.Pointer
	actions []Action
	words   []uint64 // the successors, and room for one more
	passed  int      // successors passed on
	sink    func(actions []Action)
	skip    func(Action) bool
	over    string // what there was no room for, as a complaint
	culprit int    // the rule that had it
	alone   Budgets
	jointly []Budgets // each once
	noting  bool      // stops are wanted
	stops   []BlockedStep
	model   unsafe.Pointer // the Model that was expanded last
	rules   []present      // its rules
	_       [16]uint64
}

// Step adds a successor and returns it. The successor starts as a copy of the state being expanded,
// and the rule modifies it in place. The pointer is valid until the next call of Step, or until the
// rule returns. Pass one argument for each of the rule's Params, in order. An action can have at
// most six arguments.
func (o *Steps[S]) Step(args ...uint8) *S {
	b := &o.buffer
	if (b.n == len(b.actions) || b.named || len(args) != b.arity) && !b.prepare(args) {
		return (*S)(b.next) // The next step overwrites this state.
	}
	// The common case calls no function, which keeps its variables in registers.
	next, base, span := b.next, b.base, b.span
	b.actions[b.n].Rule = b.rule
	b.n++
	b.next = unsafe.Add(next, b.stride)
	b.live = true
	n := (*S)(next)
	switch {
	case span == unsafe.Sizeof(*n):
		*n = *(*S)(base)
	case span%copyBlock == 0:
		type block struct{ Bytes [copyBlock]byte } // The compiler copies a struct inline.
		for i := uintptr(0); i < span; i += copyBlock {
			*(*block)(unsafe.Add(next, i)) = *(*block)(unsafe.Add(base, i))
		}
	default:
		copy(bytesAt(next, span), bytesAt(base, span))
	}
	return n
}

// copyBlock is the unit, in bytes, in which Step copies a prefix of a state.
const copyBlock = 64

// prepare makes room for a step, records its arguments if necessary, and reports
// whether the step is wanted. The rule also edits the state of an unwanted step,
// so prepare leaves a copy for it at o.next.
func (o *stepBuffer) prepare(args []uint8) bool {
	if o.n == len(o.actions) {
		o.flush()
	}
	a := &o.actions[o.n]
	a.Rule = o.rule
	if !o.named && len(args) == o.arity || o.name(a, args) {
		return true
	}
	copy(bytesAt(o.next, o.span), bytesAt(o.base, o.span))
	o.live = false
	return false
}

// name completes an action and tells whether it is wanted.
func (o *stepBuffer) name(a *Action, args []uint8) bool {
	a.Args = Args{}
	switch given := copy(a.Args[:], args); {
	case given < len(args):
		o.complain("a step has %d arguments, but the limit is %d; combine some arguments", len(args), len(a.Args))
		return false
	case given != o.arity:
		o.complain("a step has %d arguments, but the rule declares %d Params; make them match", given, o.arity)
		return false
	}
	return o.skip == nil || !o.skip(*a)
}

// Drop discards the successor from the last call of [Steps.Step]. Call it if a rule finds out only
// while it builds the successor that the step is not enabled.
func (o *Steps[S]) Drop() { o.buffer.drop() }

func (o *stepBuffer) drop() {
	if o.live {
		o.live = false
		o.n--
		o.next = unsafe.Add(o.next, -int(o.stride))
	}
}

// Stopped reports that the rule would take a step in this state, but that every bound in by is
// exhausted and blocks it. Results then say which bounds limited the search, and fairness counts
// the step as enabled. Check the rule's other preconditions first, so that Stopped reports only
// steps that larger bounds would allow. An empty set has no effect.
//
// Pass the arguments of the step if a fairness condition may name a single instance of the rule.
// Without arguments, every instance counts as blocked.
func (o *Steps[S]) Stopped(by Budgets, args ...uint8) { o.buffer.stopped(by, args) }

func (o *stepBuffer) stopped(by Budgets, args []uint8) {
	if o.noting && by != 0 {
		o.note(by, args)
	}
	if by.Alone() {
		o.alone |= by
	} else {
		o.together(by)
	}
}

// note keeps what was stopped, for who has asked.
func (o *stepBuffer) note(by Budgets, args []uint8) {
	stop := BlockedStep{Action: Action{Rule: o.rule}, By: by, Any: len(args) == 0}
	copy(stop.Action.Args[:], args)
	o.stops = append(o.stops, stop)
}

func (o *stepBuffer) together(by Budgets) {
	if !slices.Contains(o.jointly, by) {
		o.jointly = append(o.jointly, by)
	}
}

// Overflow reports that the state type is too small for the step that the rule is taking, for
// example because an array is full. It discards the rule's last successor. The search stops with an
// error that quotes what, so that no state is truncated silently.
func (o *Steps[S]) Overflow(what string) { o.buffer.overflow(what) }

func (o *stepBuffer) overflow(what string) {
	o.drop()
	o.complain("the encoding is too small: %s; lower the bound or widen the state", what)
}

func (o *stepBuffer) complain(format string, args ...any) {
	if o.over == "" {
		o.over, o.culprit = fmt.Sprintf(format, args...), int(o.rule)
	}
}

// flush passes on what has been gathered.
func (o *stepBuffer) flush() {
	if n := o.n; n > 0 {
		o.passed += n
		o.n, o.next = 0, unsafe.Pointer(&o.words[0])
		o.sink(o.actions[:n])
	}
}

// reset discards what an unfinished or failed expansion left in the buffer.
func (o *stepBuffer) reset() {
	clear(o.words)
	o.n, o.next, o.skip, o.over = 0, unsafe.Pointer(&o.words[0]), nil, ""
}

func bytesOf[S any](s *S, n uintptr) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(s)), n) }
