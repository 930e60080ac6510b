package mctest

// This file chooses the tests for an implementation, and reports the result.

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/core"
	"mc/internal/itfvalue"
	"mc/internal/testgen"
	"mc/internal/wording"
	"mc/model"
	"mc/traces"
)

// maxAttempts limits the tries to bring an implementation with random outcomes back to a state.
const maxAttempts = 1000

// driver tests one implementation.
type driver struct {
	follower
	t       *testing.T
	options *options
	graph   *testgen.Graph // nil for random walks
	tests   int

	goals   map[core.State]*goal // by class
	pending []*goal              // those in which an action may be untested
	applied map[string]bool      // the names of actions
}

// goal is a state that the implementation has reached, and in which every action must be applied.
type goal struct {
	*modelState
	route   test // the shortest test that reached the state, preferring one that identifies it
	certain bool // route ended in this state alone
	applied map[string]bool
}

func newDriver(t *testing.T, o *options) *driver {
	return &driver{t: t, options: o, goals: map[core.State]*goal{}, applied: map[string]bool{}}
}

func drive(t *testing.T, sys *core.System, impl implementation, o *options) {
	t.Helper()
	d := newDriver(t, o)
	failed, err := d.search(sys, impl)
	switch {
	case failed != nil:
		t.Error(d.describe(failed))
	case err != nil:
		t.Fatalf("mctest: %v", err)
	case d.graph == nil:
		t.Logf("%s with %s passed", wording.Count(d.tests, "random walk"), wording.Count(d.steps, "step"))
	case d.graph.Stopped != nil:
		t.Skipf("-short: only the tests of the first %s ran", wording.Count(d.graph.Explored, "state"))
	default:
		t.Logf("%s with %s passed; the implementation reached %d of %s, and took every enabled action in each",
			wording.Count(d.tests, "test"), wording.Count(d.steps, "step"), len(d.goals), wording.Count(d.graph.States, "state"))
	}
	if note := d.untested(); failed == nil && note != "" {
		t.Log(note)
	}
}

// untested names the actions of the model that no test applied.
func (d *driver) untested() string { return d.model.Untaken(d.applied) }

// search returns the shortest failure that it finds. The error says why the tests are incomplete.
func (d *driver) search(sys *core.System, impl implementation) (failed *failure, err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case abort:
			err = p.err
		default:
			panic(p)
		}
	}()
	m, err := testgen.NewModel(sys)
	abortOn(err)
	if len(d.options.expect) > 0 {
		return nil, errors.New("a test of an implementation checks no properties; pass Expect to a check of the model instead")
	}
	if m.Rule(itfvalue.Init) >= 0 {
		return nil, fmt.Errorf("the model has an action named %s, which apply cannot tell from the start of a test; rename the action", itfvalue.Init)
	}
	d.follower = follower{model: m, impl: impl, states: map[core.State]*modelState{}, labels: map[model.Action]string{}, named: map[string]model.Args{}, passed: d.record}
	runBehavior := func(path *testgen.Behavior) bool {
		d.tests++
		_, failed = d.run(d.testOf(&path.Path))
		return failed == nil
	}
	if walks := d.options.walks; walks != nil {
		abortOn(walks.Run(d.t.Context(), m, runBehavior))
	} else {
		limits := testgen.Limits{MaxStates: int(min(cmp.Or(d.options.explore.MaxStates, testgen.DefaultMaxStates), math.MaxInt32)), Memory: explorer.DefaultMemory().Bytes}
		d.graph, err = testgen.Explore(d.t.Context(), m, limits)
		abortOn(err)
		if d.graph.Cover(d.t.Context(), testgen.DefaultDepth).Visit(runBehavior); failed == nil {
			failed, err = d.complete()
		}
	}
	if failed != nil {
		return d.shorten(failed), nil
	}
	if err == nil && d.steps == 0 {
		err = errors.New("no test takes a step, so nothing was tested")
	}
	return nil, err
}

// record notes a correct step. A step from one of several positions does not count for a goal
// that another test identifies, because the implementation may have been in a different state.
func (d *driver) record(from, to []*position, done test) {
	for _, p := range from {
		if g := d.goalOf(p, false); g != nil && (len(from) == 1 || !g.certain) {
			g.applied[done.labels[len(done.labels)-1]] = true
		}
		d.applied[d.model.ActionName(to[0].Action)] = true
	}
	for _, p := range to {
		g, certain := d.goalOf(p, true), len(to) == 1
		if g == nil || g.modelState != p.modelState {
			continue
		}
		if certain && !g.certain && !g.route.start.IsZero() {
			clear(g.applied)
			d.pending = append(d.pending, g)
		}
		if g.route.start.IsZero() || certain && !g.certain || certain == g.certain && len(done.labels) < len(g.route.labels) {
			g.route, g.certain = done, certain
		}
	}
}

