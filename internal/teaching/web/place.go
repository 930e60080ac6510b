package web

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"

	"mc/internal/base/collect"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/model/former"
	"mc/traces"
)

// place is a model that is being explored.
type place struct {
	sync.Mutex // of the session

	key      string
	revision string         // of the files of a module
	place    Place          // as it was asked for
	spec     *specfile.Spec // resolved
	entry    *registry.Entry
	target   load.Target
	recorded map[string]string // the constants that a trace lists
	modes    *modes.Catalog    // nil if the model has none
	session  *registry.Session
	words    *registry.Vocabulary
	claims   []registry.Property // that are decided without a search, and the run is about
	asked    []registry.Property // that are decided without a search only if somebody asks
	script   []string            // the course that the spec comes with
}

// dropStaleSelectors removes an exact version or a mode that the variant in set lacks.
// A client that changes the variant still sends those of the previous one.
func dropStaleSelectors(entry *registry.Entry, set map[string]string) {
	v := entry.Variants()
	if _, _, ok := v.Find(set[v.Key()]); ok && v.Releases != nil {
		registry.DropImpossible(entry, set, v.Releases.Version)
		registry.DropImpossible(entry, set, v.Releases.Mode)
	}
}

// moveSplits moves each former switch from set to the spec, where it replaces the values of its successors.
// Resolving the spec splits the switch, because the successors depend on the final variant.
func moveSplits(table former.Table, set map[string]string, spec *specfile.Spec) {
	for name, successors := range table.Splits {
		value, isGiven := set[name]
		if !isGiven {
			continue
		}
		for _, successor := range successors {
			delete(spec.Set, successor)
		}
		delete(set, name)
		spec.Set[name] = value
	}
}

// withCurrentNames returns a copy of a link's constants without former names. A former
// switch becomes those of its successors that apply when set overrides base.
func (p *place) withCurrentNames(set, base map[string]string) map[string]string {
	table := former.Of(p.entry.Original())
	set = table.Renamed(set)
	table.Split(set, collect.Merged(base, set))
	return set
}

// build makes the model of a place.
func (e *Engine) build(asked Place) (*place, error) {
	if asked.Mode != "" {
		asked = asked.with(nil)
	}
	spec, err := e.specOf(asked)
	if err != nil {
		return nil, err
	}
	// Override replaces configuration settings by constants, which does not change the spec.
	if err := e.suite.Override(spec, nil, nil); err != nil {
		return nil, err
	}
	set, original := maps.Clone(asked.Set), maps.Clone(spec.Constants())
	if entry, ok := e.suite.Models.Find(spec.Model); ok {
		table := former.Of(entry.Original()) // A stored link can have former names.
		asked.Set, set = table.Renamed(asked.Set), table.Renamed(set)
		moveSplits(table, set, spec)
		dropStaleSelectors(entry, set)
	}
	if err := e.suite.Override(spec, set, func(name string) string { return name + "=" + set[name] }); err != nil {
		return nil, err
	}
	if asked.Spec != "" && (!maps.Equal(original, spec.Constants()) || len(asked.Without) > 0) {
		spec.Title = spec.Name + " with changed settings" // The title states a result that may no longer apply.
	}
	spec.Without = append(spec.Without, asked.Without...)
	if asked.Init != nil {
		spec.Init = asked.Init
	}
	asked.addQuestions(spec)
	resolved := e.sources.resolving(spec)
	t, err := load.Resolve(e.suite, spec)
	if resolved(err); err != nil {
		return nil, err
	}
	entry := t.Entry
	for _, warning := range spec.Warnings {
		if warning.Place.Line == 0 { // caused by the request, not by the spec file
			return nil, warning
		}
	}
	p := &place{place: asked, spec: spec, entry: entry, target: t, modes: modes.Of(entry)}
	instance, err := entry.Instantiate(spec.Constants(), spec.Without)
	if err != nil {
		return nil, err
	}
	p.recorded = registry.Notable(instance.Settings)
	if p.words, err = entry.Vocabulary(spec.Constants()); err != nil {
		return nil, err
	}
	if p.session, err = entry.Begin(spec.Constants(), spec.Without); err != nil {
		return nil, err
	}
	if asked.Start >= p.session.Starts {
		return nil, fmt.Errorf("the model has no initial state %d; choose one of its %d", asked.Start+1, p.session.Starts)
	}
	if asked.Start > 0 {
		if err := p.session.Restart(asked.Start); err != nil {
			return nil, err
		}
	}
	for _, claim := range p.words.Properties {
		isNamed := slices.Contains(spec.Check, claim.Name) || claim.Name == asked.Property
		switch about := !claim.OnRequest || isNamed; {
		case claim.Temporal:
		case about:
			p.claims = append(p.claims, claim)
		default:
			p.asked = append(p.asked, claim)
		}
	}
	return p, e.play(p)
}

