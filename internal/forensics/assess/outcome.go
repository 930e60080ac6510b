package assess

// This file decides the outcome of an assessment. The first line of a report and the exit code both come from it.

import (
	"slices"

	"mc/internal/base/collect"
	"mc/internal/forensics/kafkaconfig"
	"mc/internal/report/judge"
	"mc/model"
)

// FailOn selects the losses that fail an assessment.
type FailOn string

// The values of [FailOn]. The zero value stands for FailOnAvoidableLoss.
const (
	FailOnLoss          FailOn = "loss"
	FailOnAvoidableLoss FailOn = "avoidable-loss" // includes settings that let no write succeed
	FailOnNone          FailOn = "none"
)

// severity orders what the searches found in one setup.
type severity int

const (
	noLoss severity = iota
	unavoidableLoss
	avoidableLoss
	blockedWrites
)

// threshold returns the least severity that the report counts.
func (f FailOn) threshold() severity {
	if f == FailOnLoss {
		return unavoidableLoss
	}
	return avoidableLoss
}

// Outcome is the answer to the user's question. A later value takes precedence.
type Outcome int

// The values of [Outcome].
const (
	Passed         Outcome = iota
	Accepted               // the settings are harmful, but no risk fails the assessment
	LacksInput             // the answer depends on an unknown setting
	Stopped                // a limit stopped a search
	LosesData              // the faults lose data
	LosesAvoidably         // a recommended setting removes a loss
	BlocksWrites
)

// Outcome combines the findings with the user's rule. A failure that holds for every
// value of the unknown settings stands, even if a search stopped.
func (a *Answer) Outcome() Outcome {
	counts := a.severity >= a.failOn.threshold()
	switch {
	case counts && a.failOn != FailOnNone:
		return [...]Outcome{unavoidableLoss: LosesData, avoidableLoss: LosesAvoidably, blockedWrites: BlocksWrites}[a.severity]
	case a.Expired:
		return Stopped
	case len(a.Unknown) > 0:
		return LacksInput
	case counts:
		return Accepted
	}
	return Passed
}

// Outcome returns the outcome of a comparison of releases, which only lists their risks.
func (u *Upgrade) Outcome() Outcome {
	switch {
	case u.Expired:
		return Stopped
	case len(u.Unknown()) > 0:
		return LacksInput
	}
	return Passed
}

// Unknown names the settings that the input lacks, and on which one of the releases depends.
func (u *Upgrade) Unknown() []string {
	names := slices.Clone(u.From.unknown)
	for _, s := range u.To {
		names = collect.AppendNew(names, s.unknown...)
	}
	return names
}

// Code returns the exit code. An incomplete answer never passes.
func (o Outcome) Code() judge.Code {
	p := judge.Property{Kind: model.Always, Verdict: model.HoldsWithinBounds}
	if o >= LosesData {
		p.Verdict = model.Violated
	}
	return judge.Check(judge.Result{Properties: []judge.Property{p}, Limited: o == LacksInput || o == Stopped}, judge.Options{}).Code
}

// severity returns the worst finding of one setup, without the losses that the excluded settings alone avoid.
func (s *search) severity(excluded ...Setting) severity {
	worst := noLoss
	for _, f := range s.risks {
		switch {
		case !f.Loss || !s.found(f) || s.redundant(f):
		case len(f.avoidedBy) == 1 && slices.ContainsFunc(excluded, func(one Setting) bool { return one.controls(f.avoidedBy) }):
		case f.Avoidable:
			worst = avoidableLoss
		default:
			worst = max(worst, unavoidableLoss)
		}
	}
	switch {
	case s.setup.blocked() != "":
		return blockedWrites
	case len(s.setup.Problems) > 0:
		return avoidableLoss
	}
	return worst
}

// decide records the severity that holds for every value of an omitted setting, and the settings that could raise it.
func (s *search) decide() error {
	a := s.answer
	a.severity, a.failOn, a.Unknown = s.severity(), s.FailOn, slices.Clone(s.setup.unknown)
	worst := a.severity
	for _, other := range s.others {
		if worst >= avoidableLoss && other.severity() == unavoidableLoss {
			if err := other.sweepRecommended(); err != nil {
				return err
			}
		}
		a.severity, worst = min(a.severity, other.severity()), max(worst, other.severity())
		if other.answer.Expired {
			s.stop(other.answer.Limit)
		}
	}
	threshold := s.FailOn.threshold()
	if a.severity < threshold && worst >= threshold {
		a.Unknown = append(a.Unknown, s.setup.asked.Names[0])
	}
	if s.setup.minISRMayBeHigher && worst >= threshold {
		minISR := s.Settings[slices.IndexFunc(s.Settings, func(one Setting) bool { return one.Names[0] == kafkaconfig.MinISR })]
		for _, side := range append(s.others, s) {
			a.severity = min(a.severity, side.severity(minISR))
		}
		if a.severity < threshold {
			a.Unknown = collect.AppendNew(a.Unknown, kafkaconfig.MinISR)
		}
	}
	return nil
}
