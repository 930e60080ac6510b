package induction

// This file represents the values that an expression can have.

import (
	"cmp"
	"slices"

	"mc/internal/tla/analysis"
	"mc/internal/tla/value"
)

// A term is a value that depends on the inputs of the circuit. Wherever the term has a
// meaning, exactly one of isSet, isFunction and the conditions of the atoms is true.
type term struct {
	id       int
	constant value.Value // None unless the term always has this value

	atoms      []option // Booleans, integers, strings and model values, in ascending order
	isSet      bit
	elements   []option // constants in ascending order, followed by terms that may equal any element
	isFunction bit
	entries    []entry // in ascending order of their keys
	isSequence bool    // the function is known to have a domain 1..n

	rule    *rule // if not nil, describes the elements or entries, which are not listed
	hasRule bool  // the term or one of its entries has a rule

	// These flags of a constant tell what it contains at any depth.
	moves     bool // an interchangeable model value
	reorders  bool // such a value in an element or key, so that the order of the parts is arbitrary
	irregular bool // such an element or key, or a typed model value; see compare.go

	// These fields are computed on first use.
	count   float64
	cases   []option
	classes []option
	atLeast []bit // for each atom, whether the term is that atom or a later one
	domain  *term
	uniform *bool
}

// An option is a term with a condition.
type option struct {
	when bit
	*term
}

// An entry is a constant key of a function with its value, if the condition is true.
type entry struct {
	key *term
	option
}

func (t *term) isConstant() bool { return t.constant != value.None }

// constant returns the term of a value without infinite sets.
func (e *encoder) constant(v value.Value) *term {
	h := e.heap
	v = h.Intern(v)
	if t := e.constants[v]; t != nil {
		return t
	}
	e.spend()
	t := &term{constant: v}
	include := func(v value.Value, ordered bool) *term {
		part := e.constant(v)
		t.moves, t.reorders = t.moves || part.moves, t.reorders || part.reorders || ordered && part.moves
		t.irregular = t.irregular || t.reorders || part.irregular
		return part
	}
	switch {
	case h.IsSet(v):
		t.isSet = yes
		for _, x := range h.Items(v) {
			t.elements = append(t.elements, option{yes, include(x, true)})
		}
	case h.IsFunc(v):
		t.isFunction, t.isSequence = yes, h.Kind(v) == value.KindTuple
		for i, key := range h.Elements(h.Intern(h.Domain(v))) {
			t.entries = append(t.entries, entry{include(key, true), option{yes, include(h.Items(v)[i], false)}})
		}
	default:
		_, t.moves = e.symmetric[v]
		t.atoms, t.irregular = []option{{yes, t}}, h.Kind(v) == value.KindModel && !h.IsUntypedModel(v)
	}
	e.constants[v] = e.number(t)
	return t
}

func (e *encoder) number(t *term) *term {
	e.spend()
	e.terms++
	t.id = e.terms
	return t
}

func (e *encoder) integer(n int) *term { return e.constant(e.heap.Int(n)) }

func (e *encoder) boolean(b bit) *term {
	return e.normalize(&term{atoms: []option{{b.not(), e.constant(value.False)}, {b, e.constant(value.True)}}})
}

// order sorts constants as TLC does, and other terms after them.
func (e *encoder) order(a, b *term) int {
	switch {
	case a.isConstant() && b.isConstant():
		return e.heap.Order(a.constant, b.constant)
	case a.isConstant():
		return -1
	case b.isConstant():
		return 1
	}
	return cmp.Compare(a.id, b.id)
}

// gather sorts options, combines those of the same term, and drops the impossible ones.
// It overwrites its argument.
func (e *encoder) gather(options []option) []option {
	options = slices.DeleteFunc(options, func(o option) bool { return o.when == no || o.term == e.void })
	slices.SortStableFunc(options, func(a, b option) int { return e.order(a.term, b.term) })
	kept := options[:0]
	for _, o := range options {
		e.spend()
		if n := len(kept) - 1; n >= 0 && kept[n].term == o.term {
			kept[n].when = e.or(kept[n].when, o.when)
		} else {
			kept = append(kept, o)
		}
	}
	return slices.Clip(kept)
}

