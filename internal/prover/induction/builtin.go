package induction

// This file implements the native operators. Any operator can be applied to each
// combination of the values of its operands. The common ones also work on whole terms.

import (
	"slices"
	"strings"

	"mc/internal/tla/builtin"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// maxCombinations limits the applications of a native operator for one expression.
const maxCombinations = 1 << 21

// keepsSets has the operators that take a set without listing or testing it.
var keepsSets = map[string]bool{"TLC!TLCEval": true, "TLC!Print": true, "TLC!PrintT": true, "TLC!:>": true, "Sequences!Append": true}

// An operator is the operator argument of a native operator.
type operator func(args ...*term) *term

func (e *encoder) builtin(x *ir.Expr, s *scope) *term {
	_, name, _ := strings.Cut(x.Text, "!")
	native, ok := builtin.Lookup(x.Text)
	if !ok {
		return e.unsupported("the operator %s", name)
	}
	var args []*term
	var op operator
	for i, a := range x.Args {
		if native.Params[i] == 0 {
			args = append(args, e.eval(a, s))
		} else {
			op = func(values ...*term) *term { return e.callWith(a, s, values) }
		}
	}
	if slices.Contains(args, e.void) {
		e.raise(yes)
		return e.void
	}
	for _, a := range args {
		if a.isFunction != no || keepsSets[x.Text] {
			e.stored(a)
		}
	}
	if result := e.onTerms(x.Text, args, op); result != nil {
		return result
	}
	cases, combinations := make([][]option, len(args)), 1.0
	for i, a := range args {
		cases[i] = e.casesOf(a)
		combinations *= float64(len(cases[i]))
	}
	if combinations > maxCombinations {
		return e.unsupported("the operator %s on more than %d combinations of operands", name, maxCombinations)
	}
	var results []option
	e.eachCombination(cases, func(when bit, constants []*term) {
		if op != nil {
			e.under(when, func() { results = append(results, option{when, e.onConstants(name, native, constants, op)}) })
			return
		}
		var result *term
		if doubt := e.capture(func() { result = e.onConstants(name, native, constants, nil) }); doubt != no {
			e.raise(when)
		}
		results = append(results, option{when, result})
	})
	return e.merge(results)
}

// callback passes an operator to a native operator.
type callback struct {
	e    *encoder
	name string
	op   operator
}

func (c callback) Call(a, b value.Value) value.Value {
	args := []*term{c.e.constant(a)}
	if b != value.None {
		args = append(args, c.e.constant(b))
	}
	result := c.e.settle(c.op(args...))
	if !result.isConstant() || result.moves {
		c.e.unsupported("the operator %s with an operator argument that depends on the state", c.name)
		value.Fail("the result is not a constant")
	}
	return result.constant
}

// onConstants applies the evaluator's implementation of an operator.
func (e *encoder) onConstants(name string, native builtin.Op, constants []*term, op operator) *term {
	var args [3]value.Value
	for i, c := range constants {
		if args[i] = c.constant; c.moves {
			return e.unsupported("the operator %s on interchangeable values", name)
		}
		// The text of a set depends on how the set was written, which a term does not record.
		if (name == "ToString" || name == "SVGElemToString") && containsSet(c) {
			return e.unsupported("the operator %s on a set", name)
		}
	}
	h, result := e.heap, value.None
	mark, base := h.Mark(), h.Begin()
	err := value.Catch(func() {
		if v := native.Func(h, args[0], args[1], args[2], callback{e, name, op}); !h.IsSet(v) || e.fits(float64(h.Size(v))) {
			result = h.Intern(v)
		}
	})
	h.Drop(base)
	h.Release(mark)
	if err != nil || result == value.None {
		e.raise(yes)
		return e.void
	}
	return e.constant(result)
}

func containsSet(t *term) bool {
	return t.isSet != no || slices.ContainsFunc(t.entries, func(x entry) bool { return containsSet(x.key) || containsSet(x.term) })
}

// onTerms applies an operator without splitting its operands into cases. It returns nil if it cannot.
func (e *encoder) onTerms(name string, args []*term, op operator) *term {
	switch name {
	case "Naturals!Nat":
		return e.setOf(rule{form: naturals})
	case "Integers!Int":
		return e.setOf(rule{form: integers})
	case "Sequences!Seq":
		return e.setOf(rule{form: sequences, base: args[0]})
	case "Naturals!..":
		return e.interval(args[0], args[1])
	case "Naturals!<":
		return e.boolean(e.exceeds(args[1], args[0], 1))
	case `Naturals!\leq`:
		return e.boolean(e.exceeds(args[1], args[0], 0))
	case "Naturals!>":
		return e.boolean(e.exceeds(args[0], args[1], 1))
	case `Naturals!\geq`:
		return e.boolean(e.exceeds(args[0], args[1], 0))
	case "TLC!Assert":
		e.raise(e.find(args[0].atoms, e.constant(value.True)).not())
		return e.boolean(yes)
	case "TLC!PrintT":
		return e.boolean(yes)
	case "TLC!Print":
		return args[1]
	case "TLC!TLCEval":
		return args[0]
	case "TLC!:>":
		return e.tabulate(e.newSet([]option{{yes, args[0]}}), func(*term) *term { return args[1] })
	case "TLC!@@":
		return e.overlay(args[0], args[1])
	case "Bags!BagToSet":
		return e.keys(e.asFunction(args[0]))
	case "Functions!Range", "SequencesExt!ToSet":
		return e.newSet(valuesOf(e.asFunction(args[0])))
	case "Functions!FoldFunction", "SequencesExt!FoldSeq":
		f := e.asFunction(args[1])
		e.needOrder(e.keys(f).elements)
		return e.fold(args[0], valuesOf(f), op)
	}
	if result := e.onSets(name, args, op); result != nil {
		return result
	}
	// The operators on sequences also accept strings.
	if len(args) > 0 && e.isOfKind(args[0], value.KindString) != no && args[0].isFunction == no && op == nil {
		return nil
	}
	return e.onSequences(name, args, op)
}

func (e *encoder) onSets(name string, args []*term, op operator) *term {
	switch name {
	case "FiniteSets!Cardinality":
		return e.cardinality(args[0])
	case "FiniteSets!IsFiniteSet":
		e.list(args[0], false)
		return e.boolean(yes)
	case "FiniteSetsExt!Quantify":
		return e.cardinality(e.filtered(e.settle(args[0]), func(x *term) bit { return e.truth(op(x)) }))
	case "FiniteSetsExt!FoldSet":
		return e.fold(args[0], e.needOrder(e.constantsOf(e.list(args[1], false))), op)
	case "Functions!FoldFunctionOnSet":
		e.raise(args[1].isFunction.not())
		return e.fold(args[0], e.needOrder(e.constantsOf(e.list(args[2], false))), func(a ...*term) *term { return op(e.apply(args[1], a[0]), a[1]) })
	case "FiniteSetsExt!Min", "FiniteSetsExt!Max":
		elements, found := e.constantsOf(e.list(args[0], false)), no
		if name == "FiniteSetsExt!Max" {
			slices.Reverse(elements)
		}
		for i, x := range elements {
			e.raise(e.and(x.when, e.isOfKind(x.term, value.KindInt).not()))
			elements[i].when, found = e.and(x.when, found.not()), e.or(found, x.when)
		}
		e.raise(found.not())
		return e.merge(elements)
	}
	return nil
}

func (e *encoder) onSequences(name string, args []*term, op operator) *term {
	switch name {
	case "Sequences!Len":
		return e.length(e.itemsOf(args[0]))
	case `Sequences!\o`:
		return e.concatenate(e.itemsOf(args[0]), e.itemsOf(args[1]))
	case "Sequences!Append":
		return e.concatenate(e.itemsOf(args[0]), []option{{yes, args[1]}})
	case "Sequences!Head":
		return e.apply(e.sequence(e.itemsOf(args[0])), e.integer(1))
	case "SequencesExt!Last":
		items := e.itemsOf(args[0])
		return e.apply(e.sequence(items), e.length(items))
	case "Sequences!Tail":
		items := append(e.itemsOf(args[0]), option{no, e.void})
		e.raise(items[0].when.not())
		return e.sequence(items[1:])
	case "Sequences!SubSeq":
		return e.subsequence(e.itemsOf(args[0]), args[1], args[2])
	case "Sequences!SelectSeq":
		return e.fold(e.tuple(), e.itemsOf(args[0]), func(a ...*term) *term {
			return e.concatenate(e.itemsOf(a[1]), []option{{e.truth(op(a[0])), a[0]}})
		})
	case "SequencesExt!IsPrefix":
		prefix, whole := e.itemsOf(args[0]), e.sequence(e.itemsOf(args[1]))
		result := yes
		for i, x := range prefix {
			y := e.entryOf(whole, e.integer(i+1))
			result = e.and(result, e.provided(x.when, func() bit { return e.both(y.when, func() bit { return e.equal(x.term, y.term) }) }))
		}
		return e.boolean(result)
	case "SequencesExt!FoldLeft":
		return e.fold(args[0], e.itemsOf(args[1]), func(a ...*term) *term { return op(a[1], a[0]) })
	case "SequencesExt!FoldRight":
		items := e.itemsOf(args[0])
		slices.Reverse(items)
		return e.fold(args[1], items, op)
	}
	return nil
}

// fold replaces result by op(x, result) for each item x whose condition is true.
func (e *encoder) fold(result *term, items []option, op operator) *term {
	for _, x := range items {
		result = e.conditional(x.when, func() *term { return op(x.term, result) }, func() *term { return result })
	}
	return result
}

// needOrder raises a doubt unless the order of the constants is known. It returns them.
func (e *encoder) needOrder(constants []option) []option {
	if len(constants) > 1 && slices.ContainsFunc(constants, func(x option) bool { return x.moves }) {
		e.unsupported("the order of interchangeable values")
	}
	return constants
}
