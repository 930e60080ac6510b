package lesson_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/teaching/lesson"
	"mc/model/examples/diehard"
)

const jugs = `name: jugs
place: 1
title: Four gallons
about: Two jugs, and a tap.
scenes:
  - title: By hand
    text: The big jug is filled, and the small one from it.
    run: pour
    until: 2
    predict: {question: What is left in the big jug?, answer: Two gallons., after: 2, sees: "Big = 2"}
exercises:
  - title: Find the four
    kind: schedule
    most: 6
    task: There are to be four gallons in the big jug.
    start: |
      model: die-hard
      steps:
        - do: FillBig
    musts:
      - {claim: never-four, is: violated, hint: The big jug never has four gallons.}
`

const pour = "name: pour\nmodel: die-hard\nsteps:\n  - do: FillBig\n  - do: BigToSmall\n"

func book(t testing.TB, file string) (*lesson.Book, error) {
	t.Helper()
	files := fstest.MapFS{"lessons/jugs.yml": {Data: []byte(file)}, "lessons/pour.yaml": {Data: []byte(pour)}}
	return lesson.Open(&suite.Suite{Models: registry.Models{registry.Of(diehard.Template)}, Specs: suite.Specs{Files: files}})
}

// TestOthersLesson: a suite of any model brings lessons. Every way to what is asked for is
// right; what is not gets the hint of what it lacks.
func TestOthersLesson(t *testing.T) {
	b, err := book(t, jugs)
	if err != nil {
		t.Fatal(err)
	}
	for steps, want := range map[string]string{
		"FillBig BigToSmall EmptySmall BigToSmall FillBig BigToSmall":                  ": correct",
		"FillBig EmptyBig FillBig BigToSmall EmptySmall BigToSmall FillBig BigToSmall": "at most 5 added steps",
		"FillSmall": "Do not change the steps that came with the exercise",
		"FillBig":   "never has four gallons",
		"FillBig FillSmall FillBig FillSmall FillBig FillSmall": "never has four gallons",
	} {
		text := "name: jugs-exercise-1\nmodel: die-hard\nsteps:\n"
		for step := range strings.FieldsSeq(steps) {
			text += "  - do: " + step + "\n"
		}
		spec, err := specfile.Parse("answer.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		g, err := b.Grade(spec)
		if err != nil {
			t.Errorf("%s: %v", steps, err)
			continue
		}
		var told strings.Builder
		if err := g.Text(&told); err != nil || g.Right != (want == ": correct") || !strings.Contains(told.String(), want) {
			t.Errorf("%s: %s, %v; want %q", steps, told.String(), err, want)
		}
	}
}

// TestUnsound: a lesson that is not what it should be is refused, with the place.
func TestUnsound(t *testing.T) {
	for was, now := range map[string]string{
		"title: Four gallons":           "titel: Four gallons",
		"about: Two jugs, and a tap.\n": "",
		"    until: 2":                  "    from: 3\n    until: 2",
		`, sees: "Big = 2"`:             "",
		"most: 6":                       "commands: [juggle]",
		"    most: 6\n":                 "    offers: [FillBig]\n    requires: [FillSmall]\n",
		"kind: schedule":                "kind: poem",
		"    run: pour\n":               "",
		", hint: The big jug never has four gallons.": "",
		"is: violated":      "is: likely",
		"claim: never-four": "optional: true, claim: never-four",
		"    task: There are to be four gallons in the big jug.\n": "",
	} {
		if !strings.Contains(jugs, was) {
			t.Fatalf("the lesson has no %q", was)
		}
		if _, err := book(t, strings.Replace(jugs, was, now, 1)); err == nil || !strings.Contains(err.Error(), "lessons/jugs.yml") {
			t.Errorf("with %q in place of %q: %v", now, was, err)
		}
	}
}

// FuzzOpen: no file makes the reader of lessons panic, and what it takes can be listed.
func FuzzOpen(f *testing.F) {
	f.Add(jugs)
	f.Add("name: a\nscenes: [{}]\n")
	f.Fuzz(func(t *testing.T, file string) {

		b, err := book(t, file)
		if err == nil && len(b.Names()) != 1 {
			t.Errorf("a file is %d lessons", len(b.Names()))
		}
	})
}

// TestComparisonLabelsNameBothRuns checks that a lesson cannot label only one side of a comparison.
func TestComparisonLabelsNameBothRuns(t *testing.T) {
	for _, labels := range []string{`[before]`, `[before, ""]`, `[a, b, c]`} {
		_, err := book(t, strings.Replace(jugs, "    until: 2\n", "    until: 2\n    against: {labels: "+labels+"}\n", 1))
		if err == nil || !strings.Contains(err.Error(), "labels must name both runs") {
			t.Errorf("labels %s: got error %v", labels, err)
		}
	}
}

// TestMilestones checks that only an optional condition may be skipped, and that the coach respects the others.
func TestMilestones(t *testing.T) {
	const start = "name: jugs-exercise-1\nmodel: die-hard\nsteps:\n  - do: FillBig\n"
	const rest = "  - do: BigToSmall\n  - do: EmptySmall\n  - do: BigToSmall\n  - do: FillBig\n  - do: BigToSmall\n"
	for _, c := range []struct{ optional, steps, want string }{
		{"true", rest, ": correct"},
		{"false", rest, "Measure one gallon."},
		{"true", "", "Measure one gallon.\nThe goal is 5 steps away."},
		{"false", "", "mc does not know how far the goal is"},
		{"true", "  - do: EmptyBig\n", "Undo the last step to return to step 1."},
	} {
		milestone := "      - {ask: big = 1, is: reachable, hint: Measure one gallon., optional: " + c.optional + "}\n"
		b, err := book(t, strings.Replace(jugs, "musts:\n", "musts:\n"+milestone, 1))
		if err != nil {
			t.Fatal(err)
		}
		spec, err := specfile.Parse("answer.yaml", []byte(start+c.steps))
		if err != nil {
			t.Fatal(err)
		}
		grade, err := b.Grade(spec)
		if err != nil {
			t.Fatal(err)
		}
		var got strings.Builder
		if err := grade.Text(&got); err != nil || !strings.Contains(got.String(), c.want) {
			t.Errorf("%+v: got %s, %v", c, got.String(), err)
		}
	}
}

// TestOffers checks that the grader and the hints follow the keys offers and requires.
func TestOffers(t *testing.T) {
	const pouring = "FillBig BigToSmall EmptySmall BigToSmall FillBig BigToSmall"
	for _, c := range []struct{ keys, steps, want string }{
		{"offers: [FillBig, BigToSmall, EmptySmall]\n    requires: [EmptySmall]", pouring, ": correct"},
		{"offers: [FillBig, BigToSmall]", pouring, "Step 3 (do EmptySmall) takes the action EmptySmall"},
		{"offers: [FillBig, BigToSmall]", "FillBig", "The goal can no longer be reached"},
		{"requires: [EmptyBig]", pouring, "without the action EmptyBig"},
		{"requires: [EmptyBig]", pouring + " EmptyBig", "without the action EmptyBig"},
		{"offers: [FillBag]", pouring, `unknown name "FillBag", did you mean "FillBig"`},
	} {
		b, err := book(t, strings.Replace(jugs, "most: 6", c.keys, 1))
		if err != nil {
			t.Fatal(err)
		}
		text := "name: jugs-exercise-1\nmodel: die-hard\nsteps:\n  - do: " + strings.ReplaceAll(c.steps, " ", "\n  - do: ")
		spec, err := specfile.Parse("answer.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		var got strings.Builder
		grade, err := b.Grade(spec)
		if err == nil {
			err = grade.Text(&got)
		}
		if !strings.Contains(fmt.Sprint(got.String(), err), c.want) {
			t.Errorf("%+v: got %s, %v", c, got.String(), err)
		}
	}
}