// normalize completes a new term. It returns a constant if the term has only one value.
func (e *encoder) normalize(t *term) *term {
	t.atoms, t.elements = e.gather(t.atoms), e.gather(t.elements)
	t.entries = slices.DeleteFunc(t.entries, func(x entry) bool { return x.when == no })
	slices.SortFunc(t.entries, func(a, b entry) int { return e.order(a.key, b.key) })
	t.hasRule = t.rule != nil || slices.ContainsFunc(t.entries, func(x entry) bool { return x.hasRule })
	varies := func(o option) bool { return o.when != yes || !o.isConstant() }
	switch {
	case t.isSet == no && t.isFunction == no && len(t.atoms) == 0:
		return e.void
	case t.isSet == no && t.isFunction == no && len(t.atoms) == 1:
		return t.atoms[0].term
	case len(t.atoms) > 0 || t.rule != nil:
	case t.isFunction == no:
		t.isSet = yes
		if !slices.ContainsFunc(t.elements, varies) {
			return e.constant(valueOf(e.heap, t, func(bit) bool { return true }))
		}
	case t.isSet == no:
		t.isFunction = yes
		if !slices.ContainsFunc(t.entries, func(x entry) bool { return varies(x.option) }) {
			return e.constant(valueOf(e.heap, t, func(bit) bool { return true }))
		}
	}
	return e.number(t)
}

// valueOf returns the canonical value of a term without rules, for the given values of the bits.
// Where the term has no meaning, the result is arbitrary.
func valueOf(h *value.Heap, t *term, holds func(bit) bool) value.Value {
	if t.isConstant() {
		return t.constant
	}
	for _, atom := range t.atoms {
		if holds(atom.when) {
			return atom.constant
		}
	}
	defer h.Release(h.Mark())
	var keys, items []value.Value
	if t.isSet != no && holds(t.isSet) {
		for _, x := range t.elements {
			if holds(x.when) {
				items = append(items, valueOf(h, x.term, holds))
			}
		}
		return analysis.SortedSet(h, items)
	}
	for _, x := range t.entries {
		if holds(x.when) {
			keys, items = append(keys, x.key.constant), append(items, valueOf(h, x.term, holds))
		}
	}
	f, values := h.NewFunc(analysis.SortedSet(h, keys))
	copy(values, items)
	return h.Intern(f)
}

// either returns a if the condition is true, and otherwise b.
func (e *encoder) either(condition bit, a, b *term) *term {
	return e.merge([]option{{condition, a}, {condition.not(), b}})
}

