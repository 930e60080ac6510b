package diagnose

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/profile/wording"
)

// Kind classifies a fix. Its values appear in JSON results.
type Kind string

// The kinds of fixes.
const (
	Released   Kind = "fixed-bug"   // a later version makes this change
	Version    Kind = "version"     // the change is a whole later version
	Unreleased Kind = "unfixed-bug" // the bug has a ticket, but no later version makes this change
	Finding    Kind = "finding"     // the proposed fix of a bug that mc found
	Setting    Kind = "setting"     // the user can make this change
)

// Bug is a known bug: the constants that fix it and the scenarios that reproduce it.
type Bug struct {
	Fix         map[string]string
	Refs, Specs []string
}

// Add records another scenario of the bug.
func (b *Bug) Add(spec string, refs []string) {
	b.Specs, b.Refs = union(b.Specs, []string{spec}), union(b.Refs, refs)
}

// BugFile stores the known bugs by model, because reading every scenario takes longer than a small check.
const BugFile = "matrix/bugs.json"

// RecordedBugs returns the bugs of a model in its BugFile, or nil.
func RecordedBugs(e *registry.Entry) []Bug {
	var byModel map[string][]Bug
	if registry.DecodeData(e.Files(), BugFile, json.Unmarshal, &byModel) != nil {
		return nil
	}
	if own, ok := byModel[e.Name()]; ok {
		return own
	}
	return byModel[e.Profile(nil).Model]
}

// Candidates returns the fixes for a counterexample: the preferred ones, the ordinary ones, and the last resorts.
// If bugs is nil, the known bugs are those that the program has recorded.
//
// A change that turns off a safeguard is a candidate only as the mark of a bug that has no fix.
func Candidates(c Counterexample, bugs []Bug) []Fix {
	m, err := newCatalog(c)
	if err != nil {
		return nil
	}
	if bugs == nil {
		bugs = RecordedBugs(c.Entry)
	}
	fixes := slices.Concat(m.withdrawn(), m.versions(), m.designs()) // A cited version names the whole change of its ticket.
	for _, bug := range bugs {
		fixes = append(fixes, m.knownFix(m.ownPart(bug)))
	}
	fixes = slices.Concat(fixes, m.reverted(), m.findings(), m.released(), m.settings())
	for i := range fixes {
		f := &fixes[i]
		if !f.isDesign() {
			f.Tickets = m.withoutIncluded(f.Tickets)
		}
		if c.isWrittenFor(*f) {
			f.Preferred, f.LastResort = true, false
		}
	}
	fixes = slices.DeleteFunc(fixes, func(f Fix) bool { return f.Kind != Unreleased && m.weakens(f) })
	// The first of two equal changes has the better description.
	seen := map[string]bool{"": true}
	fixes = slices.DeleteFunc(fixes, func(f Fix) bool {
		defer func() { seen[f.Rules.String()] = true }()
		return seen[f.Rules.String()]
	})
	slices.SortStableFunc(fixes, func(a, b Fix) int { return slices.Compare(m.position(a), m.position(b)) })
	return fixes
}

// position returns the group of a candidate, and its place in that group.
func (m *catalog) position(f Fix) []int {
	switch {
	case m.restoresMode(f):
		return []int{0}
	case f.Preferred && f.isDesign():
		return []int{1}
	case f.Preferred:
		return []int{2, m.citation(f.ticketIn(m.Trace.Spec))}
	case !f.LastResort:
		return []int{3}
	}
	return []int{4}
}

// catalog is what a model declares about its constants, under the constants of one trace.
type catalog struct {
	Counterexample
	constants []model.Constant
	values    map[string]string
	variants  *model.Variants
	later     []model.Variant // the versions after the trace's, the nearest first
	included  []string        // see Included

	modes      modes.Catalog     // empty if the model has no modes
	mode       *modes.Mode       // nil unless the trace has the design of a mode
	modeValues map[string]string // the constants of the mode in which the trace was recorded
}

// catalogOfConstants is newCatalog without the trace's version and mode, which are costly to find.
func catalogOfConstants(c Counterexample) (m *catalog, err error) {
	m = &catalog{Counterexample: c, variants: c.Entry.Variants()}
	if declared := modes.Of(c.Entry); declared != nil {
		m.modes = *declared
	}
	if m.constants, err = c.Entry.Constants(c.Trace.Constants); err != nil {
		return nil, err
	}
	if m.values, err = registry.Values(c.Entry, c.Trace.Constants); err != nil {
		return nil, err
	}
	return m, nil
}

