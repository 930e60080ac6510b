// Package tlaload loads TLA+ specifications for every command, so that specs, traces and
// expressions get the same limits and the same error messages.
package tlaload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/base/collect"
	"mc/internal/base/tlatext"
	"mc/internal/check/registry"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// Load loads a module. A zero timeout or o.Memory keeps the limit of the budget in o.Context.
// The replays and explanations of the module also obey that budget.
func Load(path string, o tla.Options, timeout time.Duration) (*tla.Spec, error) {
	ctx, stop := budget.Start(cmp.Or(o.Context, context.Background()), budget.Limits{Time: timeout, Memory: o.Memory, Metered: true})
	defer stop()
	if o.Context, o.Memory = ctx, budget.Memory(ctx); o.Memory == 0 {
		o.Memory = explorer.DefaultMemory().Bytes
	}
	module, err := tla.Load(path, o)
	if exceeded, ok := errors.AsType[*budget.Exceeded](err); ok && exceeded.Time > 0 {
		err = budget.TimedOut("%s: the time limit of %v ended before the constants and assumptions were evaluated", path, exceeded.Time)
	}
	return module, err
}

// Replay holds the limits and permissions for the specification of a trace.
// Such a specification neither prints nor writes files.
type Replay struct {
	Warn func(string) // receives the warnings of loading and of evaluations; may be nil

	// WarnOfReading is told if the trace needs another reading of its module than a check has. It may be nil.
	WarnOfReading func(string)

	AllowExec bool
	Memory    uint64
	Timeout   time.Duration
	Others    []string // properties to load beside that of the trace
	Modules   *Modules // may be nil
}

// Load loads source with the property and the predicates of f, whether or not the configuration
// lists that property. If source is nil, Load uses the current form of the files that f names.
// Load also migrates f.Without.
func (r Replay) Load(ctx context.Context, source *traces.Source, f *traces.File) (_ *registry.Entry, err error) {
	if source == nil {
		if source, err = f.Source.Find(); err != nil {
			return nil, err
		}
	}
	o := tla.Options{Config: source.Config, Library: source.Library, Set: source.Set, Warn: r.Warn,
		Memory: r.Memory, Runtime: tla.Runtime{Seed: f.Source.Seed, AllowExec: r.AllowExec}}
	for name, text := range source.Set { // An earlier release may have read a word as a model value.
		if text == f.Source.Set[name] && tlatext.Equal(text, f.Constants[name]) {
			o.Literal = append(o.Literal, name)
		}
	}
	if f.Property.Name != "" {
		o.Check = []string{f.Property.Name}
	}
	o.Check = collect.AppendNew(o.Check, r.Others...)
	for _, q := range registry.PredicatesOf(f) {
		o.Predicates = append(o.Predicates, tla.Predicate(q))
	}
	module, err := r.loadAsRecorded(ctx, source.Module, o, f)
	if err != nil {
		return nil, err
	}
	sendWarnings(r.Warn, slices.Concat(module.Warnings(), module.Mistakes())...)
	dropMergedActions(f, module.System())
	return registry.OfModule(module), nil
}

// loadAsRecorded loads the module of a trace. Releases up to 24e6c0f3 and mc tlc record traces with [tla.Options.Lenient],
// which the file does not say. A trace keeps that reading if its files are unchanged and its steps need it.
func (r Replay) loadAsRecorded(ctx context.Context, path string, o tla.Options, f *traces.File) (*tla.Spec, error) {
	allowsSteps := func(module *tla.Spec) bool {
		sys, err := module.System().Without(f.Without...)
		if err != nil {
			return false
		}
		replayed, err := traces.ReplaySystem(sys, f)
		return err == nil && (replayed.Broken || !f.Verdict.HasTrace())
	}
	module, err := r.Modules.load(ctx, path, o, r.Timeout)
	environment := recordedEnvironment(f)
	if err == nil && module.Ambiguity() != nil && !allowsSteps(module) {
		if other, err := module.OtherSide(); err == nil && allowsSteps(other) {
			sides := other.Ambiguity()
			sendWarnings(r.WarnOfReading, fmt.Sprintf("mc reads the PlusCal %s of %s, because the %s does not allow the trace", sides.Side, sides.File, sides.OtherSide))
			return other, nil
		}
	}
	if err == nil {
		mayDiffer := environment != nil || (module.DiffersFromLenient() || len(f.Without) > 0) && f.Source.Changed(module.System()) == nil
		if !mayDiffer || allowsSteps(module) {
			return module, nil
		}
	}
	if _, isInInput := errors.AsType[*tla.Error](err); err != nil && !isInInput {
		return nil, err
	}
	o.Lenient, o.Warn, o.Runtime.RecordedEnvironment = true, nil, environment
	lenient, lenientErr := r.Modules.load(ctx, path, o, r.Timeout)
	if lenientErr == nil && maps.Equal(o.Set, f.Source.Set) && allowsSteps(lenient) && f.Source.Changed(lenient.System()) == nil {
		sendWarnings(r.WarnOfReading, readingWarning(path, lenient, environment != nil))
		return lenient, nil
	}
	return module, err
}

// readingWarning says how the lenient module of a trace differs from the one that a check loads.
func readingWarning(path string, lenient *tla.Spec, hasEnvironment bool) string {
	text := "mc reads " + path + " as it did when the trace was recorded"
	if len(lenient.System().Source.Stale) > 0 {
		text += ", with a stale PlusCal translation"
	}
	text += "; mc check now reads it differently, so repeat the check"
	if hasEnvironment {
		text += ". The trace can contain every environment variable, including secrets"
	}
	return text
}

// dropMergedActions migrates a trace that disables an action which its unchanged module no longer has.
// In UNCHANGED vars /\ (A \/ B), releases 4b598cd3 to b983d3ec had the actions A and B, which change no state.
// Such an action can prevent a deadlock, so the trace of a deadlock keeps the name, and its replay fails.
func dropMergedActions(f *traces.File, sys *transition.System) {
	isMerged := func(action string) bool {
		_, err := sys.Without(action)
		return err != nil
	}
	if f.Property.Name != model.DeadlockName && slices.ContainsFunc(f.Without, isMerged) && f.Source.Changed(sys) == nil {
		f.Without = slices.DeleteFunc(slices.Clone(f.Without), isMerged)
	}
}
