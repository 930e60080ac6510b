package mctest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/report/deadactions"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/conclude"
	"mc/model/transition/readonly"
	"mc/traces"
	"mc/traces/tell"
)

// Check searches the states of a model, and runs one subtest for each property that it checks. By
// default, those are the properties without OnRequest. Check judges the verdicts as mc check does.
// A subtest fails with the counterexample if its property is violated.
//
// A subtest also fails if mc could check the property only in part. For example, a property that
// the test names may stop applying in some states through model.Property.Waived. A vacuous property
// fails if the test names it, or if no other property was tested. To accept such a result, pass
// [Expect].
//
// After a complete search, the test logs the actions that were never enabled. The test fails if an
// action or a property modifies its input in one of its first 10,000 calls.
func Check[S comparable](t *testing.T, m *model.Model[S], given ...Option) {
	t.Helper()
	check(t, withFieldNames(transition.Of(m)), optionsOf(given))
}

func check(t *testing.T, m *transition.System, o *options) {
	t.Helper()
	c := &checking{m: m, o: o, dir: home(t), known: map[string]*traces.File{}}
	names := c.asked()
	for name := range o.expect {
		if !slices.Contains(names, name) && !isPostcondition(m, name) {
			t.Fatalf("mctest: an expectation names %q, which is not a property of the model", name)
		}
	}
	ctx := beforeDeadline(t)
	left := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return c.breaksAgain(t, name) })
	var result *explorer.Result[transition.State]
	if len(c.known) == 0 || len(left) > 0 && !o.failFast {
		result = c.search(ctx, t, left)
		c.judge(t, result, left)
	}
	for _, name := range names {
		subtest(t, name, func(t testing.TB) {
			switch f := c.known[name]; {
			case f != nil:
				c.fail(t, f, "the trace saved in "+saved(c.dir, name)+" still violates the property; the search was skipped")
			case result == nil:
				t.Skip("not checked: a saved trace still violates another property")
			default:
				c.report(t, name, result)
			}
		})
	}
	if result == nil {
		return
	}
	for _, p := range result.Properties {
		if p.Postcondition {
			subtest(t, p.Name, func(t testing.TB) { c.report(t, p.Name, result) })
		}
	}
	if len(c.known) == 0 && !c.failedFast(result) {
		subtest(t, "counts", func(t testing.TB) { golden(t, c.dir, result) })
	}
}

// search checks the named properties. An error ends the test.
func (c *checking) search(ctx context.Context, t *testing.T, names []string) *explorer.Result[transition.State] {
	t.Helper()
	o := c.o.explore
	o.Check, o.StopAtFirst = names, o.StopAtFirst || c.o.failFast
	o.SupersededBy = nil // Each property has a subtest, which needs its verdict.
	r, err := explorer.CheckSystem(ctx, readonly.Watch(c.m), o)
	if err != nil {
		t.Fatalf("mctest: %v", err)
	}
	if r.Cut.By(explorer.Interrupted) { // Neither -short nor an expected verdict excuses this limit.
		t.Errorf("mctest: %v", deadlineError(searchCounts(r)))
	}
	if c.m.Source != nil {
		c.omissions = c.sourceOmissions(ctx, r, o)
	}
	t.Logf("%d states, %d generated, depth %d in %v", r.States.Distinct, r.States.Generated, r.States.Depth, r.Elapsed)
	if r.Asymmetry != "" {
		warn(t, "the SYMMETRY has failed its audit, because "+r.Asymmetry)
	}
	inner := r.InnerActions
	if !testing.Verbose() {
		inner = deadactions.WithoutSwitchedOff(inner)
	}
	if dead := deadactions.Of(r.Actions, inner); dead != nil && deadactions.Finished(c.m, r) {
		warn(t, deadactions.Warning(deadactions.AnyState, strings.Join(dead, ", ")))
	}
	if undecided := r.InnerActions.Undecided; undecided != nil {
		warn(t, deadactions.UndecidedWarning(strings.Join(undecided, ", ")))
	}
	return r
}

