package modes_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"mc/internal/base/english"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/invariants/kafka"
	"mc/specs"
)

var update = flag.Bool("update", false, "rewrite the tables of docs/internals/searches.md")

// TestSearchesPage keeps the tables of the page equal to the catalog of the Kafka model.
func TestSearchesPage(t *testing.T) {
	const file = "../../../docs/internals/searches.md"
	old, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	c := modes.Of(registry.Of(*kafka.Template).WithFiles(specs.Files))
	page := string(old)
	for name, table := range map[string]string{
		"limits": limitsTable(c), "further": furtherTable(c), "work": workTable(c),
		"widened": widenedTable(c), "survey": surveyTable(c),
	} {
		start, end := "<!-- "+name+" -->\n", "<!-- end -->"
		before, rest, _ := strings.Cut(page, start)
		_, after, found := strings.Cut(rest, end)
		if !found {
			t.Fatalf("%s has no part between %q and %q", file, start, end)
		}
		page = before + start + table + end + after
	}
	if page == string(old) {
		return
	}
	if !*update {
		t.Fatalf("%s is out of date; run go test ./internal/check/modes -run %s -update", file, t.Name())
	}
	if err := os.WriteFile(file, []byte(page), 0o644); err != nil {
		t.Fatal(err)
	}
}

func limitsTable(c *modes.Catalog) string {
	return header("Key", "States", "Limits") +
		row("`max_states`", english.Number(c.MaxStates), "Any one search") +
		row("`affordable_states`", english.Number(c.AffordableStates), "A search that a theorem can replace, or that follows a failure") +
		row("`few_faults_states`", english.Number(c.FewFaultsStates), "A search with few faults") +
		row("`restricted_states`", english.Number(c.RestrictedStates), "A restricted search") +
		row("`shallow_states`", english.Number(c.ShallowStates), "A search for only a short counterexample") +
		row("`liveness.states`", english.Number(c.Liveness.States), "A smaller search of a liveness check")
}

func furtherTable(c *modes.Catalog) string {
	audiences := map[modes.Audience]string{
		"": "All", modes.ForGuarantees: "Guarantees", modes.ForOthers: "All but the guarantees",
		modes.ForLosses: "Invariants about lost records",
	}
	table := header("Search", "Events", "Properties", "Condition", "Lowered bounds", "Limit on states")
	for _, s := range c.FurtherSearches {
		method, events, limit := "Breadth-first", cmp.Or(codes(s.Events), "All"), english.Number(s.States)
		switch {
		case s.Walks > 0:
			method, limit = english.Number(s.Walks)+" seeded random walks", ""
		case s.Restricted:
			method = "Restricted"
		case s.Raise != nil:
			events = "None"
		}
		if s.Times > 0 {
			events += fmt.Sprintf(", %d times", s.Times)
		}
		table += row(method, events, audiences[s.For], codes(s.If), settings(s.Lower), limit)
	}
	return table
}

func workTable(c *modes.Catalog) string {
	table := header("Condition", "Limit on steps", "Approximate states")
	for _, w := range c.Liveness.Work {
		table += row(cmp.Or(codes(w.If), "Otherwise"), english.Number(w.Steps), english.Number(w.Steps/w.StepsPerState/100_000*100_000))
	}
	return table
}

func widenedTable(c *modes.Catalog) string {
	table := header("Faults", "Repaired under")
	for _, w := range c.Liveness.Widened {
		if w.RepairedBy != nil {
			table += row(codes(w.Bounds), codes(w.RepairedBy))
		}
	}
	return table
}

func surveyTable(c *modes.Catalog) string {
	table := header("Faults", "Sizes", "Other settings", "Only for releases with")
	for _, s := range c.Survey.Searches {
		table += row(settings(s.Faults), settings(s.Sizes), settings(s.Set), settings(s.Requires))
	}
	return table
}

func header(titles ...string) string {
	return row(titles...) + strings.Repeat("|---", len(titles)) + "|\n"
}

func row(cells ...string) string { return "| " + strings.Join(cells, " | ") + " |\n" }

// codes returns the names as a list of code spans.
func codes(names []string) string {
	if len(names) == 0 {
		return ""
	}
	return "`" + strings.Join(names, "`, `") + "`"
}

func settings[V any](values map[string]V) string {
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(values)) {
		pairs = append(pairs, fmt.Sprintf("%s=%v", name, values[name]))
	}
	return codes(pairs)
}
