package temporal

import (
	"fmt"
	"slices"
)

// A normalizer puts formulas in negation normal form, in which Not applies only to
// atoms. It represents equal formulas by one pointer.
type normalizer struct {
	interned map[string]*Formula
	ids      map[*Formula]int
	done     map[signed]*Formula
}

type signed struct {
	formula *Formula
	negated bool
}

func newNormalizer() *normalizer {
	return &normalizer{map[string]*Formula{}, map[*Formula]int{}, map[signed]*Formula{}}
}

func (n *normalizer) intern(op Op, atom int, args ...*Formula) *Formula {
	key := []int{int(op), atom}
	for _, arg := range args {
		key = append(key, n.ids[arg])
	}
	text := fmt.Sprint(key)
	if n.interned[text] == nil {
		f := &Formula{op, atom, args}
		n.interned[text], n.ids[f] = f, len(n.ids)
	}
	return n.interned[text]
}

var duals = map[Op]Op{True: False, False: True, And: Or, Or: And, Always: Eventually, Eventually: Always}

// normal returns the normal form of f or of its negation.
func (n *normalizer) normal(f *Formula, negated bool) *Formula {
	key := signed{f, negated}
	if n.done[key] == nil {
		n.done[key] = n.convert(f, negated)
	}
	return n.done[key]
}

func (n *normalizer) convert(f *Formula, negated bool) *Formula {
	op := f.Op
	switch {
	case op == Not:
		return n.normal(f.Args[0], !negated)
	case (op == State || op == Step) && negated:
		return n.intern(Not, 0, n.normal(f, false))
	case (op == Weak || op == Strong) && negated:
		return n.normal(definitionOf(f), true)
	case negated:
		op = duals[op]
	}
	var args []*Formula
	for _, arg := range f.Args {
		args = append(args, n.normal(arg, negated))
	}
	switch op {
	case And, Or:
		return n.junction(op, args)
	case Always, Eventually:
		if args[0].Op == op || ignoresPrefix(args[0]) {
			return args[0]
		}
	}
	return n.intern(op, f.Atom, args...)
}

// ignoresPrefix reports whether f, in normal form, has the same value on every suffix
// of a behavior. []f and <>f are then equivalent to f.
func ignoresPrefix(f *Formula) bool {
	switch f.Op {
	case True, False, Weak, Strong:
		return true
	case Always, Eventually:
		return f.Args[0].Op == duals[f.Op]
	case And, Or:
		return !slices.ContainsFunc(f.Args, func(arg *Formula) bool { return !ignoresPrefix(arg) })
	}
	return false
}

// junction returns a flat And or Or without constant or repeated operands.
func (n *normalizer) junction(op Op, args []*Formula) *Formula {
	neutral := map[Op]Op{And: True, Or: False}[op]
	var flat []*Formula
	for _, arg := range args {
		switch arg.Op {
		case neutral:
		case duals[neutral]:
			return arg
		case op:
			flat = append(flat, arg.Args...)
		default:
			flat = append(flat, arg)
		}
	}
	slices.SortFunc(flat, func(a, b *Formula) int { return n.ids[a] - n.ids[b] })
	switch flat = slices.Compact(flat); len(flat) {
	case 0:
		return n.intern(neutral, 0)
	case 1:
		return flat[0]
	}
	return n.intern(op, 0, flat...)
}

// definitionOf expresses a fairness condition with Always and Eventually.
func definitionOf(f *Formula) *Formula {
	disabled := New(Always, New(Eventually, New(Not, f.Args[0])))
	if f.Op == Strong {
		disabled = New(Eventually, New(Always, New(Not, f.Args[0])))
	}
	return New(Or, disabled, New(Always, New(Eventually, f.Args[1])))
}
