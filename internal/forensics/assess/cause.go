package assess

import (
	"maps"
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/model"
	"mc/traces"
)

// counterexample is a shortened trace with the lowest fault bounds that allow it.
type counterexample struct {
	set   map[string]string
	steps []string
	takes Budgets
	file  *traces.File // recorded on first use
}

// unknownCause is the risk for a violation that no known fix removes.
// The settings that help against any known risk are its candidate remedies. A remedy that would require
// more than the recommended settings is a candidate only if the counterexample has the faults of its risk.
func (s *search) unknownCause(property string, c *counterexample) *Harm {
	h := &Harm{Name: "unknown-cause", Title: "Data loss with no single known cause", Property: property, Likely: Often,
		Story: "No single known fix removes this counterexample. It may combine several causes.", Shows: []string{}}
	for i := range s.Harms {
		for _, r := range s.remedies(&s.Harms[i]) {
			isSame := func(other Remedy) bool { return other.Name == r.Name }
			applies := r.Optional || slices.ContainsFunc(s.recommended, isSame) || s.unmet(c.set, s.Harms[i].Needs).Why == ""
			if applies && !r.Proposed && !slices.ContainsFunc(h.Remedies, isSame) {
				h.Remedies = append(h.Remedies, r)
			}
		}
	}
	return h
}

// explain finds the cause of a violation of h's property and records the finding.
func (s *search) explain(h *Harm, set map[string]string, steps []string) (*Harm, error) {
	p, err := s.newPlayer(h, set)
	if err != nil {
		return nil, err
	}
	c := &counterexample{set: collect.Merged(set), steps: p.shorten(steps), takes: Budgets{}}
	for _, e := range s.Events {
		if n := s.lower(h, c, e.Budget); n > 0 {
			c.takes[e.Budget] = n
		}
	}
	cause, err := s.causeOf(h, c)
	if err != nil {
		return nil, err
	}
	if cause != h && s.guaranteeOf(h) == nil {
		return cause, nil // only the violations of a guarantee are reported under other causes
	}
	f := s.risk(cause.Name)
	if f == nil {
		// A fix that was applied earlier can bring a bug that the release does not have.
		if !s.replays(h, s.limited(s.constantsOf(h, s.base), c.takes), c.steps) || s.ruledOut(cause, s.base).Why != "" {
			return cause, nil
		}
		f = s.newFinding(cause)
		s.risks = append(s.risks, f)
	}
	size := func(b Budgets) []int { return []int{no(s.Survive.has(b, s.Know)), s.count(b), s.weight(b)} }
	if f.trace != nil && slices.Compare(size(f.Takes), size(c.takes)) <= 0 {
		return cause, nil
	}
	return cause, s.record(f, cause, c)
}

// lower reduces a bound of c to the lowest value that allows its steps.
func (s *search) lower(h *Harm, c *counterexample, bound string) int {
	most, _ := strconv.Atoi(c.set[bound])
	for n := range most {
		if set := collect.Merged(c.set, map[string]string{bound: itoa(n)}); s.replays(h, set, c.steps) {
			c.set = set
			return n
		}
	}
	return most
}

// causeOf returns the first risk whose fix removes the counterexample.
func (s *search) causeOf(h *Harm, c *counterexample) (*Harm, error) {
	if s.guaranteeOf(h) == nil && !h.Bug {
		return h, nil // h describes an effect and names no cause
	}
	var risks []*Harm
	var changes []map[string]string
	for i := range s.Harms {
		if other := &s.Harms[i]; other.Property == h.Property && s.unmet(c.set, other.Needs).Why == "" {
			risks, changes = append(risks, other), append(changes, collect.Merged(other.Apart, other.Fix))
		}
	}
	i, err := s.firstFix(h, c, changes...)
	if i < 0 {
		return s.unknownCause(h.Property, c), err
	}
	return risks[i], nil
}

// undecided is a result of firstFix.
const undecided = -2

// firstFix returns the index of the first change of constants that removes the
// counterexample, or -1. A change that only postpones the violation does not remove it.
// If a limit stops the test, the result is undecided, and the answer is incomplete.
func (s *search) firstFix(h *Harm, c *counterexample, changes ...map[string]string) (index int, err error) {
	if c.file == nil {
		if c.file, err = s.traceOf(h, c.set, c.steps); err != nil {
			return -1, err
		}
	}
	var offered []int
	candidates := func(yield func(diagnose.Fix) bool) {
		for i, change := range changes {
			if set := s.changed(c.set, change); set != nil {
				if offered = append(offered, i); !yield(diagnose.Fix{Constants: set, Mitigation: true}) {
					return
				}
			}
		}
	}
	isStopped := false
	tested := diagnose.Counterexample{Entry: s.entryOf(h), Trace: c.file, Warn: func(string) { isStopped = true }}
	d, err := diagnose.Diagnose(s.ctx, tested, candidates)
	if d == nil && isStopped {
		s.stop("a limit stopped the test of a change")
		return undecided, err
	}
	if d == nil {
		return -1, err
	}
	return offered[d.Index], nil
}

func (s *search) traceOf(h *Harm, set map[string]string, steps []string) (*traces.File, error) {
	p, err := s.newPlayer(h, set)
	if err != nil {
		return nil, err
	}
	if err := p.Follow(steps); err != nil {
		return nil, err
	}
	verdict := model.Violated
	property, _ := s.vocabulary.Property(h.Property)
	if h.Goal != "" || slices.ContainsFunc(model.Kinds(), func(k model.Kind) bool { return k.IsGoal() && k.String() == property.Kind }) {
		verdict = model.Reached
	}
	return p.File(traces.Meta{Constants: set, Property: h.name(), Verdict: verdict})
}

// isolate applies the fixes of the other risks to set, as far as keep accepts them.
func (s *search) isolate(h *Harm, set map[string]string, keep func(map[string]string) bool) map[string]string {
	for i := range s.Harms {
		other := &s.Harms[i]
		if other == h || slices.Contains(h.By, other.Name) || other.Bug && (len(other.Scenarios) == 0 || s.unmet(set, other.Needs).Why != "") {
			continue
		}
		if fixed := s.changed(set, other.Apart); fixed != nil && keep(fixed) {
			set = fixed
		}
	}
	return set
}

// record makes c the counterexample of f. Other causes are fixed in its constants, so
// that they affect neither the test of the remedies nor the printed command.
func (s *search) record(f *Finding, h *Harm, c *counterexample) error {
	if f.Loss {
		c.set = s.isolate(h, c.set, func(set map[string]string) bool { return s.replays(h, set, c.steps) })
	}
	if err := s.testRemedies(f, c); err != nil {
		return err
	}
	takes := maps.Clone(c.takes)
	for _, bound := range s.Internal {
		takes[bound] = s.lower(h, c, bound)
	}
	if plain := s.plain(c.set); s.replays(h, plain, c.steps) {
		c.set = plain
	}
	file, err := s.traceOf(h, c.set, c.steps)
	if err != nil {
		return err
	}
	f.harm, f.steps, f.example = h, c.steps, c
	s.setTrace(f, file, c.set, takes)
	return nil
}

func (s *search) setTrace(f *Finding, file *traces.File, set map[string]string, takes Budgets) {
	f.Takes, f.Events, f.Length, f.trace = takes, s.said(takes), file.States(), file
	if s.Command != nil {
		f.Command = s.Command(maps.Clone(set), s.Model, f.harm.Property, f.harm.Goal)
	}
}
