package reference

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// TestBrokenEncoder inserts one error at a time into the prover, and expects the random proofs to find it.
func TestBrokenEncoder(t *testing.T) {
	testtier.FullOnly(t) // It runs the compiler.
	found := regexp.MustCompile(`seed \d+ with .*(for the reference evaluator|does not confirm)`)
	for _, c := range []struct{ name, file, old, replacement string }{
		{"CHOOSE takes the last element", "binder.go", "	ordered, found := e.isOrdered(elements), no\n",
			"	ordered, found := e.isOrdered(elements), no\n	elements = slices.Clone(elements)\n	slices.Reverse(elements)\n"},
		{"CHOOSE ignores symmetry", "set.go", "!x.isConstant() || x.moves ||", "!x.isConstant() ||"},
		{"symmetry ignores the literals", "../analysis/symmetry.go", "if Rename(h, v, exchange, nil) != v {", "if Rename(h, v, exchange, nil) != v && false {"},
		{"arithmetic never fails", "builtin.go", "			e.raise(when)\n", ""},
		{"an argument is always in the domain", "function.go", "e.raise(e.and(f.isFunction, result.when).not())", ""},
		{"EXCEPT extends the domain", "function.go", "updated, x.term)\n", "updated, x.term)\n		g.entries[i].when = e.or(x.when, e.same(key, x.key))\n"},
		{"all values are comparable", "compare.go", "				e.raise(e.and(x.when, y.when))\n", ""},
		{"a choice from Nat stops early", "set.go", "return 0, e.cutInt(), true", "return 0, e.cutInt() - 1, true"},
		{"a choice from Seq stops early", "choice.go", "e.chain(e.maxLength, &e.sizes)", "e.chain(e.maxLength-1, &e.sizes)"},
		{"an action loses its last disjunct", "action.go", "for _, disjunct := range x.Args {", "for _, disjunct := range x.Args[:len(x.Args)-1] {"},
		{"an assignment in a branch is never tested", "action.go", "if old.when == yes || e.mode != generating {", "if old.when == yes {"},
		{"a definition ignores the next state", "scope.go", " && (!r.readsNext || r.next == e.next)", ""},
		{"a recursion ends early", "recursion.go", "			e.raise(yes)\n			return\n		}\n", "			return\n		}\n		if e.conditionalDepth > 0 {\n			return\n		}\n"},
		{"the bound on integers is one too large", "bounds.go", "e.atLeast(n, limit+1)", "e.atLeast(n, limit+2)"},
		{"the elements of a set have no bounds", "bounds.go", "return all(x.elements, r.base)", "return yes"},
		{"a choice omits nothing", "choice.go", "c.omits = e.mayProceed()", "c.omits = no"},
		{"ENABLED sees only the last step", "action.go", "found = e.or(found, o.when)", "found = o.when"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if filepath.Base(c.file) == c.file {
				c.file = filepath.Join("../../prover/induction", c.file)
			}
			source := must(filepath.Abs(c.file))
			text := string(must(os.ReadFile(source)))
			if strings.Count(text, c.old) != 1 {
				t.Fatalf("%s must contain %q exactly once", source, c.old)
			}
			broken, overlay := filepath.Join(t.TempDir(), c.file), filepath.Join(t.TempDir(), "overlay.json")
			for path, data := range map[string][]byte{
				broken:  []byte(strings.Replace(text, c.old, c.replacement, 1)),
				overlay: must(json.Marshal(map[string]any{"Replace": map[string]string{source: broken}})),
			} {
				if err := os.WriteFile(path, data, 0o666); err != nil {
					t.Fatal(err)
				}
			}
			out, err := exec.Command("go", "test", "-vet=off", "-failfast", "-timeout", "1h", "-overlay", overlay, "-run", "Proofs$", ".", "-specs", "600", "-disagreements", "1").CombinedOutput()
			if err == nil || !found.Match(out) {
				t.Fatalf("the tests did not find the error (%v):\n%s", err, out)
			}
			t.Logf("%s", found.Find(out))
		})
	}
}
