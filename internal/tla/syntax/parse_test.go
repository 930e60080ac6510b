package syntax

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla/source"
)

var expressions = []struct{ text, tree string }{
	{`a + b * c - d`, `(+ a (- (* b c) d))`},
	{`a - b - c`, `(- (- a b) c)`},
	{`-7 \div 2`, `(-. (\div 7 2))`},
	{`-7 % 2`, `(% (-. 7) 2)`},
	{`a ^ -b * c`, `(* (^ a (-. b)) c)`},
	{`~a = b /\ c`, `(\land (\lnot (= a b)) c)`},
	{`DOMAIN f \cup S`, `(\union (DOMAIN f) S)`},
	{`SUBSET 1..3`, `(SUBSET (.. 1 3))`},
	{`UNION S \X T \X U`, `(UNION (\times S T U))`},
	{`DOMAIN s \o t`, `(DOMAIN (\o s t))`},
	{`SUBSET S \ T`, `(\ (SUBSET S) T)`},
	{`A \cup UNION B \cup C`, `(\union (\union A (UNION B)) C)`},
	{`SUBSET 1..n \cap T`, `(\intersect (SUBSET (.. 1 n)) T)`},
	{`DOMAIN f ... g`, `(... (DOMAIN f) g)`},
	{`A \X B \times C`, `(\times A B C)`},
	{`(A \X B) \X C`, `(\times (\times A B) C)`},
	{`f[a, b].NEW'[c]`, `(Index (' (Dot (Index f a b) NEW)) c)`},
	{`<<\b101, \o17, \hfF, 010, 1..2, 1.5, 2PC>>`, `(Tuple 5 15 255 10 (.. 1 2) (Decimal) 2PC)`},
	{`"a\"\\\n(*" \o s`, `(\o "a\"\\\n(*" s)`},
	{"a (* b (* c *) *) + \\* (*\n d", `(+ a d)`},
	{`∀ x ∈ ℕ : ¬⟨x⟩ ≠ y`, `(Quantifier \A (x Nat) (\lnot (/= (Tuple x) y)))`},
	{`\E a, b \in S, <<c>> \in T : \EE d : e`, `(Quantifier \E (a b S) (c Tuple T) (Quantifier \EE d e))`},
	{`CHOOSE x : x \notin S`, `(Choose x (\notin x S))`},
	{`1 + IF a THEN b ELSE c + 2`, `(+ 1 (If a b (+ c 2)))`},
	{`CASE a -> CASE b -> c [] OTHER -> d [] e -> f`, `(Case (a (Case (b c) d)) (e f))`},
	{`LET a == b c ++ d == e IN a`, `(Let (OperatorDef a b) (OperatorDef ++ c d e) a)`},
	{`{x \in S : x \in T}`, `(SetFilter (x S) (\in x T))`},
	{`{(x \in S) : x \in T}`, `(SetMap (\in x S) (x T))`},
	{`{x \in S, {}}`, `(SetEnum (\in x S) (SetEnum))`},
	{`{a, x \in S}`, `(SetEnum a (\in x S))`},
	{`[x, y \in S |-> [a |-> [b : [S -> T]]]]`, `(Function (x y S) (Record (a (RecordSet (b (FunctionSet S T))))))`},
	{`[f EXCEPT !.a[1, 2] = @, ![b] = c]`, `(Except f ("a" (Tuple 1 2) (At)) (b c))`},
	{`[][x \in S]_v => <><<A>>_<<v>>`, `(=> ([] (Subscripted (\in x S) v)) (<> (Subscripted Angle A (Tuple v))))`},
	{`WF_I!v(A(p))`, `(Fairness (Qualified I v) (A p))`},
	{`SF_v(p)(A)`, `(Fairness Strong (v p) A)`},
	{`F(-, -1, /\, LAMBDA x : x)`, `(F - (-. 1) \land (Lambda x x))`},
	{`I(a)!Op!2!<<`, `(Qualified (I a) Op 2 <<)`},
	{`a + l(x) :: b * c`, `(+ a (Label l x (* b c)))`},
	{"/\\ \\/ a\n   \\/ b\n/\\ c\n=> d", `(=> (Junction \land (Junction \lor a b) c) d)`},
	{"/\\ a\n/\\ b\n => c", `(Junction \land a (=> b c))`},
	{"/\\ \\E x : a\n/\\ b", `(Junction \land (Quantifier \E x a) b)`},
	{"  \t\\/ a\n        \\/ b", `(Junction \lor a b)`},
	{"∧ ∨ a\r\n  ∨ b", `(Junction \land (Junction \lor a b))`},
}

