package faircycle

// This file compares the states on fair cycles with those of a simple search without reductions.

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/topo"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka"
	"mc/model/predicate"
	"mc/model/transition"
)

// reachable returns the states of a model, or nil if it has more than the limit.
func reachable(t *testing.T, m *transition.System, limit int) *transition.Set {
	t.Helper()
	seen, stepper := m.NewSet(), m.NewStepper(transition.Exact)
	add := func(step *transition.Step) { seen.Add(step.State, -1, step.Action) }
	err := stepper.Initial(add)
	for i := 0; err == nil && i < seen.Len(); i++ {
		if seen.Len() > limit {
			return nil
		}
		err = stepper.Successors(seen.At(i), add)
	}
	if err != nil {
		t.Fatal(err)
	}
	return seen
}

// statesOnFairCycles applies the definition of weak fairness to each component of the whole state graph.
func statesOnFairCycles(m *transition.System, states *transition.Set, conditions *transition.Obligations) (fair []transition.Ptr) {
	g, owed, served := simple.NewDirectedGraph(), make([]uint64, states.Len()), map[[2]int64]uint64{}
	for i := range states.Len() {
		g.AddNode(simple.Node(i))
	}
	var from int64
	var steps *transition.BatchStepper
	steps = m.NewBatchStepper(transition.Exact, 1, func(actions []model.Action) {
		if to, _ := states.Add(steps.At(0), -1, actions[0]); int64(to) != from {
			set := conditions.Served(steps.Current(), actions[0], steps.At(0))
			owed[from] |= set
			served[[2]int64{from, int64(to)}] |= set
			g.SetEdge(simple.Edge{F: simple.Node(from), T: simple.Node(to)})
		}
	})
	steps.WithArgs(true)
	steps.NoteStops(true)
	for from = range int64(states.Len()) {
		m.Copy(steps.Current(), states.At(int(from)))
		steps.GatherFair(conditions)
		for _, stop := range steps.Stops() {
			owed[from] |= conditions.ServedBy(steps.Current(), stop)
		}
	}
	for _, component := range topo.TarjanSCC(g) {
		unmet := ^uint64(0)
		for _, a := range component {
			unmet &= owed[a.ID()]
			for _, b := range component {
				unmet &^= served[[2]int64{a.ID(), b.ID()}]
			}
		}
		for i := 0; i < len(component) && unmet == 0; i++ {
			fair = append(fair, states.At(int(component[i].ID())))
		}
	}
	return fair
}

// A viewer returns the values of some terms in a state.
type viewer struct {
	reading transition.ReadSet
	terms   []*predicate.Term
}

// newViewer has every term that needs no other details than the given ones.
func newViewer(words *predicate.Vocabulary, details transition.Details) *viewer {
	v := &viewer{reading: transition.ReadSet{Details: details}}
	for i := range words.Terms {
		if r := transition.ReadSetOfTerm(&words.Terms[i]); r.Declared && r.Details&^details == 0 {
			v.terms = append(v.terms, &words.Terms[i])
		}
	}
	return v
}

// view is the same for both namings of two records, because the coarse model can exchange them.
func (v *viewer) view(s transition.Ptr) string { return min(v.values(s, 0), v.values(s, 1)) }

func (v *viewer) values(s transition.Ptr, swap int) string {
	var text strings.Builder
	for _, term := range v.terms {
		rename := func(n int) int { return n }
		if of := term.Type.Of; of != nil && of.One == "record" && term.Type.Shape != predicate.Set {
			rename = func(n int) int { return max(n^swap, -1) }
		}
		sizes := [2]int{1, 1}
		for i, p := range term.Params {
			if sizes[i] = 3; p.Of != nil {
				sizes[i] = len(p.Of.Names)
			}
		}
		for i := range sizes[0] * sizes[1] {
			args := predicate.Args{i % sizes[0], i / sizes[0]}
			if term.List == nil {
				fmt.Fprint(&text, rename(term.Num(predicate.State(s), args)), " ")
				continue
			}
			list := term.List(predicate.State(s), args)
			for _, item := range list.At[:list.Len] {
				fmt.Fprint(&text, rename(int(item)), ",")
			}
			text.WriteByte(' ')
		}
	}
	return text.String()
}

// seenOnFairCycles returns each view v for which a level would suspect the property "eventually always not v".
func seenOnFairCycles(t *testing.T, m *transition.System, l level, p *property, v *viewer) map[string]bool {
	g, seen := newGraph(m, l.abstraction(), p, ignoreFailure), map[string]bool{}
	states, buffer := reachable(t, l.outer, 1<<30), m.New()
	viewOf := func(state []byte) string {
		copy(m.Bytes(buffer), state)
		return v.view(buffer)
	}
	for i := range states.Len() {
		if g.load(states.At(i)); g.owed() != 0 {
			continue
		}
		want := viewOf(g.current)
		if seen[want] {
			continue
		}
		for _, n := range reachedFrom(g.search()) {
			if n.own == fairStall && viewOf(n.state) == want {
				seen[want] = true
			}
		}
	}
	return seen
}

