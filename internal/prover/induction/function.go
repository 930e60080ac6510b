package induction

// This file implements functions, records and sequences.

import (
	"slices"

	"mc/internal/tla/value"
)

// entryOf returns the value of a listed function for a constant key, if it has one.
func (e *encoder) entryOf(f, key *term) option {
	if i, found := slices.BinarySearchFunc(f.entries, key, func(x entry, key *term) int { return e.order(x.key, key) }); found {
		return f.entries[i].option
	}
	return option{no, e.void}
}

func valuesOf(f *term) []option {
	values := make([]option, len(f.entries))
	for i, x := range f.entries {
		values[i] = x.option
	}
	return values
}

// keys returns the domain of f wherever f is a function.
func (e *encoder) keys(f *term) *term {
	if f.rule != nil && f.rule.form == mapping {
		return f.rule.domain
	}
	if f.domain == nil {
		keys := make([]option, len(f.entries))
		for i, x := range f.entries {
			keys[i] = option{x.when, x.key}
		}
		f.domain = e.subsetOf(keys)
	}
	return f.domain
}

// asFunction returns f with its entries listed, and raises a doubt where f is not a function.
func (e *encoder) asFunction(f *term) *term {
	e.raise(f.isFunction.not())
	if f.rule != nil && f.rule.form == mapping {
		return e.tabulate(f.rule.domain, f.rule.at)
	}
	return f
}

// tabulate returns the function that maps each element x of a set to at(x).
func (e *encoder) tabulate(domain *term, at func(*term) *term) *term {
	f := &term{isFunction: yes}
	for _, key := range e.constantsOf(e.list(domain, false)) {
		e.under(key.when, func() { f.entries = append(f.entries, entry{key.term, option{key.when, at(key.term)}}) })
	}
	return e.normalize(f)
}

func (e *encoder) tuple(items ...*term) *term {
	f := &term{isFunction: yes, isSequence: true}
	for i, item := range items {
		f.entries = append(f.entries, entry{e.integer(i + 1), option{yes, item}})
	}
	return e.normalize(f)
}

// lookup returns f[key] for a listed function, with the condition that key is in its domain.
func (e *encoder) lookup(f, key *term) option {
	if key.isConstant() {
		return e.entryOf(f, key)
	}
	var values []option
	found, always := no, key.isSet == no && key.isFunction == no
	for _, x := range f.entries {
		selected := e.same(key, x.key)
		values, found = append(values, option{selected, x.term}), e.or(found, e.and(selected, x.when))
	}
	for _, atom := range key.atoms {
		always = always && e.entryOf(f, atom.term).when == yes
	}
	return option{e.or(found, bitOf(always)), e.merge(values)}
}

// apply returns f[key].
func (e *encoder) apply(f, key *term) *term {
	key = e.settle(key)
	if f.rule == nil || f.rule.form != mapping {
		result := e.lookup(f, key)
		e.raise(e.and(f.isFunction, result.when).not())
		return result.term
	}
	keys := []option{{yes, key}}
	if countOf(key) <= maxSplitElement {
		keys = e.casesOf(key)
	}
	var values []option
	for _, k := range keys {
		e.under(k.when, func() {
			inDomain := e.member(k.term, f.rule.domain)
			e.raise(inDomain.not())
			e.under(inDomain, func() { values = append(values, option{k.when, f.rule.at(k.term)}) })
		})
	}
	return e.merge(values)
}

// except returns [f EXCEPT !path = replace(@)]. A key outside the domain changes nothing.
func (e *encoder) except(f *term, path []*term, replace func(old *term) *term) *term {
	if len(path) == 0 {
		return replace(f)
	}
	f, key := e.asFunction(f), e.settle(path[0])
	e.isElement(key, e.keys(f)) // The key must have the type of the domain.
	old, updated := e.lookup(f, key), e.void
	e.under(old.when, func() { updated = e.except(old.term, path[1:], replace) })
	g := &term{isFunction: yes, isSequence: f.isSequence, entries: slices.Clone(f.entries)}
	for i, x := range g.entries {
		g.entries[i].term = e.either(e.same(key, x.key), updated, x.term)
	}
	return e.normalize(g)
}

// overlay returns f @@ g.
func (e *encoder) overlay(f, g *term) *term {
	f, g = e.asFunction(f), e.asFunction(g)
	result := &term{isFunction: yes}
	for _, key := range e.unionOf([]option{{yes, e.keys(f)}, {yes, e.keys(g)}}).elements {
		first := e.entryOf(f, key.term)
		result.entries = append(result.entries, entry{key.term, option{key.when, e.either(first.when, first.term, e.entryOf(g, key.term).term)}})
	}
	return e.normalize(result)
}

// isSequence returns whether a listed term is a function with a domain 1..n.
func (e *encoder) isSequence(f *term) bit {
	result := f.isFunction
	for i := 0; i < len(f.entries) && !f.isSequence; i++ {
		x, allowed := f.entries[i], no
		if key := x.key.constant; e.heap.Kind(key) == value.KindInt && e.heap.AsInt(key) == 1 {
			allowed = yes
		} else if e.heap.Kind(key) == value.KindInt && e.heap.AsInt(key) > 1 {
			allowed = e.entryOf(f, e.integer(e.heap.AsInt(key)-1)).when
		}
		result = e.and(result, e.implies(x.when, allowed))
	}
	return result
}

// itemsOf returns the items of a sequence. The condition of each implies those before it.
func (e *encoder) itemsOf(s *term) (items []option) {
	s = e.asFunction(s)
	e.raise(e.isSequence(s).not())
	for {
		item := e.entryOf(s, e.integer(len(items)+1))
		if item.when == no {
			return items
		}
		items = append(items, item)
	}
}

// sequence is the inverse of itemsOf.
func (e *encoder) sequence(items []option) *term {
	s := &term{isFunction: yes, isSequence: true}
	for i, item := range items {
		s.entries = append(s.entries, entry{e.integer(i + 1), item})
	}
	return e.normalize(s)
}

func (e *encoder) length(items []option) *term {
	atLeast := []bit{yes}
	for _, item := range items {
		atLeast = append(atLeast, item.when)
	}
	return e.counter(0, atLeast)
}

// bySize returns the sequence whose items are part(n) if the integer size is n.
func (e *encoder) bySize(size *term, part func(n int) []option) *term {
	var options []option
	for _, n := range size.atoms {
		options = append(options, option{n.when, e.sequence(part(e.heap.AsInt(n.constant)))})
	}
	return e.merge(options)
}

func (e *encoder) concatenate(front, back []option) *term {
	return e.bySize(e.length(front), func(n int) (items []option) {
		for _, item := range front[:n] {
			items = append(items, option{yes, item.term})
		}
		return append(items, back...)
	})
}

// subsequence returns SubSeq(items, from, to).
func (e *encoder) subsequence(items []option, from, to *term) *term {
	from, to = e.asInteger(from), e.asInteger(to)
	outside := e.or(e.atLeast(from, 1).not(), e.exceeds(to, e.length(items), 1))
	e.raise(e.and(e.exceeds(to, from, 0), outside))
	return e.bySize(from, func(first int) (part []option) {
		for i := first; i >= 1 && i <= len(items); i++ {
			part = append(part, option{e.atLeast(to, i), items[i-1].term})
		}
		return part
	})
}
