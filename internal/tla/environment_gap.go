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
	nameVariables      = `list the names, or select them by a prefix such as "NODE_"`
)

// environmentSlips returns a slip if a formula can have missed a variable that IOEnv omits.
func (s *Spec) environmentSlips() []transition.Slip {
	if e := s.enumeratesEnvironment; e != nil {
		at := e.Span.Position()
		return []transition.Slip{{Summary: "the module enumerates the environment", File: at.File, Line: at.Line,
			Message: partialEnvironment + "; " + nameVariables}}
	}
	if name := s.computedVariable(); name != "" {
		return []transition.Slip{{Summary: "the module may look for a variable that IOEnv omits",
			Message: partialEnvironment + source.Escape(`; the module has read or computed the name "`+name+`", so write that name in the module`)}}
	}
	return nil
}

// OmittedVariables returns the sorted names of the environment variables that IOEnv omits, if the module uses it as a whole.
func (s *Spec) OmittedVariables() (names []string) {
	if _, read := s.runtime.Inputs(); read[effect.WholeEnvironment] == "" {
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
// The slips cover the formulas of the configuration.
func (s *Spec) CheckEnvironmentUse(formulas []ir.Formula) error {
	if e := s.mentions.enumeration(formulas); e != nil && s.enumeratesEnvironment == nil {
		return ErrorOf(source.Errorf(source.Unsupported, e.Span, partialEnvironment).WithRemedy(nameVariables))
	}
	return nil
}

// enumeration returns an expression of the specification, or of further formulas, that depends on every variable of IOEnv, or nil.
func (m *mentions) enumeration(further []ir.Formula) (found *ir.Expr) {
	all := &ir.Expr{Op: ir.Tuple}
	for _, f := range slices.Concat(m.spec.Formulas(), further) {
		all.Args = append(all.Args, f.Expr)
	}
	isOperator := func(e *ir.Expr) bool { return e.Op == ir.Builtin && e.Text == effect.Environment }
	if !ir.Contains(all, isOperator) {
		return nil
	}
	sources := ir.SourcesIn(all)
	isEnvironment := func(e *ir.Expr) bool { return sources.CanBe(e, isOperator) }
	isDomain := func(e *ir.Expr) bool { return e.Op == ir.Domain && isEnvironment(e.Args[0]) }
	isNames := func(e *ir.Expr) bool { return sources.CanBe(e, isDomain) }
	hasEnvironment := func(e *ir.Expr) bool {
		return isEnvironment(e) || isEnvironment(&ir.Expr{Op: ir.Apply, Args: []*ir.Expr{e}})
	}
	ir.Walk(all, func(e *ir.Expr) bool {
		mayReadAll := hidesUseOfOperands(e) && slices.ContainsFunc(e.Args, hasEnvironment)
		enumerates := mayReadAll || slices.ContainsFunc(enumeratedBy(e), isNames)
		if found == nil && enumerates && !selectsByPrefix(e, sources.Origins) {
			found = e
		}
		return found == nil
	})
	return found
}

// selectsByPrefix reports whether e tests the start of a string, and has a prefix whose variables IOEnv includes.
func selectsByPrefix(e *ir.Expr, origins ir.Origins) bool {
	own := mentions{spec: new(ir.Spec), texts: map[string]bool{}, fields: map[string]bool{}}
	origins.Walk(e, func(x *ir.Expr) bool {
		if x.Op == ir.Call {
			own.readOperator(x.Def.Name)
		}
		return own.readExpression(x)
	})
	for text := range own.texts {
		if own.splits && len(text) > 1 && strings.HasSuffix(text, "_") {
			return true
		}
	}
	return false
}

// hidesUseOfOperands reports whether mc cannot follow the operands of e. Some native operators only show, write or extend a value.
func hidesUseOfOperands(e *ir.Expr) bool {
	if e.Op == ir.Builtin {
		module, _, _ := strings.Cut(e.Text, "!")
		return !slices.Contains([]string{"TLC", "TLCExt", "IOUtils", "Json", "CSV"}, module)
	}
	return e.Op == ir.SetEnum || e.Op == ir.ParamRef
}

// enumeratedBy returns the operands of e whose every element can matter, if they are sets.
func enumeratedBy(e *ir.Expr) (sets []*ir.Expr) {
	switch e.Op {
	case ir.Eq, ir.NotEq, ir.Union, ir.PowerSet, ir.Product, ir.FunctionSet:
		return e.Args
	case ir.Intersect:
		if slices.ContainsFunc(e.Args, func(set *ir.Expr) bool { return set.Op == ir.Strings }) {
			return e.Args
		}
	case ir.SubsetEq, ir.Difference:
		return e.Args[:1]
	case ir.Builtin:
		if !strings.HasPrefix(e.Text, "TLC!") { // Operators such as Print only show a value.
			return e.Args
		}
	}
	for _, b := range e.Bounds {
		if b.Set != nil {
			sets = append(sets, b.Set)
		}
	}
	return sets
}
