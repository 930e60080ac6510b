package prove

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/prover"
	"mc/internal/prover/proof"
	"mc/internal/tla"
)

// The exit codes of a SAT solver.
const satisfiable, unsatisfiable = 10, 20

// TestKafkaProofWithCaDiCaL gives a second solver every formula that the Kafka proof rests on.
func TestKafkaProofWithCaDiCaL(t *testing.T) {
	cadical := os.Getenv("MC_CADICAL")
	if cadical == "" {
		t.Skip("set MC_CADICAL to the path of the SAT solver CaDiCaL")
	}
	solve := func(formula io.Reader) int {
		cmd := exec.CommandContext(t.Context(), cadical, "-q", "-n")
		cmd.Stdin = formula
		_ = cmd.Run() // The exit code is the answer.
		return cmd.ProcessState.ExitCode()
	}
	if code := solve(strings.NewReader("p cnf 1 1\n1 0\n")); code != satisfiable {
		t.Fatalf("%s exits with %d on a satisfiable formula", cadical, code)
	}
	for _, c := range kafkaProofs(t) {
		t.Run(c.Name, func(t *testing.T) {
			spec, err := tla.Load(filepath.Join(moduleDir, "KafkaInductive.tla"), tla.Options{Set: c.Set, Check: c.Check})
			if err != nil {
				t.Fatal(err)
			}
			formulas, subjects := 0, map[string]bool{}
			r, err := prover.Prove(spec, proof.Options{Context: t.Context(), Invariants: c.Proof.Inductive, MaxInt: 3, MaxLength: 3, Workers: 1,
				Refuted: func(name string, formula io.WriterTo) {
					var text bytes.Buffer
					if _, err := formula.WriteTo(&text); err != nil {
						t.Error(err)
					}
					if code := solve(&text); code != unsatisfiable {
						t.Errorf("%s: CaDiCaL exits with %d, want %d", name, code, unsatisfiable)
					}
					subject, _, _ := strings.Cut(name, ":")
					formulas, subjects[subject] = formulas+1, true
				}})
			if err != nil {
				t.Fatal(err)
			}
			if !r.Proved() {
				t.Fatalf("the proof has %d failures, and its reason to stop is %v", len(r.Failures), r.Stopped)
			}
			for _, action := range r.Actions {
				if !action.Disabled && !subjects[action.Name] {
					t.Errorf("CaDiCaL saw no obligation of %s", action.Name)
				}
			}
			t.Logf("CaDiCaL confirms %d formulas", formulas)
		})
	}
}
