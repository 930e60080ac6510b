package main

// This file writes what the page of known bugs says about releases.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/matrix"
	"mc/model/kafka"
	"mc/model/profile/wording"
	"mc/model/transition"
)

// releaseFacts assigns the rows of the release history and of the matrix to the page's entries.
// The page ends with the rows that no entry took, so it omits none.
type releaseFacts struct {
	columns   []matrix.Column  // every release branch, oldest first
	searches  []matrix.Line    // the rows of the matrix that no entry has taken
	behaviors []kafka.Behavior // the rows of the history that no entry has taken
}

func readReleaseFacts(t *testing.T) *releaseFacts {
	var columns []matrix.Column
	for _, name := range []string{"releases", "branches"} {
		table, err := recordedTable(name)
		if err != nil {
			t.Fatal(err)
		}
		columns = append(columns, table.Columns...)
	}
	slices.SortFunc(columns, func(a, b matrix.Column) int { return strings.Compare(a.Name, b.Name) })
	return &releaseFacts{columns, answered(t, &matrix.Table{Columns: columns}).Rows, slices.Clone(kafka.History)}
}

// unrecordedReleases names the affected releases of the tickets that the release history lacks.
var unrecordedReleases = map[string]string{
	"KIP-98":      "all, if the producer does not enable idempotence.",
	"KAFKA-851":   "0.8.",
	"KAFKA-16121": "all that support migration from ZooKeeper to KRaft.",
	"KAFKA-16540": "none. Kafka does not accept a per-broker `min.insync.replicas` while eligible leader replicas are enabled.",
	"KAFKA-20716": "0.11 and later.",
}

// takeHistory returns list items with the releases that have a bug, and the evidence for them.
func (r *releaseFacts) takeHistory(t *testing.T, f failure) (items []string) {
	spec, history := f.specs[0], transition.DeclaredProfile(kafka.Template).History
	ticket, values := titleTicket(spec), effective(t, spec)
	if releases, ok := unrecordedReleases[ticket]; ok {
		return []string{"Releases: " + releases}
	}
	bug := history.Bug(spec.Refs, func(constant, value string) bool { return values[constant] == value })
	if bug == nil {
		return nil
	}
	belongs := func(b kafka.Behavior) bool {
		cited := slices.ContainsFunc(strings.Split(b.Ref, ", "), func(ref string) bool { return slices.Contains(spec.Refs, ref) })
		return b.Ref == ticket || cited && !b.Unreleased && slices.Contains(bug.Constants, b.Constant)
	}
	r.behaviors = slices.DeleteFunc(r.behaviors, belongs)
	rows := slices.DeleteFunc(slices.Clone(kafka.History), func(b kafka.Behavior) bool { return !belongs(b) })
	parts := slices.CompactFunc(slices.Clone(rows), func(a, b kafka.Behavior) bool { return a.Constant == b.Constant })
	for _, part := range parts {
		label := "Releases:"
		if len(parts) > 1 {
			label = "Releases with `" + wording.Stored("kafka").Setting(part.Constant, part.Value) + "`:"
		}
		sentences := []string{label, history.Bug(spec.Refs, func(constant, _ string) bool { return constant == part.Constant }).Releases}
		var sources []string
		for _, b := range rows {
			if b.Constant == part.Constant {
				sentences, sources = append(sentences, historyNotes(b)...), append(sources, historySource(b))
			}
		}
		items = append(items, strings.Join(sentences, " ")+" Source: "+strings.Join(sources, "; ")+".")
	}
	return items
}

// takeSearches returns list items with what the matrix adds to a bug's history, and the specs of its rows.
func (r *releaseFacts) takeSearches(f failure) (items, specs []string) {
	ticket := titleTicket(f.specs[0])
	r.searches = slices.DeleteFunc(r.searches, func(row matrix.Line) bool {
		if !slices.Contains(f.specNames(), row.Spec) && !(strings.HasPrefix(ticket, "KAFKA-") && slices.Contains(row.Refs, ticket)) {
			return false
		}
		if text := r.describeSearch(row); text != "" {
			items = append(items, fmt.Sprintf("Search of `%s`: %s", row.Spec, text))
		}
		specs = append(specs, row.Spec)
		return true
	})
	return slices.Compact(items), specs
}

