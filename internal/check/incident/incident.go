// Package incident runs the events of a trace of a Go model on a TLA+ module, with every timing.
//
// [New] translates the trace with one table of data, and [Incident.Check] searches the module with package timing.
// A counterexample decides the check. A pass must also show that the partition recovers from the
// whole incident, because a design that never commits a record, or never elects a leader, loses none either.
package incident

import (
	"cmp"
	"fmt"
	"io/fs"
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/base/tlatext"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/timing"
	"mc/internal/check/tlaload"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/traces"
)

// Record is an incident as the Go model has it.
type Record struct {
	Name  string // for messages
	Entry *registry.Entry
	Trace *traces.File // the whole run

	// Script has the events of the script that produced the trace. It is nil for a stored trace.
	Script *registry.ScriptEvents
	// Commands has the names of the commands that the script uses.
	Commands []string
}

// Incident is a record in the terms of the module.
type Incident struct {
	Name       string
	Set        map[string]string // the constants that the incident determines
	Properties []string          // the main guarantee, and then any other property that the incident violates
	Schedule   timing.Schedule

	// Obstacles lists the reasons why no module can run the incident.
	Obstacles judge.Omissions

	// Violates says that the record violates a property.
	Violates bool
	// Rules has the values of the module's constants that come closest to the protocol of the record.
	Rules map[string]string

	// A run has the incident only if it commits Records records within the first Commit events.
	Records, Commit int

	// Given has the constants that the user has set. The other bounds are derived from the events.
	Given []string

	trace    *traces.File
	events   []event // those of Schedule
	table    *table
	files    fs.FS
	original string // the path of the built-in module
}

// New translates a record. files has the program's specs.
func New(files fs.FS, r Record) (*Incident, error) {
	t, err := readTable(files)
	if err != nil {
		return nil, err
	}
	catalog := modes.Of(r.Entry)
	if catalog == nil || !registry.Describes(t.Model, r.Entry) {
		return nil, fmt.Errorf("%s belongs to the model %s, but only an incident of the model %s runs on a module", r.Name, r.Trace.Model, t.Model)
	}
	values, err := registry.Values(r.Entry, r.Trace.Constants)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.Name, err)
	}
	in := &Incident{Name: r.Name, Set: map[string]string{}, Rules: map[string]string{}, Records: 1,
		trace: r.Trace, table: t, files: files, original: tlaload.Original(files, t.module.Model)}
	in.Schedule = timing.Schedule{Declared: t.module.Environment.Events, Start: t.Start}
	if r.Trace.Init != nil {
		in.obstruct(gap("the incident has an init state, but the module starts with empty logs", "Replace init with the steps that lead to that state."))
	}
	violation, err := r.violation(catalog)
	if err != nil {
		return nil, err
	}
	if err := in.addEvents(r, violation); err != nil {
		return nil, err
	}
	in.addProperties(violation)
	in.addSizes(catalog, values)
	in.addRules(values)
	return in, nil
}

// violation returns the beginning of the run that violates a property, or nil. A guarantee comes first.
func (r Record) violation(catalog *modes.Catalog) (*traces.File, error) {
	if r.Trace.Property.Name != "" {
		return r.Trace, nil
	}
	results, err := catalog.Observe(r.Entry, r.Trace)
	if r.Script != nil {
		results = append(results, r.Script.Outcome.Properties[1:]...) // The first result is that of the steps.
	}
	return modes.FirstViolation(results), err
}

func (in *Incident) obstruct(m judge.Omission) { in.Obstacles = collect.AppendNew(in.Obstacles, m) }

// gap returns a reason why a module cannot get credit for an incident, with what the user can do next.
func gap(text, remedy string) judge.Omission {
	return judge.Omission{Kind: judge.SkippedEvent, Text: text, Accept: remedy}
}

// lacking returns the gap of an incident that has something that the module does not model.
func lacking(text string) judge.Omission { return gap(text, judge.OmitFromIncident) }

// addEvents translates the events of a record, and finds its commit among them.
func (in *Incident) addEvents(r Record, violation *traces.File) error {
	sys, err := r.Entry.System(registry.Job{Set: r.Trace.Constants})
	if err != nil {
		return fmt.Errorf("%s: %w", r.Name, err)
	}
	var taken []event // by the trace
	for i, step := range timing.StepsOf(r.Trace.Steps) {
		events := cmp.Or(timing.Of(sys, sys.Profile().Environment, []timing.Event{step}), new(timing.Schedule)).Events
		for _, e := range in.translate(events, r.Commands) {
			e.step = i + 1
			taken = append(taken, e)
		}
	}
	if in.events = taken; r.Script != nil { // A script may also have rejected writes.
		in.events, in.Obstacles = in.translate(r.Script.Schedule.Events, r.Commands), append(in.Obstacles, r.Script.Omissions()...)
		for i, e := range in.events {
			if len(taken) > 0 && taken[0].String() == e.String() {
				in.events[i], taken = taken[0], taken[1:]
			}
		}
	}
	for _, e := range in.events {
		in.Schedule.Events = append(in.Schedule.Events, e.Event)
	}
	in.Commit = len(in.events)
	records, step := commitOf(cmp.Or(violation, r.Trace))
	if step == 0 {
		return nil
	}
	in.Records, in.Commit = records, 0
	for i, e := range in.events {
		if 0 < e.step && e.step <= step {
			in.Commit = i + 1
		}
	}
	for in.Commit < len(in.Schedule.Events) && !slices.Contains(in.table.Unpreventable, in.Schedule.Events[in.Commit].Rule) {
		in.Commit++ // A design may commit later, as long as the next fault still finds the record committed.
	}
	return nil
}

