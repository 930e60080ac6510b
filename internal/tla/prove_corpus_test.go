package tla_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mc/internal/prover"
	"mc/internal/prover/proof"
	"mc/internal/tla"
)

// provedWithoutBounds lists the modules of testdata/inductive.txt that the second prover must prove.
var provedWithoutBounds = strings.Fields(`Bakery-Boulangerie/Bakery Bakery-Boulangerie/Boulanger FiniteMonotonic/CRDT_proof Paxos/Voting
	ReadersWriters/ReadersWriters_proof SpanningTree/SpanTree_proof SpecifyingSystems/FIFO/InnerFIFO_proof SpecifyingSystems/TLC/AlternatingBit_proof
	barriers/Barriers ewd998/AsyncTerminationDetection ewd998/AsyncTerminationDetection_proof glowingRaccoon/clean_proof glowingRaccoon/stages_proof
	lamport_mutex/LamportMutex_proofs tcp/tcp_proof`)

// proveExample checks one line of testdata/inductive.txt. It returns the result and its reason.
func proveExample(t *testing.T, examples string, columns []string, maxInt int) (result, reason string) {
	dir := t.TempDir()
	library, modules := filepath.Split(columns[1])
	for name, text := range map[string]string{
		"Example.tla": fmt.Sprintf("---- MODULE Example ----\nEXTENDS %s\n%s\n====\n", strings.ReplaceAll(modules, " ", ", "), strings.Join(columns[4:], "")),
		"Example.cfg": columns[3],
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load(filepath.Join(dir, "Example.tla"), tla.Options{Library: []string{filepath.Join(examples, library)}})
	if err != nil {
		return "refused", err.Error()
	}
	r, err := prover.Prove(spec, proof.Options{Context: t.Context(), Invariants: strings.Split(columns[2], ` /\ `), MaxInt: maxInt, MaxLength: 3, Workers: 1})
	if slices.Contains(provedWithoutBounds, columns[1]) {
		o := proof.Options{Context: t.Context(), Invariants: strings.Split(columns[2], ` /\ `), UnboundedOptions: proof.UnboundedOptions{Stages: proof.OnlyUnbounded}}
		if attempt := must(prover.Prove(spec, o)).Unbounded; !attempt.Proved() {
			t.Errorf("the proof without bounds gives %+v", attempt)
		}
		if columns[1] == "Paxos/Voting" {
			o.Any = []string{"Acceptor", "Value", "Quorum"}
			if attempt := must(prover.Prove(spec, o)).General; !attempt.Proved() {
				t.Errorf("the proof for any quorums gives %+v", attempt)
			}
		}
	}
	switch {
	case err != nil:
		return "refused", err.Error()
	case len(r.Failures) > 0:
		f := r.Failures[0]
		return "fails", fmt.Sprintf("action %q, formula %q: %s %s %v", f.Action, f.Formula, f.Reason, f.Location, f.Err)
	case r.Stopped != nil:
		return "refused", r.Stopped.Error()
	case r.Vacuous:
		return "vacuous", ""
	case r.UsesMaxInt || r.UsesMaxLength:
		return "bounded", ""
	}
	return "holds", ""
}

// TestCorpusProofs checks the inductive invariants of tlaplus/Examples.
func TestCorpusProofs(t *testing.T) {
	corpus := os.Getenv("MC_TLA_CORPUS")
	if corpus == "" {
		t.Skip("set MC_TLA_CORPUS to a directory of OWNER/REPO checkouts")
	}
	list, err := os.ReadFile("testdata/inductive.txt")
	if err != nil {
		t.Fatal(err)
	}
	modules, counts := 0, map[string]int{}
	for line := range strings.Lines(string(list)) {
		columns := strings.Split(strings.TrimSpace(line), " | ")
		if line[0] == '#' || len(columns) == 1 {
			continue
		}
		want, bound, _ := strings.Cut(columns[0], " ")
		maxInt := must(strconv.Atoi(cmp.Or(bound, "3")))
		t.Run(strings.Fields(columns[1])[0], func(t *testing.T) {
			result, reason := proveExample(t, filepath.Join(corpus, "tlaplus/Examples/specifications"), columns, maxInt)
			if result != want {
				t.Errorf("the result is %s, want %s: %s", result, want, reason)
			} else if reason != "" {
				t.Logf("%s: %s", result, reason)
			}
		})
		modules++
		counts[want]++
	}
	t.Log(counts)
	if counts["refused"] > modules/5 {
		t.Error("fewer than 80% of the modules get a verdict")
	}
}
