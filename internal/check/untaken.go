package check

// This file finds the actions of an edited copy of the built-in module that no search of a batch takes.

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/sourcefs"
	"mc/internal/check/load"
	"mc/internal/check/prove"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/deadactions"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
)

const idleRemedy = "check their conditions, or add a search with larger bounds"

// An actionAudit collects the results of the specs that read an edited copy.
// The last search waits for the others, so that its judgement includes the actions that none of them takes.
type actionAudit struct {
	*moduleCopy
	scope    judge.Scope
	searches []*specfile.Spec // in the order of their results
	results  map[*specfile.Spec]auditedResult
	ready    chan struct{} // closed once every search but the last has a result
}

// Audits has an audit for each edited copy that several searches of a batch read.
type Audits []*actionAudit

// An auditedResult has the report of a search, that of a proof, or neither.
type auditedResult struct {
	Report *report.Report
	Proof  *prove.Report
	Code   judge.Code
}

// Record gives the audits the next result of the batch.
func (audits Audits) Record(spec *specfile.Spec, r *report.Report, proof *prove.Report, code judge.Code) {
	for _, a := range audits {
		a.record(spec, auditedResult{r, proof, code})
	}
}

// AuditActions warns of the edits that a batch checks, and returns an audit for each edited copy that has several searches.
// The report of a single search lists its idle actions itself. searches has the targets without a proof, in the order
// of their results. isPart says that a flag has selected only some of the specs.
func (c *Checker) AuditActions(targets, searches []load.Target, isPart bool) (audits Audits) {
	for _, copied := range moduleCopies(c.Suite, targets) {
		copied.warnOfDefinitions()
		if !copied.edited || copied.countSearches() < 2 {
			copied.warnOfUnusedActions()
			continue
		}
		a := &actionAudit{moduleCopy: copied, scope: judge.UnlessStrict, results: map[*specfile.Spec]auditedResult{}, ready: make(chan struct{})}
		if !isPart && copied.hasWholeSuite(targets) {
			a.scope = judge.Gap
		}
		a.follow(searches)
		audits = append(audits, a)
	}
	c.audits = audits
	return audits
}

func (c *moduleCopy) countSearches() (n int) {
	for _, t := range c.targets {
		if t.Proof == nil {
			n += 1 + len(t.Grid)
		}
	}
	return n
}

// hasWholeSuite reports whether the checked targets include every spec file beside those of the copy, with its own settings.
// Otherwise the user has left out a search that might take an action.
func (c *moduleCopy) hasWholeSuite(checked []load.Target) bool {
	for _, t := range c.targets {
		if t.Overrides.ChangesCheck() {
			return false
		}
		dir := sourcefs.Dir(t.Spec.File())
		entries, _ := os.ReadDir(dir) // An unreadable directory shows no other spec.
		for _, e := range entries {
			file := filepath.Join(dir, e.Name())
			isChecked := func(other load.Target) bool { return load.IsSamePath(other.Spec.File(), file) }
			if load.IsSpecFile(file) && !slices.ContainsFunc(checked, isChecked) && !specfile.IsOtherData(file) {
				return false
			}
		}
	}
	return true
}

// follow gives the audit the searches of the batch, in the order of their results.
func (a *actionAudit) follow(searches []load.Target) {
	for _, q := range searches {
		if q.Proof == nil && a.includes(q.Spec) {
			a.searches = append(a.searches, q.Spec)
		}
	}
	if len(a.searches) == 1 {
		close(a.ready)
	}
}

func (a *actionAudit) includes(spec *specfile.Spec) bool {
	return slices.ContainsFunc(a.targets, func(t load.Target) bool { return t.Spec == spec })
}

// record stores a result. After the last one, it warns of the original actions that the edit has disabled.
func (a *actionAudit) record(spec *specfile.Spec, r auditedResult) {
	if !a.includes(spec) {
		return
	}
	a.results[spec] = r
	if n := len(a.searches); n > 1 && spec == a.searches[n-2] {
		defer close(a.ready) // The last search then writes to results.
	}
	if len(a.results) < len(a.targets) || !a.isSearched() {
		return
	}
	isOmission := func(name string) bool { return a.adds(name) && !a.leavesToProofs(name) }
	if idle := slices.DeleteFunc(a.idleActions(a.results), isOmission); len(idle) > 0 {
		warnOfEdit(a.targets, transition.Range{}, "no search of %s can take these actions: %s; %s", a.file, strings.Join(idle, ", "), idleRemedy)
	}
}

