package predicate

// This file finds the changes of terms that would bring a false predicate closer to being true.

import (
	"slices"

	"mc/model/transition"
)

// A wantFinder walks a predicate in one state. It compiles each part again, which only a counterexample pays for.
type wantFinder struct {
	compiler
	frame frame
	wants []transition.NeededChange
}

// wants returns the changes that the first false conjunct of a state predicate waits for. The witness quotes that conjunct.
func (p *Predicate) wants(v *Vocabulary, s State) []transition.NeededChange {
	t, _ := parse(p.Text) // Compile has accepted the text.
	f := &wantFinder{compiler: compiler{v: v, tree: t, slots: map[*node]*slot{}, noting: -1, choices: 1}, frame: frame{now: s}}
	for _, n := range conjuncts(t.root) {
		if !f.truth(n)(&f.frame) {
			f.condition(n, true)
			break
		}
	}
	return f.wants
}

// condition adds the changes that would give a Boolean part the wanted value.
func (f *wantFinder) condition(n *node, wanted bool) {
	if f.truth(n)(&f.frame) == wanted {
		return
	}
	switch n.op {
	case "not":
		f.condition(n.kids[0], !wanted)
	case "and", "or", "implies":
		f.condition(n.kids[0], wanted != (n.op == "implies"))
		// The left side may guard a term that is undefined in this state.
		if leftDecides := f.truth(n.kids[0])(&f.frame) == (n.op == "or"); !leftDecides {
			f.condition(n.kids[1], wanted)
		}
	case "any", "all":
		f.quantifier(n, wanted)
	case "=", "!=":
		f.equality(n, wanted == (n.op == "="))
	case "<", "<=", ">", ">=":
		leftRises := wanted == (n.op == ">" || n.op == ">=")
		f.change(n.kids[0], leftRises, nil)
		f.change(n.kids[1], !leftRises, nil)
	case "in", "not in":
		f.membership(n.kids[1], n.kids[0], wanted == (n.op == "in"))
	case "contains":
		f.membership(n.kids[0], n.kids[1], wanted)
	default:
		f.change(n, wanted, nil)
	}
}

func (f *wantFinder) quantifier(n *node, wanted bool) {
	variable, among := f.among(n)
	variable.name = n.name
	at := len(f.names)
	f.names = append(f.names, variable)
	among(&f.frame, func(x *frame, v int) bool {
		x.names[at] = v
		f.condition(n.kids[0], wanted)
		return false
	})
	f.names = f.names[:at]
}

func (f *wantFinder) equality(n *node, wantsEqual bool) {
	a, b := f.sides(n)
	f.approach(n.kids[0], a, b, wantsEqual)
	f.approach(n.kids[1], b, a, wantsEqual)
}

// approach adds the changes of one side of a comparison that make it equal to the other side, or different.
func (f *wantFinder) approach(n *node, own, other code, wantsEqual bool) {
	x := &f.frame
	switch own.typ.Shape {
	case Truth:
		f.condition(n, !own.yes(x))
	case Number:
		if other.num(x) != Unknown || own.num(x) == Unknown {
			f.change(n, own.num(x) <= other.num(x), nil)
		}
	case Thing:
		f.change(n, own.num(x) == None || wantsEqual && other.num(x) != None, f.elements(other))
	default:
		missing := without(f.elements(other), f.elements(own))
		if missing != nil || !wantsEqual {
			f.change(n, true, missing)
		}
		if extra := without(f.elements(own), f.elements(other)); extra != nil {
			f.change(n, false, extra)
		}
	}
}

// membership adds the changes that put the elements of one part into a set or a list, or remove them.
func (f *wantFinder) membership(container, part *node, wanted bool) {
	whole := f.many(container, nil)
	typ := Type{Shape: Number}
	if whole.typ.Of != nil {
		typ = Type{Set, whole.typ.Of}
	}
	k, err := f.attempt(part, &typ)
	if err != nil {
		return
	}
	elements := f.elements(k)
	if k.typ.Shape == Thing && elements == nil {
		f.change(part, true, nil)
		return
	}
	if wanted {
		elements = without(elements, f.elements(whole))
	}
	f.change(container, wanted, elements)
}

// change records that the value of a part should rise or fall. A term of a missing argument waits for that argument.
func (f *wantFinder) change(n *node, rises bool, elements []string) {
	switch {
	case n.op == "+" || n.op == "-":
		f.change(n.kids[0], rises, nil)
		f.change(n.kids[1], rises == (n.op == "+"), nil)
		return
	case n.op != aName || !n.called && f.isBound(n.name):
		return
	case n.name == "size" && len(n.kids) == 1:
		f.change(n.kids[0], rises, nil)
		return
	}
	term, err := f.v.term(n.name, len(n.kids))
	if err != nil { // The name is that of a constant or a thing.
		return
	}
	want := transition.NeededChange{Term: term.Name, Rises: rises, Elements: elements}
	for i, kid := range n.kids {
		value := f.typed(kid, term.Params[i]).num(&f.frame)
		if value == Unknown || term.Params[i].Shape == Thing && value == None {
			f.change(kid, true, nil)
			return
		}
		want.Args = append(want.Args, term.Params[i].words(value))
	}
	f.wants = append(f.wants, want)
}

func (f *wantFinder) isBound(name string) bool {
	return slices.ContainsFunc(f.names, func(b bound) bool { return b.name == name })
}

// elements names the things in the value of a part.
func (f *wantFinder) elements(k code) (names []string) {
	switch {
	case k.typ.Of == nil:
	case k.typ.Shape == Thing:
		if v := k.num(&f.frame); v >= 0 {
			names = append(names, k.typ.Of.name(v))
		}
	default:
		members := k.members()(&f.frame)
		for i, name := range k.typ.Of.Names {
			if members[i/64]>>(i%64)&1 != 0 {
				names = append(names, name)
			}
		}
	}
	return names
}

// without returns the names that are not among others, or nil.
func without(names, others []string) (rest []string) {
	for _, name := range names {
		if !slices.Contains(others, name) {
			rest = append(rest, name)
		}
	}
	return rest
}
