package explorer

import (
	"time"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/store"
)

// defaultCheckpoint is how often a run with a directory is saved.
const defaultCheckpoint = time.Minute

// checkpoint is what resuming needs, beside the states themselves.
type checkpoint struct {
	Run     string  // see identity
	Note    string  // see Options.Note
	Origin  *origin `json:",omitempty"`
	Counts  expand.Counts
	Begun   bool    // there is nothing yet but the directory
	Ended   *ending // the search has come to its end
	Sizes   []uint64
	Total   expand.Tally // with what was done of the last level
	Sealed  expand.Tally // without
	ByDepth []atDepth    // of the levels that were expanded, for coverage
	Claims  []savedDecision
	Finds   []savedFind // of the level at hand
	Store   store.Saved
	Tasks   *savedTasks `json:",omitempty"` // replaces Store and Finds once a search in sequential order has outgrown memory
	Elapsed time.Duration
}

// counts is what this search counts that not every search does.
func (s *search) counts() expand.Counts {
	return expand.Counts{Breaks: s.opt.Continue, Coverage: s.opt.Coverage}
}

// counted says what a saved run counts and this one is not to, or the other way
// round: neither can go on where the other stopped. It is empty if both count the
// same.
func counted(saved, asked expand.Counts) string {
	for what, counts := range map[string][2]bool{
		"all violations": {saved.Breaks, asked.Breaks},
		"coverage":       {saved.Coverage, asked.Coverage},
	} {
		switch {
		case counts[0] && !counts[1]:
			return "the saved run counts " + what + ", but this run does not"
		case counts[1] && !counts[0]:
			return "the saved run does not count " + what + ", but this run does"
		}
	}
	return ""
}

type savedDecision struct {
	Length  int
	Find    savedFind
	Premise bool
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

// restore brings the search back to where c was made.
func (s *search) restore(c *checkpoint) error {
	s.take(c)
	frontier, from, err := s.restoreLevels(c.Store)
	if err != nil {
		return err
	}
	for i := range s.decisions {
		s.workers[0].c.Finds[i] = c.Finds[i].restored()
	}
	if err := s.compareSizes(); err != nil {
		return err
	}
	s.resumed = &resumption{frontier: frontier, from: from}
	return nil
}

// restoreLevels sets s.levels, and returns the frontier with its first unexpanded portion.
func (s *search) restoreLevels(saved store.Saved) (frontier store.Level, from int, err error) {
	if s.sequential != nil {
		rest, err := s.sequential.set.Restore(saved, s.lastRanks().Portion)
		return &rest, 0, err
	}
	writers := make([]store.Writer, len(s.workers))
	for i, w := range s.workers {
		writers[i] = w.out
	}
	s.levels, frontier, from, err = s.spilling.Restore(saved, writers)
	return frontier, from, err
}

// resumption is the level in the middle of which a restored search goes on.
type resumption struct {
	frontier store.Level
	from     int
}

// due tells whether it is time for a checkpoint.
func (s *search) due() bool {
	interval := s.opt.Checkpoint
	if interval == 0 {
		interval = defaultCheckpoint
		if s.sequential != nil { // Saving a spilled set reads all of its states.
			interval = max(interval, 10*s.saveTime)
		}
	}
	return s.keeper != nil && time.Since(s.saved) >= interval
}

// save writes a checkpoint. In the middle of a level, work tells where that
// stands; between levels it is nil.
func (s *search) save(work *store.Work) error {
	c := checkpoint{Run: s.digest(), Note: s.opt.Note, Counts: s.counts(), Sizes: s.sizes, Sealed: s.sealed, Elapsed: time.Since(s.started)}
	for _, w := range s.workers {
		s.total.Add(&w.c.Tally)
		w.c.Tally.Reset()
	}
	c.Total, c.ByDepth = s.total, s.byDepth
	if work == nil {
		c.Sealed = s.total
	}
	for i, d := range s.decisions {
		c.Claims = append(c.Claims, d.saved())
		best := s.best(i)
		s.workers[0].c.Finds[i] = best
		c.Finds = append(c.Finds, savedOf(best))
	}
	defer s.progress.does("saving")()
	began := time.Now()
	var err error
	if c.Store, err = s.keeper.Save(work); err != nil {
		return s.unsaved("saving the run", err)
	}
	if err = s.writeCheckpoint(&c); err != nil {
		return s.unsaved("saving the run", err)
	}
	s.keeper.Written(c.Store)
	s.saveTime = time.Since(began)
	s.saved, s.everSaved, s.naming = time.Now(), true, true
	return nil
}

// saveSealed writes a checkpoint of the complete levels, if some of the next are
// missing.
func (s *search) saveSealed() (err error) {
	if s.spilling == nil || !s.pass.missing.Load() {
		return nil
	}
	// A resumed search checks the last level again, so nothing found in it is saved.
	c := checkpoint{Run: s.digest(), Note: s.opt.Note, Counts: s.counts(), Sizes: s.sizes, Total: s.sealed, Sealed: s.sealed, ByDepth: s.byDepth,
		Finds: make([]savedFind, len(s.decisions)), Elapsed: time.Since(s.started)}
	for _, d := range s.decisions {
		claim := d.saved()
		if depth := len(s.sizes); d.Length > depth || d.Length == depth && d.Find.At == expand.AtState {
			claim = savedDecision{Premise: claim.Premise}
		}
		c.Claims = append(c.Claims, claim)
	}
	if c.Store, err = s.keeper.SaveLevels(len(s.sizes)); err == nil {
		c.Store.External = s.keeper.External()
		err = s.writeCheckpoint(&c)
	}
	if err != nil {
		return s.unsaved("saving the run", err)
	}
	s.keeper.Written(c.Store)
	s.saved, s.everSaved, s.naming = time.Now(), true, true
	return nil
}

// unsaved tells what a run that cannot go on leaves behind.
func (s *search) unsaved(doing string, err error) error {
	return &DiskError{Doing: doing, Err: err, Saved: s.everSaved}
}
