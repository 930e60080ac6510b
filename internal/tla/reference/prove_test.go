package reference

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"testing"

	"mc/internal/prover"
	"mc/internal/prover/proof"
	"mc/internal/tla"
	"mc/model/transition"
)

// prove returns mc's result for a problem.
func prove(t *testing.T, dir string, p *problem) (*proof.Result[transition.State], error) {
	path := write(t, dir, p.specification, "")
	if err := os.WriteFile(filepath.Join(dir, rootModule+".cfg"), []byte(p.configuration()), 0o666); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load(path, tla.Options{})
	if err != nil {
		return nil, err
	}
	r, err := prover.Prove(spec, proof.Options{Context: t.Context(), Invariants: []string{"Ind"}, MaxInt: p.maxInt, MaxLength: p.maxLength, Workers: 1})
	if err != nil {
		return nil, err
	}
	if r.Stopped != nil {
		return nil, r.Stopped
	}
	if len(r.Lemmas) != len(p.lemmas) || len(r.Actions) != len(p.actions) || len(r.Invariants) != len(p.invariants) {
		return nil, fmt.Errorf("the lemmas are %v, and the actions are %v", r.Lemmas, r.Actions)
	}
	return r, nil
}

// factsOf returns the facts of a result.
func factsOf(p *problem, r *proof.Result[transition.State]) facts {
	result, actions := facts{proved: r.Proved(), vacuous: r.Vacuous}, map[string]string{"": "Start"}
	for j, lemma := range p.lemmas {
		result[breaks("Start", lemma)] = r.Initially[j] != proof.Holds
		for i, action := range p.actions {
			result[breaks(action, lemma)] = r.Actions[i].Preserves[j] != proof.Holds
		}
	}
	for i, action := range r.Actions {
		result[disabled(p.actions[i])], actions[action.Name] = action.Disabled, p.actions[i]
	}
	for i, invariant := range p.invariants {
		result[breaks("Ind", invariant)] = r.Invariants[i].Implied != proof.Holds
	}
	result[unbounded] = r.Proved() && !r.UsesMaxInt && !r.UsesMaxLength
	for _, x := range r.Excesses {
		result[exceeds(actions[x.Action])] = true
	}
	for _, f := range r.Failures {
		if f.Obligation == proof.Definedness {
			result[fails("Ind")] = true
		} else if f.Formula == "" {
			result[fails(actions[f.Action])] = true
		}
	}
	return result
}

// compareProofs compares mc's result with enumeration for each seed. It limits the share of the
// problems in which the circuit leaves a state to the evaluator, and returns how often each event occurred.
func compareProofs(t *testing.T, first, end, percentEvaluated int, generate func(*typedGenerator) *problem) map[string]int {
	defer debug.SetGCPercent(debug.SetGCPercent(800))
	dir, counts := t.TempDir(), map[string]int{}
	count := func(event string, occurred bool) {
		if occurred {
			counts[event]++
		}
	}
	for seed := first; seed < end && counts["disagreements"] < *maxDisagreements; seed++ {
		p, expected := retry(seed, generate)
		r, err := prove(t, dir, p)
		if e, ok := errors.AsType[*tla.Error](err); ok && (e.Kind == tla.LimitExceeded || e.Kind == tla.Unsupported) {
			t.Logf("seed %d: %s", seed, e.Message)
			counts["refused"]++
			continue
		}
		if err == nil {
			got := factsOf(p, r)
			if expected[proved] && !got[proved] {
				expected = p.withLargerChoices(expected)
			}
			for _, fact := range slices.Sorted(maps.Keys(expected)) {
				if got[fact] != expected[fact] {
					err = errors.Join(err, fmt.Errorf("%q is %v for mc, and %v for the reference evaluator", fact, got[fact], expected[fact]))
				}
			}
			if r.StaysInBounds {
				err = errors.Join(err, p.checkLargerBounds())
			}
			for i := 0; err != nil && i < len(r.Failures); i++ {
				f := r.Failures[i]
				err = fmt.Errorf("%w\nfailure of %q %q: %s %v", err, f.Action, f.Formula, f.Reason, f.Err)
			}
			counts["facts"] += len(expected)
			count("proved", r.Proved())
			count("with an error", slices.ContainsFunc(r.Failures, func(f proof.Failure[transition.State]) bool { return f.Err != nil }))
			count("with symmetry", len(r.Symmetric) > 0)
			count("with a bound", r.UsesMaxInt || r.UsesMaxLength)
			count("closed under their steps", r.StaysInBounds)
			count("with a state beyond the bounds", slices.ContainsFunc(r.Excesses, func(x proof.Excess) bool { return !x.Choice }))
			count("with a choice beyond the bounds", slices.ContainsFunc(r.Excesses, func(x proof.Excess) bool { return x.Choice }))
			count("with a failure beyond the bounds", len(r.Excesses) > 0 && len(r.Failures) > 0)
			count("left to the evaluator", r.Evaluated > 0)
		}
		if count("problems", true); err != nil {
			t.Errorf("seed %d with MaxInt %d and MaxLength %d: %v\n%s%s", seed, p.maxInt, p.maxLength, err, p.specification, p.configuration())
			counts["disagreements"]++
		}
	}
	t.Log(counts)
	if counts["refused"] > 1+(end-first)/100 {
		t.Error("mc refuses too many problems")
	}
	if counts["left to the evaluator"] > 2+(end-first)*percentEvaluated/100 {
		t.Error("the circuit leaves too many problems to the ordinary evaluator")
	}
	return counts
}

// TestRandomProofs compares the verdict and each obligation with enumeration.
func TestRandomProofs(t *testing.T) {
	for _, family := range []struct {
		name        string
		generate    func(*typedGenerator) *problem
		quick, full int
		evaluated   int      // in percent
		often       []string // events in at least a fortieth of the problems
	}{
		{"values", typedProblem, 120, 3500, 4, []string{"with an error", "with a bound"}},
		{"processes", processProblem, 60, 1500, 10, []string{"with symmetry"}},
		{"bounds", boundsProblem, 60, 2000, 4, []string{"closed under their steps", "with a state beyond the bounds", "with a choice beyond the bounds"}},
		{"definitions", definitionProblem, 20, 300, 4, nil},
		// The circuit lacks ENABLED with a variable that an instance replaces by an expression.
		{"instances", instanceProblem, 20, 500, 70, nil},
	} {
		t.Run(family.name, func(t *testing.T) {
			first, end := seeds(family.quick, family.full)
			counts := compareProofs(t, first, end, family.evaluated, family.generate)
			if t.Failed() || end-first < family.quick {
				return
			}
			if share := float64(counts["proved"]) / float64(end-first); share < 0.3 || share > 0.75 {
				t.Errorf("%.0f%% of the problems are proved, want about half", 100*share)
			}
			for _, event := range family.often {
				if counts[event] < (end-first)/40 {
					t.Errorf("too few problems are %s", event)
				}
			}
		})
	}
}

// TestRandomExpressionsInProofs proves that expressions have the values that the reference evaluator computes.
func TestRandomExpressionsInProofs(t *testing.T) {
	first, end := seeds(100, 3000)
	compareProofs(t, first, end, 3, tableProblem)
}
