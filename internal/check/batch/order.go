package batch

// This file orders the specs of a batch, and skips those that an earlier counterexample makes pointless.

import (
	"context"
	"errors"
	"slices"

	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/prove"
	"mc/internal/check/registry"
	"mc/internal/report/judge"
)

// runsFirst reports whether a request consists of several small searches, which find most bugs soonest.
func runsFirst(q load.Target) bool { return len(q.Spec.Grid) > 1 }

// gridsInOrder returns the requests that run first. A grid whose preview fails
// moves to the front, so that it does not wait for another grid of its protocol.
func gridsInOrder(ctx context.Context, c *check.Checker, requests []load.Target) []load.Target {
	grids := slices.DeleteFunc(slices.Clone(requests), func(q load.Target) bool { return !runsFirst(q) })
	for i, q := range grids {
		waits := slices.ContainsFunc(grids[:i], func(earlier load.Target) bool { return readsProtocolOf(earlier, q) })
		if waits && c.PreviewFails(ctx, q) {
			return slices.Concat([]load.Target{q}, grids[:i], grids[i+1:])
		}
	}
	return grids
}

// readsProtocolOf reports whether q reads every module that defines the initial predicate or an action of other.
// A module that only adds properties is not among those, and a shared library is not all of them.
func readsProtocolOf(q load.Target, other load.Target) bool {
	module := other.Entry.Module()
	if module == nil {
		return false
	}
	if q.Reads(other.Spec.Model) {
		return true
	}
	outline := module.System().Source.Outline()
	for _, definition := range append(outline.Actions, outline.Init) {
		if !q.Reads(definition.Body.File) {
			return false
		}
	}
	return true
}

// A failedSpec is a spec that has found an error in a reachable state.
type failedSpec struct {
	name, finding string
	request       *load.Target
}

// finding names what a failed spec has found in a reachable state, or returns "".
func finding(r Result) string {
	searchFails := r.Report != nil && (r.Code == judge.Safety || r.Code == judge.Liveness)
	switch {
	case errors.As(r.Err, new(*registry.EvaluationError)):
		return "an evaluation error"
	case r.Proof != nil && r.Proof.Violated(), searchFails:
		return "a counterexample"
	}
	return ""
}

func skip(q load.Target, reason error) Result {
	result := Result{Name: q.Spec.Name, Target: &q, Skipped: true, Code: judge.Inconclusive}
	if isSearch(q) {
		result.Err = reason
	} else {
		result.Proof = prove.Skip(proofRequest(q), reason)
	}
	return result
}

func proofRequest(q load.Target) prove.Request {
	p := *q.Proof
	p.Strict, p.Module = q.Strict, q.Entry.Module()
	return p
}
