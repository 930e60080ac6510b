package faircycle

// This file tries the levels of reduction in turn.

import (
	"context"
	"fmt"
	"slices"
	"time"

	"mc/explorer"
	"mc/model"
	"mc/model/transition"
)

type (
	searchResult   = explorer.Result[transition.State]
	propertyResult = explorer.PropertyResult[transition.State]
)

// Result has the counts of the last search that a verdict rests on.
type Result struct {
	*explorer.Result[transition.State]
	IsCoarse bool // that search has merged some actions into others
}

// Check decides liveness properties as explorer.CheckSystem does, but with the reductions that the model declares.
// A property goes on to the next level after a spurious counterexample or a failed audit, and the last level
// is the ordinary search. The context's [transition.ReductionFindings] receive the failed audits, and name each
// property with a suspected violation that a limit has kept the next level from settling.
func Check(ctx context.Context, m *transition.System, o explorer.Options) (Result, error) {
	doubts := transition.ReductionFindingsOf(ctx)
	c := &check{m: m, o: o, doubts: doubts, began: time.Now(), decided: map[string]propertyResult{}}
	properties := propertiesOf(m, o)
	if properties == nil {
		r, err := explorer.CheckSystem(ctx, m, o)
		return Result{Result: r}, err
	}
	levels := append(levelsOf(m, properties, o), ordinaryLevel)
	c.all, c.open, c.savedLevel = properties, properties, savedLevel(levels, properties, o)
	for _, l := range levels {
		if len(c.open) == 0 || c.isRefuted(l) {
			continue
		}
		if err := c.searchLevel(ctx, l); err != nil {
			return Result{}, err
		}
	}
	return c.result(), nil
}

// A check holds what the levels have established so far.
type check struct {
	m      *transition.System
	o      explorer.Options
	doubts *transition.ReductionFindings
	began  time.Time

	stoppedBy *explorer.Reason // the limit that has stopped a search in the current call of conclude

	all, open []*property
	decided   map[string]propertyResult
	suspected []string

	last       Result
	savedLevel string // that of the run to resume, until its search has begun
}

// propertiesOf returns the selected properties, or nil if the request needs the ordinary search.
func propertiesOf(m *transition.System, o explorer.Options) (properties []*property) {
	selected, err := m.Select(o.Check) // The ordinary search reports the error.
	countsEveryState := o.Coverage || o.Result != ""
	changesCycles := m.Within != nil || m.ActionConstraint != nil || m.Forgets != nil || m.Key != nil
	if err != nil || m.Cycles() == nil || countsEveryState || changesCycles {
		return nil
	}
	for _, p := range selected {
		properties = append(properties, newProperty(m, p, o.Fairness))
	}
	if slices.Contains(properties, nil) {
		return nil
	}
	return properties
}

// Class returns a text that is equal for properties with the same reductions. Searching them together takes no more states than searching one.
func Class(m *transition.System, property, fairness string) string {
	o := explorer.Options{Check: []string{property}, Fairness: fairness}
	properties := propertiesOf(m, o)
	if properties == nil {
		return ordinaryLevel.name
	}
	first, reading := levelsOf(m, properties, o)[0], properties[0].reading
	var kept transition.Details
	if a := first.abstraction(); a != nil {
		kept = a.Kept
	}
	return fmt.Sprint(first.name, kept, first.isSymmetric, reading.NamesValue, reading.Constants)
}

// isRefuted reports whether a level rests on an assumption that has failed its audit.
func (c *check) isRefuted(l level) bool {
	switch a := l.abstraction(); {
	case l.outer == nil:
		return false
	case c.doubts.Cycles != nil:
		return true
	case a.IsCoarse():
		return c.doubts.Coarse != nil
	default:
		return a != nil && c.doubts.Abstract != nil
	}
}

// savedLevel names the level whose search the run directory holds. It returns "" if the check resumes no run.
func savedLevel(levels []level, properties []*property, o explorer.Options) string {
	if !o.Resume {
		return ""
	}
	if saved, err := explorer.ReadRun(o.Dir); err == nil {
		for _, l := range levels {
			if slices.ContainsFunc(properties, func(p *property) bool { return l.isSavedAs(p, saved.Properties()) }) {
				return l.name
			}
		}
	}
	return levels[0].name // Its search resumes a run that has only begun, and reports any other problem.
}

// optionsFor returns the options of the search of a level. The levels before a saved one run again in memory.
func (c *check) optionsFor(l level) explorer.Options {
	o := c.o
	o.Timeout, o.Resume = c.timeLeft(), l.name == c.savedLevel
	if o.Resume {
		c.savedLevel = ""
	} else if c.savedLevel != "" {
		o.Dir, o.Checkpoint, o.Note = "", 0, ""
	}
	return o
}

// timeLeft returns the rest of the timeout. Zero means no limit.
func (c *check) timeLeft() time.Duration {
	if c.o.Timeout <= 0 {
		return 0
	}
	return max(time.Nanosecond, c.o.Timeout-time.Since(c.began).Truncate(time.Millisecond))
}

// result combines the verdicts of all levels.
func (c *check) result() Result {
	r := c.last
	r.Properties, r.FirstViolated = nil, ""
	var verdicts []model.Verdict
	for _, p := range c.all {
		result := c.decided[p.Name]
		r.Properties, verdicts = append(r.Properties, result), append(verdicts, result.Verdict)
		if result.Verdict == model.Inconclusive && slices.Contains(c.suspected, p.Name) {
			c.doubts.Suspected = append(c.doubts.Suspected, p.Name)
		}
		if why := result.StoppedBy; why != nil && !r.Cut.By(why.Kind) {
			r.Cut.Reasons = append(r.Cut.Reasons, *why)
		}
	}
	r.Verdict = model.OverallVerdict(verdicts, r.Exhaustive)
	for i, reason := range r.Cut.Reasons {
		if reason.Kind == explorer.Timeout {
			r.Cut.Reasons[i].Limit = uint64(c.o.Timeout) // The levels have used it up together.
		}
	}
	r.Elapsed = max(r.Elapsed, time.Since(c.began)) // A resumed search includes earlier time.
	return r
}
