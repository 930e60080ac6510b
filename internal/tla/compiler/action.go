package compiler

// This file compiles actions. It follows the rules by which package eval decides whether
// a conjunct assigns a variable, and whether a disjunction branches.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

// MaxVariables limits the variables of a model that can be compiled.
const MaxVariables = 256

// A place is what is known at a point of an action.
type place struct {
	assigned [MaxVariables / 64]uint64
	count    int // of the assigned variables
	action   int
	enabled  bool // the action is the operand of ENABLED
}

func (at place) has(variable int) bool { return at.assigned[variable/64]>>(variable%64)&1 == 1 }

func (at place) with(variable int) place {
	at.assigned[variable/64] |= 1 << (variable % 64)
	at.count++
	return at
}

// isComplete reports whether the rest of the action is an ordinary predicate.
func (p *Program) isComplete(at place) bool {
	return !at.enabled && at.count == len(p.layout.variables)
}

// A continuation compiles what follows a part of an action, once for each place.
type continuation func(place) operation

func newContinuation(compile func(place) operation) continuation {
	compiled := map[place]operation{}
	return func(at place) operation {
		if compiled[at] == nil {
			compiled[at] = compile(at)
		}
		return compiled[at]
	}
}

func (p *Program) emit(at place) operation {
	if !p.isComplete(at) {
		return new(fallback) // Package eval reports the error.
	}
	return &emit{uint16(at.action)}
}

func (p *Program) action(t *eval.Term, sc *scope, at place, next continuation) operation {
	return p.conjuncts([]*eval.Term{t}, sc, at, next)
}

// conjuncts compiles the terms in order, followed by next.
func (p *Program) conjuncts(list []*eval.Term, sc *scope, at place, next continuation) operation {
	var ops []operation
	for len(list) > 0 {
		p.grow()
		t := list[0]
		list = list[1:]
		conjuncts, fixed := []*eval.Term(nil), false
		if t.Kind() == eval.And {
			conjuncts, fixed = t.Conjuncts()
		}
		switch variable := p.assigned(t, at); {
		case t.HasEffects() && !t.IsPrimed():
			return sequence(append(ops, p.predicate(t, sc))...)
		case t.Kind() == eval.NamedAction && p.skipped != nil && p.skipped[t.Action()]:
			return sequence(append(ops, constant(false))...)
		case t.Kind() == eval.NamedAction:
			at.action, list = t.Action(), slices.Concat(t.Args(), list)
		case t.Kind() == eval.Repeated && at.enabled:
			ops = append(ops, p.exhaustive(t.Arg(0), sc, at))
		case t.Kind() == eval.Repeated && !p.isComplete(at):
			return sequence(append(ops, p.predicate(p.terms.Guard(t.Arg(0)), sc), p.giveUp(t, "a disjunction or quantifier of actions that assigns nothing is not compiled"))...)
		case t.Kind() == eval.Repeated:
			list = slices.Concat(t.Args(), list)
		case fixed && !(t.IsUniversal() && p.isComplete(at)):
			list = slices.Concat(conjuncts, list)
		case !t.IsPrimed() && p.isComplete(at):
			ops = append(ops, p.predicate(t, sc))
		case !t.IsPrimed():
			ops = append(ops, p.exhaustive(t, sc, at))
		case variable >= 0 && t.Kind() == eval.Equal:
			if !p.isDefined(t.Arg(1), at) {
				return sequence(append(ops, new(fallback))...)
			}
			ops, at = append(ops, p.assign(t.Arg(0).Shape(), t.Arg(1), sc, nextBase)), at.with(variable)
		case variable >= 0 || p.branches(t, at):
			rest := newContinuation(func(at place) operation { return p.conjuncts(list, sc, at, next) })
			return sequence(append(ops, p.branching(t, variable, sc, at, rest))...)
		case !p.isDefined(t, at):
			return sequence(append(ops, new(fallback))...)
		default:
			ops = append(ops, p.predicate(t, sc))
		}
		if len(ops) > 0 && ops[len(ops)-1] == constant(false) {
			return sequence(ops...)
		}
	}
	return sequence(append(ops, next(at))...)
}

