package reduce_test

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	invariants "mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/internal/protocol"
	"mc/model/transition"
)

var guarantees = []string{"committed-on-leader", "committed-somewhere", "every-hw-within-isr", "every-hw-within-running-isr", "log-matching-below-hw"}

// randomCoarse draws a configuration that has a coarse model and an election. One in five has four replicas.
func randomCoarse(r *rand.Rand) (constants, *model.Model[kafka.State]) {
	for large := r.IntN(5) == 0; ; {
		set, _ := randomReducible(r)
		if large {
			maps.Copy(set, constants{"replicas": "4", "records": "1", "min_insync_replicas": []string{"1", "2", "3"}[r.IntN(3)]})
		}
		m, _, err := invariants.Template.Build(set)
		elects := set["session_expirations"] != "0" || set["planned_elections"] != "0"
		if err == nil && elects && transition.Of(m).Coarse(nil) != nil {
			return set, m
		}
	}
}

// viewOf returns the view of coarse.go, up to the names of brokers. It numbers the records at each offset by their epochs.
func viewOf(m *model.Model[kafka.State], s kafka.State) kafka.State {
	if s.Ghosts.Conflict {
		s.Ghosts.Committed = protocol.Log{}
	}
	logs := []*protocol.Log{&s.Ghosts.Committed}
	for b := range s.Brokers {
		x := &s.Brokers[b]
		logs = append(logs, &x.Log)
		if x.Role == protocol.Leader && !protocol.IsCurrentLeader(&s, b) {
			x.Role, x.Isr = protocol.Idle, 0
		}
	}
	for offset := range s.Used.Records {
		records := []protocol.Record{0}
		for _, log := range logs {
			records = append(records, log.Records[offset])
		}
		slices.Sort(records)
		records = slices.Compact(records)
		for _, log := range logs {
			log.Records[offset] = protocol.Record(slices.Index(records, log.Records[offset]))
		}
	}
	return observe(m, &s, false)
}

// reach has the fewest steps to each view and each violation. It is complete up to depth steps.
type reach struct {
	views      map[kafka.State]int
	violations map[string]int
	depth      int
	whole      bool
}

