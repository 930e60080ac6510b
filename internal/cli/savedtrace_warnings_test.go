package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// Only the saved traces of this suite set Jumps, so its spec never evaluates Jump.
var jumpSuite = map[string]string{
	"s/jump.yaml": "name: jump\nmodel: Jump.tla\n",
	"s/Jump.cfg":  "CONSTANT Jumps = FALSE INIT Init NEXT Next INVARIANT Low",
	"s/Jump.tla": `---- MODULE Jump ----
EXTENDS Naturals
CONSTANT Jumps
VARIABLE r
Init == r = [count |-> 0]
Jump == Jumps /\ r' = [r EXCEPT !.count = 9]
Step == r' = [count |-> (r.count + 1) % 8]
Next == Jump \/ Step
Low == r.count < 9
====`,
}

func TestSavedTracesHaveTheWarningsOfTheirModule(t *testing.T) {
	testtier.Long(t)
	const warning = "outside the domain"
	for name, edit := range map[string]string{
		"in the replay":      "!.count|!.total",
		"only in the search": `Jumps /\|Jumps /\ r.count = 7 /\|!.count|!.total`,
	} {
		t.Run(name, func(t *testing.T) {
			workspace(t, jumpSuite)
			runLine(t, judge.Safety, "check -q s --set Jumps=TRUE -o s/testdata/mc/")
			runLine(t, judge.Safety, "check -q s/jump.yaml --set Jumps=TRUE -o s/testdata/mc/second.json")
			editFiles(t, jumpSuite, edit)
			for _, cache := range []string{"--no-cache", "--cache c", "--cache c"} {
				command := "check -q s " + cache
				json, _ := runLine(t, judge.OK, command+" --json")
				if got := strings.Count(json, warning); got != 2 {
					t.Errorf("%s: got %d warnings, want one for each trace:\n%s", cache, got, json)
				}
				annotations, terminal := runLine(t, judge.OK, command+" --report github --report markdown=r.md --report junit=r.xml --report sarif=r.sarif")
				for _, report := range []string{terminal, annotations, readText(t, "r.md"), readText(t, "r.xml"), readText(t, "r.sarif")} {
					wantText(t, report, warning)
				}
			}
		})
	}
}
