package tla

// This file finds the variables outside a VIEW on which the properties depend. Package explorer searches again with them.

import (
	"errors"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/tla/ir"
	"mc/model"
	"mc/model/transition"
)

// furtherViews returns the views that follow the configured one: those of the added properties,
// those of the others, a probe, and one for the properties that read only the configured view.
// Each group has its own views, because it has its own limit.
func furtherViews(r *ir.Spec, predicates []Predicate) []transition.View {
	if r.View == nil {
		return nil
	}
	added, configured := slices.Clone(r.Predicates), []ir.Formula(nil)
	for i, p := range predicates {
		added[i].Name = p.Name
	}
	for _, f := range slices.Concat(r.Invariants, r.Properties) {
		isAdded := slices.Contains(r.Added, f.Name)
		if f.Name == model.DeadlockName {
			f.Name = renamedDeadlock
		}
		if isAdded {
			added = append(added, f)
		} else {
			configured = append(configured, f)
		}
	}
	views := slices.Concat(viewsOf(r, added, true), viewsOf(r, configured, false))
	all := slices.Concat(added, configured)
	return slices.Concat(views, probeOf(r, views, all, len(added)), viewOfSteps(r, all))
}

// viewOfSteps returns the closed view of the deadlock check and of the properties that read only the configured view.
// It returns nil if every omitted variable only records history.
func viewOfSteps(r *ir.Spec, properties []ir.Formula) []transition.View {
	properties = slices.DeleteFunc(slices.Clone(properties), func(f ir.Formula) bool { return extensionFor(r, f) != nil })
	view := transition.View{Variables: closureFor(r, nil, properties), Properties: []string{model.DeadlockName}, IsForSteps: true}
	if len(view.Variables) == 0 {
		return nil
	}
	for _, f := range properties {
		view.Properties = collect.AppendNew(view.Properties, f.Name)
	}
	return []transition.View{view}
}

// closureFor returns some omitted variables, and then the others that a complete search needs to miss no violation of the
// properties. A component such as Len(queue) does not replace its variable, because it does not determine its own next value.
func closureFor(r *ir.Spec, variables []string, properties []ir.Formula) []string {
	reads := omittedReads{omitted: omittedVariables(r)}
	reads.addProperties(properties, r.Variables)
	return withInfluences(r, collect.AppendNew(slices.Clone(variables), variableNames(reads.found)...))
}

// viewsOf returns the views that a group of properties needs. The first has the variables that determine what
// they read. The second also has those that can influence a step; see closureFor.
func viewsOf(r *ir.Spec, properties []ir.Formula, isAdded bool) []transition.View {
	extended := transition.View{Variables: variableNames(extensionFor(r, properties...)), IsAdded: isAdded}
	if extended.Variables == nil {
		return nil
	}
	readers := slices.DeleteFunc(slices.Clone(properties), func(f ir.Formula) bool { return extensionFor(r, f) == nil })
	for _, f := range readers {
		extended.Properties = collect.AppendNew(extended.Properties, f.Name)
	}
	closed := extended
	if closed.Variables = closureFor(r, extended.Variables, readers); len(closed.Variables) == len(extended.Variables) {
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
// Stored runs have keys with these variables, in this order.
func extensionFor(r *ir.Spec, properties ...ir.Formula) []*ir.Expr {
	reads := omittedReads{omitted: omittedVariables(r), components: viewComponents(r.View.Expr)}
	reads.addProperties(properties, r.Variables)
	if reads.found == nil || r.Next == nil {
		return reads.found
	}
	origins := ir.OriginsIn(r.Next.Expr)
	for i := 0; i < len(reads.found); i++ {
		for _, e := range determinants(r.Next.Expr, reads.found[i].Var) {
			origins.Walk(e, reads.add)
		}
	}
	return reads.found
}

// omittedReads collects the variables outside the VIEW that some expressions read.
type omittedReads struct {
	omitted    []string   // the variables that it has not found yet
	components []*ir.Expr // the expressions whose reads do not count
	found      []*ir.Expr
}

// add records e if it is an omitted variable. It reports whether the operands of e count.
func (o *omittedReads) add(e *ir.Expr) bool {
	if e.Op == ir.Var && slices.Contains(o.omitted, e.Var.Name) {
		o.found = append(o.found, e)
		o.omitted = slices.DeleteFunc(o.omitted, func(name string) bool { return name == e.Var.Name })
	}
	return !slices.Contains(o.components, e)
}

// addProperties records the reads of some properties. It ignores a subscript that lists all the variables.
func (o *omittedReads) addProperties(properties []ir.Formula, variables []*ir.Variable) {
	walked := map[bool]map[*ir.Expr]bool{false: {}, true: {}} // A recursive operator leads back to the same formula.
	var addReads func(formula *ir.Expr, isUnderEnabled bool)
	addReads = func(formula *ir.Expr, isUnderEnabled bool) {
		if walked[isUnderEnabled][formula] {
			return
		}
		walked[isUnderEnabled][formula] = true
		ir.Walk(formula, func(e *ir.Expr) bool {
			switch action := withoutFullSubscript(e, variables); {
			case slices.Contains(o.components, e):
			case action != nil:
				addReads(action, isUnderEnabled)
			case e.Op == ir.Enabled && !isUnderEnabled:
				addReads(e.Args[0], true)
			case isUnderEnabled && onlyKeepsVariables(e): // A step can keep a variable unchanged, whatever its value is.
			default:
				return o.add(e)
			}
			return false
		})
	}
	for _, f := range properties {
		addReads(f.Expr, false)
	}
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
