// Package prover checks inductive invariants of a TLA+ specification.
package prover

import (
	"errors"
	"slices"
	"strings"

	"mc/internal/prover/induction"
	"mc/internal/prover/proof"
	"mc/internal/tla"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// Prove checks an inductive invariant. An error means that the options or the model do not
// allow the check to start.
func Prove(spec *tla.Spec, o proof.Options) (*proof.Result[transition.State], error) {
	s := spec.Compiled()
	switch {
	case !spec.HasBehavior():
		return nil, tla.ErrorOf(source.Errorf(source.Configuration, source.Span{}, "the configuration has no initial predicate and no next-state action").
			WithRemedy("add SPECIFICATION, or both INIT and NEXT"))
	case len(o.Invariants) == 0:
		return nil, errors.New("a proof needs an inductive invariant")
	case o.MaxInt < 0 || o.MaxLength < 0:
		return nil, errors.New("the bounds of a proof must not be negative")
	}
	var inductive []ir.Formula
	for _, text := range o.Invariants {
		e, err := s.Scope.Expression(source.NewFile("<invariant>", []byte(text)))
		if err != nil {
			return nil, tla.ErrorOf(err)
		}
		if e.Level > ir.StateLevel {
			return nil, tla.ErrorOf(source.Errorf(source.Semantic, e.Span, "an inductive invariant must be a state predicate").
				WithRemedy("remove the primes and the temporal operators"))
		}
		inductive = append(inductive, ir.Formula{Name: text, Span: e.Span, Expr: e})
	}
	arbitrary, err := constantsNamed(s, o.Any)
	if err != nil {
		return nil, tla.ErrorOf(err)
	}
	found, err := induction.Prove(s.Resolved, s.Program, inductive, arbitrary, o, spec.Explain)
	if err != nil {
		return nil, tla.ErrorOf(err)
	}
	if err := spec.CheckEnvironmentUse(inductive); err != nil {
		return nil, err
	}
	result := &proof.Result[transition.State]{
		Lemmas: found.Lemmas, Initially: found.Initially, Actions: found.Actions, Invariants: found.Invariants,
		UsesMaxInt: found.UsesMaxInt, UsesMaxLength: found.UsesMaxLength, Vacuous: found.Vacuous, Stopped: tla.ErrorOf(found.Stopped),
		Excesses: found.Excesses, StaysInBounds: found.StaysInBounds, Work: found.Work,
		Symmetric: found.Symmetric, Instances: found.Instances, Queries: found.Queries, Gates: found.Gates, Evaluated: found.Evaluated,
	}
	result.General, result.Unbounded = found.General, found.Unbounded
	for _, attempt := range []*proof.Unbounded{result.General, result.Unbounded} {
		if attempt != nil {
			attempt.Stopped = tla.ErrorOf(attempt.Stopped)
		}
	}
	for _, f := range found.Failures {
		failure := proof.Failure[transition.State]{Obligation: f.Obligation, Action: f.Action, Formula: f.Formula, Err: tla.ErrorOf(f.Err), Overflow: f.Overflow,
			Reason: f.Reason, Location: f.Location}
		for _, state := range f.States {
			failure.States = append(failure.States, transition.ArrayState(state))
		}
		result.Failures = append(result.Failures, failure)
	}
	return result, nil
}

// constantsNamed returns a use of each constant, without repetitions.
func constantsNamed(s tla.Compiled, names []string) (uses []*ir.Expr, err error) {
	var known []string
	for _, c := range s.Resolved.Constants {
		if s.Scope.Defines(c.Name) {
			known = append(known, c.Name)
		}
	}
	for i, name := range names {
		if !slices.Contains(known, name) {
			d := source.Errorf(source.Configuration, source.Span{}, "%q cannot be arbitrary, because the configuration sets no such constant", name)
			if len(known) > 0 {
				d.WithRemedy("name one of %s", strings.Join(known, ", "))
			}
			return nil, d
		}
		e, err := s.Scope.Expression(source.NewFile("<constant>", []byte(name)))
		if err != nil || e.Op != ir.Call {
			return nil, source.Errorf(source.Configuration, source.Span{}, "%s cannot be arbitrary, because it is an operator", name).
				WithRemedy("name an integer or a set of model values")
		}
		if !slices.Contains(names[:i], name) {
			uses = append(uses, e)
		}
	}
	return uses, nil
}
