package explorer

// This file is level_final_check.go for a search that has moved to disk. Its unfinished level consists
// of the candidates that the tasks have written.

import (
	"cmp"
	"errors"
	"slices"

	"mc/explorer/internal/shards"
	"mc/explorer/internal/sum"
	"mc/model/transition"
)

// checkStoredStates returns the finds of a halted search. It adds the states that their traces need to next.
func (t *taskRun) checkStoredStates(next *plan) (*pendingEnd, error) {
	p, pending, isNeeded := t.Plan, t.state.Pending, t.needsFinalCheck()
	if isNeeded {
		defer t.outer.beginFinalCheck()()
	}
	if p.Work == shards.Merge {
		if pending == nil {
			pending = &pendingEnd{Level: p.Level - 1, Finds: make([]savedFind, len(t.s.decisions))}
		}
		return t.checkCandidates(next, p.Candidates, pending)
	}
	done, complete := t.Done, len(t.Done) == len(p.Tasks)
	if isNeeded || t.packed != nil && pending == nil { // Without FIFO order, the least violation can be in any task.
		var err error
		if done, complete, err = t.checkRest(p, done); err != nil {
			return nil, err
		}
	}
	done = slices.Concat(done, t.abandoned)
	end, err := t.combine(p, done)
	if err != nil {
		return nil, err
	} else if pending != nil { // The plan already checks the unfinished level.
		return pending.after(end, t.s), nil
	}
	if t.unchecked.Store(!complete); !complete {
		return end, nil
	}
	var candidates []shards.Part
	for _, one := range done {
		candidates = append(candidates, one.Parts...)
	}
	return t.checkCandidates(next, candidates, end)
}

// withoutCounts returns the finds and the candidates of an unfinished task. Its report may be nil.
func withoutCounts(made *report) []*report {
	if made == nil {
		return nil
	}
	made.Search.Tally.Reset()
	made.Search.Sum = sum.Sum{}
	return []*report{made}
}

// checkRest checks the states of the tasks that are not done, unless the search is aborted first. It returns all reports.
func (t *taskRun) checkRest(p *plan, done []*report) (_ []*report, complete bool, err error) {
	check := *p
	check.Work = shards.Judge
	for len(done) < len(check.Tasks) {
		made, err := t.perform(&check, len(done))
		if err == errAborted || errors.Is(err, transition.ErrMemory) {
			return append(done, withoutCounts(made)...), false, nil
		} else if err != nil {
			return nil, false, err
		}
		done = append(done, made)
	}
	return done, true, nil
}

// checkCandidates adds the finds among some successors to those of their level. A merge cannot
// be aborted, so checkCandidates merges and checks one small range of keys at a time.
func (t *taskRun) checkCandidates(next *plan, candidates []shards.Part, end *pendingEnd) (_ *pendingEnd, err error) {
	if len(candidates) == 0 || !t.needsFinalCheck() {
		return end, nil
	}
	merge := &plan{Number: next.Number, Work: shards.Merge, Level: end.Level + 1, Segments: next.Segments, Candidates: candidates}
	if merge.Tasks, err = t.cutShortMerges(t.folder.Candidates(candidates)); err != nil {
		return nil, err
	}
	total, level := t.s.total.Clone(), shards.Segment{From: merge.Level, Levels: 1}
	for i := 0; i < len(merge.Tasks) && end.First == nil && !t.visitors.aborted.Load(); i++ {
		if t.decide(end); t.s.settled() {
			break
		}
		made, err := t.perform(merge, i)
		if err != nil {
			return nil, err
		}
		found, err := t.checkMerged(merge, made)
		if err != nil {
			return nil, err
		}
		end = end.after(found, t.s)
		level.Parts = append(level.Parts, shards.OfKind(made.Parts, "")...)
	}
	t.s.total = total
	next.Segments = append(slices.Clone(next.Segments), level)
	return end, nil
}

// cutShortMerges divides a merge into tasks that read few candidates and few states of the earlier levels.
func (t *taskRun) cutShortMerges(candidates []shards.Part) ([]shards.Task, error) {
	const mostCandidates, mostStates = 1 << 19, 1 << 23
	var records uint64
	for _, p := range candidates {
		records += p.Records
	}
	leastTasks := 1 + t.distinct()/mostStates
	each := min(mostCandidates, 1+records/leastTasks)
	return t.cut(candidates, cmp.Or(t.s.opt.portionSize, each))
}

// checkMerged returns the finds among the new states of one task of a merge.
func (t *taskRun) checkMerged(merge *plan, made *report) (*pendingEnd, error) {
	states := shards.Segment{From: merge.Level, Levels: 1, Parts: shards.OfKind(made.Parts, "")}
	if states.States() == 0 {
		return &pendingEnd{}, nil
	}
	t.forgetVisits() // A reader may still have another range of this level.
	t.takeFrontier(merge, []*report{made})
	check, err := t.checkingPartial(&plan{Number: merge.Number, Level: merge.Level, Segments: append(slices.Clone(merge.Segments), states)})
	if err != nil {
		return nil, err
	}
	done, _, err := t.checkRest(check, nil)
	if err != nil {
		return nil, err
	}
	return t.combine(check, done)
}
