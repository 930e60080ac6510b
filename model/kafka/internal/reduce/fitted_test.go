package reduce_test

// This file compares the declarations of the terms with the values that the real model reaches.

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	invariants "mc/invariants/kafka"
	"mc/model/kafka"
	"mc/model/kafka/detail"
	"mc/model/kafka/script"
	"mc/model/predicate"
	"mc/model/transition"
)

// A stateGraph has every state and step of a model, without symmetry reduction.
type stateGraph struct {
	states []transition.Ptr
	steps  [][2]int
}

// graphOf returns nil if sys has more states than the limit.
func graphOf(t *testing.T, sys *transition.System, limit int) *stateGraph {
	t.Helper()
	g, seen, stepper := new(stateGraph), sys.NewSet(), sys.NewStepper(transition.Exact)
	err := stepper.Initial(func(st *transition.Step) { seen.Add(st.State, -1, st.Action) })
	for from := 0; err == nil && from < seen.Len(); from++ {
		if seen.Len() > limit {
			return nil
		}
		err = stepper.Successors(seen.At(from), func(st *transition.Step) {
			to, _ := seen.Add(st.State, -1, st.Action)
			g.steps = append(g.steps, [2]int{from, int(to)})
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	for i := range seen.Len() {
		g.states = append(g.states, seen.At(i))
	}
	return g
}

// A subject is a configuration whose unreduced search is complete.
type subject struct {
	set   constants
	sys   *transition.System
	words *predicate.Vocabulary
	real  *stateGraph
}

const unlimited = 1 << 30

// newSubject returns nil if the model has more states than the limit.
func newSubject(t *testing.T, set constants, limit int) *subject {
	t.Helper()
	m, values, err := invariants.Template.Build(set)
	if err != nil {
		t.Fatal(err)
	}
	s := &subject{set: set, sys: transition.Of(m)}
	if s.words, err = script.Ask(m, values); err != nil {
		t.Fatal(err)
	}
	if s.real = graphOf(t, s.sys, limit); s.real == nil {
		return nil
	}
	return s
}

// twoReplicas has deposed leaders that can commit.
var twoReplicas = constants{"replicas": "2", "min_insync_replicas": "1", "records": "2", "session_expirations": "1", "session_recoveries": "0",
	"lag_timeouts": "1", "process_crashes": "0", "power_failures": "0", "fetch_response_hw": "after", "next_leader": "any", "state_reduction": "on"}

// forEachSubject visits the three modes, two releases and some random configurations with an election.
// Below the full tier, it visits only the modes and one release.
func forEachSubject(t *testing.T, r *rand.Rand, visit func(*subject)) {
	crash := constants{"records": "1", "process_crashes": "1"}
	for _, set := range testtier.Sample([]constants{
		merged(design, twoReplicas),
		merged(design, twoReplicas, crash, constants{"elr": "off"}),
		merged(design, twoReplicas, constants{"elr": "off", "truncation": "fenced-high-watermark", "track_acks": "separate", "records": "1"}),
		merged(twoReplicas, constants{"generation": "2.1", "records": "1"}),
		merged(twoReplicas, constants{"generation": "kip-966", "records": "1"}),
	}, 4) {
		visit(newSubject(t, set, unlimited))
	}
	for i := range cmp.Or(*configurations, testtier.Pick(0, 30)) {
		var s *subject
		for s == nil {
			set, _ := randomReducibleWith(r, constants{"replicas": []string{"2", "3"}[i%2]})
			if set["session_expirations"] != "0" || set["planned_elections"] != "0" {
				s = newSubject(t, set, 30_000)
			}
		}
		visit(s)
	}
}

// arguments lists the arguments of a term. Offsets and epochs range from 0 to 2.
func arguments(term *predicate.Term) (all []predicate.Args) {
	sizes := [2]int{1, 1}
	for i, p := range term.Params {
		if sizes[i] = 3; p.Of != nil {
			sizes[i] = len(p.Of.Names)
		}
	}
	for i := range sizes[0] * sizes[1] {
		all = append(all, predicate.Args{i % sizes[0], i / sizes[0]})
	}
	return all
}

func hasRecords(term *predicate.Term) bool {
	return term.Type.Of != nil && term.Type.Of.One == "record"
}

func readingOf(term *predicate.Term, primed bool) (r transition.ReadSet) {
	r.AddTerm(*transition.ReadSetOfTerm(term), primed)
	return r
}

// termsWithin returns the terms that need no other details than the given ones.
func (s *subject) termsWithin(details transition.Details, primed bool) (terms []*predicate.Term) {
	for i := range s.words.Terms {
		term := &s.words.Terms[i]
		if r := readingOf(term, primed); !r.Undeclared && r.Details&^details == 0 {
			terms = append(terms, term)
		}
	}
	return terms
}

// hashes returns a hash of the values of some terms for each state. A swap of 1 exchanges the two records.
func (g *stateGraph) hashes(terms []*predicate.Term, swap int) []uint64 {
	hashes := make([]uint64, len(g.states))
	var allArgs [][]predicate.Args
	for _, term := range terms {
		allArgs = append(allArgs, arguments(term))
	}
	for i, s := range g.states {
		add := func(v int, isRecord bool) {
			if isRecord && v != predicate.None {
				v ^= swap
			}
			hashes[i] = (hashes[i]^uint64(v)^hashes[i]>>29)*0xd6e8feb86659fd93 + 1
		}
		for k, term := range terms {
			for _, args := range allArgs[k] {
				if term.List == nil {
					add(term.Num(predicate.State(s), args), hasRecords(term) && term.Type.Shape == predicate.Thing)
					continue
				}
				items := term.List(predicate.State(s), args)
				add(items.Len, false)
				for _, item := range items.At[:items.Len] {
					add(int(item), hasRecords(term))
				}
			}
		}
	}
	return hashes
}

// missedSteps counts the real steps whose values are missing in the model that keeps some details.
// Those values decide every predicate that reads no other details than read.
func (s *subject) missedSteps(t *testing.T, read, kept transition.Details) (missed int) {
	p := s.asking(t, "true'").Properties[0]
	transition.DeclareReadSet(&p, transition.ReadSet{Details: kept})
	fitted := s.sys.Coarse([]*transition.Property{&p})
	isCoarse := fitted.AbstractedBy().Preserves != nil
	now, next := s.termsWithin(read, false), s.termsWithin(read, true)
	values := func(g *stateGraph, swap int) (all [][2]uint64) {
		before, after := g.hashes(now, swap), g.hashes(next, swap)
		for _, step := range g.steps {
			value := [2]uint64{before[step[0]], after[step[1]]}
			if isCoarse && transition.As[kafka.State](g.states[step[0]]).Ghosts.Conflict {
				value = [2]uint64{} // The coarse model only has to reach some conflict.
			}
			all = append(all, value)
		}
		return all
	}
	abstract, reached := graphOf(t, fitted, unlimited), map[[2]uint64]bool{}
	for i := range abstract.states { // The search also checks stuttering.
		abstract.steps = append(abstract.steps, [2]int{i, i})
	}
	got := values(abstract, 0)
	if isCoarse {
		got = append(got, values(abstract, 1)...)
	}
	for _, value := range got {
		reached[value] = true
	}
	for _, value := range values(s.real, 0) {
		if !reached[value] {
			missed++
		}
	}
	if err := fitted.AbstractedBy().Audit(0, 4); err != nil {
		t.Errorf("%v with the details %b: %v", s.set, kept, err)
	}
	return missed
}

// freeDetails turn off no reduction.
const freeDetails = detail.CommitOrder | detail.OtherFields

func TestFittedModelsHaveEveryValue(t *testing.T) {
	testtier.Long(t)
	r, compared := newRand(), 0
	forEachSubject(t, r, func(s *subject) {
		var all []transition.Details
		for i := range s.words.Terms {
			for _, primed := range []bool{false, true} {
				all = append(all, readingOf(&s.words.Terms[i], primed).Details|freeDetails)
			}
		}
		for range 3 {
			all = append(all, transition.Details(r.IntN(int(detail.OtherFields)))|freeDetails)
		}
		slices.Sort(all)
		for _, details := range slices.Compact(all) {
			if missed := s.missedSteps(t, details, details); missed > 0 {
				t.Errorf("%v with the details %b: the values of %d steps are missing", s.set, details, missed)
			}
			compared += len(s.real.steps)
		}
	})
	t.Logf("compared %d steps", compared)
}

func TestMissingDetailsAreCaught(t *testing.T) {
	testtier.Long(t)
	s := newSubject(t, merged(design, twoReplicas, constants{"records": "1", "process_crashes": "1", "planned_elections": "1"}), unlimited)
	for _, c := range []struct{ missing, kept transition.Details }{
		{detail.PastEpochs, 0}, {detail.LeaderEpochs, 0}, {detail.PartitionEpochs, 0}, {detail.BrokerEpochs, 0},
		{detail.LateResponses, detail.PastEpochs}, {detail.FollowerRoles, detail.PastEpochs},
		{detail.FetchOffsets, detail.PastEpochs}, {detail.FailedShrinks, detail.DeposedChanges},
	} {
		if s.missedSteps(t, c.missing|c.kept, c.kept) == 0 {
			t.Errorf("no term notices the detail %b", c.missing)
		}
	}
}

// Released counts and saved runs depend on the terms for which the ordinary search is reduced.
func TestObservableTermsStayTheSame(t *testing.T) {
	want := strings.Fields(`acked acked_by_leader all_records brokers committed conflict elr fenced hw isr known_isr last_known
		leader leaders leo log min_isr refused_after_append sees stopping true_leader under_min_isr under_replicated up waiting`)
	s := newSubject(t, merged(design, twoReplicas), unlimited)
	var got []string
	for _, term := range s.termsWithin(s.sys.Abstraction().Observable, false) {
		got = append(got, term.Name)
	}
	slices.Sort(got)
	if got = slices.Compact(got); !slices.Equal(got, want) {
		t.Errorf("the observable terms are %v, want %v", got, want)
	}
}
