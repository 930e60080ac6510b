package explorer

import (
	"sync/atomic"
	"time"
)

// progress holds the counters of Options.Progress. Workers update them concurrently.
type progress struct {
	states, generated, frontier atomic.Uint64
	previous                    atomic.Uint64 // the size of the level before the frontier
	depth                       atomic.Int64

	restored atomic.Uint64 // the states that a resumed run began with
	doing    atomic.Value  // a string: the activity, unless the search is expanding states
	violated atomic.Value  // a string: see Progress.Violated

	reported atomic.Pointer[Progress] // the latest report
}

// showViolation adds the first violated property to the following reports.
func (s *search) showViolation() {
	if violated := s.violated(); len(violated) > 0 && !s.opt.withoutTraces {
		s.progress.violated.CompareAndSwap(nil, s.m.WholeName(violated[0].Property))
	}
}

// announce reports an activity that follows the search, if the search was long enough to report progress.
func (s *search) announce(activity string) {
	if p := s.progress.reported.Load(); p != nil {
		s.showViolation()
		p.Doing = activity
		p.Violated, _ = s.progress.violated.Load().(string)
		s.opt.Progress(*p)
	}
}

// showLevels notes that the search is expanding the last of the given levels.
func (p *progress) showLevels(sizes []uint64) {
	p.depth.Store(int64(len(sizes)))
	if len(sizes) > 0 {
		p.frontier.Store(sizes[len(sizes)-1])
	}
	if len(sizes) > 1 {
		p.previous.Store(sizes[len(sizes)-2])
	}
}

// does names the activity of the search until done is called.
func (p *progress) does(activity string) (done func()) {
	p.doing.Store(activity)
	return func() { p.doing.Store("") }
}

// snapshot returns a report, given the states in the previous report and the time since then.
func (p *progress) snapshot(before uint64, since time.Duration) Progress {
	r := Progress{States: p.states.Load(), Generated: p.generated.Load(), Depth: int(p.depth.Load()), Frontier: p.frontier.Load()}
	r.Doing, _ = p.doing.Load().(string)
	r.Violated, _ = p.violated.Load().(string)
	r.Rate = float64(r.States-min(r.States, max(before, p.restored.Load()))) / since.Seconds()
	if previous := p.previous.Load(); previous > 0 {
		r.Growth = float64(r.Frontier) / float64(previous)
	}
	return r
}
