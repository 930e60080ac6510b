package starter_test

import (
	"cmp"
	"encoding/json"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

const harmlessFile = "testdata/harmless-mutants.json"

const evaluationError judge.Code = 75

// harmlessMutants returns the mutants that may pass the searches, by name. The reasons are model-labelled.
func harmlessMutants(t *testing.T) (byName map[string]struct{ Change, Reason string }) {
	if err := json.Unmarshal([]byte(read(t, harmlessFile)), &byName); err != nil {
		t.Fatal(err)
	}
	return byName
}

func TestHarmlessMutantsExist(t *testing.T) {
	all := mutantsOf(read(t, builtinModule))
	for name, entry := range harmlessMutants(t) {
		exists := slices.ContainsFunc(all, func(m mutant) bool { return m.name == name && m.change == entry.Change })
		if !exists || entry.Reason == "" {
			t.Errorf("%s: %s has no reason, or is no longer the mutant in which %s", harmlessFile, name, entry.Change)
		}
	}
}

// The suite of release a67898eb rejects these mutants with tla-recovery, which the current suite lacks.
func TestSuiteKeepsEarlierRejections(t *testing.T) {
	testtier.FullOnly(t)
	all := mutantsOf(read(t, builtinModule))
	for name, c := range map[string]struct {
		spec string
		code judge.Code
	}{
		"KeptAfterDivergence.condition.1": {"tla-safety.yaml", evaluationError},
		"Unfence.guard.1":                 {"tla-progress.yaml", judge.Liveness},
	} {
		t.Run(name, func(t *testing.T) {
			project(t, "")
			write(t, module, all[slices.IndexFunc(all, func(m mutant) bool { return m.name == name })].module)
			mc(t, "check -q specs/"+c.spec, c.code)
		})
	}
}

// sampleOfMutants returns as many mutants as MC_MUTANTS asks for, chosen by RAPID_SEED.
func sampleOfMutants(t *testing.T) []mutant {
	all, wanted := mutantsOf(read(t, builtinModule)), os.Getenv("MC_MUTANTS")
	switch wanted {
	case "":
		t.Skip(`set MC_MUTANTS to a number or to "all", or run .ci/full mutants`)
	case "all":
		return all
	}
	size, err := strconv.Atoi(wanted)
	if err != nil || size < 1 {
		t.Fatalf(`MC_MUTANTS is %q; set it to a positive number or to "all"`, wanted)
	}
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("RAPID_SEED"), "1"), 10, 64)
	if err != nil {
		t.Fatalf("RAPID_SEED: %v", err)
	}
	rand.New(rand.NewPCG(seed, 0)).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:min(size, len(all))]
}

// TestSuiteRejectsHarmfulMutants belongs to the area mutants of .ci/full. A harmless
// mutant skips the proofs, because a proof also fails if only a lemma needs a change.
func TestSuiteRejectsHarmfulMutants(t *testing.T) {
	rejections := []judge.Code{judge.Safety, judge.Liveness, judge.Unmet, judge.Inconclusive, evaluationError}
	withoutTrace := []judge.Code{judge.OK, judge.Unmet, judge.Inconclusive}
	harmless := harmlessMutants(t)
	for _, m := range sampleOfMutants(t) {
		t.Run(m.name, func(t *testing.T) {
			project(t, "")
			write(t, module, m.module)
			if _, isHarmless := harmless[m.name]; isHarmless {
				if code, out := execute("check -q specs/tla-safety.yaml specs/tla-progress.yaml"); !slices.Contains(withoutTrace, code) {
					t.Errorf("%s: exit code %d, although %s calls this mutant harmless\n%s", m.change, code, harmlessFile, out)
				}
			} else if code, out := execute("check -q specs"); !slices.Contains(rejections, code) {
				t.Errorf("%s: exit code %d; add a row that rejects this mutant, or explain in %s why it is harmless\n%s", m.change, code, harmlessFile, out)
			}
		})
	}
}
