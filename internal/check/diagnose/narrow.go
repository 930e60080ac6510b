package diagnose

// This file reduces a candidate to the changes that stop a trace.

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/model"
)

// stopping returns the replay with a candidate and its prerequisites, or nil if they do not stop the counterexample.
func (t *tester) stopping(candidate Fix) (*Diagnosis, error) {
	if candidate.Kind != "" && candidate.Rules.As == "" {
		candidate.Rules.Set = t.model.withPrerequisites(candidate.Rules.Set)
	}
	whole, err := t.replay(candidate)
	if err != nil || !whole.test.stops {
		return nil, err
	}
	whole.Prerequisites = t.model.prerequisitesAmong(whole.Changes())
	return whole, nil
}

// smallestPart returns the smallest accepted part of a change, or else the smallest that stops the counterexample.
func (t *tester) smallestPart(whole *Diagnosis) (_ *Diagnosis, isAccepted bool) {
	m, n := t.model, &narrowing{tester: t, whole: whole}
	isDivisible := whole.Kind == Version && m.variants.Key() != "" || whole.Kind != "" && len(whole.Rules.Set) > 1
	if whole.isDesign() {
		cited, others, _ := m.parts(whole.Rules, whole.Ticket())
		followsFromOthers := func(v Value) bool { return m.constant(v.Name).NotThere && m.constant(v.Name).Switch }
		whole.needed = slices.DeleteFunc(append(sorted(cited), others...), followsFromOthers)
		isSwitched := func(v Value) bool { return m.isSwitched(m.constant(v.Name)) }
		if slices.ContainsFunc(without(m.withPrerequisites(whole.needed), whole.needed), isSwitched) {
			return whole, false // The mode would keep the user's change, which removes one of its prerequisites.
		}
	} else if isDivisible && (t.Trace.Loop == nil || t.NarrowsCycle) {
		if part := n.smallest(); part != nil {
			return part, true
		} else if n.rejected != nil && (t.isWrittenFor(n.rejected[0].Fix) || !t.accepts(whole)) {
			return n.rejected[0], false
		}
		whole.unreduced = t.ended
	}
	return n.firstNeeded(whole), t.accepts(whole)
}

// narrowing is the search for the smallest part of a candidate that stops the counterexample.
type narrowing struct {
	*tester
	whole *Diagnosis

	ticket   string
	cited    []Value      // the changes of that ticket
	rejected []*Diagnosis // parts that may stop the counterexample only by accident
}

// smallest returns an accepted part, or nil. It prefers the changes that belong to the candidate's ticket.
func (n *narrowing) smallest() *Diagnosis {
	version, _, _ := n.model.variants.Find(n.whole.Rules.As)
	n.ticket = cmp.Or(n.whole.Ticket(), version.Ref)
	cited, others, removals := n.model.parts(n.whole.Rules, n.ticket)
	n.cited = cited
	own := slices.Concat(without(n.model.withPrerequisites(cited), cited), cited)
	// Every part that includes a redesign stops the trace, which would hide a part that acts on the cause.
	if part := n.among(n.withoutRedesign(own)); part != nil {
		return part
	}
	var changes []Value
	for _, more := range [][]Value{own, without(others, own), removals} {
		changes = slices.Concat(more, changes)
		if part := n.among(changes); part != nil {
			return part
		}
	}
	return nil
}

// among drops as many changes as possible, the first ones first, and returns the rest if it is accepted.
//
// A replay is much cheaper than a search. Each round therefore chooses a smallest part that stops all
// known counterexamples, and searches only with that part. A failed search adds a counterexample.
func (n *narrowing) among(changes []Value) *Diagnosis {
	for n.mayFix(changes) {
		part := n.part(n.minimal(changes))
		if part == nil {
			break
		}
		if version := n.asVersion(part); version != nil {
			return version
		} else if n.accepts(part) {
			return n.firstNeeded(part)
		}
		n.rejected = append(n.rejected, part)
	}
	return nil
}

// minimal removes changes from a sufficient set, first in blocks and then singly, until the set needs every change.
func (n *narrowing) minimal(set []Value) []Value {
	for size := max(1, len(set)/2); ; size = max(1, size/2) {
		before := len(set)
		for i := 0; i < len(set); {
			if less := slices.Concat(set[:i], set[min(i+size, len(set)):]); n.mayFix(less) {
				set = less
			} else {
				i += size
			}
		}
		if size == 1 && len(set) == before {
			return set
		}
	}
}

