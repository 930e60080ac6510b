package induction

// This file decides the obligations with the solver.

import (
	"context"
	"fmt"
	"slices"

	"mc/internal/prover/proof"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
)

// maxEvaluated limits the states that one question leaves to the evaluator.
const maxEvaluated = 2000

// A job decides some obligations with one solver.
type job struct {
	*attempt
	ctx     context.Context
	number  int
	query   *query
	machine *eval.Machine
	decided int    // the number of goals that checkGoals has finished
	initial bool   // the job examines initial states, so each failure is one of the initiation
	after   string // the job examines the invariants after a step of this action

	enumerators map[*ir.Expr]*eval.Formula
}

func (a *attempt) newJob(ctx context.Context, number int) *job {
	return &job{attempt: a, ctx: ctx, number: number, machine: newMachine(ctx, a.program), enumerators: map[*ir.Expr]*eval.Formula{}}
}

// assume starts a new solver, in which the hypothesis is true.
func (j *job) assume(hypothesis bit) {
	j.query = newQuery(j.ctx, &j.problem.circuit, j.options.Refuted != nil)
	j.query.require(hypothesis)
}

// possible reports whether all the bits can be true. Otherwise, later questions can rely on that.
func (j *job) possible(c cell, bits ...bit) bool {
	if slices.Contains(bits, no) {
		return false
	}
	j.queries.Add(1)
	if j.query.possible(bits...) {
		return true
	}
	if j.options.Refuted != nil {
		j.options.Refuted(j.describe(c), j.query.formulaWith(bits...))
	}
	clause := make([]bit, len(bits))
	for i, b := range bits {
		clause[i] = b.not()
	}
	j.query.require(clause...)
	return false
}

func (j *job) describe(c cell) string {
	subject := [...]string{proof.Initiation: "Init", proof.Implication: "implication", proof.Definedness: "definedness", proof.Consecution: ""}[c.kind]
	if c.kind == proof.Consecution {
		subject = j.program.Actions()[c.action].Name
	}
	if c.claim == noClaim {
		return subject
	}
	return subject + ": " + j.claim(c).Name
}

func (j *job) claim(c cell) claim {
	if c.kind == proof.Implication {
		return j.invariants[c.claim]
	}
	return j.lemmas[c.claim]
}

// hasFailed reports whether this job or an earlier one has found a failure for the cell.
func (j *job) hasFailed(c cell) (failed bool) {
	j.locked(func() {
		f, ok := j.failures[c]
		failed = ok && f.job <= j.number
	})
	return failed
}

// isProvisional reports whether the failure of the cell is an overflow that another failure should replace.
func (j *job) isProvisional(c cell) (provisional bool) {
	j.locked(func() { provisional = j.options.PastOverflows && j.failures[c].Overflow })
	return provisional
}

// stateOf returns the values of s in the last solution.
func (j *job) stateOf(s *state, holds func(bit) bool) eval.State {
	values := make(eval.State, len(s.variables))
	for i, x := range s.variables {
		values[i] = valueOf(j.machine.Heap(), x.term, holds)
	}
	return values
}

// resolve gives the evaluator each state in which all the bits can be true, until the cell has
// a failure. The evaluator reports whether it has decided every obligation of that state.
// The state is then excluded. The result is false if some such states remain.
func (j *job) resolve(c cell, o *obligation, s *state, evaluate func(eval.State) bool, bits ...bit) bool {
	for n := 0; j.possible(c, bits...); n++ {
		j.problem.refuseFree()
		if n == 0 {
			j.query.minimize(j.problem.inputs, bits...)
		}
		var other []bit // true in every other state
		decided := evaluate(j.stateOf(s, func(b bit) bool {
			holds := j.query.holds(b)
			other = append(other, b^bitOf(holds))
			return holds
		}))
		switch {
		case j.hasFailed(c):
			return false
		case !decided && c.kind != proof.Initiation && j.hasStepError():
			j.locked(func() { j.undecided[c] = true })
			return false
		case len(j.problem.classes) > 0:
			panic(stop{errAsymmetric})
		case !decided || n == maxEvaluated:
			panic(stop{j.problem.cause(j.query, o.notes)})
		}
		j.evaluated.Add(1)
		j.query.require(other...)
	}
	return true
}

// hasStepError reports whether the next-state relation is known to have an evaluation error.
func (j *job) hasStepError() (found bool) {
	j.locked(func() {
		for c := range j.failures {
			found = found || c.kind == proof.Consecution && c.claim == noClaim
		}
	})
	return found
}

// checkGoals decides the claims of an obligation. The example function confirms a solution in which a claim is false.
func (j *job) checkGoals(c cell, o *obligation, s *state, evaluate func(eval.State) bool, example func(cell)) {
	for i, g := range o.goals {
		c.claim = i
		reached := []bit{o.when, o.doubt.not()}
		for k := 0; k < len(g) && (!j.hasFailed(c) || j.isProvisional(c)); k++ {
			if !j.resolve(c, o, s, evaluate, append(reached, o.ready[i], g[k].doubt)...) && !j.isProvisional(c) {
				break
			}
			reached = append(reached, g[k].doubt.not())
			if example != nil && j.possible(c, append(reached, g[k].holds.not())...) {
				j.query.minimize(j.problem.inputs, append(reached, g[k].holds.not())...)
				example(c)
			}
			reached = append(reached, g[k].holds)
		}
		j.decided = i + 1
	}
}

