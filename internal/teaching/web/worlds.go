package web

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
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
	r, err := e.recordingOf(p, q.Steps)
	if err != nil {
		return nil, err
	}
	rules, err := e.rulesBetween(p, q.Other, r.result)
	if err != nil {
		return nil, err
	}
	c, change, err := e.replayWith(ctx, p, rules, r)
	if err != nil {
		return nil, err
	}
	x, shown := explanation.Compare(c), cmp.Or(c.Script, c)
	w := &Worlds{Names: [2]string{cmp.Or(c.Titles[0], c.Names[0]), cmp.Or(c.Titles[1], c.Names[1])},
		Parting: x.Table.Parting, Paragraphs: x.Paragraphs(), Marks: x.Marks, Marked: x.Marked(),
		Verdict: c.Verdict, Switches: []Switch{}, Differ: []Switch{}}
	for _, text := range x.Details {
		if !slices.Contains(w.Paragraphs, text) {
			w.Details = append(w.Details, text)
		}
	}
	w.Sentence = strings.Join(slices.Concat(w.Paragraphs, w.Details), " ")
	for i := range w.Ends {
		w.Ends[i] = End{c.Broken[i], c.File.Property.Name, c.Witness[i]}
	}
	f := shown.File
	own, other := storyboard.Of(f, stateview.Painter{Brief: true}), storyboard.OfOther(shown, stateview.Painter{Brief: true})
	for i := range f.States() {
		left := Event{Title: f.Title(i), View: f.Frame(i).View}
		if i > 0 {
			left = told(&f.Steps[i-1])
			left.Name = r.names[i-1]
		}
		w.Left, w.Right = append(w.Left, left), append(w.Right, twin(&shown.Pairs[i]))
		if w.Right[i].Kind = shown.Pairs[i].Kind; i < len(x.Table.Steps) {
			w.Right[i].Kind = x.Table.Steps[i].Kind
		}
		w.Left[i].Picture, w.Right[i].Picture = own[i], other[i]
	}
	if differsLater := c.Parting < 0 && shown.Parting >= 0; differsLater { // The runs agree until the first violation.
		w.Parting, w.Marked, c = shown.Parting, shown.Parting, shown
	}
	return w, p.switches(w, c, change.Variant)
}

// rulesBetween returns what the second place of a request changes in f, as the options of mc replay would.
func (e *Engine) rulesBetween(p *place, other Place, f *traces.File) (rules diagnose.Rules, err error) {
	if other.Model != "" && other.Model != p.entry.Name() {
		rules.As = other.Model
		if _, err := e.at(other); err != nil {
			return rules, err
		}
	}
	other = other.with(nil)
	if other.Mode != p.place.Mode {
		rules.As = cmp.Or(other.Mode, rules.As)
	}
	key := p.entry.Variants().Key()
	own := p.withCurrentNames(p.place.Set, p.spec.Constants())
	if version := p.withCurrentNames(other.Set, nil)[key]; version != "" && version != own[key] {
		rules.As = version
	}
	base, values := e.constantsUnder(p, rules, f)
	wanted := p.withCurrentNames(other.Set, base)
	delete(wanted, key)
	for _, name := range slices.Sorted(maps.Keys(wanted)) {
		current, isKnown := values[name]
		isInEffect := isKnown && current == wanted[name]
		if wanted[name] != own[name] && !isInEffect {
			rules.Set = append(rules.Set, diagnose.Value{Name: name, Text: wanted[name]})
			delete(wanted, name)
		}
	}
	return e.keepValues(p, rules, f, wanted), nil
}

