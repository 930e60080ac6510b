package resolve

import (
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla/ir"
	"mc/internal/tla/pluscal"
	"mc/internal/tla/source"
)

// algorithmOptions select the text of the module M, which may extend a module Base with the given body.
func algorithmOptions(text, base string) Options {
	files := map[string]string{"M.tla": text, "Base.tla": "---- MODULE Base ----\n" + base + "\n====\n", "M.cfg": "SPECIFICATION Spec"}
	return Options{Module: "M.tla", ReadFile: func(path string) (*source.File, error) {
		if text, ok := files[filepath.Base(path)]; ok {
			return source.NewFile(path, []byte(text)), nil
		}
		return nil, fs.ErrNotExist
	}}
}

func loadAlgorithm(t *testing.T, text, base string) ir.Source {
	t.Helper()
	spec := load(t, algorithmOptions(text, base))
	own := spec.Sources[0]
	if warned := len(spec.Warnings) > 0; warned != (own.Stale || len(own.TranslationWarnings) > 0) {
		t.Errorf("the warnings %v do not match the verdict for\n%s", spec.Warnings, text)
	}
	return own
}

func TestAlgorithmThatIsNotChecked(t *testing.T) {
	testtier.Long(t)
	const (
		algorithm = "(* --algorithm A { variable x = 0; { a: x := 1 } } *)"
		behavior  = "VARIABLE y\nSpec == y = 0 /\\ [][y' = y]_y\n"
		prose     = "\\* The --algorithm keyword starts it.\n"
	)
	text := translated(t, algorithm)
	edit := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(text) }
	plain := func(comment string) string { return "---- MODULE M ----\n" + comment + "\n" + behavior + "====\n" }
	stale := []string{
		edit("--algorithm", "-- algorithm", "x := 1", "x := "),
		edit("--algorithm", "-- algorithm", "BEGIN TRANS", "BEGIN_TRANS"),
		edit("(* --alg", prose+"(* --alg", "BEGIN TRANS", "BEGIN_TRANS"),
		edit("(* --alg", prose+"(* --alg", "x := 1", "x := 2"),
		edit(`\* BEGIN`, "(*\n\\* BEGIN", "====", "*)\n"+behavior+"===="),
		edit(`\* BEGIN`, behavior+"====\n\\* BEGIN"),
		edit("BEGIN TRANS", "BEGIN_TRANS", "x := 1", "await"),
		plain(algorithm),
		plain(strings.Replace(algorithm, "x := 1", "x := ", 1)),
		plain(strings.Replace(algorithm, "--", "-- ", 1)),
		edit("--algorithm ", "—algorithm\u00a0"),
		edit("(* --alg", strings.Repeat("\\* all the variables\n", 1001)+"(* -- alg"),
		edit("(* --alg", strings.Repeat("\\* all the variables\n", 20_000)+"(* -- alg"),
		edit("(* --alg", "---- MODULE Inner ----\n====\n(* --alg", `\* BEGIN`, "(*\n\\* BEGIN", "====", "*)\n"+behavior+"===="),
		edit("(* --alg", "\\* ---- MODULE overview\n(* --alg", `\* BEGIN`, "(*\n\\* BEGIN", "====", "*)\n"+behavior+"===="),
	}
	conflicting := plain(algorithm + "\n\\* BEGIN TRANSLATION\n(* A comment *) ASSUME TRUE\n\\* END TRANSLATION")
	if _, err := Load(algorithmOptions(conflicting, "")); err == nil || !strings.Contains(err.Error(), "Spec is already defined") {
		t.Errorf("got %v for a module whose own Spec conflicts with the fresh translation", err)
	}
	for _, start := range []string{"-- algorithm", "--Algorithm", "algorithm", "--algoritm", "--alogrithm", "--fairalgorithm", "--Fair algorithm", "A title\n-algorithm"} {
		stale = append(stale, edit("--algorithm", start))
	}
	for _, line := range []string{"BEGIN_TRANSLATION", "Begin translation", "BEGIN TRANSLATON", "BEGIN\tTRANSLATION", ""} {
		stale = append(stale, edit("BEGIN TRANSLATION", line))
	}
	for _, text := range stale {
		if !loadAlgorithm(t, text, "").Stale {
			t.Errorf("this module passes:\n%s", text)
		}
	}
	for _, text := range []string{
		text,
		edit("(* --alg", prose+"(* --alg"),
		edit(algorithm, "(* The algorithm that process 1 runs was removed. *)"),
		edit(algorithm, "(* algorithm A { was here. *)"),
		plain(prose),
		plain("\\* ---- Algorithm state variables ----\n\\* A step is y := y."),
		plain("(* Peterson -- algorithm for process i: flag[i] := TRUE *)"),
		plain(strings.Replace(text, "MODULE M", "MODULE Inner", 1)),
		plain("") + strings.Replace(text, "MODULE M", "MODULE Later", 1),
		edit("(* --alg", "(*\n"+strings.Repeat("VARIABLES near BEGIN TRANSLATION\n", 20_000)+"*)\n(* --alg"),
		"---- MODULE M ----\n" + algorithm + "\n\\* BEGIN TRANSLATION\n(* To do:\n translate *)\n\\* END TRANSLATION\n====\n",
		plain("(* PlusCal starts with --algorithm Name { and ends with a brace. *)"),
		plain(strings.Replace(algorithm, "--", "", 1)),
	} {
		if loadAlgorithm(t, text, "").Stale {
			t.Errorf("this module is stale:\n%s", text)
		}
	}
}

func TestTextBetweenMarkersIsKept(t *testing.T) {
	const text = "---- MODULE M ----\n(* --algorithm A { { a: skip } } *)\n\\* BEGIN TRANSLATION\n" +
		"(* A comment *) VARIABLE y Spec == y = 0 /\\ [][y' = y]_y\n\\* END TRANSLATION\n====\n"
	if _, translated := pluscal.Find(text); !translated || !loadAlgorithm(t, text, "").Stale {
		t.Error("a definition after a comment does not count as a translation")
	}
}

func TestMacroCapturesOnlyDeclaredNames(t *testing.T) {
	for _, c := range []struct {
		base, before, define, after string
		want                        int
	}{
		{base: "k == 1", want: 1},
		{before: "k == 1", want: 1},
		{define: "define { k == 1 }", want: 1},
		{base: "Other == 1"},
		{base: "LOCAL k == 1"},
		{before: `\* k is a key.`},
		{before: `\* ---- MODULE overview: k is a key.`},
		{before: `All == \A k \in {1} : k = 1`},
		{define: `define { All == \A k \in {1} : k = 1 }`},
		{after: "k == 1"},
	} {
		body := "EXTENDS Base\n" + c.before + "\n(* --algorithm A { variable x = 0; " + c.define +
			" macro Take() { x := k } macro Visit(k) { Take() } { a: Visit(2) } } *)\n" + c.after
		for _, text := range []string{"---- MODULE M ----\n" + body + "\n====\n", translated(t, body)} {
			if got := loadAlgorithm(t, text, c.base).TranslationWarnings; len(got) != c.want {
				t.Errorf("%+v: got %v", c, got)
			}
		}
	}
}
