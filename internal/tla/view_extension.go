package tla

// This file finds the variables outside a VIEW on which the properties depend. Package explorer searches again with them.

import (
	"errors"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/tla/ir"
	"mc/model/transition"
)

// furtherViews returns the views that follow the configured one: those of the added properties,
// those of the others, and a probe. Each group has its own views, because it has its own limit.
func furtherViews(r *ir.Spec, predicates []Predicate) []transition.View {
	if r.View == nil {
		return nil
	}
	added, configured := slices.Clone(r.Predicates), []ir.Formula(nil)
	for i, p := range predicates {
		added[i].Name = p.Name
	}
	for _, f := range slices.Concat(r.Invariants, r.Properties) {
		if slices.Contains(r.Added, f.Name) {
			added = append(added, f)
		} else {
			configured = append(configured, f)
		}
	}
	views := slices.Concat(viewsOf(r, added, true), viewsOf(r, configured, false))
	return append(views, probeOf(r, views, slices.Concat(added, configured), len(added))...)
}

// viewsOf returns the views that a group of properties needs. The first has the variables that determine what
// they read. The second also has those that can enable a step, so its complete search misses no violation.
func viewsOf(r *ir.Spec, properties []ir.Formula, isAdded bool) []transition.View {
	extended := transition.View{Variables: variableNames(extensionFor(r, properties...)), IsAdded: isAdded}
	if extended.Variables == nil {
		return nil
	}
	for _, f := range properties {
		if extensionFor(r, f) != nil {
			extended.Properties = collect.AppendNew(extended.Properties, f.Name)
		}
	}
	closed := extended
	if closed.Variables = withInfluences(r, extended.Variables); len(closed.Variables) == len(extended.Variables) {
		return []transition.View{extended}
	}
	return []transition.View{extended, closed}
}

// probeOf returns the view with every variable, if the other views leave one out. That variable can still cause an
// evaluation error, or decide whether a step stutters. The first properties, as many as added says, are the added ones.
func probeOf(r *ir.Spec, views []transition.View, properties []ir.Formula, added int) []transition.View {
	probe := transition.View{Variables: omittedVariables(r), IsProbe: true}
	hasFullSubscript := func(e *ir.Expr) bool { return withoutFullSubscript(e, r.Variables) != nil }
	for i, f := range properties {
		widest := 0
		for _, view := range views {
			if slices.Contains(view.Properties, f.Name) {
				widest = len(view.Variables)
			}
		}
		readsOmitted := widest > 0 || ir.Contains(f.Expr, hasFullSubscript)
		if readsOmitted && widest < len(probe.Variables) {
			probe.Properties, probe.IsAdded = append(probe.Properties, f.Name), probe.IsAdded || i < added
		}
	}
	if probe.Properties == nil {
		return nil
	}
	return []transition.View{probe}
}

// omittedVariables returns the variables that are no components of the VIEW.
func omittedVariables(r *ir.Spec) (names []string) {
	view := new(flatView)
	view.add(r.View.Expr, nil, viewPlace{})
	for _, v := range r.Variables {
		if !slices.Contains(view.variables, v.Index) {
			names = append(names, v.Name)
		}
	}
	return names
}

func variableNames(references []*ir.Expr) (names []string) {
	for _, e := range references {
		names = append(names, e.Var.Name)
	}
	return names
}

// referenceTo returns an expression that reads a variable.
func referenceTo(r *ir.Spec, name string) *ir.Expr {
	i := slices.IndexFunc(r.Variables, func(v *ir.Variable) bool { return v.Name == name })
	return &ir.Expr{Op: ir.Var, Level: ir.StateLevel, Span: r.View.Span, Var: r.Variables[i]}
}

// extendView adds variables to the VIEW of a specification.
func extendView(r *ir.Spec, variables []string) {
	extended := &ir.Expr{Op: ir.Tuple, Level: max(ir.StateLevel, r.View.Expr.Level), Span: r.View.Span, Args: []*ir.Expr{r.View.Expr}}
	for _, name := range variables {
		extended.Args = append(extended.Args, referenceTo(r, name))
	}
	r.View.Expr = extended
}

