package check

// This file describes the searches that a plan has run.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/check/verdict"
	"mc/internal/report"
	"mc/model"
)

const restrictedCaveat = "A restricted search found a counterexample, which may not be the shortest."

// caveat returns the sentence that says why a counterexample of the search may not be the shortest, or "".
func (s search) caveat() string {
	switch {
	case s.method == restricted:
		return restrictedCaveat
	case s.hasFewFaults(), s.concludes == smallerVerdict:
		return "A search with few faults and records found a counterexample, which may not be the shortest."
	}
	return ""
}

// describe returns a sentence about a search that has just run as a job.
func (p *Plan) describe(s search, job registry.Job, out *report.Outcome) string {
	name, o := searchName(s.method == restricted), job.Options
	switch {
	case out.Coarse:
		name = "A search of the coarse model"
	case job.Method == registry.Coarse:
		name = "A search with the state reductions that the predicates allow"
	case o.Search != "":
		name = "A " + o.Search + " search"
	}
	if s.method == coarseFirst && len(o.Check) < len(s.violable()) {
		name += " for " + english.List(o.Check, "and")
	}
	if len(s.bounds) > 0 {
		name += " with " + verdict.Assignments(s.bounds)
	}
	result := "found no violation"
	switch decides := s.concludes == anyVerdict || s.concludes == smallerVerdict; {
	case out.Verdict == model.Holds && decides:
		result = "showed that the properties hold"
	case job.Method == registry.Coarse && p.doubts.Suspected != nil:
		result = "could not rule out a violation of " + english.List(p.doubts.Suspected, "and")
	case job.Method == registry.Coarse && p.FailedAudit():
		result = "failed its audit"
	}
	return describeResult(name, out, result)
}

func searchName(isRestricted bool) string {
	if isRestricted {
		return "A restricted search"
	}
	return "A breadth-first search"
}

// describeResult completes the sentence about a search. result describes one that has neither a violation nor a limit.
func describeResult(name string, out *report.Outcome, result string) string {
	var violated []string
	for _, property := range out.Properties {
		if property.Verdict == model.Violated {
			violated = append(violated, property.Name)
		}
	}
	switch {
	case violated != nil:
		result = "found a violation of " + strings.Join(violated, " and ")
	case out.Cut.By(explorer.Interrupted):
		result = "was interrupted"
	case suite.RanOutOfResources(out):
		result = "ran out of time or memory"
	case len(out.Cut.Reasons) > 0:
		result = "stopped at " + out.Cut.Reasons[0].String()
	}
	return fmt.Sprintf("%s %s (%s).", name, result, english.Quantity(int64(out.States.Distinct), "state"))
}

// Caveats returns the distinct caveats of the counterexamples to some properties.
func Caveats(properties []report.Property) (sentences []string) {
	for _, p := range properties {
		if p.Caveat != "" && !slices.Contains(sentences, p.Caveat) {
			sentences = append(sentences, p.Caveat)
		}
	}
	return sentences
}

// keysOf returns some constants in the order of their names.
func keysOf[V int | string](constants map[string]V) (keys []report.Key) {
	for _, name := range slices.Sorted(maps.Keys(constants)) {
		keys = append(keys, report.Key{Name: name, Value: fmt.Sprint(constants[name])})
	}
	return keys
}
