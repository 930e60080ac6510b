package replay

// This file finds the settings that the spec of a saved trace has now. They replace
// the recorded ones, except that the trace keeps the flags of its check and each bound that is larger.

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/base/tlatext"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/internal/report/warning"
	"mc/model"
	"mc/traces"
)

// present is the model of a saved trace with the settings of its spec.
type present struct {
	set       map[string]string // replaces the constants of a Go trace, or the settings of a TLA+ trace
	constants map[string]string // as a new trace would record them
	changes   []string          // describes each difference from the recorded settings
}

// trace returns a copy of f with the present settings. The receiver may be nil.
func (p *present) trace(f *traces.File) *traces.File {
	if p == nil {
		return f
	}
	updated := *f
	if updated.Constants = p.constants; f.Source != nil {
		updated.Source = new(*f.Source)
		updated.Source.Set = p.set
	}
	return &updated
}

// follow takes the steps of a Go trace with the present constants.
func (p *present) follow(own *registry.Entry, f *traces.File) (*traces.Comparison, error) {
	c, err := own.Compare(f, own, p.set, [2]string{"the recorded model", "the current model"})
	if !errors.As(err, new(*traces.Divergence)) {
		return c, err
	}
	sys, err := own.System(registry.Job{Set: p.set, Without: f.Without}) // An edit of the model no longer allows the recorded run.
	if err != nil {
		return nil, err
	}
	if c, err = traces.FollowSystem(sys, f); err == nil {
		c.Constants = p.set
	}
	return c, err
}

// withSpecSettings returns s with the present settings of the spec, which may be nil. name is the file of the trace.
func (s settings) withSpecSettings(ctx context.Context, l *load.Loader, spec *specfile.Spec, name string) settings {
	f := s.trace
	if spec == nil || load.OriginOf(l.Suite.Specs, spec) != load.FromFile || startsAnywhere(f) {
		return s
	}
	request := load.Request{Names: []string{spec.File()}, Search: l.Search, Runtime: l.Runtime, WithProofs: true, Print: func(string) {}}
	request.Set = recordedFlags(f)
	quiet := load.New(l.Host, request).Logging(new(warning.Log))
	quiet.Notify, quiet.Suite.Runtime.AllowWrite = func(string) {}, false
	selection, err := quiet.Specs(ctx)
	if err != nil || len(selection.Targets) != 1 { // The check of the spec reports the error.
		return s
	}
	own, err := l.ModelOf(ctx, f)
	switch target := selection.Targets[0]; {
	case err != nil: // The replay reports the error.
	case f.Source == nil && target.Entry.Name() == f.Model:
		s.present, s.kept = presentConstants(own, f, target.Job.Set, followsEdit(f, name, target))
		// A stronger assumption excludes faults, as a smaller bound does.
		if fairness := target.Job.Options.Fairness; f.Loop != nil && fairness != "" && fairness != f.Loop.Fairness {
			s.kept = append(s.kept, keptClause("fairness", f.Loop.Fairness, fairness))
		}
	case f.Source != nil && target.Entry.Module() != nil && hasModuleOf(target, f):
		point := nearestPoint(ctx, target, f)
		s.present, s.kept = presentSettings(ctx, l, own, f, point, followsEdit(f, name, point))
	}
	for _, assignment := range request.Set {
		constant, value, _ := strings.Cut(assignment, "=")
		if ofSpec := spec.Constants()[constant]; ofSpec != "" && ofSpec != value {
			s.kept = append(s.kept, keptClause(constant, value, ofSpec))
		}
	}
	if s.present != nil {
		s.notes = append(s.notes, "The replay follows the spec, which has "+english.List(s.present.changes, "and")+".")
	}
	return s
}

// recordedFlags returns the assignments with which the check of f replaced settings of its spec.
func recordedFlags(f *traces.File) (assignments []string) {
	if f.Spec.Flags == nil {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(f.Spec.Flags.Set)) {
		assignments = append(assignments, name+"="+f.Spec.Flags.Set[name])
	}
	return assignments
}

