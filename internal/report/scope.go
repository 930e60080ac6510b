package report

// This file lists what a result has checked, and what it has not.

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/model"
	"mc/traces/explanation/page"
)

// isLabeled reports whether the subject is a mode or a release, whose bounds the labels describe.
func (t *writer) isLabeled() bool { return t.labels.Checked != nil }

// fillHeader adds to a page what was checked.
func (t *writer) fillHeader(p *page.Page) {
	o, changes := t.Outcome, field("Changed", t.labels.Changes...)
	if t.isLabeled() && !t.style.Verbose {
		p.Checked, p.Faults, p.Scope = t.labels.Checked, t.labels.Faults, append(changes, t.labels.Scope...)
		return
	}
	if t.Subject.Changed == "" || o.Verdict == model.Violated { // A title may be wrong for other inputs.
		p.Title = []string{t.Subject.Title}
	}
	p.Scope = append([]string{t.Subject.taken()}, changes...)
	constants := o.Model + Under(o.words(), o.Constants)
	switch {
	case o.Module != nil:
		p.Checked = []string{"module " + o.Module.Path, DescribeConfig(o.Module.Config)}
		p.Scope = append(p.Scope, t.moduleScope()...)
		return
	case t.style.Verbose:
		p.Scope = slices.Concat(p.Scope, []string{t.Subject.Setup, "Model " + constants}, t.boundsInFull())
		return
	case t.brief():
		p.Checked = []string{t.Subject.Setup}
	default:
		p.Checked = []string{"model " + constants}
	}
	switch {
	case o.Script != nil:
		p.Checked = append(p.Checked, "one trace")
	case o.Timing != nil: // The scope lists the events.
	case t.brief():
		workload, faults := o.nonzeroBounds()
		p.Checked, p.Faults = append(p.Checked, workload...), faults
		if slices.ContainsFunc(o.Properties, func(p Property) bool { return p.Wider != nil }) {
			p.Faults = append(p.Faults, "and then wider bounds")
		}
	default:
		p.Scope = append(p.Scope, field("Bounds", o.briefBounds())...)
	}
}

// DescribeConfig names the configuration of a module. Without a separate file, the path is that of a module.
func DescribeConfig(config string) string {
	switch {
	case strings.EqualFold(path.Ext(config), ".tla"):
		return "no configuration file"
	case builtin.Is(config): // It lies beside the module.
		return "configuration " + path.Base(config)
	}
	return "configuration " + config
}

// boundsInFull returns the paragraphs that say how often each bound has blocked a step.
func (t *writer) boundsInFull() (lines []string) {
	if t.Subject.Setup != "" {
		lines = []string{program.Hint("To look up a constant, run mc explain NAME.")}
	}
	return append(lines, field("Bounds", strings.ReplaceAll(t.Outcome.bounds(), "; ", "\n        "))...)
}

// nonzeroBounds describes every bound that allows an event.
func (o *Outcome) nonzeroBounds() (workload, faults []string) {
	vocab := o.words()
	for _, b := range o.Budgets {
		switch text := vocab.ShortCount(b.Constant, b.Limit); {
		case b.Limit == 0:
		case slices.Contains(vocab.Workload, b.Constant):
			workload = append(workload, text)
		default:
			faults = append(faults, text)
		}
	}
	return workload, faults
}

// notChecked lists what the result does not cover.
func (t *writer) notChecked() (facts []string) {
	o := t.Outcome
	if len(o.Cut.Reasons) > 0 && o.bounded() && !o.Exhaustive { // A limit may have stopped only a later phase.
		facts = append(facts, "the states that the search did not reach")
	}
	if t.WideningStopped && t.WiderBounds != nil {
		facts = append(facts, "most combinations of the wider bounds")
	}
	if o.Script != nil && o.Verdict != model.Violated && !t.style.Verbose {
		facts = append(facts, "other timings of these events")
	}
	if o.Timing != nil && o.Verdict != model.Violated {
		facts = append(facts, "other events", "other orders of these events")
		if o.Timing.Incident != nil {
			facts = append(facts, "the same events on other brokers", "the steps after the recovery")
		}
	}
	if t.listsEvents() {
		facts = append(facts, t.eventsLeftOut(len(facts) == 0)...)
	}
	if len(t.Beyond) > 0 && !t.style.Verbose {
		facts = append(facts, english.Count(len(t.Beyond), "known violation")+" with other bounds or settings")
	}
	if t.style.Verbose {
		return append(facts, t.uncheckedNames()...)
	}
	return append(t.briefUncheckedNames(), facts...)
}

// uncheckedNames returns the properties that the run leaves out. It omits the deadlock if a flag has turned that check off.
func (r *Report) uncheckedNames() (names []string) {
	if m := r.Outcome.Module; m != nil {
		names = slices.DeleteFunc(slices.Clone(m.Skipped), func(name string) bool { return r.Subject.NoDeadlock && name == model.DeadlockName })
	}
	return append(names, r.Subject.Unchecked...)
}

// briefUncheckedNames counts the many properties of a Go model. The user has listed those of a configuration, so they keep their names.
func (r *Report) briefUncheckedNames() []string {
	if r.Outcome.Module != nil {
		return r.uncheckedNames()
	}
	return FewProperties(r.uncheckedNames())
}

// FewProperties returns the names of some properties, or only their number if the list is long.
func FewProperties(names []string) []string {
	const most = 10
	if len(names) <= most {
		return names
	}
	return []string{fmt.Sprintf("%d other properties", len(names))}
}

// listsEvents reports whether the events that the model lacks can matter to the result.
func (t *writer) listsEvents() bool {
	isBoundedSearch := t.Outcome.bounded() && t.Outcome.Script == nil
	return !t.brief() || isBoundedSearch && !t.byCause()
}

// eventsLeftOut names the events whose bounds are 0. A brief result counts all but the first,
// and names a second one if the line has room for it.
func (t *writer) eventsLeftOut(hasRoom bool) []string {
	events, named := t.Outcome.leftOut(t.WiderBounds...), 1
	if hasRoom && len(t.Beyond) == 0 {
		named = 2
	}
	if !t.brief() || len(events) <= named+1 {
		return events
	}
	return append(events[:named], english.Count(len(events)-named, "other event"))
}

// omissions names the disabled actions, and the known violations that a brief result only counts.
func (t *writer) omissions() (lines []string) {
	if t.listsEvents() {
		lines = field("Disabled actions", t.Subject.Without...)
	}
	if t.style.Verbose {
		lines = append(lines, t.beyond()...)
	}
	return lines
}
