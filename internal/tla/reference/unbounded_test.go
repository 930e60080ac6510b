package reference

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"mc/internal/prover"
	"mc/internal/prover/proof"
	"mc/internal/tla"
)

// TestRandomUnboundedProofs checks that the prover without bounds proves nothing that enumeration refutes.
func TestRandomUnboundedProofs(t *testing.T) {
	families := []func(*typedGenerator) *problem{typedProblem, processProblem, boundsProblem, tableProblem}
	unsupported := regexp.MustCompile(`Fold|Reduce|Repeat|ENABLED|CHOOSE|LET _\[`)
	dir, counts := t.TempDir(), map[string]int{}
	first, end := seeds(20, 1000)
	for seed := first; seed < end; seed++ {
		p, expected := retry(seed, func(g *typedGenerator) *problem {
			g.avoid = unsupported
			return families[seed%len(families)](g)
		})
		path := write(t, dir, p.specification, "")
		if err := os.WriteFile(filepath.Join(dir, rootModule+".cfg"), []byte(p.configuration()), 0o666); err != nil {
			t.Fatal(err)
		}
		r := must(prover.Prove(must(tla.Load(path, tla.Options{})), proof.Options{Context: t.Context(), Invariants: []string{"Ind"},
			UnboundedOptions: proof.UnboundedOptions{Stages: proof.OnlyUnbounded, MaxWork: 100_000}})).Unbounded
		if r.Stopped != nil {
			counts["refused"]++
			continue
		}
		// The facts about steps are excluded only if the lemmas are inductive as a whole.
		var excluded []string
		if !slices.ContainsFunc(r.Open, func(c proof.Cell) bool { return c.Obligation != proof.Implication }) {
			counts["inductive"]++
			for _, action := range append([]string{"Start", "Ind"}, p.actions...) {
				excluded = append(append(excluded, fails(action)), transform(p.lemmas, func(lemma string) string { return breaks(action, lemma) })...)
			}
		}
		for _, invariant := range p.invariants {
			if !slices.Contains(r.Open, proof.Cell{Obligation: proof.Implication, Formula: invariant}) {
				counts["implied"]++
				excluded = append(excluded, breaks("Ind", invariant))
			}
		}
		if i := slices.IndexFunc(excluded, func(fact string) bool { return expected[fact] }); i >= 0 {
			t.Errorf("seed %d: the proof misses that %s\n%s%s", seed, excluded[i], p.modules[rootModule], p.configuration())
		}
	}
	if t.Log(counts); counts["inductive"] < (end-first)/10 {
		t.Error("too few problems are proved")
	}
}
