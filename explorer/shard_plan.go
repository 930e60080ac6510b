package explorer

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"math"
	"path/filepath"
	"slices"
	"time"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/limit"
	"mc/explorer/internal/parts"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/explorer/internal/sum"
	"mc/model/transition"
)

// planning is how long Next works on what is little before it writes down how far it is.
const planning = 5 * time.Second

// Next implements Shards.
func (r *sharded) Next(ctx context.Context, o ShardOptions) (*ShardStatus, error) {
	unlock, err := r.lock()
	if err != nil {
		return nil, err
	}
	defer unlock()
	r.inline = o
	last, err := r.prepare(ctx)
	if err != nil {
		return nil, err
	}
	kept := last.Files()
	p, err := r.reopen(last)
	if err != nil {
		return nil, err
	}
	known, written := p == last, time.Now() // p is in the directory
	for p.Work != shards.Ended {
		done, open, err := r.reports(p, known)
		if err != nil {
			return nil, err
		}
		little := r.little(p)
		if len(open) > 0 && !little {
			if !known {
				if err := r.write(p); err != nil {
					return nil, err
				}
			}
			return r.stand(p, func(i int) bool { return done[i] == nil }), nil
		}
		for _, i := range open {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			if done[i], err = r.performUntil(ctx, p, i); errors.Is(err, transition.ErrRecoding) {
				return nil, r.condemn(err)
			} else if err != nil {
				return nil, err
			}
		}
		if known { // who goes on from this plan reads these reports again
			keepReported(kept, done)
		}
		next, err := r.follow(p, done)
		if err != nil {
			return nil, err
		}
		if !known {
			r.discard(p, next, kept)
			next.Number = p.Number // nobody has seen that one
		}
		p, known = next, false
		if time.Since(written) > planning && p.Work != shards.Ended {
			if err := r.write(p); err != nil {
				return nil, err
			}
			known, written, kept = true, time.Now(), p.Files()
		}
	}
	return r.stand(p, nil), r.end(p, known)
}

// prepare migrates the directory if necessary, stores new limits and returns the latest plan.
func (r *sharded) prepare(ctx context.Context) (*plan, error) {
	changed, err := r.loadLimits()
	if errors.Is(err, fs.ErrNotExist) {
		return nil, &NothingToResume{r.dir}
	} else if err != nil {
		return nil, err
	}
	if err := r.migrate(ctx, 0); err != nil {
		return nil, err
	}
	if changed != nil {
		if err := runs.WriteManifest(r.folder.Disk, filepath.Join(r.dir, aboutFile), changed); err != nil {
			return nil, err
		}
	}
	return r.latest()
}

// keepReported adds the files that reports name.
func keepReported(kept map[string]bool, done []*report) {
	for _, one := range done {
		for i := range one.Parts {
			kept[one.Parts[i].File] = true
		}
	}
}

// little tells whether a plan is not worth tasks.
func (r *sharded) little(p *plan) bool {
	n := uint64(0)
	for i := range p.Tasks {
		n += p.Tasks[i].States
	}
	if p.Work == shards.Merge { // some candidates for each state
		n /= 4
	}
	return n <= r.inline.States || p.Work == shards.Seek && r.seeksInOneFile(p)
}

// reports reads those of a plan, and tells which tasks have none.
func (r *sharded) reports(p *plan, known bool) (done []*report, open []int, err error) {
	done = make([]*report, len(p.Tasks))
	for i := range done {
		if !known {
			open = append(open, i)
			continue
		}
		a := shards.Attempt{Plan: p.Number, Task: i}
		done[i], err = shards.ReadReport[shardReport](r.folder, a)
		if !errors.Is(err, fs.ErrNotExist) {
			if err != nil {
				return nil, nil, err
			}
			continue
		}
		if no, err := r.folder.Refused(a); err != nil {
			return nil, nil, err
		} else if no != nil {
			return nil, nil, &TaskFailedError{r.stand(p, func(k int) bool { return k == i }).Tasks[0], r.folder.FailureFile(a), no.Code, no.Text}
		}
		open = append(open, i)
	}
	return done, open, nil
}

