package explorer_test

// This file combines reductions, constraints, goals and liveness with every way to store, stop and resume
// the search of a Go model. The levels are wide enough for several workers and several files.

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"
	"unsafe"

	"mc/explorer"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/store"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/modeltest"
	"mc/model/transition"
)

// pair is the state of two interchangeable processes. Detail is what the abstraction erases.
type pair struct {
	At            [2]uint8
	Round, Detail uint8
	Padding       [3]uint32 // makes the state two words long
}

// pairs is a random symmetric model whose rounds only rise.
type pairs struct {
	seed                          uint64
	rules                         int
	width, rounds                 uint8
	bad, badStep, goal, stuck     pair
	constrained, abstract, viewed bool
	onExpand                      func()
}

func drawPairs(r *rand.Rand) (*pairs, explorer.Options) {
	g := &pairs{seed: r.Uint64(), rules: []int{3, 5, store.MaxRules}[r.IntN(3)], width: uint8(20 + r.IntN(30)), rounds: 5,
		constrained: r.IntN(3) == 0, onExpand: func() {}}
	for _, s := range []*pair{&g.bad, &g.badStep, &g.goal, &g.stuck} {
		*s = pair{At: [2]uint8{uint8(r.UintN(uint(g.width))), uint8(r.UintN(uint(g.width)))}, Round: uint8(r.UintN(uint(g.rounds) + 2))}
		slices.Sort(s.At[:])
	}
	opt := explorer.Options{Symmetry: r.IntN(2) == 0, Workers: 1}
	switch r.IntN(6) {
	case 0:
		g.abstract, opt.Check = true, [][]string{{"state"}, {"state", "goal"}}[r.IntN(2)]
	case 1:
		opt.Symmetry, opt.Sums, opt.Check = false, true, []string{"state", "recurs", "settles"}
	case 2:
		opt.Continue, opt.Coverage, opt.Check = true, true, []string{"state", "step", "goal", model.DeadlockName}
	case 3:
		g.viewed, opt.Symmetry, opt.Check = true, false, []string{"state", "goal", model.DeadlockName}
	default:
		opt.StopAtFirst, opt.Sums, opt.Check = r.IntN(2) == 0, true, []string{"state", "step", "goal", model.DeadlockName}[r.IntN(4):]
	}
	return g, opt
}

func pairAt(s transition.Ptr) *pair { return (*pair)(unsafe.Pointer(s)) }

func (s *pair) is(t pair) bool {
	return s.Round == t.Round && (s.At == t.At || s.At == [2]uint8{t.At[1], t.At[0]})
}

func (g *pairs) hash(rule int, round, own, other uint8) uint64 {
	return rand.NewPCG(g.seed+uint64(rule), uint64(round)<<16|uint64(own)<<8|uint64(other)).Uint64()
}

func (g *pairs) model() *model.Model[pair] {
	m := &model.Model[pair]{Name: "pairs", Canonical: func(s *pair) { slices.Sort(s.At[:]) }, Init: func(add func(pair)) {
		for i := range g.width {
			for k := range g.width / 4 {
				add(pair{At: [2]uint8{i, k}})
				add(pair{At: [2]uint8{k, i}})
			}
		}
	}, Properties: []model.Property[pair]{
		model.Invariant("state", "", func(s *pair) error { return failIf(s.is(g.bad) && s.Detail == 0, "bad") }),
		model.ActionProperty("step", "", func(s *pair, _ model.Action, _ *pair) error { return failIf(s.is(g.badStep), "bad") }),
		model.Goal("goal", "", func(s *pair) bool { return s.is(g.goal) }),
		model.Recurrence("recurs", "", func(s *pair) bool { return !s.is(g.goal) }),
		model.Persistence("settles", "", func(s *pair) bool { return !s.is(g.badStep) }),
	}}
	for rule := range g.rules {
		m.Rules = append(m.Rules, model.Rule[pair]{Name: fmt.Sprint("R", rule), Params: []model.Param{{Name: "process"}},
			Expand: func(s *pair, out *model.Steps[pair]) {
				if rule == 0 {
					g.onExpand()
				}
				for p := uint8(0); p < 2 && !s.is(g.stuck); p++ {
					if h := g.hash(rule, s.Round, s.At[p], s.At[1-p]); rule == 0 || h>>32%uint64(g.rules) < 2 {
						next := out.Step(p)
						next.At[p], next.Round = uint8(h%uint64(g.width)), min(s.Round+1, g.rounds)
						if g.abstract {
							next.Detail = uint8(h >> 20 % 3)
						}
					}
				}
			}})
	}
	if g.constrained {
		m.Within = func(s *pair) bool { return (s.At[0]+s.At[1])%5 != 4 }
	}
	if g.abstract {
		for _, name := range []string{"state", "goal"} {
			p, _ := m.Property(name)
			transition.MarkReducible(transition.PropertyOf(p))
		}
		transition.SetAbstraction(m, &transition.Abstraction{Doc: "without details",
			Rule: func(_ string, expand func(transition.Ptr, *transition.Steps)) func(transition.Ptr, *transition.Steps) {
				return expand
			},
			Erase:   func(s transition.Ptr) { pairAt(s).Detail = 0 },
			Secured: map[string]func(transition.Ptr) bool{"state": func(s transition.Ptr) bool { return pairAt(s).Round > g.bad.Round }}})
	}
	return m
}

// system returns the model, with a view that tells all its states apart if g asks for one.
func (g *pairs) system() *transition.System {
	return transition.Of(g.model()).Edit(func(m *transition.System) {
		if g.viewed {
			m.KeyWords, m.Key = 1, func(s transition.Ptr, key []uint64) { key[0] = m.WordsOf(s)[0] }
		}
	})
}

