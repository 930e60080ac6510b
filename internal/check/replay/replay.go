// Package replay takes the steps of a trace again, on its own model or on a changed one.
package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/budget"
	"mc/internal/base/builtin"
	"mc/internal/base/textenc"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/check/tlaload"
	"mc/internal/report/warning"
	"mc/model"
	"mc/model/schedule"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/render"
)

// Run replays a trace on the current form of its model.
func Run(ctx context.Context, l *load.Loader, f *traces.File) (*registry.Replayed, error) {
	entry, err := l.ModelOf(ctx, f)
	if err != nil {
		return nil, err
	}
	noteEdits(l, entry, f)
	return entry.Replay(f)
}

// Try replays a trace to recover the details that only its model knows. It prints nothing,
// and returns nil if the model is unavailable or no longer allows the steps.
func Try(ctx context.Context, l *load.Loader, f *traces.File) *registry.Replayed {
	entry, err := l.ModelOf(ctx, f)
	if err != nil {
		return nil
	}
	replayed, err := entry.Replay(f)
	if err != nil {
		return nil
	}
	return replayed
}

// Annotate restores the parts of a TLA+ trace that a file or the cache does not store: the
// reasons for a deadlock or a cycle, the steps that the original of a copy does not allow, and the diagram if the caller wants it.
func Annotate(ctx context.Context, l *load.Loader, f *traces.File, diagram bool) {
	hasReasons := f.Loop != nil || f.Property.Name == model.DeadlockName
	if hasReasons || mayBeCopy(l, f) || diagram && mentions(f, transition.DiagramOperator) { // Loading can be slow.
		ctx, stop := budget.Start(ctx, budget.Limits{Time: l.Search.Timeout, Metered: true})
		defer stop()
		ctx, stopOptional := budget.StartOptional(ctx)
		defer stopOptional()
		if Try(ctx, l, f) == nil && ctx.Err() != nil {
			l.Warnings.Warnf("the trace may lack its diagram and explanations, because %s", budget.Omission(budget.Err(ctx)))
		}
	}
}

// mayBeCopy reports whether a TLA+ counterexample may come from a copy of a built-in module, with its name or its diagram.
func mayBeCopy(l *load.Loader, f *traces.File) bool {
	isNamesake := func(file traces.SourceFile) bool { return tlaload.Original(l.Suite.Specs.Files, file.Path) != "" }
	return f.Verdict == model.Violated && !builtin.Is(f.Source.Module) &&
		(slices.ContainsFunc(f.Source.Files, isNamesake) || mentions(f, transition.DiagramOperator))
}

// mentions reports whether the current files of a TLA+ trace may contain some text.
func mentions(f *traces.File, text string) bool {
	source, err := f.Source.Find()
	return err == nil && slices.ContainsFunc(source.Files, func(file traces.SourceFile) bool {
		if builtin.Is(file.Path) {
			return true
		}
		data, _ := bounded.ReadRegular(file.Path, 16*bounded.MiB) // An unreadable file defines nothing.
		return strings.Contains(textenc.Decode(data), text)
	})
}

// Compare replays the named trace on a changed model. The change consists of the loader's overrides and
// of as, which names a protocol version, a model or a TLA+ module, and may be empty.
// Without either, the changed model is the current form of the trace's own model.
// A step that the changed model rejects is a result and not an error.
// If strict is set, a fix must also pass the ordinary check of the changed model.
func Compare(ctx context.Context, l *load.Loader, f *traces.File, name, as string, strict bool) (*traces.Comparison, error) {
	l = load.New(l.Host, l.Request)
	l.Modules = new(tlaload.Modules)
	return (&judging{strict: strict}).compare(ctx, l, f, name, as, nil)
}

// compare is [Compare]. If the caller has adapted the settings of f to the current model, it passes them.
func (j *judging) compare(ctx context.Context, l *load.Loader, f *traces.File, name, as string, current *settings) (*traces.Comparison, error) {
	set, err := load.ParseAssignments(l.Option("set"), l.Set)
	if err != nil {
		return nil, err
	}
	if err := suite.RefuseFormerNames(f.Model, set); err != nil && f.Source == nil {
		return nil, err
	}
	spec := withOwnNames(l, specOf(l, f, name))
	compareWith := func(j *judging, l *load.Loader, s settings) (c *traces.Comparison, err error) {
		if f.Source != nil {
			c, err = (&moduleChange{loader: l, trace: s.trace, spec: spec, as: as, set: set, judging: j}).compare(ctx, s)
		} else {
			c, err = j.compareModel(ctx, l, s, spec, name, as, set)
		}
		if err == nil {
			c.Evidence = strings.TrimSpace(c.Evidence + " " + strings.Join(s.notes, " "))
		}
		return c, err
	}
	if as != "" || l.ChangesCheck() {
		return compareWith(j, l, settings{trace: f})
	}

	if current == nil {
		current = new(currentSettings(ctx, l, f, name, spec))
	}
	if dir, isKept := regression.SuiteOf(name); isKept {
		current.inSuite(l.Folders.Of(dir))
	}
	c, err := compareWith(j, l, *current)
	if err != nil {
		return nil, err
	}
	if current.recorded != nil && j.isRefused(c) { // The spec may only switch off a fault, which is a smaller bound.
		return j.compare(ctx, l, f, name, as, current.recorded)
	}
	if j.stillFails(c) {
		j.kept = current.kept
		noteKept(l, name, j.kept)
		return c, nil
	}
	quiet := l.Logging(new(warning.Log))
	quiet.Notify = func(string) {} // The first comparison has reported the edits.
	for _, alternative := range current.alternatives {
		next := *j
		switch other, err := compareWith(&next, quiet, alternative); {
		case err != nil && ctx.Err() != nil:
			return nil, err
		case err != nil: // The model may reject this combination of settings.
		case next.stillFails(other):
			*j = next
			return other, nil
		case c.Confirmed && (next.result.Limited || next.result.OutOfMemory || ctx.Err() != nil):
			c, j.result = other, next.result
			j.isAlternative = true
		}
	}
	return c, nil
}