func newCatalog(c Counterexample) (*catalog, error) {
	m, err := catalogOfConstants(c)
	if err != nil {
		return nil, err
	}
	m.included = Included(c.Entry, c.Trace.Constants)
	declared := modes.Of(c.Entry)
	if declared != nil {
		m.mode = declared.ModeOf(c.Entry, c.Trace.Constants)
	}
	if recorded := declared.ModeOfTrace(c.Entry, c.Trace); recorded != nil {
		m.modeValues = declared.Constants(c.Entry, recorded)
	}
	if name, ok := registry.Present(c.Entry, c.Trace.Constants); ok && m.variants.Key() != "" {
		_, family, _ := m.variants.Find(name)
		own := slices.IndexFunc(family.List, func(v model.Variant) bool { return v.Name == name })
		m.later = slices.Concat(family.List[own+1:], m.variants.Later(name))
	}
	return m, nil
}

func (c Counterexample) cites(tickets []string) bool {
	return slices.ContainsFunc(tickets, func(ref string) bool { return slices.Contains(c.Trace.Spec.Refs, ref) })
}

// isWrittenFor reports whether a spec file cites the ticket of a fix, or is its scenario. A question cites the KIP of every mode.
func (c Counterexample) isWrittenFor(f Fix) bool {
	isCited := f.Kind != Finding && c.cites(f.Tickets) && c.Trace.Spec.Hash != ""
	fixesTicket := f.Kind != Setting && !f.isDesign()
	return fixesTicket && (isCited || slices.Contains(f.Specs, c.Trace.Spec.Name))
}

// isNamedAfter reports whether the name of the spec begins with a ticket.
func (c Counterexample) isNamedAfter(ticket string) bool {
	return strings.HasPrefix(c.Trace.Spec.Name, strings.ToLower(ticket)+"-")
}

// citation returns the position at which the spec cites a ticket. The ticket in its name comes first, and uncited ones come last.
func (c Counterexample) citation(ticket string) int {
	if c.isNamedAfter(ticket) {
		return -1
	}
	return slices.Index(append(slices.Clip(c.Trace.Spec.Refs), ticket), ticket)
}

// citedFirst returns some tickets in the order of their citation.
func (c Counterexample) citedFirst(tickets []string) []string {
	return slices.SortedStableFunc(slices.Values(tickets), func(a, b string) int { return c.citation(a) - c.citation(b) })
}

// weakens reports whether a change turns off a safeguard, or returns to an older mechanism.
// If a later version removes the safeguard, that counts as a fix only for a spec that cites it.
func (m *catalog) weakens(f Fix) bool {
	return slices.ContainsFunc(f.Rules.Set, func(v Value) bool {
		c, current := m.constant(v.Name), m.values[v.Name]
		if len(c.Choices) > 2 {
			hasCurrent := func(version model.Variant) bool { return version.Set[v.Name] == current }
			if current != c.Default && !slices.ContainsFunc(m.variants.All(), hasCurrent) {
				return false // The history cannot order a mechanism that no version has.
			}
			return m.Entry.Profile(nil).History.Undoes(v.Name, current, v.Text) != nil && v.Text != c.Prevents.By
		}
		isCitedRemoval := m.isUndone(c) && f.Preferred
		return current == c.Prevents.By && v.Text != current && !isCitedRemoval
	})
}

// constant returns the declaration of a constant, or the zero value.
func (m *catalog) constant(name string) (c model.Constant) {
	if i := slices.IndexFunc(m.constants, func(c model.Constant) bool { return c.Name == name }); i >= 0 {
		c = m.constants[i]
	}
	return c
}

// change returns the fix that sets some constants. It omits those that need no change.
func (m *catalog) change(set map[string]string) (fix Fix) {
	fix.Kind = Released
	for _, c := range m.constants {
		value, given := set[c.Name]
		isOlder := given && value != c.Prevents.By && Superseded(m.variants, c, value, m.values[c.Name])
		if !given || value == m.values[c.Name] || isOlder {
			continue
		}
		fix.Rules.Set = append(fix.Rules.Set, Value{c.Name, value})
		tickets := Tickets(m.variants, c, value)
		fix.Tickets = union(fix.Tickets, tickets)
		switch proposal, found := m.Entry.Profile(nil).Proposal(c.Name, value); {
		case found:
			fix.Kind, fix.Specs = Finding, []string{proposal.Spec}
		case c.Role == model.OfVariant && (value == c.Default || m.comes(c.Name, value) || Superseded(m.variants, c, value, c.Default)):
		case c.Role == model.OfVariant && len(wording.Refs(tickets)) > 0:
			fix.Kind = Unreleased
		default:
			fix.Kind, fix.LastResort = Setting, value != c.Default
		}
	}
	fix.Rules.Set, fix.Tickets = sorted(fix.Rules.Set), m.citedFirst(fix.Tickets)
	restoresRule := len(fix.Rules.Set) == 1 && m.isSwitched(m.constant(fix.Rules.Set[0].Name))
	fix.Preferred = fix.Kind != Setting && restoresRule
	return fix
}

