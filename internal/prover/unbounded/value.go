package unbounded

// This file represents, merges and compares values.

import (
	"slices"
	"strings"

	"mc/internal/prover/logic"
)

// The kinds of values. The first three are the scalars, in the order of their sorts.
const (
	boolKind = iota
	intKind
	atomKind // a string or a model value
	setKind
	functionKind
	kinds
)

// A value has a part for each kind. A part has a meaning only where the value has that kind.
type value struct {
	is       [kinds]*term // at most one is true
	scalar   [setKind]*term
	set      *set
	function *function
}

// An option is a value that is present if a condition is true.
type option struct {
	when *term
	*value
}

func (t *translator) always(v *value) option { return option{t.True, v} }

func (t *translator) ofKind(kind int) *value {
	v := *t.void
	v.is[kind] = t.True
	return &v
}

// scalar returns the one value for a term.
func (t *translator) scalar(x *term) *value {
	v := t.scalars[x]
	if v == nil {
		kind := int(min(x.Sort(), logic.Atom))
		v = t.ofKind(kind)
		v.scalar[kind], t.scalars[x] = x, v
	}
	return v
}

func (t *translator) number(n int) *value { return t.scalar(t.Number(int64(n))) }

// stringMark starts the name of each literal that is a string.
const stringMark = `"`

func (t *translator) text(s string) *value { return t.scalar(t.Literal(stringMark + s)) }

func (t *translator) setValue(s *set) *value {
	v := t.ofKind(setKind)
	v.set = s
	return v
}

// constant returns the term of a scalar constant, or nil.
func (t *translator) constant(v *value) *term {
	if kind := slices.Index(v.is[:setKind], t.True); kind >= 0 {
		x := v.scalar[kind]
		if _, isNumber := x.Number(); isNumber || x.Name() != "" || x == t.True || x == t.False {
			return x
		}
	}
	return nil
}

func (t *translator) asBool(v *value) *term {
	t.require(v.is[boolKind])
	return v.scalar[boolKind]
}

func (t *translator) asInt(v *value) *term {
	t.require(v.is[intKind])
	return v.scalar[intKind]
}

func (t *translator) asSet(v *value) *set {
	t.require(v.is[setKind])
	return v.set
}

func (t *translator) asFunction(v *value) *function {
	t.require(v.is[functionKind])
	return v.function
}

// isAtom returns whether v is a literal or an element of a domain that passes a test.
func (t *translator) isAtom(v *value, test func(*term) bool) *term {
	return t.And(v.is[atomKind], t.Lift(v.scalar[atomKind], func(x *term) *term { return t.Truth(test(x)) }))
}

func (t *translator) isString(v *value) *term {
	return t.isAtom(v, func(x *term) bool { return strings.HasPrefix(x.Name(), stringMark) })
}

func (t *translator) isModelValue(v *value) *term {
	return t.And(v.is[atomKind], t.Not(t.isString(v)))
}

// admit returns a condition on the type of v. Only a model value may fail it without an error.
func (t *translator) admit(v *value, rightType *term) *term {
	if !t.quiet {
		t.require(t.Or(rightType, t.isModelValue(v)))
	}
	return rightType
}

// merge returns IF condition THEN a ELSE b.
func (t *translator) merge(condition *term, a, b *value) *value {
	switch {
	case condition == t.True || a == b || b == t.void:
		return a
	case condition == t.False || a == t.void:
		return b
	}
	v := *t.void
	for kind := range kinds {
		v.is[kind] = t.If(condition, a.is[kind], b.is[kind])
		a, b := a, b
		if a.is[kind] == t.False {
			a = b
		} else if b.is[kind] == t.False {
			b = a
		}
		switch kind {
		case setKind:
			v.set = t.mergeSets(condition, a.set, b.set)
		case functionKind:
			v.function = t.mergeFunctions(condition, a.function, b.function)
		default:
			if v.scalar[kind] = t.If(condition, a.scalar[kind], b.scalar[kind]); v.is[kind] == t.True {
				return t.scalar(v.scalar[kind])
			}
		}
	}
	return &v
}

// equal returns a = b. Its result is right even where it raises a doubt, because TLC cannot compare the values.
func (t *translator) equal(a, b *value) *term {
	if a == b {
		return t.True
	}
	result, sameKind := t.False, t.False
	for kind := range kinds {
		bothHave := t.And(a.is[kind], b.is[kind])
		if bothHave == t.False {
			continue
		}
		sameKind = t.Or(sameKind, bothHave)
		result = t.Or(result, t.both(bothHave, func() *term {
			switch kind {
			case setKind:
				return t.sameSet(a.set, b.set)
			case functionKind:
				return t.sameFunction(a.function, b.function)
			}
			return t.Equal(a.scalar[kind], b.scalar[kind])
		}))
	}
	if !t.quiet && sameKind != t.True {
		t.require(t.Or(sameKind, t.isModelValue(a), t.isModelValue(b)))
	}
	return result
}

// hasFiniteSets returns whether every set within v is finite.
func (t *translator) hasFiniteSets(v *value) *term {
	return t.And(
		t.provided(v.is[setKind], func() *term {
			return t.both(t.hasFinitelyMany(v.set), func() *term { return t.every(v.set, t.hasFiniteSets) })
		}),
		t.provided(v.is[functionKind], func() *term {
			return t.every(v.function.domain, func(x *value) *term { return t.hasFiniteSets(v.function.at(x)) })
		}))
}
