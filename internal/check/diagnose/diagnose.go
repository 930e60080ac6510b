// Package diagnose decides which change fixes a counterexample.
//
// [Judge] gives the verdict on one change, and [Candidates] is the one list of changes. Among those
// that stop the trace, [Diagnose] chooses by one rule, for every command and for the browser:
//
//  1. It tries what the question suggests: a rule that the user has changed, the next mode, or a cited ticket.
//  2. It sorts the others: protocol changes before settings, then fewer constants, then nearer to the cause.
//  3. It names the first that passes both the search with the same faults and the user's check of the property.
//     Failing that, it names the first that passes the former, or else one that acts on the cause and leaves another bug.
//  4. Only then does it try last resorts, such as whole versions.
//  5. It applies this rule to a remaining counterexample, and names that fix only if a search confirms it.
//
// All budgets count states, so the choice does not depend on the machine.
package diagnose

import (
	"context"
	"iter"

	"mc/internal/check/registry"
	"mc/internal/check/timing"
	"mc/internal/report"
	"mc/traces"
	"mc/traces/explanation"
)

// Counterexample is a trace with the model that produced it.
type Counterexample struct {
	Models registry.Models // needed only if the versions of Entry are separate models
	Entry  *registry.Entry
	Trace  *traces.File
	Warn   func(string) // receives the limit that has stopped the diagnosis; may be nil

	HasCheck bool // the bounds of Trace are those of a search, although no search has found it

	// NarrowsCycle reduces the fix of a cycle to the changes that it needs, although each part costs a complete search.
	NarrowsCycle bool

	// Ask runs the further searches of the user's check. Without it, that check has only the bounds of Trace.
	Ask Asker

	failed *report.Property // the result that has Trace; Explain sets it

	timings *timing.Schedule // see OfTimings

	states      int    // the budget; 0 selects the default
	checkStates uint64 // limits a run of the user's check that the choice of the fix has not needed
}

// A Question asks for the further searches of the user's check after a fix. Its own search has passed.
type Question struct {
	Failed    *report.Property // the result that has the counterexample
	Fixed     registry.Variant // the model of that counterexample, with the fix
	Parts     []string         // the properties that must hold
	States    uint64           // of the search that has passed
	MaySearch bool             // otherwise only a check without further searches is decided
}

// An Asker answers a question with a remaining counterexample, or with nil. The check passes only if it is decided.
type Asker func(context.Context, Question) (remaining *traces.File, isDecided bool)

// OpenEnded is the Asker of a check that keeps raising its bounds, which takes too long to repeat for a fix.
func OpenEnded(context.Context, Question) (*traces.File, bool) { return nil, false }

// Within returns c with a budget of states.
func (c Counterexample) Within(states int) Counterexample {
	c.states = states
	return c
}

// OfTimings returns c as a result of the search of every timing of a schedule, with the limit of that search.
// The trace may omit events, so only a search of the whole schedule can confirm a fix.
func (c Counterexample) OfTimings(schedule *timing.Schedule, states int) Counterexample {
	c.timings, c.states = schedule, states
	return c
}

// Fix is a candidate change of the model.
type Fix struct {
	Rules     Rules             // the change, as mc replay takes it
	Constants map[string]string // if not nil, all constants after the change; Rules then only names it

	Kind    Kind
	Tickets []string // the most specific one comes first
	Specs   []string // the scenarios that reproduce the bug

	// Preferred marks a change that the question suggests, such as the next mode or a cited ticket.
	Preferred bool
	// LastResort marks a broad change that hides many bugs. It counts only if no other candidate does.
	LastResort bool
	// Mitigation marks a measure that is meant to prevent a fault, and therefore may switch it off.
	// It also counts if the same faults still reach a different bug.
	Mitigation bool

	name, rule string // of a mode, or of the proposal that fixes the last mode
}

// competes reports whether f must beat other candidates. The remaining ones are tried in their order.
func (f Fix) competes() bool { return !f.Preferred && !f.Mitigation && !f.LastResort }

// isDesign reports whether f is a later mode or the proposal.
func (f Fix) isDesign() bool { return f.name != "" }

// Diagnosis is a change that stops a counterexample. Its judgement concerns the other runs with the same faults.
type Diagnosis struct {
	Fix
	Judgement
	Index         int     // of the fix among the candidates
	Prerequisites []Value // those of Changes on which the others rely
	Replay        *traces.Comparison
	Further       Rules // the confirmed fix of the counterexample that remains after the change

	model     *catalog
	test      *replayed
	needed    []Value // the changes of a version that stop the counterexample, if they are known
	unreduced Limit   // has stopped the search for a smaller change
}

// Changes returns the constants that the fix sets, including its prerequisites.
// It returns nil for a version that could not be reduced to them.
func (d *Diagnosis) Changes() []Value {
	if d.Rules.As != "" {
		return d.needed
	}
	return d.Rules.Set
}

// IsConfirmed reports whether a complete search has found no violation with the faults of the trace.
func (d *Diagnosis) IsConfirmed() bool { return d.Verdict == explanation.Fixed && d.limit == "" }

// IsTentative reports whether only the replay supports the fix, because a limit has stopped the search with the same faults.
func (d *Diagnosis) IsTentative() bool { return d.limit != "" && d.counterexample == nil }

// skipped returns the steps of a trace that a change makes impossible.
func skipped(c *traces.Comparison) (steps []int) {
	for _, p := range c.Pairs {
		if p.Kind == traces.NotTaken {
			steps = append(steps, p.Step)
		}
	}
	return steps
}

// Diagnose returns the smallest part of a candidate that stops a counterexample, or nil.
//
// All replays and searches share one budget. If it ends, or ctx does, Diagnose returns what it has established.
// It skips candidates under which the model cannot be built or run, and returns an error
// if the model does not reproduce the counterexample itself.
func Diagnose(ctx context.Context, c Counterexample, candidates iter.Seq[Fix]) (*Diagnosis, error) {
	t, err := newTester(ctx, c)
	if err != nil {
		return nil, nil
	}
	d, err := t.choose(candidates)
	if d != nil && d.counterexample == nil {
		t.repeatCheck(d, false)
	}
	if d != nil && !d.Mitigation && d.Further.Set == nil {
		d.Further = t.confirmedFix(d.counterexample)
	}
	t.warn(d)
	return d, err
}
