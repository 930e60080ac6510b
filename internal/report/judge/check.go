package judge

import (
	"fmt"
	"slices"

	"mc/model"
)

// Options select the rules of a caller. The zero value has those of mc check.
type Options struct {
	// Strict rejects a result with omissions, and an unexpected vacuous or bounded verdict.
	Strict bool

	// ExactVerdict accepts only the expected verdict, as mctest does. Otherwise "holds" also
	// satisfies "holds-within-bounds", and "vacuous" in an exhaustive search satisfies "holds".
	ExactVerdict bool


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
	Part    string // the kind of conjunct of a TLA+ PROPERTY, or core.PostconditionPart
	Script  bool   // the property stands for the assertions of a script
	Verdict model.Verdict
	Length  int // the number of states in the trace
	Expect  Expectation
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
}

// Finding is the decision on one property.
type Finding struct {
	Code Code
	Note string // such as "as expected"; may be empty
}

// asExpected is the note of a property that has exactly the expected verdict.
const asExpected = "as expected"

// expectedHolds is the note of a vacuous property that should hold.
const expectedHolds = "expected holds"

// IsTolerated reports whether the property passes only because the check is not strict.
func (p Checked) IsTolerated() bool { return p.Met && p.Note == expectedHolds }

// Check compares the verdicts of a search or a script with the expected ones.
func Check(r Result, o Options) (j Judgement) {
	j.Code = r.Omissions.Code(o)
	for _, code := range r.Controls {
		j.Code = Worse(j.Code, code)
	}
	hasStopped := slices.ContainsFunc(r.Properties, func(p Property) bool { return p.Script && p.Verdict == model.Violated })
	for _, p := range r.Properties {
		f := r.Omissions.Qualify(r.compare(p, o), p.Name, o)
		if hasStopped && o.FailedStepIsInconclusive && f.Code == Unmet {
			f.Code = Inconclusive
		}
		j.Findings, j.Code = append(j.Findings, f), Worse(j.Code, f.Code)
	}
	if len(r.Properties) == 0 {
		incomplete := r.Limited || r.Verdict == model.Inconclusive || o.Strict && r.Verdict != model.Holds
		j.Code = Worse(j.Code, codeIf(incomplete, Inconclusive))
	}
	return j
}

func (r Result) compare(p Property, o Options) Finding {
	got, want := p.Verdict, p.Expect.Verdict
	switch {
	case want == "":
		return Finding{Code: r.defaultCode(p, o)}
	case got == want && got == model.Vacuous && r.Limited: // An unexplored state could violate the property.
		return Finding{Inconclusive, "as expected so far, but a limit stopped the search"}
	case got == want && (p.Expect.Length == 0 || p.Expect.Length == p.Length):
		return Finding{OK, asExpected}
	case got == want:
		return Finding{Unmet, p.Expect.note()}
	case o.ExactVerdict:
	case want == model.HoldsWithinBounds && got == model.Holds:
		return Finding{OK, "as expected, and the search was exhaustive"}
	case want == model.Holds && got == model.Vacuous && (r.Exhaustive || r.Scripted): // No other state can satisfy the premise.
		return Finding{codeIf(o.Strict, Unmet), expectedHolds}
	}
	return Finding{r.mismatchCode(p, o), p.Expect.note()}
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
		return codeIf(o.Strict, Unmet)
	case model.Violated:
		return Violation(p, o)
	case model.Unreachable:
		return Unmet
	}
	return Inconclusive
}

// mismatchCode returns the code for a verdict that differs from the expected one.
func (r Result) mismatchCode(p Property, o Options) Code {
	switch {
	case p.Verdict == model.Violated:
		return Violation(p, o)
	case p.Verdict == model.Reached, p.Verdict == model.Holds && r.Scripted: // A script has no larger search.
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

// note describes an unmet expectation. Specs count states and results count steps, so it gives both.
func (e Expectation) note() string {
	if e.Length == 0 {
		return "expected " + string(e.Verdict)
	}
	return fmt.Sprintf("expected %s: %d states (%d-step trace)", e.Verdict, e.Length, e.Length-1)
}