// write puts a plan in place, and removes what only those before it needed. If somebody
// else was first, this one is not gone on with.
func (r *sharded) write(p *plan) error {
	first, err := shards.Write(r.folder, p)
	if err != nil {
		return err
	}
	if !first {
		return &Busy{r.dir}
	}
	if before, err := shards.Read[shardSearch](r.folder, p.Number-1); err == nil {
		if err := r.folder.Forget(before.Number, len(before.Tasks)); err != nil {
			return err
		}
	}
	return r.folder.Sweep(p.Number, p.Files())
}

// discard removes files of a plan that nobody has seen, if neither the next one needs
// them nor the last that was written: there may be a thousand of them in a second.
func (r *sharded) discard(p, next *plan, kept map[string]bool) {
	needed := next.Files()
	for name := range p.Files() {
		if !needed[name] && !kept[name] {
			_ = r.folder.Disk.Remove(filepath.Join(r.dir, name)) // Sweep will find it
		}
	}
}

// result returns the checkpoint that holds the result of a run that has ended.
func (r *sharded) result() *checkpoint {
	keepTraces(r.paths)
	c, own := r.resultCheckpoint(formatSums(r.sums[:min(len(r.sums), len(r.sizes))])), r.state
	c.Elapsed, c.Ended.Hashed, c.Ended.Failure, c.Ended.Values = r.worked, own.Format != 0, own.Failure, own.Values
	c.Ended.Encoding = own.Encoding
	return c
}

// end writes the result, and removes the states unless the run can continue.
func (r *sharded) end(p *plan, known bool) error {
	c, path := r.result(), filepath.Join(r.dir, resultFile)
	// A new final plan replaces the result of an earlier stop at a limit.
	if there, _ := runs.Sniff(r.folder.Disk, path); !there || !known {
		if err := runs.WriteManifest(r.folder.Disk, path, c); err != nil {
			return err
		}
	}
	if p.Candidates = nil; !r.resumable() {
		p.Segments, p.Search.Tasks.Frontier = nil, nil
	}
	if !known {
		if err := r.write(p); err != nil {
			return err
		}
	}
	return r.folder.Sweep(p.Number+1, p.Files())
}

// follow adds the reports of a plan to the search, and returns the next plan.
func (r *sharded) follow(p *plan, done []*report) (*plan, error) {
	r.worked += busyTime(done)
	switch p.Work {
	case shards.Merge:
		if err := r.creditRules(done); err != nil {
			return nil, err
		}
		r.measure(1, done, time.Second)
		return r.merged(p, done)
	case shards.Seek:
		if r.packed != nil {
			return r.addPredecessors(p, done)
		}
		return r.addLinks(p, done)
	}
	return r.visited(p, done)
}

// addReports adds up the counts of expansions, and returns the best find for each property.
func (r *sharded) addReports(p *plan, done []*report) ([]expand.Find, error) {
	s := r.s
	best := make([]expand.Find, len(s.decisions))
	for _, one := range done {
		if !s.total.Alike(&one.Search.Tally) || len(one.Search.Finds) != len(best) || len(one.Search.Premises) != len(best) {
			return nil, &runs.Damaged{Path: r.dir, What: "the actions or properties in a task report do not match the model"}
		}
		s.opt.audit.Fail(one.Search.Asymmetry)
		if !r.isExcess(p) {
			s.total.Add(&one.Search.Tally)
		}
		for i, f := range one.Search.Finds {
			best[i].Merge(new(f.restored()))
			s.decisions[i].Waive(one.Search.Waivers[i])
			if one.Search.Premises[i] {
				s.decisions[i].Premise.Store(true)
			}
		}
	}
	return best, nil
}

// measure updates a rate of shardSearch.Rates, if the tasks ran for at least the given time.
func (r *sharded) measure(rate int, done []*report, least time.Duration) {
	states, seconds := 0.0, 0.0
	for _, one := range done {
		states, seconds = states+float64(one.States), seconds+one.Seconds
	}
	if seconds > least.Seconds() {
		r.rates[rate] = states / seconds
	}
}

