package unbounded_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mc/internal/testtier"
)

// Each mutation replaces the first occurrence of an expression within a line.
var mutations = []struct{ name, file, line, right, wrong, test string }{
	{"Nat starts at 1", "builtin.go", "return t.AtMost(t.Zero, n) }))", "t.Zero", "t.One", "Values"},
	{"an argument is always in the domain", "function.go", "t.require(t.asFunction(f).domain.has(x))", "t.asFunction(f).domain.has(x)", "t.True", "Values"},
	{"SubSeq ignores its start", "function.go", "t.Add(i, skipped)", "skipped", "t.Zero", "Values"},
	{"a concatenation switches early", "function.go", "t.merge(t.AtMost(i, f.length)", "t.AtMost", "t.Less", "Values"},
	{"equal sets need one inclusion", "set.go", "t.every(a, b.has), t.every(b, a.has)", "t.every(b, a.has)", "t.True", "Values"},
	{"CHOOSE always has a candidate", "defined.go", "t.require(t.nonempty(candidates))", "t.nonempty(candidates)", "t.True", "Values"},
	{"an empty set has an extremum", "defined.go", "t.Implies(t.nonempty(s), has(first))", "t.nonempty(s)", "t.True", "Values"},
	{"SelectSeq drops one of its first positions", "defined.go", "t.Add(n, t.One)", "t.One", "t.Zero", "Values"},
	{"an action loses its ELSE", "action.go", "{{a.Not(guard), assigned}}", "a.Not(guard)", "a.False", "Loops"},
	{"a count of 0 is a positive count", "../logic/symbol.go", "b.Truth(atom == comparison)", "atom == comparison", "atom != comparison", "Constants"},
	{"an instance holds without its formula", "../logic/facts.go", "b.Implies(q, body)", "q", "b.True", "Values"},
	{"congruence ignores the arguments", "../logic/facts.go", "b.Implies(same, b.Equal(t, u))", "same", "b.True", "Values"},
	{"every formula has a counterexample", "../logic/facts.go", "b.Or(q, b.witness(q))", "q", "b.False", "Values"},
	{"a summand always has its current value", "../logic/facts.go", "b.Implies(premise, b.AtMost(rest, b.Zero))", "premise", "b.AtMost(sum, b.Zero)", "Values"},
	{"every count is positive", "../logic/facts.go", "b.AtMost(b.Zero, count)", "b.Zero", "b.One", "Constants"},
	{"extra elements do not count", "../logic/facts.go", "int64(len(extra)-len(missing))", "len(extra)", "0", "Constants"},
}

// mutantSource lets an environment variable select a mutation, so that one build has them all.
const mutantSource = `
import "os"
var selectedMutant = os.Getenv("MC_MUTANT")
func mutant[T any](name string, right, wrong T) T {
	if name == selectedMutant {
		return wrong
	}
	return right
}`

// buildMutants returns the path of a test program that has every mutation.
func buildMutants(t *testing.T) string {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	texts := map[string]string{"mutant.go": "package unbounded" + mutantSource, "../logic/mutant.go": "package logic" + mutantSource}
	for _, m := range mutations {
		if texts[m.file] == "" {
			text, err := os.ReadFile(m.file)
			check(err)
			texts[m.file] = string(text)
		}
		if strings.Count(texts[m.file], m.line) != 1 {
			t.Fatalf("%s must contain %q exactly once", m.file, m.line)
		}
		line := strings.Replace(m.line, m.right, fmt.Sprintf("mutant(%q, %s, %s)", m.name, m.right, m.wrong), 1)
		texts[m.file] = strings.Replace(texts[m.file], m.line, line, 1)
	}
	dir, replaced := t.TempDir(), map[string]string{}
	for file, text := range texts {
		path, err := filepath.Abs(file)
		check(err)
		replaced[path] = filepath.Join(dir, fmt.Sprint(len(replaced), ".go"))
		check(os.WriteFile(replaced[path], []byte(text), 0o666))
	}
	overlay, program := filepath.Join(dir, "overlay.json"), filepath.Join(dir, "mutants.exe")
	data, err := json.Marshal(map[string]any{"Replace": replaced})
	check(err)
	check(os.WriteFile(overlay, data, 0o666))
	if out, err := exec.Command("go", "test", "-c", "-vet=off", "-overlay", overlay, "-o", program, ".").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program
}

// TestBrokenProver turns on one error at a time, and expects a random test to report a false proof.
func TestBrokenProver(t *testing.T) {
	testtier.FullOnly(t) // It runs the compiler.
	program, found := buildMutants(t), regexp.MustCompile(falseProof+` for seed \d+`)
	for _, m := range mutations {
		t.Run(m.name, func(t *testing.T) {
			cmd := exec.Command(program, "-test.run", "TestRandom"+m.test)
			cmd.Env = append(os.Environ(), "MC_MUTANT="+m.name)
			out, err := cmd.CombinedOutput()
			if err == nil || !found.Match(out) {
				t.Fatalf("the test did not find the error (%v):\n%s", err, out)
			}
			t.Logf("%s", found.Find(out))
		})
	}
}
