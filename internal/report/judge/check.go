package judge

import (
	"fmt"
	"slices"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/model"
)

// Options select the rules of a caller. The zero value has those of mc check.
type Options struct {
	// Strict also rejects an unexpected bounded verdict, a vacuous default property, and the omissions with the scope [UnlessStrict].
	Strict bool

	// TemporalAsSafety gives a temporal formula the code Safety. TLC does that if it can check
	// the formula without a search for cycles.
	TemporalAsSafety bool

	// FailedStepIsInconclusive leaves the unmet expectations of a script undecided if it stops at a failed step.
	FailedStepIsInconclusive bool
}

// Result describes a finished search or script.
type Result struct {
	Properties []Property
	Verdict    model.Verdict // of the whole search; it decides a result without properties
	Exhaustive bool
	Limited    bool // a limit or an interrupt stopped the search; a constraint is not a limit
	Scripted   bool // the result is that of a script
	Omissions  Omissions
	Controls   []Code // of each control of the spec that ran
}

// Property is the verdict on one property, with the expected one.
type Property struct {
	Name    string
	Kind    model.Kind
	Part    string // the kind of conjunct of a TLA+ PROPERTY, or transition.PostconditionPart
	Script  bool   // the property stands for the assertions of a script
	Verdict model.Verdict
	Length  int // the number of states in the trace
	Expect  Expectation
	Default bool // mc has chosen the property, and the user has not named it

	ViewLimit *explorer.ViewLimit // may be nil
}

// holdsUnderView reports whether only a further search keeps a property of the configuration from holding.
// The VIEW is the user's choice for that property, so the bounded verdict passes wherever the verdict holds does.
func (p Property) holdsUnderView() bool {
	limit := p.ViewLimit
	return p.Verdict == model.HoldsWithinBounds && limit != nil && limit.IsOnlyBound && !limit.IsAdded
}

// Expectation is an expected verdict. The zero value expects that a property holds, or that a goal is reached.
type Expectation struct {
	Verdict model.Verdict
	Length  int // the number of states in the trace; 0 accepts any
}

// Judgement is the decision on a result.
type Judgement struct {
	Code     Code
	Findings []Finding // one for each property, in order
	Gaps     Omissions // the omissions that keep the result from passing
}

// Finding is the decision on one property.
type Finding struct {
	Code    Code
	Note    string        // such as "as expected"; may be empty
	Unmet   Expectation   // the expectation that Note describes, if the verdict differs from it
	Verdict model.Verdict // the verdict that remains after the property's gaps
	HasGap  bool
	Default bool // as in Property
}

// Met reports whether everything is as expected.
func (j Judgement) Met() bool { return j.Code == OK }

// Met reports whether the property has an acceptable verdict.
func (f Finding) Met() bool { return f.Code == OK }

// Open reports whether the property is undecided.
func (f Finding) Open() bool { return f.Code == Inconclusive }

// asExpected is the note of a property that has exactly the expected verdict.
const asExpected = "as expected"

// Check decides whether a result passes. It gives the code OK only if mc has decided every property,
// on the model that the user wrote and within the stated bounds, and each verdict is as expected.
func Check(r Result, o Options) (j Judgement) {
	gaps := r.Omissions.Gaps(o)
	for _, code := range r.Controls {
		j.Code = Worse(j.Code, code)
	}
	hasStopped := slices.ContainsFunc(r.Properties, func(p Property) bool { return p.Script && p.Verdict == model.Violated })
	for _, p := range r.Properties {
		own := gaps.affecting(p)
		f := r.decide(p, len(own) > 0, o)
		if hasStopped && o.FailedStepIsInconclusive && f.Code == Unmet {
			f.Code = Inconclusive
		}
		if f.Code == Inconclusive {
			j.Gaps = collect.AppendNew(j.Gaps, own...)
		}
		j.Findings, j.Code = append(j.Findings, f), Worse(j.Code, f.Code)
	}
	for _, m := range gaps {
		if !r.leavesToProperties(m) {
			j.Gaps, j.Code = collect.AppendNew(j.Gaps, m), Worse(j.Code, Inconclusive)
		}
	}
	if len(r.Properties) == 0 {
		incomplete := r.Limited || r.Verdict == model.Inconclusive || o.Strict && r.Verdict != model.Holds
		j.Code = Worse(j.Code, codeIf(incomplete, Inconclusive))
		j.Code = Worse(j.Code, codeIf(r.Verdict == model.Vacuous, Unmet))
	}
	if slices.ContainsFunc(gaps, Omission.isDisputed) {
		j.Code = Inconclusive
	}
	return j
}

