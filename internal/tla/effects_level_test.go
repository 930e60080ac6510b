package tla_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
)

// A state of this model has the level x + y + z + 1 if only Up leads to it.
const levelModel = `ASSUME TLCSet(1, 24); VARIABLES x, y, z; vars == <<x, y, z>>; L == TLCGet("level"); Sum == x + y + z; ` +
	`Init == x = 0 /\ y = 0 /\ z = 0; Short == L < 24; ` +
	`Up == \E i \in 1..3 : x' = x + (IF i = 1 THEN 1 ELSE 0) /\ y' = y + (IF i = 2 THEN 1 ELSE 0) /\ z' = z + (IF i = 3 THEN 1 ELSE 0); `

var levelCases = []struct{ name, body, config, want string }{
	{"constraint", `Next == Up; I == L = Sum + 1`, "CONSTRAINT Short INVARIANT I", "6901 states generated, 2300 distinct"},
	{"guard", `Next == L < 20 /\ Up`, "", "3991 states generated, 1540 distinct"},
	{"assignment", `Next == L < 30 /\ x' \in {x, L} /\ y' \in {y, L % 3} /\ z' = 0`, "", "295 states generated, 90 distinct"},
	{"repeated arguments", `F(n) == Cardinality({i \in 1..L : i % 3 = n}); Next == L < 20 /\ x' \in 0..2 /\ y' = F(x) /\ z' \in {z, F(0)}`, "", "46 states generated, 12 distinct"},
	{"action constraint", `Next == Up; A == L < 15 \/ (x' = x /\ L < 20)`, "ACTION_CONSTRAINT A", "4516 states generated, 1505 distinct"},
	{"constraint that opens later", `Next == Up \/ (x' = 50 /\ y' = 0 /\ z' = 0); C == Short /\ (x >= 50 => L > 10)`, "CONSTRAINT C", "11021 states generated, 2755 distinct"},
	{"constraint that closes later", `Next == Up \/ (x' = 0 /\ y' = 0 /\ z' = 0); I == Sum = 0 => L < 24`, "CONSTRAINT Short INVARIANT I", "violated after 23"},
	{"invariant", `Next == Up; I == ~(L = 20 /\ x = 7 /\ y = 7)`, "INVARIANT I", "violated after 19"},
	{"invariant outside the constraint", `Next == Up; I == Short \/ y # 9`, "CONSTRAINT Short INVARIANT I", "violated after 23"},
	{"stuttering step outside the constraint", `Next == (Sum < 22 /\ Up) \/ UNCHANGED vars`, "CONSTRAINT Short INVARIANT Short", "violated after 23"},
	{"action property", `Next == Up; P == [][L < 12 \/ z' = z]_vars`, "PROPERTY P", "violated after 12"},
	{"view", `Next == (Sum < 5 /\ Up) \/ UNCHANGED vars; V == <<vars, L>>`, "CONSTRAINT Short VIEW V", "3179 states generated, 1078 distinct"},
	{"view with repeated states", `Set(n) == x' = n /\ UNCHANGED <<y, z>>; Next == \E n \in {y + (L \div 4)} : Set(n); V == <<vars, L>>; I == x < 3`, "VIEW V INVARIANT I", "violated after 12"},
	{"guard in a repeated state", `Next == L < 6 /\ x' = 1 - x /\ UNCHANGED <<y, z>>; V == <<vars, L>>; I == ENABLED Next`, "VIEW V INVARIANT I", "violated after 5"},
	{"register of an assumption", `Next == Sum < TLCGet(1) /\ Up`, "", "7801 states generated, 2925 distinct"},
	{"narrow levels", `Next == L < 900 /\ x' = x + 1 /\ UNCHANGED <<y, z>>; I == L = x + 1`, "INVARIANT I", "900 states generated, 900 distinct"},
}

func TestLevelReadsKeepAllWorkers(t *testing.T) {
	testtier.Long(t)
	for _, c := range levelCases {
		for _, workers := range []int{1, 4} {
			path := writeEffects(t, levelModel+c.body, c.config)
			spec := must(tla.Load(path, tla.Options{}))
			r := must(explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, workers)))
			got := fmt.Sprintf("%d states generated, %d distinct", r.States.Generated, r.States.Distinct)
			if r.Verdict == model.Violated {
				f := record(t, spec, r)
				got = fmt.Sprint("violated after ", len(f.Steps))
				if replayed, err := replay(path, f); err != nil || !replayed.Broken {
					t.Errorf("%s: the trace does not replay: %v", c.name, err)
				}
			}
			if got != c.want || r.Workers != workers || r.StrictOrder != "" {
				t.Errorf("%s: got %s with %d of %d workers, want %s", c.name, got, r.Workers, workers, c.want)
			}
		}
	}
}

func TestLevelReadsOfTLC(t *testing.T) {
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		t.Skip("set MC_TLC to a command that runs TLC")
	}
	counts, state := regexp.MustCompile(`(?m)^\d+ states generated, \d+ distinct`), regexp.MustCompile(`(?m)^State \d+:`)
	for _, c := range levelCases {
		tlc := exec.Command(command[0], append(command[1:], "-noGenerateSpecTE", "Test.tla")...)
		tlc.Dir = filepath.Dir(writeEffects(t, levelModel+c.body, c.config))
		output, err := tlc.CombinedOutput()
		got := string(counts.Find(output))
		if err != nil {
			got = fmt.Sprint("violated after ", len(state.FindAll(output, -1))-1)
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s\n%.2000s", c.name, got, c.want, output)
		}
	}
}

func TestOtherReadsNeedOneWorker(t *testing.T) {
	for _, guard := range []string{`TLCGet("diameter") > 0`, `TLCSet(2, L)`, `TLCCache(L, 0) > 0`, `Len(Trace) > 0`, `TLCGet("action").name # ""`} {
		spec := must(tla.Load(writeEffects(t, levelModel+`Next == L < 3 /\ Up /\ `+guard, ""), tla.Options{}))
		if r := must(explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, 4))); r.Workers != 1 || r.StrictOrder == "" {
			t.Errorf("%s: %d workers, order %q", guard, r.Workers, r.StrictOrder)
		}
	}
}
