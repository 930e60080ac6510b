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

	"mc/internal/test/testtier"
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
	{"every count is positive", "../logic/facts.go", "b.AtMost(b.Zero, count)", "b.Zero", "b.One", "Constants"},
	{"extra elements do not count", "../logic/facts.go", "int64(len(extra)-len(missing))", "len(extra)", "0", "Constants"},
	{"a weight may be negative", "../logic/facts.go", "max(0, weights[i])", "max(0, weights[i])", "weights[i]", "Facts"},
	{"a combination is strict", "../logic/facts.go", "b.Implies(premise, b.AtMost(total, b.Zero))", "b.AtMost", "b.Less", "Facts"},
	{"a combination needs no premise", "../logic/facts.go", "b.And(premise, b.AtMost(sum, b.Zero))", "premise", "b.True", "Sums"},
	{"a division has no remainder", "../logic/facts.go", "b.Divide(x, y)), b.Modulo(x, y))", "b.Modulo(x, y)", "b.Zero", "Facts"},
	{"a negative number keeps its remainder", "../logic/facts.go", "ifReduced(b.Add(x, y))", "b.Add(x, y)", "b.Subtract(b.Zero, x)", "Facts"},
	{"a tally is strict", "../logic/facts.go", "b.AtMost(leftTotal, rightTotal)", "b.AtMost", "b.Less", "Quorums"},
	{"a tally allows an overlap", "../logic/facts.go", "b.AtMost(inLeft, inRight)", "inRight", "b.Add(inRight, inRight)", "Facts"},
	{"an interval lacks an end", "../logic/facts.go", "b.Add(b.Subtract(high, low), b.One)", "b.One", "b.Zero", "Counts"},
	{"an empty interval has a negative count", "../logic/facts.go", "b.If(b.AtMost(low, high)", "b.AtMost(low, high)", "b.True", "Facts"},
	{"all counts have one handle", "../logic/facts.go", "Handle, count.args...)", "count.args", "Map(count.args, func(*Term) *Term { return count.args[0] })", "Facts"},
	{"one bound makes a set finite", "../logic/finite.go", "b.limits(f, x, -1, open)", "-1", "int64(1)", "Finiteness"},
	{"one finite part makes a union finite", "../logic/finite.go", "!implies(b.Not(a))", "!implies(b.Not(a))", "!implies(b.Not(t.args[0]))", "Finiteness"},
	{"a quantified variable is a bound", "../logic/finite.go", "i >= 0 && b.confines(f, v, open)", "b.confines(f, v, open)", "true", "Finiteness"},
	{"the keys of finite sets are finitely many", "../logic/finite.go", "a.sort == Int && parts > 0", "parts > 0", "true", "Finiteness"},
	{"all subsets are equal", "choice.go", "t.subsetFor(base, t.unknown(from, logic.Handle))", "from", `supply{name: "one"}`, "Quorums"},
	{"all functions are equal", "choice.go", "partsOf(t.unknown(from, logic.Handle))", "from", `supply{name: "one"}`, "Quorums"},
	{"there is only one quorum", "choice.go", "handle := t.unknown(from, logic.Handle)", "from", `supply{name: "one"}`, "Quorums"},
	{"every subset is a quorum", "choice.go", "t.Apply(name, logic.Bool, handle)", "t.Apply(name, logic.Bool, handle)", "t.True", "Quorums"},
	{"an arbitrary subset is the whole set", "prove.go", "return p.pickSubset(base, from)", "p.pickSubset(base, from)", "base", "Quorums"},
	{wrongFlag, "defined.go", "if !s.finite {", "s.finite", "true", ""},
	{wrongFlag, "defined.go", "if s.finite && onlyScalars", "s.finite", "true", ""},
	{wrongFlag, "builtin.go", "s := operand(); s.finite", "s.finite", "true", ""},
	{noGuard, "defined.go", "isFinite := t.Finite(x, member)", "t.Finite(x, member)", "t.True", ""},
	{wrongWeights, "../logic/simplex.go", "= -r.factors[j]", "-r.factors[j]", "int64(j % 2)", ""},
}

// These mutations have no test of their own. Only the first two together can cause a false proof.
const wrongFlag, noGuard, wrongWeights = "every set is expected to be finite", "every set has a minimum", "the simplex method gives wrong weights"

// mutantSource lets an environment variable select a mutation, so that one build has them all.
const mutantSource = `
import ("os"; "strings")
var selectedMutants = os.Getenv("MC_MUTANT")
func mutant[T any](name string, right, wrong T) T {
	if strings.Contains(selectedMutants, name) {
		return wrong
	}
	return right
}`

// buildMutants returns the paths of the test programs of both packages, with every mutation.
func buildMutants(t *testing.T) (programs []string) {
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
	overlay := filepath.Join(dir, "overlay.json")
	data, err := json.Marshal(map[string]any{"Replace": replaced})
	check(err)
	check(os.WriteFile(overlay, data, 0o666))
	for i, pkg := range []string{"../logic", "."} {
		programs = append(programs, filepath.Join(dir, fmt.Sprint(i, ".exe")))
		if out, err := exec.Command("go", "test", "-c", "-vet=off", "-overlay", overlay, "-o", programs[i], pkg).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	return programs
}

// TestBrokenProver turns on one error at a time, and expects a random test to report a false proof.
// An error in a part that no proof relies on must not cause one.
func TestBrokenProver(t *testing.T) {
	testtier.FullOnly(t) // It runs the compiler.
	programs, pattern := buildMutants(t), regexp.MustCompile(falseProof+`( for seed \d+)?|panic: .*`)
	run := func(mutants, tests string, environment ...string) (found string) {
		for _, program := range programs {
			cmd := exec.Command(program, "-test.run", tests)
			cmd.Env = append(append(os.Environ(), "MC_MUTANT="+mutants), environment...)
			out, _ := cmd.CombinedOutput() // A harmless error may fail a test by losing proofs.
			found += string(pattern.Find(out))
		}
		return found
	}
	for _, m := range mutations {
		if m.test == "" {
			continue
		}
		t.Run(m.name, func(t *testing.T) {
			found := run(m.name, "TestRandom"+m.test)
			if t.Log(found); !strings.HasPrefix(found, falseProof) {
				t.Error("the test did not find the error")
			}
		})
	}
	for mutants, want := range map[string]string{wrongFlag: "", wrongWeights: "", wrongFlag + noGuard: falseProof} {
		if found := run(mutants, "TestClaims|TestQuorums|TestRandom(Sums|Counts)", "MC_TEST_TIER="); found != want {
			t.Errorf("if %s, the tests report %q, want %q", mutants, found, want)
		}
	}
}
