package incident

// This file compares a design with the incident's protocol, and with the unedited module.

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"mc/internal/base/builtin"
	"mc/internal/base/collect"
	"mc/internal/base/sourcefs"
	"mc/internal/check/timing"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model/transition"
)

// switchesOf returns the values that a design gives to the switches of the module, and to the constants that enable events.
func (in *Incident) switchesOf(design *tla.Spec) map[string]string {
	source, values := design.System().ForWorker().Source, map[string]string{}
	add := func(constant, byDefault string) {
		value := design.Constants()[constant]
		if x, err := source.NewScope(false).Compile("<"+constant+">", constant); err == nil && x.States == 0 {
			value, _ = x.Value(nil, nil) // A definition without a value is no switch.
		} else if source.NextUses(constant) { // It is local to a module that the design extends.
			value = cmp.Or(value, byDefault)
		}
		if value == "TRUE" || value == "FALSE" {
			values[constant] = value
		}
	}
	for _, s := range in.table.Switches {
		add(s.Constant, s.Default)
	}
	for _, n := range in.table.Needs {
		add(n.Constant, "")
	}
	return values
}

// differences returns the switches in which a design differs from the protocol of the incident.
func (in *Incident) differences(design *tla.Spec) (keys []report.Key) {
	values := in.switchesOf(design)
	for _, s := range in.table.Switches {
		if value := values[s.Constant]; value != "" && value != in.Rules[s.Constant] {
			keys = append(keys, report.Key{Name: s.Constant, Value: value})
		}
	}
	return keys
}

// compareWithOriginal records whether the unedited module passes with the constants of a design too.
// It returns a gap if the incident has a violation that the module cannot show, because the module then lacks the cause.
func (in *Incident) compareWithOriginal(ctx context.Context, design *tla.Spec, maxStates int, result *report.Incident) (judge.Omissions, error) {
	ofProtocol, ofDesign := collect.Merged(in.Rules, in.Set), collect.Merged(in.switchesOf(design), in.Set)
	maps.DeleteFunc(ofDesign, func(constant, value string) bool { return in.Rules[constant] == "" && value == "FALSE" })
	if in.Violates {
		switch _, r, err := in.searchOriginal(ctx, ofProtocol, maxStates); {
		case err != nil:
			return nil, err
		case r.FirstTrace() < 0 && !r.Complete:
			return stoppedAt(maxStates), nil
		case r.FirstTrace() < 0:
			return judge.Omissions{lacksCause}, nil
		case maps.Equal(ofProtocol, ofDesign):
			return nil, nil
		}
	}
	var err error
	if result.OriginalHolds = in.isOriginal(design); !result.OriginalHolds {
		result.OriginalHolds, err = in.originalSurvives(ctx, ofDesign, maxStates)
	}
	return nil, err
}

var lacksCause = gap("the module lacks the cause of the incident", judge.UseGoModel)

// isOriginal reports whether a design is the built-in module, or an unedited copy.
func (in *Incident) isOriginal(design *tla.Spec) bool {
	path := design.Files()[0]
	isCopy := sourcefs.Base(path) == sourcefs.Base(in.original) && !builtin.Is(path) && tlaload.EditedModule(in.files, design.Files()) == ""
	return path == in.original || isCopy
}

// ownActions returns the actions that a design has added to the module of any release, or rewritten.
func (in *Incident) ownActions(design *tla.Spec, added []string) []string {
	for _, release := range builtin.InAllReleases(in.original)[1:] {
		if len(added) > 0 {
			since := design.System().Source.Edits([]string{release}, nil).Added
			added = slices.DeleteFunc(added, func(action string) bool { return !slices.Contains(since, action) })
		}
	}
	return added
}

// searchOriginal searches the unedited module until some timing violates a property of the incident.
func (in *Incident) searchOriginal(ctx context.Context, set map[string]string, maxStates int) (m *module, r timing.Result, err error) {
	original, err := tlaload.Load(in.original, tla.Options{Set: set, Check: in.Properties, Context: ctx}, 0)
	if err != nil {
		return nil, r, err
	}
	m = in.table.newModule(ctx, original.System())
	r, err = timing.Search{Schedule: &in.Schedule, Properties: partsOf(m.sys, in.Properties), MaxStates: maxStates, StopAtFirst: true}.Run(ctx, m.sys)
	return m, r, err
}

// originalSurvives reports whether the unedited module passes the incident with some constants.
func (in *Incident) originalSurvives(ctx context.Context, set map[string]string, maxStates int) (bool, error) {
	m, first, err := in.searchOriginal(ctx, set, maxStates)
	if err != nil || !first.Complete {
		return false, err
	}
	r, err := in.searchWholeRuns(m, nil, partsOf(m.sys, in.Properties), maxStates)
	return err == nil && r.Complete && r.recovered() != nil && r.stuck() == nil, err
}

// partsOf returns the parts of the named properties that a step or a state can violate.
func partsOf(sys *transition.System, names []string) (parts []*transition.Property) {
	for _, name := range names {
		parts = append(parts, sys.Parts(name)...)
	}
	return slices.DeleteFunc(parts, func(p *transition.Property) bool { return p.Kind.IsGoal() || !timing.CanCheck(p) })
}
