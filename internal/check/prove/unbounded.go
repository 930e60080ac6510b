package prove

// This file reports the attempts to prove the obligations without bounds.

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/prover/proof"
	"mc/internal/report/document"
	"mc/internal/report/judge"
)

// maxNamedCells limits the open obligations that a sentence names.
const maxNamedCells = 8

func (q Request) unboundedOptions() proof.UnboundedOptions {
	if q.ExplicitBounds {
		return proof.UnboundedOptions{Stages: proof.OnlyBounded}
	}
	o := proof.UnboundedOptions{Stages: proof.BothStages, Any: q.Any}
	if q.Scripts != nil {
		o.Export = q.Scripts.add
	}
	return o
}

func cellOf(c proof.Cell) document.ProofCell {
	return document.ProofCell{Obligation: obligations[c.Obligation], Action: c.Action, Formula: c.Formula}
}

// describeAttempt returns nil if the attempt did not take place.
func (r *Report) describeAttempt(u *proof.Unbounded) *document.Attempt {
	if u == nil {
		return nil
	}
	a := &document.Attempt{Proved: u.Proved(), Assumptions: u.Assumptions, Fixed: u.Fixed, Members: map[string]string{}, Queries: u.Queries}
	for _, c := range u.Open {
		a.Open = append(a.Open, cellOf(c))
	}
	for _, c := range u.Arbitrary {
		switch {
		case c.IsSet:
			a.Sets = append(a.Sets, c.Name)
		case c.In != "":
			a.Members[c.Name] = c.In
		default:
			a.Integers = append(a.Integers, c.Name)
		}
	}
	if u.Stopped != nil {
		a.Stopped, r.interrupted = u.Stopped.Error(), r.interrupted || errors.Is(u.Stopped, errInterrupted)
	}
	r.atLimit, r.searched = r.atLimit || errors.As(u.Stopped, new(limitError)), max(r.searched, u.Searched)
	return a
}

func succeeded(a *document.Attempt) bool { return a != nil && a.Proved }

// isUnbounded reports whether the result rests on a proof without bounds.
func (r *Report) isUnbounded() bool { return succeeded(r.Any) || succeeded(r.Unbounded) }

// lacksAny reports whether arbitrary constants were asked for, and the result does not cover them.
func (r *Report) lacksAny() bool { return len(r.request.Any) > 0 && !succeeded(r.Any) }

func (r *Report) fixedConstants() judge.Omission {
	names := english.List(r.request.Any, "and")
	m := judge.Omission{Kind: judge.FixedConstant, Text: "proved only for the configured " + names}
	if r.request.ExplicitBounds { // The user's bounds rule out the proof for other values.
		m.Scope = judge.UnlessStrict
	} else {
		m.Separate, m.Accept = true, "Nothing is proved for other values of "+names+". "+judge.AcceptFixedConstants
	}
	return m
}

// generality continues a sentence about the executions that a proof covers.
func (r *Report) generality() (text string) {
	if r.isUnbounded() {
		text = ", with no bound on integers or sequences"
		if names := r.replacedSets(); names != nil {
			text += " other than the configuration's replacement of " + english.List(names, "and")
		}
	}
	if !succeeded(r.Any) {
		return text
	}
	var constants []string
	for _, name := range r.Any.Sets {
		constants = append(constants, "any nonempty finite set "+name+" of new model values")
	}
	for _, name := range r.Any.Integers {
		constants = append(constants, "any integer "+name)
	}
	for _, name := range slices.Sorted(maps.Keys(r.Any.Members)) {
		constants = append(constants, "any "+name+` \in `+r.Any.Members[name])
	}
	text += ", for " + english.List(constants, "and")
	conditions := r.Any.Assumptions
	if len(r.Any.Sets) > 1 {
		conditions = append([]string{"the sets are disjoint"}, conditions...)
	}
	if len(conditions) > 0 {
		text += ", provided that " + english.List(conditions, "and")
	}
	var fixed []string
	for _, name := range r.Any.Fixed {
		fixed = append(fixed, name+" stays "+strings.TrimSpace(strings.TrimPrefix(r.Constants[name], "<-")))
	}
	if len(fixed) > 0 {
		text += ", where " + english.List(fixed, "and")
	}
	return text
}

// claimOf states an obligation.
func claimOf(c document.ProofCell) string {
	switch {
	case c.Formula == "":
		return cmp.Or(c.Action, "the initial predicate") + " has no evaluation error and stores no infinite set"
	case c.Obligation == document.Initiation:
		return c.Formula + " holds initially"
	case c.Obligation == document.Consecution:
		return c.Action + " preserves " + c.Formula
	case c.Obligation == document.Implication:
		return "the lemmas imply " + c.Formula
	}
	return c.Formula + " always has a value"
}

// shortfalls says why the attempts did not succeed.
func (r *Report) shortfalls() (sentences []string) {
	add := func(a *document.Attempt, subject string) {
		if a == nil {
			return
		}
		var claims []string
		for _, c := range a.Open {
			claims = append(claims, claimOf(c))
		}
		if len(claims) > 0 {
			sentences = append(sentences, fmt.Sprintf("%s leaves %s open, which may be true or false: %s.", subject, english.Count(len(a.Open), "obligation"), strings.Join(english.Abridge(claims, maxNamedCells), "; ")))
		}
		if a.Stopped != "" && a.Stopped != r.Stopped {
			sentences = append(sentences, subject+" stopped: "+firstLine(a.Stopped)+".")
		}
	}
	add(r.Any, "The proof for any "+english.List(r.request.Any, "and"))
	add(r.Unbounded, "The proof without bounds")
	if r.searched > 1 {
		sentences = append(sentences, fmt.Sprintf("A search found no counterexample with bounds %d times as large, and went no further.", r.searched))
	} else if r.searched == 1 {
		sentences = append(sentences, "A search for a counterexample with larger bounds did not finish.")
	}
	return sentences
}
