package tla

// This file finds mistakes that remove steps from a model without causing an error.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
)

// findSharedIdentifiers warns about PlusCal processes that have the same identifier. The translation
// gives an identifier one program counter, so only the first of those processes runs.
func (s *Spec) findSharedIdentifiers(m *eval.Machine) {
	if s.resolved.Init == nil {
		return
	}
	ir.Walk(s.resolved.Init.Expr, func(e *ir.Expr) bool {
		sets := processSets(e)
		if sets == nil {
			return true
		}
		i := slices.IndexFunc(s.resolved.Sources, func(f ir.Source) bool { return f.HasAlgorithm && f.Path == e.Span.Position().File })
		for later := 1; i >= 0 && later < len(sets); later++ {
			if w, ok := s.sharedIdentifier(m, sets[:later], sets[later]); ok && !slices.Contains(s.resolved.Warnings, w) {
				s.resolved.Warnings = append(s.resolved.Warnings, w)
				s.resolved.Sources[i].TranslationWarnings = append(slices.Clip(s.resolved.Sources[i].TranslationWarnings), w)
			}
		}
		return false
	})
}

// processSets returns the identifiers of each process declaration, if e is the initial value
// of pc in a translation: [self \in ProcSet |-> CASE self \in S -> "a" [] self = id -> "b"].
func processSets(e *ir.Expr) (sets []*ir.Expr) {
	if e.Op != ir.Function || e.Args[0].Op != ir.Case {
		return nil
	}
	if all := e.Bounds[0].Set; all.Op != ir.Call || all.Def.Local || !isNamed(all.Def, "ProcSet") {
		return nil
	}
	for arms := e.Args[0].Args; len(arms) > 1; arms = arms[2:] {
		guard := arms[0]
		if guard.Op != ir.In && guard.Op != ir.Eq || guard.Args[0].Op != ir.ParamRef || arms[1].Op != ir.String {
			return nil
		}
		set := guard.Args[1]
		ir.Walk(set, func(x *ir.Expr) bool {
			if x.Op == ir.ParamRef && x.Param == e.Bounds[0].Params[0] {
				set = nil
			}
			return true
		})
		if set == nil {
			return nil
		}
		if guard.Op == ir.Eq {
			set = &ir.Expr{Op: ir.SetEnum, Level: set.Level, Span: set.Span, Args: []*ir.Expr{set}}
		}
		sets = append(sets, set)
	}
	return sets
}

// isNamed reports whether a definition has a name, apart from the names of its instances.
func isNamed(d *ir.Def, name string) bool {
	return d.Name == name || strings.HasSuffix(d.Name, "!"+name)
}

// sharedIdentifier returns a warning if a set of processes overlaps one of the earlier sets.
func (s *Spec) sharedIdentifier(m *eval.Machine, earlier []*ir.Expr, set *ir.Expr) (ir.Warning, bool) {
	for _, other := range earlier {
		both := &ir.Expr{Op: ir.Intersect, Level: max(set.Level, other.Level), Span: set.Span, Args: []*ir.Expr{set, other}}
		switch shared, ok := s.nonemptyValue(m, both); {
		case shared != "":
			return ir.Warning{Span: set.Span, Message: fmt.Sprintf("this process and the one at %s share the identifiers %s, with which only the earlier process runs; give each process its own identifiers",
				location(other.Span), shared)}, true
		case !ok && both.Level != ir.ConstantLevel:
			return ir.Warning{Span: set.Span, Message: fmt.Sprintf("mc could not compare the identifiers of this process and the one at %s in all initial states, and only one process runs with a shared identifier; use constants as identifiers",
				location(other.Span))}, true
		}
	}
	return ir.Warning{}, false
}

// maxInitialStates limits the states in which nonemptyValue evaluates a set.
const maxInitialStates = 10_000

// nonemptyValue returns the text of a set in the first initial state in which it is not empty.
// If there is none, ok reports whether it evaluated the set in all initial states.
func (s *Spec) nonemptyValue(m *eval.Machine, set *ir.Expr) (text string, ok bool) {
	code := s.pureFormula(set)
	if code == nil {
		return "", false
	}
	count := 0
	isEmpty := func(state eval.State) bool {
		v, err := m.Value(code, state, nil)
		count++
		if ok = err == nil && count <= maxInitialStates; ok && m.Heap().Show(v, 80) != "{}" {
			text = m.Heap().Show(v, 80)
		}
		return ok && text == ""
	}
	if set.Level == ir.ConstantLevel {
		isEmpty(nil)
	} else if effects, _ := effectsOf(s.program.Behavior()[0]); effects == 0 {
		ok = true
		if err := s.program.NewMachine().Init(isEmpty); err != nil {
			return "", false
		}
	}
	return text, ok
}

// pureFormula compiles an expression. It returns nil if that fails, or if the expression has effects.
func (s *Spec) pureFormula(e *ir.Expr) *eval.Formula {
	code, err := s.program.Formula(e)
	if err != nil {
		return nil
	}
	if effects, _ := effectsOf(code); effects != 0 {
		return nil
	}
	return code
}

// constantValue evaluates a constant expression, unless it has effects. The search reports any error that matters.
func (s *Spec) constantValue(m *eval.Machine, e *ir.Expr) (value.Value, bool) {
	code := s.pureFormula(e)
	if code == nil {
		return value.None, false
	}
	v, err := m.Value(code, nil, nil)
	return v, err == nil
}
