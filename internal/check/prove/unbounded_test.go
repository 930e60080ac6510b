package prove

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"mc/internal/prover"
	"mc/internal/prover/proof"
	"mc/internal/report/document"
	"mc/internal/test/testtier"
	"mc/model/transition"
)

var anyBrokers = []string{"Replicas", "MinIsr"}

// withoutBoundedStage gives a request to the prover without bounds alone.
func withoutBoundedStage(t *testing.T, q Request, o proof.UnboundedOptions) (*proof.Result[transition.State], *proof.Unbounded) {
	t.Helper()
	o.Stages = proof.OnlyUnbounded
	r, err := prover.Prove(q.Module, proof.Options{Context: t.Context(), Invariants: q.Inductive, UnboundedOptions: o})
	if err != nil {
		t.Fatal(err)
	}
	attempt := r.Unbounded
	if o.Any != nil {
		attempt = r.General
	}
	if attempt.Stopped != nil {
		t.Fatal(attempt.Stopped)
	}
	return r, attempt
}

// wantOpen requires that the prover without bounds proves no obligation that a report refutes.
func wantOpen(t *testing.T, r *Report) {
	t.Helper()
	var refuted []proof.Cell
	for _, f := range r.Failures {
		c := proof.Cell{Action: f.Action, Formula: f.Formula}
		for obligations[c.Obligation] != f.Obligation {
			c.Obligation++
		}
		if f.Error == "" || f.Formula == "" { // The error of a lemma counts for definedness instead.
			refuted = append(refuted, c)
		}
	}
	for _, constants := range testtier.Pick([][]string{nil}, [][]string{nil, anyBrokers}) {
		_, attempt := withoutBoundedStage(t, r.request, proof.UnboundedOptions{Any: constants, Only: refuted, MaxWork: 3_000_000})
		for _, c := range refuted {
			if !slices.Contains(attempt.Open, c) {
				t.Errorf("with the arbitrary constants %v, mc proves that %s", constants, claimOf(cellOf(c)))
			}
		}
	}
	t.Logf("%d refuted obligations", len(refuted))
}

// eachKafkaTheorem proves each theorem without bounds.
func eachKafkaTheorem(t *testing.T, export func(c proof.Cell, obligation, refutation string)) {
	for _, theorem := range []struct {
		kafkaCase int
		constants []string
	}{{withoutPowerFailures, nil}, {withPowerFailures, nil}, {withoutPowerFailures, anyBrokers}, {withPowerFailures, anyBrokers}} {
		r, attempt := withoutBoundedStage(t, kafkaRequest(t, theorem.kafkaCase, nil, nil), proof.UnboundedOptions{Any: theorem.constants, Export: export})
		if !attempt.Proved() {
			t.Errorf("%v: the obligations %v are open", theorem, attempt.Open)
		}
		// An action is disabled if FALSE is provable after it.
		for _, a := range r.Actions {
			if want := a.Name == "ReapplyMetadata" || a.Name == "CleanStop" || a.Name == "PowerFailure" && theorem.kafkaCase == withoutPowerFailures; a.Disabled != want {
				t.Errorf("%v: whether %s is disabled is %v, want %v", theorem, a.Name, a.Disabled, want)
			}
		}
	}
}

func TestKafkaTheorems(t *testing.T) {
	testtier.FullOnly(t)
	eachKafkaTheorem(t, nil)
}

// TestKafkaProofWithZ3 gives a second solver every refutation that the theorems rest on.
func TestKafkaProofWithZ3(t *testing.T) {
	z3 := os.Getenv("MC_Z3")
	if z3 == "" {
		t.Skip("set MC_Z3 to the path of the SMT solver z3")
	}
	solve := func(script string) string {
		cmd := exec.CommandContext(t.Context(), z3, "-in")
		cmd.Stdin = strings.NewReader(script)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		return strings.TrimSpace(string(out))
	}
	confirmed := 0
	eachKafkaTheorem(t, func(c proof.Cell, obligation, refutation string) {
		if answer := solve(refutation); answer != "unsat" {
			t.Errorf("%s: z3 answers %q", claimOf(cellOf(c)), answer)
		}
		if confirmed++; cellOf(c).Obligation == document.Implication {
			// z3 4.8 cannot decide every quantified formula, and takes minutes to read some of them.
			if answer := solve(strings.TrimSuffix(obligation, "(check-sat)\n")); answer != "" {
				t.Errorf("%s: z3 cannot read the obligation: %s", claimOf(cellOf(c)), answer)
			}
			facts, _, _ := strings.Cut(refutation, "; The negated goal")
			if answer := solve(facts + "(check-sat)\n"); answer != "sat" {
				t.Errorf("%s: z3 answers %q without the goal", claimOf(cellOf(c)), answer)
			}
		}
	})
	if t.Logf("z3 confirms %d refutations", confirmed); confirmed == 0 {
		t.Error("the proofs exported nothing")
	}
}

// TestHardQueryIsRetried lets a fetch return several records. An early query then needs more than its first share of work.
func TestHardQueryIsRetried(t *testing.T) {
	testtier.FullOnly(t)
	batch := edit{"AppendRecord(f, log[l][Leo(f) + 1])", `\E n \in Leo(f) + 1..Leo(l) :
       /\ log' = [log EXCEPT ![f] = @ \o SubSeq(log[l], Leo(f) + 1, n)]
       /\ epochCache' = [epochCache EXCEPT ![f] = Cached(CacheWith(f, log[l][Leo(f) + 1]) \cup
            {[epoch |-> log[l][i], start |-> i - 1] : i \in {j \in Leo(f) + 2..n : log[l][j] # log[l][j - 1]}})]`}
	if _, attempt := withoutBoundedStage(t, kafkaRequest(t, withoutPowerFailures, []edit{batch}, nil), proof.UnboundedOptions{}); !attempt.Proved() {
		t.Errorf("the obligations %v are open", attempt.Open)
	}
}
