package tla_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/internal/tla/compilertest"
	"mc/model"
	"mc/model/transition"
)

// TestCompiledSearchesFindViolations checks modules whose first line gives TLC's exit code.
func TestCompiledSearchesFindViolations(t *testing.T) {
	testtier.Long(t)
	for _, name := range []string{"AtFrame", "DeadGuard", "LostWrite"} {
		path := "testdata/compiler/" + name + ".tla"
		spec := must(tla.Load(path, tla.Options{}))
		options, code := optionsFor(spec, 2), 0
		options.MaxStates = 0
		r, err := explorer.CheckSystem(t.Context(), compilertest.Compiled(spec.System(), 100), options)
		if e, ok := errors.AsType[*tla.Error](err); ok {
			code = e.ExitCode()
		} else if must(r, err).Verdict == model.Violated {
			code = 12
		}
		if want, _, _ := strings.Cut(string(must(os.ReadFile(path))), "\n"); fmt.Sprint(`\* expect: exit `, code) != want {
			t.Errorf("%s: got exit %d, want %s", name, code, want)
		}
	}
}

// TestCompiledCodeKeepsErrors audits actions whose error a simplification could drop.
func TestCompiledCodeKeepsErrors(t *testing.T) {
	testtier.Long(t)
	const module = `VARIABLES f, s, n; Off == FALSE; Bad(k) == 1 \div (k - k) > 0; ` +
		`RECURSIVE Fn(_), Set(_), Var(_); Fn(k) == IF k = 0 THEN [i \in 1..2 |-> 1 \div (2 - i + f[1])] ELSE Fn(k - 1); ` +
		`Set(k) == IF k = 0 THEN {i \in 1..(n + 2) : i = 1 \/ Bad(n)} ELSE Set(k - 1); Var(k) == IF k = 0 THEN n ELSE Var(k - 1); ` +
		`Each == \A i \in 1..3 : IF i = 2 THEN Bad(n) ELSE i + n < 3; Late == \A i \in 1..3 : IF i = 3 THEN Bad(n) ELSE i + n < 2; ` +
		`RECURSIVE All(_); All(k) == IF k = 0 THEN Late ELSE All(k - 1); ` +
		`Init == f \in [1..2 -> 0..1] /\ s \in [1..20 -> {{}}] \cup {[i \in 1..20 |-> {3, 4}]} /\ n \in 0..1; Next == UNCHANGED <<f, s>> /\ `
	for name, action := range map[string]string{
		"guard before disabled alternatives": `((Bad(n) /\ \E i \in 1..2 : n' = i /\ Off) \/ n' = n)`,
		"guard before a disabled branch":     `((IF Bad(n) THEN \E i \in {1, 2} : n' = i /\ Off ELSE \E i \in {1, 2} : n' = 0 /\ Off) \/ n' = n)`,
		"order of instances in ENABLED":      `n' = n /\ ENABLED (n' = n /\ \A i \in {1, 2, 3} : IF i = 3 THEN Bad(n) ELSE f[1] + i < 2)`,
		"order of instances in a guard":      `(\A i \in {1, 2, 5} \cup s[1] : IF i = 1 THEN TRUE ELSE i # 2 /\ Bad(n)) /\ n' = n`,
		"function from a recursion":          `n' = Fn(1)[1]`,
		"set from a recursion":               `n' = n /\ 1 \in Set(1)`,
		"variable from a recursion":          `Var(1)' = 0`,
		"variable from a condition":          `(IF DOMAIN f = {1, 2} THEN n' ELSE 0) = 0`,
		"filter from a function":             `n' = n /\ 1 \in {1} \cup [j \in {1} |-> {i \in 1..(n + 1) : Bad(i)}][1]`,
		"filter after a member":              `n' = n /\ 3 \in {3} \cup {i \in s[1] \cup {3} : Bad(i)}`,
		"replaced value of a mapping":        `n' = n /\ [i \in 1..2 |-> s'] = [[i \in 1..2 |-> IF i = 1 THEN Bad(n) ELSE s] EXCEPT ![1] = s]`,
		"mapped value after a difference":    `n' = n /\ [i \in 1..2 |-> <<s', 0>>] # [i \in 1..2 |-> IF i = 2 THEN Bad(n) ELSE <<s, 1>>]`,
		"filter in a union":                  `n' = n /\ \A k \in 1..(n + 1) : 1 \in {1} \cup {i \in s[k] : Bad(i)}`,
		"filter as the set of an exists":     `n' = n /\ (s[1] = {} \/ \E i \in {j \in s[1] : j = 3 \/ Bad(n)} : i = 3)`,
		"filter as the set of a forall":      `n' = n /\ \A i \in {j \in s[1] : j = 3 \/ Bad(n)} : i = 4`,
		"filter as the set of a filter":      `n' = n /\ {i \in {j \in s[1] : j = 3 \/ Bad(n)} : i = 3} # {}`,
		"filter with ENABLED as a set":       `n' = n /\ \E i \in {j \in 1..2 : IF j = 2 THEN Bad(n) ELSE ENABLED (n' = j)} : i = 1`,
		"disjuncts in ENABLED":               `n' = n /\ ENABLED ((n >= 0 \/ Bad(n) \/ (DOMAIN f = {} /\ n' = 1)) /\ n > 5)`,
		"primed instances in ENABLED":        `n' = n /\ ENABLED (\A i \in 1..20 : IF i > 30 THEN n' = 1 ELSE IF i = 20 THEN Bad(n) ELSE i + n < 3)`,
		"unprimed instances in ENABLED":      `n' = n /\ ENABLED (\A i \in 1..3 : IF Off THEN n' = 1 ELSE IF i = 3 THEN Bad(n) ELSE i + n < 2)`,
		"constant existential guard":         `\E i \in 1..20 : (\E j \in 1..100 : j = 1 \/ <<1, 2>>[j] = i) /\ n' = n`,
		"constant universal guard":           `\E i \in 1..20 : (\A j \in 1..100 : j = 1 \/ (j > 2 /\ <<1, 2>>[j] = i)) /\ n' = n`,
		"constant guard in the source":       `(Off \/ \E j \in 1..100 : <<1, 2>>[j] = 1) /\ n' = n`,
		"instances in a recursion":           `All(1) /\ n' = n`,
		"instances in a function":            `[k \in {1} |-> Each][1] /\ n' = n`,
		"tuple from a function":              `UNCHANGED [i \in {1} |-> <<n>>][1]`,
		"guard before a refused element":     `\E k \in DOMAIN f : Bad(n) /\ k > 5 /\ n' = n`,
		"guard before a false constant":      `\E k \in DOMAIN f : (Bad(n) /\ Off /\ n' = 0) \/ (k > 5 /\ n' = n)`,
		"guard on an element and the state":  `\E k \in DOMAIN f : Bad(k + n) /\ k > 5 /\ n' = n`,
		"guard on the value of an element":   `\E k \in DOMAIN f : 1 \div f[k] > 5 /\ k > 5 /\ n' = n`,
		"filter after the witness":           `n' = n /\ ~\E k \in {j \in DOMAIN f : j = 1 \/ Bad(f[j])} : k = 1`,
		"filter after a counterexample":      `n' = n /\ ~\A k \in {j \in DOMAIN f : j = 1 \/ Bad(n)} : k = 2`,
		"filter after the step of ENABLED":   `n' = n /\ ENABLED (\E k \in {j \in DOMAIN f : j = 1 \/ Bad(n)} : n' = k)`,
		"filter before a refused element":    `\E k \in {j \in DOMAIN f : Bad(n)} : k > 5 /\ n' = n`,
		"other set of an empty filter":       `\E k \in DOMAIN n, i \in {j \in DOMAIN f : j > 5} : n' = n`,
		"domain of a number":                 `\E k \in DOMAIN n : k > 5 /\ n' = n`,
		"other set of an empty split set":    `\E k \in DOMAIN n, i \in s[1] : i > 5 /\ n' = n`,
		"ENABLED in a value":                 `n' = Cardinality({i \in {1, 2} : ENABLED (n' = i /\ (i = 1 \/ Bad(n)))})`,
		"disjunct of a step before the last": `n' = n /\ ((Bad(n) /\ Off /\ f' = f) \/ (n > 5 /\ s' = s) \/ (n > 6 /\ f' = f) \/ s' = s)`,
		"chunks of different types":          `n' = n /\ ENABLED (n' = n /\ s' = 1..100 /\ s' = s)`,
	} {
		counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, module+action, ""), tla.Options{})).System(), 100)
		if err != nil || counts.Errors == 0 {
			t.Errorf("%s: %+v: %v", name, counts, err)
		}
	}
}

