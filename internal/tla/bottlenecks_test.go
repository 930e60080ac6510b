package tla_test

import (
	"regexp"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
)

// bottlenecksOf returns the findings of a search, one on each line.
func bottlenecksOf(t *testing.T, body, config string, o explorer.Options) string {
	t.Helper()
	spec := must(tla.Load(writeEffects(t, body, config), tla.Options{}))
	o.Check = spec.Checks()
	r := must(explorer.CheckSystem(t.Context(), spec.System(), o))
	for _, sentence := range r.Bottlenecks {
		if len(sentence) > 170 {
			t.Errorf("the finding needs more than two lines: %s", sentence)
		}
	}
	return strings.Join(r.Bottlenecks, "\n")
}

// wantFindings requires that a pattern matches all findings.
func wantFindings(t *testing.T, got, pattern string) {
	t.Helper()
	if !regexp.MustCompile(`^` + pattern + `$`).MatchString(got) {
		t.Errorf("got %q, want a match of %q", got, pattern)
	}
}

const (
	counters  = `VARIABLES a, b; Init == a = 0 /\ b = 0; StepA == a' = a + 1 /\ b' = b; StepB == b < 60 /\ b' = b + 1 /\ a' = a; `
	unbounded = ` \([\d,]+ to [\d,]+\) was still growing [\d,]+ steps beyond the search, so it may be unbounded`
)

func TestStoppedSearchNamesWhatKeepsGrowing(t *testing.T) {
	for name, c := range map[string]struct{ body, config, want string }{
		"counter":             {body: counters + `Next == StepA \/ StepB`, want: "a" + unbounded},
		"deep search":         {body: counters + `Next == a' = a - 100 /\ b' = b`, want: "a" + unbounded},
		"field":               {body: `VARIABLE n; Init == n = [p \in {1, 2} |-> [epoch |-> 0]]; Next == \E p \in {1, 2} : n' = [n EXCEPT ![p].epoch = @ + 1]`, want: `n\[_\]\.epoch` + unbounded},
		"sequence":            {body: `VARIABLE q; Init == q = <<>>; Next == \E m \in {"a", "b"} : q' = Append(q, m)`, want: "the size of q" + unbounded},
		"model that prints":   {body: counters + `Next == PrintT(a) /\ (StepA \/ StepB)`, want: "a" + unbounded},
		"guard":               {body: counters + `Next == (a < 90 /\ StepA) \/ StepB`},
		"distant guard":       {body: counters + `Most == 10^5; Next == (a < Most - 1 /\ StepA) \/ StepB`},
		"distant modulus":     {body: counters + `Next == (a' = (a + 1) % 50000 /\ b' = b) \/ StepB`},
		"unrelated limit":     {body: counters + `Next == StepB \/ \E n \in {1, 10^6} : n <= 10^5 /\ StepA`, want: "a" + unbounded},
		"unrelated interval":  {body: counters + `Fits(n) == n \in 0..10^5; Next == (Fits(7) /\ StepA) \/ StepB`, want: "a" + unbounded},
		"limit of another":    {body: counters + `Below(n) == n < 10^5; Next == (Below(b) /\ StepA) \/ StepB`, want: "a" + unbounded},
		"guard by parameter":  {body: counters + `Below(n, most) == n < most; Next == (Below(a, 10^5) /\ StepA) \/ StepB`},
		"guard by quantifier": {body: counters + `Next == (\E n \in {a} : n < 10^5 /\ StepA) \/ StepB`},
		"guard by interval":   {body: counters + `Range == 0..10^5; Next == (a \in Range /\ StepA) \/ StepB`},
		"guard by filter":     {body: counters + `Next == (a \in {n \in Nat : n < 10^5} /\ StepA) \/ StepB`},
		"guard by function":   {body: counters + `Up[n \in Int] == IF n < 10^5 THEN n + 1 ELSE n; Next == (a' = Up[a] /\ b' = b) \/ StepB`},
		"guard by lambda":     {body: counters + `Holds(P(_)) == P(a); Next == (Holds(LAMBDA n : n < 10^5) /\ StepA) \/ StepB`},
		"constraint":          {body: counters + `Next == StepA \/ StepB; Small == a < 90`, config: "CONSTRAINT Small"},
		"view":                {body: counters + `Next == b' = (b + 1) % 3000 /\ a' = a + 1; OnlyB == b`, config: "VIEW OnlyB"},
		"depth constraint":    {body: counters + `Next == StepA \/ StepB; Shallow == TLCGet("level") < 90`, config: "CONSTRAINT Shallow"},
	} {
		t.Run(name, func(t *testing.T) {
			wantFindings(t, bottlenecksOf(t, c.body, c.config, explorer.Options{Workers: 1, MaxStates: 2500}), c.want)
		})
	}
}

