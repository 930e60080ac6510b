package ci

import (
	"fmt"
	"strings"
	"testing"

	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces"
)

// longTrace returns a counterexample whose second step is the cause, and whose titles have some length.
func longTrace(steps, title int) *traces.File {
	f := &traces.File{Model: "m", Verdict: model.Violated, Property: traces.Property{Name: "safe", Witness: "it is unsafe"}}
	for i := range steps {
		f.Steps = append(f.Steps, traces.Event{Title: fmt.Sprintf("action %d. %s", i+1, strings.Repeat("100% ", title/5))})
	}
	f.Steps[1].Turns = []model.Turn{{Kind: model.Truncation, Words: "the second step", Cause: " is wrong"}}
	return f
}

func TestAnnotationKeepsTheCauseAndTheEnd(t *testing.T) {
	for _, steps := range []int{3, 40, 5000} {
		for _, title := range []int{0, 60, 20_000} {
			if steps*title > 1_000_000 {
				continue
			}
			property := report.Property{Name: "safe", Verdict: model.Violated, Trace: longTrace(steps, title)}
			var out strings.Builder
			if err := annotations(&out, &Suite{Results: []Result{checked("s", "s.yaml", []report.Property{property}, judge.Finding{Code: judge.Safety})}}); err != nil {
				t.Fatal(err)
			}
			line, _, _ := strings.Cut(out.String(), "\n")
			text := strings.SplitN(line, "::", 3)[2]
			if len(text) > maxAnnotation {
				t.Errorf("%d steps of %d bytes: the annotation has %d bytes", steps, title, len(text))
			}
			for _, want := range []string{"it is unsafe", "Cause (step 2)", "<- violation"} {
				if !strings.Contains(text, want) {
					t.Errorf("%d steps of %d bytes: the annotation lacks %q:\n%s", steps, title, want, text)
				}
			}
		}
	}
}