// missedViews counts the views on fair cycles, and those that some level misses. It reports false if the model is too large.
func missedViews(t *testing.T, s *subject, fairness string, details transition.Details, limit int) (views, missed int, ok bool) {
	o, v := explorer.Options{Check: []string{"false"}, Fairness: fairness}, newViewer(s.words, details)
	properties := propertiesOf(s.m, o)
	if properties == nil {
		return 0, 0, false
	}
	p := properties[0]
	p.reading = v.reading
	states := reachable(t, s.m, limit)
	if states == nil {
		return 0, 0, false
	}
	fair := statesOnFairCycles(s.m, states, p.conditions)
	for _, l := range levelsOf(s.m, properties, o) {
		seen, want := seenOnFairCycles(t, s.m, l, p, v), map[string]bool{}
		for _, state := range fair {
			if isException := l.exception(p); isException == nil || !isException(state) {
				want[v.view(state)] = true
			}
		}
		for view := range want {
			if views++; !seen[view] {
				missed++
			}
		}
	}
	return views, missed, true
}

// randomDetails returns the details of up to two terms.
func randomDetails(r *rand.Rand, words *predicate.Vocabulary) (details transition.Details) {
	for range r.IntN(3) {
		details |= transition.ReadSetOfTerm(&words.Terms[r.IntN(len(words.Terms))]).Details
	}
	return details
}

// halts reports whether a broker can halt, which TestCrashLoopFailsTheAuditOfTheRank covers.
func (s *subject) halts() bool {
	r, err := explorer.CheckSystem(context.Background(), s.m, explorer.Options{Check: []string{"nobody-halts"}, Workers: 1, MaxStates: 100_000})
	return err != nil || r.Verdict == model.Violated
}

func TestLevelsSeeEveryStateOnAFairCycle(t *testing.T) {
	r, total := newRand(), 0
	for done := 0; done < cmp.Or(*configurations, testtier.Few(testtier.Pick(10, 300))); {
		s, err := build(randomSet(r), "false")
		if err != nil {
			continue
		}
		fairness, details := assumptions[done%len(assumptions)], randomDetails(r, s.words)
		views, missed, ok := missedViews(t, s, fairness, details, testtier.Pick(4_000, 40_000))
		if ok {
			done, total = done+1, total+views
		}
		if missed > 0 && !s.halts() {
			t.Errorf("%v, fairness %s, details %b: the levels miss %d of %d views", s.set, fairness, details, missed, views)
		}
	}
	if t.Logf("%d views", total); total == 0 {
		t.Error("no state lies on a fair cycle")
	}
}

// keeping returns a change of Restore that leaves a part of each broker as it is.
func keeping(keep func(restored, erased *kafka.Broker)) func(*transition.Cycles) {
	return func(cycles *transition.Cycles) {
		fit := cycles.Fit
		cycles.Fit = func(r transition.ReadSet, catchesUp bool) []*transition.Abstraction {
			list := fit(r, catchesUp)
			for _, a := range list {
				restore := a.Restore
				a.Restore = func(s transition.Ptr) {
					state := transition.As[kafka.State](s)
					erased := *state
					restore(s)
					for b := range state.Brokers {
						keep(&state.Brokers[b], &erased.Brokers[b])
					}
				}
			}
			return list
		}
	}
}

// unsoundReductions each hide a fair cycle of their model. The predicate has the given verdict in that model.
var unsoundReductions = map[string]struct {
	assignments, fairness, predicate string
	verdict                          model.Verdict
	plant                            func(*transition.Cycles)
}{
	"a failed shrink is forgotten": {repairs + elr + pair + "session_expirations=2", "gone", "size(leaders) <= 2", model.Holds,
		keeping(func(restored, erased *kafka.Broker) { restored.Change = erased.Change })},
	"an orphaned follower stays idle": {repairs + elr + pair + "elr=off recovery=none", "gone", "leader != none or size(fenced) > 1", model.Violated,
		keeping(func(restored, erased *kafka.Broker) {
			restored.Role, restored.Leader, restored.Epoch = erased.Role, erased.Leader, erased.Epoch
		})},
	"a fetch is always progress": {truncationLoop, "all", "isr = brokers", model.Violated, func(cycles *transition.Cycles) {
		rank := cycles.Rank
		cycles.Persistent = append(slices.Clip(cycles.Persistent), "Fetch", "Respond")
		cycles.Rank = func(s transition.Ptr) uint64 {
			n := rank(s) << 8
			for _, b := range transition.As[kafka.State](s).Brokers {
				n += 2*uint64(b.Log.End) + uint64(min(1, b.Response.Records[0]))
			}
			return n
		}
	}},
}

func TestUnsoundReductionIsCaught(t *testing.T) {
	testtier.Long(t)
	for name, c := range unsoundReductions {
		t.Run(name, func(t *testing.T) {
			s := mustBuild(t, c.assignments, "false", c.predicate)
			predicate, _ := s.m.Property(c.predicate)
			details := transition.ReadSetOf(predicate).Details
			if views, missed, _ := missedViews(t, s, c.fairness, details, 1<<30); views == 0 || missed > 0 {
				t.Fatalf("the sound reductions miss %d of %d views", missed, views)
			}
			c.plant(s.m.Cycles())
			if _, missed, _ := missedViews(t, s, c.fairness, details, 1<<30); missed == 0 {
				t.Error("the comparison with the reference finds no difference")
			}
			doubts := new(transition.ReductionFindings)
			got := mustCheck(t, transition.WithReductionFindings(t.Context(), doubts), s.m, explorer.Options{Check: []string{c.predicate}, Fairness: c.fairness})
			if failure := cmp.Or(doubts.Cycles, doubts.Coarse); got.Verdict != c.verdict || failure == nil {
				t.Errorf("got %s and the audit failure %v, want %s after a failed audit", got.Verdict, failure, c.verdict)
			}
		})
	}
}
