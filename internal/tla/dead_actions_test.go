package tla_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/report/deadactions"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
)

// searchWithout checks a module with some actions disabled.
func searchWithout(t *testing.T, body, config string, o explorer.Options, without ...string) *explorer.Result[transition.State] {
	t.Helper()
	spec := must(tla.Load(writeEffects(t, body, config), tla.Options{}))
	o.Check, o.Workers = spec.Checks(), max(1, o.Workers)
	r, err := explorer.CheckSystem(t.Context(), must(spec.System().Without(without...)), o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func wantDead(t *testing.T, r *explorer.Result[transition.State], want string) {
	t.Helper()
	if got := strings.Join(deadactions.Of(r.Actions, r.InnerActions), " "); got != want || r.InnerActions.Undecided != nil {
		t.Errorf("got the dead actions %q and the undecided ones %q, want %q", got, r.InnerActions.Undecided, want)
	}
}

const upAndDead = `VARIABLES x, h; Init == x = 0 /\ h = 0; Up == x < 3 /\ x' = x + 1; Reset == x = 3 /\ x' = 0; Dead == x = 9 /\ x' = 0; Tick == h' = 1 - h; `

func TestDeadInnerActions(t *testing.T) {
	for name, c := range map[string]struct{ body, config, without, want string }{
		"beside assignments": {body: `Next == (Up /\ h' = 1) \/ (Dead /\ h' = 2)`, want: "Dead"},
		"before one":         {body: `Next == (Up \/ Dead \/ Reset) /\ Tick`, want: "Dead"},
		"after one":          {body: `Next == Tick /\ (Up \/ Dead)`, want: "Dead"},
		"two choices":        {body: `Never == h = 7 /\ h' = 0; Next == (Up \/ Dead) /\ (Tick \/ Never)`, want: "Dead Never"},
		"IF":                 {body: `Step == h' = h /\ IF x < 5 THEN Up ELSE Reset; Next == Step`, want: "Reset"},
		"CASE":               {body: `Next == Tick /\ CASE x < 3 -> Up [] x = 3 -> Reset [] OTHER -> Dead`, want: "Dead"},
		"implication":        {body: `Next == Tick /\ (x < 5 => Up) /\ (x >= 5 => Reset)`, want: "Reset"},
		"guard":              {body: `Both(A) == A /\ h' = h; One == Up /\ Tick; Two == Dead /\ Tick; Node(n) == x >= n /\ (One \/ Two); Next == \E n \in {0, 1} : Node(n)`, want: "Two"},
		"argument":           {body: `Log(A, n) == A /\ h' = n; Next == Log(Up, 1) \/ Log(Dead, 2) \/ Log(Reset, 3)`, want: "Dead"},
		"operator argument":  {body: `By(n) == x + n < 4 /\ x' = x + n; No(n) == x = -n /\ x' = 0; Some(A(_)) == \E n \in {1, 2} : A(n) /\ Tick; Next == Some(By) \/ Some(No)`, want: "No"},
		"LET":                {body: `Step == LET Yes == Up /\ Tick  No == Reset /\ h' = 5 /\ h = 9 IN x >= 0 /\ (Yes \/ No); Next == Step`, want: "Step!No"},
		"for all":            {body: `Next == Tick /\ \A n \in {1, 2} : IF n = 1 THEN Up ELSE IF x = 8 THEN Dead ELSE TRUE`, want: "Dead"},
		"nested":             {body: `Group == Up \/ Dead; Next == (Group \/ Reset) /\ Tick`, want: "Dead"},
		"only the outermost": {body: `Group == x > 5 /\ (Reset \/ Dead); Next == (Up \/ Group) /\ Tick`, want: "Group"},
		"in a dead step":     {body: `Step == x > 5 /\ (Reset \/ Dead) /\ Tick; Go == Up /\ Tick; Next == Go \/ Step`, want: "Step"},
		"beside a named one": {body: `Go == Up /\ Tick; Next == Go \/ (Dead /\ Tick)`, want: "Dead"},
		"later conjunct":     {body: `Next == (Up \/ Reset) /\ x' > 0 /\ Tick`, want: "Reset"},
		"replaced by FALSE":  {body: `Debug == x > 0; Next == (Up \/ Reset \/ (Debug /\ x' = 1)) /\ Tick`, config: "CONSTANT Reset = FALSE Debug = FALSE", want: "Reset"},
		"also as a value":    {body: `Next == (Up \/ Dead) /\ h' = IF Dead THEN 1 ELSE 0`, want: "Dead"},
		"also negated":       {body: `Next == (Up \/ Dead) /\ Tick /\ (x = 1 => ~Dead)`, want: "Dead"},
		"prints":             {body: `Next == PrintT(x) /\ (Up \/ Dead) /\ Tick`, want: "Dead"},
		"level constraint":   {body: `Next == (Up \/ Dead) /\ Tick; Shallow == TLCGet("level") < 3`, config: "CONSTRAINT Shallow", want: "Dead"},
		"unnamed disjunct":   {body: `Go == Up /\ Tick; Next == Go \/ (x = 9 /\ x' = 0 /\ h' = h)`, want: "the disjunct of Next at Test.tla:10"},
		"in both uses":       {body: `Step == Up \/ Dead; Next == (Step /\ UNCHANGED h) \/ (Step /\ x' > x /\ Tick)`, want: "Dead"},

		"in its second use":   {body: `Step == Up \/ Reset; Next == (Step /\ x' = x /\ UNCHANGED h) \/ (Step /\ x' # x /\ Tick)`},
		"also in a recursion": {body: `RECURSIVE R(_); R(n) == IF n = 0 THEN Up ELSE R(n - 1); Next == (x = 9 /\ Up /\ h' = h) \/ (R(2) /\ Tick)`},
		"all possible":        {body: `Next == (Up \/ Reset) /\ Tick`},
		"one of two calls":    {body: `Next == ((x = 9 /\ Up) \/ Up) /\ Tick`},
		"only UNCHANGED":      {body: `Same == UNCHANGED x; Next == Tick /\ IF x < 9 THEN Up ELSE Same`},
		"excluded step":       {body: `Next == (Up \/ Reset) /\ Tick; Rising == x' > x`, config: "ACTION_CONSTRAINT Rising"},
		"shadowed test":       {body: `Same == x' >= x; Also == x' <= x; Go == Up /\ Tick; Idle == UNCHANGED <<x, h>> /\ (Same \/ Also); Next == Go \/ Idle`},
		"shadowed error":      {body: `Same == x' >= x; Bad == x' = 1 \div 0; Idle == UNCHANGED <<x, h>> /\ (Same \/ Bad); Next == Idle`},
		"in a recursion":      {body: `RECURSIVE R(_); R(n) == IF n = 0 THEN Up ELSE R(n - 1); Next == (R(2) \/ (x = 9 /\ Up)) /\ Tick`},
		"only in ENABLED":     {body: `Next == ~ENABLED Dead /\ (Up \/ Reset) /\ Tick`},
		"reads the level":     {body: `Late == TLCGet("level") = 3 /\ x' = 0; Next == (Up \/ Late) /\ Tick`},
		"in a disabled one":   {body: `Go == Up /\ Tick; Step == (Reset \/ Dead) /\ Tick; Next == Go \/ Step`, without: "Step"},
	} {
		t.Run(name, func(t *testing.T) {
			wantDead(t, searchWithout(t, upAndDead+c.body, c.config, explorer.Options{}, strings.Fields(c.without)...), c.want)
		})
	}
}

func TestActionsThatConstantsSwitchOff(t *testing.T) {
	const definitions = `CONSTANTS Flag, Mode, None, Some, Zero, One; VARIABLES x, h; Init == x = 1 /\ h = [n \in Some |-> Zero]; ` +
		`Go == x < 3 /\ x' = x + 1 /\ h' = h; Reset == x' = 1 /\ h' = h; When(c) == c /\ Reset; `
	const config = `CONSTANTS Flag = FALSE Mode = "a" None = {} Some = {1, 2} Zero = 0 One = 1`
	for body, isOff := range map[string]bool{
		`A == x > 0 /\ Reset /\ Flag; Next == Go \/ A`:                        true,
		`A == x > 0 /\ Reset; Next == Go \/ (Mode = "b" /\ A)`:                true,
		`A == x > 0 /\ Reset; Next == IF Flag THEN A ELSE Go`:                 true,
		`A == x > 0 /\ When(Flag); Next == Go \/ A`:                           true,
		`A(n) == x > n /\ Reset; Next == Go \/ \E n \in None : A(n)`:          true,
		`A(n) == x > 0 /\ n > 2 /\ Reset; Next == Go \/ \E n \in Some : A(n)`: true,
		`A == x \in None /\ Reset; Next == Go \/ A`:                           true,
		`A == \E n \in DOMAIN h : h[n] < Zero /\ Reset; Next == Go \/ A`:      true,
		`A == h[1] > 0 /\ Reset; Next == Go \/ A`:                             true,
		`A == x > 3 /\ Reset; Next == Go \/ A`:                                false,
		`A == x < One /\ Reset; Next == Go \/ A`:                              true,
		`A == Flag /\ Reset; Next == (Go \/ A) /\ x' > 0`:                     true,
		`A == x = 9 /\ Reset; Next == Go \/ A`:                                false,
		`A == x < 0 /\ Reset; Next == Go \/ A`:                                false,
		`A == x = Zero /\ Reset; Next == Go \/ A`:                             false,
		`A == x > 5 * One /\ Reset; Next == Go \/ A`:                          false,
		`A == (Flag \/ x = 9) /\ Reset; Next == Go \/ A`:                      false,
		`A == x = 9 /\ When(~Flag); Next == Go \/ A`:                          false,
		`A == x > 0 /\ Reset; Next == Go \/ (Flag /\ A) \/ (x = 9 /\ A)`:      false,
		`A(n) == x = 9 /\ n > 1 /\ Reset; Next == Go \/ \E n \in Some : A(n)`: false,
	} {
		r := searchWithout(t, definitions+body, config, explorer.Options{})
		dead, warned := deadactions.Of(r.Actions, r.InnerActions), deadactions.Of(r.Actions, deadactions.WithoutSwitchedOff(r.InnerActions))
		if !slices.Equal(dead, []string{"A"}) || isOff != (len(warned) == 0) {
			t.Errorf("%s: the dead actions are %q, and the warning names %q", body, dead, warned)
		}
	}
}

func TestEverySearchFindsARareInnerAction(t *testing.T) {
	const body = `VARIABLES x, h; Init == x = 0 /\ h = 0; Up == x < 700 /\ x' = x + 1; Rare == x = 333 /\ x' = 0; Dead == x = 701 /\ x' = 0; ` +
		`Next == (IF x >= 0 THEN Up \/ Rare \/ Dead ELSE FALSE) /\ h' = x' % 2`
	for _, o := range []explorer.Options{{}, {Search: explorer.DepthFirst}, {Dir: t.TempDir()}} {
		wantDead(t, searchWithout(t, body, "", o), "Dead")
	}
	wantDead(t, searchWithout(t, body, "", explorer.Options{MaxDepth: 9}), "")
}

// The states fill 128 portions. Rare and Later have steps only from portions that no sample has.
func TestInnerActionsAreTheSameForAnyWorkers(t *testing.T) {
	testtier.Long(t)
	const body = `VARIABLES x, h; Init == x = 0 /\ h = 0; Up == x < 16384 /\ x' \in {2 * x, 2 * x + 1}; Stay == x' = x; ` +
		`Later == x = 21001 /\ Stay; Never == x < 0 /\ Stay; Rare == x \in {11003, 21001} /\ (IF x >= 0 THEN Later \/ Never \/ Up ELSE FALSE); ` +
		`Dead == x = 40000 /\ Stay; Next == (IF x >= 0 THEN Up \/ Rare \/ Dead ELSE FALSE) /\ h' = x' % 2`
	for _, o := range []explorer.Options{{Workers: 1}, {Workers: 3}, {Workers: 16}, {Workers: 5, Store: explorer.StoreFP64}} {
		wantDead(t, searchWithout(t, body, "", o), "Dead Never")
	}
}

func TestInnerActionsWithoutAllStatesAreUndecided(t *testing.T) {
	sys := must(tla.Load(writeEffects(t, upAndDead+`Next == (IF x >= 0 THEN Up \/ Dead \/ Reset ELSE FALSE) /\ h' = 1 - h`, ""), tla.Options{})).System()
	polls := 0
	search := transition.FinishedSearch{Rules: sys.Rules, Fired: []uint64{1}, Depth: 4, Stop: func() bool { polls++; return polls > 20 }}
	if got := sys.Source.InnerActions(search); got.Dead != nil || !slices.Equal(got.Undecided, []string{"Dead"}) {
		t.Errorf("random walks give %+v", got)
	}
	search.States, search.NewReader = 1, func() transition.StateReader {
		return func(_, _ uint64) ([]uint64, error) { return nil, transition.ErrMemory }
	}
	if got := sys.Source.InnerActions(search); got.Dead != nil || len(got.Undecided) != 3 || !got.Stopped {
		t.Errorf("unreadable states give %+v", got)
	}
}

// The search never evaluates Endless, because the disjunct before it is true.
func TestCostlyInnerActionIsUndecided(t *testing.T) {
	testtier.Long(t)
	const body = `Same == x' >= x; Endless == x' >= x /\ \A a, b, c \in 1..5000 : a + b + c + x > 0; Never == x = 9 /\ x' > x; ` +
		`Next == UNCHANGED <<x, h>> /\ (Same \/ Endless \/ Never)`
	got := searchWithout(t, upAndDead+body, "", explorer.Options{}).InnerActions
	if !slices.Equal(got.Undecided, []string{"Endless"}) || !slices.Equal(got.Dead, []string{"Never"}) {
		t.Errorf("got %+v, want that Endless is undecided and Never is dead", got)
	}
	if got.Stopped {
		t.Error("the examination counts as stopped, although no limit of the search has ended it")
	}
}

// TestDeadInnerActionsOfRandomRelations uses actions that record their own numbers, so that an invariant tells whether each is possible.
func TestDeadInnerActionsOfRandomRelations(t *testing.T) {
	for seed := range testtier.Few(testtier.Pick(60, 1500)) {
		w := &specWriter{Rand: rand.New(rand.NewPCG(uint64(seed), 161))}
		body, config := `VARIABLES x, y, last; Init == x = 0 /\ y = 0 /\ last = -1; Low(A) == x < 2 /\ A; `, "INVARIANT"
		actions := 0
		var choice func(depth int) string
		choice = func(depth int) string {
			if depth == 0 {
				actions++
				body += fmt.Sprintf(`A%d == %s /\ x' = (x + %s) %% 4 /\ last' = %[1]d; Never%[1]d == last # %[1]d; `, actions, w.predicate(""), w.pick("1", "1", "2"))
				config += fmt.Sprint(" Never", actions)
				return fmt.Sprint("A", actions)
			}
			form := w.pick(`(a \/ b)`, `(a \/ b)`, `((p /\ a) \/ b)`, `(IF p THEN a ELSE b)`, `(CASE p -> a [] OTHER -> b)`, `(Low(a) \/ b)`, `((a \/ b) /\ x' # 2)`)
			return strings.NewReplacer("p", w.predicate(""), "a", choice(depth-1), "b", choice(w.IntN(depth))).Replace(form)
		}
		next := `Next == (` + choice(3) + ` \/ UNCHANGED <<x, last>>) /\ y' \in {y, x % 2}`
		var want []string
		for _, p := range searchWithout(t, body+next, config, explorer.Options{KeepGoing: true}).Properties {
			if p.Verdict != model.Violated {
				want = append(want, "A"+strings.TrimPrefix(p.Name, "Never"))
			}
		}
		r := searchWithout(t, body+next, "", explorer.Options{})
		got := slices.DeleteFunc(deadactions.Of(r.Actions, r.InnerActions), func(name string) bool { return strings.Contains(name, "Next") })
		if slices.Contains(got, "Low") { // It stands for its arguments.
			continue
		}
		if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want))) {
			t.Fatalf("seed %d: got the dead actions %v, want %v in\n%s", seed, got, want, body+next)
		}
	}
}
