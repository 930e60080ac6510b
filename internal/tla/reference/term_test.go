package reference

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// A name is a variable, constant, parameter, bound identifier or use of an instance.
type name struct {
	text     string
	variable bool
}

// A term is an expression or operator in which every definition is replaced by its text.
// Its op is an operator of TLA+ or one of these:
//
//	value     the value
//	name      names[0]
//	lambda    the operator with the parameters names and the body args[0]
//	call      args[0] applied to the other args
//	()        args[0]
//	fix       the recursive definition args[0], in which names[0] stands for the definition
//	use       args[0], a definition of an instance, in which names[0] identifies this use of it
//	abstract  args[0], which replaces the variable names[1] in the use names[0]
//
// The names of ENABLED, WF and SF are the uses that contain them.
type term struct {
	op    string
	names []*name
	args  []*term
	value any
}

func apply(op string, args ...*term) *term { return &term{op: op, args: args} }
func literal(v any) *term                  { return &term{op: "value", value: v} }
func mention(n *name) *term                { return &term{op: "name", names: []*name{n}} }

func bind(op string, names []*name, args ...*term) *term {
	return &term{op: op, names: names, args: args}
}

// fix returns a definition in which self stands for the definition.
func fix(self []*name, body *term) *term {
	if body.replace(self, []*term{literal(0)}) == body {
		return body
	}
	return bind("fix", self, body)
}

func (t *term) enables() bool { return t.op == "ENABLED" || t.op == "WF" || t.op == "SF" }

// mapArgs returns t with f applied to its operands.
func (t *term) mapArgs(f func(i int, arg *term) *term) *term {
	copied := t
	for i, arg := range t.args {
		if changed := f(i, arg); changed != arg {
			if copied == t {
				copied = &term{t.op, t.names, slices.Clone(t.args), nil}
			}
			copied.args[i] = changed
		}
	}
	return copied
}

// replace substitutes terms for the free occurrences of names. A binder's scope is its last operand.
func (t *term) replace(names []*name, by []*term) *term {
	if t.op == "name" {
		if i := slices.Index(names, t.names[0]); i >= 0 {
			return by[i]
		}
	}
	return t.mapArgs(func(i int, arg *term) *term {
		if i == len(t.args)-1 && len(t.names) > 0 && slices.Contains(names, t.names[0]) && t.op != "abstract" {
			return arg // The term contains a copy of the binder that is being applied.
		}
		return arg.replace(names, by)
	})
}

// renameUse gives a use of an instance a new identity.
func (t *term) renameUse(old, new *name) *term {
	if t.op == "use" && t.names[0] == old {
		return t
	}
	t = t.mapArgs(func(_ int, arg *term) *term { return arg.renameUse(old, new) })
	if i := slices.Index(t.names, old); i >= 0 {
		t = bind(t.op, slices.Replace(slices.Clone(t.names), i, i+1, new), t.args...)
	}
	return t
}

// within marks each ENABLED of t as a part of a use.
func (t *term) within(use *name) *term {
	t = t.mapArgs(func(_ int, arg *term) *term { return arg.within(use) })
	if t.enables() {
		return bind(t.op, append(slices.Clip(t.names), use), t.args...)
	}
	return t
}

// unfold expands the definitions and instances at the root of t.
func (t *term) unfold() *term {
	for {
		switch t.op {
		case "call":
			operator := t.args[0].unfold()
			t = operator.args[0].replace(operator.names, t.args[1:])
		case "()":
			t = t.args[0]
		case "fix":
			t = t.args[0].replace(t.names, []*term{t})
		case "use":
			t = t.args[0].renameUse(t.names[0], new(name))
		default:
			return t
		}
	}
}

// A scope maps the names of a module, including I!Op, to their terms.
type scope struct {
	terms    map[string]*term
	declared []*name // the constants and variables
	modules  *modules
}

type modules struct {
	texts     map[string]string
	scopes    map[string]*scope
	constants map[string]any // the constants whose values are known
}

func (ms *modules) load(module string) *scope {
	if ms.scopes[module] != nil {
		return ms.scopes[module]
	}
	s := &scope{terms: map[string]*term{}, modules: ms}
	ms.scopes[module] = s
	if ms.texts[module] == "" { // The evaluator has the standard operators.
		return s
	}
	tree := must(syntax.Parse(source.NewFile(module, []byte(ms.texts[module]))))
	for _, id := range tree.Extends {
		other := ms.load(id.Name)
		for text, t := range other.terms {
			s.terms[text] = t
		}
		s.declared = append(s.declared, other.declared...)
	}
	s.define(tree.Units)
	return s
}

