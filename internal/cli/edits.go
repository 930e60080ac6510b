package cli

// This file warns about edits of a copy of the built-in module that make a pass mean less.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/collect"
	"mc/internal/base/sourcefs"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
	"mc/model"
	"mc/model/transition"
)

// moduleCopy is a copy of the built-in module, with the targets that read it.
type moduleCopy struct {
	*environment
	catalog *modes.Catalog
	file    string
	targets []load.Target
	edited  bool                                // some module of the targets differs from its original, or the copy has another name
	edits   map[*specfile.Spec]transition.Edits // the results of editsOf
}

// warnOfEdits warns if the targets check a copy of the module that redefines a property or has
// an action that nothing uses. It returns the copies.
func (env *environment) warnOfEdits(targets []load.Target) []*moduleCopy {
	copies := env.moduleCopies(targets)
	for _, c := range copies {
		c.warnOfDefinitions()
	}
	return copies
}

// warnOfIdleActions warns of the actions that no search takes, if the latest result is the last one of an edited copy.
func (c *moduleCopy) warnOfIdleActions(latest load.Target, results map[*specfile.Spec]check.Result) {
	isPending := func(t load.Target) bool { return results[t.Spec].Request == nil }
	if !c.edited || slices.ContainsFunc(c.targets, isPending) || copyIn(latest, c.catalog) != c.file {
		return
	}
	isOmission := func(name string) bool { return c.adds(name) && !c.leavesToProofs(name) }
	if idle := slices.DeleteFunc(c.idleActions(results), isOmission); len(idle) > 0 {
		warnOfEdit(c.targets, transition.Range{}, "no search of %s can take these actions: %s; %s", c.file, strings.Join(idle, ", "), idleRemedy)
	}
}

const idleRemedy = "check their conditions, or add a search with larger bounds"

// untakenActions returns a function for [check.Batch.Omitted]. The last search of an edited copy
// gets an omission if the edit adds actions that no search has taken.
func untakenActions(copies []*moduleCopy) func(check.Result) judge.Omissions {
	results := map[*specfile.Spec]check.Result{}
	return func(r check.Result) judge.Omissions {
		if copies == nil {
			return nil
		}
		results[r.Request.Spec] = r
		i := slices.IndexFunc(copies, func(c *moduleCopy) bool { return c.edited && c.file == copyIn(r.Request.Target, c.catalog) })
		if i < 0 || !copies[i].isSearched(results) {
			return nil
		}
		c := copies[i]
		names := slices.DeleteFunc(c.idleActions(results), func(name string) bool { return !c.adds(name) })
		for _, e := range c.unusedActions() {
			names = append(names, e.Name)
		}
		if len(names) == 0 {
			return nil
		}
		text := "no search takes these actions: " + strings.Join(names, ", ")
		return judge.Omissions{{Kind: judge.UntakenAction, Text: text, Detail: text + "; " + idleRemedy}}
	}
}

// adds reports whether an action is new in some target.
func (c *moduleCopy) adds(action string) bool {
	return slices.ContainsFunc(c.targets, func(t load.Target) bool { return slices.Contains(c.editsOf(t).Added, action) })
}

// moduleCopies groups the targets that read a copy of the module.
func (env *environment) moduleCopies(targets []load.Target) (copies []*moduleCopy) {
	catalog, err := load.Host{Suite: env.Suite}.ModuleModes()
	if err != nil {
		return nil
	}
	for _, t := range targets {
		file := copyIn(t, catalog)
		if file == "" {
			continue
		}
		i := slices.IndexFunc(copies, func(c *moduleCopy) bool { return c.file == file })
		if i < 0 {
			i, copies = len(copies), append(copies, &moduleCopy{environment: env, catalog: catalog, file: file, edits: map[*specfile.Spec]transition.Edits{}})
		}
		c := copies[i]
		c.targets = append(c.targets, t)
		c.edited = c.edited || sourcefs.Base(file) != catalog.Model || tlaload.EditedModule(env.Specs.Files, t.Spec.Sources) != ""
	}
	return copies
}

// copyIn returns the file of the target's copy of the module, or "". For a renamed
// copy, which still defines the main guarantee and its history, it returns the directory.
func copyIn(t load.Target, catalog *modes.Catalog) string {
	if !specfile.IsModule(t.Spec.Model) {
		return ""
	}
	file := sourcefs.Dir(t.Spec.Model)
	if i := slices.IndexFunc(t.Spec.Sources, func(file string) bool { return sourcefs.Base(file) == catalog.Model }); i >= 0 {
		file = t.Spec.Sources[i]
	} else if !definesGuarantee(t, catalog) {
		return ""
	}
	if builtin.Is(file) {
		return ""
	}
	return file
}

