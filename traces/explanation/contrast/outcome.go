package contrast

// This file summarizes the logs of one run.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
	"mc/model/view/notes"
	"mc/traces"
)

// Appends returns clauses on the records that the replicas gain between two states.
func Appends(before, after model.View) []string {
	return byReplicas(after, "appends", "append", func(l model.Lane) string { return appended(view.Lane(before, l.Name), l) })
}

// NoEffect describes steps that change no log and no role.
const NoEffect = "no log changes"

// NetEffect describes the changes of the roles and the logs between two states of a run.
func NetEffect(n notes.Notes, before, after model.View) string {
	e := newRun(n, before).advance(after)
	return cmp.Or(strings.Join(slices.Concat(e.all, Appends(before, after)), "; "), NoEffect)
}

// byReplicas returns a clause for each group of replicas for which records returns the same text, except "".
func byReplicas(v model.View, singular, plural string, records func(model.Lane) string) (clauses []string) {
	groups := map[string][]string{}
	for _, lane := range v.Lanes {
		if text := records(lane); text != "" && lane.Log != nil {
			if groups[text] = append(groups[text], lane.Name); len(groups[text]) == 1 {
				clauses = append(clauses, text)
			}
		}
	}
	for i, text := range clauses {
		verb := singular
		if len(groups[text]) > 1 {
			verb = plural
		}
		clauses[i] = view.List(groups[text]) + " " + verb + " " + text
	}
	return clauses
}

// Outcome describes the logs at the end of f. It returns "" if f has no records.
func Outcome(f *traces.File) string {
	last, written, kept := f.Last().View, []string(nil), map[string]bool{}
	for i := range f.States() {
		for _, lane := range f.Frame(i).View.Lanes {
			next := view.Log(view.Lane(f.Frame(min(i+1, len(f.Steps))).View, lane.Name))
			for offset, cell := range view.Log(lane).Cells {
				name := view.Name(cell.Text)
				if _, seen := kept[name]; !seen && cell.Text != "" {
					written = append(written, name)
				}
				kept[name] = kept[name] || i == len(f.Steps) || view.Deleted(next, offset) // Retention is no loss.
			}
		}
	}
	if written == nil {
		return ""
	}
	clauses := byReplicas(last, "has", "have", func(l model.Lane) string {
		start, records := 0, onlyIn(l, model.Lane{})
		for view.Deleted(view.Log(l), start) {
			start++
		}
		if start > 0 {
			return fmt.Sprint(cmp.Or(records, "an empty local log"), " from offset ", start)
		}
		return cmp.Or(records, "no record")
	})
	if gone := slices.DeleteFunc(written, func(name string) bool { return kept[name] }); len(gone) > 0 {
		clauses = slices.Insert(clauses, 0, "no replica keeps "+view.RecordList(gone))
	}
	if offset := divergence(last); offset >= 0 {
		clauses = slices.Insert(clauses, 0, fmt.Sprint("the logs diverge at offset ", offset))
	}
	return "Outcome: " + strings.Join(clauses, "; ") + "."
}

// divergence returns the first offset at which two replicas have different records, or -1.
func divergence(v model.View) int {
	first, seen := -1, map[int]model.Cell{}
	for _, lane := range v.Lanes {
		for offset, cell := range view.Log(lane).Cells {
			if other := seen[offset]; other.Text == "" {
				seen[offset] = cell
			} else if cell.Text != "" && cell != other && (first < 0 || offset < first) {
				first = offset
			}
		}
	}
	return first
}
