package replay

// This file describes the ordinary check that a strict replay adds.

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/check"
	"mc/internal/check/compare"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation"
)

// judging says how thoroughly to judge a change, and receives the judgement.
type judging struct {
	strict    bool   // a fix must also pass the ordinary check
	isSaved   bool   // a suite keeps the trace
	maxStates uint64 // of a search of the whole model; 0 selects the judge's limit

	searcher *suite.Searcher // may be nil

	// doubts has a clause for each changed property or constraint, and for each assumption about the settings.
	// They are objections to a fix, except that a suite reports them as omissions.
	doubts        []string
	isWeakened    bool // only the property has changed, as the first of the doubts says
	result        diagnose.Judgement
	kept          []string // the settings that a failing trace keeps against its spec
	isAlternative bool     // the result is for other settings than those of the trace
}

// judge gives c its verdict. Unless j is strict, the objection of the check is only a warning.
func (j *judging) judge(ctx context.Context, l *load.Loader, c *traces.Comparison, change diagnose.Change, ordinary diagnose.Check) {
	var required *diagnose.Check
	if j.strict || diagnose.EndsInError(c.File) {
		required = &ordinary
	}
	if j.searcher != nil {
		change.Search = func(ctx context.Context, entry *registry.Entry, job registry.Job) (*report.Outcome, error) {
			spec := &specfile.Spec{Questions: registry.PredicatesOf(c.File)}
			return j.searcher.Search(ctx, suite.Search{Entry: entry, Spec: spec, Job: job, Log: l.Warnings, IsShared: true})
		}
	}
	limit := j.maxStates
	if isPlain := !j.strict && !j.isSaved; isPlain && required != nil {
		limit = cmp.Or(limit, diagnose.QuickStates)
	}
	j.result = diagnose.Judge(ctx, c, change.Within(l.Search.Workers, limit), required)
	switch {
	case j.strict:
	case j.result.Exhaustive:
		c.Scope = "The search omitted any other properties."
	case j.result.Limited && !explanation.ViolatesAnother(c):
		c.Evidence = "A replay with " + l.Option("strict") + " searches further."
	}
	switch {
	case c.Verdict == "" && !c.Broken[1]:
		c.Caveat = cmp.Or(c.Caveat, change.Objection, ordinary.Objection)
	case c.Verdict == explanation.Fixed && ordinary.Objection != "":
		l.Warnings.Warnf("%s", ordinary.Objection)
	}
	if c.Verdict == explanation.Fixed && ordinary.Historical {
		c.Scope = strings.TrimSpace(c.Scope + " This version may have other bugs.")
	}
}

// ordinaryCheck returns the check of some properties, without those that the spec of f expects to fail. The spec may be nil.
func ordinaryCheck(f *traces.File, spec *specfile.Spec, properties []string) diagnose.Check {
	if f.Explored == nil && f.Source == nil { // The check of a script has only its steps.
		return diagnose.Check{Sampled: true}
	}
	var c diagnose.Check
	if spec != nil {
		c.Fairness = spec.Fairness
	}
	trustsSpec := spec != nil && (f.Spec.Checked == nil || diagnose.EndsInError(f))
	for _, name := range properties {
		if !slices.Contains(f.Spec.Expected, name) && (!trustsSpec || spec.Expect[name].Verdict != model.Violated) {
			c.Properties = append(c.Properties, name)
		}
	}
	return c
}

// isHistorical reports whether a change only selects a version from the history of a protocol.
func isHistorical(own *registry.Entry, r diagnose.Rules) bool {
	for _, v := range r.Set {
		if r.As = v.Text; !names.IsVariantKey(own, v.Name) {
			return false
		}
	}
	return own.Profile(nil).Environment != nil && modes.Of(own).Mode(r.As) == nil
}

// checkOfMode returns what mc check does for a changed mode, or what mc compare does if a theorem covers
// a large cluster. It returns nil unless f comes from the check of a mode's guarantees.
func checkOfMode(l *load.Loader, f *traces.File, changed registry.Variant) func(context.Context) (*report.Outcome, error) {
	s, changes := scenarioOf(l, changed, "")
	isFromMode := guaranteesOf(l, f) != nil
	if s == nil || s.Mode == nil || f.Init != nil || f.Asked != nil || !isFromMode && f.Spec.Checked == nil {
		return nil
	}
	guarantees := s.Spec(changed.Entry.Variants().Key(), specfile.Place{}).Check
	listed := append([]string{f.Property.Name}, f.Spec.Checked...)
	checksFewer := f.Spec.Checked != nil && (len(f.Spec.Checked) < len(guarantees) || len(f.Spec.Expected) > 1) && !s.IsLarge()
	if slices.ContainsFunc(listed, func(name string) bool { return !slices.Contains(guarantees, name) }) || checksFewer && !isFromMode {
		return nil
	}
	return func(ctx context.Context) (*report.Outcome, error) {
		question, search := modes.Question{Mode: s.Mode.Name, Values: s.Values}, explorer.Options{Memory: budget.Memory(ctx) / 2}
		if s.IsLarge() && s.Proof() != nil && len(changes)+len(f.Without) == 0 {
			table, err := compare.Plan(l.Host, []modes.Question{question}, s.Values)
			if err == nil {
				err = table.Load(ctx, l.Host, search)
			}
			if err == nil {
				err = table.Run(ctx, l.Host, 0, nil)
			}
			if err != nil {
				return nil, err
			}
			return table[0][0].Report.Outcome, nil
		}
		request := load.Request{Question: &question, Search: search, Overrides: load.Overrides{Without: f.Without}}
		if checksFewer {
			request.Check = slices.DeleteFunc(slices.Clone(f.Spec.Checked), func(name string) bool {
				return name != f.Property.Name && slices.Contains(f.Spec.Expected, name)
			})
		}
		for _, name := range slices.Sorted(maps.Keys(changes)) {
			request.Set = append(request.Set, name+"="+changes[name])
		}
		target, err := load.New(l.Host, request).One(ctx, "check")
		if err != nil {
			return nil, err
		}
		target.Job.Options.StopAtFirst = true
		checker := check.Checker{Suite: &l.Suite, History: l.History}
		target.Strict = true
		r, err := checker.Check(ctx, target.Undiagnosed())
		if err != nil {
			return nil, err
		}
		return r.Outcome, nil
	}
}
