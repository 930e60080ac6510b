package check

// This file withdraws the pass of a guarantee that no search could have violated.

import (
	"slices"
	"strconv"

	"mc/internal/check/modes"
	"mc/internal/check/verdict"
	"mc/internal/check/widen"
	"mc/internal/report"
	"mc/model"
)

// untestable returns an entry for each guarantee that cannot fail with the constants of a request.
func (q request) untestable(out *report.Outcome) (entries verdict.Ledger) {
	catalog := modes.Of(q.Entry)
	if catalog == nil {
		return nil
	}
	for _, p := range out.Properties {
		g, isGuarantee := catalog.GuaranteeOf(p.Name)
		if isGuarantee && out.Timing != nil && !out.Timing.Takes(q.Entry.Profile(nil).Environment.Write, "") {
			entries = append(entries, verdict.Untestable{Property: p.Name, Witness: "No timing of the script writes a record."})
		} else if g.If != nil && !g.If.Hold(q.numbers()) {
			entry := verdict.Untestable{Property: p.Name}
			if q.Scenario == nil { // A scenario has this sentence among its notes.
				entry.Witness = g.Otherwise
			}
			entries = append(entries, entry)
		}
	}
	return entries
}

// noteUntested warns about each guarantee that keeps its pass although it cannot fail, as a default property does.
func (c *Checker) noteUntested(q request, r *report.Report) {
	catalog, hasOwnNotes := modes.Of(q.Entry), q.Scenario != nil || r.Release != nil
	if catalog == nil || hasOwnNotes || !q.ChoosesProperties() {
		return
	}
	numbers := q.numbers()
	if told, isWidened := r.Widened.(*widen.Told); isWidened {
		raiseToTested(numbers, told)
	}
	for _, p := range r.Outcome.Properties {
		g, _ := catalog.GuaranteeOf(p.Name)
		if p.Verdict == model.Holds && !g.If.Hold(numbers) && !slices.Contains(r.Notes, g.Otherwise) {
			r.Notes = append(r.Notes, g.Otherwise)
		}
	}
}

// raiseToTested raises each number to its highest value in a complete search of a widening.
func raiseToTested(numbers map[string]int, told *widen.Told) {
	for _, run := range told.Runs {
		for _, raised := range run.Raised {
			if run.Whole {
				numbers[raised.Constant] = max(numbers[raised.Constant], raised.To)
			}
		}
	}
}

// numbers returns the numeric constants of a request. Any other value counts as 0.
func (q request) numbers() map[string]int {
	numbers := map[string]int{}
	for name, value := range modes.Values(q.Entry, q.Job.Set) {
		numbers[name], _ = strconv.Atoi(value)
	}
	return numbers
}

// restsOnFirstSearch reports whether the guarantees that the user asks for have passed only with the request's own constants.
// A survey with bugs has searched a patched release, so it supports no pass.
func (q request) restsOnFirstSearch(r *report.Report) bool {
	if r.Release != nil {
		return ListsBugs(r)
	}
	return q.AsksForGuarantees() && !q.widens(r.Outcome, q.passes(r.Outcome))
}