// extensionFor returns the variables outside the VIEW that some properties read, and those that determine their values.
func extensionFor(r *ir.Spec, properties ...ir.Formula) (added []*ir.Expr) {
	components, omitted := viewComponents(r.View.Expr), omittedVariables(r)
	isComponent := func(e *ir.Expr) bool {
		return slices.Contains(components, e) || e.Op == ir.Var && !slices.Contains(omitted, e.Var.Name)
	}
	add := func(e *ir.Expr) bool {
		if isComponent(e) {
			return false
		}
		if e.Op == ir.Var {
			added = append(added, e)
			omitted = slices.DeleteFunc(omitted, func(name string) bool { return name == e.Var.Name })
		}
		return true
	}
	walked := map[bool]map[*ir.Expr]bool{false: {}, true: {}} // A recursive operator leads back to the same formula.
	var addReads func(formula *ir.Expr, isUnderEnabled bool)
	addReads = func(formula *ir.Expr, isUnderEnabled bool) {
		if walked[isUnderEnabled][formula] {
			return
		}
		walked[isUnderEnabled][formula] = true
		ir.Walk(formula, func(e *ir.Expr) bool {
			switch action := withoutFullSubscript(e, r.Variables); {
			case isComponent(e):
			case action != nil:
				addReads(action, isUnderEnabled)
			case e.Op == ir.Enabled && !isUnderEnabled:
				addReads(e.Args[0], true)
			case isUnderEnabled && onlyKeepsVariables(e): // A step can keep a variable unchanged, whatever its value is.
			default:
				return add(e)
			}
			return false
		})
	}
	for _, f := range properties {
		addReads(f.Expr, false)
	}
	if added == nil || r.Next == nil {
		return added
	}
	origins := ir.OriginsIn(r.Next.Expr)
	for i := 0; i < len(added); i++ {
		for _, e := range determinants(r.Next.Expr, added[i].Var) {
			origins.Walk(e, add)
		}
	}
	return added
}

// onlyKeepsVariables reports whether e is UNCHANGED of a variable or of a tuple of variables.
func onlyKeepsVariables(e *ir.Expr) bool {
	return e.Op == ir.Unchanged && !slices.ContainsFunc(viewComponents(e.Args[0]), func(c *ir.Expr) bool { return c.Op != ir.Var })
}

// withoutFullSubscript returns A if e is [A]_v, <<A>>_v or a fairness condition on A, and v lists every variable. Otherwise it returns nil.
func withoutFullSubscript(e *ir.Expr, variables []*ir.Variable) *ir.Expr {
	if !slices.Contains([]ir.Op{ir.BoxAction, ir.AngleAction, ir.WeakFair, ir.StrongFair}, e.Op) {
		return nil
	}
	listed := viewComponents(e.Args[1])
	for _, v := range variables {
		if !slices.ContainsFunc(listed, func(x *ir.Expr) bool { return x.Op == ir.Var && x.Var == v }) {
			return nil
		}
	}
	return e.Args[0]
}

func isFault(err error) bool {
	e, isOwn := errors.AsType[*Error](err)
	if !isOwn || e.cause != nil && e.cause.Overflow {
		return false
	}
	return e.Kind == AssertionFailed || e.Kind == EvaluationError
}

// variablesIn returns the references to variables in an expression.
func variablesIn(body *ir.Expr) (variables []*ir.Expr) {
	ir.Walk(body, func(e *ir.Expr) bool {
		if e.Op == ir.Var {
			variables = append(variables, e)
		}
		return true
	})
	return variables
}

// determinants returns the parts of an action that decide whether it assigns v, and which value.
func determinants(action *ir.Expr, v *ir.Variable) (parts []*ir.Expr) {
	isVariable := func(e *ir.Expr) bool { return e.Op == ir.Var && e.Var == v }
	isNextValue := func(e *ir.Expr) bool { return e.Op == ir.Prime && isVariable(e.Args[0]) }
	primesParameter := func(e *ir.Expr) bool { return e.Op == ir.Prime && e.Args[0].Op == ir.ParamRef }
	isSetter := func(e *ir.Expr) bool { // as in Set(v, 1), where Set(x, n) == x' = n
		return e.Op == ir.Call && slices.ContainsFunc(e.Args, isVariable) && ir.Contains(e.Def.Body, primesParameter)
	}
	assigns := func(e *ir.Expr) bool { return isNextValue(e) || isSetter(e) }
	ir.Walk(action, func(e *ir.Expr) bool {
		if e.Level < ir.ActionLevel || !ir.Contains(e, assigns) {
			return false
		}
		if isSetter(e) {
			parts = slices.Concat(parts, e.Args, variablesIn(e.Def.Body)) // The arguments of other calls do not determine v.
			return false
		}
		isAssignment := (e.Op == ir.Eq || e.Op == ir.In) && isNextValue(e.Args[0])
		for child := range e.Children() {
			isCondition := child.Level < ir.ActionLevel && e.Op != ir.Call // A part that uses an argument leads to it.
			if isAssignment || isCondition {
				parts = append(parts, child)
			}
		}
		return true
	})
	return parts
}
