package specfile

import (
	"strings"
	"testing"

	"mc/internal/base/english"
	"mc/model"
	"mc/traces/explanation/page"
)

func TestExpectationTakesEveryLabel(t *testing.T) {
	for _, v := range model.Expectable() {
		labels := map[string]int{string(v): 0, string(page.Of(v)): 0}
		if v.HasTrace() {
			labels[string(v)+":10"] = 10
			for _, steps := range []int{0, 1, 9, 12345} {
				labels[page.Row{Verdict: page.Of(v), Length: english.Count(steps, "step")}.Label()] = steps + 1
			}
		}
		for label, states := range labels {
			for _, text := range []string{label, strings.ToLower(label), strings.ToUpper(label), " " + strings.ReplaceAll(label, " ", "  ") + " "} {
				if got, err := ParseExpectation(text); err != nil || got != (Expectation{Verdict: v, Length: states}) {
					t.Errorf("%q gives %+v, %v; want %s with %d states", text, got, err, v, states)
				}
			}
		}
	}
}

func TestExpectationErrors(t *testing.T) {
	for text, want := range map[string]string{
		"FAILS:4":                           "as in FAILS (9 steps)",
		"reached: 4":                        "as in reached (9 steps)",
		"violated:":                         "as in FAILS (9 steps)",
		"FAILS (4)":                         "cannot read the length",
		"FAILS (4 states)":                  "cannot read the length",
		"FAILS (-1 steps)":                  "cannot read the length",
		"FAILS (9223372036854775807 steps)": "no trace can have",
		"holds (4 steps)":                   "has no trace",
		"incomplete":                        "cannot pass",
		"inconclusive":                      "cannot pass",
		"":                                  "is not a verdict",
	} {
		if _, err := ParseExpectation(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q gives the error %v; want %q", text, err, want)
		}
	}
}
