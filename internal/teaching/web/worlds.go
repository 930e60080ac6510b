package web

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/diagnose"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/storyboard"
	"mc/traces/tell"
)

// worlds takes a course to other rules.
func (e *Engine) worlds(ctx context.Context, p *place, q Question) (*Worlds, error) {
	if p.isModule() {
		return nil, errors.New("mc cannot compare versions of a TLA+ module; change its constants on the \"Step by step\" screen instead")
	}
	there, err := e.at(q.Other)
	if err != nil {
		return nil, err
	}
	f, names, err := p.record(e, q.Steps)
	if err != nil {
		return nil, err
	}
	isVersion := p.differsOnlyInVersion(there)
	if isVersion {
		there = e.withOwnRules(p, there, f)
	}
	c, err := p.compare(f, there.entry, there.spec.Constants())
	if err != nil {
		return nil, err
	}
	change := diagnose.ChangeOf(p.entry, f, registry.Variant{Entry: there.entry, Set: there.spec.Constants()})
	change.IsNamed = isVersion || p.place.Mode != there.place.Mode && maps.Equal(p.place.Set, there.place.Set)
	diagnose.Judge(ctx, c, change, nil)
	x := explanation.Compare(c)
	w := &Worlds{Names: c.Names, Parting: x.Table.Parting, Paragraphs: x.Paragraphs(), Marks: x.Marks, Marked: x.Marked(),
		Verdict: c.Verdict, Switches: []Switch{}, Differ: []Switch{}}
	for _, text := range x.Details {
		if !slices.Contains(w.Paragraphs, text) {
			w.Details = append(w.Details, text)
		}
	}
	w.Sentence = strings.Join(slices.Concat(w.Paragraphs, w.Details), " ")
	for i := range w.Ends {
		w.Ends[i] = End{c.Broken[i], f.Property.Name, c.Witness[i]}
	}
	own, other := storyboard.Of(f, stateview.Painter{Brief: true}), storyboard.OfOther(c, stateview.Painter{Brief: true})
	for i := range f.States() {
		left := Event{Title: f.Title(i), View: f.Frame(i).View}
		if i > 0 {
			left = told(&f.Steps[i-1])
			left.Name = names[i-1]
		}
		w.Left, w.Right = append(w.Left, left), append(w.Right, twin(&c.Pairs[i]))
		w.Right[i].Kind = x.Table.Steps[i].Kind
		w.Left[i].Picture, w.Right[i].Picture = own[i], other[i]
	}
	return w, p.switches(w, c, there)
}

func (p *place) differsOnlyInVersion(there *place) bool {
	own, other := p.spec.Constants(), there.spec.Constants()
	delete(own, p.entry.Variants().Key())
	delete(other, p.entry.Variants().Key())
	return maps.Equal(own, other)
}

// withOwnRules returns the version as mc replay --as selects it: its own rules replace the
// settings with which the spec of p only repeats its version. If that fails, it returns there.
func (e *Engine) withOwnRules(p, there *place, f *traces.File) *place {
	key := p.entry.Variants().Key()
	has := there.spec.Constants()
	if has[key] == p.spec.Constants()[key] {
		return there
	}
	recorded := *f
	recorded.Constants = p.spec.Constants()
	constants, _ := p.entry.Constants(recorded.Constants) // The place was built with these values.
	for _, k := range constants {
		if k.Role == model.OfVariant && k.Name != key && recorded.Constants[k.Name] == k.Default {
			delete(recorded.Constants, k.Name) // The trace of a check omits such a value.
		}
	}
	change, err := diagnose.ChangeFor(diagnose.Rules{As: has[key]}, e.suite.Models, p.entry, &recorded)
	if err != nil {
		return there
	}
	values, _ := registry.Values(change.Entry, change.Set) // e.at reports the error.
	asked := there.place
	asked.Set = collect.Merged(there.place.Set)
	for _, k := range constants {
		if k.Role == model.OfVariant && has[k.Name] != "" && asked.Set[k.Name] == "" && has[k.Name] != values[k.Name] {
			asked.Set[k.Name] = values[k.Name]
		}
	}
	if exact, err := e.at(asked); err == nil {
		return exact
	}
	return there
}