// isRefused reports whether a change is no fix, although no counterexample, limit or doubt speaks against it.
func (j *judging) isRefused(c *traces.Comparison) bool {
	isStopped := j.result.Limited || j.result.OutOfMemory || j.result.SearchErr != nil
	isUnconfirmed := c.Verdict == explanation.Inconclusive || c.Verdict == explanation.SwitchedOff
	return isUnconfirmed && !isStopped && j.doubts == nil
}

func (j *judging) stillFails(c *traces.Comparison) bool {
	return c.Broken[1] || c.Remains || j.result.Err != nil
}

// compareModel replays the named trace of a Go model with a change. The spec may be nil.
func (j *judging) compareModel(ctx context.Context, l *load.Loader, s settings, spec *specfile.Spec, name, as string, set map[string]string) (*traces.Comparison, error) {
	f := s.trace
	if specfile.IsModule(as) {
		return nil, fmt.Errorf("%s: a trace of a Go model has many runs on a module, so it has no comparison; search them with mc replay", l.Option("as", as))
	}
	var whole *traces.File // the run of a script that continues after f
	if f.Violation != nil {
		whole, f = f, f.Violation
	}
	own, err := l.ModelOf(ctx, f)
	if err != nil {
		return nil, err
	}
	if version, err := own.Variants().Resolve(as); err == nil && version.Said != "" && modes.Of(own).Mode(as) == nil {
		l.Notifyf("%s: %s", as, version.Said)
	}
	change := diagnose.Rules{As: as}
	for _, name := range slices.Sorted(maps.Keys(set)) {
		if as != "" && names.IsVariantKey(own, name) && set[name] != as {
			return nil, contradiction(l, as, name, set[name])
		}
		change.Set = append(change.Set, diagnose.Value{Name: name, Text: set[name]})
	}
	c, isCurrent, err := followModel(l, own, f, change, s.present)
	if unknown, ok := errors.AsType[*registry.NoVariant](err); ok {
		return nil, fmt.Errorf("%s: %s", l.Option("as", unknown.Name), unknown.Reason)
	} else if err != nil {
		return nil, err
	}
	if whole == nil {
		whole = Script(l, f, name)
	}
	if whole != nil && len(whole.Steps) > len(f.Steps) && !isCurrent {
		if c.Script, err = change.Compare(l.Suite.Models, whole); err != nil {
			l.Warnings.Warnf("the replay omits the rest of the script: %v", err)
		}
	}
	if !isCurrent {
		diagnose.AddTitles(c, change, own)
	}
	if c.Script != nil {
		c.Script.Titles = c.Titles
	}
	if f.Spec.Checked == nil {
		listed := *c.File
		listed.Spec.Checked, c.File = guaranteesOf(l, f), &listed
	}
	changed, err := diagnose.ChangeFor(change, l.Suite.Models, own, f)
	if err != nil {
		return nil, err
	}
	if s.present != nil {
		changed = diagnose.ChangeOf(own, f, registry.Variant{Entry: own, Set: s.present.set})
	}
	check := ordinaryCheck(c.File, spec, slices.Concat(c.File.Spec.Checked, propertiesOf(spec)))
	if check.Objection, err = checkProperties(c, propertiesOf(spec), spec); err != nil {
		return nil, err
	}
	if isEdited(l, spec, f) && mayOmitProperties(l, f) {
		check.Objection = cmp.Or(check.Objection, unlisted)
	}
	if j.strict {
		check.Run = checkOfMode(l, f, changed.Variant)
	}
	if isCurrent {
		changed = changed.Current()
	}
	check.Historical = !isCurrent && isHistorical(own, change)
	j.judge(ctx, l, c, changed, check)
	if c.Verdict == explanation.StillFails && c.Remaining != nil { // The counterexample may need a higher bound.
		changed.Set = c.Remaining.Constants
	}
	c.Search = modelCommand(l, f, propertyToSearch(c), diagnose.Finite(changed.Variant))
	return c, nil
}

