package unbounded

// This file translates the native operators.

import (
	"strings"

	"mc/internal/prover/logic"
	"mc/internal/tla/ir"
)

func (t *translator) builtin(x *ir.Expr, e environment) *value {
	for _, group := range []func(*ir.Expr, environment) *value{t.onIntegers, t.onSets, t.onFunctions} {
		if v := group(x, e); v != nil {
			return v
		}
	}
	_, name, _ := strings.Cut(x.Text, "!")
	t.refuse("the operator %s here", name)
	return nil
}

func (t *translator) onIntegers(x *ir.Expr, e environment) *value {
	operand := func(i int) *term { return t.asInt(t.eval(x.Args[i], e)) }
	divisor := func() *term {
		n := operand(1)
		t.require(t.Less(t.Zero, n))
		return n
	}
	switch x.Text {
	case "Naturals!Nat":
		return t.setValue(t.integers(func(n *term) *term { return t.AtMost(t.Zero, n) }))
	case "Integers!Int":
		return t.setValue(t.integers(func(*term) *term { return t.True }))
	case "Naturals!..":
		return t.setValue(t.interval(operand(0), operand(1)))
	case "Naturals!+":
		return t.scalar(t.Add(operand(0), operand(1)))
	case "Naturals!-":
		return t.scalar(t.Subtract(operand(0), operand(1)))
	case "Integers!-.":
		return t.scalar(t.Subtract(t.Zero, operand(0)))
	case "Naturals!*":
		return t.scalar(t.Multiply(operand(0), operand(1)))
	case `Naturals!\div`:
		return t.scalar(t.Divide(operand(0), divisor()))
	case "Naturals!%":
		return t.scalar(t.Modulo(operand(0), divisor()))
	case "Naturals!<":
		return t.scalar(t.Not(t.Compare(operand(1), operand(0))))
	case "Naturals!>":
		return t.scalar(t.Not(t.Compare(operand(0), operand(1))))
	case `Naturals!\leq`:
		return t.scalar(t.Compare(operand(0), operand(1)))
	case `Naturals!\geq`:
		return t.scalar(t.Compare(operand(1), operand(0)))
	}
	return nil
}

func (t *translator) onSets(x *ir.Expr, e environment) *value {
	operand := func() *set { return t.asSet(t.eval(x.Args[0], e)) }
	switch x.Text {
	case "Sequences!Seq":
		return t.setValue(t.sequences(operand()))
	case "FiniteSetsExt!Min":
		return t.extremum(operand(), t.ascending())
	case "FiniteSetsExt!Max":
		return t.extremum(operand(), t.descending())
	case "FiniteSets!Cardinality":
		return t.scalar(t.cardinality(operand()))
	case "FiniteSetsExt!Quantify":
		return t.scalar(t.cardinality(t.filter(operand(), t.predicate(x.Args[1], e))))
	case "FiniteSets!IsFiniteSet":
		if s := operand(); s.finite {
			t.require(quietly(t, func() *term { return t.hasFinitelyMany(s) }))
			return t.scalar(t.True)
		}
	}
	return nil
}

func (t *translator) onFunctions(x *ir.Expr, e environment) *value {
	operand := func(i int) *value { return t.eval(x.Args[i], e) }
	sequence := func(i int) *function { return t.asSequence(operand(i)) }
	nonempty := func() *function {
		f := sequence(0)
		t.require(t.AtMost(t.One, f.length))
		return f
	}
	switch x.Text {
	case "Sequences!Len":
		return t.scalar(sequence(0).length)
	case "Sequences!Head":
		return t.item(nonempty(), t.One)
	case "SequencesExt!Last":
		f := nonempty()
		return t.item(f, f.length)
	case "Sequences!Tail":
		f := nonempty()
		return t.subsequence(f, t.Number(2), f.length)
	case "Sequences!Append":
		return t.concatenate(sequence(0), t.tuple(operand(1)).function)
	case `Sequences!\o`:
		return t.concatenate(sequence(0), sequence(1))
	case "Sequences!SubSeq":
		return t.subsequence(sequence(0), t.asInt(operand(1)), t.asInt(operand(2)))
	case "Sequences!SelectSeq":
		return t.selectSeq(sequence(0), t.predicate(x.Args[1], e))
	case "SequencesExt!IsPrefix":
		f, g := sequence(0), sequence(1)
		return t.scalar(t.And(t.AtMost(f.length, g.length), t.every(f.domain, func(i *value) *term {
			return t.provided(g.domain.has(i), func() *term { return t.equal(f.at(i), g.at(i)) })
		})))
	case "Functions!Range", "SequencesExt!ToSet":
		f := t.asFunction(operand(0))
		return t.setValue(t.sorted(t.image(f.domain, f.at)))
	case "Functions!FoldFunction":
		f := operand(2)
		return t.sum(x.Args[0], e, operand(1), f, f.function.domain)
	case "Functions!FoldFunctionOnSet":
		return t.sum(x.Args[0], e, operand(1), operand(2), t.asSet(operand(3)))
	case "TLC!:>":
		return t.table(t.enumeration(operand(0)), []*value{operand(1)})
	case "TLC!@@":
		return t.overlay(t.asFunction(operand(0)), t.asFunction(operand(1)))
	case "TLC!Assert":
		t.require(t.asBool(operand(0)))
		operand(1)
		return t.scalar(t.True)
	}
	return nil
}

// sum folds the values of f for some keys. It returns nil unless the operator is addition,
// because the result of another one may depend on the order of the keys.
func (t *translator) sum(operator *ir.Expr, e environment, start, f *value, keys *set) *value {
	x, y := t.Variable(logic.Int), t.Variable(logic.Int)
	var result *value
	doubt := t.capture(func() { t.withQuiet(false, func() { result = t.callWith(operator, e, t.scalar(x), t.scalar(y)) }) })
	if doubt != t.False || result != t.scalar(t.Add(x, y)) {
		return nil
	}
	total, domain := t.asInt(start), t.asFunction(f).domain
	t.require(t.every(keys, domain.has))
	for _, key := range t.distinct(t.filter(domain, keys.has)) {
		t.under(key.when, func() { total = t.Add(total, t.If(key.when, t.asInt(f.function.at(key.value)), t.Zero)) })
	}
	return t.scalar(total)
}