// checkCandidate checks that the candidate state covers the inductive invariant, and that the
// invariant has a value in it. It returns false if an evaluation error prevents the first.
func (j *job) checkCandidate() bool {
	p := j.problem
	j.assume(yes)
	c := cell{proof.Definedness, 0, noClaim}
	if j.possible(c, p.generation.doubt) {
		j.query.minimize(p.inputs, p.generation.doubt)
		// After an unsupported construct, the state is arbitrary, and an error in it means nothing.
		if !slices.ContainsFunc(p.notes[:p.generation.notes], func(n note) bool { return n.construct != "" && j.query.holds(n.when) && j.query.holds(n.path) }) {
			if _, defined := j.satisfiesLemmas(j.stateOf(p.generation.state, j.query.holds)); !defined {
				return false
			}
		}
		if len(p.classes) > 0 {
			panic(stop{errAsymmetric})
		}
		panic(stop{p.cause(j.query, p.generation.notes)})
	}
	for _, v := range j.spec.Declared {
		if j.possible(c, p.generation.when, p.generation.variables[v.Index].when.not()) {
			panic(stop{unrestricted(v)})
		}
	}
	j.checkGoals(c, &p.definedness, p.definedness.state, func(s eval.State) bool {
		holds, _ := j.satisfiesLemmas(s)
		if !holds {
			return true
		}
		j.doubtedStates = append(j.doubtedStates, s)
		decided := j.examineInvariants(s)
		for action := range j.actions {
			decided = j.examineSteps(s, action) && decided
		}
		return decided
	}, nil)
	return true
}

// checkInitiation checks the lemmas in the initial states. It checks the invariants there too,
// because the implication does not cover an initial state beyond the bounds. It reports whether
// some initial state is within the bounds.
func (j *job) checkInitiation() bool {
	p, c := j.problem, cell{proof.Initiation, 0, noClaim}
	o := &p.initiation
	j.initial = true
	j.assume(yes)
	if j.possible(c, o.doubt) {
		j.query.minimize(p.inputs, o.doubt)
		states, complete := j.enumerate(c, j.spec.Init.Expr, o.cuts)
		switch {
		case j.hasFailed(c):
			return true
		case !complete && len(p.classes) > 0:
			panic(stop{errAsymmetric})
		case !complete:
			panic(stop{p.cause(j.query, o.notes)})
		}
		j.evaluated.Add(int64(len(states)))
		for _, s := range states {
			j.examineInitial(s)
		}
		j.initiated, j.initialStates = true, states
		return slices.ContainsFunc(states, func(s eval.State) bool {
			return j.query.possible(p.isCandidate(p.constantState(s)))
		})
	}
	exists := j.query.possible(o.when, p.isCandidate(o.state))
	example := func(c cell) {
		s := j.stateOf(o.state, j.query.holds)
		j.confirm(c, j.satisfies(j.spec.Init.Expr, o.cuts, s, nil), s)
	}
	j.checkGoals(c, o, o.state, j.examineInitial, example)
	j.checkGoals(cell{proof.Implication, 0, noClaim}, &p.initially, o.state, j.examineInitial, example)
	j.initiated = true
	return exists
}

// run checks the step with the given index, or the implication if the index is negative.
// It returns the reason why it stopped.
func (j *job) run(step int) error {
	p := j.problem
	before, o, c := p.definedness.state, &p.implication, cell{proof.Implication, 0, noClaim}
	if step >= 0 {
		o, c = &p.steps[step], cell{proof.Consecution, p.steps[step].action, noClaim}
	}
	err := catchStop(func() {
		if o.when == no && o.doubt == no {
			return
		}
		j.assume(p.hypothesis)
		if step < 0 {
			j.checkGoals(c, o, before, func(s eval.State) bool { return j.examineInvariants(s) }, func(c cell) {
				s := j.stateOf(before, j.query.holds)
				holds, _ := j.satisfiesLemmas(s)
				j.confirm(c, holds, s)
			})
			return
		}
		evaluate := func(s eval.State) bool { return j.examineSteps(s, c.action) }
		j.resolve(c, o, before, evaluate, o.doubt)
		j.checkEnabled(o)
		j.checkGoals(c, o, before, evaluate, func(c cell) { j.confirmStep(c, o) })
	})
	if err != nil {
		j.locked(func() {
			j.undecided[c] = true
			for c.claim = j.decided; c.claim < len(o.goals); c.claim++ {
				j.undecided[c] = true
			}
		})
	}
	return err
}

// checkEnabled records whether the instance has any step.
func (j *job) checkEnabled(o *obligation) {
	var enabled bool
	j.locked(func() { enabled = j.enabled[o.action] })
	if !enabled && j.query.possible(o.when, o.doubt.not()) {
		j.locked(func() { j.enabled[o.action] = true })
	}
}

// confirmStep records the failure of a claim after the step of o in the last solution.
func (j *job) confirmStep(c cell, o *obligation) {
	s, t := j.stateOf(j.problem.definedness.state, j.query.holds), j.stateOf(o.state, j.query.holds)
	holds, _ := j.satisfiesLemmas(s)
	j.confirm(c, holds && j.satisfies(j.actions[o.action], j.problem.stepCuts[o.action], s, t), s, t)
}

// confirm records the failure of a claim in the last of the states. The premise tells whether
// the evaluator has confirmed the rest of the example.
func (j *job) confirm(c cell, premise bool, states ...eval.State) {
	if !premise || j.examine(c, true, states...) || !j.hasFailed(c) {
		text := ""
		for _, s := range states {
			text += " " + j.machine.Heap().Brief(j.machine.Heap().Tuple(s...))
		}
		panic(stop{fmt.Errorf("internal error: the evaluator does not confirm the failure of %s for%s", j.describe(c), text)})
	}
}