// followModel takes the steps of f on a changed Go model. If no change is named, or if an edit of the
// source no longer allows the recorded run, it compares the current model with the recording, and reports that.
func followModel(l *load.Loader, own *registry.Entry, f *traces.File, change diagnose.Rules, p *present) (c *traces.Comparison, isCurrent bool, err error) {
	if p != nil {
		c, err = p.follow(own, f)
		return c, true, err
	}
	c, err = change.Compare(l.Suite.Models, f)
	diverged, isUnnamed := errors.As(err, new(*traces.Divergence)), change.String() == ""
	hasHistory := own.Profile(nil).Environment != nil // Such a divergence names a correction of mc's own model.
	if !isUnnamed && (!diverged || hasHistory) {
		return c, false, err
	}
	changed, failure := diagnose.ChangeFor(change, l.Suite.Models, own, f)
	if failure != nil {
		return c, true, failure
	}
	sys, err := changed.Entry.System(registry.Job{Set: changed.Set, Without: f.Without})
	if err != nil {
		return nil, true, err
	}
	if c, err = traces.FollowSystem(sys, f); err == nil && !isUnnamed {
		c.Names[1], c.Constants = change.String(), changed.Set
	}
	return c, true, err
}

func contradiction(l *load.Loader, as, name, value string) error {
	return fmt.Errorf("%s contradicts %s; give one of them", l.Option("as", as), l.Option("set", name+"="+value))
}

// propertyToSearch returns the property that the changed model is known to violate, or else that of the trace.
func propertyToSearch(c *traces.Comparison) string {
	i := slices.IndexFunc(c.Others, func(v traces.Violation) bool { return !v.Expected })
	if i >= 0 && c.Remaining == nil && !c.Broken[1] {
		return c.Others[i].Property
	}
	return cmp.Or(c.Remaining, c.File).Property.Name
}

// WithFix replays the trace of a Go model with the fix that the trace names.
// It returns nil if no fix is known or the trace does not replay.
func WithFix(ctx context.Context, l *load.Loader, f *traces.File) *traces.Comparison {
	if f.Source != nil {
		return nil
	}
	if f.Violation != nil && len(f.Violation.Steps) < len(f.Steps) { // The comparison would omit the rest of the script.
		return nil
	}
	f = cmp.Or(f.Violation, f)
	own, err := l.ModelOf(ctx, f)
	if err != nil {
		return nil
	}
	c, err := diagnose.ReplayWithFix(ctx, l.Suite.Models, own, f)
	if err != nil {
		return nil
	}
	return c
}

// OmitOtherFix removes the fix from a trace that is shown beside a different change, where it would describe neither run.
func OmitOtherFix(ctx context.Context, l *load.Loader, f *traces.File, c *traces.Comparison) {
	if f.Closed == nil {
		return
	}
	fix := WithFix(ctx, l, cmp.Or(f.Violation, f))
	if fix == nil || fix.Names[1] != c.Names[1] && !maps.Equal(fix.Constants, c.Constants) {
		f.Closed, c.File.Closed = nil, nil
	}
}

// FailsWithFix reports whether the faults of a trace still cause a violation after the change that it names.
func FailsWithFix(ctx context.Context, l *load.Loader, f *traces.File) bool {
	if f.Closed == nil {
		return false
	}
	c := WithFix(ctx, l, cmp.Or(f.Violation, f))
	return c != nil && c.Remains
}

// AddDetails replays the named trace, and adds the details that only its model knows to o.
// A failed replay is an error only if the format is a script for a real system.
func AddDetails(ctx context.Context, l *load.Loader, f *traces.File, name string, format render.Format, o *render.Options) (err error) {
	if format.Name == "script" {
		if entry, err := l.ModelOf(ctx, f); err == nil { // Without its model, the script names the actions.
			o.Commands, o.Selections = Commands(entry, f), Selections(entry, f)
		}
		return nil
	}
	replayed := Try(ctx, l, f)
	if replayed != nil {
		o.Named, o.Choices = replayed.Named, replayed.Choices
	}
	const refusal = "%s: cannot generate a reproduction script: %v"
	switch {
	case !format.Drives:
		return nil
	case replayed == nil:
		return fmt.Errorf(refusal, name, "the current model does not allow the trace's steps; run mc replay for details")
	case replayed.Drive == nil:
		return fmt.Errorf(refusal, name, "model "+f.Model+" does not map its actions to a real system")
	}
	script := schedule.Course{Title: f.Spec.Title, Property: f.Property.Name, Of: name}
	for i := range f.Steps {
		script.Steps = append(script.Steps, f.Steps[i].Title)
	}
	if o.Driver, err = replayed.Drive(script); errors.As(err, new(*schedule.Undriven)) {
		return fmt.Errorf(refusal, name, err)
	}
	return err
}
