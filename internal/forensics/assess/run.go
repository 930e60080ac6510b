package assess

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"mc/explorer"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/model/predicate"
)

// Options say how an answer is looked for.
type Options struct {
	Survive Survive
	FailOn  FailOn
	Workers int
	Memory  uint64
	Timeout time.Duration // for the whole answer; if zero, a total number of states bounds it
	States  uint64        // most distinct states of one search
	Brief   bool          // neither later variants nor remedies

	Progress func(string)                                                     // may be nil
	Command  func(set map[string]string, model, property, goal string) string // shows a run; may be nil
}

// usualStates is the default limit of one search.
const usualStates = 10_000_000

// search is an assessment in progress.
type search struct {
	*Know
	Options
	ctx        context.Context
	setup      *Setup
	base       map[string]string // the setup's constants, with the derived ones
	vocabulary *registry.Vocabulary
	work       *workLimit
	risks      []*Finding // those that the release and the settings allow
	lacking    []Remedy   // the recommended settings that the cluster does not have
	others     []*search  // the same cluster with the other values of an omitted setting
	answer     *Answer
}

// Run assesses a cluster. Losses that a setting avoids come first in the answer.
func Run(ctx context.Context, k *Know, setup *Setup, o Options) (*Answer, error) {
	work := newWorkLimit(o)
	s, err := k.begin(ctx, setup, o, &work)
	if err != nil {
		return nil, err
	}
	if err := s.sweepWorkloads(s.allowance()); err != nil {
		return nil, err
	}
	if err := s.otherValue(); err != nil {
		return nil, err
	}
	if err := s.sweepRecommended(); err != nil {
		return nil, err
	}
	if err := s.decide(); err != nil {
		return nil, err
	}
	if err := s.summarize(); err != nil {
		return nil, err
	}
	s.answer.Seconds = time.Since(work.began).Seconds()
	return s.answer, nil
}

// begin starts the assessment of one setup with the known risks.
func (k *Know) begin(ctx context.Context, setup *Setup, o Options, work *workLimit) (*search, error) {
	s, err := k.newSearch(ctx, setup, o, work)
	if err != nil {
		return nil, err
	}
	return s, s.lookAtRisks()
}

// newSearch lists the risks that a setup allows.
func (k *Know) newSearch(ctx context.Context, setup *Setup, o Options, work *workLimit) (_ *search, err error) {
	o.States = cmp.Or(o.States, usualStates)
	if o.Survive == nil {
		o.Survive = k.defaultFaults()
	}
	s := &search{Know: k, Options: o, ctx: ctx, setup: setup, work: work, answer: &Answer{
		Schema: Schema, Setup: setup, Survive: Budgets(o.Survive), Found: []Finding{}, Beyond: []Finding{},
		Absent: []Finding{}, Unchecked: []Finding{}, Skipped: []Note{}, OnFile: []string{}, Sweeps: []Sweep{}}}
	if s.vocabulary, err = k.Entry.Vocabulary(setup.Set); err != nil {
		return nil, err
	}
	s.base, s.answer.Notes = s.derive(setup.Set)
	s.lacking = s.available(k.recommended)
	for i := range k.Harms {
		h := &k.Harms[i]
		if note := s.ruledOut(h, s.base); note.Why != "" {
			note.Name = h.Title
			s.answer.Skipped = append(s.answer.Skipped, note)
		} else {
			s.risks = append(s.risks, s.newFinding(h))
		}
	}
	return s, nil
}

func (s *search) lookAtRisks() error {
	for i, f := range s.risks {
		s.progress("risk %d/%d: %s", i+1, len(s.risks), f.Title)
		if err := cmp.Or(s.look(f), s.ctx.Err()); err != nil {
			return err
		}
	}
	return nil
}

func (k *Know) defaultFaults() Survive {
	faults, _ := k.Survives("") // empty text is valid
	return faults
}

func (s *search) progress(format string, args ...any) {
	if s.Progress != nil {
		s.Progress(fmt.Sprintf(format, args...))
	}
}

func (s *search) newFinding(h *Harm) *Finding {
	p, _ := s.vocabulary.Property(h.Property)
	impact, impacts := cmp.Or(h.Impact, p.Impact), s.Entry.Impacts()
	loss := impacts.Rank(impact) <= impacts.Rank(s.Lost)
	return &Finding{Harm: h.Name, Title: h.Title, Impact: impact, Likely: h.Likely, Refs: h.Refs, Spec: h.Spec, Story: h.Story,
		Shows: h.Shows, Runs: []Ran{}, Loss: loss, Bug: h.Bug, Origin: h.Origin, ByDesign: !loss && !h.Bug && h.Likely == Always,
		Evidence: h.Evidence, EvidenceNote: h.EvidenceNote, harm: h, rank: impacts.Rank(impact)}
}