// merge returns the term of the option whose condition is true. The result has a meaning
// only where exactly one condition is true. It overwrites its argument.
func (e *encoder) merge(options []option) *term {
	switch options = e.gather(options); {
	case len(options) == 1:
		return options[0].term
	case slices.ContainsFunc(options, func(o option) bool { return o.rule != nil }):
		return e.mergeRules(options)
	}
	// A column collects what the options have for one atom, element or key.
	type cell struct {
		option      // with the term of an entry
		present bit // the condition of the part within the option
	}
	type column struct {
		key   *term
		cells []cell
	}
	var atoms, elements, entries []column
	var index [3]map[*term]int
	add := func(columns *[]column, kind int, key *term, c cell) {
		i, known := index[kind][key]
		if !known {
			if index[kind] == nil {
				index[kind] = map[*term]int{}
			}
			i, index[kind][key], *columns = len(*columns), len(*columns), append(*columns, column{key: key})
		}
		(*columns)[i].cells = append((*columns)[i].cells, c)
	}
	present := func(c column, candidates int) (when bit) {
		if len(c.cells) == candidates && !slices.ContainsFunc(c.cells, func(x cell) bool { return x.present != c.cells[0].present }) {
			return c.cells[0].present
		}
		for _, x := range c.cells {
			when = e.or(when, e.and(x.when, x.present))
		}
		return when
	}
	t, sets, functions := &term{isSequence: true}, 0, 0
	for _, o := range options {
		for _, x := range o.atoms {
			add(&atoms, 0, x.term, cell{o, x.when})
		}
		if o.isSet != no {
			t.isSet, sets = e.or(t.isSet, e.and(o.when, o.isSet)), sets+1
		}
		for _, x := range o.elements {
			add(&elements, 1, x.term, cell{o, x.when})
		}
		if o.isFunction != no {
			t.isFunction, t.isSequence, functions = e.or(t.isFunction, e.and(o.when, o.isFunction)), t.isSequence && o.isSequence, functions+1
		}
		for _, x := range o.entries {
			add(&entries, 2, x.key, cell{option{o.when, x.term}, x.when})
		}
	}
	for _, c := range atoms {
		t.atoms = append(t.atoms, option{present(c, len(options)), c.key})
	}
	for _, c := range elements {
		t.elements = append(t.elements, option{present(c, sets), c.key})
	}
	for _, c := range entries {
		values := make([]option, len(c.cells))
		for i, x := range c.cells {
			values[i] = x.option
		}
		t.entries = append(t.entries, entry{c.key, option{present(c, functions), e.merge(values)}})
	}
	return e.normalize(t)
}

// countOf returns an upper bound of the number of values of a term without rules.
func countOf(t *term) float64 {
	if t.isConstant() {
		return 1
	}
	if t.count == 0 {
		ways := func(o option) float64 {
			if o.when == yes {
				return countOf(o.term)
			}
			return countOf(o.term) + 1
		}
		sets, functions := float64(min(t.isSet, 1)), float64(min(t.isFunction, 1))
		for _, x := range t.elements {
			sets *= ways(x)
		}
		for _, x := range t.entries {
			functions *= ways(x.option)
		}
		t.count = float64(len(t.atoms)) + sets + functions
	}
	return t.count
}

// casesOf returns the constants that a term can be. The caller must not modify the result.
func (e *encoder) casesOf(t *term) []option {
	t = e.settle(t)
	switch {
	case t.isSet == no && t.isFunction == no:
		return t.atoms
	case t.isConstant():
		return []option{{yes, t}}
	case t.cases != nil:
		return t.cases
	case countOf(t) > maxListed:
		e.unsupported("this operation on an operand with more than %d possible values", maxListed)
		return nil
	}
	cases := slices.Clone(t.atoms)
	e.eachSelection(t.isSet, t.elements, nil, func(when bit, parts []option) {
		cases = append(cases, option{when, e.normalize(&term{isSet: yes, elements: slices.Clone(parts)})})
	})
	e.eachSelection(t.isFunction, valuesOf(t), nil, func(when bit, parts []option) {
		f := &term{isFunction: yes}
		for i, part := range parts {
			f.entries = append(f.entries, entry{t.entries[i].key, part})
		}
		cases = append(cases, option{when, e.normalize(f)})
	})
	t.cases = e.gather(cases)
	return t.cases
}

// eachSelection visits each way in which the parts can be absent or constant.
func (e *encoder) eachSelection(when bit, parts, selected []option, visit func(bit, []option)) {
	switch {
	case when == no:
	case len(parts) == 0:
		visit(when, selected)
	default:
		first := parts[0]
		e.eachSelection(e.and(when, first.when.not()), parts[1:], append(selected, option{no, e.void}), visit)
		for _, c := range e.casesOf(first.term) {
			e.eachSelection(e.and(when, e.and(first.when, c.when)), parts[1:], append(selected, option{yes, c.term}), visit)
		}
	}
}
