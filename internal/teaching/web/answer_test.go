package web_test

import (
	"slices"
	"strings"
	"testing"

	"mc/internal/teaching/coach"
	"mc/internal/teaching/lesson"
	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
)

const lastReplicaLoss = "fence: b2; fence: b3; power-failure: b1; restart: b1; learn: b1"

// typed returns the answer file with steps that are separated by semicolons.
func (x *exercise) typed(steps string) string {
	return x.Start + "  - " + strings.ReplaceAll(steps, "; ", "\n  - ") + "\n"
}

func TestLongAnswerHasReachedTheGoal(t *testing.T) {
	testtier.Long(t)
	const want = "Your answer reaches the goal with 7 added steps, but the exercise allows at most 6 added steps."
	x := exerciseOf(t, "kip-966", 1)
	for steps, back := range map[string]int{
		"respond: b2; respond: b3; " + lastReplicaLoss: 8,
		lastReplicaLoss + "; unfence: b2; unfence: b3": 13,
	} {
		advice := request[coach.Advice](t, web.Question{Op: "coach", Text: x.typed(steps)})
		if advice.Text != want || advice.Back == nil || *advice.Back != back {
			t.Errorf("%s: got %+v, want %q and a return to step %d", steps, advice, want, back)
		}
		if got := grade(t, x.typed(steps)); got.Right || strings.Count(strings.Join(got.Says, " "), want) != 1 {
			t.Errorf("%s: got the grade %+v", steps, got)
		}
	}
}

func TestBriefGrades(t *testing.T) {
	testtier.Long(t)
	x := exerciseOf(t, "kip-966", 1)
	for steps, omitted := range map[string]string{lastReplicaLoss: "Cause (step 11)", "power-failure: b1; restart: b1": "Undo the last"} {
		full := grade(t, x.typed(steps))
		brief := request[lesson.Grade](t, web.Question{Op: web.AskGrade, Text: x.typed(steps), Brief: true})
		mentions := func(g lesson.Grade) bool { return strings.Contains(strings.Join(g.Says, " "), omitted) }
		if brief.Right != full.Right || mentions(brief) || !mentions(full) {
			t.Errorf("only the full grade must say %q: got %+v and %+v", omitted, full, brief)
		}
	}
}

func TestGradesDescribeRecordsAndBrokers(t *testing.T) {
	testtier.Long(t)
	unfinished := exerciseOf(t, "kip-966", 1).typed(strings.TrimSuffix(lastReplicaLoss, "; learn: b1"))
	unsafe := strings.Replace(exerciseOf(t, "kip-966", 2).Start, "min_insync_replicas: 2", "min_insync_replicas: 1", 1)
	for text, want := range map[string]string{unfinished: "The broker with the empty log must lead.", unsafe: "No broker still has"} {
		if got := strings.Join(grade(t, text).Says, " "); !strings.Contains(got, want) || strings.Contains(got, "has the result") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestFilmOfTypedAnswer(t *testing.T) {
	testtier.Long(t)
	x := exerciseOf(t, "kip-966", 1)
	got := request[pageFilm](t, web.Question{Op: "answer", Text: x.typed("respond: [b2, b3]")}).Steps
	if want := slices.Concat(x.Film.Steps, []string{"Respond b2", "Respond b3"}); !slices.Equal(got, want) {
		t.Errorf("got the steps %q, want %q", got, want)
	}
	for _, q := range []web.Question{
		{Op: "answer", Text: x.typed("restart: b1")},
		{Op: "answer", Text: x.Start, Lesson: "kip-101-exercise-2"},
		{Op: "coach", Text: x.Start, Lesson: "kip-101-exercise-2"},
		{Op: web.AskGrade, Text: x.Start, Lesson: "kip-101-exercise-2"},
	} {
		if _, err := kafkaEngine().Answer(t.Context(), q, func(web.Progress) {}); err == nil {
			t.Errorf("%+v is accepted", q)
		}
	}
}