// definesGuarantee reports whether the module of a target defines the main guarantee and its history.
func definesGuarantee(t load.Target, catalog *modes.Catalog) bool {
	module := t.Entry.Module()
	if module == nil {
		return false
	}
	defines := module.System().Source.Defines
	return defines(catalog.Guarantees[0].Property) && slices.ContainsFunc(catalog.History, defines)
}

// warnOfEdit adds a warning to the results of the targets.
func warnOfEdit(targets []load.Target, at transition.Range, format string, args ...any) {
	w := warning.Warning{Kind: judge.EditedModule, File: at.File, Line: at.Line, Message: fmt.Sprintf(format, args...)}
	if at.File != "" {
		w.Place = fmt.Sprintf("%s:%d", at.File, at.Line)
	}
	for _, t := range targets {
		t.Warnings.Add(w)
	}
}

// editsOf compares the specification of a target with the built-in modules.
func (c *moduleCopy) editsOf(t load.Target) transition.Edits {
	if e, ok := c.edits[t.Spec]; ok {
		return e
	}
	var originals []string
	for _, file := range slices.Concat(t.Spec.Sources, []string{c.catalog.Model}) {
		if original := tlaload.Original(c.Specs.Files, file); specfile.IsModule(original) && !slices.Contains(originals, original) {
			originals = append(originals, original)
		}
	}
	properties := slices.DeleteFunc(slices.Concat(t.Spec.Check, c.catalog.History), func(name string) bool {
		return t.Proof != nil && slices.Contains(t.Proof.Inductive, name) // Users are meant to adapt the lemmas.
	})
	c.edits[t.Spec] = t.Entry.Module().System().Source.Edits(originals, properties)
	return c.edits[t.Spec]
}

func (c *moduleCopy) warnOfDefinitions() {
	var changed []transition.Edit
	affected, readers := map[transition.Edit][]string{}, map[transition.Edit][]load.Target{}
	for _, t := range c.targets {
		for _, e := range c.editsOf(t).Redefined {
			property := e.Of
			if e.Of = ""; affected[e] == nil {
				changed = append(changed, e)
			}
			readers[e] = append(readers[e], t)
			if slices.Contains(c.catalog.History, property) {
				property = c.catalog.Guarantees[0].Property
			}
			affected[e] = collect.AppendNew(affected[e], property)
		}
	}
	for _, e := range changed {
		change := "differs from the original"
		if e.Replaced {
			change = "is replaced by a setting"
		}
		warnOfEdit(readers[e], e.At, "%s %s, so the results for %s may not be about the same guarantee", e.Name, change, strings.Join(affected[e], ", "))
	}
	for _, e := range c.unusedActions() {
		warnOfEdit(c.targets, e.At, "nothing uses the action %s, so it was not checked; add it to the next-state relation, or remove it", e.Name)
	}
}

// unusedActions returns the actions of an edited copy that are in no target's next-state relation.
func (c *moduleCopy) unusedActions() (unused []transition.Edit) {
	unusedBy, readBy := map[transition.Edit]int{}, map[string]int{}
	for _, t := range c.targets {
		for _, e := range c.editsOf(t).Unused {
			if unusedBy[e]++; unusedBy[e] == 1 {
				unused = append(unused, e)
			}
		}
		for _, file := range t.Spec.Sources {
			readBy[file]++
		}
	}
	return slices.DeleteFunc(unused, func(e transition.Edit) bool { return !c.edited || unusedBy[e] < readBy[e.At.File] })
}

// isSearched reports whether the targets have several searches, and each has a report.
// The report of a single search lists its idle actions itself.
func (c *moduleCopy) isSearched(results map[*specfile.Spec]check.Result) bool {
	searches := 0
	for _, t := range c.targets {
		if r := results[t.Spec].Report; r != nil {
			searches += 1 + len(r.Grid)
		} else if t.Proof == nil {
			return false
		}
	}
	return searches > 1
}

// idleActions returns the actions that none of several searches took. After a counterexample
// that fails the suite, it returns none, because that search has stopped early.
func (c *moduleCopy) idleActions(results map[*specfile.Spec]check.Result) (idle []string) {
	if !c.isSearched(results) {
		return nil
	}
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
			if a.Fired > 0 || slices.ContainsFunc(r.Grid, func(p report.GridPoint) bool { return !slices.Contains(p.Unfired, a.Rule) }) {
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
func (c *moduleCopy) proofsExclude(action string, results map[*specfile.Spec]check.Result) (excluded bool) {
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
