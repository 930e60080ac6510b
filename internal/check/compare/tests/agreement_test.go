package compare_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func cellsOf(t *testing.T, arguments string) []document.CompareCell {
	t.Helper()
	var d document.Comparison
	if err := json.Unmarshal([]byte(mc(t, "compare -q --json "+arguments, judge.OK)), &d); err != nil || len(d.Cells) == 0 {
		t.Fatalf("compare %s has no cells: %v", arguments, err)
	}
	return d.Cells
}

// TestTablesAgree compares each cell of the module's table with the Go model's cell for the same parameters.
func TestTablesAgree(t *testing.T) {
	testtier.Long(t)
	for replicas := 2; replicas <= testtier.Pick(2, 3); replicas++ {
		for minIsr := 1; minIsr <= replicas; minIsr++ {
			t.Run(fmt.Sprintf("replicas=%d,min-isr=%d", replicas, minIsr), func(t *testing.T) {
				for _, module := range cellsOf(t, fmt.Sprintf("KafkaReplication --replicas %d --min-isr %d", replicas, minIsr)) {
					arguments := module.Mode
					for name, n := range module.Parameters {
						arguments += fmt.Sprintf(" --%s %d", name, n)
					}
					if got, want := verdictsOf(module), verdictsOf(cellsOf(t, arguments)[0]); got != want || got == "" {
						t.Errorf("%s: the module has\n%sand the Go model has\n%s", arguments, got, want)
					}
				}
			})
		}
	}
}

func verdictsOf(c document.CompareCell) string {
	var text strings.Builder
	for _, g := range c.Guarantees {
		if g.Bounds["planned_elections"] > 0 { // The table of the module does not try that event.
			g.Verdict = "holds"
		}
		fmt.Fprintf(&text, "%s: %s\n", g.Name, g.Verdict)
	}
	return text.String()
}

func TestModuleTableLetsBrokersReturn(t *testing.T) {
	testtier.Long(t)
	c := cellsOf(t, "KafkaReplication legacy --crashes 0 --records 2")[0]
	if g := c.Guarantees[2]; g.Verdict != "violated" || g.Steps != 15 || g.Bounds["MaxUnfences"] != 1 {
		t.Errorf("got %+v, want a divergence in 15 steps with MaxUnfences=1", g)
	}
	mc(t, c.Command+testtier.Pick(" --set MaxLagTimeouts=0", "")+" --expect LogsAgreeBelowHw=violated", judge.Safety, `FAILS \(15 steps\) +LogsAgreeBelowHw`)
}