// affecting returns the gaps that could change the verdict on p. A trace decides a property whatever else was left out.
func (list Omissions) affecting(p Property) Omissions {
	if p.Verdict.HasTrace() {
		return nil
	}
	return slices.DeleteFunc(list.Of(p.Name), func(m Omission) bool { return m.Scope != Gap || m.Separate })
}

// leavesToProperties reports whether the findings on the properties account for a gap.
// No expectation accepts an omission that only a strict check rejects.
func (r Result) leavesToProperties(m Omission) bool {
	concerns := func(p Property) bool { return m.Property == "" || m.Property == p.Name }
	return m.Scope == Gap && !m.Separate && slices.ContainsFunc(r.Properties, concerns)
}

// decide returns the finding on a property. A gap counts as a limit that has stopped its search.
func (r Result) decide(p Property, hasGap bool, o Options) Finding {
	if hasGap && p.Verdict != model.Vacuous { // That verdict fails by itself, and one expectation must accept both.
		r.Limited, r.Exhaustive, r.Scripted = true, false, false
		switch p.Verdict {
		case model.Holds:
			p.Verdict = model.HoldsWithinBounds
		case model.Unreachable:
			p.Verdict = model.Inconclusive
		}
	}
	f := r.compare(p, o)
	f.Verdict, f.HasGap, f.Default = p.Verdict, hasGap, p.Default
	return f
}

func (r Result) compare(p Property, o Options) Finding {
	got, want := p.Verdict, p.Expect.Verdict
	switch {
	case p.holdsUnderView() && !r.Limited && (want == "" || want == model.Holds):
		return Finding{Code: OK}
	case want == "":
		return Finding{Code: r.defaultCode(p, o)}
	case got == want && got == model.Vacuous && r.Limited: // An unexplored state could violate the property.
		return Finding{Code: Inconclusive, Note: "as expected so far, but a limit stopped the search"}
	case got == want && (p.Expect.Length == 0 || p.Expect.Length == p.Length):
		return Finding{Code: OK, Note: asExpected}
	case got == want:
		return Finding{Code: Unmet, Note: p.Expect.note(), Unmet: p.Expect}
	case want == model.HoldsWithinBounds && got == model.Holds:
		return Finding{Code: OK, Note: "as expected, and the search was exhaustive"}
	}
	return Finding{Code: r.mismatchCode(p, o), Note: p.Expect.note(), Unmet: p.Expect}
}

// defaultCode returns the code for a property without an expectation.
func (r Result) defaultCode(p Property, o Options) Code {
	switch p.Verdict {
	case model.Holds, model.Reached:
		return OK
	case model.HoldsWithinBounds:
		return codeIf(r.Limited || o.Strict, Inconclusive)
	case model.Vacuous:
		if r.Limited {
			return Inconclusive
		}
		return codeIf(o.Strict || !r.excusesVacuity(p), Unmet)
	case model.Violated:
		return Violation(p, o)
	case model.Unreachable:
		return Unmet
	}
	return Inconclusive
}

// excusesVacuity reports whether a vacuous property merely does not apply within the bounds, and the user did not ask about it.
// The search must have tested another property. A constraint can leave a liveness property without any fair behavior.
func (r Result) excusesVacuity(p Property) bool {
	isTested := func(other Property) bool { return other.Verdict != model.Vacuous && other.Verdict != model.Unreachable }
	return p.Default && (r.Exhaustive || !p.Kind.Temporal()) && slices.ContainsFunc(r.Properties, isTested)
}

// mismatchCode returns the code for a verdict that differs from the expected one.
func (r Result) mismatchCode(p Property, o Options) Code {
	switch {
	case p.Verdict == model.Violated:
		return Violation(p, o)
	case p.Verdict == model.Reached:
		return Unmet
	case r.Scripted && (p.Verdict == model.Holds || p.Verdict == model.Vacuous): // A script has no larger search.
		return Unmet
	case p.Verdict == model.HoldsWithinBounds, p.Verdict == model.Inconclusive, !r.Exhaustive:
		return Inconclusive // A larger search could give the expected verdict.
	}
	return Unmet
}

func codeIf(fails bool, code Code) Code {
	if fails {
		return code
	}
	return OK
}

// note describes an unmet expectation for JSON, which counts states.
func (e Expectation) note() string {
	if e.Length == 0 {
		return "expected " + string(e.Verdict)
	}
	return fmt.Sprintf("expected %s: %d states (%d-step trace)", e.Verdict, e.Length, e.Length-1)
}
