package reference

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestRandomSpecificationsOfTLC compares the number of states and the verdicts with TLC's.
func TestRandomSpecificationsOfTLC(t *testing.T) {
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		t.Skip("set MC_TLC to a command that runs TLC")
	}
	count, problem := regexp.MustCompile(`(?m)^\d+ states generated, (\d+) distinct`), regexp.MustCompile(`(?m)^Error: .*\n.*`)
	violation := regexp.MustCompile(`^Error: (Invariant|Action property|Temporal propert|The behavior up to|The following behavior)`)
	dir, counts := t.TempDir(), map[string]int{}
	first, end := seeds(40, 200)
	for seed := first + first%2; seed < end; seed += 2 {
		spec := generateConfigured(seed, seed%8 < 4)
		if strings.Contains(spec.String(), "After(@)") {
			counts["TLC does not prime @"]++
			continue
		}
		property := liveness[seed/2%2]
		facts := must(observed(t, write(t, dir, spec, "INVARIANT Inv PROPERTIES Step "+property), seed, true))
		tlc := exec.Command(command[0], append(command[1:], "-continue", "-noGenerateSpecTE", "-cleanup", rootModule)...)
		tlc.Dir = dir
		output, _ := tlc.CombinedOutput() // The output tells whether TLC failed.
		failures := slices.DeleteFunc(problem.FindAllString(string(output), -1), violation.MatchString)
		if len(failures) > 0 || !count.Match(output) {
			t.Logf("seed %d: TLC fails: %.300q", seed, failures[:min(1, len(failures))])
			counts["TLC fails"]++
			continue
		}
		states := len(slices.DeleteFunc(slices.Clone(facts), func(fact string) bool { return !strings.HasPrefix(fact, "state ") }))
		got, want := fmt.Sprint(states, " states"), string(count.FindSubmatch(output)[1])+" states"
		for _, check := range [][2]string{{"Inv", "Invariant Inv"}, {"Step", "Action property"}, {property, "Temporal propert"}} {
			got += fmt.Sprintf(", %s %v", check[0], slices.Contains(facts, verdictFact(check[0], true)))
			want += fmt.Sprintf(", %s %v", check[0], strings.Contains(string(output), "Error: "+check[1]))
		}
		if got != want {
			t.Errorf("seed %d: mc has %s; TLC has %s\n%s", seed, got, want, spec)
		}
		counts[fmt.Sprint("agree ", got == want)]++
	}
	t.Log(counts)
}
