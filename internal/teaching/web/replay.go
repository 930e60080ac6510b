package web

// This file passes the change that a reader has chosen to the code of mc replay.

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"mc/internal/base/program"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/matrix"
	"mc/traces"
	"mc/traces/explanation"
)

// exportName is the file from which a command reads a trace that the reader must first download.
const exportName = "trace.json"

// Change holds the options --as and --set of mc replay.
type Change struct {
	As  string            `json:"as,omitempty"`
	Set map[string]string `json:"set,omitempty"`
}

func changeOf(rules diagnose.Rules) Change {
	c := Change{As: rules.As, Set: map[string]string{}}
	for _, v := range rules.Set {
		c.Set[v.Name] = v.Text
	}
	return c
}

func (c Change) isEmpty() bool { return c.As == "" && len(c.Set) == 0 }

func (c Change) rules() diagnose.Rules {
	rules := diagnose.Rules{As: c.As}
	for _, name := range slices.Sorted(maps.Keys(c.Set)) {
		rules.Set = append(rules.Set, diagnose.Value{Name: name, Text: c.Set[name]})
	}
	return rules
}

// assignments returns the values of the option --set.
func (c Change) assignments() (all []string) {
	for _, v := range c.rules().Set {
		all = append(all, v.String())
	}
	return all
}

// command returns the command that replays the trace in a file with c.
func (c Change) command(file string) string {
	args := []string{"replay", file}
	if c.As != "" {
		args = append(args, "--as", c.As)
	}
	for _, assignment := range c.assignments() {
		args = append(args, "--set", assignment)
	}
	return program.Name() + " " + program.Join(args...)
}

// currentChange migrates the change in a stored link, which can have former names, and a mode or a version among its constants.
func (p *place) currentChange(c Change) Change {
	selectors := []string{p.entry.Variants().Key()}
	if p.modes != nil {
		selectors = append(selectors, modeKey)
	}
	c.Set = p.withCurrentNames(c.Set, p.spec.Constants())
	for _, key := range selectors {
		c.As = cmp.Or(c.As, c.Set[key])
		delete(c.Set, key)
	}
	return c
}

// loader returns a loader that passes its notices and warnings to notify.
func (e *Engine) loader(request load.Request, notify func(string)) *load.Loader {
	host := load.Host{Suite: *e.suite, History: matrix.NewHistory(e.suite, nil), Version: e.version, OptionPrefix: "--", Notify: notify,
		AddHint: func(err error) error { return err }, CheckOutputs: func() error { return nil }}
	return load.New(host, request)
}

// replayed is the result of mc replay for the steps of a request.
type replayed struct {
	*traces.Comparison

	notices []string
	file    string // the argument of mc replay
	isWhole bool   // the verdict also covers the steps after the first violation
}

// replay compares a recording with a change. Like an export, the compared trace ends at its first
// violation. If the change fixes that violation but fails in the reader's later steps, the trace has all steps.
func (e *Engine) replay(ctx context.Context, p *place, r *recording, change Change) (*replayed, error) {
	trace := *r.result
	if r.continuesAfterViolation() {
		trace = *r.whole
		trace.Violation = new(*r.result)
	}
	file := exportName
	if e.isOpened(p, r.steps) {
		file = e.opened.name
	}
	first, err := e.replayFile(ctx, p, trace, file, change)
	if err != nil || first.Script == nil || first.Verdict != explanation.Fixed {
		return first, err
	}
	whole, err := e.replayFile(ctx, p, *r.whole, exportName, change)
	if err != nil {
		return nil, err
	}
	if whole.Verdict == explanation.StillFails || violatesLater(*first.Script, r.result.Property.Name) {
		whole.isWhole = true
		return whole, nil
	}
	return first, nil
}

// replayFile does what mc replay does with a file that holds f. Without a change, both sides are the model of f.
func (e *Engine) replayFile(ctx context.Context, p *place, f traces.File, file string, change Change) (_ *replayed, err error) {
	out := &replayed{file: file}
	request := load.Request{Search: e.options(Limits{}, func(Progress) {})}
	request.Set = change.assignments()
	l := e.loader(request, func(text string) { out.notices = append(out.notices, text) })
	p.modes.Annotate(p.entry, &f)
	if change.isEmpty() {
		out.Comparison, err = compareWithItself(l, &f)
	} else {
		out.Comparison, err = replay.Compare(ctx, l, &f, file, change.As, false)
	}
	if err == nil && f.Violation == nil {
		out.Script = nil // The page shows only the reader's steps, and not the rest of the spec's script.
	}
	return out, err
}

func compareWithItself(l *load.Loader, f *traces.File) (*traces.Comparison, error) {
	c, err := diagnose.Rules{}.Compare(l.Suite.Models, cmp.Or(f.Violation, f))
	if err == nil && f.Violation != nil {
		c.Script, err = diagnose.Rules{}.Compare(l.Suite.Models, f)
	}
	return c, err
}

// violatesLater reports whether the second run of a whole script violates its own property or the named one.
func violatesLater(script traces.Comparison, property string) bool {
	isNamed := func(v traces.Violation) bool { return v.Property == property }
	return script.Broken[1] || script.CheckProperties([]string{property}) == nil && slices.ContainsFunc(script.Others, isNamed)
}