// keepValues extends rules so that they do not replace the wanted values. It omits a value that the
// other version rejects, because the page repeats every constant of the first place in the second.
func (e *Engine) keepValues(p *place, rules diagnose.Rules, f *traces.File, wanted map[string]string) diagnose.Rules {
	_, values := e.constantsUnder(p, rules, f)
	for _, name := range slices.Sorted(maps.Keys(wanted)) {
		current, isKnown := values[name]
		if !isKnown || current == wanted[name] || p.entry.Profile(nil).IsTuning(name) {
			continue
		}
		extended := diagnose.Rules{As: rules.As, Set: append(slices.Clone(rules.Set), diagnose.Value{Name: name, Text: wanted[name]})}
		if _, accepted := e.constantsUnder(p, extended, f); accepted != nil {
			rest := maps.Clone(wanted)
			delete(rest, name)
			return e.keepValues(p, extended, f, rest) // One value can change the default or the meaning of another.
		}
	}
	return rules
}

// constantsUnder returns the constants that rules set for a replay of f, and the values of all constants.
// The values are nil if the model rejects the rules. The replay reports that error.
func (e *Engine) constantsUnder(p *place, rules diagnose.Rules, f *traces.File) (set, values map[string]string) {
	change, err := diagnose.ChangeFor(rules, e.suite.Models, p.entry, f)
	if err != nil {
		return nil, nil
	}
	values, _ = registry.Values(change.Entry, change.Set)
	return change.Set, values
}

// replayWith takes the steps of a recording with other rules, and judges those rules as a fix.
func (e *Engine) replayWith(ctx context.Context, p *place, rules diagnose.Rules, r *recording) (c *traces.Comparison, change diagnose.Change, err error) {
	if c, err = rules.Compare(e.suite.Models, r.result); err != nil {
		return nil, change, err
	}
	diagnose.AddTitles(c, rules, p.entry)
	if r.continuesAfterViolation() {
		r.whole.Violation = r.result
		if c.Script, err = rules.Compare(e.suite.Models, r.whole); err != nil {
			return nil, change, err
		}
		c.Script.Titles = c.Titles
	}
	if change, err = diagnose.ChangeFor(rules, e.suite.Models, p.entry, r.result); err != nil {
		return nil, change, err
	}
	diagnose.Judge(ctx, c, change, nil)
	if c.Script == nil || c.Verdict != explanation.Fixed {
		return c, change, nil
	}
	// The page shows all steps, so a fix must also survive the faults after the first violation.
	steps := *r.whole
	steps.Violation = nil
	whole, wholeChange, err := e.replayWith(ctx, p, rules, &recording{whole: &steps, result: &steps})
	if err != nil || whole.Verdict == explanation.StillFails || violatesLater(*c.Script, r.result.Property.Name) {
		return whole, wholeChange, err
	}
	return c, change, nil
}

// violatesLater reports whether the second run of a whole script violates its own property or the named one.
func violatesLater(script traces.Comparison, property string) bool {
	isNamed := func(v traces.Violation) bool { return v.Property == property }
	return script.Broken[1] || script.CheckProperties([]string{property}) == nil && slices.ContainsFunc(script.Others, isNamed)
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
func (p *place) switches(w *Worlds, c *traces.Comparison, there registry.Variant) error {
	own, err := p.constants()
	if err != nil {
		return err
	}
	theirs, err := registry.Values(there.Entry, there.Set)
	if err != nil {
		return err
	}
	key := p.entry.Variants().Key()
	for _, one := range own {
		other, known := theirs[one.Name]
		isSelector := one.Name == key || p.entry.Variants().Selects(one.Name)
		isTuning := p.entry.Profile(nil).IsTuning(one.Name) // A replay does not search, so it omits these constants.
		if differs := known && other != one.Value; !differs || isSelector || isTuning {
			continue
		}
		s := Switch{Constant: one, Other: other}
		s.Parts = c.Parting >= 0 && there.Entry.Name() == p.entry.Name() && p.partsAlone(c, one.Name, other)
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
	alone, err := p.entry.Compare(c.File, p.entry, set, c.Names)
	if err != nil || alone.Parting != c.Parting { // some mixtures are refused
		return false
	}
	a, b := &alone.Pairs[c.Parting], &c.Pairs[c.Parting]
	return a.Kind == b.Kind && len(traces.Diff(a.Frame.View, b.Frame.View)) == 0
}
