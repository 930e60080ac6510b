package simulate

// This file bounds the memory of a simulation. A table of values only grows, but no walk needs
// the values of an earlier one. The walkers therefore move on to copies of the model, each with
// a new table. The original table keeps the initial states, and receives the counterexamples.

import (
	"fmt"
	"runtime"
	"slices"
	"time"

	"mc/internal/base/english"
	"mc/model/transition"
)

const (
	// A table is replaced when it has used one part in so many of its room. The original is never freed.
	originalShare, copyShare = 16, 4
	// It is also replaced when it has grown by growthPerWorker for each worker, and has
	// served for usePerSetup times as long as it took to prepare.
	growthPerWorker, usePerSetup = 128 << 20, 32
	// The caches may use one part in cacheShare of a table's limit.
	cacheShare = 8
	// minTraceRoom is the least memory in which a counterexample is shortened.
	minTraceRoom = 16 << 20
)

// table describes the table of values that the walkers use.
type table struct {
	owner *transition.System // the model or a copy
	limit int64              // in bytes; 0 if there is none
	final bool               // it will not be replaced

	// The sizes at which it may and must be replaced. In a copy, they are 0 until the first
	// walks have ended, because those also add the values that every walk needs.
	grown, full int64
	repaid      time.Time // see usePerSetup
}

func newTable(owner *transition.System, limit int64, setup time.Duration) table {
	return table{owner: owner, limit: limit, final: !owner.Portable(), repaid: time.Now().Add(usePerSetup * setup)}
}

// setThresholds measures the growth of t from its current size.
func (t *table) setThresholds(share int64, workers int) {
	if t.final {
		return
	}
	size, capacity := t.owner.SideData.Bytes(), int64(transition.ValueTableBytes)
	if t.limit > 0 {
		capacity = min(capacity, t.limit)
	}
	t.grown, t.full = size+int64(workers)*growthPerWorker, size+(capacity-size)/share
}

// isDue reports whether t needs its thresholds or a replacement.
func (t *table) isDue() bool {
	if t.final {
		return false
	}
	size := t.owner.SideData.Bytes()
	return size > t.full || size > t.grown && time.Now().After(t.repaid)
}

func (s *simulation) usesCopy() bool { return s.table.owner != s.m }

// maintainTable replaces the table if that is due.
func (s *simulation) maintainTable() error {
	switch {
	case !s.table.isDue():
	case s.table.full == 0:
		s.table.setThresholds(copyShare, s.o.Workers)
	default:
		return s.replaceTable()
	}
	return nil
}

// replaceTable moves the walkers to a new copy of the model. If that is impossible, for example
// because a data file has changed, they continue with the original.
func (s *simulation) replaceTable() error {
	began, limit := time.Now(), s.memory
	if limit > 0 {
		limit -= s.m.SideData.Bytes()
	}
	if limit < s.memory/2 { // The copy might need as much as the original.
		return s.keepOriginal()
	}
	m, err := s.m.NewCopy()
	if err != nil {
		s.copyFailure = err
		return s.keepOriginal()
	}
	m.Budget = s.m.Budget
	m.LimitValues(limit)
	m.LimitCaches(limit / cacheShare)
	states, err := move(s.m, m, s.starts.states...)
	if err != nil {
		return s.keepOriginal()
	}
	s.table = newTable(m, limit, time.Since(began))
	if s.enterTable(states) != nil {
		return s.keepOriginal()
	}
	s.replacements++
	return nil
}

// keepOriginal makes the walkers use the original table, with all of the memory, from now on.
func (s *simulation) keepOriginal() error {
	returns := s.usesCopy()
	s.table = table{owner: s.m, limit: s.memory, final: true}
	if !returns {
		return nil
	}
	return s.enterTable(s.starts.states)
}

// An heir is a Recoder that can take over the decisions of one for another copy of the model, after
// a number of steps. The function compile returns the conversion to the encoding that was in use, or nil.
type heir interface {
	Inherit(previous transition.Recoder, steps uint64) (compile func() *transition.Recoding)
}

// enterTable starts walkers in s.table, which holds the given initial states.
func (s *simulation) enterTable(states []transition.State) error {
	m := s.table.owner
	s.restore = nil
	s.startWalkers(m, s.starts.with(states))
	compile := func() *transition.Recoding { return nil }
	if previous := s.recoder; previous != nil {
		s.recoder = m.NewRecoder(m, transition.Exact)
		if recoder, ok := s.recoder.(heir); ok {
			_, steps := s.totals()
			compile = recoder.Inherit(previous, steps)
		}
	}
	runtime.GC() // The new table and code can now reuse the memory of the previous ones.
	return s.changeEncoding(compile())
}

// move returns states of one copy of a model as states of another.
func move(from, to *transition.System, states ...transition.State) (moved []transition.State, err error) {
	const blockStates = 1024
	encoder, decoder := from.NewCodec(), to.NewCodec()
	for batch := range slices.Chunk(states, blockStates) {
		var block []uint32
		for _, state := range batch {
			block = encoder.Append(block, from.WordsOf(state.Ptr()))
		}
		words, err := decoder.Decode(block, nil)
		if err != nil {
			return nil, err
		}
		for i := range batch {
			moved = append(moved, to.State(transition.PtrOf(&words[i*to.Words()])))
		}
	}
	return moved, nil
}

func limitValues(m *transition.System, bytes int64) {
	if m.LimitValues != nil {
		m.LimitValues(bytes)
	}
}

// liftLimits removes the limits of the tables, so that a full table cannot lose a counterexample.
func (s *simulation) liftLimits() (restore func()) {
	limitValues(s.table.owner, 0)
	limitValues(s.m, 0)
	return func() {
		limitValues(s.table.owner, s.table.limit)
		limitValues(s.m, s.memory)
	}
}

// shorten shortens a path within the memory that the walks have left. The limits must have been lifted.
func (s *simulation) shorten(trim *shortener, path *transition.Path) *transition.Path {
	if limit := s.memory; limit > 0 {
		if s.usesCopy() {
			limit -= s.table.owner.SideData.Bytes()
		}
		s.m.LimitValues(max(limit, s.m.SideData.Bytes()+minTraceRoom))
		defer s.m.LimitValues(0)
	}
	return trim.shorten(path)
}

// tableNotes returns the sentences about the tables for Result.Encoding.
func (s *simulation) tableNotes() []string {
	if s.replacements == 0 {
		return nil
	}
	return []string{"mc discarded the values of earlier walks " + english.Count(s.replacements, "time") + " to save memory."}
}

// withObstacle adds to an overflow why a new table did not avoid it.
func (s *simulation) withObstacle(overflow error) error {
	const kept = "%w\n  note: mc kept the values of all walks, because "
	switch {
	case s.m.Unportable != "":
		return fmt.Errorf(kept+"the module uses %s", overflow, s.m.Unportable)
	case s.copyFailure != nil:
		return fmt.Errorf(kept+"%v", overflow, s.copyFailure)
	case s.m.Portable():
		return fmt.Errorf("%w\n  note: to discard the values of earlier walks, mc needs twice the memory "+
			"of the constants, the initial states and one walk for each worker", overflow)
	}
	return overflow
}