// risk returns the finding of that name, or nil if the setup rules it out.
func (s *search) risk(name string) *Finding {
	if i := slices.IndexFunc(s.risks, func(f *Finding) bool { return f.Harm == name }); i >= 0 {
		return s.risks[i]
	}
	return nil
}

// found reports whether f has a counterexample within the user's fault limits.
func (s *search) found(f *Finding) bool { return f.trace != nil && s.Survive.has(f.Takes, s.Know) }

// beyond adds one of each severe fault, and the routine events, to the user's limits.
func (s *search) beyond() Survive {
	more := maps.Clone(s.Survive)
	for _, e := range s.Events {
		if e.Weight > 1 && more[e.Budget] > 0 || e.Routine && more[e.Budget] == 0 {
			more[e.Budget]++
		}
	}
	return more
}

// look tries the scenarios and probes of a risk within the user's limits, then beyond them.
func (s *search) look(f *Finding) error {
	if len(f.harm.Probes)+len(f.harm.Covers) > 0 {
		return s.lookByProbes(f)
	}
	for _, within := range []Survive{s.Survive, s.beyond()} {
		if len(f.harm.Scenarios) == 0 || s.unmet(s.limited(s.constantsOf(f.harm, s.base), Budgets(within)), f.harm.Needs).Why != "" {
			continue
		}
		for _, scenario := range f.harm.Scenarios {
			if err := s.playScenario(f, s.expand(scenario, 0), Budgets(within)); err != nil {
				return err
			}
		}
		if !stopped(f.Runs) {
			s.answer.Scenarios += len(f.harm.Scenarios)
		}
		break
	}
	return nil
}

// entryOf returns the model that has the risk's property.
func (s *search) entryOf(h *Harm) *registry.Entry {
	if h.Goal == "" {
		return s.Entry
	}
	return s.Entry.Asking([]predicate.Question{{Name: h.Name, Goal: true, Text: h.Goal}})
}

// name is what the harm's property is called in its runs.
func (h *Harm) name() string { return cmp.Or(h.Property, h.Name) }

// stop marks the answer as incomplete.
func (s *search) stop(why string) {
	s.answer.Expired, s.answer.Limit = true, cmp.Or(s.answer.Limit, why)
}

// stopped reports whether a limit ended one of the searches.
func stopped(runs []Ran) bool {
	return slices.ContainsFunc(runs, func(r Ran) bool { return r.Why != "" })
}

// check searches at most the given number of states. It returns the property if it
// found a trace. Otherwise ran.Why names the limit that stopped it, if one did.
func (s *search) check(h *Harm, set map[string]string, most uint64) (_ *report.Property, ran Ran, err error) {
	states, timeout, spent := s.work.next(most)
	if err := s.ctx.Err(); err != nil || spent != "" {
		return nil, Ran{Why: spent}, err
	}
	out, err := s.entryOf(h).Check(s.ctx, registry.Job{Set: set, Options: explorer.Options{Check: []string{h.name()},
		Workers: s.Workers, Memory: s.Memory, MaxStates: states, Timeout: timeout}})
	if err = cmp.Or(s.ctx.Err(), err); err != nil {
		return nil, ran, err
	}
	ran.States, ran.Depth = out.States.Distinct, out.States.Depth
	if out.Cut.By(explorer.MaxStates) {
		s.work.used += states // The reported count omits the unfinished level.
	} else {
		s.work.used += max(ran.States, nearbyStates) // Even a tiny search has a setup cost.
	}
	switch {
	case out.Properties[0].Trace != nil:
		return &out.Properties[0], ran, nil
	case out.Cut.By(explorer.Timeout):
		ran.Why = timeOver
	case out.Cut.By(explorer.MaxStates) && states < most:
		ran.Why = statesSpent
	case out.Cut.By(explorer.MaxStates):
		ran.Why = searchFull
	case len(out.Cut.Reasons) > 0:
		ran.Why = memoryFull
	}
	for _, b := range out.Budgets {
		if b.Stopped > 0 && slices.Contains(s.Internal, b.Constant) {
			ran.Why = cmp.Or(ran.Why, fmt.Sprintf("a search reached the model's limit %s=%d", b.Constant, b.Limit))
		}
	}
	ran.Whole = out.Exhaustive && ran.Why == ""
	return nil, ran, nil
}
