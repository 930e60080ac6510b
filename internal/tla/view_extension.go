package tla

// This file extends a VIEW for the properties that the user adds. The author of the
// VIEW chose it for the properties of the configuration, so it can hide a violation of others.

import (
	"errors"
	"fmt"
	"slices"

	"mc/internal/base/english"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
)

// addedProperties returns the predicates, and then the other properties that the configuration does not list.
func addedProperties(r *ir.Spec) []ir.Formula {
	added := slices.DeleteFunc(slices.Concat(r.Invariants, r.Properties), func(f ir.Formula) bool { return !slices.Contains(r.Added, f.Name) })
	return slices.Concat(r.Predicates, added)
}

// propertiesBeyondView returns the names of the added properties that read a variable outside the VIEW.
func propertiesBeyondView(r *ir.Spec, predicates []Predicate) (names []string) {
	for i, f := range addedProperties(r) {
		if i < len(predicates) {
			f.Name = predicates[i].Name
		}
		if extendedView(r, f) != nil {
			names = append(names, f.Name)
		}
	}
	return names
}

// extendedView returns the VIEW with the other variables that some properties read, and
// those that determine their values. It returns nil if there are none.
func extendedView(r *ir.Spec, properties ...ir.Formula) *ir.Expr {
	if r.View == nil {
		return nil
	}
	components := viewComponents(r.View.Expr)
	isComponent := func(e *ir.Expr) bool {
		return slices.ContainsFunc(components, func(c *ir.Expr) bool { return c == e || e.Op == ir.Var && c.Op == ir.Var && c.Var == e.Var })
	}
	extended := &ir.Expr{Op: ir.Tuple, Level: max(ir.StateLevel, r.View.Expr.Level), Span: r.View.Span, Args: []*ir.Expr{r.View.Expr}}
	add := func(e *ir.Expr) bool {
		if isComponent(e) {
			return false
		}
		if e.Op == ir.Var {
			components, extended.Args = append(components, e), append(extended.Args, e)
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
	if len(extended.Args) == 1 {
		return nil
	}
	if r.Next != nil {
		origins := ir.OriginsIn(r.Next.Expr)
		for i := 1; i < len(extended.Args); i++ {
			for _, e := range determinants(r.Next.Expr, extended.Args[i].Var) {
				origins.Walk(e, add)
			}
		}
	}
	return extended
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

// needsSearchWithoutView implements transition.Source.NeedsSearchWithoutView.
func (w *worker) needsSearchWithoutView() bool {
	s := w.spec
	readsBeyondView := s.addedToView != nil || s.resolved.View != nil && addsFullSubscript(s.resolved)
	if !readsBeyondView || w.usesConfiguredView || s.hiddenVariables() == nil {
		return false
	}
	return !slices.ContainsFunc(slices.Concat(s.program.Behavior(), s.safetyFormulas()), (*eval.Formula).HasEffects)
}

// addsFullSubscript reports whether an added property has a subscript that lists every variable. That
// subscript does not extend the view, although an omitted variable can decide whether a step stutters.
func addsFullSubscript(r *ir.Spec) bool {
	hasFullSubscript := func(e *ir.Expr) bool { return withoutFullSubscript(e, r.Variables) != nil }
	return slices.ContainsFunc(addedProperties(r), func(f ir.Formula) bool { return ir.Contains(f.Expr, hasFullSubscript) })
}

func isFault(err error) bool {
	e, isOwn := errors.AsType[*Error](err)
	if !isOwn || e.cause != nil && e.cause.Overflow {
		return false
	}
	return e.Kind == AssertionFailed || e.Kind == EvaluationError
}

// hiddenVariables returns the variables that the view omits, even if it has been extended.
func (s *Spec) hiddenVariables() (hidden []string) {
	components := viewComponents(s.resolved.View.Expr)
	for _, v := range s.resolved.Variables {
		if !slices.ContainsFunc(components, func(e *ir.Expr) bool { return e.Op == ir.Var && e.Var == v }) {
			hidden = append(hidden, v.Name)
		}
	}
	return hidden
}

// warnOfHiddenVariables names the variables that an extended view still omits.
func (s *Spec) warnOfHiddenVariables() {
	if view, hidden := s.resolved.View, s.hiddenVariables(); hidden != nil {
		message := fmt.Sprintf("the VIEW %s still omits %s, so the search can miss a state that decides a property", view.Name, english.Few(hidden, 5))
		s.resolved.Warnings = append(s.resolved.Warnings, ir.Warning{Span: view.Span, Message: message})
	}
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
