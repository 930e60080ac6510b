// Package incident runs the events of a trace of a Go model on a TLA+ module, with every timing.
//
// [New] translates the trace with one table of data, and [Incident.Check] searches the module with package timing.
// A counterexample decides the check. A pass must also show that the incident can happen to the
// module, because a design that never commits a record, or never loses power, cannot lose one either.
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

	brokers  int
	table    *table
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
	in := &Incident{Name: r.Name, Set: map[string]string{}, Rules: map[string]string{}, Records: 1, table: t, original: tlaload.Original(files, t.module.Model)}
	in.Schedule = timing.Schedule{Declared: t.module.Environment.Events, Start: t.Start}
	if r.Trace.Init != nil {
		in.obstruct("the incident has an init state, but the module starts with empty logs")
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

func (in *Incident) obstruct(format string, args ...any) {
	in.Obstacles = collect.AppendNew(in.Obstacles, gap(format, args...))
}

// gap returns a reason why a module cannot get credit for an incident.
func gap(format string, args ...any) judge.Omission {
	return judge.Omission{Kind: judge.SkippedEvent, Text: fmt.Sprintf(format, args...)}
}

// addEvents translates the events of a record, and finds its commit among them.
func (in *Incident) addEvents(r Record, violation *traces.File) error {
	sys, err := r.Entry.System(registry.Job{Set: r.Trace.Constants})
	if err != nil {
		return fmt.Errorf("%s: %w", r.Name, err)
	}
	eventsOf := func(steps []traces.Event) []timing.Event {
		return cmp.Or(timing.Of(sys, sys.Profile().Environment, timing.StepsOf(steps)), new(timing.Schedule)).Events
	}
	events := eventsOf(r.Trace.Steps)
	if r.Script != nil {
		events, in.Obstacles = r.Script.Schedule.Events, append(in.Obstacles, r.Script.Omissions()...)
	}
	in.Schedule.Events = in.translate(events)
	in.Commit = len(in.Schedule.Events)
	records, step := commitOf(cmp.Or(violation, r.Trace))
	if step == 0 {
		return nil
	}
	in.Records, in.Commit = records, 0
	for _, e := range in.translate(eventsOf(r.Trace.Steps[:step])) { // The schedule may also have rejected writes.
		in.Commit += 1 + slices.IndexFunc(in.Schedule.Events[in.Commit:], func(other timing.Event) bool { return other.String() == e.String() })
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

func (in *Incident) translate(events []timing.Event) (translated []timing.Event) {
	for _, e := range events {
		actions, lacks := in.table.translate(e)
		if translated = append(translated, actions...); lacks != "" && in.Obstacles == nil {
			in.obstruct("the module has no %s", lacks)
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
		in.obstruct("the module has no property for %s", violation.Property.Name)
	}
}

// addSizes sets the cluster, the bounds, and the constants that enable the events.
func (in *Incident) addSizes(catalog *modes.Catalog, values map[string]string) {
	for _, p := range in.table.module.Parameters {
		n, _ := strconv.Atoi(values[catalog.ConstantFor(p.Name)]) // The model has accepted the value.
		in.Set[p.Constant] = p.Text(n)
		if p.Member != "" { // Only the brokers are a set.
			in.brokers = n
		}
	}
	for bound, actions := range in.table.Bounds {
		n := 0
		for _, e := range in.Schedule.Events {
			if slices.Contains(actions, e.Rule) {
				n++
			}
		}
		in.Set[bound] = strconv.Itoa(n)
	}
	for _, n := range in.table.Needs {
		if n.isNeededBy(in.Schedule.Events) {
			in.Set[n.Constant] = "TRUE"
		}
	}
}

// addRules compares the protocol of the record with those that the module has.
func (in *Incident) addRules(values map[string]string) {
	for _, s := range in.table.Assumes {
		if values[s.Name] != s.Value {
			in.obstruct("the incident has %s=%s, but the module has no %s", s.Name, values[s.Name], s.Doc)
		}
	}
	for _, s := range in.table.Switches {
		for _, c := range s.Values {
			if slices.Contains(c.Is, values[c.If]) {
				in.Rules[s.Constant] = c.Value
			}
		}
	}
}

// Allows reports whether a user's value can replace the one in Set. A higher bound leaves the events as they are.
func (in *Incident) Allows(constant, value string) bool {
	given, err := strconv.Atoi(value)
	needed, _ := strconv.Atoi(in.Set[constant])
	isHigherBound := in.IsBound(constant) && err == nil && given >= needed
	return isHigherBound || tlatext.Equal(value, in.Set[constant])
}

// IsBound reports whether a constant of Set only counts events. A design without those events need not have it.
func (in *Incident) IsBound(constant string) bool { return in.table.Bounds[constant] != nil }
