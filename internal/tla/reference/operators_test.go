package reference

import (
	"math"
	"slices"
)

// operate applies an operator that needs the values of all its operands.
func operate(op string, args []any) any {
	switch op {
	case "TRUE", "FALSE":
		return op == "TRUE"
	case "BOOLEAN":
		return set{false, true}
	case "no case":
		require(false, "no case applies")
	case `\lnot`:
		return !as[bool](args[0])
	case "=", `\equiv`:
		return equal(args[0], args[1])
	case "/=":
		return !equal(args[0], args[1])

	case "set":
		return newSet(args...)
	case "Cardinality":
		return len(as[set](args[0]))
	case `\in`, `\notin`:
		return member(args[0], args[1]) == (op == `\in`)
	case `\union`:
		return setOf(args, slices.Concat(choices(args[0]), choices(args[1])), func(v any) bool { return member(v, args[0]) || member(v, args[1]) })
	case `\intersect`, `\`:
		keep := func(v any) bool { return member(v, args[1]) == (op != `\`) }
		return setOf(args[:1], choices(args[0]).filter(keep), func(v any) bool { return member(v, args[0]) && keep(v) })
	case `\subseteq`:
		return all(as[set](args[0]), func(v any) bool { return member(v, args[1]) })
	case "SUBSET":
		return subsets(args[0])
	case "UNION":
		return newSet(slices.Concat(transform(as[set](args[0]), as[set])...)...)
	case "Seq":
		return sequences(args[0], args[1].(int))
	case `\times`:
		return functions(interval(1, len(args)), args)
	case "functions":
		return functions(as[set](args[0]), slices.Repeat(args[1:], len(args[0].(set))))
	case "records":
		fields := operate("record", args).(function)
		return functions(fields.domain, fields.values)
	case "Max", "Min":
		s := as[set](args[0])
		require(len(s) > 0, "the set is empty")
		return s[map[string]int{"Max": len(s) - 1}[op]]

	case "tuple":
		return tuple(args...)
	case "record":
		var f any = function{}
		for pair := range slices.Chunk(args, 2) {
			f = operate("@@", []any{f, operate(":>", pair)})
		}
		return f
	case ":>":
		return function{set{args[0]}, []any{args[1]}}
	case "@@":
		f, g := as[function](args[0]), as[function](args[1])
		keys := newSet(slices.Concat(f.domain, g.domain)...)
		return function{keys, transform(keys, func(key any) any {
			if member(key, f.domain) {
				return f.at(key)
			}
			return g.at(key)
		})}
	case "DOMAIN":
		return as[function](args[0]).domain
	case "Range":
		return newSet(slices.Clone(as[function](args[0]).values)...)

	case "Len":
		return len(items(args[0]))
	case "Head":
		return tuple(items(args[0])...).at(1)
	case "Tail":
		require(len(items(args[0])) > 0, "the sequence is empty")
		return tuple(items(args[0])[1:]...)
	case "Append":
		return tuple(slices.Concat(items(args[0]), args[1:])...)
	case `\o`:
		return tuple(slices.Concat(items(args[0]), items(args[1]))...)
	case "SubSeq":
		return tuple(transform(interval(as[int](args[1]), as[int](args[2])), tuple(items(args[0])...).at)...)
	case "-.":
		return arithmetic("-", 0, as[int](args[0]))
	}
	if len(args) != 2 {
		panic("the reference evaluator does not support " + op)
	}
	result := arithmetic(op, as[int](args[0]), as[int](args[1]))
	if n, ok := result.(int); ok {
		require(n == int(int32(n)), "the result does not fit in 32 bits")
	}
	return result
}

func arithmetic(op string, a, b int) any {
	switch op {
	case "+":
		return a + b
	case "-":
		return a - b
	case "*":
		return a * b
	case "^":
		require(b > 0 || b == 0 && a != 0, "the power is undefined")
		return int(max(-1<<40, min(math.Pow(float64(a), float64(b)), 1<<40)))
	case "%":
		require(b > 0, "the divisor is not positive")
		return (a%b + b) % b
	case `\div`:
		require(b > 0, "the divisor is not positive")
		return int(math.Floor(float64(a) / float64(b)))
	case "..":
		return interval(a, b)
	case "<":
		return a < b
	case ">":
		return a > b
	case `\leq`:
		return a <= b
	case `\geq`:
		return a >= b
	}
	panic("the reference evaluator does not support " + op)
}