func (a *actionAudit) isSearched() bool {
	return !slices.ContainsFunc(a.searches, func(s *specfile.Spec) bool { return a.results[s].Report == nil })
}

// omissions returns the unchecked actions if q is the last search of the copy. r is its report, which has no judgement yet.
func (a *actionAudit) omissions(ctx context.Context, q request, r *report.Report) (list judge.Omissions) {
	if q.Spec != a.searches[len(a.searches)-1] {
		return nil
	}
	select {
	case <-a.ready:
	case <-ctx.Done():
		return nil
	}
	for _, e := range a.unusedActions() {
		list = append(list, judge.Omission{Kind: judge.UntakenAction, Scope: a.scope, Separate: true, File: e.At.File, Line: e.At.Line,
			Text:   "nothing uses the action " + e.Name,
			Accept: fmt.Sprintf("Add %s (%s:%d) to the next-state relation, or delete its definition.", e.Name, e.At.File, e.At.Line)})
	}
	a.results[q.Spec] = auditedResult{Report: r, Code: q.judge(r.Outcome).Code}
	if !a.isSearched() {
		return list
	}
	names := slices.DeleteFunc(a.idleActions(a.results), func(name string) bool { return !a.adds(name) || a.isDisabled(name) })
	if len(names) == 0 {
		return list
	}
	joined := strings.Join(names, ", ")
	text := "no search takes these actions: " + joined
	return append(list, judge.Omission{Kind: judge.UntakenAction, Scope: a.scope, Separate: true, Text: text, Detail: text + "; " + idleRemedy,
		Accept: fmt.Sprintf(`To accept this result, add "without: [%s]" to the spec of a search.`, joined)})
}

// isDisabled reports whether the user has disabled an action in some spec.
func (c *moduleCopy) isDisabled(action string) bool {
	return slices.ContainsFunc(c.targets, func(t load.Target) bool { return slices.Contains(t.Spec.Without, action) })
}

// idleActions returns the actions that none of several searches took. After a counterexample
// that fails the suite, it returns none, because that search has stopped early.
func (c *moduleCopy) idleActions(results map[*specfile.Spec]auditedResult) (idle []string) {
	taken := map[string]bool{}
	for _, t := range c.targets {
		if t.Proof != nil {
			continue
		}
		r, code := results[t.Spec].Report, results[t.Spec].Code
		stoppedEarly := !r.Outcome.Exhaustive || len(r.Grid) < len(t.Grid)
		if stoppedEarly && code != judge.OK && code != judge.Inconclusive {
			return nil
		}
		isFinished := r.Outcome.Exhaustive || code == judge.OK && r.Outcome.Verdict != model.Violated
		for _, a := range r.Outcome.Actions {
			if deadactions.IsTaken(a, r.Outcome.InnerActions) || slices.ContainsFunc(r.Grid, func(p report.GridPoint) bool { return !slices.Contains(p.Unfired, a.Rule) }) {
				taken[a.Rule] = true
			} else if isFinished && !slices.Contains(idle, a.Rule) {
				idle = append(idle, a.Rule)
			}
		}
	}
	return slices.DeleteFunc(idle, func(name string) bool {
		return taken[name] || slices.Contains(c.catalog.Idle, name) || c.leavesToProofs(name) && !c.proofsExclude(name, results)
	})
}

// leavesToProofs reports whether only the proofs, which run after the searches, are expected to take an action.
func (c *moduleCopy) leavesToProofs(action string) bool {
	return slices.Contains(c.catalog.Proved, action) && !slices.ContainsFunc(c.targets, func(t load.Target) bool { return len(t.Grid) > 1 })
}

// proofsExclude reports whether the targets have proofs, and each has shown that an action is never enabled.
func (c *moduleCopy) proofsExclude(action string, results map[*specfile.Spec]auditedResult) (excluded bool) {
	for _, t := range c.targets {
		if t.Proof == nil {
			continue
		}
		r := results[t.Spec].Proof
		excluded = r != nil && slices.ContainsFunc(r.Actions, func(a document.Action) bool { return a.Name == action && a.Disabled })
		if !excluded {
			break
		}
	}
	return excluded
}