// describeSearch gives the answers of a row that has no history. For any other row,
// it names the branches in which the search and the history differ.
func (r *releaseFacts) describeSearch(row matrix.Line) string {
	var clauses []string
	add := func(format, answer string) {
		matches := func(c matrix.Cell) bool { return c.Affected == answer && (row.Releases == "" || c.Discrepancy != "") }
		if branches := branchRanges(r.columns, row.Cells, matches); branches != "" {
			clauses = append(clauses, fmt.Sprintf(format, branches))
		}
	}
	if row.Releases == "" {
		add("affects %s", "yes")
		add("not found in %s", "no")
		add("inconclusive in %s", "unknown")
		add("does not apply to %s", matrix.NotApplicable)
	} else {
		add("unconfirmed in %s", "yes")
		add("also fails in %s", "no")
	}
	if clauses == nil {
		return ""
	}
	return strings.Join(clauses, "; ") + "."
}

// branchRanges names the columns whose cells match, such as "2.0, 2.8 to 3.1".
func branchRanges(columns []matrix.Column, cells []matrix.Cell, matches func(matrix.Cell) bool) string {
	var ranges []string
	for i, cell := range cells {
		switch {
		case !matches(cell):
		case i == 0 || !matches(cells[i-1]):
			ranges = append(ranges, columns[i].Name)
		case i == len(cells)-1 || !matches(cells[i+1]):
			ranges[len(ranges)-1] += " to " + columns[i].Name
		}
	}
	return strings.Join(ranges, ", ")
}

func TestBranchRanges(t *testing.T) {
	columns := []matrix.Column{{Name: "a"}, {Name: "b"}, {Name: "c"}, {Name: "d"}}
	for answers, want := range map[string]string{"nnnn": "", "yyyy": "a to d", "ynyy": "a, c to d", "yyny": "a to b, d", "nynn": "b"} {
		var cells []matrix.Cell
		for _, answer := range answers {
			cells = append(cells, matrix.Cell{Affected: string(answer)})
		}
		if got := branchRanges(columns, cells, func(c matrix.Cell) bool { return c.Affected == "y" }); got != want {
			t.Errorf("%s: got %q, want %q", answers, got, want)
		}
	}
}

// otherSearches returns table rows for the rows of the matrix that belong to no entry.
func (r *releaseFacts) otherSearches() (rows []string) {
	for _, row := range r.searches {
		rows = append(rows, fmt.Sprintf("`%s` | %s | %s", row.Spec, row.Title, strings.TrimSpace(row.Releases+" "+r.describeSearch(row))))
	}
	return slices.Compact(rows)
}

// otherBehaviors returns table rows for the rows of the history that belong to no entry.
func (r *releaseFacts) otherBehaviors() (rows []string) {
	for _, b := range r.behaviors {
		since, until := cmp.Or(b.Since, "0.10.2 or earlier"), cmp.Or(strings.Join(b.Until, ", "), "no release")
		if b.Unreleased {
			since, until = "no release", ""
		}
		clause := wording.Stored("kafka").Does(b.Constant, b.Value)
		behavior := fmt.Sprintf("%s%s (`%s`). %s", strings.ToUpper(clause[:1]), clause[1:], wording.Stored("kafka").Setting(b.Constant, b.Value), b.Only)
		cells := []string{strings.TrimSpace(behavior), b.Ref, cmp.Or(b.Controller, "any"), since, until, historySource(b), strings.Join(historyNotes(b), " ")}
		rows = append(rows, strings.Join(cells, " | "))
	}
	return rows
}

// sourceName matches a commit, or one of Kafka's classes or methods.
var sourceName = regexp.MustCompile(`\b[0-9a-f]{10}\b|\b[A-Z][A-Za-z.]+`)

// historySource formats the evidence for a row of the history.
func historySource(b kafka.Behavior) string {
	return sourceName.ReplaceAllStringFunc(b.Source, func(name string) string {
		if name == "KRaft" || name == "ZooKeeper" {
			return name
		}
		return "`" + name + "`"
	})
}

// historyNotes returns the notes and caveats of a row of the history.
func historyNotes(b kafka.Behavior) (notes []string) {
	if b.Only != "" {
		notes = append(notes, "**mc models this bug only if you set the constant yourself.**")
	}
	if b.Note != "" {
		notes = append(notes, b.Note)
	}
	if b.Unverified != "" {
		notes = append(notes, "**Unverified:** "+b.Unverified)
	}
	return notes
}