// A log with too many values for a dictionary is flat, and a search of it has the evaluator's result.
func TestSequenceOfRecordsIsFlat(t *testing.T) {
	const body = `VARIABLE log; Init == log = <<>>; Add == Len(log) < 4 /\ \E k \in 1..3 : log' = Append(log, [key |-> k, done |-> FALSE]); ` +
		`Next == Add \/ (\E i \in DOMAIN log : log' = [log EXCEPT ![i].done = TRUE]) \/ (log # <<>> /\ log' = Tail(log))`
	spec := must(tla.Load(writeEffects(t, body, ""), tla.Options{}))
	r := must(explorer.CheckSystem(t.Context(), compilertest.Compiled(spec.System(), 20_000), explorer.Options{Workers: 1, Check: spec.Checks()}))
	notes := strings.Join(r.Encoding, " ")
	if r.States.Distinct != 1+6+36+216+1296 || !strings.Contains(notes, "compiled to flat states") || strings.Contains(notes, "is not flat") {
		t.Errorf("got %d states and the notes %q", r.States.Distinct, notes)
	}
}

// TestMembershipSkipsUnneededElements audits filters that fail only if they are listed.
func TestMembershipSkipsUnneededElements(t *testing.T) {
	for _, action := range []string{
		`s' = SUBSET {1, 2} /\ {1} \in {x \in s' \ {{2}} : 2 \div Cardinality(x) > 1} /\ FALSE`,
		`s' = s /\ {2} \in {x \in SUBSET s : 6 \div Cardinality(x) > 0}`,
	} {
		counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, `VARIABLE s; Init == s = {2, 3}; Next == `+action, ""), tla.Options{})).System(), 10)
		if err != nil || counts.Errors != 0 {
			t.Errorf("%s: %+v: %v", action, counts, err)
		}
	}
}