func TestExpressions(t *testing.T) {
	for _, test := range expressions {
		e, err := ParseExpr(file(test.text))
		if err != nil {
			t.Error(err)
		} else if got := format(e); got != test.tree {
			t.Errorf("%s\n got %s\nwant %s", test.text, got, test.tree)
		}
	}
}

func TestSpansIncludeParenthesizedOperands(t *testing.T) {
	e, err := ParseExpr(file(` (a + b) * (WF_v(A)) \* comment`))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	walk(e, func(x any) {
		if e, ok := x.(Expr); ok {
			got = append(got, e.Where().Text())
		}
	})
	if want := []string{"(a + b) * (WF_v(A))", "a + b", "a", "b", "WF_v(A)", "v", "A"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

var units = []struct{ text, tree string }{
	{`CONSTANTS a, F(_, _), _+_, -._ VARIABLES x`, `(Constants a (F 2) (+ 2) (-. 1)) (Variables x)`},
	{`RECURSIVE F(_) LOCAL f[x \in S] == x`, `(Recursive (F 1)) (FunctionDef Local f (x S) x)`},
	{`-. a == b c ^+ == d`, `(OperatorDef -. a b) (OperatorDef ^+ c d)`},
	{`I(p) == INSTANCE M WITH + <- SUBSET a == b`, `(Instance I p M (+ SUBSET)) (OperatorDef a b)`},
	{`ASSUME A == a ---- AXIOM b`, `(Assume A a) (Assume Axiom b)`},
	{`---- MODULE N ---- EXTENDS M ==== LOCAL INSTANCE N`, `(Module N M) (Instance Local N)`},
	{`LEMMA L == ASSUME NEW x \in S, P PROVE Q
	  <1>1. CASE x = 1
	    <2> DEFINE d == 1 e == 2
	    <2>a. PICK y \in S : P OBVIOUS
	    <2> QED BY <2>a DEF d, +
	  <1> QED PROOF OMITTED
	  USE DEF L
	  a == b`, `(Theorem L (AssumeProve (New CONSTANT x S) P Q)) (OperatorDef a b)`},
}

func TestUnits(t *testing.T) {
	for _, test := range units {
		m, err := Parse(moduleFile(test.text))
		if err != nil {
			t.Error(err)
		} else if got := format(m.Units); got != test.tree {
			t.Errorf("%s\n got %s\nwant %s", test.text, got, test.tree)
		}
	}
}

func TestErrors(t *testing.T) {
	for _, test := range []struct{ text, at, want string }{
		{`a == b /\ c \/ d`, "2:13", "align the bullets"},
		{`a == b = c = d`, "2:12", "add parentheses"},
		{`a == b != c`, "2:8", "# or /="},
		{`a = 1`, "2:1", "write == to define a"},
		{`a == IF b == 1 THEN c ELSE d`, "2:9", "write = instead of =="},
		{"a == IF b THEN c\nd == 1", "3:1", `expected "ELSE"`},
		{"a == /\\ (b\n     )", "3:6", "right of its bullet"},
		{"a == {b,}", "2:9", "preceding comma"},
		{"VARIABLE x,\nInit == 1", "3:1", "preceding comma"},
		{"a == (b", "3:1", `T.tla:2:6: the matching "("`},
		{`a == [x \in S -> 1]`, "2:15", `expected "|->"`},
		{`a == [1, 2]`, "2:8", "for a sequence"},
		{`a == x<-1`, "2:7", "put a space"},
		{`a == "b`, "2:6", "string is not closed"},
		{`a == "b\q"`, "2:8", "unknown escape"},
		{`a == “b”`, "2:6", "ASCII"},
		{`café == 1`, "2:4", "ASCII letters"},
		{"a == \x1b", "2:6", `\x1b`},
		{`(* (* *)`, "2:1", "comment is not closed"},
		{`CONSTANT NEW`, "2:10", "reserved word"},
		{`a == 1 EXTENDS M`, "2:8", "directly after the module header"},
		{`a == b * l :: c + d`, "2:10", "label changes"},
		{`THEOREM a <1>1. b`, "3:1", "<1> QED"},
		{`HIDE a, TRUE`, "2:9", "only the name of a theorem"},
		{`THEOREM a <1>1. HIDE b = c <1> QED`, "2:22", "only the name of a theorem"},
		{`THEOREM ASSUME ASSUME NEW x, l :: x PROVE x PROVE a`, "2:30", "nested ASSUME"},
		{`THEOREM ASSUME ASSUME NEW x PROVE l :: x PROVE a`, "2:35", "nested ASSUME"},
		{`---- MODULE N ----`, "3:5", "module T is not closed"},
	} {
		_, err := Parse(moduleFile(test.text))
		if err == nil || !strings.HasPrefix(err.Error(), "T.tla:"+test.at+": syntax error") || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: want %q at %s, got %v", test.text, test.want, test.at, err)
		}
	}
}

func TestValidFactsAndLabels(t *testing.T) {
	for _, text := range []string{
		`HIDE a, I!b, c(1), MODULE M DEF +, d`,
		`USE TRUE, a = b`,
		`THEOREM a <1>1. b <1>2. HIDE <1>1 <1> QED`,
		`THEOREM ASSUME NEW x, k :: x, ASSUME l :: x, NEW y \in m :: x PROVE y, n :: x PROVE o :: x`,
	} {
		if _, err := Parse(moduleFile(text)); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestLimits(t *testing.T) {
	for _, text := range []string{
		"a == " + strings.Repeat("(", MaxNesting),
		"a == " + strings.Repeat("~", MaxNesting),
		"a == " + strings.Repeat("[A]_", MaxNesting),
		"a == x" + strings.Repeat("'", MaxHeight),
		"a == ((1" + strings.Repeat(strings.Repeat("+1", MaxHeight/2)+")", 2),
		"a == 1" + strings.Repeat("0", MaxDigits),
		"THEOREM " + strings.Repeat("ASSUME ", MaxNesting),
		"THEOREM a " + strings.Repeat("<+> a ", MaxNesting),
		strings.Repeat("---- MODULE N ----\n", MaxNesting),
	} {
		_, err := Parse(moduleFile(text))
		if d, ok := errors.AsType[*source.Diagnostic](err); !ok || d.Class != source.Limit {
			t.Errorf("%.30s: got %v, want a limit error", text, err)
		}
	}
	for _, text := range []string{
		strings.Repeat("/\\ a\n", MaxHeight+1),
		strings.Repeat(`{x \in `, 60) + "S" + strings.Repeat("}", 60),
	} {
		if _, err := ParseExpr(file(text)); err != nil {
			t.Error(err)
		}
	}
}

func TestTextAroundModules(t *testing.T) {
	f := file("notes \" (*\n---- MODULE A ----\nz == <<\"y\", z, \"x\", \"y\">>\n====\n` \"\n---- MODULE B ----\nb == 1\n====")
	m, err := Parse(f)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := format(m.Words)+"; "+format(m.Strings), "---- MODULE A ---- z == << , >> ====; y x"; got != want {
		t.Errorf("got words %q, want %q", got, want)
	}
	if m, err := ParseEmbedded(f, "B"); err != nil || m == nil || format(m.Units) != "(OperatorDef b 1)" {
		t.Errorf("module B: got %v, %v", m, err)
	}
	if m, err := ParseEmbedded(f, "C"); m != nil || err != nil {
		t.Errorf("module C: got %v, %v", m, err)
	}
}

// checkAnyInput requires a located diagnostic or a tree with valid spans.
func checkAnyInput(t *testing.T, text string) {
	m, err := Parse(file(text))
	if err != nil {
		if !strings.HasPrefix(err.Error(), "T.tla:") {
			t.Fatalf("%q: the error has no location: %v", text, err)
		}
		return
	}
	walk(m, func(x any) {
		if n, ok := x.(Node); ok && (n.Where().Text() == "" || m.To(n.Where()) != m.Span) {
			t.Fatalf("%q: %T has a bad span", text, n)
		}
	})
}

func sampleModules() []string {
	var texts []string
	for _, test := range expressions {
		texts = append(texts, moduleFile("a ==\n"+test.text).Text)
	}
	for _, test := range units {
		texts = append(texts, moduleFile(test.text).Text)
	}
	return texts
}

func TestDamagedModules(t *testing.T) {
	for _, text := range sampleModules() {
		for i := range len(text) {
			checkAnyInput(t, text[:i])
			checkAnyInput(t, text[:i]+text[i+1:])
		}
	}
}

func FuzzModule(f *testing.F) {
	for _, text := range sampleModules() {
		f.Add(text)
	}
	f.Fuzz(checkAnyInput)
}