// mayFix reports whether some changes stop the counterexample, and those of the rejected parts.
// They must do so without their prerequisites too, which would otherwise deserve the credit.
func (n *narrowing) mayFix(changes []Value) bool {
	r := Rules{Set: n.model.withPrerequisites(changes)}
	if len(changes) == 0 || !n.model.accepts(changes) || !n.stops(Rules{Set: sorted(changes)}) || !n.stops(r) {
		return false
	}
	changed := n.replays[r.String()].changed
	if env := n.Entry.Profile(nil).Environment; env != nil { // The searches have found the traces with these bounds.
		changed.Set = collect.Merged(changed.Set, env.Lifted)
	}
	return !slices.ContainsFunc(n.rejected, func(d *Diagnosis) bool {
		if d.counterexample == nil { // A further change would not alter that verdict.
			return len(without(d.Rules.Set, r.Set)) == 0
		}
		return slices.Equal(d.Rules.Set, r.Set) || !n.stopsOn(d.counterexample, changed)
	})
}

// firstNeeded returns the first rejected part that an accepted one includes, or else the latter.
// Such a part is no accident, unless it only replaces a step, and the further changes concern other traces.
// A candidate that competes keeps them.
func (n *narrowing) firstNeeded(accepted *Diagnosis) *Diagnosis {
	for _, d := range n.rejected {
		isIncluded := len(without(d.Rules.Set, accepted.Rules.Set)) == 0
		if !n.whole.competes() && isIncluded && !d.isRedesign() && n.timings == nil {
			if accepted.IsConfirmed() {
				d.Further = Rules{Set: without(accepted.Rules.Set, d.Rules.Set)}
			}
			return d
		}
	}
	return accepted
}

// part returns the replay with some changes and their prerequisites.
func (n *narrowing) part(changes []Value) *Diagnosis {
	m, f := n.model, n.whole.Fix
	changes = m.withPrerequisites(changes)
	prerequisites := m.prerequisitesAmong(changes)
	if main := without(changes, prerequisites); !slices.Equal(changes, f.Rules.Set) {
		set := map[string]string{}
		for _, v := range main {
			set[v.Name] = v.Text
		}
		f = m.change(set)
		if f.Rules = (Rules{Set: changes}); n.whole.Kind == Version {
			f.Kind = Released
		}
		if len(without(main, n.cited)) < len(main) {
			f.Tickets, f.Specs = union([]string{n.ticket}, f.Tickets), n.whole.Specs
		}
		f.Tickets = m.withoutIncluded(f.Tickets)
	}
	part, err := n.replay(f)
	if err != nil {
		return nil
	}
	part.Prerequisites, part.unreduced = prerequisites, n.ended
	return part
}

// asVersion returns the candidate if it is the version that is named after the ticket of a part, has the same
// effect, and does not fail with the same faults. Otherwise it returns nil.
func (n *narrowing) asVersion(part *Diagnosis) *Diagnosis {
	d := *n.whole
	isOfTicket := len(without(part.Changes(), slices.Concat(part.Prerequisites, n.model.withPrerequisites(n.cited)))) == 0
	if !strings.EqualFold(d.Rules.As, n.ticket) || !isOfTicket || n.rejected != nil || d.effect() != part.effect() {
		return nil
	}
	d.needed, d.Prerequisites, d.unreduced = part.Rules.Set, part.Prerequisites, part.unreduced
	d.Tickets = n.model.withoutIncluded(union([]string{n.ticket}, part.Tickets))
	if n.judge(&d); d.counterexample != nil || !n.accepts(&d) {
		return nil
	}
	return &d
}

// parts returns the changes of r that belong to a ticket, the other ones, and those with which a version removes a safeguard.
func (m *catalog) parts(r Rules, ticket string) (cited, others, removals []Value) {
	if m.variants.Key() == "" {
		return nil, r.Set, nil
	}
	_, set, err := r.target(m.Models, m.Entry, m.Trace)
	if err != nil {
		return nil, r.Set, nil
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
		case ofVersion && change.Text != was:
			removals = append(removals, change)
		}
	}
	return cited, others, removals
}
