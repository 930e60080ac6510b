package eval

// This file finds the expression in which some formulas do most of their work. It compiles
// them once more with meters, so the code of a search has none.

import (
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// ManyElements is the size from which a set explains the cost of the expression that enumerates it.
const ManyElements = 32

// Hotspot is the place in which some formulas do most of their work. Any field may be empty.
type Hotspot struct {
	Action     *Action
	Span       source.Span
	Definition string  // contains Span
	Elements   float64 // an upper bound of what the expression enumerates in one evaluation
}

// A Profile measures the work of the expressions of some formulas on one Machine.
type Profile struct {
	machine *Machine
	units   []*unit
	meters  []*meter
	meterOf map[any]*meter // by expression, or by the index of an action
	initial bool           // the formula is the initial predicate, which a search evaluates only once

	work     int64 // of all evaluations
	constant int64 // the part of work that a search would not repeat
}

// A meter measures all nodes of one expression or action.
type meter struct {
	Hotspot
	work   int64 // includes that of the operands, and in an action that of the following conjuncts
	active bool
	sizes  map[int]int64 // the largest set of each bound
}

// NewProfile compiles formulas for a Profile.
func (m *Machine) NewProfile(formulas []*Formula) (*Profile, error) {
	p := &Profile{machine: m, meterOf: map[any]*meter{}}
	for _, f := range formulas {
		p.initial = f.fast.role == initRole
		u, err := m.program.compileFor(purpose{profile: p}, f.expr, f.role, f.bound, !m.program.options.Unoptimized)
		if err != nil {
			return nil, err
		}
		p.units = append(p.units, u)
	}
	return p, nil
}

// Evaluate evaluates the formulas on the step from s to t. The work before an error also counts.
func (p *Profile) Evaluate(s, t State) error {
	m := p.machine
	defer func(before int64) { p.work += m.work - before }(m.work)
	m.yield = func(int, State) bool { return true }
	for _, u := range p.units {
		if _, err := m.execute(u, u.test, s, t); err != nil {
			return err
		}
	}
	return nil
}

// Work returns the work of the evaluations, apart from that of constants.
func (p *Profile) Work() int64 { return p.work - p.constant }

// Reset forgets the evaluations so far. The caches of the Machine keep their results.
func (p *Profile) Reset() {
	p.work, p.constant = 0, 0
	for _, t := range p.meters {
		t.work = 0
		clear(t.sizes)
	}
}

// Hotspot considers the action and the expressions that have at least the given share of the work.
// Among those expressions, it chooses the one with the largest set, or else the innermost.
func (p *Profile) Hotspot(share float64) (hot Hotspot) {
	var action, largest, innermost *meter
	for _, t := range p.meters {
		t.Elements = 0
		for _, size := range t.sizes {
			t.Elements = max(1, t.Elements) * float64(size)
		}
		switch {
		case t.work == 0 || float64(t.work) < share*float64(p.Work()):
		case t.Action != nil:
			action = t
		default:
			if t.Elements >= ManyElements && (largest == nil || t.enumeratesMoreThan(largest)) {
				largest = t
			}
			if innermost == nil || t.work < innermost.work {
				innermost = t
			}
		}
	}
	if largest != nil {
		hot = largest.Hotspot
	} else if innermost != nil && (action == nil || innermost.work < action.work) {
		hot = innermost.Hotspot
	}
	if action != nil {
		hot.Action = action.Action
	}
	return hot
}

func (t *meter) enumeratesMoreThan(other *meter) bool {
	return t.Elements > other.Elements || t.Elements == other.Elements && t.work < other.work
}

// meterFor returns the meter of a node. A node of a built-in module belongs to the user's call.
func (p *Profile) meterFor(n *node) *meter {
	e, calls := n.scope.expr, n.scope.calls
	for ; calls != nil && calls.call.Def.Library; calls = calls.caller {
		e = calls.call
	}
	var key any = e
	if n.op == opStep {
		key = n.index
	}
	if p.meterOf[key] == nil {
		t := &meter{Hotspot: Hotspot{Span: e.Span}, sizes: map[int]int64{}}
		if calls != nil && calls.call.Def.Span.File == e.Span.File && encloses(calls.call.Def.Body.Span, e.Span) {
			t.Definition = calls.call.Def.Name
		}
		if n.op == opStep {
			t.Action = &p.machine.program.actions[n.index]
		}
		p.meterOf[key], p.meters = t, append(p.meters, t)
	}
	return p.meterOf[key]
}

func encloses(outer, inner source.Span) bool {
	return outer.Start <= inner.Start && inner.End <= outer.End
}

// canBeCostly reports whether n can do much work of its own.
func (n *node) canBeCostly() bool {
	switch n.op {
	case opCall, opStep, ir.Builtin, ir.In, ir.SubsetEq:
		return true
	}
	return len(n.slots) > 0
}

// metered returns code itself, unless g generates a Profile and n is worth a meter.
func metered[T any, Code ~func(*Machine) T](g *generator, n *node, code Code) Code {
	p := g.profile
	if p == nil || !n.canBeCostly() {
		return code
	}
	t, runsOnce := p.meterFor(n), n.isConstant() && !p.initial
	return func(m *Machine) T {
		if t.active { // The expression is recursive, or has several nodes.
			return code(m)
		}
		before, constant := m.work-p.constant, p.constant
		t.active = true
		defer func() { // The evaluation may be cancelled.
			if t.active = false; runsOnce {
				p.constant = max(constant, m.work-before)
			}
			t.work += m.work - p.constant - before
		}()
		return code(m)
	}
}

// sized is like metered for the code of the set that n enumerates.
func (g *generator) sized(n *node, set valueCode) valueCode {
	if g.profile == nil {
		return set
	}
	sizes, bound := g.profile.meterFor(n).sizes, len(n.args) // The bounds of one binder differ in their number of args.
	return func(m *Machine) value.Value {
		v := set(m)
		sizes[bound] = max(sizes[bound], m.heap.Size(v))
		return v
	}
}