// TestEnabledInValuesIsCompiled checks that only the injected faults make the compiled code give up.
func TestEnabledInValuesIsCompiled(t *testing.T) {
	const body = `VARIABLES n, ready; A(i) == n < i /\ n' = n + 1; Init == n = 0 /\ ready = {}; ` +
		`Next == n' = (IF ENABLED A(3) THEN n + 1 ELSE 0) /\ ready' = {i \in {1, 2, 3} : ENABLED A(i)}; I == Cardinality({i \in {1, 2} : ENABLED A(i)}) < 3`
	counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, body, "INVARIANT I"), tla.Options{})).System(), 10)
	if err != nil || counts.States != 4 || 2*counts.GivenUp > counts.Compared {
		t.Errorf("%+v: %v", counts, err)
	}
}

// TestSievesKeepSuccessors audits a bag whose actions accept different messages.
func TestSievesKeepSuccessors(t *testing.T) {
	testtier.Long(t)
	const body = `VARIABLES bag, nodes, n; Init == bag = <<>> /\ nodes \in {{}, {1, 2}} /\ n = 0; ` +
		`Put(m) == IF m \in DOMAIN bag THEN [bag EXCEPT ![m] = 2] ELSE bag @@ (m :> 1); ` +
		`Takes(m, kind, r) == m.kind = kind /\ m.to = r /\ bag[m] > 0; Take(m) == bag' = [bag EXCEPT ![m] = @ - 1]; ` +
		`Send == \E k \in {"a", "b"}, r \in {1, 2} : bag' = Put([kind |-> k, to |-> r]) /\ n' = n; ` +
		`A == \E m \in DOMAIN bag, r \in nodes : Takes(m, "a", r) /\ Take(m) /\ n' = r; ` +
		`B == \E r, q \in nodes, m \in DOMAIN bag : n # r /\ r # q /\ Takes(m, "b", r) /\ Take(m) /\ n' = q; ` +
		`C == \E m \in DOMAIN bag : bag[m] = 2 /\ \E o \in DOMAIN bag : (\A i \in 0..n : bag[o] + i < bag[m] + 1) /\ Take(o) /\ n' = bag[m]; ` +
		`Live == {m \in DOMAIN bag : bag[m] > 0}; D == \E m \in Live : m.to = 1 /\ \E o \in {o \in DOMAIN bag : o.kind = m.kind /\ bag[o] > n} : Take(o) /\ n' = bag[m]; ` +
		`Next == (Send \/ A \/ B \/ C \/ D) /\ UNCHANGED nodes; I == \A m \in DOMAIN bag : m.kind = "a" /\ bag[m] > 0 => m.to # n; P == [][Send \/ A \/ C]_bag`
	counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, body, "INVARIANT I PROPERTY P"), tla.Options{})).System(), 80)
	if err != nil || counts.Errors != 0 || counts.States != 80 || 2*counts.GivenUp > counts.Compared {
		t.Errorf("%+v: %v", counts, err)
	}
}

