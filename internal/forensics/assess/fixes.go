package assess

import (
	"cmp"
	"maps"
	"slices"

	"mc/internal/check/releases"
	"mc/model"
	"mc/traces"
)

// remedies returns the remedies of a risk that the cluster can adopt.
func (s *search) remedies(h *Harm) []Remedy { return s.available(h.Remedies) }

func (s *search) available(remedies []Remedy) []Remedy {
	return slices.DeleteFunc(slices.Clone(remedies), func(r Remedy) bool {
		return r.Within != nil && !slices.Contains(r.Within, s.setup.Variant) ||
			s.unmet(s.base, r.Needs).Why != "" || s.changed(s.base, r.Set) == nil
	})
}

// testRemedies checks which remedies remove the counterexample.
func (s *search) testRemedies(f *Finding, c *counterexample) error {
	f.Remedies, f.Avoidable, f.mayBeAvoidable = nil, false, false
	if err := s.testRecommended(f, c); err != nil {
		return err
	}
	for _, r := range s.remedies(f.harm) {
		i, err := s.firstFix(f.harm, c, r.Set)
		if err != nil {
			return err
		}
		helps := i == 0
		f.addRemedy(r, Tested{Helps: helps, Open: i == undecided, Partial: helps && !r.Proposed && s.stillLoses(r, c.takes)})
	}
	return nil
}

// stillLoses reports whether a known scenario loses data despite a remedy.
func (s *search) stillLoses(r Remedy, faults Budgets) bool {
	base := s.limited(s.changed(s.base, r.Set), faults)
	return slices.ContainsFunc(s.Harms, func(h Harm) bool {
		if s.guaranteeOf(&h) == nil || len(h.Scenarios) == 0 || s.unmet(base, h.Needs).Why != "" || s.ruledOut(&h, base).Why != "" {
			return false
		}
		p, err := s.newPlayer(&h, s.constantsOf(&h, base))
		return err == nil && slices.ContainsFunc(h.Scenarios, func(scenario string) bool { return p.play(nil, s.expand(scenario, 0)) })
	})
}

// addRemedy records a tested remedy. Effective remedies come first, and the optional ones last among them.
func (f *Finding) addRemedy(r Remedy, t Tested) {
	t.Name, t.Says, t.Proposed, t.Optional = r.Name, r.Says, r.Proposed, r.Optional
	f.Remedies = append(f.Remedies, t)
	if t.Helps && t.isRecommended() && !f.Avoidable {
		f.Avoidable, f.avoidedBy = true, r.Set
	}
	if t.Open && t.isRecommended() {
		f.mayBeAvoidable = true
	}
	slices.SortStableFunc(f.Remedies, func(a, b Tested) int {
		return cmp.Or(no(a.Helps)-no(b.Helps), yes(a.Optional)-yes(b.Optional))
	})
}

// fixedIn looks up the releases that fix a risk, and replays its trace on them. It returns nil
// if the risk does not depend on the release.
func (s *search) fixedIn(h *Harm, trace *traces.File) *Closing {
	name := h.Switch
	if name == "" && h.Bug && len(h.Apart) == 1 {
		name = slices.Collect(maps.Keys(h.Apart))[0]
	}
	if name == "" {
		return nil
	}
	variants := s.Entry.Variants()
	_, faulty := s.constant(s.base, name)
	c := &Closing{Ported: h.Ported, Tried: len(s.later())}
	var fixed []model.Variant // the newest first
	for _, later := range slices.Backward(s.later()) {
		if _, value := s.constant(map[string]string{variants.Key(): later.Name}, name); value == faulty {
			break
		}
		fixed = append(fixed, later)
	}
	for _, later := range slices.Backward(fixed) {
		if releases.Stops(s.entryOf(h), trace, later.Name) {
			c.Variant, c.Says = later.Name, later.Doc
			break
		}
	}
	if h.Bug {
		c.Releases = releases.FixedIn(s.entryOf(h), trace, map[string]string{name: h.Apart[name]})
	} else if _, own := s.constant(map[string]string{variants.Key(): s.setup.Variant}, name); own != faulty {
		return nil // the release has the fix, and a setting disables it
	}
	if fixed != nil && c.Variant == "" && c.Releases == nil {
		return nil // later releases have the fix, but these settings still allow the trace
	}
	return c
}

// later returns the variants that follow the setup's variant in its family.
func (s *search) later() []model.Variant {
	_, family, _ := s.Entry.Variants().Find(s.setup.Variant)
	return family.List[1+slices.IndexFunc(family.List, func(v model.Variant) bool { return v.Name == s.setup.Variant }):]
}
