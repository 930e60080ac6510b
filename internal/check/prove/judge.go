package prove

// This file gives a proof its verdict, and describes it to package judge.

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/prover/proof"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// judge sets the verdict and the exit code.
func (r *Report) judge(result *proof.Result[transition.State]) {
	verdict := r.setVerdict(result)
	checked := judge.Result{Omissions: r.Omissions, Limited: verdict == model.Vacuous && r.bounded()}
	for _, name := range r.judgedNames() {
		expect := judge.Expectation{Verdict: r.request.Spec.Expect[name].Verdict}
		checked.Properties = append(checked.Properties, judge.Property{Name: name, Kind: model.Always, Verdict: verdict, Expect: expect})
	}
	j := judge.Check(checked, judge.Options{Strict: r.request.Strict})
	if r.Code = j.Code; r.proved() {
		r.remedies = r.remediesOf(j, checked.Properties)
	}
	if r.Verdict == document.Inconclusive {
		// With a higher limit, the prover without bounds may accept what the bounded one refuses.
		if e, ok := errors.AsType[*tla.Error](result.Stopped); ok && e.Kind == tla.Unsupported && !r.atLimit {
			r.Code, r.unsupported = judge.Code(e.ExitCode()), true
		}
	}
	if r.interrupted || r.Verdict == document.Inconclusive && result.Stopped == errInterrupted {
		r.Code = judge.Interrupted
	}
}

// setVerdict sets the verdict of the proof, and returns that of its invariants. A failure outranks an incomplete check.
func (r *Report) setVerdict(result *proof.Result[transition.State]) model.Verdict {
	if result.Stopped != nil {
		r.Stopped = result.Stopped.Error()
	}
	switch {
	case len(result.Failures) > 0:
		r.Verdict = document.NotProved
		return model.Violated
	case result.Stopped != nil:
		r.Verdict = document.Inconclusive
		return model.Inconclusive
	case result.Vacuous:
		r.Verdict = document.Vacuous
		return model.Vacuous
	case r.bounded() || r.lacksAny():
		r.Verdict = document.HoldsWithinBounds
		return model.HoldsWithinBounds
	}
	r.Verdict = document.Holds
	return model.Holds
}

// judgedNames returns the invariants, or else the name of the inductive invariant.
func (r *Report) judgedNames() []string {
	if names := r.request.Module.Invariants(); len(names) > 0 {
		return names
	}
	return []string{r.inductive()}
}

// remediesOf returns the sentences that explain the judgement of a complete proof.
func (r *Report) remediesOf(j judge.Judgement, properties []judge.Property) (sentences []string) {
	for _, m := range j.Gaps {
		switch {
		case m.Scope == judge.UnlessStrict:
			sentences = collect.AppendNew(sentences, r.request.Flags.Strict+" does not accept a result that leaves something out.")
		case m.Scope == judge.Disputed: // Its note has the remedies.
		case m.Accept != "":
			sentences = collect.AppendNew(sentences, m.Accept)
		default:
			sentences = collect.AppendNew(sentences, r.acceptByExpectation())
		}
	}
	for i, p := range properties {
		if j.Findings[i].Code != judge.OK && p.Expect.Verdict == model.Holds && r.bounded() {
			sentences = append(sentences, "The spec expects "+p.Name+" to hold without bounds.")
		}
	}
	return slices.DeleteFunc(sentences, func(s string) bool { return s == "" })
}

// acceptByExpectation returns the sentence with the spec line that accepts a gap, or "" if the proof has no invariant to name.
func (r *Report) acceptByExpectation() string {
	var keys []string
	for _, name := range r.request.Module.Invariants() {
		keys = append(keys, fmt.Sprintf("%s: %s", name, model.HoldsWithinBounds))
	}
	if keys == nil {
		return ""
	}
	return fmt.Sprintf(`To accept this result, add "expect: {%s}" to the spec.`, strings.Join(keys, ", "))
}

// unanswered lists the properties that were asked for or have an expectation, and are not among the invariants.
func (r *Report) unanswered() []string {
	names := slices.AppendSeq(slices.Clone(r.request.Asked), maps.Keys(r.request.Spec.Expect))
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return slices.Contains(r.request.Module.Invariants(), name) })
}
