package tla

// This file loads both sides of a module whose PlusCal algorithm and translation differ in an unknown way.

import (
	"errors"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// loadEitherSide loads the side that the checksums favor. If that fails, and the user may mean the other side, it loads that.
func loadEitherSide(path string, o Options) (*Spec, error) {
	s := &Spec{path: path, options: o}
	err := s.load(source.ReadFile)
	if _, isInInput := errors.AsType[*Error](err); !isInInput || !s.isAmbiguous || o.OtherSide {
		return s, err
	}
	o.OtherSide = true
	other := &Spec{path: path, options: o}
	if other.load(source.ReadFile) != nil {
		return nil, err
	}
	return other, nil
}

// Ambiguity returns nil unless the user may mean either the algorithm or the translation of a module.
func (s *Spec) Ambiguity() *transition.Ambiguity {
	modules := slices.DeleteFunc(slices.Clone(s.resolved.Sources), func(f ir.Source) bool { return f.Ambiguity == nil })
	if len(modules) == 0 {
		return nil
	}
	first := modules[0].Ambiguity
	return &transition.Ambiguity{
		File: modules[0].Path, Line: first.Span.Position().Line,
		Side: first.Side, OtherSide: first.OtherSide, Difference: first.Difference, Remedy: first.Remedy,
		IsOnlyOne: len(modules) == 1,
		Agree: func() {
			if s.options.Warn != nil {
				s.options.Warn(warning(first.Span, first.Difference+". mc has checked both, and their verdicts agree. "+first.Remedy))
			}
		},
	}
}

// OtherSide loads the side of an ambiguous module that s does not have. The result neither prints nor writes files.
func (s *Spec) OtherSide() (*Spec, error) {
	o := s.options
	o.OtherSide, o.Runtime.AllowWrite = !o.OtherSide, false
	return s.reload(o)
}

// otherSystem implements transition.Source.OtherSide.
func (s *Spec) otherSystem() (*transition.System, error) {
	other, err := s.OtherSide()
	if err != nil {
		return nil, err
	}
	return other.System(), nil
}
