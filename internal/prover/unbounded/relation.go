package unbounded

// This file follows eval.Program.Split through the next-state relation, and visits the instances of its actions.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
)

// maxInstances limits the instances into which the quantifiers around one action are split.
const maxInstances = 64

// A prefix is one way through what lies around a part of the next-state relation.
type prefix struct {
	outcome
	doubt     *term
	after     []func(*state) []outcome // the conjuncts that follow the part
	instances int                      // the product of the numbers of choices so far
	// unused has the classes of model values that a permutation can exchange without changing the prefix.
	unused [][]string
}

type splitter struct {
	actor
	program *eval.Program
	visit   func(action int, outcomes []outcome, doubt *term)
}

// advance runs f under the condition of p, and adds its doubt to p.
func (r splitter) advance(p *prefix, f func()) {
	p.doubt = r.Or(p.doubt, r.capture(func() { r.under(p.when, f) }))
}

// conjoin returns the outcomes of p and some conjuncts, and adds their doubt to p.
func (r splitter) conjoin(p *prefix, conjuncts []func(*state) []outcome) []outcome {
	outcomes := r.join(nil, p.outcome)
	for _, conjunct := range conjuncts {
		r.advance(p, func() { outcomes = r.then(outcomes, conjunct) })
	}
	return outcomes
}

// split visits each action within a part, even if the prefix is impossible, because its doubt counts.
func (r splitter) split(part eval.Part, s *scope, p prefix) {
	x := part.Expr
	outer := r.enter(x)
	conjuncts := func(list ...*ir.Expr) (functions []func(*state) []outcome) {
		for _, x := range list {
			functions = append(functions, r.conjunct(x, s))
		}
		return functions
	}
	switch parts, action := r.program.Split(part); {
	case parts == nil:
		outcomes := r.conjoin(&p, append(conjuncts(x), p.after...))
		r.visit(action, outcomes, p.doubt)
	case x.Op == ir.Or:
		for _, disjunct := range parts {
			r.split(disjunct, s, p)
		}
	case x.Op == ir.And:
		i := slices.Index(x.Args, parts[0].Expr)
		outcomes := r.conjoin(&p, conjuncts(x.Args[:i]...))
		p.after = append(conjuncts(x.Args[i+1:]...), p.after...)
		if len(outcomes) == 0 {
			outcomes = []outcome{{r.False, p.state}}
		} else if len(outcomes) > 1 {
			p.unused = nil
		}
		for _, p.outcome = range outcomes {
			r.split(parts[0], s, p)
		}
	case x.Op == ir.Exists:
		sets := slices.Repeat([]*set{r.void.set}, len(x.Bounds))
		r.advance(&p, func() { sets = r.boundSets(x, r.seeing(s, p.state)) })
		r.splitBounds(x.Bounds, sets, s, p, parts[0])
	default:
		_, inner := s.Unfold(x, binding{})
		r.split(parts[0], inner, p)
	}
	r.leave(outer)
}

// splitBounds binds each identifier of \E to each of a few constants, or else picks an element.
func (r splitter) splitBounds(bounds []ir.Bound, sets []*set, s *scope, p prefix, body eval.Part) {
	if len(bounds) == 0 {
		r.split(body, s, p)
		return
	}
	options := slices.DeleteFunc(slices.Clone(sets[0].elements), func(x option) bool { return r.isRedundant(x, sets[0], p.unused) })
	if !r.hasOnlyConstants(sets[0]) || len(options) == 0 || p.instances*len(options) > maxInstances {
		options = []option{r.witness(bounds[0], sets[0])}
	}
	for _, x := range options {
		inner, e := p, r.seeing(s, p.state)
		inner.when, inner.instances, inner.unused = r.And(p.when, x.when), p.instances*len(options), nil
		for _, class := range p.unused {
			inner.unused = append(inner.unused, slices.DeleteFunc(slices.Clone(class), func(name string) bool { return name == x.scalar[atomKind].Name() }))
		}
		doubt := r.capture(func() { e = r.bind(bounds[0], e, x.value) })
		inner.doubt = r.Or(inner.doubt, r.And(inner.when, doubt))
		r.splitBounds(bounds[1:], sets[1:], e.scope, inner, body)
	}
}

// isRedundant reports whether a permutation maps the instance for x to the one for the first unused value of its class.
func (r splitter) isRedundant(x option, s *set, unused [][]string) bool {
	return slices.ContainsFunc(unused, func(class []string) bool {
		return slices.Index(class, x.scalar[atomKind].Name()) > 0 && r.contains(s, r.Literal(class[0])) != r.False
	})
}
