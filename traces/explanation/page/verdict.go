package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/model"
)

// Verdict is the spelling of a verdict in a row or a table.
type Verdict string

// The verdicts.
const (
	Holds          Verdict = "holds"
	HoldsInBounds  Verdict = "holds within bounds"
	Proved         Verdict = "proved"
	ProvedInBounds Verdict = "proved within bounds"
	NotProved      Verdict = "not proved"
	Fails          Verdict = "FAILS"
	Reached        Verdict = "reached"
	Unreachable    Verdict = "unreachable"
	Vacuous        Verdict = "vacuous"
	NotSeen        Verdict = "not seen" // in one trace, or in a sample
	Incomplete     Verdict = "incomplete"
	NotChecked     Verdict = "not checked"
	OK             Verdict = "ok" // a spec or a control has the expected result
)

var spellings = map[model.Verdict]Verdict{model.Holds: Holds, model.HoldsWithinBounds: HoldsInBounds,
	model.Violated: Fails, model.Reached: Reached, model.Unreachable: Unreachable, model.Vacuous: Vacuous}

// Of returns the spelling of the verdict of a search.
func Of(v model.Verdict) Verdict { return cmp.Or(spellings[v], Incomplete) }

// Color returns the color of a verdict on a terminal.
func (v Verdict) Color() term.Color {
	switch v {
	case "":
		return term.Bold
	case Holds, Proved, Reached, OK:
		return term.BoldGreen
	case Fails, Unreachable:
		return term.BoldRed
	}
	return term.BoldAmber
}

// Row is the verdict on a property, a control, a cause or a spec.
type Row struct {
	Verdict Verdict
	Length  string // of the trace, such as "9 steps"
	Text    string
	Below   []string // paragraphs with details

	Noun      string // what [Count] counts the row as; empty if it does not count
	Notable   bool   // a suite prints the row too
	Unwrapped bool
}

// Label returns the verdict with the length of its trace.
func (r Row) Label() string {
	if r.Length == "" {
		return string(r.Verdict)
	}
	return string(r.Verdict) + " (" + r.Length + ")"
}

// Nouns that [Count] counts apart from the others.
const (
	Goal     = "goal"
	Deadlock = "deadlock check"
)

// Count summarizes rows as an answer, such as "1 of 3 invariants violated, no deadlock".
func Count(rows []Row) string {
	groups := map[string][]Row{}
	for _, r := range rows {
		if r.Noun == Goal || r.Noun == Deadlock {
			groups[r.Noun] = append(groups[r.Noun], r)
		} else if r.Noun != "" {
			groups[""] = append(groups[""], r)
		}
	}
	parts := slices.Concat(count(groups[""]), count(groups[Goal]))
	for _, r := range groups[Deadlock] {
		if r.Verdict == Fails {
			parts = slices.Insert(parts, 0, "deadlock found")
		} else if text := noDeadlock[r.Verdict]; text != "" {
			parts = append(parts, text)
		}
	}
	return strings.Join(parts, ", ")
}

var noDeadlock = map[Verdict]string{Holds: "no deadlock", HoldsInBounds: "no deadlock within bounds", NotSeen: "no deadlock seen"}

// count returns a clause for the violations among rows, or else one for each verdict.
func count(rows []Row) (clauses []string) {
	numbers, noun := map[Verdict]int{}, ""
	for _, r := range rows {
		numbers[r.Verdict]++
		if noun = cmp.Or(noun, r.Noun); noun != r.Noun {
			noun = "property"
		}
	}
	total := " of " + english.Count(len(rows), noun)
	if stem, found := strings.CutSuffix(total, "ys"); found {
		total = stem + "ies"
	}
	if n := numbers[Fails]; n > 0 {
		return []string{fmt.Sprint(n, total, " violated")}
	}
	for _, v := range []Verdict{Holds, HoldsInBounds, Proved, ProvedInBounds, Reached, Unreachable, Vacuous, NotSeen} {
		switch n := numbers[v]; {
		case n == 0:
		case v == NotSeen && noun != Goal:
			clauses = append(clauses, "no violation seen")
		case n > 1 && (v == Holds || v == HoldsInBounds):
			clauses, total = append(clauses, fmt.Sprintf("%d%s hold%s", n, total, v[len(Holds):])), ""
		default:
			clauses, total = append(clauses, fmt.Sprintf("%d%s %s", n, total, v)), ""
		}
	}
	return clauses
}