// reachOf searches sys level by level while more returns true.
func reachOf(t *testing.T, m *model.Model[kafka.State], sys *transition.System, more func(r *reach, states int) bool) *reach {
	r := &reach{views: map[kafka.State]int{}, violations: map[string]int{}}
	properties, err := sys.Select(guarantees)
	if err != nil {
		t.Fatal(err)
	}
	seen, stepper := sys.NewSet(), sys.NewStepper(transition.ReductionFor(m.Canonical != nil))
	visit := func(st *transition.Step) {
		if _, added := seen.Add(st.Normal(), -1, st.Action); !added {
			return
		}
		view := viewOf(m, *transition.As[kafka.State](st.State))
		if _, known := r.views[view]; !known {
			r.views[view] = r.depth
		}
		for _, p := range properties {
			if _, known := r.violations[p.Name]; !known && p.State(st.State) != nil {
				r.violations[p.Name] = r.depth
			}
		}
	}
	err = stepper.Initial(visit)
	for next := 0; err == nil && !r.whole && more(r, seen.Len()); r.whole = next == seen.Len() {
		r.depth++
		for end := seen.Len(); next < end && err == nil; next++ {
			err = stepper.Successors(seen.At(next), visit)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// missed counts the keys of want that got lacks, or reaches in more steps.
func missed[K comparable](got, want map[K]int) (n int) {
	for key, steps := range want {
		if coarse, reached := got[key]; !reached || coarse > steps {
			n++
		}
	}
	return n
}

// compareCoarse returns what a reference reaches within a limit on states, and how much of that the coarse model misses.
func compareCoarse(t *testing.T, m *model.Model[kafka.State], reference *transition.System, limit int) (want *reach, views, violations int) {
	return compareWith(t, m, transition.Of(m).Coarse(nil), reference, limit)
}

// compareWith is compareCoarse for a given coarse model.
func compareWith(t *testing.T, m *model.Model[kafka.State], coarse, reference *transition.System, limit int) (want *reach, views, violations int) {
	want = reachOf(t, m, reference, func(_ *reach, states int) bool { return states < limit })
	got := reachOf(t, m, coarse, func(r *reach, _ int) bool {
		return r.depth < want.depth && missed(r.views, want.views)+missed(r.violations, want.violations) > 0
	})
	return want, missed(got.views, want.views), missed(got.violations, want.violations)
}

// The reference is the unreduced model, or for four replicas the reduced one. The reduced model can
// reach spurious views, so a larger and at least equally deep search of the unreduced model decides each difference.
func TestCoarseModelReachesEveryView(t *testing.T) {
	r, total := newRand(), map[string]int{}
	limit := testtier.Pick(5_000, 60_000)
	for range cmp.Or(*configurations, testtier.Few(testtier.Pick(20, 100))) {
		set, m := randomCoarse(r)
		reference := transition.Of(m)
		if set["replicas"] == "4" {
			reference = reference.Abstract(nil)
		}
		want, views, violations := compareCoarse(t, m, reference, limit)
		mayBeSpurious := set["replicas"] == "4" && views > 0 && violations == 0
		if mayBeSpurious {
			var unreduced *reach
			unreduced, views, violations = compareCoarse(t, m, transition.Of(m), 3_000_000)
			t.Logf("%v: the unreduced search has depth %d; complete: %t", set, unreduced.depth, unreduced.whole)
			if !unreduced.whole && unreduced.depth < want.depth {
				t.Errorf("%v: the unreduced search ends before depth %d", set, want.depth)
			}
		}
		if views+violations > 0 {
			t.Errorf("%v: the coarse model misses %d views and %d violations", set, views, violations)
		}
		total["configurations with "+set["replicas"]+" replicas"]++
		total["complete references"] += int(protocol.Bit(want.whole))
		total["views"] += len(want.views)
		total["violations"] += len(want.violations)
	}
	t.Log(total)
}

// Only a liveness check has a coarse model in which sessions recover.
func TestCoarseModelReachesEveryViewWithRecoveries(t *testing.T) {
	r := newRand()
	for range cmp.Or(*configurations, testtier.Few(testtier.Pick(6, 60))) {
		set, _ := randomCoarse(r)
		set = merged(set, constants{"session_expirations": "2", "session_recoveries": "2", "stop_includes_expiration": "on", "replicas": []string{"2", "2", "3"}[r.IntN(3)]})
		m, _, err := invariants.Template.Build(set)
		if err != nil {
			continue // Two replicas are too few for its min ISR.
		}
		coarse := transition.Of(m).CycleModels(transition.ReadSet{}, false)[0]
		if !coarse.AbstractedBy().IsCoarse() {
			t.Fatalf("%v has no coarse model", set)
		}
		if _, views, violations := compareWith(t, m, coarse, transition.Of(m), testtier.Pick(5_000, 150_000)); views+violations > 0 {
			t.Errorf("%v: the coarse model misses %d views and %d violations", set, views, violations)
		}
	}
}

func TestWrongCoarseModelsAreCaught(t *testing.T) {
	testtier.Long(t)
	for name, mistake := range map[string]func(s *kafka.State, x *protocol.Broker){
		"a deposed leader forgets its high watermark": func(s *kafka.State, x *protocol.Broker) {
			if x.Role == protocol.Leader && x.Epoch != s.Controller.Epoch {
				x.HW = 0
			}
		},
		"no response is lost": func(s *kafka.State, x *protocol.Broker) {
			if x.Role == protocol.Follower && x.Leader != protocol.NoBroker {
				x.HW = min(x.Log.End, s.Brokers[x.Leader.Index()].HW)
			}
		},
		"an idle broker follows without truncating": func(s *kafka.State, x *protocol.Broker) {
			c := &s.Controller
			if x.Role == protocol.Idle && c.Leader != protocol.NoBroker && x != &s.Brokers[c.Leader.Index()] {
				x.Role, x.Leader, x.Epoch = protocol.Follower, c.Leader, c.Epoch
			}
		},
	} {
		caught := false
		for r, drawn := newRand(), 0; drawn < 100 && !caught; drawn++ {
			_, m := randomCoarse(r)
			coarse := transition.Of(m).Abstraction().Coarser
			erase := coarse.Erase
			coarse.Erase = func(ptr transition.Ptr) {
				s := transition.As[kafka.State](ptr)
				for b := range s.Brokers {
					mistake(s, &s.Brokers[b])
				}
				erase(ptr)
			}
			_, views, _ := compareCoarse(t, m, transition.Of(m), 3_000)
			caught = views > 0
		}
		if !caught {
			t.Errorf("no configuration shows this mistake: %s", name)
		}
	}
}

// A false alarm would cost a large question its answer.
func TestCoarseAuditAcceptsTheModel(t *testing.T) {
	r := newRand()
	for range max(*configurations, testtier.Few(testtier.Pick(40, 1000))) {
		set, m := randomCoarse(r)
		if err := transition.Of(m).Abstraction().Coarser.Audit(2_500, 4); err != nil {
			t.Errorf("%v: %v", err, set)
		}
	}
}

func searchCoarsely(t *testing.T, m *model.Model[kafka.State], check ...string) *explorer.Result[kafka.State] {
	t.Helper()
	r, err := explorer.Check(t.Context(), m, explorer.Options{Search: transition.CoarseSearch, Check: check, Symmetry: true, Workers: 1})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestCoarseSearchOnlyShowsThatGuaranteesHold(t *testing.T) {
	small := merged(design, constants{"replicas": "2", "records": "1", "process_crashes": "0", "power_failures": "0"})
	for name, c := range map[string]struct {
		set      constants
		check    []string
		want     model.Verdict
		searches bool
	}{
		"a pass":             {nil, guarantees, model.Holds, true},
		"a violation":        {constants{"power_failures": "1"}, guarantees, model.Inconclusive, true},
		"another property":   {nil, []string{guarantees[0], model.DeadlockName}, model.Inconclusive, false},
		"no reduction":       {constants{"state_reduction": "off"}, guarantees, model.Inconclusive, false},
		"session recoveries": {constants{"session_recoveries": "1"}, guarantees, model.Inconclusive, false},
		"balanced recovery":  {constants{"recovery": "balanced"}, guarantees, model.Inconclusive, false},
	} {
		m, _, err := invariants.Template.Build(merged(small, c.set))
		if err != nil {
			t.Fatal(err)
		}
		r := searchCoarsely(t, m, c.check...)
		for _, p := range r.Properties {
			if p.Verdict != c.want || p.Path != nil {
				t.Errorf("%s: %s is %s, want %s without a trace", name, p.Name, p.Verdict, c.want)
			}
		}
		if len(r.Properties) != len(c.check) || (r.States.Distinct > 0) != c.searches {
			t.Errorf("%s: the result has %d properties and %d states", name, len(r.Properties), r.States.Distinct)
		}
	}
}

func TestConflictingCommitsLeaveTheFirstGuaranteeOpen(t *testing.T) {
	m, _, err := invariants.Template.Build(design)
	if err != nil {
		t.Fatal(err)
	}
	var s kafka.State
	s.Ghosts.Conflict = true
	for i, name := range guarantees {
		p, _ := transition.Of(m).Coarse(nil).Property(name)
		if fails := p.State(transition.PtrOf(&s)) != nil; fails != (i < 2) {
			t.Errorf("%s: a conflict counts as a violation: %v", name, fails)
		}
	}
}
