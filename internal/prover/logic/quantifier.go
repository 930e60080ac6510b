package logic

// This file binds and replaces variables.

import "slices"

// Variable returns a new variable. Its sort must not be Atom.
func (b *Builder) Variable(sort Sort) *Term {
	b.serial++
	return b.intern(opVariable, sort, nil, []int64{0, b.serial}, nil)
}

// renamed returns a standard variable for each of the variables. None of them occurs in body.
func (b *Builder) renamed(variables []*Term, body *Term) []*Term {
	height := int64(body.height)
	return Map(variables, func(v *Term) *Term {
		height++
		return b.intern(opVariable, v.sort, nil, []int64{height, 0}, nil)
	})
}

// Forall returns the formula that body holds for all values of the variables. It expands the
// Boolean ones. It renames the others by their height above the quantifiers within body, so
// that formulas that differ only in their names are one term, and no variable hides another.
func (b *Builder) Forall(variables []*Term, body *Term) *Term {
	b.Spend(4)
	variables = slices.DeleteFunc(slices.Clone(variables), func(v *Term) bool { return !contains(body.free, v) })
	if len(variables) == 0 {
		return body
	}
	if body.op == opAnd {
		return b.And(Map(body.args, func(c *Term) *Term { return b.Forall(variables, c) })...)
	}
	for _, v := range slices.Backward(variables) {
		if v.sort == Bool {
			return b.And(b.Forall(variables, b.Replace(body, v, b.True)), b.Forall(variables, b.Replace(body, v, b.False)))
		}
	}
	names := b.renamed(variables, body)
	return b.formula(opForall, append(names, b.substitute(body, variables, names))...)
}

// Exists returns the formula that body holds for some values of the variables.
func (b *Builder) Exists(variables []*Term, body *Term) *Term {
	return b.Not(b.Forall(variables, b.Not(body)))
}

// Replace returns t with a value in place of a variable. The value must have no quantifier.
func (b *Builder) Replace(t, variable, value *Term) *Term {
	return b.substitute(t, []*Term{variable}, []*Term{value})
}

func (b *Builder) substitute(t *Term, variables, values []*Term) *Term {
	copies := map[*Term]*Term{}
	for i, v := range variables {
		if v.sort != values[i].sort {
			panic("logic: a value has another sort than its variable")
		}
		copies[v] = values[i]
	}
	isReplaced := func(v *Term) bool { return slices.Contains(variables, v) }
	var replace func(*Term) *Term
	replace = func(t *Term) *Term {
		if !slices.ContainsFunc(t.free, isReplaced) {
			return t
		}
		if copies[t] == nil {
			copies[t] = b.rebuild(t, Map(t.args, replace))
		}
		return copies[t]
	}
	return replace(t)
}

// rebuild returns t with other arguments.
func (b *Builder) rebuild(t *Term, args []*Term) *Term {
	switch t.op {
	case opNot:
		return b.Not(args[0])
	case opAnd:
		return b.And(args...)
	case opIf:
		return b.If(args[0], args[1], args[2])
	case opAtMost:
		return b.AtMost(args[0], b.Zero)
	case opZero:
		return b.Equal(args[0], b.Zero)
	case opSame:
		return b.Equal(args[0], args[1])
	case opSum:
		sum := b.Number(t.numbers[0])
		for i, x := range args {
			sum = b.addMultiple(sum, x, t.numbers[i+1])
		}
		return sum
	case opForall:
		if body := args[len(args)-1]; body.isClosed() {
			return body
		}
	}
	return b.intern(t.op, t.sort, t.symbol, t.numbers, args)
}
