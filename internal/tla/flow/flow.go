// Package flow finds the model values whose order and names cannot affect the value of a formula.
//
// Most operators commute with a permutation of model values. CHOOSE, ToString and the folds do
// not, so the question is which model values can reach them. The package answers it by type
// inference: each expression has a shape, and two shapes are unified wherever a value can pass
// from one to the other. Each call of a definition is analyzed anew, except for a recursive
// call. The answer errs only by letting a value reach too much. Each function
// takes a set of dead expressions, which cannot affect a formula, and skips them.
//
// The package ignores one use of order: a quantifier stops at the element that decides it, and
// so avoids an evaluation error at a later element. It does account for Assert in that place.
package flow

import (
	"maps"
	"slices"
	"strconv"

	"mc/internal/tla/ir"
)

// The analysis gives up beyond these limits.
const (
	maxExpressions = 500_000
	maxDepth       = 5_000
)

type analysis struct {
	variables map[*ir.Variable]*shape
	literals  map[string][]*shape // the occurrences of each model value
	ordered   []operand           // the operands whose order or text matters
	active    map[*ir.Def]*call   // the recursive definitions that are being analyzed
	summing   map[*ir.Expr]bool   // see summingChoice

	expressions, depth int
	asserts            int // the uses of Assert so far
	gaveUp, tooLarge   bool
	// enumerates is set if a search takes every branch of the next expression, to find all successors.
	enumerates bool
	// exempt has the expressions in which order may matter. Only Ordered sets it.
	exempt map[*ir.Expr]bool
	dead   map[*ir.Expr]bool
}

// An operand is a value whose order or text matters to the operator at site.
type operand struct {
	site  *ir.Expr
	shape *shape
}

func (a *analysis) order(site *ir.Expr, shapes ...*shape) {
	for _, s := range shapes {
		a.ordered = append(a.ordered, operand{site, s})
	}
}

func shapesOf(list []operand) (shapes []*shape) {
	for _, o := range list {
		shapes = append(shapes, o.shape)
	}
	return shapes
}

// A binding is the meaning of a parameter, or the scope of a local definition.
type binding struct {
	outer *binding
	param *ir.Param
	def   *ir.Def
	argument
}

// An argument is a value or an operator.
type argument struct {
	value    *shape
	asserts  bool // the value is computed with Assert when it is used
	operator *ir.Def
	scope    *binding // of the operator
}

type call struct {
	scope   *binding
	args    []argument
	result  *shape
	asserts bool
}

