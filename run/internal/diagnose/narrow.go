package diagnose

// This file reduces a confirmed fix to the changes that it needs.

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"mc/internal/fix"
	"mc/internal/wording"
	"mc/model"
	"mc/run/registry"
	"mc/traces"
)

// narrow returns a smallest part of d that still fixes the counterexample, or d if no part is confirmed.
//
// It prefers the changes that belong to the ticket of d, and never drops one that stops the recorded
// steps by itself. Otherwise, the fix of a second bug that the same faults reach could take its credit.
func (c Counterexample) narrow(ctx context.Context, d *Diagnosis) *Diagnosis {
	divisible := d.Kind == Version || d.Kind != "" && len(d.Rules.Set) > 1
	costly := d.scope != "" || c.Trace.Loop != nil // Every part would need a long search.
	if !divisible || costly {
		return d
	}
	m, err := newCatalog(c)
	if err != nil {
		return d
	}
	version, _, _ := m.variants.Find(d.Rules.As)
	ticket := cmp.Or(d.ticket(), version.Ref)
	cited, others := m.parts(d.Rules, ticket)
	all := slices.Concat(others, cited)
	if len(all) < 2 {
		if d.Kind == Version {
			d.needed = all
		}
		return d
	}
	part := m.smallestPart(ctx, d, cited, nil)
	if part == nil && len(others) > 0 {
		var kept []Value
		if i := slices.IndexFunc(cited, func(v Value) bool { return c.stops(Rules{Set: []Value{v}}, c.Trace) }); i >= 0 {
			kept, all = cited[i:i+1], slices.Concat(others, cited[:i], cited[i+1:])
		}
		part = m.smallestPart(ctx, d, all, kept)
	}
	if part == nil || len(part.Rules.Set) == len(d.Rules.Set) {
		return d
	}
	if slices.ContainsFunc(part.Rules.Set, func(v Value) bool { return slices.Contains(cited, v) }) {
		part.Tickets, part.Specs = union([]string{ticket}, part.Tickets), d.Specs
	}
	if part.Tickets = m.withoutIncluded(part.Tickets); d.isNameOf(part) {
		d.needed, d.Tickets = part.Rules.Set, part.Tickets
		return d
	}
	return part
}

// isNameOf reports whether d is the version that is named after the ticket of part, and whether its
// other changes leave the first difference and the possible steps as they are.
func (d *Diagnosis) isNameOf(part *Diagnosis) bool {
	sameCourse := d.Replay.Parting == part.Replay.Parting && slices.Equal(skipped(d.Replay), skipped(part.Replay))
	return d.Kind == Version && strings.EqualFold(d.Rules.As, part.ticket()) && sameCourse
}

// parts returns the changes of r that belong to a ticket, and the other ones.
// It omits the changes with which a version removes a protection.
func (m *catalog) parts(r Rules, ticket string) (cited, others []Value) {
	if m.variants.Key() == "" {
		return nil, r.Set
	}
	_, set, err := r.target(m.Models, m.Entry, m.Trace)
	if err != nil {
		return nil, r.Set
	}
	constants, _ := m.Entry.Constants(set) // The replay has built this model.
	after, _ := registry.Values(m.Entry, set)
	for _, c := range constants {
		change, was := Value{c.Name, after[c.Name]}, m.values[c.Name]
		isCited, applies := slices.Contains(references(c.Ref), ticket), !c.NotThere
		if isCited && !applies && c.Prevents.By != "" { // The version has replaced the mechanism that the ticket repairs.
			change.Text, applies = c.Prevents.By, !m.constant(c.Name).NotThere
		}
		ofVersion := r.As != "" && c.Role == model.OfVariant && applies
		improves := change.Text != was && was != c.Prevents.By
		switch isPart := slices.Contains(r.Set, change) || ofVersion && improves; {
		case isPart && isCited:
			cited = append(cited, change)
		case isPart && change.Text == m.constant(c.Name).Default: // The trace's own version has it, so it is the first to drop.
			others = slices.Insert(others, 0, change)
		case isPart:
			others = append(others, change)
		}
	}
	return cited, others
}

// maxParts limits the parts of one fix that get a search.
const maxParts = 24

// smallestPart drops as many optional changes as possible, the first ones first.
// It returns nil if it can confirm no part.
//
// A replay is much cheaper than a search. Each round therefore chooses a smallest part that stops all
// known counterexamples, and searches only with that part. A failed search adds a counterexample.
func (m *catalog) smallestPart(ctx context.Context, whole *Diagnosis, optional, kept []Value) *Diagnosis {
	rulesOf := func(indexes []int) Rules {
		changes := slices.Clone(kept)
		for _, i := range indexes {
			changes = append(changes, optional[i])
		}
		slices.SortFunc(changes, func(a, b Value) int { return cmp.Compare(a.Name, b.Name) })
		return Rules{Set: changes}
	}
	known, refuted := []*traces.File{m.Trace}, map[string]bool{"": true}
	mayFix := func(indexes []int) (bool, error) {
		r := rulesOf(indexes)
		refuted[r.String()] = refuted[r.String()] || !m.stopsAll(Rules{Set: slices.Concat(r.Set, whole.Also)}, known)
		return !refuted[r.String()], ctx.Err()
	}
	all := make([]int, len(optional))
	for i := range all {
		all[i] = i
	}
	for range maxParts {
		indexes, err := spare(all, mayFix)
		r := rulesOf(indexes)
		if err != nil || refuted[r.String()] {
			break
		}
		part := m.part(whole, r)
		if m.try(ctx, part) != nil {
			break
		}
		if part.Verdict == fix.Fixed {
			return part
		}
		if refuted[r.String()] = true; part.counterexample != nil {
			known = append(known, part.counterexample)
		}
	}
	return nil
}

// part returns the untested diagnosis with some changes of whole.
func (m *catalog) part(whole *Diagnosis, r Rules) *Diagnosis {
	set := map[string]string{}
	for _, v := range r.Set {
		set[v.Name] = v.Text
	}
	part := &Diagnosis{Fix: m.change(set), Index: whole.Index, Also: whole.Also, remaining: whole.remaining}
	if part.Rules = r; whole.Kind == Version {
		part.Kind = Released
	}
	for _, v := range r.Set {
		if c := m.constant(v.Name); c.NotThere { // Another change is only its prerequisite.
			part.Tickets = union(Tickets(m.variants, c, v.Text), part.Tickets)
		}
	}
	return part
}

// stopsAll reports whether the model of the counterexample accepts a change, and whether
// none of the traces then violates its property.
func (c Counterexample) stopsAll(r Rules, all []*traces.File) bool {
	entry, set, err := r.target(c.Models, c.Entry, c.Trace)
	if err != nil {
		return false
	}
	if env := wording.EnvironmentOf(c.Trace.Model); env != nil { // The searches have found the traces with these bounds.
		maps.Copy(set, env.Lifted)
	}
	return !slices.ContainsFunc(all, func(f *traces.File) bool {
		replay, err := c.Entry.Compare(f, entry, set, [2]string{})
		return err != nil || replay.Broken[1]
	})
}