// followsEdit reports whether an edit of the spec or its modules explains every setting in which the named trace differs
// from the target. The target has the recorded flags. Without that record, a flag or another spec may explain a difference.
func followsEdit(f *traces.File, name string, target load.Target) bool {
	isSameFile := f.Spec.Flags != nil && f.Spec.Flags.File == regression.PlaceOfSpec(name, target.Spec.File())
	return isSameFile && f.Spec.Hash != target.Spec.Hash
}

func hasModuleOf(target load.Target, f *traces.File) bool {
	source, err := f.Source.Find()
	return err == nil && (UsesEarlierModule(f) || load.IsSamePath(source.Module, target.Entry.Module().System().Source.Module))
}

func keptClause(name, recorded, ofSpec string) string {
	return fmt.Sprintf("keeps %s=%s, whereas its spec has %s", name, recorded, ofSpec)
}

// presentConstants returns the constants of a spec with the bounds of f, or nil if f has them.
// kept has a clause for each larger number that may be a protocol setting.
func presentConstants(own *registry.Entry, f *traces.File, ofSpec map[string]string, isEdited bool) (_ *present, kept []string) {
	recorded, _ := registry.Values(own, f.Constants) // The caller has built both models.
	values, _ := registry.Values(own, ofSpec)
	constants, _ := own.Constants(ofSpec)
	declaresBounds := slices.ContainsFunc(constants, func(c model.Constant) bool { return c.Role == model.OfBounds })
	set, raised := maps.Clone(ofSpec), map[string]string{}
	var changes []string
	for _, c := range constants {
		was, is := recorded[c.Name], values[c.Name]
		if was == is || was == "" || c.NotThere {
			continue
		}
		isBound := isBound(own, c) && is != c.Prevents.By
		mayBeBound := !declaresBounds && c.Role != model.OfVariant && tlatext.IsInteger(was) && diagnose.IsLower(is, was)
		if isBound || mayBeBound || onlyShapesSearch(own, c.Name) {
			set[c.Name] = was
		}
		switch {
		case isBound && !diagnose.IsLower(is, was):
			raised[c.Name] = is
		case mayBeBound && isEdited:
			kept = append(kept, keptClause(c.Name, was, is))
		case set[c.Name] == was, ofSpec[c.Name] == "" && f.Constants[c.Name] == "":
		case isEdited:
			changes = append(changes, c.Name+"="+is)
		case ofSpec[c.Name] != "":
			kept = append(kept, keptClause(c.Name, was, is))
		}
	}
	if !isEdited { // Nobody has applied a fix.
		return nil, kept
	}
	// The spec searches its larger bounds itself. The trace needs them only if they are part of the fix.
	stops := func(set map[string]string) bool {
		c, err := own.Compare(f, own, set, [2]string{})
		return err == nil && !c.Broken[1]
	}
	_, rejected := own.Vocabulary(set)
	larger := collect.Merged(set, raised)
	isPartOfFix := func() bool { return len(raised) > 0 && !stops(set) && stops(larger) }
	if rejected != nil || isPartOfFix() {
		set = larger
		for _, name := range slices.Sorted(maps.Keys(raised)) {
			changes = append(changes, name+"="+raised[name])
		}
	}
	if changes == nil {
		return nil, kept
	}
	return &present{set, set, changes}, kept
}

// isBound reports whether a model declares that a constant limits its runs.
func isBound(e *registry.Entry, c model.Constant) bool {
	env := e.Profile(nil).Environment
	return c.Role == model.OfBounds || env != nil && slices.Contains(env.Enables, c.Name)
}