// TestGuardOnAnUnchangedVariable audits a primed guard that no write precedes, so that a filter runs it.
func TestGuardOnAnUnchangedVariable(t *testing.T) {
	const body = `VARIABLES x, y; Init == x \in 0..2 /\ y = 0; A == x' = x /\ x' = 1 /\ y' = 1 - y; B == y' = y /\ y' # x /\ x' = y; Next == A \/ B`
	if counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, body, ""), tla.Options{})).System(), 10); err != nil || counts.States != 4 {
		t.Errorf("%+v: %v", counts, err)
	}
}

// TestCompiledKeys checks that flat states count as one exactly where the evaluator's states do. The
// views hide variables that decide the representative, so any other image would give another count.
func TestCompiledKeys(t *testing.T) {
	testtier.Long(t)
	const body = `CONSTANT P; VARIABLES hidden, vote, log, clock; Init == hidden = [p \in P |-> 0] /\ vote = [p \in P |-> {}] /\ log = [p \in P |-> <<>>] /\ clock = 0; ` +
		`Next == clock < 4 /\ clock' = clock + 1 /\ \E p \in P : (hidden' = [hidden EXCEPT ![p] = 1 - @] /\ UNCHANGED <<vote, log>>) ` +
		`\/ (log' = [log EXCEPT ![p] = Append(@, clock)] /\ UNCHANGED <<vote, hidden>>) \/ (\E q \in P : vote[p] = {} /\ vote' = [vote EXCEPT ![p] = {q}] /\ UNCHANGED <<log, hidden>>); ` +
		`S == Permutations(P); Plain == <<vote, log, clock>>; Whole == IF clock > 2 THEN {vote} ELSE {hidden}; ` +
		`Computed == LET sizes == [p \in P |-> Len(log[p])]  both == <<vote, clock % 2>> IN [z |-> sizes, a |-> both, m |-> clock]`
	for _, config := range []string{"SYMMETRY S", "SYMMETRY S VIEW Plain", "SYMMETRY S VIEW Computed", "SYMMETRY S VIEW Whole", "VIEW Computed"} {
		path := writeEffects(t, body, "CONSTANT P = {a, b, c, d} "+config)
		count := func(compile func(*transition.System) *transition.System) string {
			spec := must(tla.Load(path, tla.Options{}))
			return fmt.Sprint(must(explorer.CheckSystem(t.Context(), compile(spec.System()), explorer.Options{Workers: 1, Check: []string{}, Symmetry: spec.Symmetry() != ""})).States)
		}
		want := count(func(sys *transition.System) *transition.System {
			return sys.Edit(func(sys *transition.System) { sys.NewRecoder = nil })
		})
		if got := count(func(sys *transition.System) *transition.System { return compilertest.Compiled(sys, 100) }); got != want {
			t.Errorf("%s: got %s, want %s", config, got, want)
		}
		for seed := range uint64(6) {
			if got := count(func(sys *transition.System) *transition.System {
				return compilertest.WithFaults(sys, seed, new(compilertest.Switches))
			}); got != want {
				t.Errorf("%s, with the faults of seed %d: got %s, want %s", config, seed, got, want)
			}
		}
	}
}

