package assess

// This file decides which losses the recommended settings avoid. The risks do not list these settings.

import (
	"math"
	"slices"
	"strings"

	"mc/internal/base/collect"
)

// together joins the settings in the name of a remedy.
const together = " with "

// combined returns several remedies as one.
func combined(remedies []Remedy) (all Remedy) {
	var names, effects []string
	for _, r := range remedies {
		all.Set = collect.Merged(all.Set, r.Set)
		names, effects = append(names, r.Name), append(effects, r.Says)
	}
	all.Name, all.Says = strings.Join(names, together), strings.Join(effects, "; ")
	return all
}

// rerun returns a new assessment of the cluster with a change, or nil if the change has no effect.
func (s *search) rerun(change Remedy) (*search, error) {
	setup := *s.setup
	if setup.Set = s.changed(setup.Set, change.Set); setup.Set == nil {
		return nil, nil
	}
	again, err := s.newSearch(s.ctx, &setup, s.Options, s.work)
	if err == nil {
		again.lacking = nil
	}
	return again, err
}

// excludes reports whether a change rules out a risk that the cluster has.
func (s *search) excludes(change Remedy, h *Harm) bool {
	base := s.changed(s.base, change.Set)
	return base != nil && s.ruledOut(h, base).Why != ""
}

// avoids reports whether a change removes the counterexample of a loss, and a rerun lacks that loss.
// It reports false if only a sweep can tell; see sweepRecommended.
func (s *search) avoids(change Remedy, f *Finding, c *counterexample) (bool, error) {
	excluded := s.excludes(change, f.harm)
	if !excluded && s.guaranteeOf(f.harm) != nil {
		return false, nil
	}
	if i, err := s.firstFix(f.harm, c, change.Set); i < 0 || excluded {
		return i == 0, err
	}
	again, err := s.rerun(change)
	if again == nil {
		return false, err
	}
	loss := again.risk(f.Harm)
	if loss == nil {
		return true, nil
	}
	if err := again.look(loss); err != nil {
		return false, err
	}
	if again.answer.Expired {
		s.stop(again.answer.Limit)
		return false, nil
	}
	return loss.trace == nil || s.Survive.has(c.takes, s.Know) && !again.found(loss), nil
}

// testRecommended adds the recommended settings that avoid a loss to its remedies, without those that it does not need.
func (s *search) testRecommended(f *Finding, c *counterexample) error {
	all := combined(s.lacking)
	if !f.Loss || len(s.lacking) == 0 {
		return nil
	}
	if avoided, err := s.avoids(all, f, c); !avoided {
		return err
	}
	needed := s.lacking
	for i := len(needed) - 1; i >= 0 && len(needed) > 1; i-- {
		fewer := slices.Delete(slices.Clone(needed), i, i+1)
		if avoided, err := s.avoids(combined(fewer), f, c); err != nil {
			return err
		} else if avoided {
			needed = fewer
		}
	}
	least := combined(needed)
	partial := s.stillLoses(least, c.takes)
	f.addRemedy(least, Tested{Helps: true, Partial: partial})
	if partial && !s.stillLoses(all, c.takes) {
		f.addRemedy(all, Tested{Helps: true})
	}
	return nil
}

// sweepRecommended decides the remaining violations of a guarantee. If the recommended settings remove
// the counterexample of one, it repeats the whole assessment with them.
func (s *search) sweepRecommended() error {
	all := combined(s.lacking)
	var candidates []*Finding
	for _, f := range s.risks {
		if len(s.lacking) == 0 || f.Avoidable || f.example == nil || s.guaranteeOf(f.harm) == nil || !s.found(f) || s.redundant(f) {
			continue
		}
		switch i, err := s.firstFix(f.harm, f.example, all.Set); {
		case err != nil:
			return err
		case i == undecided:
			f.addRemedy(all, Tested{Open: true})
		case i == 0:
			candidates = append(candidates, f)
		}
	}
	if candidates == nil {
		return nil
	}
	again, err := s.rerun(all)
	if again == nil {
		return err
	}
	persists := func(f *Finding) bool { loss := again.risk(f.Harm); return loss != nil && again.found(loss) }
	if err := again.lookAtRisks(); err != nil {
		return err
	}
	if candidates = slices.DeleteFunc(candidates, persists); len(candidates) == 0 {
		return nil
	}
	if err := again.sweepWorkloads(s.allowance()); err != nil {
		return err
	}
	open := again.answer.Expired
	for _, f := range slices.DeleteFunc(candidates, persists) {
		f.addRemedy(all, Tested{Helps: !open, Open: open, Partial: !open && again.lossFound()})
		if open && s.fewest(true) == math.MaxInt { // The verdict depends on the rerun.
			s.stop(again.answer.Limit)
		}
	}
	return nil
}
