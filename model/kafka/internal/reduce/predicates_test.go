package reduce_test

// This file compares the verdicts on random predicates with those of the unreduced model.

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka/detail"
	"mc/model/predicate"
	"mc/model/transition"
)

// asking returns the model with a predicate as its first property.
func (s *subject) asking(t *testing.T, text string) *transition.System {
	t.Helper()
	sys, err := predicate.AnswerSystem(s.sys, s.words, []predicate.Question{{Name: "own", Text: text}})
	if err != nil {
		t.Fatal(err)
	}
	return sys
}

func literal(typ predicate.Type, v int) string {
	switch {
	case v == predicate.Unknown:
		return "unknown"
	case typ.Shape == predicate.Truth:
		return fmt.Sprint(v != 0)
	case typ.Shape == predicate.Number:
		return fmt.Sprintf("%d - %d", max(v, 0), max(-v, 0))
	case typ.Shape == predicate.Thing && v == predicate.None:
		return "none"
	case typ.Shape == predicate.Thing:
		return typ.Of.Names[v]
	}
	var members []string
	for i, name := range typ.Of.Names {
		if v>>i&1 != 0 {
			members = append(members, name)
		}
	}
	return "{" + strings.Join(members, ", ") + "}"
}

// facts returns a true condition for each argument of a term in a state.
func facts(term *predicate.Term, s transition.Ptr, prime string) (all []string) {
	for _, args := range arguments(term) {
		var names []string
		for i, p := range term.Params {
			names = append(names, literal(p, args[i]))
		}
		call := term.Name
		if names != nil {
			call += "(" + strings.Join(names, ", ") + ")"
		}
		if term.List != nil {
			all = append(all, fmt.Sprintf("size(%s%s) = %d", call, prime, term.List(predicate.State(s), args).Len))
		} else {
			all = append(all, call+prime+" = "+literal(term.Type, term.Num(predicate.State(s), args)))
		}
	}
	return all
}

// randomStep draws a step. Half of the draws prefer one that changes the term.
func (g *stateGraph) randomStep(r *rand.Rand, term *predicate.Term) (before, after transition.Ptr) {
	for range 1 + 100*r.IntN(2) {
		step := g.steps[r.IntN(len(g.steps))]
		before, after = g.states[step[0]], g.states[step[1]]
		if !slices.Equal(facts(term, before, ""), facts(term, after, "")) {
			break
		}
	}
	return before, after
}

// randomPredicate describes a random real step with one term and some others. Few steps fit such
// a description. Half of the predicates negate one condition, which usually leaves no step.
func (s *subject) randomPredicate(r *rand.Rand, term *predicate.Term, primed bool) string {
	before, after := s.real.randomStep(r, term)
	parts := facts(term, before, "")
	if primed {
		parts = append(parts, facts(term, after, "'")...)
	}
	for _, other := range s.termsWithin(readingOf(term, false).Details|detail.CommitOrder, false) {
		namesRecord := hasRecords(other) && other.List == nil
		if !namesRecord && len(other.Params) < 2 && r.IntN(4) > 0 {
			parts = append(parts, facts(other, before, "")...)
		}
	}
	if i := r.IntN(len(parts)); r.IntN(2) == 0 {
		parts[i] = "not (" + parts[i] + ")"
	}
	return strings.Join(parts, " and ")
}

func (g *stateGraph) violates(p *transition.Property) bool {
	for i := 0; p.State != nil && i < len(g.states); i++ {
		if p.State(g.states[i]) != nil {
			return true
		}
	}
	for i := 0; p.Step != nil && i < len(g.steps); i++ {
		if p.Step(g.states[g.steps[i][0]], model.Action{}, g.states[g.steps[i][1]]) != nil {
			return true
		}
	}
	return false
}

// A tally counts the verdicts on random predicates.
type tally struct {
	holding, violated, spurious int
	wrongPasses                 []string
}