// branches reports whether t is compiled as a choice of actions instead of as a predicate.
// Once every variable has a value, only an IF still branches.
func (p *Program) branches(t *eval.Term, at place) bool {
	if t.Kind() == eval.If {
		return true
	}
	return !p.isComplete(at) && t.MayBranch()
}

// exhaustive compiles a guard that tries every way of satisfying t. Within ENABLED, package
// eval stops at the first step, and so it decides whether an error is reached.
func (p *Program) exhaustive(t *eval.Term, sc *scope, at place) operation {
	if at.enabled && p.terms.Searches(t) {
		return p.giveUp(t, `within ENABLED, a choice in a recursion or an \E over a large set is not compiled`)
	}
	return p.predicate(p.terms.Guard(t), sc)
}

// assigned returns the variable to which t gives a value, or -1.
func (p *Program) assigned(t *eval.Term, at place) int {
	if kind := t.Kind(); kind != eval.Equal && kind != eval.In && kind != eval.Included || !t.Arg(0).IsPrimed() {
		return -1
	}
	if i := slices.Index(p.layout.variables, t.Arg(0).Shape()); i >= 0 && !at.has(i) {
		return i
	}
	return -1
}

// isDefined reports whether every primed variable that t may read has a value.
func (p *Program) isDefined(t *eval.Term, at place) bool {
	return !t.IsPrimed() || !slices.ContainsFunc(p.terms.Inputs(t), func(in eval.Input) bool {
		return in.Primed && !at.has(p.layout.fields[in.Field].variable)
	})
}

// branching compiles a term that can continue in several ways. It assigns variable, unless that is -1.
func (p *Program) branching(t *eval.Term, variable int, sc *scope, at place, next continuation) operation {
	switch kind := t.Kind(); {
	case variable >= 0:
		return p.nondeterministic(t, variable, sc, at, next)
	case kind == eval.If && p.isDefined(t.Arg(0), at):
		return &branch{p.predicate(t.Arg(0), sc), p.action(t.Arg(1), sc, at, next), p.action(t.Arg(2), sc, at, next)}
	case kind == eval.Or:
		c := new(choice)
		for _, alternative := range t.Args() {
			if op := p.action(alternative, sc, at, next); op != constant(false) {
				c.alternatives = append(c.alternatives, op)
			}
		}
		return c
	case kind == eval.Exists && !slices.ContainsFunc(slices.Delete(t.Args(), 1, 2), func(set *eval.Term) bool { return !p.isDefined(set, at) }):
		if op := p.exists(t, sc, true, func(inner *scope) operation { return p.action(t.Arg(1), inner, at, next) }); op != nil {
			return op
		}
	case kind == eval.And || kind == eval.Forall:
		return p.giveUp(t, `an action under \A over a set that depends on the state is not compiled`)
	}
	return p.giveUp(t, "an action within a recursion or a function is not compiled")
}

// exists compiles an \E whose body has the form of an action. It returns nil if it cannot.
func (p *Program) exists(t *eval.Term, sc *scope, writes bool, body func(*scope) operation) operation {
	if l, inner := p.newSievedLoop(t, sc); l != nil {
		l.body, l.writes = body(inner), writes
		return p.share(l)
	}
	l, inner := p.newLoop(t, sc)
	if l == nil {
		return nil
	}
	l.body, l.writes = body(inner), writes
	var reads region
	for _, set := range slices.Delete(t.Args(), 1, 2) {
		reads = reads.union(p.reads(set, sc))
	}
	return p.selectElements(l, reads)
}

// nondeterministic compiles x' \in S or x' \subseteq S.
func (p *Program) nondeterministic(t *eval.Term, variable int, sc *scope, at place, next continuation) operation {
	set, element := t.Arg(1), p.terms.NewIdentifier()
	inner := sc.bind(element)
	if inner == nil || !set.HasCode() || !p.isDefined(set, at) {
		return p.giveUp(t, "this assignment is not compiled")
	}
	if t.Kind() == eval.Included {
		set = p.terms.PowerSet(set)
	}
	body := sequence(p.assign(t.Arg(0).Shape(), element, inner, nextBase), next(at.with(variable)))
	return &loop{set: p.source(set, sc, (*value.Heap).Iter), register: inner.at, body: body, writes: true}
}