// commitOf returns the step that commits the first lost record of a trace, or else its first record,
// and the number of committed records up to that one. The step is 0 if the trace commits nothing.
func commitOf(f *traces.File) (records, step int) {
	analysis := f.Analysis()
	if len(analysis.Losses) > 0 {
		return analysis.Losses[0].Offset + 1, analysis.Losses[0].Committed
	}
	for _, moment := range analysis.Timeline {
		if moment.What == traces.MomentCommitted {
			return 1, moment.Step
		}
	}
	return 1, 0
}

func (in *Incident) translate(events []timing.Event, commands []string) (translated []event) {
	for _, e := range events {
		actions, lacks := in.table.translate(e, commands)
		if translated = append(translated, actions...); lacks != "" && in.Obstacles == nil {
			in.obstruct(lacking("the module has no " + lacks))
		}
	}
	return translated
}

func (in *Incident) addProperties(violation *traces.File) {
	in.Properties = []string{in.table.module.Guarantees[0].Property}
	if violation == nil {
		return
	}
	in.Violates = violation.Verdict == model.Violated
	if name := in.table.Properties[violation.Property.Name]; name != "" {
		in.Properties = collect.AppendNew(in.Properties, name)
	} else {
		in.obstruct(lacking("the module has no property for " + violation.Property.Name))
	}
}

// addSizes sets the cluster, the bounds, and the constants that enable the events.
func (in *Incident) addSizes(catalog *modes.Catalog, values map[string]string) {
	for _, p := range in.table.module.Parameters {
		n, _ := strconv.Atoi(values[catalog.ConstantFor(p.Name)]) // The model has accepted the value.
		in.Set[p.Constant] = p.Text(n)
	}
	for _, b := range in.table.Bounds {
		n := 0
		for _, e := range in.Schedule.Events {
			if slices.Contains(b.Actions, e.Rule) {
				n++
			}
		}
		in.Set[b.Constant] = strconv.Itoa(n)
	}
	for _, n := range in.table.Needs {
		if in.table.isNeeded(n, in.Schedule.Events) {
			in.Set[n.Constant] = "TRUE"
		}
	}
}

// addRules compares the protocol of the record with those that the module has.
func (in *Incident) addRules(values map[string]string) {
	for _, s := range in.table.Assumes {
		if values[s.Name] != s.Value {
			in.obstruct(lacking(fmt.Sprintf("the incident has %s=%s, but the module has no %s", s.Name, values[s.Name], s.Doc)))
		}
	}
	for _, s := range in.table.Switches {
		if in.Rules[s.Constant] = s.Default; slices.Contains(s.Is, values[s.If]) {
			in.Rules[s.Constant] = s.Other
		}
	}
}

// Allows reports whether a user's value can replace the one in Set. A higher bound leaves the events as they are.
func (in *Incident) Allows(constant, value string) bool {
	given, err := strconv.Atoi(value)
	needed, _ := strconv.Atoi(in.Set[constant])
	isHigherBound := in.isBound(constant) && err == nil && given >= needed
	return isHigherBound || tlatext.Equal(value, in.Set[constant])
}

func (in *Incident) isBound(constant string) bool {
	return slices.ContainsFunc(in.table.Bounds, func(b bound) bool { return b.Constant == constant })
}

// Lacks reports whether a constant of Set only counts or enables events, and a design does without it.
// The check then says whether the incident needs those events.
func (in *Incident) Lacks(design *tla.Spec, constant string) bool {
	isNeed := slices.ContainsFunc(in.table.Needs, func(n need) bool { return n.Constant == constant })
	return (isNeed || in.isBound(constant)) && design.Constants()[constant] == "" && !design.System().Source.NextUses(constant)
}

// declared returns the actions of a design that are events.
func (t *table) declared(design *tla.Spec) []string {
	return slices.DeleteFunc(slices.Clone(t.module.Environment.Events), func(action string) bool {
		return slices.ContainsFunc(t.Needs, func(n need) bool {
			return n.Action == action && n.IsRecent && !design.System().Source.NextUses(n.Constant)
		})
	})
}

// Added returns the properties among those of a configuration that the user has added to it.
func (in *Incident) Added(properties []string) []string {
	return slices.DeleteFunc(slices.Clone(properties), func(name string) bool {
		return name == model.DeadlockName || slices.Contains(in.table.OriginalInvariants, name)
	})
}
