package explorer

// This file limits the further searches under a VIEW. A variable that a view omits often has no bound.

import (
	"cmp"
	"path/filepath"
	"slices"

	"mc/model/transition"
)

// ViewLimit warns that the VIEW of a TLA+ specification may hide a counterexample to a property, or
// a trace to a goal.
//
// A VIEW makes a search ignore some variables when it compares states. If a property may depend on
// an ignored variable, mc runs a second search that adds the variable to the view. A ViewLimit
// means that this second search was not exhaustive. Either it stopped at a limit, or a constraint
// of the specification excluded some of its states.
type ViewLimit struct {
	// View is the name of the VIEW in the configuration.
	View string
	// Variables lists the variables that the second search added to the view.
	Variables []string
	// IsAdded is true if the property that reads those variables comes from the command line or a
	// spec, and not from the configuration. The author of the view may not have considered it.
	// IsAdded is false if the cause is a constraint.
	IsAdded bool

	// Cause names the limit that stopped the second search, such as "max-states 10000". It is "a
	// bound of the specification" if a constraint excluded states.
	Cause string
	// IsRaisable is true if that search stopped at its limit on states or on memory. A higher
	// Options.MaxStates raises its limit on states only if IsAdded is also true.
	IsRaisable bool
	// IsGoal is true if the property is a reachability goal.
	IsGoal bool

	// IsOnlyBound is true if this limit is the only reason why the verdict is "holds within bounds"
	// instead of "holds".
	IsOnlyBound bool
}

// The least limits on states. A larger first search raises them; see withLimits.
const (
	configuredViewStates = 10_000
	addedViewStates      = 1_000_000
	probeStates          = 20_000
	probeDepth           = 14
)

// An omitted history can grow with each step, so that few states fill the memory. A further search
// may therefore use only this much memory beside the values of the earlier ones.
const viewBytes, viewBytesPerState = 64 << 20, 2 << 10

// withLimits returns the options of the search under a view.
func (v *viewSearches) withLimits(view transition.View, opt Options) Options {
	if view.IsAdded {
		opt.MaxStates = cmp.Or(opt.MaxStates, max(addedViewStates, 2*v.firstStates))
	} else {
		// The properties pass at this limit, so a lower one of the user's would hide a violation.
		opt.MaxStates = v.configuredLimit()
	}
	if view.IsProbe {
		counts := v.result.States
		opt.MaxDepth = max(probeDepth, 2*counts.Depth)
		if view.IsAdded {
			opt.MaxStates = max(probeStates, 2*counts.Distinct)
		}
	}
	if opt.Dir == "" {
		own := uint64(v.m.SideData.Bytes()) + viewBytes + min(opt.MaxStates, 1<<40)*viewBytesPerState
		if given := cmp.Or(opt.Memory, defaultMemory(opt.root).Bytes, NoLimit); own < given {
			opt.Memory = own
		}
	}
	return opt
}

// configuredLimit returns the limit on states of the next search for the properties of the configuration.
// Once a limit has stopped a search, no later one can make them hold, so it only looks for a short trace.
func (v *viewSearches) configuredLimit() uint64 {
	isBounded := func(p PropertyResult[transition.State]) bool { return p.ViewLimit != nil && !p.ViewLimit.IsAdded }
	switch {
	case len(v.result.Cut.Reasons) > 0:
		return max(configuredViewStates, v.firstStates/4) / 8
	case slices.ContainsFunc(v.result.Properties, isBounded):
		return configuredViewStates
	}
	return max(configuredViewStates, v.firstStates/4)
}

// A viewStop says what has stopped a further search. The zero value means that its own limits have not.
type viewStop struct {
	cause      string
	isRaisable bool // a higher limit on states lets the search continue
}

// removeViewLimits removes the limits that concern only a further search. The result is
// zero if any other limit has stopped it, which leaves the whole check incomplete.
func removeViewLimits(cut *Cut, ownsMemory bool) (stop viewStop) {
	if len(cut.Reasons) > 0 {
		stop = viewStop{cut.Reasons[0].String(), cut.Reasons[0].Kind != MaxDepth}
	}
	if cut.By(Memory) {
		stop.cause = "the size of its states"
	}
	cut.Reasons = slices.DeleteFunc(cut.Reasons, func(why Reason) bool { return !endsCheck(why) || why.Kind == Memory && ownsMemory })
	if len(cut.Reasons) > 0 {
		return viewStop{}
	}
	return stop
}

// systemOfTasks returns the model that the tasks of a sharded run search. They use the configured
// view, whose search is known to end. The runs of earlier releases have used the Key of m.
func systemOfTasks(m *transition.System, opt Options, dir string) *transition.System {
	if !m.HasExtendedView() {
		return m
	}
	if saved, err := readSummary(opt.diskOrOS(), dir); err == nil && !saved.ConfiguredView {
		return m
	}
	return m.WithView()
}

// shardDir returns the directory of the sharded run that has produced the result file.
func (o Options) shardDir() string { return filepath.Dir(o.Result) }
