package testgen

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
	"mc/model"
	"mc/model/transition"
)

// arc is a transition of a random model. Two arcs may differ only in their targets, or not at all.
type arc struct{ from, rule, argument, to uint8 }

// place is a state of a random model. Steps counts up to 3, and enables nothing.
type place struct{ At, Steps uint8 }

// randomModel is a random graph. Its constraints exclude one node and one pair of nodes.
type randomModel struct {
	arcs               []arc
	initial            []uint8
	excluded           uint8
	forbidden          [2]uint8
	reduction          string
	secondRuleIsUneven bool // rule 1 needs an even Steps, so that the states of a class differ
}

func drawModel(t *rapid.T) randomModel {
	node := rapid.Uint8Range(0, rapid.Uint8Range(0, 12).Draw(t, "last node"))
	bit := rapid.Uint8Range(0, 1)
	return randomModel{
		arcs: rapid.SliceOfN(rapid.Custom(func(t *rapid.T) arc {
			return arc{node.Draw(t, "from"), bit.Draw(t, "rule"), bit.Draw(t, "argument"), node.Draw(t, "to")}
		}), 10, 60).Draw(t, "arcs"),
		initial:            append(rapid.SliceOfN(node, 0, 3).Draw(t, "initial"), 0),
		excluded:           rapid.Uint8Range(1, 20).Draw(t, "excluded"),
		forbidden:          [2]uint8{node.Draw(t, "forbidden from"), node.Draw(t, "forbidden to")},
		reduction:          rapid.SampledFrom([]string{"none", "view", "forgets", "symmetry"}).Draw(t, "reduction"),
		secondRuleIsUneven: rapid.Bool().Draw(t, "uneven"),
	}
}

func (r randomModel) enabled(s place, a arc) bool {
	return a.from == s.At && (a.rule == 0 || !r.secondRuleIsUneven || s.Steps%2 == 0)
}

func (r randomModel) allowed(s place, a arc) bool {
	return r.enabled(s, a) && a.to != r.excluded && r.forbidden != [2]uint8{a.from, a.to}
}

func after(s place, a arc) place { return place{a.to, min(s.Steps+1, 3)} }

func (r randomModel) class(s place) place {
	if r.reduction == "view" || r.reduction == "forgets" {
		s.Steps = 0
	}
	return s
}

func (r randomModel) system() *transition.System {
	m := &model.Model[place]{Name: "random", Within: func(s *place) bool { return s.At != r.excluded }}
	m.Init = func(add func(place)) {
		for _, at := range r.initial {
			add(place{At: at})
		}
	}
	for rule := range uint8(2) {
		m.Rules = append(m.Rules, model.Rule[place]{Name: fmt.Sprint("R", rule), Params: []model.Param{{Name: "x"}}, Expand: func(s *place, out *model.Steps[place]) {
			for _, a := range r.arcs {
				if a.rule == rule && r.enabled(*s, a) {
					*out.Step(a.argument) = after(*s, a)
				}
			}
		}})
	}
	switch r.reduction {
	case "forgets":
		m.Forgets = &model.Forgetting[place]{Apply: func(s *place) { s.Steps = 0 }}
	case "symmetry":
		m.Canonical = func(s *place) { s.At = 0 } // Tests must ignore it.
	}
	sys := transition.Of(m)
	sys.ActionConstraint = func(from, to transition.Ptr) bool {
		return r.forbidden != [2]uint8{transition.As[place](from).At, transition.As[place](to).At}
	}
	if r.reduction == "view" {
		sys.Key, sys.KeyWords = func(s transition.Ptr, key []uint64) { key[0] = uint64(transition.As[place](s).At) }, 1
	}
	return sys
}

type classArc struct {
	from place
	arc  arc
}

// stateGraph is a plain breadth-first search, which keeps the first state of each class.
func (r randomModel) stateGraph() (starts map[place]bool, edges map[classArc]bool) {
	starts, edges = map[place]bool{}, map[classArc]bool{}
	var queue []place
	add := func(s place) {
		if !slices.ContainsFunc(queue, func(known place) bool { return r.class(known) == r.class(s) }) {
			queue = append(queue, s)
		}
	}
	for _, at := range r.initial {
		if at != r.excluded {
			starts[place{At: at}] = true
			add(place{At: at})
		}
	}
	for i := 0; i < len(queue); i++ {
		for rule := range uint8(2) {
			for _, a := range r.arcs {
				if a.rule == rule && r.allowed(queue[i], a) {
					edges[classArc{r.class(queue[i]), a}] = true
					add(after(queue[i], a))
				}
			}
		}
	}
	return starts, edges
}