// summarize returns all that must not depend on the workers, the store and the stops.
func summarize(m *transition.System, r *explorer.Result[transition.State]) string {
	text := fmt.Sprintf("%+v %v %d %d %v %v %d %v %+v\n", r.States, r.Actions, r.Cut.Frontier, r.Cut.Constraint, r.Complete, r.Exhaustive,
		r.Deadlocks, r.Sums, r.Coverage)
	for _, p := range r.Properties {
		text += fmt.Sprintf("%s %s %q %+v", p.Name, p.Verdict, p.Witness, p.Breaks)
		path := p.Path
		if p.Run != nil {
			path = &p.Run.Lasso.Path
		}
		for i := 0; path != nil && i < len(path.Steps); i++ {
			text += fmt.Sprint(path.Steps[i].Action, m.WordsOf(path.Steps[i].After.Ptr()))
		}
		text += "\n"
	}
	return text
}

// requireSound fails if a result contradicts the reference search.
func requireSound(t *testing.T, want modeltest.Counts, whole, r *explorer.Result[transition.State]) {
	t.Helper()
	for i, p := range r.Properties {
		length, decided := want.Violated[p.Name], whole.Properties[i].Verdict
		switch {
		case p.Name == model.DeadlockName && p.Path != nil && want.Deadlocks == 0,
			p.Name == model.DeadlockName && p.Path == nil && r.Complete && want.Deadlocks > 0,
			p.Name != model.DeadlockName && p.Path != nil && p.Path.States() != length,
			p.Path == nil && r.Complete && length > 0,
			p.Path == nil && p.Witness != explorer.StoppedAtFirst && length > 0 && length <= r.States.Depth,
			p.Verdict == model.Holds && (decided != model.Holds || !r.Exhaustive),
			p.Run != nil && decided != model.Violated:
			t.Fatalf("%s is %s after %+v; the whole search says %s, and the reference a trace of %d states", p.Name, p.Verdict, r.Cut, decided, length)
		}
	}
}

// withoutSync is the machine's disk for runs that need not survive a power failure.
type withoutSync struct{ runs.OS }

func (withoutSync) Sync(string) error    { return nil }
func (withoutSync) SyncDir(string) error { return nil }

func TestReductionsWithEveryStoreAndStop(t *testing.T) {
	testtier.Long(t)
	for seed := range testtier.Pick[uint64](8, 300) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 4))
			g, opt := drawPairs(r)
			m, reference := g.system(), modeltest.Explore(g.model(), opt.Symmetry)
			check := func(ctx context.Context, o explorer.Options) *explorer.Result[transition.State] {
				got, err := explorer.CheckSystem(ctx, m, o)
				if err != nil {
					t.Fatalf("%+v: %v", o, err)
				}
				return got
			}
			whole := check(t.Context(), opt)
			requireSound(t, reference, whole, whole)
			switch r.IntN(3) {
			case 0:
				opt.MaxDepth = 1 + r.IntN(int(g.rounds)+1)
			case 1:
				opt.MaxStates = whole.States.Levels[0] + r.Uint64N(whole.States.Distinct)
			}
			want := summarize(m, check(t.Context(), opt))
			requireSame := func(o explorer.Options, got *explorer.Result[transition.State]) {
				requireSound(t, reference, whole, got)
				if summarize(m, got) != want {
					t.Fatalf("%+v\n%+v: got\n%swant\n%s", g, o, summarize(m, got), want)
				}
			}
			for _, kind := range explorer.Stores() {
				if o := opt.WithPortions(1 << r.IntN(9)); !g.viewed || kind.Name != explorer.StoreInterned {
					o.Store, o.Workers = kind.Name, 1+r.IntN(3)
					requireSame(o, check(t.Context(), o))
				}
			}
			if o := opt; !g.abstract && !g.viewed && !slices.Contains(o.Check, "recurs") {
				got, err := checkInShards(t, g.system, o)
				if err != nil {
					t.Fatal(err)
				}
				requireSame(o, got)
			}

			// Stop a saved search early a few times, and then resume it with the options above.
			o := opt
			o.Dir, o.Keep = t.TempDir(), true
			for stops := r.IntN(4); stops >= 0; stops, o.Resume = stops-1, true {
				o.Workers, o.Memory = 1+r.IntN(3), []uint64{0, 1, 100_000}[r.IntN(3)]
				if stops == 0 && slices.Contains(o.Check, "recurs") {
					o.Memory = 0 // The state graph must fit.
				}
				ctx, cancel := context.WithCancel(t.Context())
				var left atomic.Int64
				if stops > 0 {
					left.Store(1 + r.Int64N(int64(whole.States.Distinct)/2+1))
				}
				g.onExpand = func() {
					if left.Add(-1) == 0 {
						cancel()
						time.Sleep(time.Millisecond) // The search usually notices the interrupt in this level.
					}
				}
				got := check(ctx, o.WithPortions(1<<r.IntN(9)).OnDisk(withoutSync{}, 1+r.Uint64N(whole.States.Distinct)))
				requireSound(t, reference, whole, got)
				interrupted := ctx.Err() != nil
				cancel()
				// An interrupt can end the search for good, and a resumed search uses the level beyond the state limit.
				if interrupted && got.Kept != nil || o.Resume && o.MaxStates > 0 && got.States.Distinct > o.MaxStates {
					break
				} else if stops == 0 {
					requireSame(o, got)
				}
			}
		})
	}
}