// creditRules counts the new states of a merge by rule.
func (r *sharded) creditRules(done []*report) error {
	created := r.s.total.Created
	for _, one := range done {
		if len(one.Created) != len(created) {
			return &runs.Damaged{Path: r.dir, What: "the actions in a task report do not match the model"}
		}
		for i, n := range one.Created {
			created[i] += n
		}
	}
	return nil
}

// addMerged adds the level that the tasks of p have merged, and begins the next plan with it.
func (r *sharded) addMerged(p *plan, done []*report) *plan {
	g := shards.Segment{From: p.Level, Levels: 1}
	for _, one := range done {
		g.Parts = append(g.Parts, shards.OfKind(one.Parts, "")...)
	}
	r.addLevel(g.States())
	if r.s.opt.Sums {
		r.sums = append(r.sums, sumOf(done))
	}
	return &plan{Number: p.Number + 1, Level: p.Level, Segments: append(slices.Clone(p.Segments), g)}
}

func sumOf(reports []*report) (all sum.Sum) {
	for _, one := range reports {
		all.Add(one.Search.Sum)
	}
	return all
}

// sealLevel counts the newest level as complete. If the level exceeds the state limit,
// sealLevel drops it, halts the search and reports false.
func (r *sharded) sealLevel() bool {
	r.cover()
	if limits := &r.s.limits; limits.TooMany(r.distinct()) {
		r.stopAt(limits.At(limit.States))
		r.dropAfter(len(r.sizes) - 1)
		return false
	}
	r.seal()
	return true
}

// foldAndExpand is expansion after small levels have been moved to shared files.
func (r *sharded) foldAndExpand(p *plan) (_ *plan, err error) {
	const manyLevels = 128
	most := uint64(1 << 22) // states in a file; visits in FIFO order are slow enough to pay for large files
	if r.packed != nil && r.local && p.Level > manyLevels {
		most = math.MaxUint64
	} else if r.packed != nil { // Tasks cannot divide the search for a predecessor in a shared file.
		most = 1 << 16
	}
	if p.Segments, err = r.folder.Fold(shards.Attempt{Plan: p.Number - 1}, p.Segments, max(r.inline.States, most)); err != nil {
		return nil, err
	}
	return r.expansion(p)
}

// expansion plans to expand the newest level, unless the search ends with it.
func (r *sharded) expansion(p *plan) (*plan, error) {
	limits := &r.s.limits
	switch {
	case p.Last().States() == 0:
		p.Segments = p.Segments[:len(p.Segments)-1]
		return r.ending(p), nil
	case limits.TooDeep(p.Level):
		r.stopAt(limits.At(limit.Depth))
	case limits.TooLate(r.worked):
		r.stopAt(limits.At(limit.Time))
	}
	p.Work = shards.Expand
	if limits.Halted() {
		p.Work = shards.Judge
	}
	return r.planVisits(p)
}

// each returns the number of states per task, given the states of all tasks and their rate.
func (r *sharded) each(states uint64, rate float64) uint64 {
	if states <= r.inline.States {
		return math.MaxUint64 >> 1
	}
	if rate == 0 {
		rate = 1e6
	}
	return max(1, uint64(rate*cmp.Or(r.inline.Target, 30*time.Second).Seconds()))
}

// cut divides the records of sorted parts into tasks.
func (r *sharded) cut(list []shards.Part, each uint64) ([]shards.Task, error) {
	open, err := r.folder.Open(list)
	defer parts.Close(open)
	return r.folder.CutKeys(open, each), err
}

// ending plans to find the traces of a search that expands no more states.
func (r *sharded) ending(p *plan) *plan {
	r.finish()
	r.paths, _ = r.s.partialTraces()
	if r.packed != nil {
		return r.planPredecessors(p)
	}
	return r.planLinks(p)
}

// finalPlan completes a plan that follows the last visit.
func (r *sharded) finalPlan(p *plan) *plan {
	p.Search = r.saved()
	p.Search.Ending = true
	return p
}
