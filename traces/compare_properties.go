package traces

// This file examines the second run of a comparison beyond the property of the trace.

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"mc/model"
	"mc/model/transition"
	"mc/model/view"
	"mc/model/view/stateview"
)

// Violation is an element of [Comparison.Others]: a property that the second run of a comparison
// violates, other than the trace's own property.
type Violation struct {
	Property string `json:"property"`           // the property's name
	Witness  string `json:"witness"`            // describes the violation and names its step
	Expected bool   `json:"expected,omitempty"` // the trace's spec expects this violation
}

// replayedRun keeps the states of one side of a comparison.
type replayedRun struct {
	m       *executor
	visits  []visit           // in the order of the steps, with every outcome that the replay tried
	dropped bool              // a limit kept some outcomes out of visits
	end     *attempt          // the last state of the run that the comparison shows
	cycle   *transition.Lasso // nil unless the trace has a cycle that this run closes
}

// visit is a state that a run reaches in a step of the trace.
type visit struct {
	*attempt
	traceStep int
}

// runOf returns the run of a path that takes the steps of the trace.
func runOf(m *executor, path *transition.Path) *replayedRun {
	r := &replayedRun{m: m}
	for i, step := range append([]transition.Transition{{After: path.Start}}, path.Steps...) {
		r.end = &attempt{parent: r.end, step: step}
		r.visits = append(r.visits, visit{r.end, i})
	}
	return r
}

// violation returns the witness of the first violation of a property, or "". The attempt is nil
// if the cycle violates the property.
func (r *replayedRun) violation(name string, loop *Loop) (at *attempt, witness string, err error) {
	for _, p := range r.m.Parts(name) {
		switch {
		case p.Kind.IsGoal():
		case !p.Kind.Temporal():
			for _, v := range r.visits {
				if r.m.overBudget() {
					return nil, "", r.m.err
				}
				if violated, why, _ := explained(r.m, p, v.observed(r.m)); violated {
					where := whichState(v.traceStep)
					if !slices.ContainsFunc(r.end.history(), func(a *attempt) bool { return a.step.After == v.step.After }) {
						where += " with another outcome"
					}
					return v.attempt, where + ", " + why.Text, nil
				}
			}
		case r.cycle != nil:
			if got, err := assess(r.m, p, loop, r.cycle); err != nil {
				return nil, "", err
			} else if got.Broken {
				return nil, "in the cycle, " + got.Why, nil
			}
		}
	}
	return nil, "", nil
}

// CheckProperties evaluates further properties on the second run, and lists the violated ones in
// c.Others. Use it to find out whether a fix causes another violation.
//
// It evaluates the named properties and those in [Spec.Checked]. For a Go model, nil names selects
// the safety properties that both models check by default and that the first run satisfies. Goals
// are ignored, and so are liveness properties if the run has no cycle.
//
// CheckProperties sets c.Caveat if a property cannot be evaluated. It also does so if a listed
// property is missing from the second model, or stops applying in some state of the run.
func (c *Comparison) CheckProperties(names []string) error {
	first, second := c.runs[0], c.runs[1]
	if second == nil {
		return errNoRuns
	}
	listed := slices.Concat(names, c.File.Spec.Checked)
	if names == nil && first != nil {
		for _, p := range first.m.Properties {
			if other, known := second.m.Property(p.Name); p.OnRequest || p.Kind.Temporal() || known && other.OnRequest {
				continue
			}
			if witness, err := first.check(p.Name, nil); err == nil && witness == "" {
				names = append(names, p.Name)
			}
		}
	}
	c.Others = nil
	done := map[string]bool{c.File.Property.Name: true}
	for _, name := range slices.Concat(names, c.File.Spec.Checked) {
		parts, configured := second.m.Parts(name), slices.Contains(listed, name)
		if parts == nil && configured && !done[name] {
			c.Caveat = cmp.Or(c.Caveat, fmt.Sprintf("the check had the property %s, and that %s does not", name, second.m.noun()))
		}
		// After a skipped step, a TLA+ run may stop anywhere, and stays inconclusive. A search can confirm that of a Go model.
		if parts == nil || done[second.m.WholeName(parts[0])] || name == model.DeadlockName && c.Inconclusive() && second.m.Source != nil {
			continue
		}
		done[second.m.WholeName(parts[0])] = true
		switch witness, err := second.check(name, c.File.Loop); {
		case second.m.err != nil:
			return second.m.err
		case err != nil:
			cause, _, _ := strings.Cut(err.Error(), "\n")
			c.Caveat = cmp.Or(c.Caveat, fmt.Sprintf("%s cannot be evaluated: %s", name, cause))
		case witness != "":
			c.Others = append(c.Others, Violation{name, c.File.Labelled(witness), slices.Contains(c.File.Spec.Expected, name)})
		case second.dropped:
			c.Caveat = cmp.Or(c.Caveat, fmt.Sprintf("it evaluated %s in only %d of the possible steps", name, len(second.visits)))
		case configured && !c.Broken[1]:
			reason, err := second.waiver(name)
			if err != nil {
				return err
			} else if reason != "" {
				c.Caveat = cmp.Or(c.Caveat, name+" is waived "+reason)
			}
		}
	}
	return nil
}