// addQuestions adds the user's own properties to a spec.
func (at Place) addQuestions(spec *specfile.Spec) {
	for _, q := range at.Asked {
		spec.Ask(q.Goal, q.Name, q.Text, "the predicate "+q.Name)
		spec.Questions[len(spec.Questions)-1].EventuallyAlways = q.EventuallyAlways
	}
}

// specOf is what a place goes by: a spec that comes with the program, or a model.
func (e *Engine) specOf(asked Place) (*specfile.Spec, error) {
	switch {
	case asked.Mode != "" && asked.Spec+asked.Model != "":
		return nil, fmt.Errorf("the address names both the mode %s and %s; remove one of them", asked.Mode, cmp.Or(asked.Spec, asked.Model))
	case asked.Mode != "":
		return e.modeSpec(asked)
	case asked.Spec != "":
		if e.Own != nil && e.Own.Name == asked.Spec {
			return e.Own.Clone(), nil
		}
		return e.suite.Embedded(load.CurrentSpecName(e.suite.Specs, asked.Spec))
	case asked.Model != "":
		spec := specfile.New(asked.Model, specfile.Place{Flag: asked.Model})
		spec.Name = ""
		return spec, nil
	}
	return nil, fmt.Errorf("no spec or model is selected; choose one on the home page")
}

// play finds the course that a spec with a schedule comes with: its steps in the
// names of actions.
func (e *Engine) play(p *place) error {
	script := p.spec.Script()
	if script == nil {
		return nil
	}
	out, err := p.entry.Play(registry.Job{Set: p.spec.Constants(), Without: p.spec.Without, Version: e.version}, *script)
	if err != nil || out.Script == nil || out.Script.Trace == nil {
		return err
	}
	p.script, err = p.course(out.Script.Trace)
	return err
}

// course are the names of the steps of a trace of the place's model.
func (p *place) course(f *traces.File) ([]string, error) {
	p.Lock()
	defer p.Unlock()
	return p.session.Course(f)
}

// locate returns the initial state and the steps of a trace of the place's model.
func (p *place) locate(f *traces.File) (start int, steps []string, err error) {
	p.Lock()
	defer p.Unlock()
	if start, err = p.session.StartOf(f); err != nil {
		return 0, nil, err
	}
	steps, err = p.session.Course(f)
	return max(start, 0), steps, err
}

// goal reports whether a claim is decided by being reached.
func goal(c registry.Property) bool {
	return slices.ContainsFunc(model.Kinds(), func(k model.Kind) bool { return k.String() == c.Kind && k.IsGoal() })
}

// hasSettingsOf reports whether the place has the constants and the disabled actions of a trace.
func (p *place) hasSettingsOf(f *traces.File) bool {
	own, ownErr := registry.Values(p.entry, p.spec.Constants())
	recorded, err := registry.Values(p.entry, f.Constants)
	return ownErr == nil && err == nil && maps.Equal(own, recorded) && slices.Equal(p.spec.Without, f.Without)
}
