package explorer

// This file defines the manifest of a run directory. The field names are a stored format.

import (
	"time"

	"mc/explorer/internal/distinct"
	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/store"
)

// checkpoint holds everything that resuming needs, except the states.
type checkpoint struct {
	Run     string  // see search.identity
	Note    string  // see Options.Note
	Origin  *origin `json:",omitempty"`
	Counts  expand.Counts
	Begun   bool    // the run has saved nothing yet
	Ended   *ending // set once the search is over
	Sizes   []uint64
	Total   expand.Tally // includes the work on the last level
	Sealed  expand.Tally // excludes that work
	ByDepth []atDepth    // by expanded level, for coverage
	Claims  []savedDecision
	Finds   []savedFind  // in the last level
	Store   *store.Saved `json:",omitempty"`
	Tasks   *savedTasks  `json:",omitempty"` // replaces Store and Finds once the search has outgrown memory
	Elapsed time.Duration
}

// ending is the part of a result that the rest of a checkpoint lacks.
type ending struct {
	Whole     bool
	KeepGoing bool
	AtFirst   bool `json:",omitempty"` // the search stopped at its first violation
	Beyond    uint64
	Frontier  uint64
	Reasons   []savedReason

	// Rebuilt says that Paths has the states of each property's trace, or none for a
	// property without one. Until then, the directory keeps the levels.
	Rebuilt bool
	Paths   [][][]uint64
	Sums    []string `json:",omitempty"` // see Options.Sums

	// Levels holds the states for the liveness check of a search that has outgrown memory.
	Levels []shards.Segment `json:",omitempty"`

	// Hashed says that a search in FIFO order identified states by their fingerprints.
	// Each of Paths then holds the arguments of search.replayKeys.
	Hashed  bool              `json:",omitempty"`
	Failure *failure          `json:",omitempty"` // the error that ended such a search
	Values  distinct.Sketches `json:",omitempty"` // of its variables

	Encoding *savedNotes `json:",omitempty"` // of its tasks
}

// savedReason is a Reason without its text form.
type savedReason struct {
	Kind  ReasonKind
	Limit uint64
}

func (r savedReason) limit() limit.Reason {
	return limit.Reason{Kind: limit.Kind(r.Kind), Limit: r.Limit}
}

func saveReasons(reasons []Reason) (saved []savedReason) {
	for _, r := range reasons {
		saved = append(saved, savedReason(r))
	}
	return saved
}

func restoreCut(frontier uint64, saved []savedReason) Cut {
	cut := Cut{Frontier: frontier}
	for _, r := range saved {
		cut.Reasons = append(cut.Reasons, Reason(r))
	}
	return cut
}

type savedDecision struct {
	Length  int
	Find    savedFind
	Premise bool
	Waiver  string `json:",omitempty"`
}

type savedFind struct {
	At    uint8
	State []uint64
	Rank  uint64 `json:",omitempty"`
}

func savedOf(f expand.Find) savedFind { return savedFind{uint8(f.At), f.State, f.Rank} }

func (f savedFind) restored() expand.Find {
	return expand.Find{At: expand.Where(f.At), State: f.State, Rank: f.Rank}
}

// header returns the part of a checkpoint that identifies the run.
func (s *search) header() checkpoint {
	return checkpoint{Run: s.digest(), Note: s.opt.Note, Origin: s.origin(), Counts: s.counts()}
}

// checkpoint returns the current position of the search, without its states. Every
// manifest and every plan is derived from it.
func (l *levelCounts) checkpoint() *checkpoint {
	s := l.s
	c := s.header()
	c.Sizes, c.Total, c.Sealed, c.ByDepth, c.Elapsed = l.sizes, s.total.Clone(), l.sealed.Clone(), l.byDepth, time.Since(s.started)
	for _, d := range s.decisions {
		c.Claims = append(c.Claims, savedDecision{d.Length, savedOf(d.Find), d.Premise.Load(), d.Waiver()})
	}
	return &c
}

// finalCheckpoint is checkpoint for a search that has ended.
func (l *levelCounts) finalCheckpoint() *checkpoint {
	s, c := l.s, l.checkpoint()
	c.Sealed = c.Total
	c.Ended = &ending{Whole: s.record.Complete, KeepGoing: s.opt.KeepGoing, AtFirst: s.stoppedAtFirst(), Beyond: l.beyond,
		Frontier: s.cut.Frontier, Reasons: saveReasons(s.cut.Reasons)}
	return c
}

// resultCheckpoint is finalCheckpoint with the states of the traces, so that it needs no levels.
func (l *levelCounts) resultCheckpoint(sums []string) *checkpoint {
	c := l.finalCheckpoint()
	c.Ended.Rebuilt, c.Ended.Sums = true, sums
	for _, d := range l.s.decisions {
		c.Ended.Paths = append(c.Ended.Paths, d.states)
	}
	return c
}

// restoreCounts is the inverse of checkpoint.
func (l *levelCounts) restoreCounts(c *checkpoint) {
	l.setSizes(c.Sizes)
	if c.Origin != nil {
		l.s.opt.audit.Fail(c.Origin.Asymmetry)
	}
	l.s.total, l.sealed, l.byDepth = c.Total, c.Sealed, c.ByDepth
	for i, d := range l.s.decisions {
		d.Length, d.Find = c.Claims[i].Length, c.Claims[i].Find.restored()
		d.Premise.Store(c.Claims[i].Premise)
		d.Waive(c.Claims[i].Waiver)
	}
}

// inconsistent describes a manifest or plan whose checksum is right but whose parts do not fit together.
const inconsistent = "its contents are inconsistent"

// checkSameRun refuses a checkpoint, read from path, that belongs to another run than the header does.
func checkSameRun(c, header *checkpoint, path string) error {
	if c.Run != header.Run {
		return &runs.Foreign{Path: path, What: "it was saved for another model, spec, set of properties or version"}
	}
	if differs := countsMismatch(c.Counts, header.Counts); differs != "" {
		return &runs.Foreign{Path: path, What: differs}
	}
	return nil
}

// countsMismatch describes a count that only one of two runs keeps, or returns "". Neither
// run can continue the other.
func countsMismatch(saved, asked expand.Counts) string {
	what, was := "all violations", saved.Breaks
	if saved.Breaks == asked.Breaks {
		what, was = "coverage", saved.Coverage
	}
	switch {
	case saved == asked:
		return ""
	case was:
		return "the saved run counts " + what + ", but this run does not"
	}
	return "the saved run does not count " + what + ", but this run does"
}

// fits reports whether the lists of a checkpoint have the lengths that this search needs.
func (s *search) fits(c *checkpoint) bool {
	if c.Tasks != nil {
		return true // sharded.restore checks the plan.
	}
	if len(c.Claims) != len(s.decisions) || !s.total.Alike(&c.Total) || !s.total.Alike(&c.Sealed) || !s.fitsCoverage(c) {
		return false
	}
	switch e := c.Ended; {
	case e == nil:
		return len(c.Sizes) > 0 && c.Store != nil && len(c.Sizes) == c.Store.Levels && len(c.Finds) == len(s.decisions)
	case !e.Rebuilt:
		return c.Store != nil && len(c.Sizes) == c.Store.Levels
	}
	for i, claim := range c.Claims {
		if len(c.Ended.Paths) != len(c.Claims) || claim.Length > 0 && len(c.Ended.Paths[i]) == 0 {
			return false
		}
	}
	return c.Store == nil
}
