package unbounded

// This file produces arbitrary elements of sets. It is the only place that creates unknowns.

import (
	"fmt"
	"slices"

	"mc/internal/prover/logic"
)

// A supply provides unknowns: new variables, or else applications of named functions.
type supply struct {
	variables *[]*term // if not nil, it collects the new variables
	name      string
	args      []*term
	finite    bool // the element belongs to a state, so its sets are finite
}

// part returns a supply whose unknowns are independent of those of the other parts.
func (s supply) part(name any, args ...*term) supply {
	if s.variables == nil {
		s.name, s.args = fmt.Sprint(s.name, ".", name), slices.Concat(s.args, args)
	}
	return s
}

func (t *translator) unknown(from supply, sort logic.Sort) *term {
	if from.variables == nil {
		return t.Apply(from.name, sort, from.args...)
	}
	v := t.Variable(sort)
	*from.variables = append(*from.variables, v)
	return v
}

// partsOf returns a supply of functions that depend only on a handle. A variable can thus stand
// for a whole set or function, and a choice of a step can be an instance of that variable.
// A state has functions with their own names instead, which guide the search better.
func partsOf(handle *term) supply { return supply{name: "#part", args: []*term{handle}} }

func (t *translator) generate(g generator, from supply) option {
	t.Spend(8)
	return quietly(t, func() option { return g(from) })
}

// samples returns values that together can be each element of s.
func (t *translator) samples(s *set, from supply) []option {
	if s.choice != nil {
		return []option{t.generate(s.choice, from.part(0))}
	}
	options := slices.Clone(s.elements)
	for i, g := range s.generators {
		options = append(options, t.generate(g, from.part(i)))
	}
	return options
}

// pick returns a value that can be each element of s, and the condition that it is an element.
func (t *translator) pick(s *set, from supply) option {
	picked := option{t.False, t.void}
	for i, x := range t.samples(s, from) {
		selected := t.True
		if i > 0 {
			selected = t.unknown(from.part(fmt.Sprint("is", i)), logic.Bool)
		}
		picked = t.either(selected, x, picked)
	}
	return picked
}

func (t *translator) either(condition *term, a, b option) option {
	return option{t.If(condition, a.when, b.when), t.merge(condition, a.value, b.value)}
}

// powerSet returns SUBSET base.
func (t *translator) powerSet(base *set) *set {
	return &set{
		finite:     base.finite,
		has:        func(x *value) *term { return t.And(x.is[setKind], t.every(t.asSet(x), base.has)) },
		generators: []generator{func(from supply) option { return t.always(t.setValue(t.pickSubset(base, from))) }},
	}
}

func (t *translator) pickSubset(base *set, from supply) *set {
	if base.isListed() {
		elements := slices.Clone(base.elements)
		for i, x := range elements {
			elements[i].when = t.And(x.when, t.unknown(from.part(i), logic.Bool))
		}
		return t.listed(elements...)
	}
	if !from.finite {
		return t.subsetFor(base, t.unknown(from, logic.Handle))
	}
	s := t.filterByCode(base, func(c code) *term { return t.InFiniteSet(from.part(c.shape).name, from.args, c.args) })
	s.finite = true
	return s
}

// subsetFor returns the subset of base for which a handle stands.
func (t *translator) subsetFor(base *set, handle *term) *set {
	return t.filterByCode(base, func(c code) *term {
		if c.shape == intShape || c.shape == atomShape {
			return t.Member(handle, c.args[0])
		}
		return t.unknown(partsOf(handle).part(c.shape, c.args...), logic.Bool)
	})
}

func (t *translator) filterByCode(base *set, keep func(code) *term) *set {
	return t.filter(base, func(x *value) *term {
		return t.Or(logic.Map(t.codes(x), func(c code) *term { return t.And(c.when, keep(c)) })...)
	})
}

// pickFamily returns an arbitrary set of subsets of a finite set.
func (t *translator) pickFamily(name string, base *set) *set {
	s := t.listed()
	s.generators = []generator{func(from supply) option {
		handle := t.unknown(from, logic.Handle)
		return option{t.Apply(name, logic.Bool, handle), t.setValue(t.subsetFor(base, handle))}
	}}
	return s
}

