package main

// This file tests that an answer cannot evade a restriction of its exercise.

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mc/internal/check/specfile"
	"mc/internal/teaching/lesson"
	"mc/internal/test/testtier"
)

// forbiddenFaults has, for each bound on faults in an exercise with steps, steps that exceed only that bound.
// They follow a correct answer, whose leader has just lost the record.
var forbiddenFaults = map[string]map[string]string{
	"kip-101-exercise-2": {
		"process_crashes": "kill b1", "power_failures": "power-failure b1", "session_expirations": "fence b1",
		"admin_unclean_elections": "elect-unclean", "disk_replacements": "replace-disk b1", "unclean_elections": "",
	},
	"kip-320-exercise-1": {"process_crashes": "kill b3", "power_failures": "power-failure b3", "session_expirations": "fence b3"},
	"kip-903-exercise-2": {"process_crashes": "kill b2", "planned_elections": "elect b2", "admin_unclean_elections": "elect-unclean", "unclean_elections": ""},
	"kip-966-exercise-1": {"process_crashes": "kill b2", "power_failures": "power-failure b2", "disk_replacements": "replace-disk b2"},
}

// forbiddenSolutions reach the goal in time, but only with one forbidden fault.
var forbiddenSolutions = []struct{ exercise, bound, steps string }{
	{"kip-903-exercise-2", "admin_unclean_elections", "learn b1; fence b1; unfence b2; elect-unclean; learn b2"},
	{"kip-903-exercise-2", "unclean_elections", "learn b1; fence b1; unfence b2; learn b2"},
	{"kip-966-exercise-1", "disk_replacements", "fence b2; fence b3; power-failure b1; replace-disk b1; restart b1; learn b1"},
}

func gradeText(t *testing.T, book *lesson.Book, text string) lesson.Grade {
	t.Helper()
	spec, err := specfile.Parse("answer.yaml", []byte(text))
	return book.GradeAll(t.Context(), []lesson.Submission{{Spec: spec, Err: err}})[0]
}

// withoutConstant removes a constant from an exercise file.
func withoutConstant(text, name string) string {
	return regexp.MustCompile(`\b`+name+`: [\w-]+,|,\s+`+name+`: [\w-]+|(?m)^`+name+`: .*\n`).ReplaceAllString(text, "")
}

// otherValue returns a value that differs from the given one, or "" if the test knows none.
func otherValue(value string) string {
	if n, err := strconv.Atoi(value); err == nil {
		return strconv.Itoa(n + 1)
	}
	return map[string]string{"on": "off", "off": "on", "after": "before"}[value]
}

func TestAnswersObeyEveryRestriction(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	book := lessons(t)
	for _, l := range book.Lessons {
		for n, e := range l.Exercises {
			name, start := l.ExerciseName(n+1), l.File(n+1, 0)
			right := answers[slices.IndexFunc(answers, func(a answer) bool { return a.exercise == name && a.says == "" })]
			spec, err := specfile.Parse("start.yaml", []byte(start))
			if err != nil {
				t.Fatal(err)
			}
			wantIncorrect := func(constant, text string) {
				t.Helper()
				if g := gradeText(t, book, text); g.Right || !strings.Contains(strings.Join(g.Says, " ")+g.Error, constant) && e.Most == 0 {
					t.Errorf("%s, %s: got %+v for\n%s", name, constant, g, text[strings.Index(text, "\nname:"):])
				}
			}
			for constant, value := range spec.Set {
				if strings.Contains(right.set, constant+"=") {
					continue
				}
				if other := otherValue(value); other != "" && (e.Kind != lesson.Setting || e.Most == len(strings.Fields(right.set))) {
					changed := right
					changed.set += " " + constant + "=" + other
					wantIncorrect(constant, changed.text(start))
				}
				steps, isBound := forbiddenFaults[name][constant]
				omitted := withoutConstant(right.text(start), constant)
				if !isBound && !slices.Contains(e.Added, constant) {
					wantIncorrect(constant, omitted)
					continue
				}
				if g := gradeText(t, book, omitted); !g.Right {
					t.Errorf("%s: an answer that obeys the omitted %s has the grade %+v", name, constant, g)
				}
				if steps != "" {
					if g := gradeText(t, book, omitted+"  - "+steps+"\n"); g.Right || !strings.Contains(strings.Join(g.Says, " "), "impossible") {
						t.Errorf("%s: %q without %s has the grade %+v", name, steps, constant, g)
					}
				}
			}
		}
	}
}

func TestForbiddenSolutionsAreIncorrect(t *testing.T) {
	testtier.Long(t)
	book := lessons(t)
	for _, c := range forbiddenSolutions {
		l, n, err := book.Exercise(c.exercise)
		if err != nil {
			t.Fatal(err)
		}
		changed := answer{steps: c.steps, set: c.bound + "=1"}
		text := changed.text(l.File(n, 0))
		for _, text := range []string{text, withoutConstant(text, c.bound)} {
			spec, err := specfile.Parse("answer.yaml", []byte(text))
			if err != nil {
				t.Fatal(err)
			}
			if g, err := book.Grade(spec); err != nil || g.Right || !strings.Contains(strings.Join(g.Says, " "), c.bound+"=0") {
				t.Errorf("%+v: got %+v, %v", c, g, err)
			}
		}
	}
}

// TestEquivalentAnswers changes a correct answer in ways that keep its meaning.
func TestEquivalentAnswers(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	const loss = "fence b2; fence b3; power-failure b1; restart b1; learn b1"
	book := lessons(t)
	for _, c := range []struct {
		answer
		old, new string
	}{
		{answer{exercise: "kip-966-exercise-2"}, "min_insync_replicas: 2", "min.insync.replicas: 3"},
		{answer{exercise: "kip-966-exercise-2", set: "flush.messages=1"}, "replicas: 3", "replicas: 03"},
		{answer{exercise: "kip-966-exercise-2", set: "fsync_each_write=true strict_min_isr_hw=on"}, "caught_up: off", "caught_up: false"},
		{answer{exercise: "kip-966-exercise-2", set: "fsync_each_write=on"}, "states: 3000000", "states: 10"},
		{answer{exercise: "kip-966-exercise-1", steps: loss}, "min_insync_replicas: 2", "min.insync.replicas: 2"},
		{answer{exercise: "kip-966-exercise-1", steps: loss, set: "unclean.leader.election.enable=false"}, "generation:", "release:"},
		{answer{exercise: "kip-966-exercise-1", steps: loss, set: "session_expirations=5 records=2"}, "", ""},
		{answer{exercise: "kip-966-exercise-1", steps: "ack; look; " + loss}, "", ""},
		{answer{exercise: "kip-966-exercise-1", steps: "read b1; " + loss}, "", ""},
		{answer{exercise: "kip-966-exercise-1", steps: "flush b2; " + loss}, "", ""},
		{answer{exercise: "kip-966-exercise-1", steps: "shut-down b2; fence b3; power-failure b1; restart b1; learn b1"}, "", ""},
		{answer{exercise: "kip-101-exercise-1", numbers: "3 2 3 2", steps: "checkpoint b1"}, "fence: on", "fence: yes"},
	} {
		l, n, err := book.Exercise(c.exercise)
		if err != nil {
			t.Fatal(err)
		}
		text := c.text(l.File(n, 0))
		if g := gradeText(t, book, strings.Replace(text, c.old, c.new, 1)); !g.Right || !strings.Contains(text, c.old) {
			t.Errorf("%+v has the grade %+v", c, g)
		}
	}
}
