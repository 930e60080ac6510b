package explorer

import (
	"errors"
	"fmt"
	"sync"
	"time"
	"unsafe"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/mem"
	"mc/explorer/internal/sum"
	"mc/internal/core"
	"mc/model"
)

// forget drops the level after depth, and what was counted on the way to it. The
// states at depth were judged, all of them.
func (s *search) forget(depth int) {
	s.keepLevelsUpTo(depth)
	for _, w := range s.workers {
		s.total.Add(&w.c.Tally)
		w.c.Tally.Reset()
	}
	judged := s.total
	s.total = s.sealed.Clone()
	s.total.Premises = judged.Premises
	s.byDepth = s.byDepth[:min(len(s.byDepth), depth-1)]
	for i, d := range s.decisions {
		if s.opt.Continue && d.Property.Kind.Subject() == model.OfStates {
			s.total.Breaks[i] = judged.Breaks[i]
		}
	}
}

func (s *search) keepLevelsUpTo(depth int) {
	s.levels, s.sizes = s.levels[:min(depth, len(s.levels))], s.sizes[:depth]
}

func (s *search) finish() {
	s.dropUnchecked()
	last := len(s.sizes) - 1
	s.cut.Frontier = s.sizes[last]
	if s.sizes[last] == 0 {
		s.keepLevelsUpTo(last)
		if s.whole = !s.truncated(); s.whole {
			return
		}
	}
	if reason, halted := s.pass.reason(); halted {
		s.cut.Reasons = append(s.cut.Reasons, reason)
		if reason.Kind != MaxDepth && reason.Kind != MaxStates {
			s.beyond = s.progress.states.Load() - min(s.progress.states.Load(), s.distinct())
		}
	}
}

// distinct is the number of states in all levels; those that were summed up
// before are not looked at again, for there may be millions of levels.
func (s *search) distinct() uint64 {
	if s.summed > len(s.sizes) { // the last was forgotten
		s.summed, s.sum = 0, 0
	}
	for ; s.summed < len(s.sizes); s.summed++ {
		s.sum += s.sizes[s.summed]
	}
	return s.sum
}

// result puts the findings together and rebuilds the traces.
func (s *search) result() (*Result[core.State], error) {
	r := &Result[core.State]{
		Exhaustive:  s.whole && s.total.Outside == 0 && !s.strict.exited(),
		Complete:    s.whole,
		Cut:         s.cut,
		Deadlocks:   s.total.Deadlocks,
		OutDegree:   outDegree(&s.total),
		PackedBytes: s.packer.Words() * 8, PackedBits: s.packer.Bits(),
	}
	r.Cut.Constraint = s.total.Outside
	r.Forgets = s.countedAs()
	for i := range s.m.Rules {
		rule := &s.m.Rules[i]
		r.Actions = append(r.Actions, ActionCount{rule.Name, s.total.Fired[i], uint64(s.total.Created[i]), rule.Absent})
	}
	r.Budgets, r.Coverage = s.budgets(), s.coverage()
	if s.ordered != nil {
		s.ordered.describe(r)
	} else if s.strict != nil {
		s.describe(r) // The decisions already have their paths.
	} else {
		s.describe(r)
		if err := s.rebuild(); err != nil {
			return nil, err
		}
	}
	var err error
	if r.Sums, err = s.addUp(); err != nil {
		return nil, err
	}
	for i, d := range s.decisions {
		p := d.result(r.Exhaustive, s.whole)
		if d.Length == 0 && !d.violatedEarly() {
			s.qualify(&p, r.States.Distinct)
		}
		p.Breaks = s.breaks(i)
		r.Properties = append(r.Properties, p)
	}
	verdicts := make([]model.Verdict, len(r.Properties))
	for i, p := range r.Properties {
		verdicts[i] = p.Verdict
	}
	r.Verdict = model.Overall(verdicts, r.Exhaustive)
	if violated := s.violated(); len(violated) > 0 {
		r.FirstViolated = violated[0].Property.Name
	}
	r.Values, r.Memory = s.countValues(), s.opt.limit
	r.Graph = s.graphUse
	r.PeakMemory, r.Elapsed = mem.PeakRSS(), time.Since(s.started)
	return r, nil
}

// StoppedAtFirst is the witness of a property that is open because of Options.StopAtFirst.
const StoppedAtFirst = "the search stopped at the first violation"

// qualify corrects the verdict of a property that the search had no chance to decide.
func (s *search) qualify(p *PropertyResult[core.State], states uint64) {
	switch {
	case s.stoppedAtFirst():
		p.Verdict, p.Witness = model.Inconclusive, StoppedAtFirst
	case (s.ordered != nil || s.strict != nil) && s.pass.aborted.Load():
		p.Verdict, p.Witness = model.Inconclusive, "the search stopped during an evaluation"
	case states > 0 || p.Kind.IsGoal():
	case !s.whole:
		p.Verdict, p.Witness = model.Inconclusive, "the search stopped before it had checked the initial states"
	case s.total.Outside > 0:
		p.Verdict, p.Witness = model.Vacuous, "no initial state satisfies the state constraint"
	default:
		p.Verdict, p.Witness = model.Vacuous, "the model has no initial state"
	}
}

