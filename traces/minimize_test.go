package traces

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
	"mc/model"
	"mc/model/transition"
	"mc/traces/internal/toy"
)

func names[S comparable](m *model.Model[S], path *model.Path[S]) string {
	words := []string{}
	for _, step := range path.Steps {
		words = append(words, m.Text(step.Action))
	}
	return strings.Join(words, ", ")
}

// The twin: every path of that many steps, one by one.
func cheapest(m *model.Model[toy.State], c aim, w *weigher, path *model.Path[toy.State], steps int, l load, best *traceCost) {
	if n := len(path.Steps); n == steps {
		if cost := l.cost(n); c.met(transition.PathOf(path)) && (best.steps == 0 || cost.compare(*best) < 0) {
			*best = cost
		}
		return
	}
	last := path.Last()
	for _, step := range toy.Next(m, last) {
		more := &model.Path[toy.State]{Start: path.Start, Steps: append(path.Steps[:len(path.Steps):len(path.Steps)], step)}
		cheapest(m, c, w, more, steps, w.add(l, transition.PtrOf(&last), &transition.Transition{Action: step.Action, After: transition.StateOf(&step.After)}), best)
	}
}

func TestMinimizeFindsTheCheapestOfAllShortestTraces(t *testing.T) {
	m := toy.Model(toy.Config{Brokers: 2, Records: 3, Kills: 2})
	c := newAim(newExecutor(transition.Of(m)), "committed-on-leader")
	w := &weigher{m: c.m, lanes: map[string]int{}, records: map[string]int{}}
	long := toy.Run(t, m, "Produce", "Fetch b2", "Fetch b2", "Produce", "Produce", "Kill b2", "Restart b2", "Kill b1", "Elect b2")
	got, err := Minimize(m, "committed-on-leader", long, MinimizeOptions{})
	if err != nil {
		t.Fatal(err)
	}
	var want traceCost
	cheapest(m, c, w, &model.Path[toy.State]{Start: long.Start}, 7, load{}, &want)
	if !got.exhaustive || got.cost != want || want.records != 1 {
		t.Errorf("exhaustive %v, cost %+v, want %+v: %s", got.exhaustive, got.cost, want, names(m, &got.Path))
	}
}

func TestMinimizePutsIndependentStepsIntoOrder(t *testing.T) {
	m := toy.Model(toy.Config{Brokers: 2, Records: 1, Kills: 2})
	one := toy.Run(t, m, "Produce", "Fetch b2", "Fetch b2", "Kill b2", "Kill b1", "Restart b2", "Elect b2")
	other := toy.Run(t, m, "Produce", "Fetch b2", "Fetch b2", "Kill b1", "Kill b2", "Restart b2", "Elect b2")
	for _, states := range []int{0, 1} { // 1: too few to search, so only reordering is left
		a, err := Minimize(m, "committed-on-leader", one, MinimizeOptions{States: states})
		if err != nil {
			t.Fatal(err)
		}
		b, err := Minimize(m, "committed-on-leader", other, MinimizeOptions{States: states})
		if err != nil {
			t.Fatal(err)
		}
		if names(m, &a.Path) != names(m, &b.Path) {
			t.Errorf("with %d states: %s is not %s", states, names(m, &a.Path), names(m, &b.Path))
		}
		if a.exhaustive != (states == 0) {
			t.Errorf("with %d states: exhaustive %v", states, a.exhaustive)
		}
	}
}

func TestMinimizeNeverMakesItWorse(t *testing.T) {
	m := toy.Model(toy.Config{Brokers: 3, Records: 3, Kills: 3})
	c := newAim(newExecutor(transition.Of(m)), "committed-on-leader")
	w := &weigher{m: c.m, lanes: map[string]int{}, records: map[string]int{}}
	found := 0
	proptest.CheckUntil(t, 50, func() bool { return found > 0 }, func(t *rapid.T) {
		path := detouredLoss(t, m, c)
		if path == nil {
			return
		}
		found++
		got, err := Minimize(m, "committed-on-leader", path, MinimizeOptions{States: 500})
		if err != nil {
			t.Fatal(err)
		}
		if was := w.path(transition.PathOf(path)); w.path(transition.PathOf(&got.Path)).compare(was) > 0 {
			t.Fatalf("%+v became %+v", was, got.cost)
		}
	})
	if found == 0 {
		t.Error("no walk broke the property; the test shows nothing")
	}
}

// detouredLoss loses a record with random steps in between, or returns nil if
// they prevent it.
func detouredLoss(t *rapid.T, m *model.Model[toy.State], c aim) *model.Path[toy.State] {
	path := &model.Path[toy.State]{}
	m.Init(func(s toy.State) { path.Start = s })
	for _, want := range []string{"Produce", "Fetch b2", "Fetch b3", "Fetch b2", "Fetch b3", "Kill b2", "Restart b2", "Kill b1", "Elect b2"} {
		noise := rapid.IntRange(0, 1).Draw(t, "noise")
		for i := range noise + 1 {
			last := path.Last()
			var next []model.Transition[toy.State]
			for _, step := range toy.Next(m, last) {
				if i < noise || m.Text(step.Action) == want {
					next = append(next, step)
				}
			}
			if len(next) == 0 {
				continue
			}
			path.Steps = append(path.Steps, rapid.SampledFrom(next).Draw(t, "step"))
			if c.met(transition.PathOf(path)) {
				return path
			}
		}
	}
	return nil
}

// TestMinimizeWithin: with little memory the trace is one all the same, and is
// not said to be the least; the graph of all others takes what it may.
func TestMinimizeWithin(t *testing.T) {
	m := toy.Model(toy.Config{Brokers: 2, Records: 3, Kills: 2})
	long := toy.Run(t, m, "Produce", "Fetch b2", "Fetch b2", "Produce", "Produce", "Kill b2", "Restart b2", "Kill b1", "Elect b2")
	for _, memory := range []uint64{1, 10_000, 100_000, 1 << 30} {
		got, err := Minimize(m, "committed-on-leader", long, MinimizeOptions{Memory: memory})
		if err != nil {
			t.Fatal(err)
		}
		want := MemoryLimit
		if memory == 1<<30 {
			want = Complete
		}
		if got.Short != want || got.exhaustive != (want == Complete) {
			t.Errorf("with %d bytes: %v, exhaustive %v", memory, got.Short, got.exhaustive)
		}
	}
}

func TestMinimizeRefusesAPathThatBreaksNothing(t *testing.T) {
	m := toy.Model(toy.Loss)
	if _, err := Minimize(m, "committed-on-leader", toy.Run(t, m, "Produce"), MinimizeOptions{}); err == nil {
		t.Error("a path that breaks nothing was minimised")
	}
}

func TestMarkAsideFindsWhatTheViolationDoesNotNeed(t *testing.T) {
	c := toy.Config{Brokers: 3, Records: 2, Kills: 2}
	m := toy.Model(c)
	f := record(t, m, toy.Run(t, m, "Produce", "Fetch b3", "Fetch b2", "Fetch b3", "Fetch b2", "Produce", "Kill b2", "Restart b2", "Kill b1", "Elect b2"), c)
	n, err := MarkUnneededSystem(transition.Of(m), f)
	if err != nil {
		t.Fatal(err)
	}
	if n != 1 || !f.Steps[5].Aside {
		t.Errorf("%d steps aside, want only the second Produce: %v", n, f.Steps)
	}
	small, short := lossFile(t)
	if n, err := MarkUnneededSystem(transition.Of(small), short); n != 0 || err != nil {
		t.Errorf("%d steps of a shortest trace are aside, %v", n, err)
	}
}
