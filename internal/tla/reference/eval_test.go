package reference

import (
	"slices"

	"mc/internal/tla/syntax"
)

// domain returns the values that the variables of the random specifications can have.
func domain(variable *name) []any {
	switch variable.text {
	case "f":
		return []any{tuple(0, 0), tuple(0, 1), tuple(1, 0), tuple(1, 1)}
	case "h":
		return choices(functions(set{0, 1}, []any{set{0, 1}, set{0, 1}}))
	case "s":
		return []any{set{}, set{0}, set{1}, set{0, 1}}
	}
	return interval(0, 2)
}

// A key is a variable, and the use of an instance if the variable is abstract.
type key struct{ use, variable *name }

type state struct {
	cut    bool // a solver has chosen from an infinite set for this state
	values map[key]any
	uses   []*name // the uses whose abstract variables have values of their own
	// ordered is set if a solver assigns the variables. Reading one too early is then an error.
	ordered bool
}

// undetermined is the panic value for a variable that has no value yet.
type undetermined struct {
	*state
	key
}

func (s *state) read(k key) any {
	if s.values[k] == nil {
		require(!s.ordered, "the variable has no value yet")
		panic(undetermined{s, k})
	}
	return s.values[k]
}

// search reports whether test is true for some values of the variables that it reads from s.
func (s *state) search(test func() bool) (found bool) {
	defer func() {
		r := recover()
		if u, ok := r.(undetermined); ok && u.state == s {
			defer delete(s.values, u.key)
			found = slices.ContainsFunc(domain(u.variable), func(v any) bool {
				s.values[u.key] = v
				return s.search(test)
			})
		} else if r != nil {
			panic(r)
		}
	}()
	return test()
}

// A step is a state and its successor, which is nil for a state function.
type step struct{ now, next *state }

func (s step) holds(t *term) bool { return as[bool](s.eval(t)) }

func (s step) unchanged(t *term) bool { return equal(step{now: s.next}.eval(t), s.eval(t)) }

func (s step) enabled(uses []*name, action *term) bool {
	s.next = &state{false, map[key]any{}, uses, s.now.ordered}
	if s.now.ordered {
		return solver{s, true, -1}.solve(action, func() bool { return true })
	}
	return s.next.search(func() bool { return s.holds(action) })
}

// instance returns the body of a binder for one value of its identifier.
func (t *term) instance(v any) *term {
	return t.args[len(t.args)-1].replace(t.names, []*term{literal(v)})
}

// markPart, if deferred, marks an error as one in a part of a value.
func markPart() {
	r := recover()
	if u, ok := r.(undefined); ok {
		panic(undefined{u.reason, true})
	} else if r != nil {
		panic(r)
	}
}

// partly evaluates an operand of which the operator needs only a part.
func (s step) partly(t *term) any {
	if s.now != nil && s.now.ordered {
		defer func() {
			r := recover()
			if u, ok := r.(undefined); ok && u.inPart {
				panic(unspecified{})
			} else if r != nil {
				panic(r)
			}
		}()
	}
	return s.eval(t)
}

// call applies an operator argument to values.
func (s step) call(operator *term, args ...any) any {
	return s.eval(apply("call", append([]*term{operator}, transform(args, literal)...)...))
}

func (s step) eval(t *term) any {
	t = t.unfold()
	switch t.op {
	case "function", "filter", "EXCEPT", "UNION":
		if s.now != nil && s.now.ordered {
			defer markPart()
		}
	}
	arg := func(i int) any { return s.eval(t.args[i]) }
	body := func(v any) any { return s.eval(t.instance(v)) }
	satisfies := func(v any) bool { return as[bool](body(v)) }
	switch t.op {
	case "value":
		return t.value
	case "name":
		return s.now.read(key{nil, t.names[0]})
	case "abstract":
		if slices.Contains(s.now.uses, t.names[0]) {
			return s.now.read(key{t.names[0], t.names[1]})
		}
		return arg(0)
	case "'":
		return step{now: s.next}.eval(t.args[0])
	case "UNCHANGED":
		return s.unchanged(t.args[0])
	case "box":
		return s.holds(t.args[0]) || s.unchanged(t.args[1])
	case "angle":
		return s.holds(t.args[0]) && !s.unchanged(t.args[1])
	case "ENABLED":
		return s.enabled(t.names, t.args[0])
	case syntax.And:
		return !slices.ContainsFunc(t.args, func(a *term) bool { return !s.holds(a) })
	case syntax.Or:
		return slices.ContainsFunc(t.args, s.holds)
	case "=>":
		return !s.holds(t.args[0]) || s.holds(t.args[1])
	case "IF":
		if s.holds(t.args[0]) {
			return arg(1)
		}
		return arg(2)
	case `\E`:
		return slices.ContainsFunc(as[set](arg(0)), satisfies)
	case `\A`:
		return !slices.ContainsFunc(as[set](arg(0)), func(v any) bool { return !satisfies(v) })
	case "CHOOSE":
		candidates := as[set](arg(0))
		i := slices.IndexFunc(candidates, satisfies)
		require(i >= 0, "no element satisfies the condition")
		return candidates[i]
	case "filter":
		return as[set](arg(0)).filter(satisfies)
	case "image":
		return newSet(transform(as[set](arg(0)), body)...)
	case "function":
		keys := as[set](arg(0))
		return function{keys, transform(keys, body)}
	case "index":
		if f := t.args[0].unfold(); f.op == "function" { // The function may be recursive.
			x := arg(1)
			require(member(x, s.partly(f.args[0])), "the argument is outside the domain")
			return s.eval(f.instance(x))
		}
		return as[function](s.partly(t.args[0])).at(arg(1))
	case "EXCEPT":
		f := as[function](arg(0))
		values := slices.Clone(f.values)
		if i := f.domain.index(arg(1)); i >= 0 {
			values[i] = body(values[i])
		}
		return function{f.domain, values}
	case `\in`, `\notin`, `\subseteq`:
		return operate(t.op, []any{arg(0), s.partly(t.args[1])})
	case "DOMAIN":
		return operate(t.op, []any{s.partly(t.args[0])})
	case "SelectSeq":
		return tuple(set(items(arg(0))).filter(func(v any) bool { return as[bool](s.call(t.args[1], v)) })...)
	case "FoldSet", "FoldFunction", "FoldLeft":
		result, operand := arg(1), arg(2)
		if f, ok := operand.(function); ok {
			operand = set(f.values)
		}
		for _, v := range as[set](operand) {
			if t.op == "FoldLeft" {
				result = s.call(t.args[0], result, v)
			} else {
				result = s.call(t.args[0], v, result)
			}
		}
		return result
	}
	return operate(t.op, transform(t.args, s.eval))
}
