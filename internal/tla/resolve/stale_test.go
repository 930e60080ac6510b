package resolve

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla/pluscal"
	"mc/internal/tla/source"
)

func staleness(t *testing.T, text string) string {
	t.Helper()
	p, err := pluscal.Prepare(text, compareTranslations, asWritten)
	if err != nil {
		t.Fatal(err)
	}
	if p.Text != text {
		t.Error("the stored translation was replaced")
	}
	if p.Difference == nil {
		return ""
	}
	return p.Difference.Text + "; options (" + p.Difference.Options + ")"
}

func asWritten(*pluscal.Difference) pluscal.Side { return pluscal.Translation }

// wantStaleness replaces the first occurrence of old in a translated module.
func wantStaleness(t *testing.T, text, old, new, want string) {
	t.Helper()
	if !strings.Contains(text, old) {
		t.Fatalf("%q is not in\n%s", old, text)
	}
	if got := staleness(t, strings.Replace(text, old, new, 1)); !strings.Contains(got, want) || (got == "") != (want == "") {
		t.Errorf("with %q for %q: got %q, want %q", new, old, got, want)
	}
}

func translated(t *testing.T, body string) string {
	t.Helper()
	r, err := pluscal.Translate("---- MODULE M ----\n"+body+"\n====\n", pluscal.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r.Text
}

func TestStaleTranslations(t *testing.T) {
	for _, c := range []struct{ module, old, new, want string }{
		{"Procedures.tla", "", "", ""},
		{"Procedures.tla", "CONSTANT N\n", "CONSTANT N\n\n", ""}, // moves an assertion
		{"Procedures.tla", "round < 2)", "round   < 2 (* twice *))", ""},
		{"Procedures.tla", "VARIABLES pc, total", "VARIABLES total, pc", ""},
		{"Procedures.tla", "round < 2)", "round < 3)", "differ at loop"},
		{"Procedures.tla", "fair process", "process", "differ at Spec"},
		{"Procedures.tla", "add:+", "add: ", "differ at Spec"},
		{"Procedures.tla", "spare;", "spare, extra;", "different variables"},
		{"Procedures.tla", "      \\/ Finished;", "\\/ Finished;", "differ at watch"},
		{"Procedures.tla", "total > round }", "total > round", "has an error at line"},
		{"Procedures.tla", `/\ total = 0`, `/\ total = 1`, "differ at Init"},
		{"Procedures.tla", `/\ total = 0`, "`", "not valid"},
		{"Sequential.tla", "termination, ", "", "-lineWidth 60, wf)"},
		{"Endless.tla", "1 - n }", "n }", "differ at Counter"}, // a fair algorithm has a constant checksum
		{"Endless.tla", "--fair algorithm", "--algorithm", "differ at Spec"},
		{"Gate.tla", "", "", ""},
		{"Gate.tla", `THEN /\ `, "THEN /\\ TRUE\n                    /\\ ", ""}, // as release 6a54cf37 wrote it
		{"Gate.tla", `THEN /\ `, "THEN /\\ FALSE\n                    /\\ ", "differ at Write"},
		{"Renamed.tla", `\* END TRANS`, "Extra == 1\n\\* END TRANS", "differ at Extra"},
	} {
		file, err := source.ReadFile(filepath.Join("../pluscal/testdata", c.module))
		if err != nil {
			t.Fatal(err)
		}
		// Without the parentheses, which pcal.trans omits, one of the translations does not parse.
		wantStaleness(t, strings.ReplaceAll(file.Text, "= total = 0", "= (total = 0)"), c.old, c.new, c.want)
	}
}

// Most of these edits leave both checksums valid.
func TestStalenessFollowsTheParsedForm(t *testing.T) {
	const (
		inv = "(* --algorithm A\nvariables x = 0, y = 0;\ndefine\n  Inv == /\\ x < 2\n         /\\ y = 1\n         => x > 0\nend define;\n" +
			"begin a: x := 1;\nend algorithm *)"
		await = "(* --algorithm A { variable x = 0; {\na: await \\/ x = 0\n         \\/ x = 1\n            => x > 0; x := 1 } } *)"
		plain = "(* --algorithm A { variable x = 0; { a: x := x + 1 } } *)"
		fair  = "(* --algorithm A { variable x = 0; fair process (P = 1) { a: x := 1 } } *)"
	)
	for _, c := range []struct{ body, old, new, want string }{
		{inv, "         => x", "            => x", "differ at Inv"},
		{inv, "         => x", "       => x", ""},
		{inv, "       => x > 0\n\n", "          => x > 0\n\n", "differ at Inv"},
		{await, "            => x > 0", "         => x > 0", "differ at a"},
		{await, "            => x > 0", "               => x > 0", ""},
		{plain, "x + 1", "(x) + (1)", ""},
		{plain, "x + 1", "x +", "an expression in the PlusCal algorithm is not valid"},
		{plain, "Terminating == pc = \"Done\" /\\", "Terminating == pc = \"a\" /\\", "differ at Next"},
		{plain, "(* --alg", "\\* PlusCal options (wf)\n(* --alg", "differ at Spec"},
		{plain, "(* --alg", "\\* PlusCal options (lineWidth 100)\n(* --alg", ""},
		{"\\* PlusCal options (wf)\n" + plain, "PlusCal options (wf)", "", "differ at Spec; options (wf)"},
		{"\\* PlusCal options (noDoneDisjunct)\n" + plain, "PlusCal options (noDoneDisjunct)", "", "options (noDoneDisjunct)"},
		{"\\* PlusCal options (nof)\n" + fair, "PlusCal options (nof)", "", "options (nof)"},
		{"\\* The BEGIN TRANSLATION line is below.\nOne == 1\n\\* So is END TRANSLATION.\n" + plain, "", "", ""},
	} {
		wantStaleness(t, translated(t, c.body), c.old, c.new, c.want)
	}
}

// Each edit leaves the checksum of the algorithm valid, and changes that of the translation.
func TestEditOfFairnessMayBeAChangedOption(t *testing.T) {
	const (
		plain = "(* --algorithm A { variable x = 0; { a: x := 1 } } *)"
		fair  = "(* --algorithm A { variable x = 0; fair process (P = 1) { a: assert x = 0 } } *)"
	)
	comment := []string{"Init ==", "\\* a comment\nInit =="}
	for _, c := range []struct {
		body      string
		edits     []string
		isDoubted bool
	}{
		{plain, []string{"Spec == Init /\\ [][Next]_vars", "Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)"}, false},
		{fair, []string{"/\\ WF_vars(P)", ""}, false},
		{"\\* PlusCal options (wf)\n" + plain, append(comment, "PlusCal options (wf)", ""), true},
		{"\\* PlusCal options (wf)\n" + plain, []string{"Init ==", "Helper == 1\nInit ==", "PlusCal options (wf)", ""}, true},
		{fair, []string{"Init ==", "Helper == 1\nInit ==", "(* --alg", "\\* This line moves the assertion.\n(* --alg"}, false},
		{"\\* no options\n" + fair, append(comment, "no options", "PlusCal options (nof)"), true},
		{fair, []string{"/\\ WF_vars(P)", "", "(* --alg", "\\* This line moves the assertion.\n(* --alg"}, true},
	} {
		text := strings.NewReplacer(c.edits...).Replace(translated(t, c.body))
		p, err := pluscal.Prepare(text, compareTranslations, func(d *pluscal.Difference) pluscal.Side { return d.Side })
		if err != nil {
			t.Fatal(err)
		}
		if p.Text != text || p.Difference.IsAmbiguous != c.isDoubted {
			t.Errorf("%q: IsAmbiguous is %t, and mc checks\n%s", c.edits, p.Difference.IsAmbiguous, p.Text)
		}
	}
}

func TestTranslationOfOlderVersionIsCurrent(t *testing.T) {
	for algorithm, edits := range map[string][]string{
		"{ a: skip }": {
			"Terminating == pc = \"Done\" /\\ UNCHANGED vars\n", "",
			`\/ Terminating`, "\\/ (* Disjunct to prevent deadlock on termination *)\n              (pc = \"Done\" /\\ UNCHANGED vars)",
			"pc, x", "x, pc", "x' = x", "UNCHANGED x"},
		"process (P = 1) { a: skip }": {
			"Terminating == /\\ \\A self \\in ProcSet: pc[self] = \"Done\"\n               /\\ UNCHANGED vars\n", "",
			`\/ Terminating`, `\/ ((\A self \in ProcSet: pc[self] = "Done") /\ UNCHANGED vars)`},
	} {
		text := translated(t, "(* --algorithm A { variable x = 0; "+algorithm+" } *)")
		for edit := range slices.Chunk(edits, 2) {
			if !strings.Contains(text, edit[0]) {
				t.Fatalf("%q is not in\n%s", edit[0], text)
			}
			text = strings.ReplaceAll(text, edit[0], edit[1])
		}
		if got := staleness(t, text); got != "" {
			t.Errorf("%s: %s", algorithm, got)
		}
	}
}

// The translations in tlaplus/Examples come from many versions of pcal.trans.
func TestCorpusAlgorithmsHaveNoWarnings(t *testing.T) {
	count := 0
	for _, path := range filesUnder(t, "tlaplus/Examples", ".tla") {
		file, err := source.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if p, err := pluscal.Prepare(file.Text, compareTranslations, asWritten); err == nil {
			if count++; p.Difference != nil || len(p.Warnings) > 0 {
				t.Errorf("%s: %v %v", path, p.Difference, p.Warnings)
			}
		}
	}
	if count < 30 {
		t.Errorf("only %d algorithms", count)
	}
}