// with returns a copy of s in which the given identifiers are new names.
func (s *scope) with(texts ...string) (*scope, []*name) {
	inner := &scope{terms: map[string]*term{}, modules: s.modules}
	for text, t := range s.terms {
		inner.terms[text] = t
	}
	var names []*name
	for _, text := range texts {
		names = append(names, &name{text: text})
		inner.terms[text] = mention(names[len(names)-1])
	}
	return inner, names
}

func (s *scope) declare(text string, variable bool) {
	s.declared = append(s.declared, &name{text, variable})
	s.terms[text] = mention(s.declared[len(s.declared)-1])
}

func (s *scope) define(units []syntax.Unit) {
	for _, unit := range units {
		switch u := unit.(type) {
		case *syntax.Variables:
			for _, id := range u.Names {
				s.declare(id.Name, true)
			}
		case *syntax.Constants:
			for _, p := range u.Params {
				if v, ok := s.modules.constants[p.Name]; ok {
					s.terms[p.Name] = literal(v)
				} else {
					s.declare(p.Name, false)
				}
			}
		case *syntax.OperatorDef:
			inner, self := s.with(u.Name.Name)
			// The parentheses distinguish Alias == x from the variable x.
			s.terms[u.Name.Name] = apply("()", fix(self, inner.operator(u.Params, u.Body)))
		case *syntax.FunctionDef:
			inner, self := s.with(u.Name.Name)
			s.terms[u.Name.Name] = fix(self, inner.binder("function", u.Bounds, u.Body))
		case *syntax.Instance:
			s.instantiate(u)
		}
	}
}

func (s *scope) parameters(params []syntax.Param) (*scope, []*name) {
	return s.with(transform(params, func(p syntax.Param) string { return p.Name })...)
}

func (s *scope) operator(params []syntax.Param, body syntax.Expr) *term {
	if len(params) == 0 {
		return s.term(body)
	}
	inner, names := s.parameters(params)
	return bind("lambda", names, inner.term(body))
}

// instantiate adds a copy of each definition of a module, with its declarations replaced.
func (s *scope) instantiate(u *syntax.Instance) {
	module, use := s.modules.load(u.Module.Name), new(name)
	inner, params := s.parameters(u.Params)
	plain := transform(module.declared, func(n *name) *term {
		for _, with := range u.With {
			if with.Name.Name == n.text {
				return inner.term(with.Value)
			}
		}
		return inner.terms[n.text]
	})
	by := slices.Clone(plain)
	for i, n := range module.declared {
		same := func(other *term) bool { return other.op == "name" && other.names[0] == plain[i].names[0] }
		renamed := plain[i].op == "name" && plain[i].names[0].variable
		if renamed && plain[i].names[0] != n {
			renamed = !slices.ContainsFunc(plain[:i], same) && !slices.ContainsFunc(plain[i+1:], same)
		}
		if n.variable && !renamed {
			by[i] = bind("abstract", []*name{use, n}, plain[i])
		}
	}
	for text, t := range module.terms {
		if t.op == "name" {
			continue
		}
		t = bind("use", []*name{use}, t.within(use).replace(module.declared, by))
		if len(params) > 0 {
			t = bind("lambda", params, t)
		}
		if u.Name.Name != "" {
			s.terms[u.Name.Name+"!"+text] = t
		} else if s.terms[text] == nil {
			s.terms[text] = t
		}
	}
}

func (s *scope) all(exprs ...syntax.Expr) []*term { return transform(exprs, s.term) }

func (s *scope) call(operator *term, args []syntax.Expr) *term {
	if len(args) == 0 {
		return operator
	}
	return apply("call", append([]*term{operator}, s.all(args...)...)...)
}

func (s *scope) binder(op string, bounds []syntax.Bound, body syntax.Expr) *term {
	last := bounds[len(bounds)-1] // In TLC, the first identifier varies fastest.
	texts := transform(last.Names, func(id syntax.Ident) string { return id.Name })
	if len(texts) > 1 && !last.Tuple || len(bounds) > 1 && op == "function" {
		panic("the reference evaluator does not support these bound identifiers")
	}
	inner, names := s.with(texts[0])
	if last.Tuple {
		for i, text := range texts {
			inner.terms[text] = apply("index", mention(names[0]), literal(i+1))
		}
	}
	if len(bounds) == 1 {
		return bind(op, names, s.term(last.Set), inner.term(body))
	}
	nested := bind(op, names, s.term(last.Set), inner.binder(op, bounds[:len(bounds)-1], body))
	if op == "image" {
		return apply("UNION", nested)
	}
	return nested
}

