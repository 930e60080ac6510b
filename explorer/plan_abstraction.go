package explorer

// This file searches a model's abstraction in place of the model; see transition.Abstraction.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"time"

	"mc/model"
	"mc/model/transition"
)

// abstractIdentity ends the identity of a saved run whose states are abstract.
const abstractIdentity = "; abstract"

// searchAbstraction searches the abstract model first. If that search
// finds a spurious counterexample, or the abstraction fails its audit, it searches m itself.
// The verdicts and the lengths of the counterexamples are therefore those of m.
func searchAbstraction(ctx context.Context, m *transition.System, opt Options, next searchFunc) (*Result[transition.State], error) {
	doubts := transition.ReductionFindingsOf(ctx)
	ctx = transition.WithReductionFindings(ctx, doubts)
	abstract := abstractModel(m, opt)
	if abstract == nil {
		return next(ctx, m, opt)
	}
	began, first := time.Now(), opt
	first.Identity += abstractIdentity
	// After a failed audit, the abstract model can still find counterexamples. A saved run stops, because it would not remember the failure.
	r, err := runAudited(ctx, next, abstract, first, opt.Dir != "")
	if err != nil {
		return nil, err
	}
	spurious := concretize(m, r.Properties)
	for _, p := range spurious {
		if p.Kind == model.Always {
			doubts.Suspected = append(doubts.Suspected, p.Name)
		}
	}
	if spurious == nil && doubts.Abstract == nil {
		doubts.FailAudit(audit(ctx, m, m.Abstraction(), opt, r))
	}
	if spurious == nil && (doubts.Abstract == nil || hasOnlyTraces(r)) {
		r.Forgets = m.Abstraction().Doc
		return r, nil
	}
	if err := discardRun(opt.Dir, r); err != nil {
		return nil, err
	}
	if opt.Resume = false; opt.Timeout > 0 {
		opt.Timeout = max(time.Nanosecond, opt.Timeout-time.Since(began))
	}
	unreduced, err := next(ctx, m, opt)
	if err == nil {
		keepConfirmed(unreduced, r)
	}
	return unreduced, err
}

// discardRun removes the run that has led to r from its directory, if it has one, so that another search can begin there.
func discardRun(dir string, r *Result[transition.State]) error {
	if dir == "" {
		return nil
	}
	if err := r.Kept.Release(); err != nil {
		return err
	}
	if _, err := Discard(dir); err != nil && !errors.As(err, new(*NothingToResume)) {
		return err
	}
	return nil
}

// runAudited searches an abstract or a coarse model, and records a failed audit of a searched state in
// the context's doubts. With stops, that failure interrupts the search.
func runAudited(ctx context.Context, next searchFunc, abstract *transition.System, opt Options, stops bool) (*Result[transition.State], error) {
	ctx, interrupt := context.WithCancel(ctx)
	defer interrupt()
	abstract.SetAuditWorkers(cmp.Or(opt.Workers, runtime.GOMAXPROCS(0)))
	var once sync.Once
	abstract.OnFailedAudit(func(err error) {
		once.Do(func() {
			if transition.ReductionFindingsOf(ctx).FailAudit(err); stops {
				interrupt()
			}
		})
	})
	return next(ctx, abstract, opt)
}

// hasOnlyTraces reports whether a search has ended at confirmed traces, so that no verdict relies on the abstraction.
func hasOnlyTraces(r *Result[transition.State]) bool {
	return len(r.Cut.Reasons) == 0 && relyingProperties(r) == nil
}

func (o Options) needsEveryState() bool {
	countsStates := o.Coverage || o.Sums || o.Result != ""
	return o.KeepGoing || o.Continue || countsStates
}

// abstractModel returns the abstract model, or nil if the options ask for more than
// verdicts and counterexamples, or continue a search of m itself.
func abstractModel(m *transition.System, opt Options) *transition.System {
	if m == nil || m.Abstraction() == nil || opt.needsEveryState() {
		return nil
	}
	if opt.Resume {
		saved, err := readSummary(opt.diskOrOS(), opt.Dir)
		if err != nil || saved.Origin == nil || !strings.HasSuffix(saved.Origin.Identity, abstractIdentity) {
			return nil
		}
	}
	properties, err := m.Select(opt.Check)
	if err != nil || len(properties) == 0 {
		return nil
	}
	return m.Abstract(properties)
}

// After a search of fewer than smallSearch abstract states, the engine also searches unreducedStates of the model itself.
const smallSearch, unreducedStates = 40_000, 100_000

// relyingProperties names the properties whose verdicts rely on the abstraction. A confirmed counterexample does not.
func relyingProperties(r *Result[transition.State]) (names []string) {
	for _, p := range r.Properties {
		if p.Path == nil && p.Verdict != model.Inconclusive {
			names = append(names, p.Name)
		}
	}
	return names
}

// audit audits the abstraction after a search, if a verdict relies on it.
// The audit of a small search samples few steps, so the first levels of m must also agree with that search.
// The same goes for every search of a coarse or a fitted model, which assumes more.
func audit(ctx context.Context, m *transition.System, a *transition.Abstraction, opt Options, r *Result[transition.State]) error {
	relying := relyingProperties(r)
	if a.Audit == nil || relying == nil {
		return nil
	}
	// This search comes first, so that its states and the garbage of the sample do not occupy memory together.
	var missed error
	if r.Exhaustive && (r.States.Distinct < smallSearch || a != m.Abstraction()) {
		missed = checkFirstLevels(ctx, m, Options{Check: relying, Symmetry: opt.Symmetry, Workers: r.Workers})
	}
	return cmp.Or(a.Audit(r.States.Distinct, r.Workers), missed)
}

// checkFirstLevels returns an error if the first levels of m have a trace for one of the properties in opt.
func checkFirstLevels(ctx context.Context, m *transition.System, opt Options) error {
	opt.MaxStates = unreducedStates
	first, err := runSearch(context.WithoutCancel(ctx), m, opt)
	if err != nil {
		return err
	}
	for _, p := range first.Properties {
		if p.Path != nil {
			return fmt.Errorf("only the unreduced model has a trace for %s", p.Name)
		}
	}
	return nil
}

// concretize replaces each abstract trace with the trace that its actions have in m.
// It removes the spurious traces, and returns their results.
func concretize(m *transition.System, results []PropertyResult[transition.State]) (spurious []PropertyResult[transition.State]) {
	for i := range results {
		if r := &results[i]; r.Path != nil && !confirm(m, r) {
			r.Path = nil
			spurious = append(spurious, *r)
		}
	}
	return spurious
}

// confirm replaces the trace of r, and reports true, if its actions also decide the property in m.
func confirm(m *transition.System, r *PropertyResult[transition.State]) bool {
	path := &transition.Path{Start: r.Path.Start}
	for _, step := range r.Path.Steps {
		after, enabled := m.Successor(path.Last().Ptr(), step.Action)
		if !enabled {
			return false
		}
		path.Steps = append(path.Steps, transition.Transition{Action: step.Action, After: after})
	}
	property, _ := m.Property(r.Name)
	decided, why := m.DecidedAt(property, *path)
	if !decided {
		return false
	}
	if r.Path = path; why != nil {
		r.Witness = why.Error()
	}
	return true
}
