package check

// This file describes the searches that a plan has run.

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/explorer"
	"mc/internal/core"
	"mc/internal/wording"
	"mc/model"
	"mc/report"
)

// caveat returns the sentence that says why a counterexample of the search may not be the shortest, or "".
func (s search) caveat() string {
	switch {
	case s.method == restricted:
		return "A restricted search found a counterexample, which may not be the shortest."
	case s.hasFewFaults():
		return "A search with few faults and records found a counterexample, which may not be the shortest."
	}
	return ""
}

// describe returns a sentence about a search that has run. order is the value of its option Search.
func (p *Plan) describe(s search, order string, out *report.Outcome) string {
	name := "A breadth-first search"
	switch {
	case order == core.CoarseSearch:
		name = "A search of the coarse model"
	case s.method == restricted:
		name = "A restricted search"
	case order != "":
		name = "A " + order + " search"
	}
	bounds := map[string]int{}
	for _, parameter := range s.of.Scenario.Catalog.Parameters {
		if p.fallback != nil && parameter.Fallback > 0 {
			bounds[parameter.Constant] = s.of.Scenario.Values[parameter.Name]
		}
	}
	if maps.Copy(bounds, s.bounds); len(bounds) > 0 {
		name += " with " + assignments(bounds)
	}

	var violated []string
	for _, property := range out.Properties {
		if property.Verdict == model.Violated {
			violated = append(violated, property.Name)
		}
	}
	result := "found no violation"
	switch {
	case violated != nil:
		result = "found a violation of " + strings.Join(violated, " and ")
	case out.Cut.By(explorer.Interrupted):
		result = "was interrupted"
	case ranOutOfResources(out):
		result = "ran out of time or memory"
	case len(out.Cut.Reasons) > 0:
		result = "stopped at " + out.Cut.Reasons[0].String()
	case out.Verdict == model.Holds && s.concludes == anyVerdict:
		result = "showed that the properties hold"
	case order == core.CoarseSearch && out.Verdict != model.Holds:
		result = "could not rule out a violation"
	}
	return fmt.Sprintf("%s %s (%s).", name, result, wording.Quantity(int64(out.States.Distinct), "state"))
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

func keysOf(bounds map[string]int) (keys []report.Key) {
	for _, name := range slices.Sorted(maps.Keys(bounds)) {
		keys = append(keys, report.Key{Name: name, Value: strconv.Itoa(bounds[name])})
	}
	return keys
}

func assignments(bounds map[string]int) string {
	var list []string
	for _, key := range keysOf(bounds) {
		list = append(list, key.Name+"="+key.Value)
	}
	return strings.Join(list, ", ")
}
