package logic

// This file declares and defines function symbols.

import (
	"fmt"
	"slices"
	"strings"
)

// A signature identifies a symbol.
type signature struct {
	name      string
	sort      Sort
	arguments string // a rune for the sort of each argument
	// A predicate is true for only finitely many values of its last finiteIn integer arguments, if the others are fixed.
	finiteIn int
}

type symbol struct {
	signature
	id       int
	standard bool // SMT-LIB defines the symbol

	// A defined symbol has an axiom about its application to the parameters.
	parameters []*Term
	axiom      *Term

	// A count is the number of values of the variable element that satisfy member.
	element, member *Term
	sites           []any
}

func (b *Builder) symbolFor(key signature, args []*Term) *symbol {
	key.arguments = string(Map(args, func(a *Term) rune { return rune(a.sort) }))
	if b.symbols[key] == nil {
		b.symbols[key] = &symbol{signature: key, id: len(b.symbols)}
	}
	return b.symbols[key]
}

// Literal returns the atom with a name, which must not be empty.
func (b *Builder) Literal(name string) *Term {
	return b.intern(opLiteral, Atom, b.symbolFor(signature{name: name, sort: Atom}, nil), nil, nil)
}

const freshMark = "!"

// Fresh returns a new name for a chosen value. The search prefers such values as instances.
func (b *Builder) Fresh(prefix string) string {
	b.serial++
	return fmt.Sprint(prefix, freshMark, b.serial)
}

func (f *symbol) isFresh() bool { return strings.Contains(f.name, freshMark) }

// Apply applies the unknown function with a name and a sort, which must not be Atom.
func (b *Builder) Apply(name string, sort Sort, args ...*Term) *Term {
	return b.apply(signature{name: name, sort: sort}, args)
}

// InFiniteSet returns whether a tuple is in the unknown finite set that a name has for some keys.
func (b *Builder) InFiniteSet(name string, keys, tuple []*Term) *Term {
	f := signature{name: name, sort: Bool}
	for _, x := range tuple {
		f.finiteIn += int(bit(x.sort == Int))
	}
	return b.apply(f, slices.Concat(keys, tuple))
}

// Member returns whether an integer or an atom is in the set for which a handle stands.
func (b *Builder) Member(handle, x *Term) *Term { return b.Apply("#member", Bool, handle, x) }

func (b *Builder) apply(f signature, args []*Term) *Term {
	for i, a := range args {
		switch {
		case a.op == opIf && a.sort != Bool:
			return b.Lift(a, func(leaf *Term) *Term { return b.apply(f, slices.Concat(args[:i], []*Term{leaf}, args[i+1:])) })
		case a.op == opLiteral: // Each literal has its own function of the other arguments.
			f.name = fmt.Sprintf("%s@%d%q", f.name, i, a.Name())
			return b.apply(f, slices.Concat(args[:i], args[i+1:]))
		}
	}
	return b.intern(opApply, f.sort, b.symbolFor(f, args), nil, args)
}

// Define returns the result of an operator, such as a minimum, for the values of the variable x
// that satisfy member. One operator has one result for equal formulas. For all values of the
// other variables, the true result must satisfy the axiom, because every proof assumes it.
func (b *Builder) Define(operator string, sort Sort, x, member *Term, axiom func(result *Term) *Term) *Term {
	name, parameters := b.nameFor(operator, x, member)
	result := b.Apply(name, sort, parameters...)
	if f := result.symbol; f.axiom == nil {
		f.parameters, f.axiom = parameters, axiom(result)
	}
	return result
}

// DefineAt is like Define for an operator that also takes an integer and that returns one.
func (b *Builder) DefineAt(operator string, x, member, index *Term, axiom func(index, result *Term) *Term) *Term {
	name, parameters := b.nameFor(operator, x, member)
	k := b.Variable(Int)
	if result := b.Apply(name, Int, append(parameters, k)...); result.symbol.axiom == nil {
		result.symbol.parameters, result.symbol.axiom = result.args, axiom(k, result)
	}
	return b.Apply(name, Int, append(parameters, index)...)
}

// nameFor returns a name that identifies a formula about x, and the other variables of the formula.
func (b *Builder) nameFor(operator string, x, member *Term) (name string, parameters []*Term) {
	parameters = slices.DeleteFunc(slices.Clone(member.free), func(v *Term) bool { return v == x })
	variables := append([]*Term{x}, parameters...)
	names := b.renamed(variables, member)
	return fmt.Sprintf("%s#%d.%d", operator, names[0].id, b.substitute(member, variables, names).id), parameters
}

// maxGeneralized limits the constants of a counted set that become parameters.
const maxGeneralized = 4

// Count returns the number of values of x that satisfy member, or nil unless the form of member
// shows that they are finitely many. The search first compares counts that have the same site.
func (b *Builder) Count(x, member *Term, site any) *Term {
	if !b.confines(member, x, []*Term{x}) {
		return nil
	}
	// Constant elements become parameters, so that an action and a lemma use the same symbol.
	var variables, constants []*Term
	copies := map[*Term]*Term{}
	walk(member, map[*Term]bool{}, func(t *Term) {
		switch copies[t] = t; {
		case len(t.args) > 0:
			copies[t] = b.rebuild(t, Map(t.args, func(a *Term) *Term { return copies[a] }))
		case t.op == opApply && t.sort > Atom && len(variables) < maxGeneralized:
			copies[t] = b.Variable(t.sort)
			variables, constants = append(variables, copies[t]), append(constants, t)
		}
	})
	member = copies[member]
	count := b.Define("count", Int, x, member, func(n *Term) *Term {
		n.symbol.element, n.symbol.member = x, member
		return b.countFact(n, x, member)
	})
	if f := count.symbol; !slices.Contains(f.sites, site) {
		f.sites = append(f.sites, site)
	}
	return b.substitute(count, variables, constants)
}

// Compare is like AtMost, but it replaces a test of a count for zero by a quantifier, which is easier to prove.
func (b *Builder) Compare(x, y *Term) *Term {
	return b.liftBoth(x, y, func(x, y *Term) *Term {
		comparison := b.AtMost(x, y)
		atom := positive(comparison)
		if atom.op != opAtMost || atom.args[0].op != opApply || atom.args[0].symbol.member == nil {
			return comparison
		}
		count := atom.args[0]
		element := b.Variable(count.symbol.element.sort)
		return b.Equal(b.Truth(atom == comparison), b.Forall([]*Term{element}, b.Not(b.isCounted(count, element))))
	})
}

// EndBackground tells the search that the symbols so far belong to the hypotheses of most queries.
func (b *Builder) EndBackground() { b.background = len(b.symbols) }
