package eval

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

// A function on an infinite set has no value, and neither has a record or function
// that contains one. The lowerer moves applications and DOMAIN into such expressions,
// until they reach a function constructor.

// markInfinite sets the flags of n that tell whether it involves an infinite set.
func (l *lowerer) markInfinite(n *node) {
	isSet, hasFunction := func(a *node) bool { return a.infiniteSet }, func(a *node) bool { return a.infiniteFunction }
	var parts []*node
	switch n.op {
	case opConst:
		n.infiniteSet = l.heap.IsSet(n.val) && !l.heap.Enumerable(n.val)
	case ir.Builtin:
		n.infiniteSet = n.text == nativeNat || n.text == nativeInt || n.text == nativeSeq
	case ir.Intersect:
		n.infiniteSet = n.args[0].infiniteSet && n.args[1].infiniteSet
	case ir.Function:
		n.infiniteFunction = n.args[0].infiniteSet || n.args[1].infiniteFunction
	case ir.Apply:
		f := n.args[0]
		n.infiniteFunction = f.infiniteFunction && (f.op != ir.Function || f.args[1].infiniteFunction)
	case ir.SetFilter, ir.Difference:
		parts = n.args[:1]
	case ir.If:
		parts = n.args[1:]
	case ir.Except, ir.Record, ir.Tuple, opOuter, ir.Union, ir.PowerSet, ir.Product, ir.RecordSet, ir.FunctionSet:
		parts = n.args
	}
	if parts != nil {
		n.infiniteSet, n.infiniteFunction = slices.ContainsFunc(parts, isSet), slices.ContainsFunc(parts, hasFunction)
	}
}

// A selection identifies the result of apply, or of domain if key is nil.
type selection struct {
	function, key *node
	frame         *frame
}

// apply returns f[key].
func (l *lowerer) apply(s scope, f, key *node) *node {
	if !f.infiniteFunction {
		return l.operation(s, ir.Apply, f, key)
	}
	return l.selectFrom(s, f, key, func(origin *node, args []*node) *node {
		switch origin.op {
		case ir.Record, ir.Tuple:
			return l.item(s, key, l.heap.Items(l.keysOf(origin)), args)
		case ir.Except:
			old, changed := l.apply(s, args[0], key), args[1]
			if rest := args[3:]; len(rest) > 0 {
				changed = l.operation(s, ir.Except, append([]*node{old, changed}, rest...)...)
			}
			matches := l.and(s, l.operation(s, ir.Eq, args[2], key), l.operation(s, ir.In, key, l.domain(s, args[0])))
			return l.conditional(s, matches, func() *node { return changed }, func() *node { return old })
		}
		return l.operation(s, ir.Apply, f, key)
	})
}

// domain returns DOMAIN f.
func (l *lowerer) domain(s scope, f *node) *node {
	if !f.infiniteFunction {
		return l.operation(s, ir.Domain, f)
	}
	return l.selectFrom(s, f, nil, func(origin *node, args []*node) *node {
		switch origin.op {
		case ir.Record, ir.Tuple:
			return l.constant(s, l.keysOf(origin))
		case ir.Except:
			return l.domain(s, args[0])
		case ir.Function:
			return l.reach(s, origin.args[0])
		case ir.Apply:
			if outer := origin.args[0]; outer.op == ir.Function {
				home := outer.scope
				domains := l.add(home, node{op: ir.Function, slots: outer.slots, unfoldable: true,
					args: []*node{outer.args[0], l.domain(home, outer.args[1])}})
				return l.operation(s, ir.Apply, l.reach(s, domains), args[1])
			}
		}
		return l.operation(s, ir.Domain, f)
	})
}

// selectFrom does the work that apply and domain share. It calls rewrite with the node
// that computes f, and with the operands of that node unless it binds a slot.
func (l *lowerer) selectFrom(s scope, f, key *node, rewrite func(origin *node, args []*node) *node) *node {
	id := selection{f, key, s.frame}
	if known := l.selections[id]; known != nil {
		return known
	}
	l.descend(s.expr)
	for f.op == opOuter {
		f = f.args[0]
	}
	var args []*node
	if f.op != ir.Function {
		args = transform(f.args, func(a *node) *node { return l.reach(s, a) })
	}
	var result *node
	switch {
	case f.op != ir.If:
		result = rewrite(f, args)
	case key == nil:
		result = l.operation(s, ir.If, args[0], l.domain(s, args[1]), l.domain(s, args[2]))
	default:
		result = l.operation(s, ir.If, args[0], l.apply(s, args[1], key), l.apply(s, args[2], key))
	}
	l.nesting--
	l.selections[id] = result
	return result
}

// keysOf returns the domain of a Record or Tuple.
func (l *lowerer) keysOf(n *node) value.Value {
	if n.op == ir.Record {
		return n.val
	}
	return l.heap.Intern(l.heap.Range(1, len(n.args)))
}

// item returns the one of items that has the position of key in keys.
func (l *lowerer) item(s scope, key *node, keys []value.Value, items []*node) *node {
	if len(keys) == 0 {
		return l.failure(s, source.Evaluation, "the argument is outside the domain of the function")
	}
	return l.conditional(s, l.operation(s, ir.Eq, key, l.constant(s, keys[0])),
		func() *node { return items[0] },
		func() *node { return l.item(s, key, keys[1:], items[1:]) })
}
