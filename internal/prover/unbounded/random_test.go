package unbounded_test

import (
	"flag"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"mc/internal/prover/proof"
	"mc/internal/test/testtier"
	"mc/internal/tla/eval"
	"mc/internal/tla/value"
)

var (
	specCount = flag.Int("specs", 0, "the number of random specifications of each test")
	firstSeed = flag.Int("seed", 0, "the seed of the first random specification")
)

// randomWork limits each query of a random test.
const randomWork = 100_000

// falseProof starts the message of a test that has proved a false claim.
const falseProof = "false proof"

// A tally counts claims by what the oracle and the prover say about them.
type tally map[string]int

// record counts the prover's result for a claim. The flaw is empty if the oracle found none.
func (c tally) record(m *model, seed int, invariant, flaw string, r *proof.Unbounded) {
	switch {
	case flaw != "" && r.Proved():
		m.Fatalf("%s for seed %d: %s is %s\n%s", falseProof, seed, invariant, flaw, m.text)
	case flaw != "":
		c[flaw]++
	case r.Proved():
		c["proved"]++
	case r.Stopped != nil:
		c["true but refused"]++
	default:
		c["true but open"]++
	}
}

// eachSeed runs a test, which must prove most true claims and meet each of the flaws.
func eachSeed(t *testing.T, quick, full int, flaws []string, test func(c tally, seed int)) {
	defer debug.SetGCPercent(debug.SetGCPercent(800))
	c, n := tally{}, testtier.Few(testtier.Pick(quick, full))
	if *specCount > 0 {
		n = *specCount
	}
	for seed := range n {
		test(c, *firstSeed+seed)
	}
	t.Logf("%d specifications: %v", n, c)
	if n < quick {
		return
	}
	if c["proved"] < n/5 || c["proved"] < 3*(c["true but refused"]+c["true but open"]) {
		t.Error("too few true claims are proved")
	}
	for _, flaw := range flaws {
		if c[flaw] == 0 {
			t.Errorf("no claim is %s", flaw)
		}
	}
}

// flawIn tells whether an invariant is false or undefined in one of the states.
func (m *model) flawIn(states []eval.State, invariant string) string {
	f := m.formula(invariant)
	for _, s := range states {
		if holds, err := m.machine.Holds(f, s, nil); err != nil {
			return "undefined"
		} else if !holds {
			return "false"
		}
	}
	return ""
}

// TestRandomValues takes one step from a known state. A search gives the values of an expression
// after that step. The prover should show that there are no others, and must not exclude one.
func TestRandomValues(t *testing.T) {
	eachSeed(t, 150, 4000, []string{"false", "undefined"}, func(c tally, seed int) {
		g := newGenerator(valueGrammar, seed)
		kind := "IIIBBQS"[g.IntN(7)]
		observed, changed, action := g.claim(kind, 1+g.IntN(3))
		names := variablesOf(observed + action)
		start := conjunction(names, func(name string) string {
			if variables[name].kind == 'E' {
				return name + ` \in P`
			}
			return name + " = " + g.literal(variables[name].kind)
		})
		m := load(t, declare(names, changed)+fmt.Sprintf(`VARIABLE done
Start == %s
Init == Start /\ done = FALSE
Next == ~done /\ done' = TRUE /\ %s
Observed == %s
After(claim) == TypeOK /\ done \in BOOLEAN /\ (IF done THEN claim ELSE Start)`, start, action, observed), initAndNext)
		states, err := m.search(1000)
		var values []string
		isDone, observe := m.formula("done"), m.formula("Observed")
		for _, s := range states {
			if done, _ := m.machine.Holds(isDone, s, nil); done && err == nil {
				var v value.Value
				if v, err = m.machine.Value(observe, s, nil); err == nil {
					values = append(values, m.machine.Heap().Format(v))
				}
			}
		}
		// One lemma is checked for errors after each step, so it need not have a value in unreachable states.
		record := func(claim, flaw string) {
			r := m.proveUnbounded("After("+claim+")", randomWork)
			r.Open = slices.DeleteFunc(r.Open, func(c proof.Cell) bool { return c.Obligation == proof.Definedness })
			c.record(m, seed, claim, flaw, r)
		}
		if err != nil {
			record("Observed = Observed", "undefined")
			if kind == 'I' { // This claim also brings in the axioms of the value.
				record("Observed # 77", "undefined")
			}
			return
		}
		if flaw := m.flawIn(states, "TypeOK"); flaw != "" {
			record("TRUE", flaw)
			return
		}
		slices.Sort(values)
		values = slices.Compact(values)
		record(`Observed \in {`+strings.Join(values, ", ")+"}", "")
		if len(values) > 0 {
			record("Observed # ("+g.pick(values...)+")", "false")
		}
	})
}