// goalOf returns nil for a position outside the graph.
func (d *driver) goalOf(p *position, create bool) *goal {
	if !p.within || d.graph == nil {
		return nil
	}
	class, found, err := d.graph.Class(p.state)
	abortOn(err)
	if found && create && d.goals[class] == nil {
		d.goals[class] = &goal{modelState: p.modelState, applied: map[string]bool{}}
		d.pending = append(d.pending, d.goals[class])
	}
	return d.goals[class]
}

// complete applies the actions that the tests missed because the implementation chose other outcomes.
func (d *driver) complete() (*failure, error) {
	if stopped := d.graph.Stopped; errors.Is(stopped, testgen.ErrMaxStates) && testing.Short() {
		return nil, nil
	} else if stopped != nil {
		return nil, fmt.Errorf("the tests are incomplete: %w after %s; use smaller constants, raise MaxStates with mctest.With, or use mctest.Walks",
			stopped, wording.Count(d.graph.Explored, "state"))
	}
	var incomplete error
	for i := 0; i < len(d.pending); i++ {
		g := d.pending[i]
		d.expand(g.modelState)
		for _, label := range g.labels {
			failed, err := d.applyIn(g, label, incomplete == nil)
			if failed != nil {
				return failed, nil
			}
			incomplete = cmp.Or(incomplete, err)
		}
	}
	for _, a := range d.graph.Actions() {
		if name := d.model.ActionName(a); incomplete == nil && !d.applied[name] {
			incomplete = fmt.Errorf("the action %s was never tested, because the implementation never chose an outcome that enables it; "+
				"make that choice an argument of an action, or remove %[1]s from the model", name)
		}
	}
	return nil, incomplete
}

// applyIn brings the implementation to a goal and applies an action. Unless retry is set, it tries once.
func (d *driver) applyIn(g *goal, label string, retry bool) (*failure, error) {
	for attempt := 0; !g.applied[label]; attempt++ {
		if attempt == maxAttempts || attempt > 0 && !retry {
			return nil, fmt.Errorf("%s was not tested after %s, because the implementation did not repeat its outcomes; seed its random choices in the step init", label, d.summary(g.route))
		}
		d.tests++
		last, failed := d.run(test{g.route.start, append(slices.Clip(g.route.labels), label)})
		if failed != nil {
			return failed, nil
		}
		if !g.applied[label] && !g.certain && len(last) > 1 && slices.ContainsFunc(last, func(p *position) bool { return p.modelState == g.modelState }) {
			return nil, fmt.Errorf("%s was not tested after %s, because the result of read does not show whether it is enabled; compare more variables", label, d.summary(g.route))
		}
	}
	return nil, nil
}

func (d *driver) summary(t test) string {
	return strings.Join(append([]string{itfvalue.Init}, t.labels...), ", ")
}

// describe saves a failure and returns its report.
func (d *driver) describe(f *failure) string {
	var text strings.Builder
	var initial []string
	for _, v := range d.variables(f.start) {
		initial = append(initial, v.Name+" = "+v.Value)
	}
	fmt.Fprintf(&text, "the implementation does not follow %s after %s:\n%4d  init: %.500s\n", d.model.Name, wording.Count(len(f.labels), "step"), 0, strings.Join(initial, ", "))
	for i, label := range f.labels {
		fmt.Fprintf(&text, "%4d  %s\n", i+1, label)
	}
	text.WriteString(strings.ReplaceAll(f.problem, "\u00a0", " ")) // go-cmp varies its spaces at random.
	file := saved(home(d.t), "behavior")
	about := traces.Spec{Name: d.t.Name(), Title: "The implementation does not follow the last step of this behavior"}
	trace, err := traces.RecordSystem(d.model.System, f.path, traces.Meta{MC: "mctest", Spec: about, Constants: d.options.constants, Verdict: model.Violated})
	if err == nil {
		leave(d.t, trace)
		if trace.Source != nil { // Its paths are relative to the test's directory.
			trace.Source.Dir = path.Clean(strings.Repeat("../", strings.Count(filepath.ToSlash(file), "/")))
		}
		err = put(file, trace, "json")
	}
	if err != nil {
		return fmt.Sprintf("%scannot save the behavior: %v", &text, err)
	}
	return fmt.Sprintf("%sto see the model's states, run: mc replay %s", &text, file)
}
