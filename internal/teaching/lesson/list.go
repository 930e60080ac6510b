package lesson

// This file grades the rows of a class list, and finds the missing answers.

import (
	"cmp"
	"fmt"
	"slices"

	"mc/internal/base/collect"
	"mc/internal/base/english"
)

// listedLinks returns a submission for each link of a list, and one for each row that lacks an answer.
func (b *Book) listedLinks(file, text string, notify func(string)) (all []Submission) {
	rows := readRows(text)
	header := headerRows(rows, isSpreadsheet(file))
	for _, r := range rows[:header] {
		notify(fmt.Sprintf("%s:%d: skipped the title row %.60q", file, r.line, r.label()))
	}
	rows = rows[header:]
	submitted := make([][]Submission, len(rows))
	var fullest []string
	for i, r := range rows {
		submitted[i] = b.submissionsOf(r.source(file), r.links())
		if answered := exercisesOf(submitted[i]); len(answered) > len(fullest) {
			fullest = answered
		}
	}
	for i, r := range rows {
		all = append(all, submitted[i]...)
		if reason := shortfall(submitted[i], fullest); reason != "" {
			all = append(all, Submission{Source: r.source(file), Err: fmt.Errorf("%s (%s:%d)", reason, file, r.line)})
		}
	}
	return all
}

// source returns the label of a row, or else its place.
func (r row) source(file string) string {
	return cmp.Or(r.label(), fmt.Sprintf("%s:%d", file, r.line))
}

// exercisesOf returns the different exercises that some submissions answer.
func exercisesOf(submissions []Submission) (names []string) {
	for _, s := range submissions {
		if s.Err == nil {
			names = collect.AppendNew(names, s.Spec.Name)
		}
	}
	return names
}

// shortfall describes the answers that a row lacks in comparison with the exercises of the fullest row, or returns "".
// A damaged link has its own error, and stands for one answer.
func shortfall(submissions []Submission, fullest []string) string {
	if len(submissions) == 0 {
		return "the row has no link to an exercise"
	}
	answered, damaged := exercisesOf(submissions), 0
	for _, s := range submissions {
		if s.Err != nil {
			damaged++
		}
	}
	if len(answered)+damaged >= len(fullest) {
		return ""
	}
	missing := slices.DeleteFunc(slices.Clone(fullest), func(name string) bool { return slices.Contains(answered, name) })
	return fmt.Sprintf("the row answers %d of %d exercises, and lacks %s", len(answered), len(fullest), english.List(missing, "and"))
}

func (b *Book) submissionsOf(source string, links []string) (all []Submission) {
	for _, link := range links {
		spec, err := b.linkedAnswer(link)
		all = append(all, Submission{source, spec, err})
	}
	return all
}
