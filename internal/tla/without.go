package tla

// This file redefines disabled actions as FALSE. The engine only skips their steps, which
// ENABLED, a fairness condition or another action that uses their definitions would not notice.

import (
	"fmt"
	"slices"
	"sync/atomic"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// A site identifies an expression in all the copies of its definition.
type site struct {
	span     source.Span
	op       ir.Op
	instance int32
}

func siteOf(e *ir.Expr) site {
	if e.Instance == nil {
		return site{e.Span, e.Op, 0}
	}
	return site{e.Span, e.Op, e.Instance.Statement}
}

// asWritten returns the specification in which no action is redefined.
func (s *Spec) asWritten() *Spec {
	if s.written != nil {
		return s.written
	}
	return s
}

// redefine implements transition.Source.Redefine.
func (s *Spec) redefine(absent []bool) (*transition.System, error) {
	if !s.HasBehavior() || !slices.Contains(absent, true) {
		return nil, nil
	}
	written, key := s.asWritten(), fmt.Sprint(absent)
	written.redefined.Lock()
	defer written.redefined.Unlock()
	if written.redefined.key != key {
		changed, err := written.withFalseActions(absent)
		if err != nil {
			return nil, err
		}
		written.redefined.key, written.redefined.spec = key, changed
	}
	if written.redefined.spec == nil {
		return nil, nil
	}
	return written.redefined.spec.System(), nil
}

// withFalseActions returns a copy of s in which some actions are FALSE, or nil if skipping them has the same effect.
func (s *Spec) withFalseActions(absent []bool) (*Spec, error) {
	disabled, others := s.splitRelation(absent)
	isDisabled := func(e *ir.Expr) bool { return disabled[siteOf(e)] }
	searched := *s.resolved
	searched.Next, searched.Temporal = nil, nil
	for _, f := range searched.Formulas() {
		others = append(others, f.Expr)
	}
	isUsed := ir.Contains(&ir.Expr{Op: ir.Tuple, Args: others}, isDisabled)
	if isUsed && s.options.Lenient {
		s.onlySkips.Store(true)
		return nil, nil
	}
	// A cycle that was fair before stays fair, so a stored trace allows the new fairness conditions.
	isInFairness := func(f ir.Formula) bool { return ir.Contains(f.Expr, isDisabled) }
	isUsed = isUsed || s.liveness != nil && slices.ContainsFunc(s.resolved.Temporal, isInFairness)
	if !isUsed && s.suspects == nil { // A search of other steps can confirm other suspects.
		return nil, nil
	}
	resolved := s.resolved.Rewrite(func(original, copied *ir.Expr) *ir.Expr {
		if isDisabled(original) { // The level keeps the division of the relation into actions.
			return &ir.Expr{Op: ir.Bool, Level: original.Level, Span: original.Span, Instance: original.Instance}
		}
		return copied
	})
	changed := &Spec{path: s.path, options: s.options, resolved: resolved, scope: s.scope, read: s.read, loadTime: s.loadTime,
		written: s, views: s.views, hasCheckedAssumptions: !s.mustRepeatAssumptions()}
	changed.budget.Store(s.budget.Load())
	var loaded atomic.Bool
	defer loaded.Store(true)
	changed.options.Print = printAfter(&loaded, s.options.Print)
	if err := changed.compile(func() bool { return !loaded.Load() && s.budget.Load().Context().Err() != nil }); err != nil {
		return nil, publicError(err)
	}
	changed.skippedAssumptions = s.skippedAssumptions
	changed.runtime.EndLoading()
	changed.program.Table().SetLimit(0)
	return changed, nil
}

// splitRelation returns the formulas of the absent actions, and the other parts of the next-state relation.
func (s *Spec) splitRelation(absent []bool) (disabled map[site]bool, others []*ir.Expr) {
	disabled = map[site]bool{}
	seen := map[eval.Part]bool{}
	var visit func(eval.Part)
	visit = func(part eval.Part) {
		if seen[part] {
			return
		}
		seen[part] = true
		parts, action := s.program.Split(part)
		switch {
		case parts == nil && absent[action]:
			disabled[siteOf(part.Expr)] = true
		case parts == nil:
			others = append(others, part.Expr)
		default:
			for child := range part.Expr.Children() { // A guard, a set or an argument can have ENABLED.
				if !slices.ContainsFunc(parts, func(p eval.Part) bool { return p.Expr == child }) {
					others = append(others, child)
				}
			}
		}
		for _, p := range parts {
			visit(p)
		}
	}
	visit(s.program.Relation())
	return disabled, others
}