// comes reports whether a later version gives a constant the value.
func (m *catalog) comes(name, value string) bool {
	return slices.ContainsFunc(m.later, func(v model.Variant) bool { has, _ := m.variants.Cell(v.Name, name); return has == value })
}

// ownPart omits the changes that belong to other tickets, if the scenario of a bug tests a whole version.
func (m *catalog) ownPart(bug Bug) Bug {
	const mostChanges = 2
	if len(bug.Fix) <= mostChanges {
		return bug
	}
	part := Bug{Fix: map[string]string{}, Refs: bug.Refs, Specs: bug.Specs}
	for _, c := range m.constants {
		cited := func(ref string) bool { return slices.Contains(bug.Refs, ref) }
		if value, ok := bug.Fix[c.Name]; ok && slices.ContainsFunc(Tickets(m.variants, c, value), cited) {
			part.Fix[c.Name] = value
		}
	}
	return part
}

func (m *catalog) knownFix(bug Bug) Fix {
	fix := m.change(bug.Fix)
	shared := slices.DeleteFunc(slices.Clone(fix.Tickets), func(ref string) bool { return !slices.Contains(bug.Refs, ref) })
	if len(wording.Refs(shared)) == 0 && fix.Kind == Released {
		shared = fix.Tickets
	}
	fix.Tickets, fix.Specs = union(shared, bug.Refs), bug.Specs
	return fix
}

// withdrawn restores the default of each constant whose value implies a switch. That value and
// the default belong to the same ticket, so the fix is a setting, and names no ticket.
func (m *catalog) withdrawn() (fixes []Fix) {
	for _, c := range m.constants {
		if m.Entry.Profile(nil).ImpliedSwitches(map[string]string{c.Name: m.values[c.Name]}) != nil {
			fixes = append(fixes, Fix{Rules: Rules{Set: []Value{{c.Name, c.Default}}}, Kind: Setting, Preferred: true})
		}
	}
	return fixes
}

// reverted restores each switch that the trace has changed from its version's default.
func (m *catalog) reverted() (fixes []Fix) {
	for _, c := range m.constants {
		if !c.Switch && c.Choices == nil || c.Name == m.variants.Key() || m.variants.Selects(c.Name) || m.values[c.Name] == c.Default {
			continue
		}
		fix := m.change(map[string]string{c.Name: c.Default})
		// The ticket of a scenario's switch may be the one that added a feature.
		refs := m.citedFirst(references(c.Ref))
		isBug := c.Role == model.OfVariant || m.variants.Key() == "" || slices.ContainsFunc(refs, m.isNamedAfter)
		if m.cites(refs) && isBug || m.isSwitched(c) {
			fix.Rules.Set, fix.Kind, fix.Tickets, fix.Preferred = []Value{{c.Name, c.Default}}, Released, refs, m.isSwitched(c)
		} else if c.Prevents.By != c.Default || m.isUndone(c) {
			continue
		}
		fixes = append(fixes, fix)
	}
	return fixes
}

func (m *catalog) findings() (fixes []Fix) {
	for _, p := range m.Entry.Profile(nil).Proposals {
		fixes = append(fixes, m.change(map[string]string{p.Constant: p.Value}))
	}
	return fixes
}

// released returns the protective changes of single constants in later versions.
func (m *catalog) released() (fixes []Fix) {
	seen := map[Value]bool{}
	for _, v := range m.later {
		for _, c := range m.constants {
			if c.Role != model.OfVariant || c.NotThere || c.Prevents.By == "" || c.Ref == "" || m.isUndone(c) {
				continue
			}
			value, _ := m.variants.Cell(v.Name, c.Name)
			if !seen[Value{c.Name, value}] && (value == c.Prevents.By || Superseded(m.variants, c, value, c.Prevents.By)) {
				seen[Value{c.Name, value}] = true
				fixes = append(fixes, m.change(map[string]string{c.Name: value}))
			}
		}
	}
	return fixes
}