// pickFunction picks a value for each key from the set of that key.
func (t *translator) pickFunction(domain *set, rangeAt func(*value) *set, from supply) option {
	if domain.isListed() {
		ok, values := t.True, make([]*value, len(domain.elements))
		for i, key := range domain.elements {
			x := t.pick(rangeAt(key.value), from.part(fmt.Sprintf("%d%q", i, key.scalar[atomKind].Name())))
			ok, values[i] = t.And(ok, t.Implies(key.when, x.when)), x.value
		}
		return option{ok, t.table(domain, values)}
	}
	if !from.finite {
		from = partsOf(t.unknown(from, logic.Handle))
	}
	at := closure(t, func(key *value) option {
		picked := option{t.False, t.void}
		for _, c := range t.codes(key) {
			picked = t.either(c.when, t.pick(rangeAt(key), from.part(c.shape, c.args...)), picked)
		}
		return picked
	})
	ok := t.every(domain, func(key *value) *term { return at(key).when })
	return option{ok, t.mapping(domain, func(key *value) *value { return at(key).value })}
}

// A code identifies a value by a shape and some scalars, so that it can be the argument of an
// unknown function. Two values are equal exactly if their codes are.
type code struct {
	when  *term
	shape string
	args  []*term
}

const intShape, atomShape = "int", "atom"

// codes returns the codes that v can have. Their conditions exclude each other.
func (t *translator) codes(v *value) []code {
	return t.possible(slices.Concat(
		[]code{
			{t.And(v.is[boolKind], v.scalar[boolKind]), "true", nil},
			{t.And(v.is[boolKind], t.Not(v.scalar[boolKind])), "false", nil},
			{v.is[intKind], intShape, []*term{v.scalar[intKind]}},
			{v.is[atomKind], atomShape, []*term{v.scalar[atomKind]}},
		},
		t.compoundCodes(code{when: v.is[setKind], shape: "set("}, v.set, func(*value) *value { return t.scalar(t.True) }),
		t.compoundCodes(code{when: v.is[functionKind], shape: "function("}, v.function.domain, v.function.at)))
}

func (t *translator) possible(codes []code) []code {
	return slices.DeleteFunc(codes, func(c code) bool { return c.when == t.False })
}

// compoundCodes continues a code with each key and its value.
func (t *translator) compoundCodes(start code, keys *set, at func(*value) *value) []code {
	if start.when == t.False {
		return nil
	}
	codes := []code{start}
	for _, key := range t.constantsOf(keys) {
		var longer []code
		parts := t.codes(at(key.value))
		for _, c := range codes {
			t.Spend(64 * len(parts))
			longer = append(longer, code{t.And(c.when, t.Not(key.when)), c.shape, c.args})
			for _, p := range parts {
				shape := fmt.Sprint(c.shape, t.constant(key.value).ID(), p.shape, ",")
				longer = append(longer, code{t.And(c.when, key.when, p.when), shape, slices.Concat(c.args, p.args)})
			}
		}
		codes = t.possible(longer)
	}
	for i := range codes {
		codes[i].shape += ")"
	}
	return codes
}

// constantsOf lists a set as distinct scalar constants, in a fixed order.
func (t *translator) constantsOf(s *set) []option {
	leaves, onlyScalars := t.leaves(s)
	if !onlyScalars || slices.ContainsFunc(leaves, func(x *term) bool { return t.constant(t.scalar(x)) == nil }) {
		t.refuse("a large set whose elements contain sets or sequences of unbounded size")
	}
	return logic.Map(leaves, func(x *term) option { return option{t.contains(s, x), t.scalar(x)} })
}

// contains returns whether a scalar is in s, without a doubt about its type.
func (t *translator) contains(s *set, x *term) *term {
	return quietly(t, func() *term { return s.has(t.scalar(x)) })
}

// leaves returns terms without conditionals that together can be each scalar element of s.
func (t *translator) leaves(s *set) (leaves []*term, onlyScalars bool) {
	onlyScalars = true
	add := func(x *term) *term {
		leaves = append(leaves, x)
		return t.True
	}
	for _, x := range t.samples(&set{elements: s.elements, generators: s.generators}, supply{name: t.Fresh("sample")}) {
		for kind := range kinds {
			switch {
			case t.And(x.when, x.is[kind]) == t.False:
			case kind == boolKind:
				leaves = append(leaves, t.True, t.False)
			case kind < setKind:
				t.Lift(x.scalar[kind], add)
			default:
				onlyScalars = false
			}
		}
	}
	slices.SortFunc(leaves, func(a, b *term) int { return a.ID() - b.ID() })
	return slices.Compact(leaves), onlyScalars
}
