package explorer

import (
	"context"
	"path/filepath"
	"slices"

	"mc/explorer/internal/build"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/mem"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/store"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/readonly"
)

// OnDisk returns o with another disk under it, and the given number of states from
// which a search may move to that disk.
func (o Options) OnDisk(d runs.Disk, leastBuffer uint64) Options {
	o.disk, o.leastBuffer = d, leastBuffer
	return o
}

// Open returns an empty set of this kind for states of the given number of words.
func (s Store) Open(words int, dir string) (*store.Ranked, error) {
	return s.open(store.RankedOptions{Words: words, Rules: 1, LeastRule: true, Seed: seed(), Committed: func() {}}, dir)
}

// SharedFiles are the files of a saved run that several levels share.
func SharedFiles(d runs.Disk, dir string) (names []string, err error) {
	var c checkpoint
	err = runs.ReadManifest(d, filepath.Join(dir, runs.ManifestFile), &c)
	if c.Tasks == nil {
		return nil, err
	}
	for _, g := range c.Tasks.Plan.Segments {
		for _, p := range g.Parts {
			if p.Shared() {
				names = append(names, p.File)
			}
		}
	}
	return names, err
}

// AsBuild returns o as another build of the program would have it.
func (o Options) AsBuild(id, source, platform string) Options {
	o.build = &build.Info{ID: id, Source: source, Platform: platform}
	return o
}

// RunOutOfMemory runs a search with one worker, to which the system refuses
// memory at the given expansion. It reports whether that stopped the search.
func RunOutOfMemory[S comparable](m *model.Model[S], opt Options, at int) (stopped bool, err error) {
	var b *breadthFirst
	failing := *m
	failing.Rules = slices.Clone(m.Rules)
	failing.Rules[0].Expand = func(state *S, out *model.Steps[S]) {
		if at--; at == 0 && b != nil {
			b.workers[0].writer.Fail(&mem.Refused{})
		}
		m.Rules[0].Expand(state, out)
	}
	s, err := newSearch(transition.Of(&failing), opt)
	if err == nil {
		b, err = newBreadthFirst(s)
	}
	if err != nil {
		return false, err
	}
	defer b.close()
	err = b.visitLevels()
	return s.cut.By(SystemMemory), err
}

// Injector lets a model end its own breadth-first search at a limit.
type Injector struct{ b *breadthFirst }

// Limits returns the limits of the running search.
func (in *Injector) Limits() *limit.Control { return &in.b.s.limits }

// Refuse makes the set of a search with one worker fail for lack of memory.
func (in *Injector) Refuse() { in.b.workers[0].writer.Fail(&mem.Refused{}) }

// OnDisk reports whether the search has outgrown memory.
func (in *Injector) OnDisk() bool { return in.b.s.onDisk.Load() }

// Check runs the search.
func (in *Injector) Check(ctx context.Context, m *transition.System, opt Options) (*Result[transition.State], error) {
	s, err := newSearch(m, opt)
	if err != nil {
		return nil, err
	}
	if in.b, err = newBreadthFirst(s); err != nil {
		return nil, err
	}
	defer in.b.close()
	if err := in.b.explore(ctx); err != nil {
		return nil, err
	}
	return in.b.result()
}

// WithLivenessBounds returns o with other numbers of states for the first periodic
// liveness check and for the search without SYMMETRY and VIEW.
func (o Options) WithLivenessBounds(firstCheck, maxUnreduced uint64) Options {
	o.firstCheck, o.maxUnreduced = firstCheck, maxUnreduced
	return o
}

// WithNarrowLevels returns o such that portions extend over levels from the start.
func (o Options) WithNarrowLevels() Options {
	o.firstNarrowDepth = 1
	return o
}

// WithPortions returns o with a fixed number of states in the portions of a search in FIFO order.
func (o Options) WithPortions(states uint64) Options {
	o.portionSize = states
	return o
}

// WithEagerStates returns o with another number of states in which all fairness conditions are evaluated.
func (o Options) WithEagerStates(states uint64) Options {
	o.eagerStates = states
	return o
}

// NewShards calls NewShardsSystem with a typed model.
func NewShards[S comparable](m *model.Model[S], dir string, opt Options) (Shards, error) {
	return NewShardsSystem(readonly.WatchUnlessBuiltIn(transition.Of(m)), dir, opt)
}