// record is a course as a trace, with the names of its steps.
func (p *place) record(e *Engine, steps []string) (*traces.File, []string, error) {
	p.Lock()
	defer p.Unlock()
	if err := p.followAll(steps); err != nil {
		return nil, nil, err
	}
	f, err := p.trace(e)
	return f, p.session.Names(), err
}

// compare takes a trace of the place to other rules.
func (p *place) compare(f *traces.File, other *registry.Entry, set map[string]string) (*traces.Comparison, error) {
	if !p.entry.SameState(other) {
		return nil, fmt.Errorf("cannot compare %s with %s: the models have different state types", other.Name(), p.entry.Name())
	}
	own := p.spec.Constants()
	names := [2]string{called(p.entry, own, other, set), called(other, set, p.entry, own)}
	if from, to := p.modes.ModeOf(p.entry, own), modes.Of(other).ModeOf(other, set); from != nil && to != nil && from != to {
		names = [2]string{from.Name + " mode", to.Name + " mode"}
		moved := Place{Set: own}.with(p.modes.Constants(other, to)).Set
		if changes := differing(other, set, moved); changes != "" {
			names[1] += " with " + changes
		}
	}
	return p.entry.Compare(f, other, set, names)
}

// called is what a set of rules is called beside another: its variant, or if both are the
// same one the constants that it has otherwise.
func called(e *registry.Entry, set map[string]string, other *registry.Entry, theirs map[string]string) string {
	name, there := registry.Present(e, set)
	against, also := registry.Present(other, theirs)
	if !there || !also {
		name, against = e.Name(), other.Name()
	}
	if name != against {
		return name
	}
	return cmp.Or(differing(e, set, theirs), name)
}

// differing lists the constants of set that have other values in theirs, apart from the version.
func differing(e *registry.Entry, set, theirs map[string]string) string {
	var apart []string
	for _, key := range slices.Sorted(maps.Keys(set)) {
		if theirs[key] != set[key] && key != e.Variants().Key() {
			apart = append(apart, key+"="+set[key])
		}
	}
	return strings.Join(apart, ", ")
}

// twin is a step as the other rules take it.
func twin(p *traces.Pair) Twin {
	t := Twin{Differ: p.Changes}
	if p.Other != nil {
		t.Event = told(p.Other)
	}
	t.View = p.Frame.View
	for i := range p.Extra {
		t.Extra = append(t.Extra, tell.Account(&p.Extra[i]))
	}
	return t
}

// switches finds what stands behind the parting: the constants that differ, and those of
// them with which alone the course parts there as well.
func (p *place) switches(w *Worlds, c *traces.Comparison, there *place) error {
	own, err := p.constants()
	if err != nil {
		return err
	}
	theirs, err := registry.Values(there.entry, there.spec.Constants())
	if err != nil {
		return err
	}
	key := p.entry.Variants().Key()
	for _, one := range own {
		other, known := theirs[one.Name]
		isSelector := one.Name == key || p.entry.Variants().Selects(one.Name)
		if !known || other == one.Value || isSelector {
			continue
		}
		s := Switch{Constant: one, Other: other}
		s.Parts = c.Parting >= 0 && there.entry == p.entry && p.partsAlone(c, one.Name, other)
		w.Differ = append(w.Differ, s)
		if s.Parts {
			w.Switches = append(w.Switches, s)
		}
	}
	return nil
}

// partsAlone reports whether a course parts at the same step, and in the same way, with
// one constant changed.
func (p *place) partsAlone(c *traces.Comparison, name, value string) bool {
	set := p.spec.Constants()
	set[name] = value
	alone, err := p.compare(c.File, p.entry, set)
	if err != nil || alone.Parting != c.Parting { // some mixtures are refused
		return false
	}
	a, b := &alone.Pairs[c.Parting], &c.Pairs[c.Parting]
	return a.Kind == b.Kind && len(traces.Diff(a.Frame.View, b.Frame.View)) == 0
}
