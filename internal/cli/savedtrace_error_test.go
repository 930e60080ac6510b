package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
)

// The suite passes, because only the trace's constants reach each error.
func TestErrorInTheModuleKeepsTheSavedTrace(t *testing.T) {
	for name, edit := range map[string]string{
		"in a recorded step": `TRUE /\ Move|<<TRUE>>[Max] /\ Move`,
		"in the property":    "Alone ==|Alone == <<TRUE>>[Max] /\\",
		"in the search":      gateFix + `|\/ Enter(c)|\/ Enter(c) \/ (pc["b"] = "in" /\ <<FALSE>>[Max] /\ UNCHANGED pc)`,
	} {
		t.Run(name, func(t *testing.T) {
			saveTraceOf(t, gateSuite)
			editFiles(t, gateSuite, edit)
			stdout, stderr := runLine(t, judge.Inconclusive, "check -q s --no-cache")
			text := flat(stdout + stderr)
			if wantText(t, text, "repair this error in the module", "outside the domain"); strings.Contains(text, "delete") {
				t.Errorf("mc advises deleting the trace:\n%s", text)
			}
		})
	}
}