// TestSearchesDescribeTheirEncoding also checks that a search decides by itself to compile, and only if that pays.
func TestSearchesDescribeTheirEncoding(t *testing.T) {
	const body = `VARIABLES f; Init == f = [i \in 1..N |-> 0]; Step == \E i \in 1..N : f' = [f EXCEPT ![i] = (@ + 1) % 4]; `
	for _, c := range []struct {
		size, next string
		load       tla.Options
		search     string
		want       string
	}{
		{size: "8", next: "Step", want: "was compiled to flat states"},
		{size: "2", next: "Step", want: "too short"},
		{size: "2", next: "Step", load: tla.Options{NoCompile: true}, want: "turned off"},
		{size: "2", next: "Step /\\ TLCSet(1, f)", want: "TLCSet"},
		{size: "2", next: `Step \cdot Step`, want: "composes"},
		{size: "2", next: "Step", search: explorer.DepthFirst, want: "search order"},
	} {
		spec := must(tla.Load(writeEffects(t, "N == "+c.size+"; "+body+"Next == "+c.next, ""), c.load))
		sys := spec.System()
		r := must(explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1, Search: c.search}))
		if got := strings.Join(r.Encoding, " "); !strings.Contains(got, c.want) {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

// TestConstantsOutsideGuardsStopEarly has a quantifier that fails only in the order of an action.
func TestConstantsOutsideGuardsStopEarly(t *testing.T) {
	const body = `VARIABLE n; Found(i) == \E j \in 1..100 : <<1, 2>>[j] = i; Known == Found(1); Init == n = 0; ` +
		`Next == Known /\ ~~Found(2) /\ n' = (IF Found(2) THEN 1 ELSE 2) /\ Found(2); I == Found(2)`
	counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, body, "INVARIANT I"), tla.Options{})).System(), 10)
	if err != nil || counts.Errors != 0 || counts.States != 2 {
		t.Errorf("%+v: %v", counts, err)
	}
}

// TestCompiledCodeKeepsDuplicates audits disjunctions whose only assignment the compiler can rule out.
// Their duplicate successors count as generated states, and influence the choices of a simulation.
func TestCompiledCodeKeepsDuplicates(t *testing.T) {
	testtier.Long(t)
	for _, guard := range []string{
		`n >= 0 \/ f[1] > 0 \/ (DOMAIN f = {} /\ n' = 1)`,
		`\E i \in 1..20 : i < 3 \/ (i > 30 /\ n' = 1)`,
		`n >= 0 \/ \A i \in 1..2 : IF FALSE THEN n' = 1 ELSE f[i] >= 0`,
		`\E i \in DOMAIN f : f[i] > 0 \/ (i > 30 /\ n' = 1)`,
	} {
		body := `VARIABLES f, n; Init == f \in [1..2 -> 0..1] /\ n = 0; A == UNCHANGED f /\ (` + guard + `) /\ n' = n; Next == A; I == ENABLED A; P == [][A]_f`
		if _, err := compilertest.Audit(must(tla.Load(writeEffects(t, body, "INVARIANT I PROPERTY P"), tla.Options{})).System(), 10); err != nil {
			t.Errorf("%s: %v", guard, err)
		}
	}
}

// TestEmptySetsTakeAnyType audits filters of explicit sets that fail only if they are tested lazily.
func TestEmptySetsTakeAnyType(t *testing.T) {
	testtier.Long(t)
	const module = `VARIABLE s; F == {i \in s \cap Nat : i > 0}; Init == s = {2, 3}; Next == s' = s /\ `
	for _, guard := range []string{
		`"a" \notin F \ s`,
		`~({"a"} \subseteq F \ s)`,
		`{"a"} \notin SUBSET (F \ s)`,
		`[k |-> "a"] \notin [k : F \ s]`,
		`"a" \notin {k \in F \ s : k > 0}`,
		`{"a"} \ (F \ s) = {"a"}`,
		`\A k \in {s} : "a" \notin {i \in k : i > 0} \ s`,
		`\A k \in s : "a" \notin (IF k > 0 THEN s ELSE F) \ s`,
	} {
		counts, err := compilertest.Audit(must(tla.Load(writeEffects(t, module+guard, ""), tla.Options{})).System(), 10)
		if err != nil || counts.Errors != 0 {
			t.Errorf("%s: %+v: %v", guard, counts, err)
		}
	}
}

// TestChainOfFiltersIsComputedOnce does not end if each set is evaluated for each of its uses.
func TestChainOfFiltersIsComputedOnce(t *testing.T) {
	module := `VARIABLE x; Init == x = 1; Next == x' = x /\ LET S0 == {z \in {x, x + 1} : z > 0} `
	for i := range 40 {
		module += fmt.Sprintf(`S%d == S%d \ {z \in S%[2]d : z = %[1]d + 2} `, i+1, i)
	}
	spec := must(tla.Load(writeEffects(t, module+`IN Assert(0 \notin S40 /\ S40 = {1, 2}, S40)`, ""), tla.Options{}))
	if r, err := explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, 1)); err != nil || r.Verdict == model.Violated {
		t.Errorf("%+v: %v", r, err)
	}
}
