package pluscal

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

func inModule(algorithm string) string {
	return "---- MODULE M ----\n(* --algorithm A " + algorithm + " *)\n====\n"
}

func read(t testing.TB, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(data), "\r\n", "\n")
}

// goldenModules returns the modules in testdata, whose translations pcal.trans wrote.
func goldenModules(t testing.TB) map[string]string {
	paths, _ := filepath.Glob("testdata/*.tla")
	if len(paths) == 0 {
		t.Fatal("testdata has no modules")
	}
	modules := map[string]string{}
	for _, path := range paths {
		modules[filepath.Base(path)] = read(t, path)
	}
	return modules
}

func withoutTranslation(text string) string {
	m := splitModule(text, 0)
	return m.before + m.after
}

func translate(t *testing.T, text string) string {
	t.Helper()
	r, err := Translate(text, Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r.Text
}

func TestOutputEqualsThatOfPcalTrans(t *testing.T) {
	variants := map[string]func(string) string{
		"LF":       func(s string) string { return s },
		"CRLF":     func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") },
		"BOM":      func(s string) string { return "\ufeff" + s },
		"Latin-1":  func(s string) string { return s + "caf\xe9\n" },
		"no final": func(s string) string { return strings.TrimSuffix(s, "\n") },
	}
	for name, golden := range goldenModules(t) {
		for variant, vary := range variants {
			t.Run(name+"/"+variant, func(t *testing.T) {
				want := vary(golden)
				if got := translate(t, vary(withoutTranslation(golden))); got != want {
					t.Errorf("the first translation is\n%s", got)
				}
				if got := translate(t, want); got != want {
					t.Errorf("an up-to-date module changed to\n%s", got)
				}
				if got := translate(t, strings.Replace(want, "Init ==", "Old ==", 1)); got != want {
					t.Errorf("the replaced translation is\n%s", got)
				}
			})
		}
	}
}

func TestRandomAlgorithms(t *testing.T) {
	cases := strings.Split(read(t, "testdata/random.txt"), "#### ")[1:]
	if len(cases) < 100 {
		t.Fatalf("only %d cases", len(cases))
	}
	for _, c := range cases {
		heading, text, _ := strings.Cut(c, "\n")
		list, want, _ := strings.Cut(heading, " => ")
		var o Options
		for args := strings.Fields(list); len(args) > 0; {
			var err error
			if args, err = o.Set(args); err != nil {
				t.Fatal(err)
			}
		}
		got := "rejected"
		if r, err := Translate(text, o); err == nil {
			got = strings.Join(checksumPattern().FindStringSubmatch(r.Text)[1:], " ")
		}
		if got != want {
			t.Errorf("got %s for %s", got, c)
		}
	}
}

// In each case, § marks the position of the error.
func TestErrors(t *testing.T) {
	for algorithm, want := range map[string]string{
		`{ process (P = 1) { §skip } }`:                                    "missing label: .* first statement",
		`{ variable x; { a: x := 1; §x := 2 } }`:                           "missing label: .* already assigned to x",
		`{ { a: skip; §while (TRUE) skip } }`:                              "missing label: .* while",
		`{ { a: goto a; §skip } }`:                                         "missing label: .* follows a call, return or goto",
		`{ { a: if (TRUE) { b: skip }; §skip } }`:                          "missing label: .* follows an if or either",
		`{ procedure P(x) { p: x := 1; §return } { a: call P(1) } }`:       "missing label: .* already assigned to x",
		`{ variable x; { a: x := 1; with (i = 1) §x := 2 } }`:              "assigns to x twice",
		`{ variable x; { a: §x := 1 || x[1] := 2 } }`:                      "assigns to x twice",
		`{ { a: with (i = 1) { b: §skip } } }`:                             "with statement cannot contain a label",
		`{ variable x; { with (i = 1) { x := 1; §x := 2 } } }`:             "with statement cannot contain a label",
		`{ macro m() { §a: skip } { m() } }`:                               "macro cannot contain a label",
		`{ { §Done: skip } }`:                                              "reserved",
		`{ { a: skip; a: §skip } }`:                                        "already declared",
		`{ variable §pc; { skip } }`:                                       "translation uses the variable pc",
		`{ variable x; process (P = 1) variable §x; { a: skip } }`:         "already declared",
		`{ { a: §goto b } }`:                                               "no label b",
		`{ { §x := 1 } }`:                                                  "x is not a variable",
		`{ { §return } }`:                                                  "only in a procedure",
		`{ { §call P() } }`:                                                "no procedure P",
		`{ procedure P(x) { return } { §call P() } }`:                      "1 parameter",
		`{ macro m() { §m() } { m() } }`:                                   "no macro m",
		`{ macro m(x) { §x := 1 } { m(2) } }`:                              "must be a variable",
		`{ { §either skip } }`:                                             `no "or"`,
		`{ variable x; { x §= 1 } }`:                                       `uses ":="`,
		`{ variable x, y; { x := 1 y §:= 2 } }`:                            "semicolon is probably missing",
		`{ { if (TRUE) { skip } §skip } }`:                                 `semicolon after the "}"`,
		`{ { print (1 §; } }`:                                              "is not closed",
		`{ { print §"é" } }`:                                               "only printable ASCII",
		`{ { print a §\b } }`:                                              "not a TLA\\+ operator",
		`begin if TRUE then skip end §while end algorithm`:                 `expected "if"`,
		`{ { while (TRUE) skip } } PlusCal options §(fast)`:                `unknown option "fast"`,
		`{ { ` + strings.Repeat("{", maxDepth) + `§` + `{ skip } } }`:      "nested more than 200",
		`{ variable x; procedure P(y) { return } { §call P(1); goto z } }`: "no label z",
	} {
		before, after, _ := strings.Cut(inModule(algorithm), "§")
		_, err := Translate(before+after, Options{})
		e, ok := errors.AsType[*Error](err)
		if !ok || e.Pos != positionOf(before, len(before)) || !regexp.MustCompile(want).MatchString(e.Msg) {
			t.Errorf("%s: got %v, want %v: %s", algorithm, err, positionOf(before, len(before)), want)
		}
	}
}

func TestLimits(t *testing.T) {
	testtier.Long(t)
	var macros, arguments, variables strings.Builder
	for i := range 40 {
		fmt.Fprintf(&macros, "macro m%d() { m%d(); m%[2]d() } ", i+1, i)
		fmt.Fprintf(&arguments, "macro m%d(x) { m%d(x + x) } ", i+1, i)
	}
	for i := range maxNames + 1 {
		fmt.Fprintf(&variables, "v%d, ", i)
	}
	for want, algorithm := range map[string]string{
		"expand to more":   "{ macro m0() { skip } " + macros.String() + "{ m40() } }",
		"tokens":           "{ macro m0(x) { print x } " + arguments.String() + "{ m40(1) } }",
		"more than 10000":  "{ variables " + variables.String() + "{ skip } }",
		"larger than 16 M": "{ variable x, " + strings.Repeat("y", 1<<16) + "; {" + strings.Repeat("x := 1;", 300) + "} }",
	} {
		if _, err := Translate(inModule(algorithm), Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// For these algorithms, pcal.trans writes invalid TLA+ or returns to the wrong label.
func TestDeliberateDifferences(t *testing.T) {
	for algorithm, want := range map[string]string{
		`{ procedure P() { p: call P(); return } { a: call P() } }`:           "p == /\\ pc = \"p\"\n     /\\ pc' = \"p\"\n",
		`begin a: if TRUE then else skip end if end algorithm`:                `THEN /\ TRUE`,
		`{ variable a; procedure P() { p: return } { a: call P(); goto a } }`: `pc        |->  "a_" ]`,
	} {
		if got := translate(t, inModule(algorithm)); !strings.Contains(got, want) {
			t.Errorf("the translation lacks %q:\n%s", want, got)
		}
	}
}

func TestTranslationBeforeAlgorithm(t *testing.T) {
	const text = "---- MODULE M ----\n\\* BEGIN TRANSLATION\n\\* END TRANSLATION\n====\n--algorithm A { { assert FALSE } }\n"
	once := translate(t, text)
	if !strings.Contains(once, "assertion at line 5, column 19.") || translate(t, once) != once {
		t.Errorf("got\n%s", once)
	}
	_, err := Translate(strings.Replace(once, "assert FALSE", "return", 1), Options{})
	if e, ok := errors.AsType[*Error](err); !ok || e.Line != strings.Count(once, "\n") {
		t.Errorf("got %v, want an error in the last line", err)
	}
}

func FuzzTranslate(f *testing.F) {
	for _, text := range goldenModules(f) {
		f.Add(withoutTranslation(text))
	}
	f.Add(inModule(`{ macro m(a) { a[1] := a } variable x; { m(x.f) } }`))
	f.Fuzz(func(t *testing.T, text string) {
		if p, err := Prepare(text, compareText, asWritten); err == nil {
			for i := 0; i < len(p.Text); i += 7 {
				if from, to := p.Locate(i, min(i+9, len(p.Text))); from < 0 || from > to || to > len(text) {
					t.Fatalf("offset %d is located at %d to %d", i, from, to)
				}
			}
		}
		r, err := Translate(text, Options{AddLabels: true})
		if e, ok := errors.AsType[*Error](err); ok && (e.Line < 1 || e.Col < 1 || e.Offset > len(text)) {
			t.Fatalf("the error %v has no position", err)
		}
		// A string in the algorithm can imitate the lines and the options that the translator looks for.
		if err != nil || strings.Count(r.Text, "TRANSLATION") != 2 || strings.Contains(text, "PlusCal") || strings.Count(r.Text, "--") != strings.Count(text, "--") {
			return
		}
		if again, err := Translate(r.Text, Options{AddLabels: true}); splitModule(text, 0).begin == "" && (err != nil || again.Text != r.Text) {
			t.Fatalf("a second translation differs: %v", err)
		}
	})
}