// onlyShapesSearch reports whether mc sets a constant to reduce a search, or to decide a property.
func onlyShapesSearch(e *registry.Entry, name string) bool {
	history, events := modes.OnDemand(e)
	isOnDemand := slices.ContainsFunc(slices.Concat(history, events), func(s modes.Setting) bool { return s.Name == name })
	return isOnDemand || e.Profile(nil).IsTuning(name) || e.Profile(nil).Finite[name] != ""
}

// nearestPoint returns the search of a spec whose settings differ least from those of f. A word counts before any size.
func nearestPoint(ctx context.Context, target load.Target, f *traces.File) load.Target {
	base, recorded := target.Entry.Module().Constants(), collect.Merged(f.Source.Set, f.Constants)
	distance := func(point load.Point) []int {
		values, words, sizes := maps.Clone(base), 0, 0
		for _, k := range point.Set {
			values[k.Name] = k.Value
		}
		for name, was := range recorded {
			switch {
			case tlatext.Equal(strings.Trim(was, `"`), strings.Trim(values[name], `"`)):
			case diagnose.IsSize(was):
				sizes++
			default:
				words++
			}
		}
		return []int{words, sizes}
	}
	nearest := slices.MinFunc(append([]load.Point{{}}, target.Grid...), func(a, b load.Point) int { return slices.Compare(distance(a), distance(b)) })
	if nearest.Load != nil {
		if point, err := nearest.Load(ctx, target.Warnings.Part()); err == nil { // The check of the grid reports the error.
			return point
		}
	}
	return target
}

// presentSettings returns the settings of a TLA+ spec with the sizes of f, or nil if f has them.
// own is the current module with the settings of f. kept has a clause for each other size that the spec sets.
func presentSettings(ctx context.Context, l *load.Loader, own *registry.Entry, f *traces.File, target load.Target, hasEdit bool) (_ *present, kept []string) {
	module := target.Entry.Module()
	ofSpec := module.System().Source.Set
	recorded, values := collect.Merged(f.Source.Set, own.Module().Constants()), collect.Merged(ofSpec, module.Constants())
	set, names := collect.Merged(f.Source.Set), slices.Sorted(maps.Keys(collect.Merged(recorded, values)))
	env := (&moduleChange{loader: l, trace: f}).environment()
	// A module does not say which of its constants are bounds, and another size is no fix.
	isKept := func(name string) bool {
		was, is := recorded[name], values[name]
		enablesEvents := env != nil && slices.Contains(env.Enables, name) && diagnose.IsLower(is, was)
		return diagnose.IsSize(was) || diagnose.MayShrink(was, is) || enablesEvents
	}
	var members []string // A constant may name a member of a collection that the trace keeps.
	for _, name := range names {
		if diagnose.IsSize(recorded[name]) && !tlatext.Equal(recorded[name], values[name]) {
			members = append(members, wordsOf(recorded[name])...)
		}
	}
	var changes []string
	for _, name := range names {
		was, is := recorded[name], values[name]
		isMember := isWord(was) && slices.Contains(members, strings.Trim(was, `"`))
		switch {
		case tlatext.Equal(was, is), isMember:
		case was == "" && (!isWord(is) || ofSpec[name] == ""): // The replaced definition may be a bound.
		case isKept(name), !hasEdit:
			if ofSpec[name] != "" && (hasEdit || !isKept(name)) {
				kept = append(kept, keptClause(name, was, is))
			}
		case is == "" && set[name] == "": // Only the trace's configuration has this constant.
		case is == "":
			delete(set, name)
			changes = append(changes, "no setting of "+name)
		default:
			set[name], changes = is, append(changes, name+"="+is)
		}
	}
	if changes == nil {
		return nil, kept
	}
	p := &present{set: set, constants: f.Constants, changes: changes}
	entry, err := l.ModuleFor(ctx, nil, p.trace(f))
	if err != nil { // The module may reject the trace's sizes with these settings.
		return nil, append(kept, "keeps its settings, because the module rejects them with "+english.List(changes, "and"))
	}
	p.constants = entry.Module().Constants()
	return p, kept
}
