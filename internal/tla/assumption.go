package tla

// This file checks the assumptions of a specification that is loaded for a proof.

import (
	"errors"

	"mc/internal/tla/analysis"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// checkFiniteParts checks each conjunct of an assumption that does not need the elements of an infinite set.
func (s *Spec) checkFiniteParts(m *eval.Machine, assumption ir.Formula) error {
	if !analysis.RangesOverInfiniteSet(assumption.Expr) {
		return s.checkAssumption(m, assumption)
	}
	for _, conjunct := range analysis.Conjuncts(analysis.Computable(assumption.Expr)) {
		code, err := s.program.Formula(conjunct)
		if err != nil {
			return err
		}
		holds, err := m.Holds(code, nil, nil)
		d, _ := errors.AsType[*source.Diagnostic](err)
		switch {
		case d != nil && d.Class == source.Evaluation && analysis.RangesOverInfiniteSet(conjunct):
			at := conjunct.Span.Position()
			s.skippedAssumptions = append(s.skippedAssumptions, transition.SourceWarning{File: at.File, Line: at.Line, Message: source.Escape(d.Message)})
		case err != nil:
			return errorIn(assumptionRole, err)
		case !holds:
			return s.falseAssumption(m, formula{assumption, code})
		}
	}
	return nil
}