// Unordered returns the sorted names of the model values that can reach a variable, but no
// operator that depends on their order or names. It returns nil if the formulas have effects
// other than printing, or are too large to analyze. One of the formulas is the next-state relation.
func Unordered(formulas []*ir.Expr, next *ir.Expr, dead map[*ir.Expr]bool) (names []string) {
	a := newAnalysis(dead)
	for _, f := range formulas {
		a.enumerates = f == next
		a.infer(f, nil)
	}
	if a.gaveUp {
		return nil
	}
	stored, ordered := within(slices.Collect(maps.Values(a.variables))), within(shapesOf(a.ordered))
	for name, uses := range a.literals {
		reaches := func(roots map[*shape]bool) bool {
			return slices.ContainsFunc(uses, func(s *shape) bool { return roots[s.root()] })
		}
		if reaches(stored) && !reaches(ordered) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// Ordered returns the sorted names of the model values that can reach an operator that depends on
// their order or names, outside the exempt expressions and messages. It ignores errors and effects.
// The exempt map must not be nil. If the formulas are too large to analyze, ok is false.
func Ordered(formulas []*ir.Expr, exempt, dead map[*ir.Expr]bool) (names []string, ok bool) {
	a := analyzeOrder(formulas, exempt, dead)
	ordered := within(shapesOf(a.ordered))
	for name, uses := range a.literals {
		if slices.ContainsFunc(uses, func(s *shape) bool { return ordered[s.root()] }) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names, !a.tooLarge
}

// Sites is like Ordered, but it returns the operators that the given model values can reach.
func Sites(formulas []*ir.Expr, exempt, dead map[*ir.Expr]bool, names []string) (sites map[*ir.Expr]bool, ok bool) {
	a, sites := analyzeOrder(formulas, exempt, dead), map[*ir.Expr]bool{}
	operands := map[*ir.Expr][]*shape{}
	for _, o := range a.ordered {
		operands[o.site] = append(operands[o.site], o.shape)
	}
	for site, shapes := range operands {
		ordered := within(shapes)
		for _, name := range names {
			if slices.ContainsFunc(a.literals[name], func(s *shape) bool { return ordered[s.root()] }) {
				sites[site] = true
			}
		}
	}
	return sites, !a.tooLarge
}

func analyzeOrder(formulas []*ir.Expr, exempt, dead map[*ir.Expr]bool) *analysis {
	a := newAnalysis(dead)
	a.exempt = maps.Clone(exempt)
	for _, f := range formulas {
		ir.Walk(f, func(x *ir.Expr) bool {
			if i, prints := messageOperand[x.Text]; prints && x.Op == ir.Builtin && i < len(x.Args) {
				a.exempt[x.Args[i]] = true
			}
			return true
		})
		a.infer(f, nil)
	}
	return a
}

var messageOperand = map[string]int{"TLC!Print": 0, "TLC!PrintT": 0, "TLC!Assert": 1}

func newAnalysis(dead map[*ir.Expr]bool) *analysis {
	return &analysis{dead: dead, variables: map[*ir.Variable]*shape{}, literals: map[string][]*shape{}, active: map[*ir.Def]*call{}, summing: map[*ir.Expr]bool{}}
}

func (a *analysis) giveUp() *shape {
	a.gaveUp = true
	return new(shape)
}

func (b *binding) bind(p *ir.Param, s *shape) *binding {
	return &binding{outer: b, param: p, argument: argument{value: s}}
}

// find returns the meaning of a parameter or definition. A top-level definition has the zero argument.
func (b *binding) find(p *ir.Param, d *ir.Def) argument {
	for ; b != nil; b = b.outer {
		if b.param == p && b.def == d {
			return b.argument
		}
	}
	return argument{}
}

func (a *analysis) infer(x *ir.Expr, scope *binding) *shape {
	enumerates := a.enumerates
	a.enumerates = false
	a.depth++
	defer func() { a.depth-- }()
	if a.expressions++; a.tooLarge || a.expressions > maxExpressions || a.depth > maxDepth {
		a.tooLarge = true
		return a.giveUp()
	}
	if a.dead[x] {
		return new(shape)
	}
	if a.exempt[x] {
		defer func(n int) { a.ordered = a.ordered[:n] }(len(a.ordered))
	}
	switch x.Op {
	case ir.ParamRef:
		bound := scope.find(x.Param, nil)
		if bound.asserts {
			a.asserts++
		}
		if bound.value != nil {
			return bound.value
		}
		return a.apply(bound, a.arguments(x, scope))
	case ir.Call:
		args := a.arguments(x, scope)
		a.enumerates = enumerates && !x.Def.Recursive
		return a.apply(argument{operator: x.Def, scope: scope.find(nil, x.Def).scope}, args)
	case ir.Builtin:
		return a.native(x, a.arguments(x, scope))
	case ir.Let:
		inner := scope
		for _, d := range x.Defs {
			inner = &binding{outer: inner, def: d}
		}
		for b := inner; b != scope; b = b.outer {
			b.scope = inner
		}
		a.enumerates = enumerates
		return a.infer(x.Args[0], inner)
	case ir.Forall, ir.Exists, ir.Choose, ir.SetFilter, ir.SetMap, ir.Function:
		return a.binder(x, scope, enumerates && x.Op == ir.Exists)
	case ir.Except:
		f := a.infer(x.Args[0], scope)
		for _, u := range x.Updates {
			old, inner := f, scope
			for _, index := range u.Path {
				a.infer(index, scope)
				old = old.at(partAt(index))
			}
			if u.At != nil {
				inner = scope.bind(u.At, old)
			}
			unify(old, a.infer(u.Value, inner))
		}
		return f
	}
	operands := make([]*shape, len(x.Args))
	for i, operand := range x.Args {
		a.enumerates = enumerates && (x.Op == ir.And || x.Op == ir.Or || x.Op == ir.If && i > 0 || x.Op == ir.Case && i%2 == 1)
		operands[i] = a.infer(operand, scope)
		if x.Op == ir.And && mayAssign(operand) { // Once all variables have values, the rest is only tested.
			enumerates = false
		}
	}
	return a.combine(x, operands)
}

// mayAssign reports whether a conjunct can be an action. A parameter can stand for one.
func mayAssign(x *ir.Expr) bool { return x.Level >= ir.ActionLevel || x.Op == ir.ParamRef }

// partAt returns the part of a function that an index selects.
func partAt(index *ir.Expr) part {
	switch index.Op {
	case ir.String:
		return field(index.Text)
	case ir.Int:
		return field(strconv.Itoa(int(index.Int)))
	}
	return item
}

// combine returns the shape of an expression that binds no name.
func (a *analysis) combine(x *ir.Expr, operands []*shape) *shape {
	result := new(shape)
	switch x.Op {
	case ir.Bool, ir.Int, ir.String, ir.Booleans, ir.Strings, ir.Not, ir.And, ir.Or, ir.Implies, ir.Equiv, ir.NotEq, ir.NotIn,
		ir.Unchanged, ir.Enabled, ir.BoxAction, ir.AngleAction, ir.Compose, ir.Always:
	case ir.ModelValue:
		a.literals[x.Text] = append(a.literals[x.Text], result)
	case ir.Var, ir.Substituted:
		if a.variables[x.Var] == nil {
			a.variables[x.Var] = result
		}
		return unify(a.variables[x.Var], operands...)
	case ir.Eq, ir.SubsetEq: // These operators and \in can assign a variable.
		unify(operands[0], operands[1])
	case ir.In:
		operands[1].with(element, operands[0])
	case ir.Prime, ir.InLambda, ir.Difference:
		return operands[0]
	case ir.Union, ir.Intersect:
		return unify(result, operands...)
	case ir.If:
		return unify(operands[1], operands[2])
	case ir.Case:
		for i, s := range operands {
			if i%2 == 1 || i == len(operands)-1 {
				unify(result, s)
			}
		}
	case ir.SetEnum, ir.PowerSet:
		return setOf(unify(result, operands...))
	case ir.BigUnion:
		return operands[0].at(element)
	case ir.FunctionSet:
		return setOf(functionOf(operands[0].at(element), operands[1].at(element)))
	case ir.Tuple:
		return tupleOf(operands)
	case ir.Product:
		for i, s := range operands {
			result.at(element).with(position(i), s.at(element))
		}
	case ir.Record:
		for i, s := range operands {
			result.with(field(x.Fields[i]), s)
		}
	case ir.RecordSet:
		for i, s := range operands {
			result.at(element).with(field(x.Fields[i]), s.at(element))
		}
	case ir.Apply:
		return operands[0].at(partAt(x.Args[1]))
	case ir.Field:
		return operands[0].at(field(x.Text))
	case ir.Domain:
		return setOf(operands[0].at(key))
	default:
		return a.giveUp()
	}
	return result
}

func (a *analysis) binder(x *ir.Expr, scope *binding, visitsAll bool) *shape {
	inner, elements := scope, make([]*shape, len(x.Bounds))
	for i, b := range x.Bounds {
		if elements[i] = new(shape); b.Set != nil {
			elements[i] = a.infer(b.Set, scope).at(element)
		}
		for j, p := range b.Params {
			if b.Tuple {
				inner = inner.bind(p, elements[i].at(position(j)))
			} else {
				inner = inner.bind(p, elements[i])
			}
		}
	}
	asserts := a.asserts
	a.enumerates = visitsAll
	body := a.infer(x.Args[0], inner)
	switch x.Op {
	case ir.Choose:
		if x.Bounds[0].Set != nil && !a.summing[x] {
			a.order(x, elements[0])
		}
		return elements[0]
	case ir.SetFilter:
		return setOf(elements[0])
	case ir.SetMap:
		return setOf(body)
	case ir.Function:
		if len(elements) > 1 {
			return functionOf(tupleOf(elements), body)
		}
		return functionOf(elements[0], body)
	}
	if a.exempt == nil && a.asserts > asserts && !(visitsAll && x.Level == ir.ActionLevel) {
		a.order(x, elements...)
	}
	return new(shape)
}

func (a *analysis) arguments(x *ir.Expr, scope *binding) []argument {
	args := make([]argument, len(x.Args))
	for i, arg := range x.Args {
		switch {
		case arg.Op == ir.Lambda:
			args[i] = argument{operator: arg.Def, scope: scope}
		case arg.Op == ir.ParamRef && len(arg.Args) < arg.Param.Arity:
			args[i] = scope.find(arg.Param, nil)
		default:
			before := a.asserts
			args[i].value = a.infer(arg, scope)
			args[i].asserts = a.asserts > before
		}
	}
	return args
}

// apply returns the shape of an operator's result. A recursive call shares the shapes of the first call.
func (a *analysis) apply(op argument, args []argument) *shape {
	d := op.operator
	if d == nil || len(d.Params) != len(args) {
		return a.giveUp()
	}
	outer := a.active[d]
	if outer != nil && outer.scope == op.scope {
		for i, arg := range args {
			first := outer.args[i]
			if arg.operator != first.operator || arg.scope != first.scope {
				return a.giveUp()
			} else if arg.value != nil {
				unify(first.value, arg.value)
			}
		}
		if outer.asserts {
			a.asserts++
		}
		return outer.result
	}
	result, inner := new(shape), op.scope
	if d.Recursive {
		a.summing[summingChoice(d)] = true
		a.active[d] = &call{scope: op.scope, args: args, result: result}
		defer func() { a.active[d] = outer }()
	}
	for i, p := range d.Params {
		inner = &binding{outer: inner, param: p, argument: args[i]}
	}
	before := a.asserts
	unify(result, a.infer(d.Body, inner))
	if d.Recursive && a.asserts > before { // The recursive calls and their arguments can also use Assert.
		a.active[d].asserts = true
		for b := inner; b != op.scope; b = b.outer {
			b.asserts = true
		}
		unify(result, a.infer(d.Body, inner))
	}
	return result
}
