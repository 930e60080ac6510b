package graph

// This file keeps the steps that a search in sequential order has generated, so that the
// graph need not generate them again.

import (
	"cmp"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"mc/explorer/internal/fair"
	"mc/explorer/internal/store"
	"mc/internal/base/parallel"
)

// A Record lists the targets of the steps from the states that were expanded first. It omits
// the steps that repeat their state, and those that a constraint excludes. A Record that
// exceeds its memory or misses a state becomes empty for good.
type Record struct {
	ends    []rowEnd   // by rank
	rules   []uint16   // by rank, the rule of the state's first step
	targets [][]uint32 // by level, because one goroutine would have to copy a single array as it grows
	steps   uint64     // the number of targets
	known   uint64     // exceeds every target

	memory  uint64 // 0 means no limit
	bytes   atomic.Uint64
	dropped atomic.Bool
	mu      sync.Mutex
	pending []Steps
}

// rowEnd is the position in Record.targets after the last step of a state.
type rowEnd struct{ level, index uint32 }

// Steps holds the steps from states with adjacent ranks, while the ranks of their targets are unknown.
type Steps struct {
	From   uint64   // the first rank
	Counts []uint32 // by state
	Rules  []uint16 // by state
	Keys   []uint64 // of the targets

	Incomplete bool // some steps were left out

	total int // the sum of Counts, in a copy that a Record has made
}

// NewRecord returns an empty Record that may use the given memory.
func NewRecord(memory uint64) *Record { return &Record{memory: memory} }

// Active reports whether r, which may be nil, accepts steps.
func (r *Record) Active() bool { return r != nil && !r.dropped.Load() }

// Bytes returns the memory of r, which may be nil.
func (r *Record) Bytes() uint64 {
	if r == nil {
		return 0
	}
	return r.bytes.Load()
}

// Add copies some steps. Calls may be concurrent.
func (r *Record) Add(s *Steps) {
	copied := Steps{From: s.From, Counts: slices.Clone(s.Counts), Rules: slices.Clone(s.Rules), Keys: slices.Clone(s.Keys)}
	for _, n := range s.Counts {
		copied.total += int(n)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if bytes := r.bytes.Add(uint64(8*len(s.Keys) + 6*len(s.Counts))); !r.Active() || s.Incomplete || r.memory > 0 && bytes > r.memory {
		r.Drop()
		return
	}
	r.pending = append(r.pending, copied)
}

// Drop empties r for good.
func (r *Record) Drop() {
	r.dropped.Store(true)
	r.bytes.Store(0)
	r.ends, r.rules, r.targets, r.pending = nil, nil, nil, nil
}

// Resolve finds the targets of the added steps, after the given number of states has been expanded.
func (r *Record) Resolve(states States, expanded uint64, workers int) {
	const (
		most       = 1 << 31 // states or steps
		leastShare = 2048    // the steps that repay waking a worker
	)
	slices.SortFunc(r.pending, func(a, b Steps) int { return cmp.Compare(a.From, b.From) })
	starts, ranks, steps := make([]int, len(r.pending)), uint64(len(r.ends)), 0
	for i, s := range r.pending {
		if s.From != ranks {
			r.Drop()
			return
		}
		starts[i], ranks, steps = steps, ranks+uint64(len(s.Counts)), steps+s.total
	}
	if ranks != expanded || states.Top() >= most || uint64(steps) >= most {
		r.Drop()
		return
	}
	workers = max(1, min(workers, steps/leastShare))
	r.ends, r.rules = extend(r.ends, int(ranks)), extend(r.rules, int(ranks))
	r.targets, r.steps = append(r.targets, make([]uint32, steps)), r.steps+uint64(steps)
	numbers := make([][]uint64, workers)
	err := parallel.Do(workers, len(r.pending), func(worker, i int) error {
		numbers[worker] = states.Find(r.pending[i].Keys, numbers[worker][:0])
		return r.fill(&r.pending[i], starts[i], numbers[worker])
	})
	r.pending, r.known = nil, states.Top()
	if r.bytes.Store(4*r.steps + uint64(24*cap(r.targets)+10*cap(r.ends))); err != nil {
		r.Drop()
	}
}

func extend[T any](list []T, length int) []T { return slices.Grow(list, length-len(list))[:length] }

var errUnknownTarget = errors.New("graph: the target of a step is not stored")

// fill writes the rows of s. They start at the given position in the last level of r.targets.
func (r *Record) fill(s *Steps, start int, targets []uint64) error {
	level := len(r.targets) - 1
	end, rows := rowEnd{uint32(level), uint32(start)}, r.targets[level][start:]
	for i, n := range s.Counts {
		end.index += n
		r.ends[s.From+uint64(i)] = end
	}
	copy(r.rules[s.From:], s.Rules)
	for i, target := range targets {
		if target == store.Nobody {
			return errUnknownTarget
		}
		rows[i] = uint32(target)
	}
	return nil
}

// covers reports whether r, which may be nil, has the steps of so many states.
func (r *Record) covers(states uint64) bool { return r != nil && uint64(len(r.ends)) >= states }

func (r *Record) row(rank uint64) []uint32 {
	start, end := uint32(0), r.ends[rank]
	if rank > 0 && r.ends[rank-1].level == end.level {
		start = r.ends[rank-1].index
	}
	return r.targets[end.level][start:end.index]
}

// components returns the strongly connected components of the first states.
func (r *Record) components(states uint64) *fair.Cores {
	return fair.Components(&unlabelled{record: r, states: uint32(states)})
}

// unlabelled is the first states of a Record as a fair.Graph.
type unlabelled struct {
	record *Record
	states uint32
	to     []uint32
	by     []uint16
}

func (g *unlabelled) Len() uint32                     { return g.states }
func (g *unlabelled) Served(uint16) uint64            { return 0 }
func (g *unlabelled) At(uint32) (enabled, met uint64) { return 0, 0 }

func (g *unlabelled) Row(s uint32) ([]uint32, []uint16) {
	to := g.record.row(uint64(s))
	if uint64(g.states) < g.record.known {
		g.to = slices.DeleteFunc(append(g.to[:0], to...), func(t uint32) bool { return t >= g.states })
		to = g.to
	}
	g.by = slices.Grow(g.by[:0], len(to))[:len(to)]
	return to, g.by
}
