package suite

import (
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/profile"
	"mc/model/transition"
)

// Judge compares an outcome with the verdicts that a spec expects. controls has the code of each control that ran.
func Judge(out *report.Outcome, spec *specfile.Spec, strict bool, controls ...judge.Code) judge.Judgement {
	var conjuncts profile.Conjuncts
	if out.Profile != nil {
		conjuncts = out.Profile.Conjuncts
	}
	o := judge.Options{Strict: strict, FailedStepIsInconclusive: spec.Exported}
	return judge.Check(resultOf(withDefaults(out, spec), conjuncts, spec, controls), o)
}

// withDefaults returns a copy of an outcome that marks the properties that the user has not named.
func withDefaults(out *report.Outcome, spec *specfile.Spec) *report.Outcome {
	marked := clone(out)
	for i, p := range marked.Properties {
		marked.Properties[i].Unasked = p.Unasked || spec.IsDefault(p.Name)
	}
	return marked
}

// clone returns a copy of an outcome that has its own properties. The cache may share the original.
func clone(out *report.Outcome) *report.Outcome {
	copied := *out
	copied.Properties = slices.Clone(out.Properties)
	return &copied
}

func resultOf(out *report.Outcome, conjuncts profile.Conjuncts, spec *specfile.Spec, controls []judge.Code) judge.Result {
	r := judge.Result{Verdict: out.Verdict, Exhaustive: out.Exhaustive, Limited: len(out.Cut.Reasons) > 0, Scripted: out.Script != nil,
		Omissions: out.Omissions(), Controls: controls}
	dependsOnMachine := slices.ContainsFunc([]explorer.ReasonKind{explorer.Timeout, explorer.Memory, explorer.SystemMemory, explorer.ValueTable}, out.Cut.By)
	for _, p := range out.Properties {
		name, e := p.Name, spec.Expect[p.Name]
		if e.AnyPart {
			p = modes.DecideGuarantee(conjuncts, out.Properties, p)
		}
		one := judge.Property{Name: name, Kind: p.Kind, Part: p.Part, Script: p.Script, Verdict: p.Verdict, Length: p.States(), Default: spec.IsDefault(name),
			ViewLimit: p.ViewLimit}
		if p.Verdict == model.HoldsWithinBounds && dependsOnMachine { // No expectation accepts such bounds.
			one.Verdict = model.Inconclusive
		}
		if e.AnyPart && conjuncts == nil { // The other parts of the guarantee are unknown.
			one.Verdict = model.Inconclusive
		}
		one.Expect = judge.Expectation{Verdict: e.Verdict, Length: e.Length}
		r.Properties = append(r.Properties, one)
	}
	return r
}

// Record stores a judgement in the report of its outcome.
func Record(r *report.Report, j judge.Judgement, hasGrid bool) {
	r.Judgement = j
	var names []string
	for i, f := range j.Findings {
		p := r.Outcome.Properties[i]
		names = append(names, strings.TrimSuffix(p.Name, transition.PartName("", p.Part)))
		if f.Default && p.Waived != "" {
			r.Outcome = clone(r.Outcome)
			r.Outcome.Properties[i].Unasked = true
		}
		if f.HasGap && !p.Script {
			r.Outcome = withVerdict(r.Outcome, i, f.Verdict)
		}
	}
	if hasGrid {
		r.Remedies = j.GridRemedies(names)
	} else {
		r.Remedies = j.Remedies(names)
	}
}

// withVerdict returns a copy of an outcome in which property i has another verdict.
func withVerdict(out *report.Outcome, i int, verdict model.Verdict) *report.Outcome {
	changed := clone(out)
	changed.Properties[i].Verdict = verdict
	var verdicts []model.Verdict
	for _, p := range changed.Properties {
		verdicts = append(verdicts, p.Verdict)
	}
	changed.Verdict = model.OverallVerdict(verdicts, changed.Exhaustive)
	return changed
}
