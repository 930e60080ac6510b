package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

const countersModule = `---- MODULE Counters ----
EXTENDS Naturals
CONSTANTS N, Most
VARIABLE at
Up == \E i \in 1..N : at[i] < Most /\ at' = [at EXCEPT ![i] = @ + 1]
Spec == at = [i \in 1..N |-> 0] /\ [][Up]_at /\ WF_at(Up)
Bounded == \A i \in 1..N : at[i] <= Most
Ends == <>(at[1] = Most)
====`

func TestWorkersStayWithinMemory(t *testing.T) {
	testtier.Long(t)
	const moduleAllowance = 20 << 20
	limit := testtier.Pick[uint64](8, 64) << 20
	for _, c := range []struct {
		name, command, config string
		code                  int
	}{
		{"wide", "check", "N = 8 Most = 50 INVARIANT Bounded", 3},
		{"deep", "check", "N = 1 Most = 1000000000 INVARIANT Bounded", 3},
		{"liveness", "check", "N = 5 Most = 7 PROPERTY Ends", 0},
		{"simulation", "simulate --walks 2000", "N = 8 Most = 50 INVARIANT Bounded", 0},
	} {
		base := filepath.Join(t.TempDir(), "Counters")
		for extension, text := range map[string]string{".tla": countersModule, ".cfg": "SPECIFICATION Spec CHECK_DEADLOCK FALSE CONSTANTS " + c.config} {
			if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		for _, workers := range testtier.Pick([]string{"64"}, []string{"1", "16", "64"}) {
			args := append(strings.Fields(c.command), base+".tla", "--workers", workers, "--memory", fmt.Sprintf("%dMiB", limit>>20))
			code, out, peak, mapped := peakOf(t, []string{"GOMAXPROCS=" + workers}, args...)
			if most := allowed(limit) + moduleAllowance; code != c.code || peak-mapped > most {
				t.Errorf("%s, %s workers: exit code %d, %d of %d MiB\n%s", c.name, workers, code, (peak-mapped)>>20, most>>20, out)
			}
		}
	}
}
