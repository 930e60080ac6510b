package assess

// This file decides the exit code of an assessment.

import (
	"mc/internal/report/judge"
	"mc/model"
	"slices"
)

// FailOn selects the losses that fail an assessment.
type FailOn string

// The values of [FailOn].
const (
	FailOnLoss          FailOn = "loss"
	FailOnAvoidableLoss FailOn = "avoidable-loss" // includes settings that let no write succeed
	FailOnNone          FailOn = "none"
)

// Judge returns the exit code of an answer. An incomplete answer never passes.
func (a *Answer) Judge(failOn FailOn) judge.Code {
	loss, avoidable := a.Loses()
	fails := failOn == FailOnLoss && loss || failOn == FailOnAvoidableLoss && avoidable
	return judgeSearches(fails, a.Expired || a.Setup.unconfirmed)
}

// Judge returns the exit code of a comparison of releases, which only lists their risks.
func (u *Upgrade) Judge() judge.Code { return judgeSearches(false, u.Expired || u.isUnconfirmed()) }

// isUnconfirmed reports whether the input lacks a setting on which one of the releases depends.
func (u *Upgrade) isUnconfirmed() bool {
	return u.From.unconfirmed || slices.ContainsFunc(u.To, func(s *Setup) bool { return s.unconfirmed })
}

func judgeSearches(fails, isIncomplete bool) judge.Code {
	p := judge.Property{Kind: model.Always, Verdict: model.HoldsWithinBounds}
	if fails {
		p.Verdict = model.Violated
	}
	return judge.Check(judge.Result{Properties: []judge.Property{p}, Limited: isIncomplete}, judge.Options{}).Code
}
