package tla

// This file decides whether the variables that IOEnv omits can change a verdict.

import (
	"os"
	"slices"
	"strings"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

const (
	partialEnvironment = "as a whole, IOEnv has only the variables that the specification names, so that no output shows another"
	nameVariables      = "list the names that matter"
)

// environmentSlips returns a slip if a formula can have missed a variable that IOEnv omits.
func (s *Spec) environmentSlips() []transition.LintFinding {
	if s.OmittedVariables() == nil {
		return nil
	}
	if e := s.enumeratesEnvironment(); e != nil {
		at := e.Span.Position()
		return []transition.LintFinding{{Summary: "a formula may depend on the whole environment", File: at.File, Line: at.Line,
			Message: partialEnvironment + "; " + nameVariables}}
	}
	if name := s.computedVariable(); name != "" {
		at := s.mentions.firstUse().Position()
		return []transition.LintFinding{{Summary: "the module may look for a variable that IOEnv omits", File: at.File, Line: at.Line,
			Message: partialEnvironment + source.Escape(`; the module has read or computed the name "`+name+`", so write that name in the module`)}}
	}
	return nil
}

// OmittedVariables returns the sorted names of the environment variables that IOEnv omits, if the module uses it as a whole.
func (s *Spec) OmittedVariables() (names []string) {
	if _, read := s.runtime.Inputs(); read[transition.WholeEnvironment] == "" {
		return nil
	}
	for _, entry := range os.Environ() {
		if name, _, _ := strings.Cut(entry, "="); name != "" && !s.mentions.canName(name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// computedVariable returns an omitted variable whose name an evaluation has produced, or "". No lookup can miss another one.
func (s *Spec) computedVariable() string {
	for _, name := range s.OmittedVariables() {
		if s.program.Table().NewHeap().HasString(name) {
			return name
		}
	}
	return ""
}

// CheckEnvironmentUse returns an error if formulas outside the configuration depend on every variable of IOEnv.
// The caller has evaluated them. The slips cover the formulas of the configuration.
func (s *Spec) CheckEnvironmentUse(formulas []ir.Formula) error {
	if s.OmittedVariables() == nil || s.enumeratesEnvironment() != nil {
		return nil
	}
	if e := s.mentions.enumeration(formulas); e != nil {
		return ErrorOf(source.Errorf(source.Unsupported, e.Span, partialEnvironment).WithRemedy(nameVariables))
	}
	return nil
}

func isIOEnv(e *ir.Expr) bool { return e.Op == ir.Builtin && e.Text == effect.Environment }

// firstUse returns a place where a formula uses IOEnv, or the zero Span.
func (m *mentions) firstUse() (at source.Span) {
	isFound := false
	for _, f := range m.spec.Formulas() {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			if !isFound && isIOEnv(e) {
				at, isFound = e.Span, true
			}
			return !isFound
		})
	}
	return at
}

// enumeration returns an expression of the specification, or of further formulas, that depends on every variable of IOEnv, or nil.
func (m *mentions) enumeration(further []ir.Formula) (found *ir.Expr) {
	all := &ir.Expr{Op: ir.Tuple}
	for _, f := range slices.Concat(m.spec.Formulas(), further) {
		all.Args = append(all.Args, f.Expr)
	}
	sources := ir.SourcesIn(all)
	isEnvironment := func(e *ir.Expr) bool { return sources.CanBe(e, isIOEnv) }
	isDomain := func(e *ir.Expr) bool { return e.Op == ir.Domain && isEnvironment(e.Args[0]) }
	isNames := func(e *ir.Expr) bool { return sources.CanBe(e, isDomain) }
	isPartial := func(e *ir.Expr) bool { return isEnvironment(e) || isNames(e) }
	hasPartial := func(e *ir.Expr) bool {
		for depth := range ir.MaxSelections {
			if isPartial(anyComponent(e, depth)) {
				return true
			}
		}
		return false
	}
	inInit := map[*ir.Expr]bool{}
	if m.spec.Init != nil {
		ir.Walk(m.spec.Init.Expr, func(e *ir.Expr) bool {
			inInit[e] = true
			return true
		})
	}
	ir.Walk(all, func(e *ir.Expr) bool {
		operands := usedAsWhole(e, inInit[e], isNames)
		for _, b := range e.Bounds {
			if b.Set != nil {
				operands = append(slices.Clip(operands), b.Set)
			}
		}
		isTooDeep := isPartial(anyComponent(e, ir.MaxSelections))
		if found == nil && (isTooDeep || slices.ContainsFunc(operands, hasPartial)) {
			found = e
		}
		return found == nil
	})
	return found
}

// anyComponent returns an expression that selects any component of e at some depth.
func anyComponent(e *ir.Expr, depth int) *ir.Expr {
	for range depth {
		e = &ir.Expr{Op: ir.Apply, Args: []*ir.Expr{e}}
	}
	return e
}

// harmlessBuiltins has the modules and operators that only send a value to an output, or through which ir.Sources follows it.
var harmlessBuiltins = []string{"IOUtils", "CSV", "Json!JsonSerialize", "Json!ndJsonSerialize", "TLC!@@", "TLC!TLCEval", "TLC!Print", "TLC!PrintT", "TLC!Assert"}

// isAllStrings reports whether e is a set that contains every string.
func isAllStrings(e *ir.Expr) bool {
	return e.Op == ir.Strings || e.Op == ir.Builtin && e.Text == "TLC!Any"
}

// usedAsWhole returns the operands of e, except those that it only passes on, shows or searches for given elements.
// isNames reports whether an expression can be DOMAIN IOEnv.
func usedAsWhole(e *ir.Expr, inInit bool, isNames func(*ir.Expr) bool) []*ir.Expr {
	assigns := func() bool { return e.Args[0].Op == ir.Prime || inInit && e.Args[0].Op == ir.Var }
	switch e.Op {
	case ir.Call, ir.Let, ir.InLambda, ir.Substituted, ir.If, ir.Case,
		ir.Tuple, ir.Record, ir.Function, ir.Except, ir.Field, ir.Apply, ir.Domain,
		ir.Prime, ir.Unchanged, ir.BoxAction, ir.AngleAction, ir.WeakFair, ir.StrongFair:
		return nil
	case ir.Builtin:
		if module, _, _ := strings.Cut(e.Text, "!"); slices.Contains(harmlessBuiltins, module) || slices.Contains(harmlessBuiltins, e.Text) {
			return nil
		}
		if e.Text == "TLC!:>" {
			return e.Args[:1]
		}
	case ir.Eq:
		if assigns() && !isNames(e.Args[1]) {
			return nil
		}
	case ir.In:
		if !assigns() {
			return e.Args[:1]
		}
	case ir.NotIn, ir.SubsetEq, ir.Difference:
		return e.Args[:1]
	case ir.Intersect:
		if isGiven := func(set *ir.Expr) bool { return !ir.Contains(set, isAllStrings) && !isNames(set) }; slices.ContainsFunc(e.Args, isGiven) {
			return nil
		}
	}
	return e.Args
}
