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

// computedVariable returns a variable that the value of IOEnv omits, although an evaluation has produced its name, or "".
// No lookup can miss another variable.
func (s *Spec) computedVariable() string {
	if _, read := s.runtime.Inputs(); read[effect.WholeEnvironment] == "" {
		return ""
	}
	h := s.program.Table().NewHeap()
	for _, entry := range os.Environ() {
		if name, _, _ := strings.Cut(entry, "="); name != "" && h.HasString(name) && !s.mentions.canName(name) {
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
	if !ir.Contains(all, isOperator) || m.selectsByPrefix() {
		return nil
	}
	sources := ir.SourcesIn(all)
	isEnvironment := func(e *ir.Expr) bool { return sources.CanBe(e, isOperator) }
	isDomain := func(e *ir.Expr) bool { return e.Op == ir.Domain && isEnvironment(e.Args[0]) }
	isNames := func(e *ir.Expr) bool { return sources.CanBe(e, isDomain) }
	ir.Walk(all, func(e *ir.Expr) bool {
		readsAllValues := computesFromArguments(e) && slices.ContainsFunc(e.Args, isEnvironment)
		if found == nil && (readsAllValues || slices.ContainsFunc(enumeratedBy(e), isNames)) {
			found = e
		}
		return found == nil
	})
	return found
}

// computesFromArguments reports whether e is a native operator that does more than show, write or extend a value.
func computesFromArguments(e *ir.Expr) bool {
	module, _, _ := strings.Cut(e.Text, "!")
	return e.Op == ir.Builtin && !slices.Contains([]string{"TLC", "TLCExt", "IOUtils", "Json", "CSV"}, module)
}

// enumeratedBy returns the operands of e whose every element can matter, if they are sets.
func enumeratedBy(e *ir.Expr) (sets []*ir.Expr) {
	switch e.Op {
	case ir.Eq, ir.NotEq, ir.Union, ir.PowerSet:
		return e.Args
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
