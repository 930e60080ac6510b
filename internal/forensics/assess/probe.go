package assess

import (
	"slices"

	"mc/internal/base/collect"
	"mc/internal/matrix"
)

// lookByProbes searches for a risk that lists fault bounds instead of scenarios.
func (s *search) lookByProbes(f *Finding) error {
	for _, fits := range []func(Budgets) bool{
		func(b Budgets) bool { return s.Survive.has(b, s.Know) },
		func(b Budgets) bool { return !s.Survive.has(b, s.Know) && s.beyond().has(b, s.Know) },
	} {
		if err := s.probe(f, s.base, fits); err != nil {
			return err
		}
	}
	if f.trace == nil || f.ByDesign || s.Brief {
		return nil
	}
	for _, r := range s.remedies(f.harm) {
		again, err := s.probeAgain(f, collect.Merged(s.base, r.Set))
		if err != nil {
			return err
		}
		open := again.trace == nil && (stopped(again.Runs) || len(again.Runs) == 0)
		f.addRemedy(r, Tested{Helps: again.trace == nil && !open, Open: open, Runs: again.Runs})
	}
	return s.probeLater(f)
}

// probe runs the selected probes of a risk until one finds it. Other risks are fixed.
func (s *search) probe(f *Finding, base map[string]string, fits func(Budgets) bool) error {
	h := f.harm
	for _, within := range slices.Concat(h.Probes, h.Covers) {
		if f.trace != nil || !fits(within) {
			continue
		}
		set := collect.Merged(base, h.Set)
		for budget, n := range within {
			set[budget] = itoa(n)
		}
		set = s.isolate(h, set, func(map[string]string) bool { return true })
		if _, err := s.Entry.Vocabulary(set); err != nil {
			continue // the variant does not support these constants
		}
		p, ran, err := s.check(h, set, s.States)
		switch {
		case err != nil:
			return err
		case p != nil:
			s.setTrace(f, p.Trace, s.plain(set), within)
		default:
			s.addRun(f, ran, within)
		}
	}
	return nil
}

// probeAgain searches for a found risk under other constants.
func (s *search) probeAgain(f *Finding, base map[string]string) (*Finding, error) {
	again := &Finding{harm: f.harm}
	return again, s.probe(again, base, func(b Budgets) bool { return s.weight(b) <= s.weight(f.Takes) || s.Survive.has(b, s.Know) })
}

// probeLater finds the first later variant in which no probe finds the risk.
func (s *search) probeLater(f *Finding) error {
	f.Closed = &Closing{Ported: f.harm.Ported}
	for _, later := range s.later() {
		base := collect.Merged(s.base, map[string]string{s.Entry.Variants().Key(): later.Name})
		for name := range s.setup.own {
			delete(base, name)
		}
		again, err := s.probeAgain(f, base)
		if f.Closed.Cut = again.trace == nil && stopped(again.Runs); err != nil || f.Closed.Cut {
			return err
		}
		f.Closed.Tried++
		if again.trace == nil && len(again.Runs) > 0 {
			f.Closed.Variant, f.Closed.Says, f.Closed.Runs = later.Name, later.Doc, again.Runs
			break
		}
	}
	return nil
}

// onFile names what is on record to be lost under the same protocol, but for what a
// harm of the list is about.
func (s *search) onFile() error {
	all, err := matrix.Failures(s.suite, s.Entry, s.setup.Set)
	if err != nil {
		return err
	}
	for _, f := range all {
		p, _ := s.vocabulary.Property(f.Property)
		about := func(h Harm) bool { return h.Spec == f.Spec }
		if s.Entry.Impacts().Rank(p.Impact) <= s.Entry.Impacts().Rank(s.Lost) && !slices.ContainsFunc(s.Harms, about) && !slices.Contains(s.answer.OnFile, f.Spec) {
			s.answer.OnFile = append(s.answer.OnFile, f.Spec)
		}
	}
	return nil
}
