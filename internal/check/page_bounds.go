package check

// This file describes the bounds of a mode or a release in the header of its result.

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report"
)

// scenarioBounds returns the sizes and the faults of a mode or a release, and a paragraph for each
// group of liveness properties that mc has searched with other bounds.
func scenarioBounds(t load.Target, properties []report.Property) (sizes, faults, others []string) {
	s := t.Scenario
	cluster := s.Cluster()
	workload := slices.DeleteFunc(s.Sizes(), func(size string) bool { return slices.Contains(cluster, size) })
	if sizes, faults = s.Sizes(), append(s.Faults(), chosenFaults(t)...); s.Mode == nil {
		cluster = []string{Setup(t)}
		sizes = slices.Concat(cluster, workload)
	}
	usual := strings.Join(slices.Concat(workload, faults), ", ")
	var order []string
	searched := map[string][]string{} // the properties, by their bounds
	for _, p := range properties {
		if p.Bounds != "" {
			order = collect.AppendNew(order, p.Bounds)
			searched[p.Bounds] = append(searched[p.Bounds], p.Name)
		}
	}
	if order != nil && !slices.Contains(order, usual) && !checksSafety(properties) {
		if sizes, faults = cluster, nil; len(order) == 1 {
			sizes, order = append(sizes, order[0]), nil
		}
	}
	for _, text := range order {
		if text != usual {
			others = append(others, "Bounds of "+english.List(searched[text], "and")+": "+text)
		}
	}
	return sizes, append(faults, raisedBounds(s.Catalog, properties)...), others
}

// chosenFaults describes the fault bounds that no size flag sets.
func chosenFaults(t load.Target) []string {
	values, _ := registry.Values(t.Entry, t.Job.Set) // The loader has accepted them.
	counts := map[string]int{}
	for _, name := range boundsBesideFlags(t) {
		n, _ := strconv.Atoi(values[name]) // Every bound is a number.
		if n > 0 && !slices.Contains(t.Entry.Words().Workload, name) {
			counts[name] = n
		}
	}
	return t.Scenario.Catalog.CountFaults(counts)
}

// boundsBesideFlags returns the bounds that mc derives for a scenario, and those that the user has changed by name.
func boundsBesideFlags(t load.Target) (names []string) {
	c := t.Scenario.Catalog
	for _, b := range c.Bounds {
		names = append(names, b.Name)
	}
	sys, err := t.Entry.System(registry.Job{Set: t.Job.Set})
	if err != nil { // The search has reported it.
		return names
	}
	for _, b := range sys.Budgets {
		isChanged := func(change string) bool { return strings.HasPrefix(change, b.Constant+"=") }
		hasFlag := func(p modes.Parameter) bool { return p.Constant == b.Constant }
		if slices.ContainsFunc(t.Scenario.Changes, isChanged) && !slices.ContainsFunc(c.Parameters, hasFlag) {
			names = append(names, b.Constant)
		}
	}
	return names
}

// raisedBounds describes the bounds that mc has raised to find the traces of some properties.
func raisedBounds(c *modes.Catalog, properties []report.Property) (list []string) {
	for _, p := range properties {
		if p.Wider == nil {
			continue
		}
		for _, k := range p.Wider.Changed {
			isBound := func(b modes.Bound) bool { return b.Name == k.Name }
			if slices.Contains(c.RoutineEvents(), k.Name) || slices.ContainsFunc(c.Bounds, isBound) {
				list = collect.AppendNew(list, k.Name+"="+k.Value)
			}
		}
	}
	return list
}