// edgesOf fails unless the path is a behavior within the constraints.
func (r randomModel) edgesOf(t *rapid.T, path *Behavior) (edges []classArc) {
	s := transition.ValueOf[place](path.Start)
	if s.Steps != 0 || s.At == r.excluded || !slices.Contains(r.initial, s.At) {
		t.Fatalf("%v is not an initial state", s)
	}
	for _, step := range path.Steps {
		next := transition.ValueOf[place](step.After)
		a := arc{s.At, uint8(step.Action.Rule), step.Action.Args[0], next.At}
		if !slices.Contains(r.arcs, a) || !r.allowed(s, a) || next != after(s, a) {
			t.Fatalf("the model has no step %v from %v to %v", a, s, next)
		}
		edges, s = append(edges, classArc{r.class(s), a}), next
	}
	return edges
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestCoverTakesEveryEdge(t *testing.T) {
	proptest.CheckN(t, 1000, func(t *rapid.T) {
		r, depth := drawModel(t), rapid.SampledFrom([]int{0, 1, 3, 100}).Draw(t, "depth")
		g := must(Explore(context.Background(), must(NewModel(r.system())), Limits{}))
		cover := g.Cover(context.Background(), depth)
		starts, edges, length := map[place]bool{}, map[classArc]bool{}, 0
		var taken []int // after each test
		var earlier []transition.Path
		total := cover.Visit(func(path *Behavior) bool {
			if len(path.Steps) < length || len(path.Steps) > max(depth, g.States) {
				t.Fatalf("a test of %d steps follows one of %d", len(path.Steps), length)
			}
			for _, p := range earlier {
				if depth > 0 && p.Start == path.Start && slices.Equal(p.Steps, path.Steps[:len(p.Steps)]) {
					t.Fatalf("a test of %d steps is a prefix of another", len(p.Steps))
				}
			}
			earlier = append(earlier, transition.Path{Start: path.Start, Steps: slices.Clone(path.Steps)})
			starts[transition.ValueOf[place](path.Start)], length = true, len(path.Steps)
			for _, e := range r.edgesOf(t, path) {
				edges[e] = true
			}
			taken = append(taken, len(edges))
			return true
		})
		wantStarts, wantEdges := r.stateGraph()
		if !maps.Equal(starts, wantStarts) || !maps.Equal(edges, wantEdges) || total != len(edges) || g.Transitions() != total || g.Stopped != nil {
			t.Fatalf("the tests start in %v and take %v, counted as %d of %d; want %v and %v", starts, edges, total, g.Transitions(), wantStarts, wantEdges)
		}
		last := rapid.IntRange(0, len(taken)-1).Draw(t, "last test")
		left := last + 1
		if got := cover.Visit(func(*Behavior) bool { left--; return left >= 0 }); got != taken[last] {
			t.Fatalf("%d tests take %d edges, but are counted as %d", last+1, taken[last], got)
		}
	})
}

func TestWalksAreBehaviors(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		r := drawModel(t)
		walks := Walks{Count: 5, Depth: 7, Seed: rapid.Uint64().Draw(t, "seed")}
		var runs [2][][]classArc
		for i := range runs {
			err := walks.Run(context.Background(), must(NewModel(r.system())), func(path *Behavior) bool {
				last := transition.ValueOf[place](path.Last())
				if n := len(path.Steps); n != 7 && slices.ContainsFunc(r.arcs, func(a arc) bool { return r.allowed(last, a) }) {
					t.Fatalf("a walk ends after %d steps", n)
				}
				runs[i] = append(runs[i], r.edgesOf(t, path))
				return true
			})
			if err != nil || len(runs[i]) != 5 {
				t.Fatalf("%d walks, error %v", len(runs[i]), err)
			}
		}
		if !slices.EqualFunc(runs[0], runs[1], slices.Equal) {
			t.Fatal("one seed gave different walks")
		}
	})
}

// scatter has the given number of states, with four pseudorandom edges from each.
func scatter(states uint32) *Model {
	return must(NewModel(transition.Of(&model.Model[uint32]{
		Name: "scatter", Init: func(add func(uint32)) { add(0) },
		Rules: []model.Rule[uint32]{{Name: "Jump", Params: []model.Param{{Name: "k"}}, Expand: func(s *uint32, out *model.Steps[uint32]) {
			for k := range uint8(4) {
				*out.Step(k) = (*s*4 + uint32(k)) % states
			}
		}}},
	})))
}

func TestLimitsStopExploration(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	for _, c := range []struct {
		ctx    context.Context
		limits Limits
		want   error
	}{
		{t.Context(), Limits{MaxStates: 1001}, nil},
		{t.Context(), Limits{MaxStates: 1000}, ErrMaxStates},
		{t.Context(), Limits{Memory: 10_000}, transition.ErrMemory},
		{canceled, Limits{}, context.Canceled},
	} {
		g := must(Explore(c.ctx, scatter(1001), c.limits))
		taken := g.Cover(c.ctx, 100).Visit(func(*Behavior) bool { return true })
		if !errors.Is(g.Stopped, c.want) || (g.Explored == 1001) != (c.want == nil) || taken != g.Transitions() {
			t.Errorf("%+v: stopped by %v after %d states; the tests take %d of %d edges", c.limits, g.Stopped, g.Explored, taken, g.Transitions())
		}
	}
}

// BenchmarkExport explores a model and formats its tests. The second model has ten times the edges.
func BenchmarkExport(b *testing.B) {
	for _, states := range []uint32{10_007, 100_069} {
		b.Run(fmt.Sprint(4*states, " edges"), func(b *testing.B) {
			for b.Loop() {
				m := scatter(states)
				g, w := must(Explore(b.Context(), m, Limits{})), NewWriter(m)
				cover := g.Cover(b.Context(), DefaultDepth)
				if err := w.ObserveGraph(b.Context(), g); err != nil {
					b.Fatal(err)
				}
				var text []byte
				steps := 0
				cover.Visit(func(path *Behavior) bool {
					text, steps = must(w.Append(text[:0], 1, path)), steps+len(path.Steps)
					return true
				})
				b.ReportMetric(float64(steps), "steps")
			}
		})
	}
}
