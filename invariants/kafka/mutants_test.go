package kafka

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// caughtAtLeast is how many mutants of a hundred must be caught.
const caughtAtLeast = 95

// TestMutants changes the claims one small piece at a time, negates them,
// blinds them and takes their premises away, and asks who notices: the tests
// of this package, or else a shipped spec whose verdict, or its length, is no
// longer as it expects. It runs only in the full tier:
//
//	MC_TEST_TIER=full go test -run Mutants -timeout 2h -v ./invariants/kafka
func TestMutants(t *testing.T) {
	testtier.FullOnly(t) // It runs the compiler.
	dir := t.TempDir()
	overlay, tried := mutate(t, dir)
	survivors := unnoticed(t, compile(t, dir, overlay, "test", "-c", "."), tried)
	t.Logf("%d mutants, %d caught by the tests of this package", len(tried), len(tried)-len(survivors))
	// The specs can only raise the score, and they are slow. They run if the score
	// is too low without them, or if -v asks for the exact list of survivors.
	enough := 100*(len(tried)-len(survivors)) >= caughtAtLeast*len(tried)
	if !enough || testing.Verbose() && len(survivors) > 0 {
		survivors = unspecified(t, compile(t, dir, overlay, "build", "mc/cmd/mc"), survivors)
		t.Logf("%d left by the shipped specs", len(survivors))
	}
	for _, x := range survivors {
		t.Logf("%s: %s: %s", x.where, x.in, x.what)
	}
	caught := len(tried) - len(survivors)
	t.Logf("%d of %d caught: %.1f%%", caught, len(tried), 100*float64(caught)/float64(len(tried)))
	if 100*caught < caughtAtLeast*len(tried) {
		t.Errorf("fewer than %d%%", caughtAtLeast)
	}
}

// compile makes a program, or a test, of the mutated sources.
func compile(t *testing.T, dir, overlay, command string, args ...string) string {
	t.Helper()
	program := filepath.Join(dir, command+".exe") // Windows requires the extension.
	args = append([]string{command, "-pgo=off", "-overlay", overlay, "-o", program}, args...)
	if out, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return program
}

// others are the tests that no mutant is shown to: those of mutants, and of what
// states stand for, which are not about what a claim says. Example_search takes
// seconds, and an example runs even after a test has failed.
const others = "Mutants|Forgetting|Example_search"

// with runs a program in which a mutant lives, or none.
func with(id int, program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Env = append(os.Environ(), fmt.Sprint("MC_MUTANT=", id), "MC_CACHE=off") // The cache cannot tell mutants apart.
	return cmd
}

// unnoticed are the mutants that the tests of this package let live.
func unnoticed(t *testing.T, program string, tried []mutant) (left []mutant) {
	t.Helper()
	if out, err := with(0, program, "-test.skip", others).CombinedOutput(); err != nil {
		t.Fatalf("without a mutant: %v: %s", err, out)
	}
	for _, x := range tried {
		if with(x.id, program, "-test.failfast", "-test.skip", others).Run() == nil {
			left = append(left, x)
		}
	}
	return left
}

// shippedSpec is a spec, how many states it generates, and what it speaks of.
type shippedSpec struct {
	file      string
	generated int
	claims    []string
}

// unspecified are the mutants under which the shipped specs that speak of
// their claims end as they expect.
func unspecified(t *testing.T, program string, tried []mutant) (left []mutant) {
	t.Helper()
	specs := quick(t, program)
	for _, x := range tried {
		caught := false
		for _, s := range specs {
			speaks := slices.ContainsFunc(s.claims, func(c string) bool { return slices.Contains(x.claims, c) })
			if speaks && with(x.id, program, "check", "-q", "--json", s.file).Run() != nil {
				caught = true
				break
			}
		}
		if !caught {
			left = append(left, x)
		}
	}
	return left
}

// maxGenerated bounds the size of the specs that run against surviving mutants.
const maxGenerated = 5_000_000

// quick returns the specs that generate at most maxGenerated states, smallest first.
func quick(t *testing.T, program string) (specs []shippedSpec) {
	t.Helper()
	files, err := filepath.Glob("../../specs/*/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		if strings.Contains(file, "ladder") || strings.Contains(file, "examples") || strings.Contains(file, "five-brokers") {
			continue
		}
		out, err := with(0, program, "check", "-q", "--json", file).Output()
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		var result struct {
			Properties []struct{ Name string }
			States     struct{ Generated int }
		}
		if err := json.Unmarshal(out, &result); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		s := shippedSpec{file: file, generated: result.States.Generated}
		for _, p := range result.Properties {
			s.claims = append(s.claims, p.Name)
		}
		if s.generated <= maxGenerated {
			specs = append(specs, s)
		}
	}
	slices.SortFunc(specs, func(a, b shippedSpec) int { return a.generated - b.generated })
	return specs
}
