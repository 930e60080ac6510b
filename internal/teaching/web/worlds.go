package web

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/explanation/storyboard"
)

// worlds compares the steps of a request with its change, as mc replay does.
func (e *Engine) worlds(ctx context.Context, p *place, q Question) (*Worlds, error) {
	if p.isModule() {
		return nil, errors.New("mc cannot compare versions of a TLA+ module; change its constants on the \"Step by step\" screen instead")
	}
	r, err := e.recordingOf(p, q.Steps)
	if err != nil {
		return nil, err
	}
	change := p.currentChange(q.Change)
	result, err := e.replay(ctx, p, r, change)
	if err != nil {
		return nil, err
	}
	c := result.Comparison
	x, shown := explanation.Compare(c), cmp.Or(c.Script, c)
	w := &Worlds{Title: p.titleOf(c.File), Names: c.Names, Labels: [2]string{c.Label(0), c.Label(1)}, Remaining: e.remainingOf(c),
		Change: change, Notices: result.notices,
		Parting: x.Table.Parting, Paragraphs: x.Paragraphs(), Marks: x.Marks, Marked: x.Marked(),
		Verdict: c.Verdict, Judged: len(c.File.Steps), Switches: []Switch{}, Differ: []Switch{}}
	if !change.isEmpty() {
		w.Command = &Command{Text: change.command(result.file), Whole: result.isWhole}
		if result.isWhole || !e.isOpened(p, q.Steps) {
			w.Command.Download = result.file
		}
	}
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
	there, err := diagnose.ChangeFor(change.rules(), e.suite.Models, p.entry, c.File)
	if err != nil {
		return nil, err
	}
	return w, p.switches(w, c, there.Variant)
}

// remainingOf returns the counterexample that a search of the second version has found, or nil. c may be nil.
func (e *Engine) remainingOf(c *traces.Comparison) *Opening {
	if c == nil || c.Remaining == nil {
		return nil
	}
	o, err := e.openSteps(c.Remaining)
	if err != nil || e.addProperty(o, c.Remaining) != nil {
		return nil // The comparison still names the violation.
	}
	return o
}

// twin is a step as the other rules take it.
func twin(p *traces.Pair) Twin {
	t := Twin{Differ: p.Changes}
	if p.Other != nil {
		t.Event = told(p.Other)
	}
	t.View = p.Frame.View
	for i := range p.Extra {
		t.Extra = append(t.Extra, explanation.Account(&p.Extra[i]))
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
