package suite

// This file resolves the spec of a module that runs an incident of a Go model.

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/check/cache"
	"mc/internal/check/incident"
	"mc/internal/check/registry"
	"mc/internal/check/regression"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/model"
	"mc/traces"
	"mc/traces/render"
)

// resolveIncident is resolveModule for a spec with an incident. Each search of the entry tries only the incident's events.
func (s *Suite) resolveIncident(spec *specfile.Spec) (*registry.Entry, error) {
	if spec.Proof != nil || spec.Steps != nil {
		return nil, spec.Complain("incident", "a spec with an incident cannot also have steps or a proof; move it to a spec of its own")
	}
	record, err := s.readIncident(spec)
	if err != nil {
		return nil, err
	}
	in, err := incident.New(s.Specs.Files, record)
	if err != nil {
		return nil, spec.Complain("incident", "%v", err)
	}
	for _, name := range slices.Sorted(maps.Keys(in.Set)) {
		if value := spec.Set[name]; value != "" && !in.Allows(name, value) {
			return nil, spec.Complain("set."+name, "the incident sets %s to %s; remove this setting, or change the incident", name, in.Set[name])
		}
	}
	in.Given = slices.Sorted(maps.Keys(spec.Set))
	entry, err := s.resolveDesign(spec, in)
	if err != nil {
		return nil, err
	}
	if filetree.Existing(spec.Incident) != "" {
		spec.Sources = append(slices.Clip(spec.Sources), spec.Incident)
	}
	spec.Hash = "sha256:" + cache.Key([]any{spec.Hash, in})
	return entry.WithCheck(func(ctx context.Context, job registry.Job) (*report.Outcome, error) { return in.Check(ctx, entry, job) }), nil
}

// resolveDesign resolves the module of a spec with the constants of an incident. Unless the spec lists
// its properties, it checks those of the incident and those that the user has added to the configuration.
func (s *Suite) resolveDesign(spec *specfile.Spec, in *incident.Incident) (*registry.Entry, error) {
	spec.Symmetry = specfile.Off // The events name brokers.
	written := spec.Clone()
	resolve := func(set map[string]string, properties []string) (*registry.Entry, error) {
		*spec = *written.Clone()
		if spec.Set = collect.Merged(set, spec.Set); spec.Check == nil {
			spec.Check = append(append([]string{}, spec.PredicateNames()...), properties...)
		}
		entry, err := s.resolveModule(spec)
		if !slices.Contains(written.Check, model.DeadlockName) { // A run may stop at any time, so the configuration's check does not apply.
			spec.Check = slices.DeleteFunc(spec.Check, func(name string) bool { return name == model.DeadlockName })
		}
		return entry, err
	}
	set, properties := maps.Clone(in.Set), slices.Clone(in.Properties)
	entry, err := resolve(set, properties)
	if err != nil { // A design may lack a constant or a property. The check then says whether the incident needs it.
		plain, failure := resolve(nil, []string{})
		if failure != nil {
			return nil, err
		}
		maps.DeleteFunc(set, func(name, _ string) bool { return in.Lacks(plain.Module(), name) })
		properties = slices.DeleteFunc(properties, func(name string) bool { return !plain.Module().System().Source.Defines(name) })
		entry, err = resolve(set, properties)
	}
	if err != nil || written.Check != nil {
		return entry, err
	}
	if added := in.Added(entry.Module().Skipped()); len(added) > 0 {
		if entry, err = resolve(set, append(properties, added...)); err == nil {
			leaveToSearch(spec, entry.Module())
		}
	}
	return entry, err
}

// readIncident returns the trace that a spec names, or the run of the script that it names.
func (s *Suite) readIncident(spec *specfile.Spec) (r incident.Record, err error) {
	r.Name, r.Trace = spec.Incident, spec.IncidentTrace
	extension := strings.ToLower(sourcefs.Ext(r.Name))
	switch {
	case r.Trace != nil:
	case slices.Contains([]string{".yaml", ".yml", ""}, extension):
		return s.playIncident(spec)
	default:
		if r.Trace, err = readTrace(r.Name); err != nil {
			return r, spec.Complain("incident", "%v", err)
		}
	}
	entry, isKnown := s.model(r.Trace.Model)
	if r.Trace.Source != nil || !isKnown {
		return r, spec.Complain("incident", "%s is not a trace of a Go model of this program; keep the trace of a module in %s instead", r.Name, filepath.FromSlash(regression.Dir))
	}
	traces.ConvertNames(r.Trace, entry.Original())
	r.Entry = entry.Starting(r.Trace.Init).Asking(registry.PredicatesOf(r.Trace))
	return r, nil
}

func readTrace(file string) (*traces.File, error) {
	in, err := fileguard.Open(file)
	if err != nil {
		return nil, specfile.Unreadable(file, err)
	}
	defer in.Close()
	f, err := render.Read(in)
	if err != nil {
		return nil, fmt.Errorf("%s is not a valid trace: %w", file, err)
	}
	return f, nil
}

// playIncident runs the script that a spec names as its incident.
func (s *Suite) playIncident(spec *specfile.Spec) (r incident.Record, err error) {
	found, err := s.Find(spec.Incident)
	if err != nil {
		return r, spec.Complain("incident", "%v", err)
	}
	if len(found) != 1 || found[0].Script() == nil || specfile.IsModule(found[0].Model) {
		return r, spec.Complain("incident", "%s is not a script of a Go model; name a script, or a saved trace", spec.Incident)
	}
	script := found[0]
	script.AnyTiming = false
	for _, step := range script.Steps {
		r.Commands = append(r.Commands, step.Command.Name)
	}
	entry, err := s.Resolve(script)
	if err != nil {
		return r, err
	}
	events, err := entry.EventsOf(Job(script, Options(script), ""), *script.Script())
	if err != nil {
		return r, spec.Complain("incident", "%s: %v", spec.Incident, err)
	}
	r.Name, r.Entry, r.Trace, r.Script = spec.Incident, entry, events.Outcome.Script.Trace, &events
	return r, nil
}