// except returns [f EXCEPT !path = value]. The @ stands for an expression, so a prime affects it.
func (s *scope) except(f *term, path []syntax.Expr, value syntax.Expr) *term {
	inner, at := s.with("@")
	key := s.term(path[0])
	old := apply("index", f, key)
	if inner.terms["@"] = old; len(path) > 1 {
		return bind("EXCEPT", at, f, key, s.except(old, path[1:], value))
	}
	return bind("EXCEPT", at, f, key, inner.term(value))
}

func (s *scope) fields(op string, fields []syntax.Field) *term {
	t := apply(op)
	for _, f := range fields {
		t.args = append(t.args, literal(f.Name.Name), s.term(f.Value))
	}
	return t
}

func (s *scope) term(expr syntax.Expr) *term {
	switch e := expr.(type) {
	case *syntax.Number:
		return literal(int(e.Value.Int64()))
	case *syntax.String:
		return literal(e.Value)
	case *syntax.At:
		return s.terms["@"]
	case *syntax.Apply:
		if t := s.terms[e.Op.Name]; t != nil {
			return s.call(t, e.Args)
		}
		return apply(e.Op.Name, s.all(e.Args...)...)
	case *syntax.Qualified:
		t := s.terms[strings.Join(transform(e.Parts, func(p syntax.Selector) string { return p.Name }), "!")]
		for _, part := range e.Parts {
			t = s.call(t, part.Args)
		}
		return t
	case *syntax.Junction:
		return apply(e.Op, s.all(e.Items...)...)
	case *syntax.Quantifier:
		return s.binder(e.Op, e.Bounds, e.Body)
	case *syntax.Choose:
		return s.binder("CHOOSE", []syntax.Bound{e.Bound}, e.Body)
	case *syntax.SetFilter:
		return s.binder("filter", []syntax.Bound{e.Bound}, e.Pred)
	case *syntax.SetMap:
		return s.binder("image", e.Bounds, e.Body)
	case *syntax.Function:
		return s.binder("function", e.Bounds, e.Body)
	case *syntax.If:
		return apply("IF", s.all(e.Cond, e.Then, e.Else)...)
	case *syntax.Case:
		t := apply("no case")
		if e.Other != nil {
			t = s.term(e.Other)
		}
		for _, arm := range slices.Backward(e.Arms) {
			t = apply("IF", s.term(arm.Guard), s.term(arm.Value), t)
		}
		return t
	case *syntax.Let:
		inner, _ := s.with()
		inner.define(e.Defs)
		return inner.term(e.Body)
	case *syntax.Lambda:
		return s.operator(e.Params, e.Body)
	case *syntax.SetEnum:
		return apply("set", s.all(e.Elems...)...)
	case *syntax.Tuple:
		return apply("tuple", s.all(e.Elems...)...)
	case *syntax.Record:
		return s.fields("record", e.Fields)
	case *syntax.RecordSet:
		return s.fields("records", e.Fields)
	case *syntax.FunctionSet:
		return apply("functions", s.all(e.Domain, e.Range)...)
	case *syntax.Dot:
		return apply("index", s.term(e.Record), literal(e.Field.Name))
	case *syntax.Index:
		return apply("index", s.all(e.Func, e.Args[0])...)
	case *syntax.Except:
		t := s.term(e.Func)
		for _, u := range e.Updates {
			t = s.except(t, u.Path, u.Value)
		}
		return t
	case *syntax.Subscripted:
		return apply(map[bool]string{true: "angle", false: "box"}[e.Angle], s.all(e.Action, e.Sub)...)
	case *syntax.Fairness:
		return apply(map[bool]string{true: "SF", false: "WF"}[e.Strong], s.all(e.Action, e.Sub)...)
	}
	panic(fmt.Sprintf("the reference evaluator does not support %T", expr))
}

func transform[A, B any](items []A, f func(A) B) (result []B) {
	for _, item := range items {
		result = append(result, f(item))
	}
	return result
}

func must[T any](result T, err error) T {
	if err != nil {
		panic(err)
	}
	return result
}
