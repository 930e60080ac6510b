package tla_test

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
)

var (
	updateExpressions = flag.Bool("update", false, "record TLC's results for TestExpressions; needs MC_TLC")
	expressionSeed    = flag.Uint64("expression-seed", recordedSeed, "the seed of TestExpressions; any other than the default needs MC_TLC")
)

const (
	expressionData  = "testdata/expressions/"
	expressionCount = 2000
	recordedSeed    = 1
	failed          = "error" // the result of an expression that has no value
)

// knownDifferences lists the expressions of the recorded seed on which mc deliberately
// differs from TLC. The documentation of packages value, builtin and eval describes every
// such class. With another seed, the test reports members of those classes as failures.
var knownDifferences = map[int]string{
	361:  "ToString writes an interval as a list",
	1774: "TLC matches a tuple pattern only against a function that was written as a tuple",
	1839: "EXCEPT names a field of the empty function, which TLC represents as a tuple",
}

// TestExpressions compares the values and errors of random expressions with TLC's.
// It runs TLC if MC_TLC is set, and otherwise reads the recorded results.
func TestExpressions(t *testing.T) {
	expressions := randomExpressions(*expressionSeed, expressionCount)
	want := resultsOfTLC(t, expressions)
	spec := resolveExpressions(t, expressions)
	differs := map[int]bool{}
	for _, plain := range []bool{false, true} {
		got, errs := evaluateInvariants(t, spec, plain)
		for i, e := range expressions {
			agrees, reported := abbreviate(got[i]) == abbreviate(want[i]), differs[i]
			if !agrees {
				differs[i] = true
			}
			if reason := knownDifferences[i]; reason != "" && *expressionSeed == recordedSeed {
				if agrees {
					t.Errorf("expression %d no longer shows that %s: %s", i, reason, e)
				}
			} else if !agrees && !reported {
				t.Errorf("expression %d (unoptimized: %t): %s\n mc: %s %s\nTLC: %s", i, plain, e, got[i], errs[i], want[i])
			}
		}
	}
	failures := len(want) - len(slices.DeleteFunc(want, func(result string) bool { return result == failed }))
	t.Logf("%d of %d expressions agree; %d fail in TLC", len(expressions)-len(differs), len(expressions), failures)
}

func resultsOfTLC(t *testing.T, expressions []string) []string {
	const path = expressionData + "results.txt"
	header := fmt.Sprintf("TLC's results, one per line, for the expressions with digest %.8x", sha256.Sum256([]byte(strings.Join(expressions, "\n"))))
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		lines := strings.Split(strings.TrimSpace(string(must(os.ReadFile(path)))), "\n")
		if lines[0] != header || *updateExpressions {
			t.Fatal("to evaluate other expressions or record them with -update, set MC_TLC to a command that runs TLC")
		}
		return lines[1:]
	}
	results := evaluateWithTLC(t, command, expressions)
	if *updateExpressions && *expressionSeed == recordedSeed {
		for _, result := range results {
			header += "\n" + abbreviate(result)
		}
		if err := os.WriteFile(path, []byte(header+"\n"), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return results
}

// abbreviate replaces a long result by a digest.
func abbreviate(result string) string {
	if len(result) <= 24 {
		return result
	}
	return fmt.Sprintf("#%.6x", sha256.Sum256([]byte(result)))
}

// writeExpressions writes a model that defines each expression, and returns its path.
// The parameter of a definition keeps TLC from evaluating it in advance.
func writeExpressions(t *testing.T, expressions []string, definitions, invariants string) string {
	var module strings.Builder
	module.WriteString("---- MODULE Random ----\nEXTENDS Operands\n")
	for i, e := range expressions {
		fmt.Fprintf(&module, "E%d(unused) == %s\n", i, e)
	}
	const config = "CONSTANTS m1 = m1 m2 = m2 m3 = m3 INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANT "
	path := writeSpec(t, "Random", module.String()+definitions+"====\n", config+invariants)
	if err := os.WriteFile(filepath.Join(filepath.Dir(path), "Operands.tla"), must(os.ReadFile(expressionData+"Operands.tla")), 0o666); err != nil {
		t.Fatal(err)
	}
	return path
}

// resolveExpressions returns a model that has each expression as an invariant.
func resolveExpressions(t *testing.T, expressions []string) *ir.Spec {
	var definitions, invariants strings.Builder
	for i := range expressions {
		fmt.Fprintf(&definitions, "V%d == E%[1]d(0)\n", i)
		fmt.Fprint(&invariants, " V", i)
	}
	spec, err := resolve.Load(resolve.Options{Module: writeExpressions(t, expressions, definitions.String(), invariants.String())})
	if err != nil {
		t.Fatal(err)
	}
	return spec
}

// evaluateInvariants returns the value of each invariant in the initial state, and the error messages.
func evaluateInvariants(t *testing.T, spec *ir.Spec, plain bool) (results, messages []string) {
	program := must(eval.Compile(spec, eval.Options{Unoptimized: plain}))
	m := program.NewMachine()
	var state eval.State
	if err := m.Init(func(s eval.State) bool { state = slices.Clone(s); return true }); err != nil {
		t.Fatal(err)
	}
	for _, f := range spec.Invariants {
		result, message := failed, ""
		if v, err := m.Value(must(program.Formula(f.Expr)), state, nil); err != nil {
			message, _, _ = strings.Cut(err.Error(), "\n")
			_, message, _ = strings.Cut(message, ": ")
		} else {
			result = m.Heap().Format(v)
		}
		results, messages = append(results, result), append(messages, message)
	}
	return results, messages
}
