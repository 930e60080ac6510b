package tell

import (
	"bytes"
	"strings"
	"testing"

	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/internal/toy"
)

func TestLessonSaysWhereTheTwoPart(t *testing.T) {
	c := lossComparison(t)
	for _, want := range []string{"Version hw-truncation loses committed record m0. With the same faults, version kip-101 keeps it.",
		"Step 6 under version hw-truncation: b2 comes back and cuts", "Step 6 under version kip-101: b2 comes back and asks the leader"} {
		if !strings.Contains(ComparisonSummary(c), want) {
			t.Errorf("the lesson does not say %q:\n%s", want, ComparisonSummary(c))
		}
	}
	var out bytes.Buffer
	if err := Comparison(&out, c, Options{Unicode: true}); err != nil {
		t.Fatal(err)
	}
	toy.Golden(t, "comparison.txt", out.Bytes())
}

func TestLessonOfTheSameRules(t *testing.T) {
	m, f := lossFile(t)
	c, err := traces.Compare(m, f, m, [2]string{"one", "two"})
	if err != nil {
		t.Fatal(err)
	}
	if lesson := ComparisonSummary(c); !strings.Contains(lesson, "Every step has the same effect") {
		t.Errorf("got %s", lesson)
	}
}

func TestLessonNamesTheStepsLeftOut(t *testing.T) {
	m, f := lossFile(t)
	oneKill := toy.Loss
	oneKill.Kills = 1
	c, err := traces.Compare(m, f, toy.Model(oneKill), [2]string{"2 kills", "1 kill"})
	if err != nil {
		t.Fatal(err)
	}
	if lesson := ComparisonSummary(c); !strings.Contains(lesson, "The replay skips steps 5 and 6, which are not enabled") {
		t.Errorf("the lesson does not name the steps left out: %s", lesson)
	}
	if answer := explanation.Compare(c).Answer; !strings.Contains(answer, "under 1 kill is inconclusive") {
		t.Errorf("the answer ignores the skipped steps: %s", answer)
	}
}

func TestLessonTellsStepsInBetween(t *testing.T) {
	c := lossComparison(t)
	c.Pairs[6].Extra = []traces.Event{{Title: "b2 asks", Words: "b2 asks where its epoch ended"}}
	if lesson := ComparisonSummary(c); !strings.Contains(lesson, "an extra step comes first: b2 asks where its epoch ended.") {
		t.Errorf("the lesson passes over the step in between: %s", lesson)
	}
}

func TestFactor(t *testing.T) {
	for _, c := range [][5]string{
		{"A. B. C.", "A. B. D.", "A. B.", "C.", "D."},
		{"A.", "A. B.", "A.", "", "B."},
		{"A.", "A.", "A.", "", ""},
		{"A. C.", "B. C.", "", "A. C.", "B. C."},
		{"A. B. It stays.", "A. B. C.", "A.", "B. It stays.", "B. C."},
		{"Since 3.7, A.", "Since 3.9, A.", "", "Since 3.7, A.", "Since 3.9, A."},
		{"", "A.", "", "", "A."},
	} {
		if shared, a, b := explanation.Factor(c[0], c[1]); [3]string{shared, a, b} != [3]string(c[2:]) {
			t.Errorf("Factor(%q, %q) = %q, %q, %q; want %q", c[0], c[1], shared, a, b, c[2:])
		}
	}
}
