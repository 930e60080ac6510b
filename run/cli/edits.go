package cli

// This file warns about edits of a copy of the built-in module that make a pass mean less.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/core"
	"mc/internal/sourcefs"
	"mc/report"
	"mc/run/internal/load"
	"mc/run/internal/modes"
	"mc/run/internal/tlaload"
	"mc/run/registry"
)

// warnOfEdits warns if the targets check a copy of the module that redefines a property or has
// an action that nothing takes. reports has the results of the searches of a suite, if any.
func (env *environment) warnOfEdits(targets []load.Target, reports map[string]*report.Report) {
	catalog, err := load.Host{Suite: env.Suite}.ModuleModes()
	if err != nil {
		return
	}
	copies := map[string][]load.Target{}
	for _, t := range targets {
		i := slices.IndexFunc(t.Spec.Sources, func(file string) bool { return sourcefs.Base(file) == catalog.Model })
		if i >= 0 && tlaload.EditedModule(env.Specs.Files, t.Spec.Sources) != "" {
			copies[t.Spec.Sources[i]] = append(copies[t.Spec.Sources[i]], t)
		}
	}
	for _, file := range slices.Sorted(maps.Keys(copies)) {
		env.warnOfDefinitions(catalog, copies[file])
		if idle := idleActions(catalog, copies[file], reports); len(idle) > 0 {
			env.Warn(fmt.Sprintf("no search of %s can take these actions: %s; check their conditions, or add a spec with larger bounds", file, strings.Join(idle, ", ")))
		}
	}
}

func (env *environment) warnOfDefinitions(catalog *modes.Catalog, targets []load.Target) {
	var changed, unused []core.Edit
	affected, unusedBy, readBy := map[core.Edit][]string{}, map[core.Edit]int{}, map[string]int{}
	for _, t := range targets {
		properties := slices.DeleteFunc(slices.Concat(t.Spec.Check, catalog.History), func(name string) bool {
			return t.Proof != nil && slices.Contains(t.Proof.Inductive, name) // Users are meant to adapt the lemmas.
		})
		edits := registry.Module(t.Entry).System().Source.Edits(func(file string) string { return tlaload.Original(env.Specs.Files, file) }, properties)
		for _, e := range edits.Redefined {
			property := e.Of
			if e.Of = ""; affected[e] == nil {
				changed = append(changed, e)
			}
			if slices.Contains(catalog.History, property) {
				property = catalog.Guarantees[0].Property
			}
			if !slices.Contains(affected[e], property) {
				affected[e] = append(affected[e], property)
			}
		}
		for _, e := range edits.Unused {
			if unusedBy[e]++; unusedBy[e] == 1 {
				unused = append(unused, e)
			}
		}
		for _, file := range t.Spec.Sources {
			readBy[file]++
		}
	}
	for _, e := range changed {
		env.Warn(fmt.Sprintf("%s:%d: %s differs from the original, so the results for %s may not be about the same guarantee",
			e.At.File, e.At.Line, e.Name, strings.Join(affected[e], ", ")))
	}
	for _, e := range unused {
		if unusedBy[e] >= readBy[e.At.File] {
			env.Warn(fmt.Sprintf("%s:%d: nothing uses the action %s, so it was not checked; add it to the next-state relation, or remove it", e.At.File, e.At.Line, e.Name))
		}
	}
}

// idleActions returns the actions that none of several exhaustive searches took.
// The report of a single search lists such actions itself.
func idleActions(catalog *modes.Catalog, targets []load.Target, reports map[string]*report.Report) (idle []string) {
	searches := 0
	for _, t := range targets {
		if t.Proof != nil {
			continue
		}
		r := reports[t.Spec.Name]
		if r == nil {
			return nil
		}
		unfired := r.Unfired()
		if searches++; searches == 1 {
			idle = unfired
		}
		idle = slices.DeleteFunc(idle, func(name string) bool { return !slices.Contains(unfired, name) || slices.Contains(catalog.Idle, name) })
	}
	if searches < 2 {
		return nil
	}
	return idle
}
