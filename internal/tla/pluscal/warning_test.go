package pluscal

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// wantWarnings requires one warning at each § of a module, and no other. All must match the pattern.
func wantWarnings(t *testing.T, marked, pattern string) {
	t.Helper()
	var want, got []Pos
	text := ""
	for i, part := range strings.Split(marked, "§") {
		if i > 0 {
			want = append(want, positionOf(text, len(text)))
		}
		text += part
	}
	r, err := Translate(text, Options{})
	if err != nil {
		t.Fatalf("%s: %v", marked, err)
	}
	for _, w := range r.Warnings {
		if got = append(got, w.Pos); !regexp.MustCompile(pattern).MatchString(w.Msg) {
			t.Errorf("%s: got %q, want %q", marked, w.Msg, pattern)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s: got %v, want warnings at %v", marked, r.Warnings, want)
	}
}

func TestMacroCapture(t *testing.T) {
	const visit = " macro Visit(k) { Take(); x := k } { a: Visit(x + 1) } }"
	for _, algorithm := range []string{
		`{ variables x, s; macro Take() { with (k \in s) { s := s \ {§k} } }` + visit,
		`{ variables x, s; macro Take() { with (j = 1, k = 2) { if (j = 1) s[§k] := 1 } }` + visit,
		`{ variables x, s; macro Take() { await \E §k \in s : §k > 0 }` + visit,
		`{ variables x, s, k; macro Take() { s := §k }` + visit,
		`{ variables x, s; define { k == 3 } macro Take() { s := §k }` + visit,
		`{ variables x, s, k; macro Take() { §k := 1 } macro Visit(k) { Take() } { a: Visit(x) } }`,
		`{ variables x, s; macro Visit(k) { with (k \in s) { x := §k } } { a: Visit(1) } }`,
		`{ variables x, s; macro In() { with (k \in s) { s := §k } } macro Take() { In() }` + visit,
		`{ variables x, s; macro In() { with (k \in s) { s := §k } } macro Mid(k) { In() } macro Visit(k) { Mid(k) } { a: Visit(1) } }`,
		`{ variable x; macro Take() { x := §k } macro Visit(k) { Take() } { a: with (k \in {5}) { Visit(1) } } }`,
		`{ variable x; macro Take() { x := §k } macro Visit(k) { Take() } procedure Q() { q: Visit(1); return } process (P = 1) variable k; { a: call Q() } }`,
		`{ variable x; macro Take() { x := §k } macro Visit(k) { Take() } process (P = 1) variable k; { a: Visit(1) } }`,
		`variables x, s; macro Take() begin with k \in s do s := s \ {§k} end with end macro;
		 macro Visit(k) begin Take(); x := k end macro; begin a: Visit(1) end algorithm`,

		`{ variables x, s; macro Take() { with (j \in s) { s := s \ {j} } }` + visit,
		`{ variables x, s; macro Take() { s := [k |-> s.k] }` + visit,
		`{ variables x, s; macro Take() { s := k }` + visit, // k can only mean the parameter.
		`{ variables x, s; macro Take(k) { s := k } macro Visit(k) { Take(k + 1); x := k } { a: Visit(x) } }`,
		`{ variables x, k; macro Set(v) { v := 1 } macro Visit(k) { Set(k) } { a: Visit(x) } }`,
		`{ variables x, s; macro Take(v) { with (k \in s) { x := v } } macro Visit(k) { Take(k) } { a: Visit(1) } }`,
		`{ variables x, k; macro Take() { x := k } macro Visit(k) { Take() } { a: Visit(k) } }`,
		`{ variables x, k; macro Take() { x := k } macro Visit(k) { Take() } { a: Take() } }`,
		`{ variables x, s; macro Some(k, p) { await \E k \in s : p } { a: Some(i, i > 0) } }`,
	} {
		wantWarnings(t, inModule(algorithm), `replaces this k with the argument of the macro call at line \d.* parameter k of Visit \(line \d\)`)
	}
	wantWarnings(t, "---- MODULE M ----\nCONSTANT k\n(* --algorithm A { variables x, s; macro Take() { s := §k }\n"+visit+" *)\n====\n", `call at line 4`)
	for imported, k := range map[string]string{"EXTENDS Integers,\n Base": "§k", "INSTANCE Base": "§k", "EXTENDS Integers, TLC": "k"} {
		wantWarnings(t, "---- MODULE M ----\n"+imported+"\n(* --algorithm A { variables x, s; macro Take() { s := "+k+" }"+visit+" *)\n====\n", `replaces this k`)
	}
}

func TestCallInMacroOfFairProcess(t *testing.T) {
	const bump = " procedure Bump() { b: return } "
	for _, algorithm := range []string{
		`{ macro Go() { §call Bump() }` + bump + `fair process (P = 1) { a: Go() } }`,
		`{ macro Go() { if (TRUE) { §call Bump(); goto a } } macro Out() { Go() }` + bump + `fair+ process (P \in 1..2) { a: Out() } }`,
		`{ macro Go() { §call Bump() }` + bump + `procedure Mid() { m: Go(); n: return } fair process (P = 1) { a: call Mid() } }`,
		`{ macro Go() { §call Bump() }` + bump + `fair process (P = 1) { a: Go() } fair process (Q = 2) { c: call Bump() } }`,
		`(* PlusCal options (termination) *) { macro Go() { §call Bump() }` + bump + `process (P = 1) { a: Go() } }`,
		`macro Go() begin §call Bump() end macro; procedure Bump() begin b: return end procedure;
		 fair process P = 1 begin a: Go() end process end algorithm`,

		`{ macro Go() { call Bump() }` + bump + `process (P = 1) { a: Go() } }`,
		`{ macro Go() { call Bump() }` + bump + `fair process (P = 1) { a: Go(); c: call Bump() } }`,
		`(* PlusCal options (nof) *) { macro Go() { call Bump() }` + bump + `fair process (P = 1) { a: Go() } }`,
		`(* PlusCal options (wf) *) { macro Go() { call Bump() }` + bump + `{ a: Go() } }`,
	} {
		wantWarnings(t, inModule(algorithm), `fairness of the process P \(line \d\) to the procedure Bump`)
	}
}

func TestTailCallInRecursiveProcedure(t *testing.T) {
	const leaf, main = "{ procedure Leaf() { l: return } ", " { m: call Walk(1) } }"
	const leave, stay = "a: if (d = 0) { §call Leaf(); return }; ", "a: if (d = 0) { call Leaf(); return }; "
	for _, algorithm := range []string{
		leaf + `procedure Walk(d) { ` + leave + `b: call Walk(d - 1); c: print d; return }` + main,
		leaf + `procedure Walk(d) { ` + leave + `b: call Walk(d - 1); goto a }` + main,
		leaf + `procedure Walk(d) { ` + leave + `b: while (d > 0) { call Walk(d - 1) }; c: return }` + main,
		leaf + `procedure Walk(d) { ` + leave + `b: if (TRUE) { call Walk(0) }; c: if (TRUE) { print d }; e: return }` + main,
		leaf + `procedure Via() { v: call Walk(0); return } procedure Walk(d) { ` + leave + `b: call Via(); c: print d; return }` + main,
		leaf + `procedure Show() { s: print d; return } procedure Via() { v: call Show(); w: return }
		 procedure Walk(d) { ` + leave + `b: call Walk(0); c: call Via(); e: return }` + main,
		`procedure Leaf() begin l: return end procedure;
		 procedure Walk(d) begin a: if d = 0 then §call Leaf(); return end if; b: call Walk(0); c: print d; return end procedure;
		 process P \in {1} begin m: call Walk(1) end process end algorithm`,

		leaf + `procedure Walk(d) { a: if (d = 0) { call Leaf(); r: return }; b: call Walk(0); c: print d; return }` + main,
		leaf + `procedure Show() { s: print d; return } procedure Walk(d) { ` + stay + `b: call Show(); c: call Walk(0); e: return }` + main,
		leaf + `procedure Walk(d) { ` + stay + `b: call Leaf(); c: print d; return }` + main,
		leaf + `procedure Walk(d) { ` + stay + `b: call Walk(d - 1); c: return }` + main,
		leaf + `procedure Walk(d) { ` + stay + `b: call Walk(d - 1); return }` + main,
		leaf + `procedure Walk(d) { ` + stay + `b: if (d = 1) { call Walk(0) } else { print d }; c: return }` + main,
		leaf + `procedure Walk(d) variable v = d; { ` + stay + `b: call Walk(0); c: print v; return }` + main,
		leaf + `procedure Walk(d) { a: if (d = 0) { call Walk(2); return }; b: call Walk(0); c: print d; return }` + main,
	} {
		wantWarnings(t, inModule(algorithm), `parameters of Walk .* so d has a wrong value after the recursive call at line \d`)
	}
}

func TestVariableOfAnotherUnit(t *testing.T) {
	const owner = "process (Owner = 1) variable v = 0; { o: skip } "
	for _, algorithm := range []string{
		`{ ` + owner + `process (P = 2) { a: §v := 5; b: v := 6 } }`,
		`{ process (P \in 2..3) { a: await §v = 0 } ` + owner + `}`,
		`{ ` + owner + `process (P = 2) variable w = §v; { a: skip } }`,
		`{ macro Set(x) { x := 1 } ` + owner + `process (P = 2) { a: Set(§v) } }`,
		`{ macro Set() { §v := 1 } ` + owner + `process (P = 2) { a: Set() } }`,
		`{ procedure Owner(v) { o: return } { a: call Owner(1); b: print §v } }`,
		`process Owner = 1 variable v = 0; begin o: skip end process; process P = 2 begin a: §v := 5 end process end algorithm`,

		`{ ` + owner + `process (P = 2) variable v = 1; { a: v := 5 } }`,
		`{ ` + owner + `process (P = 2) { a: print [v |-> 1].v } }`,
		`{ macro Set() { v := 1 } process (P = 1) variable v; { a: Set() } process (Q = 2) variable v; { b: Set() } }`,
	} {
		wantWarnings(t, inModule(algorithm), `does not declare v, .* variable of the (process|procedure) Owner \(line 2\)`)
	}
}

func TestVariableOfCaller(t *testing.T) {
	const calls, idles = " variable v = 0; { a: call Mark() } ", " variable v = 0; { a: skip } "
	const mark, unmarked = "{ procedure Mark() { m: §v := 1; return } ", "{ procedure Mark() { m: v := 1; return } "
	for _, algorithm := range []string{
		mark + `process (Left = 1)` + calls + `process (Right = 2)` + calls + `}`,
		mark + `process (Left = 1)` + calls + `process (Right = 2)` + idles + `}`,
		mark + `process (Left = 1) { a: call Mark() } process (Right = 2)` + calls + `}`,
		mark + `procedure Via() { w: call Mark(); return } process (Left = 1) variable v; { a: call Via() } process (Right = 2)` + calls + `}`,
		mark + `procedure Left(v) { l: call Mark(); k: return } procedure Right(v) { r: call Mark(); s: return } { a: call Left(1); b: call Right(2) } }`,
		`procedure Mark() begin m: print §v; return end procedure; process Left \in {1} variable v; begin a: call Mark() end process;
		 process Right \in {2} variable v; begin b: call Mark() end process end algorithm`,

		unmarked + `process (Left = 1)` + idles + `process (Right = 2)` + calls + `}`,
		unmarked + `process (Right \in 1..2)` + calls + `}`,
		unmarked + `procedure Right(v) { r: call Mark(); s: return } { a: call Right(2) } }`,
	} {
		wantWarnings(t, inModule(algorithm), `takes v to be the variable of the \w+ Right \(line \d\), even when the \w+ Left \(line 2\) calls Mark`)
	}
}

func TestValueWithoutParentheses(t *testing.T) {
	for _, algorithm := range []string{
		"{ variable x; { a: x := FALSE\n §\\/ TRUE } }",
		"{ variable x = ~(1 > 2)\n §=> FALSE; { a: skip } }",
		"{ process (P = 1) variable x = FALSE §/\\ TRUE; { a: skip } }",
		"variable x; begin a: x := x[1] §∧ TRUE end algorithm",

		"{ variable x; { a: x := FALSE \\/\n TRUE } }",
		"{ variable x; { a: x := (FALSE\n \\/ TRUE) } }",
		"{ variable x; { a: x := IF x\n \\/ TRUE THEN 1 ELSE 2 } }",
		"{ variable x; { a: x[1] := FALSE\n \\/ TRUE } }",
		"{ process (P = 1) variable x = /\\ FALSE /\\ TRUE; { a: skip } }",
		"{ process (P \\in {1}) variable x = FALSE /\\ TRUE; { a: skip } }",
	} {
		wantWarnings(t, inModule(algorithm), "omits the parentheses")
	}
}

func TestAlgorithmAboveModule(t *testing.T) {
	const markers = "\\* BEGIN TRANSLATION\n\\* END TRANSLATION\n"
	inner := inModule("{ variable inner = 0; { skip } }")
	for _, draft := range []string{
		"(* §--algorithm D { variable draft = 0; { skip } } *)\n",
		"(* §--fair algorithm D variable draft = 0; begin skip end algorithm *)\n",
	} {
		wantWarnings(t, draft+inner, "above the module, and not of the algorithm at line 3")
		draft = strings.Replace(draft, "§", "", 1)
		wantWarnings(t, draft+"---- MODULE M ----\n"+markers+"====\n", "")
		for text, want := range map[string]string{
			draft + inner:             "inner",
			translate(t, draft+inner): "inner", // The translation is above the module too.
			translate(t, draft+strings.Replace(inner, "====", markers+"====", 1)): "draft",
		} {
			p, err := Prepare(text, compareText, asWritten)
			if err != nil {
				t.Fatal(err)
			}
			if _, module, _ := strings.Cut(p.Text, "MODULE"); !strings.Contains(module, "VARIABLES pc, "+want) || len(p.Warnings) != 1 || p.Difference != nil {
				t.Errorf("%s: got %+v", text, p)
			}
		}
	}
	if p, err := Prepare("The --algorithm below is new.\n"+inner, compareText, asWritten); err != nil || len(p.Warnings) > 0 {
		t.Errorf("prose above the module: got %v, %v", p, err)
	}
}

func TestWarningCountsLinesOfEarlierTranslation(t *testing.T) {
	wantWarnings(t, "---- MODULE M ----\n\\* BEGIN TRANSLATION\n\n\n\\* END TRANSLATION\n====\n"+
		"--algorithm A { process (P = 1) variable v; { a: skip }\nprocess (Q = 2) { b: §v := 1 } }\n", `\(line 7\)`)
}

func TestInitialSetOfAnotherProcess(t *testing.T) {
	for _, variables := range []string{
		`a = self, b \in {§a}`, `a \in 1..2, b \in 0..§a`, `a = self, c = a + 1, b \in {§c}`,
		`a = 1, b \in {a}`, `a = self, b = a`, `a = self, b \in 1..2`,
	} {
		wantWarnings(t, inModule(`{ process (P \in 1..2) variables `+variables+`; { p: skip } }`), "in the initial set of every process")
	}
	wantWarnings(t, inModule(`{ process (P = 1) variables a \in 1..2, b \in {a}; { p: skip } }`), "")
}

func TestRenamedLabelInTestOfPC(t *testing.T) {
	for definition, mark := range map[string]string{
		`Inv == ~(pc[1] = "cs" /\ pc[2] = "cs")`:             "§",
		`Inv == \E i \in ProcSet : pc[i] \notin {"a", "cs"}`: "§",

		`Inv == ~(pc[1] = "cs_" /\ pc[2] = "cs")`:                         "",
		`Inv == pc[4] = "cs"`:                                             "",
		`Inv == \E i \in 2..3 : pc[i] = "cs"`:                             "",
		`Inv == pc[1] = "Done" => phase = "cs"`:                           "",
		`(* pc[1] = "cs" *)`:                                              "",
		`Inv == \A i, j \in 2..3 : pc[i] = "cs" /\ pc[j] = "cs" => i = j`: "",
		`Inv == \A i ∈ 2..3 : pc[i] = "cs"`:                               "",
		`Inv == pc[1] = "cs" (* not "cs_" *)`:                             "§",
		`\* pc[1] = "cs"`:                                                 "",
	} {
		module := "---- MODULE M ----\n(* --algorithm A { process (P = 1) { " + mark + "cs: skip } process (Q \\in 2..3) { cs: skip } } *)\n" + definition + "\n====\n"
		if strings.Contains(definition, "pc[4]") {
			module = strings.Replace(module, `\in 2..3`, "= 4", 1)
		}
		wantWarnings(t, module, `renames this label to cs_, .* pc at line 3 `)
		translated := translate(t, strings.Replace(module, "§", "", 1))
		wantWarnings(t, strings.Replace(translated, "{ cs: skip", "{ "+mark+"cs: skip", 1), `pc at line \d\d `)
	}
}

func TestRenamedLabelOfProcedure(t *testing.T) {
	wantWarnings(t, inModule(`{ procedure Q() { cs: return } process (P \in 1..2) { cs: await pc[1] = "cs" } }`), "")
}

func TestSecondAlgorithmInModule(t *testing.T) {
	const header = "---- MODULE M ----\n"
	wantWarnings(t, header+strings.Replace(smallAlgorithm, "--", "§--", 1)+smallAlgorithm+"====\n", "ignores the algorithm at line 3")
	wantWarnings(t, header+smallAlgorithm+"====\n"+smallAlgorithm, "")
	wantWarnings(t, header+smallAlgorithm+"====\n"+smallAlgorithm+"====\n", "")
	for _, between := range []string{"(*\n=====\n*)\n", "---- MODULE Inner ----\n====\n"} {
		wantWarnings(t, header+strings.Replace(smallAlgorithm, "--", "§--", 1)+between+smallAlgorithm+"====\n", "ignores the algorithm at line [56]")
	}
	wantWarnings(t, header+smallAlgorithm+"(* The text --algorithm A { starts it. *)\n====\n", "")
}