func TestEverySearchNamesWhatKeepsGrowing(t *testing.T) {
	const body = counters + `Next == StepA \/ StepB`
	want := bottlenecksOf(t, body, "", explorer.Options{Workers: 1, MaxStates: 2000})
	wantFindings(t, want, "a"+unbounded)
	for _, o := range []explorer.Options{{Workers: 4}, {Workers: 2, Dir: t.TempDir()}} {
		if o.MaxStates = 2000; bottlenecksOf(t, body, "", o) != want {
			t.Errorf("%+v: the finding differs from %q", o, want)
		}
	}
	wantFindings(t, bottlenecksOf(t, body, "", explorer.Options{Search: explorer.DepthFirst, MaxStates: 2000}), "a"+unbounded)
	wantFindings(t, bottlenecksOf(t, body, "", explorer.Options{MaxDepth: 20}), "")
}

func TestSlowSearchNamesItsCostlyExpression(t *testing.T) {
	testtier.Long(t)
	// Each definition is on a line of its own, and Costly is on line 5.
	const (
		model = `VARIABLES n, flag; Init == n = 0 /\ flag = FALSE; Costly == \A s \in SUBSET (1..12) : Cardinality(s \cup {n}) < 20; ` +
			`Cached == \A s \in SUBSET (1..17) : flag \in BOOLEAN /\ 0 \notin s; Step == n < 700 /\ n' = n + 1 /\ flag' = ~flag; `
		place = `(, at Test.tla:5 in Costly)?, which enumerates up to 4,096 values: \\A s \\in SUBSET .*`
	)
	limited := explorer.Options{Workers: 1, MaxStates: 650}
	for name, c := range map[string]struct {
		body, config string
		options      explorer.Options
		want         string
	}{
		"invariant":         {`Next == Step`, "INVARIANT Costly Cached", limited, `the invariant Costly \(Test.tla:5\)` + place},
		"several workers":   {`Next == Step`, "INVARIANT Costly", explorer.Options{Workers: 3, MaxStates: 650}, `the invariant Costly \(Test.tla:5\)` + place},
		"coverage":          {`Next == Step`, "INVARIANT Costly", explorer.Options{Workers: 1, Coverage: true}, `the invariant Costly \(Test.tla:5\)` + place},
		"cached conjunct":   {`Next == Step; Both == Cached /\ Costly`, "INVARIANT Both", limited, `the invariant Both \(Test.tla:9\)` + place},
		"constraint":        {`Next == Step`, "CONSTRAINT Costly", limited, `the constraint Costly \(Test.tla:5\)` + place},
		"action":            {`Slow == Costly /\ Step; Next == Slow \/ Step`, "INVARIANT Cached", limited, `the action Slow \(Test.tla:8\)` + place},
		"action property":   {`Next == Step; Always == [][Costly']_n`, "PROPERTY Always", limited, `the property Always \(Test.tla:9\)` + place},
		"only cached":       {`Next == Step`, "INVARIANT Cached", limited, ""},
		"complete search":   {`Next == Step`, "INVARIANT Costly", explorer.Options{Workers: 1}, ""},
		"three equal parts": {`Next == Costly /\ Step; Also == \A s \in SUBSET (2..13) : Cardinality(s \cup {n}) < 21; Too == \A s \in SUBSET (3..14) : Cardinality(s \cup {n}) < 22`, "INVARIANT Also Too", limited, ""},
	} {
		t.Run(name, func(t *testing.T) {
			if c.want != "" {
				c.want = "most of the work is in " + c.want
			}
			wantFindings(t, bottlenecksOf(t, model+c.body, c.config, c.options), c.want)
		})
	}
}

func TestDominantFormulaIsNamedAtALowerCost(t *testing.T) {
	testtier.Long(t)
	const model = `VARIABLE n; Init == n = 0; Step == n' = n + 1; Costly == \A k \in 1..400 : (n + k) % 7 < 7 + n; `
	limited := explorer.Options{Workers: 1, MaxStates: 25_000}
	wantFindings(t, bottlenecksOf(t, model+`Next == Step`, "INVARIANT Costly", limited), `(.*\n)?most of the work is in the invariant Costly .*`)
	wantFindings(t, bottlenecksOf(t, model+`Slow == Costly /\ Step; Next == Slow`, "", limited), `(.*\n)?most of the work is in the action Slow .*`)
}
