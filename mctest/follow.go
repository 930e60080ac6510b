package mctest

// This file runs one test, and follows the implementation in the model.
//
// An action can have several outcomes, and read need not tell them apart. A run therefore keeps every
// state of the model that agrees with all results of read so far. It applies an action only if all
// these states enable it, so a correct implementation never fails.

import (
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"

	"mc/internal/core"
	"mc/internal/itfvalue"
	"mc/internal/testgen"
	"mc/model"
)

// test is an initial state and the labels of some actions, such as "Put(k1, 2)".
type test struct {
	start  core.State
	labels []string
}

// modelState is what the driver knows about a state of the model.
type modelState struct {
	state    core.State
	view     any                  // the result that read must give
	labels   []string             // the actions that have an outcome within the constraints
	outcomes map[string][]outcome // by label; nil until the state is expanded
}

type outcome struct {
	core.Transition
	within bool
}

// position is a state of the model that a run may be in, with the path that explains the run.
type position struct {
	*modelState
	outcome
	before *position // nil in an initial state
}

func (p *position) path() *core.Path {
	path := &core.Path{}
	for ; p.before != nil; p = p.before {
		path.Steps = append(path.Steps, p.Transition)
	}
	slices.Reverse(path.Steps)
	path.Start = p.state
	return path
}

// failure is a test whose last step the implementation gets wrong.
type failure struct {
	test
	path    *core.Path // a behavior that agrees with the implementation until its last step
	problem string
}

// follower runs tests.
type follower struct {
	model  *testgen.Model
	impl   implementation
	states map[core.State]*modelState
	labels map[model.Action]string
	named  map[string]string // the action and the named arguments that each label stands for

	// passed, if set, receives the positions after each correct step, and the test up to that step.
	passed func(from, to []*position, done test)
	steps  int
}

// label returns the same text for two actions only if apply cannot tell them apart.
func (f *follower) label(a model.Action) string {
	label, known := f.labels[a]
	if known {
		return label
	}
	// A text omits the names of the arguments, and Param.Show may give several values one name.
	var arguments []string
	for i, argument := range f.model.Arguments(a) {
		if f.model.Source == nil {
			argument.Value = fmt.Sprint(a.Args[i])
		}
		arguments = append(arguments, argument.Name+" = "+argument.Value)
	}
	label = f.model.Text(a)
	whole := f.model.ActionName(a) + "(" + strings.Join(arguments, ", ") + ")"
	if other, taken := f.named[label]; taken && other != whole {
		label = whole
	}
	f.named[label] = whole
	f.labels[a] = label
	return label
}

func (f *follower) testOf(path *core.Path) test {
	t := test{start: path.Start}
	for _, step := range path.Steps {
		t.labels = append(t.labels, f.label(step.Action))
	}
	return t
}

func (f *follower) variables(s core.State) []model.Field {
	variables, err := f.model.Variables(s)
	abortOn(err)
	return variables
}

func (f *follower) lookUp(s core.State) *modelState {
	if known := f.states[s]; known != nil {
		return known
	}
	m := &modelState{state: s}
	if f.impl.whole != nil {
		m.view = f.impl.whole(s)
	} else {
		view, err := decodeState(f.variables(s), f.impl.view)
		abortOn(err)
		m.view = view
	}
	f.states[s] = m
	return m
}

func (f *follower) expand(m *modelState) {
	if m.outcomes != nil {
		return
	}
	m.outcomes = map[string][]outcome{}
	abortOn(f.model.Successors(m.state, func(step core.Transition, within bool) {
		label := f.label(step.Action)
		if within && !m.enables(label) {
			m.labels = append(m.labels, label)
		}
		m.outcomes[label] = append(m.outcomes[label], outcome{step, within})
	}))
}

func (m *modelState) enables(label string) bool {
	return slices.ContainsFunc(m.outcomes[label], func(o outcome) bool { return o.within })
}

// run runs a test until it fails, or until the next action may be disabled or the implementation may have
// left the constraints. It returns the last positions.
func (f *follower) run(t test) ([]*position, *failure) {
	var from []*position
	next := []*position{{modelState: f.lookUp(t.start), outcome: outcome{within: true}}}
	step := Step{Action: itfvalue.Init, arguments: f.variables(t.start)}
	for i := 0; ; i++ {
		done := test{t.start, t.labels[:i:i]}
		to, nearest, problem := f.take(step, next)
		if problem != "" {
			return nil, &failure{done, nearest.path(), problem}
		}
		if f.passed != nil {
			f.passed(from, to, done)
		}
		if i == len(t.labels) {
			return to, nil
		}
		if from, next = to, f.successors(to, t.labels[i]); next == nil {
			return to, nil
		}
		step = f.stepOf(next[0].Action)
	}
}

func (f *follower) stepOf(a model.Action) Step {
	step := Step{Action: f.model.ActionName(a), arguments: f.model.Arguments(a)}
	if f.model.Source == nil {
		step.bytes = a.Args[:]
	}
	return step
}

// successors returns the outcomes of an action, or nil if one of the positions does not allow it.
func (f *follower) successors(from []*position, label string) (next []*position) {
	seen := map[core.State]*position{}
	for _, p := range from {
		if !p.within {
			return nil
		}
		if f.expand(p.modelState); len(p.outcomes[label]) == 0 {
			return nil
		}
		for _, o := range p.outcomes[label] {
			if same := seen[o.After]; same == nil {
				seen[o.After] = &position{f.lookUp(o.After), o, p}
				next = append(next, seen[o.After])
			} else if o.within {
				same.outcome, same.before = o, p
			}
		}
	}
	return next
}

// take applies a step and returns the allowed positions that agree with the result. If there
// are none, it returns the most similar one and describes the problem.
func (f *follower) take(step Step, allowed []*position) (agree []*position, nearest *position, problem string) {
	got, problem := f.call(step)
	if problem != "" {
		return nil, allowed[0], problem
	}
	for _, p := range allowed {
		if cmp.Equal(p.view, got, comparison) {
			agree = append(agree, p)
		}
	}
	if len(agree) > 0 {
		return agree, nil, ""
	}
	var diff string
	for _, p := range allowed {
		if d := cmp.Diff(p.view, got, comparison); nearest == nil || len(d) < len(diff) {
			nearest, diff = p, d
		}
	}
	if len(allowed) > 1 {
		return nil, nearest, fmt.Sprintf("the state is none of the %d that the model allows; the nearest is (-model +implementation):\n%s", len(allowed), diff)
	}
	return nil, nearest, "the state differs (-model +implementation):\n" + diff
}

func (f *follower) call(step Step) (got any, problem string) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case abort:
			panic(p)
		default:
			problem = fmt.Sprintf("the implementation panicked: %v\n%s", p, debug.Stack())
		}
	}()
	if step.Action != itfvalue.Init {
		f.steps++
	}
	if err := f.impl.apply(step); err != nil {
		return nil, fmt.Sprintf("apply returned an error: %v\n", err)
	}
	return f.impl.read(), ""
}