// budgets tells what each of them stopped.
func (s *search) budgets() (list []BudgetUse) {
	for i, b := range s.m.Budgets {
		use := BudgetUse{Budget: b, Stopped: s.total.Stopped[i]}
		var with model.Budgets
		for _, j := range s.total.Joints() {
			if j.By.Has(i) {
				use.Jointly += j.States
				with |= j.By
			}
		}
		for k, other := range s.m.Budgets {
			if k != i && with.Has(k) {
				use.With = append(use.With, other.Constant)
			}
		}
		list = append(list, use)
	}
	return list
}

// describe says what a search by level has kept, and how.
func (s *search) describe(r *Result[core.State]) {
	r.Store, r.CollisionProbability, r.StoreBytes = s.opt.Store, s.visited.Omission(), s.visited.Bytes()
	r.Workers, r.Beyond = s.opt.Workers, s.beyond
	if n := float64(s.distinct()); s.hashed() {
		r.Store, r.CollisionProbability = StoreFP128, n*max(0, n-1)/0x1p129
	}
	if q := s.sequential; q != nil && q.recoder != nil && !s.hashed() {
		r.Encoding = q.recoder.Notes()
	}
	if s.keeper != nil {
		r.Files = &FileUse{Peak: s.metered.Peak()}
		r.Files.Levels, r.Files.States = s.keeper.LevelBytes()
	}
	r.States = States{Distinct: s.distinct(), Generated: s.total.Generated, Depth: len(s.sizes), Levels: s.sizes}
}

// describe says what an ordered search has kept, and how.
func (d *ordered) describe(r *Result[core.State]) {
	r.Store, r.StoreBytes, r.Workers = d.s.opt.Store, d.bytes(), 1
	r.States = States{Distinct: d.set.Len(), Generated: d.s.total.Generated, Depth: int(d.deepest)}
}

func outDegree(t *expand.Tally) OutDegree {
	if t.Expanded == 0 {
		return OutDegree{}
	}
	return OutDegree{Min: t.MinOut, Max: t.MaxOut, Mean: float64(t.SumOut) / float64(t.Expanded)}
}

// addUp sums up the states of every level: it reads them again when the search is
// over, so that a run which was not asked for sums does nothing for them.
func (s *search) addUp() (sums []string, err error) {
	if !s.opt.Sums {
		return nil, nil
	}
	if s.ended != nil && s.ended.Rebuilt {
		return s.ended.Sums, nil
	}
	if s.ordered != nil {
		return nil, fmt.Errorf("explorer: %s search cannot compute per-level digests; use %s", s.opt.Search, BreadthFirst)
	}
	contexts, restorers := make([]*core.System, len(s.workers)), make([]*converter, len(s.workers))
	for i := range contexts {
		contexts[i], restorers[i] = s.m.ForWorker(), s.newRestorer()
	}
	if s.m.LimitValues != nil {
		s.m.LimitValues(0)
	}
	var before uint64
	for i, size := range s.sizes {
		s.work.fill(s.level(i, before), 0, len(s.workers))
		before += size
		parts, errs := make([]sum.Sum, len(s.workers)), make([]error, len(s.workers))
		var wg sync.WaitGroup
		for i := range s.workers {
			wg.Go(func() { parts[i], errs[i] = s.addPart(contexts[i], restorers[i]) })
		}
		wg.Wait()
		if err := errors.Join(errs...); err != nil {
			return nil, err
		}
		var all sum.Sum
		for _, part := range parts {
			all.Add(part)
		}
		sums = append(sums, all.String())
	}
	return sums, nil
}

// addPart is one worker's part of a level. The restorer may be nil.
func (s *search) addPart(m *core.System, restorer *converter) (sum.Sum, error) {
	add, err := sum.WithLayout(s.m.Layout(), s.opt.SumLayout)
	if err != nil {
		return sum.Sum{}, &ModelError{s.m.Name, err.Error()}
	}
	in := unsafe.Pointer(s.m.New())
	var digest []byte
	packer, buf := s.packer, make([]uint64, maxPortion*s.packer.Words())
	if restorer != nil {
		packer = unpacked(s.m)
	}
	for portion, more := s.work.take(); more; portion, more = s.work.take() {
		states, err := s.work.level.Read(portion, buf)
		if err == nil && restorer != nil {
			states, err = restorer.apply(states)
		}
		if err != nil {
			return sum.Sum{}, err
		}
		for ; len(states) > 0; states = states[packer.Words():] {
			packer.Unpack(in, &states[0])
			if m.Digest == nil {
				add.Add(in)
			} else {
				digest = m.Digest(core.Ptr(in), digest[:0])
				add.Sum.Add(sum.OfBytes(digest))
			}
		}
	}
	return add.Sum, nil
}