// comparePredicates tries n predicates for each term, and n more with a prime. shortcut may change what they read.
func (s *subject) comparePredicates(t *testing.T, r *rand.Rand, terms []predicate.Term, n int, shortcut func(*transition.ReadSet), total *tally) {
	var chosen transition.ReadSet
	graphs, a := map[string]*stateGraph{}, s.sys.Abstraction()
	fit := a.Fit
	defer func() { a.Fit = fit }()
	a.Fit = func(reading transition.ReadSet, mayBeCoarse bool) *transition.Abstraction {
		shortcut(&reading)
		chosen = reading
		return fit(reading, mayBeCoarse)
	}
	for i := range 2 * n * len(terms) {
		term := &terms[i/2/n]
		text := s.randomPredicate(r, term, i%2 == 1)
		sys := s.asking(t, text)
		own := []*transition.Property{&sys.Properties[0]}
		reduced := sys.Coarse(own)
		if reduced == nil {
			reduced = sys.Abstract(own)
		}
		if isReduced := reduced != nil; isReduced != transition.ReadSetOfTerm(term).Declared {
			t.Fatalf("%s is reduced: %v", text, isReduced)
		}
		if reduced == nil {
			continue
		}
		if graphs[fmt.Sprint(chosen)] == nil {
			graphs[fmt.Sprint(chosen)] = graphOf(t, reduced, unlimited)
		}
		got := graphs[fmt.Sprint(chosen)].violates(&reduced.Properties[0])
		if stuttering, found := reduced.Property(transition.StutteringName("own")); found {
			got = got || graphs[fmt.Sprint(chosen)].violates(stuttering)
		}
		switch want := s.real.violates(own[0]); {
		case want && !got:
			total.wrongPasses = append(total.wrongPasses, text)
		case want:
			total.violated++
		case got:
			total.spurious++
		default:
			total.holding++
		}
	}
}

func TestRandomPredicatesKeepTheirVerdicts(t *testing.T) {
	testtier.Long(t)
	r, total := newRand(), tally{}
	forEachSubject(t, r, func(s *subject) {
		total.wrongPasses = nil
		s.comparePredicates(t, r, s.words.Terms, testtier.Pick(1, 3), func(*transition.ReadSet) {}, &total)
		for _, text := range total.wrongPasses {
			t.Errorf("%v: a wrong pass for %s", s.set, text)
		}
	})
	t.Logf("%+v", total)
	if total.holding < total.violated/4 || total.spurious > total.holding/10 {
		t.Errorf("too few predicates pass in the reduced models: %+v", total)
	}
}

func TestRandomPredicatesRefuteShortcuts(t *testing.T) {
	testtier.Long(t)
	ignoring := func(d transition.Details) func(*transition.ReadSet) {
		return func(r *transition.ReadSet) { r.Details = r.Details&^d | detail.PastEpochs }
	}
	s := newSubject(t, merged(design, twoReplicas), unlimited)
	for name, c := range map[string]struct {
		term     string
		shortcut func(*transition.ReadSet)
	}{
		"each response is processed at once": {"hw", ignoring(detail.LateResponses)},
		"an orphaned follower is idle":       {"follows", ignoring(detail.FollowerRoles)},
		"a named record can be renamed":      {"log", func(r *transition.ReadSet) { r.NamesValue = false }},
		"every predicate is coarse":          {"leaders", func(r *transition.ReadSet) { r.Details &^= detail.PastEpochs }},
	} {
		terms := slices.DeleteFunc(slices.Clone(s.words.Terms), func(term predicate.Term) bool { return term.Name != c.term })
		r, total := newRand(), tally{}
		for round := 0; round < 200 && total.wrongPasses == nil; round++ {
			s.comparePredicates(t, r, terms[len(terms)-1:], 20, c.shortcut, &total)
		}
		t.Logf("%s: %d predicates", name, total.holding+total.violated)
		if total.wrongPasses == nil {
			t.Errorf("no predicate refutes that %s", name)
		}
	}
}

// The first predicate needs the stuttering step, and the others meet conflicting commits. The audit would hide a mistake.
func TestCoarseSearchSuspectsWhatItOmits(t *testing.T) {
	testtier.Long(t)
	quiet := constants{"session_expirations": "0", "lag_timeouts": "0", "records": "1"}
	for text, set := range map[string]constants{
		"not (isr changes) and all x: hw(x) = 1": quiet,
		"size(committed) > 2":                    {"unclean_elections": "1", "session_recoveries": "0", "process_crashes": "1", "session_expirations": "2"},
		"size(committed) > 2 and isr changes":    {"unclean_elections": "1", "session_recoveries": "0", "process_crashes": "1", "session_expirations": "2"},
	} {
		s := newSubject(t, merged(design, twoReplicas, set), unlimited)
		a := s.sys.Abstraction()
		fit := a.Fit
		a.Fit = func(r transition.ReadSet, mayBeCoarse bool) *transition.Abstraction {
			fitted := fit(r, mayBeCoarse)
			fitted.Audit = nil
			return fitted
		}
		var doubts transition.ReductionFindings
		o := explorer.Options{Check: []string{"own"}, Search: transition.CoarseSearch, Workers: 1}
		if _, err := explorer.CheckSystem(transition.WithReductionFindings(t.Context(), &doubts), s.asking(t, text), o); err != nil || doubts.Suspected == nil {
			t.Errorf("%s is no suspect (error: %v)", text, err)
		}
	}
}
