package mctest

// This file applies every enabled action wherever the implementation has been.

import (
	"cmp"
	"fmt"
	"slices"

	"mc/internal/base/english"
	"mc/internal/testgen"
	"mc/model"
	"mc/model/transition"
)

// maxAttempts limits the tries to bring an implementation with random outcomes back to a state.
const maxAttempts = 1000

// situation is what a test knows about the state of the implementation. If read leaves several states
// possible, the actual one can depend on the last step, so that step is part of the situation.
type situation struct {
	states        string // the numbers of the possible classes
	before, label string // the previous states and the action; empty if only one class is possible
}

// goal is a situation that the implementation has reached, and in which every action must be applied.
type goal struct {
	situation
	classes []int
	at      []*position
	route   test // the shortest test that reached these positions
	applied map[string]bool
	refused bool // the disabled actions were tried
}

// edge is a step between two classes.
type edge struct {
	from, to int
	label    string
}

// record notes a correct step. The step counts only for the situation in which it started.
func (d *driver) record(from, to []*position, done test) {
	var before, label string
	if from != nil {
		label = done.labels[len(done.labels)-1]
		d.applied[d.model.ActionName(to[0].Action)] = true
		if d.current != nil {
			d.current.applied[label], before = true, d.current.states
		}
	}
	classes := d.classesOf(to)
	if slices.Max(classes) == outside {
		d.current = nil
		return
	}
	s := situation{states: fmt.Sprint(classes)}
	if len(classes) > 1 {
		s.before, s.label = before, label
	}
	if d.current != nil && from != nil && len(d.current.classes) == 1 && len(classes) == 1 {
		d.taken[edge{d.current.classes[0], classes[0], label}] = true
	}
	g := d.goals[s]
	if g == nil {
		g = &goal{situation: s, classes: classes, at: to, route: done, applied: map[string]bool{}}
		d.goals[s], d.pending = g, append(d.pending, g)
		if len(classes) > 1 {
			d.uncertain++
		}
	} else if len(done.labels) < len(g.route.labels) && slices.EqualFunc(g.at, to, samePlace) {
		g.route = done
	}
	d.current = g
}

func samePlace(a, b *position) bool { return a.modelState == b.modelState && a.within == b.within }

// outside is the class number of a position that is not in the graph.
const outside = -1

// classesOf returns the distinct numbers of the classes of some positions, in order.
func (d *driver) classesOf(positions []*position) (numbers []int) {
	for _, p := range positions {
		number := outside
		if p.within && d.graph != nil {
			class, found, err := d.graph.Class(p.state)
			abortOn(err)
			if _, known := d.classes[class]; found && !known {
				d.classes[class] = len(d.classes)
			}
			if found {
				number = d.classes[class]
			}
		}
		numbers = append(numbers, number)
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// goalIn returns the goal in which p is the only possible state, or nil.
func (d *driver) goalIn(p *position) *goal {
	return d.goals[situation{states: fmt.Sprint(d.classesOf([]*position{p}))}]
}

// meetGoals applies the actions that the goals lack. The error says why one was not applied.
func (d *driver) meetGoals() (_ *failure, incomplete error) {
	limit := max(d.options.explore.MaxStates, testgen.DefaultMaxStates)
	for i := 0; i < len(d.pending); i++ {
		if uint64(d.uncertain) > limit {
			return nil, fmt.Errorf("the tests are incomplete: read leaves several states possible after more than %d different steps; "+
				"compare more variables, raise MaxStates with mctest.With, or use mctest.Walks", limit)
		}
		g := d.pending[i]
		var labels []string
		for _, p := range g.at {
			labels = append(labels, d.enabledIn(p)...)
		}
		for _, label := range labels {
			if g.applied[label] || d.successors(g.at, label) == nil {
				continue
			}
			failed, err := d.applyIn(g, label, incomplete == nil)
			if failed != nil {
				return failed, nil
			}
			incomplete = cmp.Or(incomplete, err)
		}
	}
	return nil, cmp.Or(incomplete, d.blocked())
}

func (d *driver) enabledIn(p *position) (labels []string) {
	if !p.within {
		return nil
	}
	d.expand(p.modelState)
	return p.labels
}

// applyIn brings the implementation to a goal and applies an action. Unless retry is set, it tries once.
func (d *driver) applyIn(g *goal, label string, retry bool) (*failure, error) {
	for attempt := 0; !g.applied[label]; attempt++ {
		if attempt == maxAttempts || attempt > 0 && !retry {
			return nil, fmt.Errorf("%s was not tested after %s, because the implementation did not repeat its outcomes; seed its random choices in the step init", label, d.summary(g.route))
		}
		d.tests++
		if _, failed := d.run(test{g.route.start, append(slices.Clip(g.route.labels), label)}); failed != nil {
			return failed, nil
		}
	}
	return nil, nil
}

// blocked reports an action that only some states of a goal allow, unless other tests applied it in those states.
func (d *driver) blocked() error {
	for _, g := range d.pending {
		for _, p := range g.at {
			own := d.goalIn(p)
			for _, label := range d.enabledIn(p) {
				if !g.applied[label] && (own == nil || !own.applied[label]) {
					return fmt.Errorf("%s was not tested after %s, because the result of read does not show whether it is enabled; compare more variables", label, d.summary(g.route))
				}
			}
		}
	}
	return nil
}

// unidentified returns a sentence about the states that the implementation may have reached, or "" if there are none.
func (d *driver) unidentified() string {
	count := len(d.classes) - (len(d.goals) - d.uncertain)
	if count == 0 {
		return ""
	}
	return fmt.Sprintf("The result of read does not show whether the implementation reached %s, so the tests can miss a fault there; compare more variables.",
		english.Count(count, "more state"))
}

// untaken returns a sentence about the transitions that no test is known to have taken, or "" if there are none.
func (d *driver) untaken() string {
	var count int
	var first string
	d.graph.Edges(func(from transition.State, a model.Action, to transition.State) {
		source, left := d.classes[from]
		target, reached := d.classes[to]
		if !left || !reached || !d.taken[edge{source, target, d.label(a)}] {
			count, first = count+1, cmp.Or(first, d.label(a))
		}
	})
	if count == 0 {
		return ""
	}
	return fmt.Sprintf("The implementation was never seen to take %d of the model's %s, such as an outcome of %.200s. "+
		"To require an outcome, give it an action or an argument of its own.", count, english.Count(d.graph.Transitions(), "transition"), first)
}
