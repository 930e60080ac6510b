package reference

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// A value is an int, bool, string, modelValue, set, infinite or function.
type (
	modelValue string
	set        []any // in TLC's order, without duplicates
	function   struct {
		domain set
		values []any
	}
	// An infinite set has the elements within the bounds of a proof, and a test for any value.
	infinite struct {
		bounded  set
		contains func(any) bool
	}
)

// undefined is the panic value for an evaluation error.
type undefined struct {
	reason string
	inPart bool // the error is in a part of a value, which mc may skip
}

// unspecified is the panic value for an expression that may have either a value or an error.
type unspecified struct{}

func require(condition bool, reason string) {
	if !condition {
		panic(undefined{reason: reason})
	}
}

func as[T any](v any) T {
	result, ok := v.(T)
	require(ok, "an operand has the wrong type")
	return result
}

// ranked lists the strings of the random specifications in TLC's order: identifiers
// precede strings, and both are ordered by their first appearance.
var ranked = []string{"size", "hue", "p", "q", "red", "green", "blue"}

func text(v any) string {
	switch v := v.(type) {
	case set:
		return "{" + strings.Join(transform(v, text), ", ") + "}"
	case function:
		if v.isSequence() {
			return "<<" + strings.Join(transform(v.values, text), ", ") + ">>"
		}
		var pairs []string
		for i, key := range v.domain {
			pairs = append(pairs, text(key)+" :> "+text(v.values[i]))
		}
		return "(" + strings.Join(pairs, " @@ ") + ")"
	case bool:
		return strings.ToUpper(fmt.Sprint(v))
	case string:
		return `"` + v + `"`
	case int:
		if v < 0 {
			return fmt.Sprint("(", v, ")")
		}
	}
	return fmt.Sprint(v)
}

// order compares two values as TLC does, and reports whether that is possible.
func order(a, b any) (result int, comparable bool) {
	if y, ok := b.(modelValue); ok {
		if x, ok := a.(modelValue); ok {
			return cmp.Compare(x, y), true // The configuration lists them in this order.
		}
		return 1, true
	}
	switch x := a.(type) {
	case modelValue:
		return -1, true
	case int:
		y, ok := b.(int)
		return cmp.Compare(x, y), ok
	case bool:
		y, ok := b.(bool)
		return cmp.Compare(text(x), text(y)), ok
	case string:
		y, ok := b.(string)
		return cmp.Compare(slices.Index(ranked, x), slices.Index(ranked, y)), ok
	case set:
		y, ok := b.(set)
		if !ok || len(x) != len(y) {
			return cmp.Compare(len(x), len(y)), ok
		}
		for i := range x {
			if result, ok = order(x[i], y[i]); result != 0 || !ok {
				break
			}
		}
		return result, ok
	}
	y, ok := b.(function)
	if !ok {
		return 0, false
	}
	if result, ok = order(a.(function).domain, y.domain); result != 0 || !ok {
		return result, ok
	}
	return order(set(a.(function).values), set(y.values))
}

func equal(a, b any) bool {
	result, comparable := order(a, b)
	require(comparable, "the values are incomparable")
	return result == 0
}

func newSet(elements ...any) set {
	slices.SortFunc(elements, func(a, b any) int {
		result, comparable := order(a, b)
		if !comparable {
			panic(unspecified{})
		}
		return result
	})
	return slices.CompactFunc(elements, equal)
}

func interval(low, high int) (s set) {
	for ; low <= high; low++ {
		s = append(s, low)
	}
	return s
}

func tuple(values ...any) function { return function{interval(1, len(values)), values} }

func (f function) isSequence() bool {
	return len(f.domain) == 0 || f.domain[0] == 1 && f.domain[len(f.domain)-1] == len(f.domain)
}

func (f function) at(key any) any {
	i := f.domain.index(key)
	require(i >= 0, "the argument is outside the domain")
	return f.values[i]
}

func items(v any) []any {
	require(as[function](v).isSequence(), "the operand is not a sequence")
	return v.(function).values
}

func (s set) index(v any) int {
	found, clashes, others := -1, 0, 0
	for i, x := range s {
		_, isModel := x.(modelValue)
		switch result, comparable := order(v, x); {
		case !comparable:
			clashes++
		case result == 0:
			found = i
		case !isModel:
			others++
		}
	}
	if clashes > 0 && (found >= 0 || others > 0) { // TLC compares v with only some elements.
		panic(unspecified{})
	}
	require(clashes == 0, "the values are incomparable")
	return found
}

func (s set) filter(keep func(any) bool) set {
	return slices.DeleteFunc(slices.Clone(s), func(x any) bool { return !keep(x) })
}

func all(values []any, test func(any) bool) bool {
	return !slices.ContainsFunc(values, func(v any) bool { return !test(v) })
}

func member(v, s any) bool {
	if s, ok := s.(infinite); ok {
		return s.contains(v)
	}
	return as[set](s).index(v) >= 0
}

// choices returns the elements of a set from which a proof chooses.
func choices(s any) set {
	if s, ok := s.(infinite); ok {
		return s.bounded
	}
	return as[set](s)
}

// setOf returns a set that is made from the operands. It is infinite if one of them is.
func setOf(operands []any, elements []any, contains func(any) bool) any {
	if all(operands, func(s any) bool { _, finite := s.(set); return finite }) {
		return newSet(elements...)
	}
	return infinite{newSet(elements...), contains}
}

// functions returns the set of the functions whose value at domain[i] is in ranges[i].
func functions(domain set, ranges []any) any {
	list := []any{function{domain: domain}}
	for _, s := range ranges {
		if _, ok := s.(infinite); ok && len(list)*len(choices(s)) > 1<<16 {
			panic(unspecified{})
		}
		var longer []any
		for _, f := range list {
			for _, v := range choices(s) {
				longer = append(longer, function{domain, append(slices.Clip(f.(function).values), v)})
			}
		}
		list = longer
	}
	return setOf(ranges, list, func(v any) bool {
		f := as[function](v)
		return equal(f.domain, domain) && all(domain, func(key any) bool { return member(f.at(key), ranges[domain.index(key)]) })
	})
}

func subsets(s any) any {
	if _, ok := s.(infinite); ok && len(choices(s)) > 12 { // Larger bounds can make the list too long.
		panic(unspecified{})
	}
	list := []any{set{}}
	for _, v := range choices(s) {
		for _, smaller := range list {
			list = append(list, append(slices.Clip(smaller.(set)), v))
		}
	}
	return setOf([]any{s}, list, func(v any) bool { return all(as[set](v), func(x any) bool { return member(x, s) }) })
}

func sequences(s any, maxLength int) infinite {
	var list []any
	for n := range maxLength + 1 {
		list = append(list, choices(functions(interval(1, n), slices.Repeat([]any{s}, n)))...)
	}
	return infinite{list, func(v any) bool { return all(items(v), func(x any) bool { return member(x, s) }) }}
}

func integers(low, high int) infinite {
	return infinite{interval(low, high), func(v any) bool {
		_, isModel := v.(modelValue)
		return !isModel && (as[int](v) >= 0 || low < 0)
	}}
}
