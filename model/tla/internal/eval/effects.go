package eval

import (
	"slices"

	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/value"
)

// The effects of an action are its successors without the unchanged variables.
// They depend only on what the action reads, so they can be memoized across
// states that differ in other variables.
//
// A list of effects has, for each successor, the index of the action, the number
// of words that follow, and pairs of a variable's index and its value.

const (
	maxLogWords  = 1 << 14 // of the effects of one state
	maxPoolWords = 1 << 20 // of all lists that one Machine stores
	noEffects    = 1       // the memoized result of a disabled action
	firstList    = 2       // any other result is this plus an offset in the pool
)

// effectLog records and stores the effects that one Machine generates.
type effectLog struct {
	written   []bool // whether an assignment other than x' = x set the variable
	recorders int    // the memoized actions that are running
	log       []value.Value
	pool      []value.Value // lists, each preceded by its length
	poolWords int           // the length at which pool is full
}

func (e *effectLog) isRecording() bool { return e.recorders > 0 && len(e.log) < maxLogWords }

func (e *effectLog) add(action int, successor State) {
	e.log = append(e.log, value.Value(action), 0)
	start := len(e.log)
	for i, written := range e.written {
		if written {
			e.log = append(e.log, value.Value(i), successor[i])
		}
	}
	e.log[start-1] = value.Value(len(e.log) - start)
}

// save returns the memoized form of the log from start, or None if it is incomplete or does not fit.
func (e *effectLog) save(start int) value.Value {
	list, offset := e.log[start:], len(e.pool)
	switch {
	case len(e.log) >= maxLogWords || offset >= e.poolWords:
		return value.None
	case len(list) == 0:
		return noEffects
	}
	e.pool = append(append(e.pool, value.Value(len(list))), list...)
	return value.Value(firstList + offset)
}

// resetEffects prepares for the expansion of a state.
func (m *Machine) resetEffects() {
	e := &m.effects
	e.recorders, e.log = 0, e.log[:0]
	clear(e.written)
	if len(e.pool) < e.poolWords {
		return
	}
	if e.poolWords == 0 {
		e.poolWords = maxLogWords
	} else if e.poolWords < maxPoolWords && m.program.caches.reserve(4*e.poolWords) {
		e.poolWords *= 2
		e.pool = append(make([]value.Value, 0, e.poolWords+maxLogWords), e.pool...)
	} else {
		e.pool = e.pool[:0]
		for _, index := range m.program.effectMemos {
			if index < len(m.memos) { // The Machine need not have run every formula.
				clear(m.memos[index].entries)
			}
		}
	}
}

// replay delivers the successors that a stored list gives for the current state.
func (m *Machine) replay(saved value.Value) bool {
	e := &m.effects
	list := e.pool[saved-firstList+1:][:e.pool[saved-firstList]]
	if e.isRecording() {
		e.log = append(e.log, list...)
	}
	for len(list) > 0 {
		copy(m.successor, m.vars)
		end := 2 + list[1]
		for pairs := list[2:end]; len(pairs) >= 2; pairs = pairs[2:] {
			m.successor[pairs[0]] = pairs[1]
		}
		if !m.deliver(int(list[0])) {
			return false
		}
		list = list[end:]
	}
	return true
}

// relation generates a part of the next-state relation that yields whole
// successors. The nearest enclosing part with a memo table has the key outer.
func (g *generator) relation(n *node, outer *dependencies) testCode {
	p, key := g.start(target{bank: 1}), &g.reads(n).dependencies
	whole := 0
	for _, read := range key.paths {
		if read.pathLength == 1 {
			whole++
		}
	}
	memoized := whole < g.lowerer.program.variables && key.isKey(n.scope.frame) && (outer == nil || !key.sameKey(outer))
	if memoized {
		outer = key
	}
	var code testCode
	switch n.op {
	case ir.Or:
		code = g.precheck(n, p, alternatives(transform(n.args, func(a *node) testCode { return g.relation(a, outer) })))
	case ir.Exists:
		code = g.precheck(n, p, g.existential(n, p, g.relation(n.args[1], outer)))
	default:
		code = g.action(n, p, emit)
	}
	if memoized {
		return g.memoizeEffects(*key, code)
	}
	return code
}

func (g *generator) memoizeEffects(reads dependencies, code testCode) testCode {
	s, p := g.newMemo(g.newMemoIndex(), reads, g.lowerer.root), g.lowerer.program
	p.effectMemos = append(p.effectMemos, s.index)
	return func(m *Machine) bool {
		t := &m.memos[s.index]
		if t.isBypassed() {
			return code(m)
		}
		var key memoKey
		entry, found := s.find(m, t, &key)
		if found {
			if saved := entry[len(entry)-1]; saved != value.None {
				t.hits++
				return saved == noEffects || m.replay(saved)
			}
		}
		e := &m.effects
		start, before := len(e.log), m.work
		e.recorders++
		more := code(m)
		e.recorders--
		if more {
			s.record(m, t, entry, &key, e.save(start), m.work-before)
		}
		return more
	}
}

// reads returns a node whose dependencies determine the effects of the action n.
func (g *generator) reads(n *node) *node {
	c, width := g.of(n), g.lowerer.program.width
	if c.reads != nil {
		return c.reads
	}
	var parts []*node
	c.reads = &node{op: ir.And}
	switch {
	case !n.usesBank(1):
		parts = []*node{n}
	case n.isCopy(width):
	case n.op == ir.Or || n.op == opStep:
		parts = transform(n.args, g.reads)
	case n.op == ir.And:
		parts = transform(n.args, g.reads)
		p := g.start(target{bank: 1})
		for _, a := range n.args {
			for _, read := range a.paths { // A second assignment is a test.
				if read.usesBank(1) && p.touched[read.variable()%width] {
					parts = append(parts, read.prefix(1))
				}
			}
			p = p.after(a)
		}
	case n.op == ir.If:
		parts = []*node{n.args[0], g.reads(n.args[1]), g.reads(n.args[2])}
	case n.op == ir.Exists:
		parts, c.reads.slots = slices.Clone(n.args), n.slots
		parts[1] = g.reads(n.args[1])
	case (n.op == ir.Eq || n.op == ir.In) && target{bank: 1}.assigns(n):
		parts = n.args[1:]
	default:
		parts = []*node{n}
	}
	c.reads.dependencies = combine(dependencies{}, parts)
	for i, read := range c.reads.paths {
		if read.isVolatile() { // A primed variable may be a copy of the unprimed one.
			c.reads.paths[i] = g.lowerer.add(n.scope, node{op: ir.Var, index: read.variable() % width})
		}
	}
	c.reads.analyze(width)
	return c.reads
}