// loop returns a specification whose lemma holds initially, and may or may not be inductive.
func (g *generator) loop() string {
	lemma, changed, action := g.claim('B', 1+g.IntN(2))
	names := variablesOf(lemma + action)
	return declare(names, changed) + fmt.Sprintf("Lemma == %s\nInd == TypeOK /\\ Lemma\nInit == %s /\\ Lemma\nNext == %s", lemma,
		conjunction(names, func(name string) string { return name + ` \in ` + variables[name].initial }), action)
}

// loopWithStates returns a loop that has an initial state or an error.
func (g *generator) loopWithStates(t *testing.T, prefix string) (string, *model) {
	for {
		body := prefix + g.loop()
		m := load(t, body, initAndNext)
		if states, err := m.search(1); len(states) > 0 || err != nil {
			return body, m
		}
	}
}

// flawWithin returns what a bounded proof finds wrong with Ind.
func (m *model) flawWithin(bound int) string {
	switch r := m.prove("Ind", proof.Options{MaxInt: bound, MaxLength: bound}); {
	case len(r.Failures) == 0:
		return ""
	case r.Failures[0].Err != nil:
		return "undefined"
	}
	return "false"
}

// searchFlaw returns what a short search finds wrong with Ind. An overflow is no flaw.
func (m *model) searchFlaw() string {
	states, err := m.search(12)
	if err != nil && !strings.Contains(err.Error(), "overflow") {
		return "undefined"
	}
	return m.flawIn(states, "Ind")
}

// TestRandomLoops compares the prover with a search, and with a proof within larger bounds than the default.
func TestRandomLoops(t *testing.T) {
	const late = "wrong only above the default bounds"
	eachSeed(t, 100, 2000, []string{"false", "undefined", late}, func(c tally, seed int) {
		_, m := newGenerator(counterGrammar, seed).loopWithStates(t, "")
		flaw := m.flawWithin(3)
		if flaw == "" && m.flawWithin(6)+m.searchFlaw() != "" {
			flaw = late
		}
		c.record(m, seed, "Ind", flaw, m.proveUnbounded("Ind", randomWork))
	})
}

// TestRandomConstants compares a proof for any P and N with searches and bounded proofs for sets of one to five values.
func TestRandomConstants(t *testing.T) {
	const other = "wrong only for other constants"
	eachSeed(t, 80, 5000, []string{"false", "undefined", other}, func(c tally, seed int) {
		g := newGenerator(processGrammar, seed)
		body, m := g.loopWithStates(t, "ASSUME N >= 1\n")
		flaw := m.flawWithin(3)
		for size := 1; size <= 5 && flaw == ""; size++ {
			elements := strings.Join([]string{"p1", "p2", "p3", "p4", "p5"}[:size], ", ")
			instance := load(t, body, fmt.Sprintf("P = {%s} N = %d", elements, 1+(seed+size)%5)+initAndNext)
			if instance.flawWithin(5)+instance.searchFlaw() != "" {
				flaw = other
			}
		}
		c.record(m, seed, "Ind", flaw, m.proveUnbounded("Ind", randomWork, "P", "N"))
	})
}