// waiver returns why a safety property does not apply in some state of the run, or "".
func (r *replayedRun) waiver(name string) (string, error) {
	return execute(r.m, func() (string, error) {
		for _, p := range r.m.Parts(name) {
			if p.Waived == nil || p.Kind.IsGoal() || p.Kind.Temporal() {
				continue
			}
			for _, v := range r.visits {
				if reason := r.m.guard.Waived(p, v.step.After.Ptr()); reason != "" {
					return reason, nil
				}
			}
		}
		return "", nil
	})
}

var errNoRuns = errors.New("the comparison does not come from a replay")

// check is violation with the panics of the model turned into errors.
func (r *replayedRun) check(name string, loop *Loop) (string, error) {
	return execute(r.m, func() (string, error) {
		_, witness, err := r.violation(name, loop)
		return witness, err
	})
}

// Counterexample returns the second run as a trace of the second model. That trace ends where the
// run violates the property of c.File. The result is nil if the run does not violate that property.
func (c *Comparison) Counterexample() (*File, error) {
	r, f := c.runs[1], c.File
	if r == nil {
		return nil, errNoRuns
	}
	var at *attempt
	var witness string
	err := r.m.run(func() (err error) { at, witness, err = r.violation(f.Property.Name, f.Loop); return err })
	if err != nil || witness == "" {
		return nil, err
	}
	meta := Meta{MC: f.MC, Spec: f.Spec, Constants: f.Constants, Without: f.Without, Property: f.Property.Name, Verdict: f.Verdict}
	meta.Spec.Hash, meta.Spec.Flags = "", nil // The spec has not produced the second run.
	if c.Constants != nil {
		meta.Spec, meta.Constants = Spec{Checked: f.Spec.Checked, Expected: f.Spec.Expected}, c.Constants
	}
	if at == nil {
		meta.Fairness = f.Loop.Fairness
		return RecordLassoSystem(r.m.System, r.cycle, meta)
	}
	return RecordSystem(r.m.System, &at.lasso(0).Path, meta)
}

// Unreached says why the second run never gets into the situation in which the first run violates
// the property, such as "the steps never satisfy the premise of the property". It returns "" if no
// such reason is known.
func (c *Comparison) Unreached() string {
	var ledger stateview.Ledger
	for _, p := range c.Pairs {
		ledger.Add(p.Frame.View)
	}
	for _, l := range c.File.Analysis().Losses {
		for _, name := range l.Names {
			if !slices.ContainsFunc(ledger.Commits, func(x *stateview.Commit) bool { return x.Cell.Text == name }) {
				return "the steps never commit record " + view.Name(name)
			}
		}
	}
	if c.premiseUnmet {
		return "the steps never satisfy the premise of the property"
	}
	return ""
}

// FollowSystem takes the actions of f on a model that has changed since f was recorded. Unlike
// [ReplaySystem], it continues if the states differ. Unlike [Compare], it does not need the old
// model, because the first run of the comparison consists of the recorded states.
func FollowSystem(sys *transition.System, f *File) (*Comparison, error) {
	return compareWithRecording(f, sys, [2]string{"the recorded model", "the current model"})
}