// failedFast reports whether an unexpected violation ended the search.
func (c *checking) failedFast(r *explorer.Result[transition.State]) bool {
	return c.o.failFast && r.Verdict == model.Violated
}

// resultOf returns the result of a property. For a TLA+ PROPERTY, it is that of the worst part.
func (c *checking) resultOf(r *explorer.Result[transition.State], name string) (worst *explorer.PropertyResult[transition.State]) {
	for _, part := range c.m.Parts(name) {
		i := slices.IndexFunc(r.Properties, func(p explorer.PropertyResult[transition.State]) bool { return p.Name == part.Name })
		if p := &r.Properties[i]; worst == nil || p.Name == r.FirstViolated || conclude.PartReplaces(p.Verdict, worst.Verdict) {
			worst = p
		}
	}
	return worst
}

// checking is the check of one model.
type checking struct {
	m     *transition.System
	o     *options
	dir   string
	known map[string]*traces.File // traces of before that still break the property

	omissions judge.Omissions    // those of a TLA+ specification
	verdicts  map[string]verdict // of the search, by the name of the subtest
}

// asked are the properties to be checked: those that are named, or all that need not
// be asked for, and those of which something is expected.
func (c *checking) asked() []string {
	names := append([]string{}, c.o.explore.Check...)
	names = slices.DeleteFunc(names, func(name string) bool { return isPostcondition(c.m, name) && c.m.Parts(name) == nil })
	add := func(name string, onRequest bool) {
		_, expected := c.o.expect[name]
		if !slices.Contains(names, name) && (expected || c.o.explore.Check == nil && !onRequest) {
			names = append(names, name)
		}
	}
	for i := range c.m.Properties {
		add(c.m.WholeName(&c.m.Properties[i]), c.m.Properties[i].OnRequest)
	}
	add(model.DeadlockName, true)
	return names
}

// wrong fails with what was found.
func (c *checking) wrong(t testing.TB, r *explorer.Result[transition.State], p *explorer.PropertyResult[transition.State], given bool, want model.Verdict) {
	t.Helper()
	said := string(p.Verdict)
	f, err := c.trace(r, p)
	if f != nil {
		said += " after " + english.Count(len(f.Steps), "step")
	}
	if given {
		said += fmt.Sprintf(", expected %s", want)
	}
	switch {
	case err != nil:
		t.Errorf("%s: %s, and its trace cannot be recorded: %v", said, p.Witness, err)
		return
	case f == nil:
		t.Error(strings.TrimSuffix(said+": "+p.Witness, ": "))
		return
	}
	c.fail(t, f, said)
	if p.Verdict == model.Violated && c.m.Effects == nil { // Only a search can confirm a violation that depends on effects.
		save(t, c.dir, f.Property.Name, f)
	}
}

// trace is that of a property; nil if it has none.
func (c *checking) trace(r *explorer.Result[transition.State], p *explorer.PropertyResult[transition.State]) (*traces.File, error) {
	meta := traces.Meta{MC: "mctest", Constants: c.o.constantsOf(c.m), Symmetry: c.o.explore.Symmetry, Property: p.Name, Verdict: p.Verdict,
		Explored: &traces.Explored{Distinct: r.States.Distinct, Depth: r.States.Depth}}
	switch {
	case p.Path != nil:
		return traces.RecordSystem(c.m, p.Path, meta)
	case p.Run != nil:
		meta.Fairness, meta.Longer = p.Fairness, !p.Run.Shortest
		return traces.RecordLassoSystem(c.m, p.Run.Lasso, meta)
	}
	return nil, nil
}

// fail tells a trace, and leaves its page.
func (c *checking) fail(t testing.TB, f *traces.File, said string) {
	t.Helper()
	var story strings.Builder
	if err := tell.Text(&story, f, tell.Options{Width: 100, Unicode: true}); err != nil {
		fmt.Fprintf(&story, "(cannot print the trace: %v)", err)
	}
	t.Errorf("%s: %s\n\n%s", said, f.Property.Witness, story.String())
	leave(t, f)
}