// isUndone reports whether the latest version lacks the protective value of a protocol constant.
// The constant's ticket may then be the one that removed that value.
func (m *catalog) isUndone(c model.Constant) bool {
	if c.Role != model.OfVariant || len(m.later) == 0 {
		return false
	}
	last, _ := m.variants.Cell(m.later[len(m.later)-1].Name, c.Name)
	return last != c.Prevents.By && last != model.NotApplicable
}

// versions returns the later protocol versions, or the later models with the same state type.
func (m *catalog) versions() (fixes []Fix) {
	models := m.Models
	if models == nil {
		models = registry.Models{m.Entry}
	}
	for _, name := range models.Later(m.Entry, m.Trace.Constants) {
		version, _, _ := m.variants.Find(name)
		tickets := slices.DeleteFunc(references(version.Ref), func(ref string) bool { return !m.cites([]string{ref}) })
		fixes = append(fixes, Fix{Rules: Rules{As: name}, Kind: Version, Tickets: tickets, LastResort: true})
	}
	return fixes
}

// withoutIncluded returns the tickets whose fixes the model of the trace lacks.
func (m *catalog) withoutIncluded(tickets []string) []string {
	return slices.DeleteFunc(slices.Clone(tickets), func(ref string) bool { return slices.Contains(m.included, ref) })
}

// settings returns the protective values that no version selects.
func (m *catalog) settings() (fixes []Fix) {
	if m.variants.Key() == "" {
		return nil
	}
	for _, c := range m.constants {
		selects := func(v model.Variant) bool { has, _ := m.variants.Cell(v.Name, c.Name); return has == c.Prevents.By }
		if c.Prevents.By == "" || c.Role == model.OfVariant && slices.ContainsFunc(m.variants.All(), selects) {
			continue
		}
		fixes = append(fixes, m.change(map[string]string{c.Name: c.Prevents.By}))
	}
	return fixes
}

// Included returns the tickets of the protocol versions whose protective changes are all in effect under set.
func Included(e *registry.Entry, set map[string]string) (tickets []string) {
	variants := e.Variants()
	constants, err := e.Constants(set)
	values, wrong := registry.Values(e, set)
	if err != nil || wrong != nil || variants.Key() == "" {
		return nil
	}
	for _, v := range variants.Families[0].List {
		has, lacks := false, false
		for _, c := range constants {
			value, _ := variants.Cell(v.Name, c.Name)
			applies := !c.NotThere && value != model.NotApplicable
			belongsToVersion := slices.Contains(references(c.Ref), v.Ref)
			mayBeFix := value == c.Prevents.By || len(c.Choices) > 2
			if !applies || !belongsToVersion || !mayBeFix {
				continue
			}
			if values[c.Name] == value || Superseded(variants, c, value, values[c.Name]) {
				has = true
			} else {
				lacks = true
			}
		}
		if has && !lacks {
			tickets = append(tickets, v.Ref)
		}
	}
	return tickets
}

// Superseded reports whether the choice current first appeared in a later version than old.
// Going back to old would not be a fix.
func Superseded(versions *model.Variants, c model.Constant, old, current string) bool {
	if len(c.Choices) <= 2 {
		return false
	}
	first := func(value string) int {
		return slices.IndexFunc(versions.All(), func(v model.Variant) bool { return v.Set[c.Name] == value })
	}
	return first(old) > 0 && first(old) < first(current)
}

// Tickets returns the tickets behind one value of a constant. Each choice gets the tickets
// of the first version that has it. The other choices share the remaining tickets.
func Tickets(versions *model.Variants, c model.Constant, value string) []string {
	all := references(c.Ref)
	if c.Choices == nil || len(all) < 2 {
		return all
	}
	first := map[string][]string{}
	for _, v := range versions.All() {
		choice, sets := v.Set[c.Name]
		if _, seen := first[choice]; sets && !seen {
			first[choice] = slices.DeleteFunc(references(v.Ref), func(ref string) bool { return !slices.Contains(all, ref) })
		}
	}
	if len(first[value]) > 0 {
		return first[value]
	}
	taken := slices.Concat(slices.Collect(maps.Values(first))...)
	return slices.DeleteFunc(all, func(ref string) bool { return slices.Contains(taken, ref) })
}

// references splits a list of tickets.
func references(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}

// union returns a followed by the elements of b that a lacks.
func union(a, b []string) []string { return collect.AppendNew(slices.Clone(a), b...) }
