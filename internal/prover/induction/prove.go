package induction

// This file schedules the obligations and collects their results.

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"mc/internal/base/ahead"
	"mc/internal/prover/proof"
	"mc/internal/tla/analysis"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// Result is the result of Prove.
type Result = proof.Result[eval.State]

// Explain describes why a formula is false in a state, as in proof.Failure.
type Explain func(m *eval.Machine, name string, f *eval.Formula, s eval.State) (reason, location string)

// errAsymmetric ends an attempt that used symmetry, because the order of values may matter.
var errAsymmetric = errors.New("a doubt may be due to symmetry")

type prover struct {
	ctx     context.Context
	spec    *ir.Spec
	program *eval.Program
	options proof.Options
	explain Explain

	invariant          *ir.Expr // the conjunction of the lemmas
	lemmas, invariants []claim
	actions            []*ir.Expr                 // for each action, the next-state relation without the others
	code               map[*ir.Expr]*eval.Formula // of each claim
}

// Prove checks that the conjunction of the given state predicates is an inductive invariant of
// spec, and that it implies the invariants of spec. The formulas and the expressions in arbitrary
// are the resolved forms of options.Invariants and options.Any.
func Prove(spec *ir.Spec, program *eval.Program, inductive []ir.Formula, arbitrary []*ir.Expr, options proof.Options, explain Explain) (*Result, error) {
	p := &prover{ctx: options.Context, spec: spec, program: program, options: options, explain: explain,
		invariant: &ir.Expr{Op: ir.And, Level: ir.StateLevel, Span: inductive[0].Span}, lemmas: lemmasOf(inductive), code: map[*ir.Expr]*eval.Formula{}}
	if p.ctx == nil {
		p.ctx = context.Background()
	}
	for _, c := range p.lemmas {
		p.invariant.Args = append(p.invariant.Args, c.Expr)
	}
	for _, f := range spec.Invariants {
		p.invariants = append(p.invariants, newClaim(f.Name, f.Expr))
	}
	for i := range program.Actions() {
		p.actions = append(p.actions, onlyAction(program, program.Relation(), i))
	}
	if err := refuseEffects(p.formulas()); err != nil {
		return nil, err
	}
	for _, c := range slices.Concat(p.lemmas, p.invariants) {
		code, err := program.Formula(analysis.Computable(c.Expr))
		if err != nil {
			return nil, err
		}
		p.code[c.Expr] = code
	}
	constants, err := p.arbitraryConstants(arbitrary)
	if err != nil {
		return nil, err
	}
	var work *meter
	if options.WorkLimit > 0 {
		p.ctx, work = withMeter(p.ctx, options.WorkLimit)
		p.options.Workers = 1
		defer work.cancel(nil)
	}
	var result *Result
	if options.Stages == proof.OnlyUnbounded {
		result = p.withoutBoundedStage()
	} else if result = p.attempt(!options.NoSymmetry); result.Stopped == errAsymmetric {
		result = p.attempt(false)
	}
	if options.Stages != proof.OnlyBounded {
		p.dropBounds(result, constants)
	}
	if work != nil {
		result.Work = work.spent
	}
	return result, nil
}

// formulas returns the formulas that the obligations use.
func (p *prover) formulas() []*ir.Expr {
	formulas := []*ir.Expr{p.invariant, p.spec.Init.Expr, p.spec.Next.Expr}
	for _, c := range p.invariants {
		formulas = append(formulas, c.Expr)
	}
	return formulas
}

func (p *prover) attempt(symmetric bool) *Result {
	a := &attempt{prover: p, failures: map[cell]ranked{}, undecided: map[cell]bool{}, enabled: map[int]bool{}}
	r := &Result{}
	if err := catchStop(func() { a.problem = p.encode(symmetric) }); err != nil {
		r.Stopped = err
		a.summarize(r, false)
		return r
	}
	r.UsesMaxInt, r.UsesMaxLength, r.Gates = a.problem.usesMaxInt, a.problem.usesMaxLength, len(a.problem.gates)
	r.Symmetric = namesOf(a.problem.heap, a.problem.classes)
	// The first job may extend the circuit, and the others rely on its result.
	first := a.newJob(p.ctx, 0)
	hasCandidate := false
	r.Stopped = catchStop(func() {
		if hasCandidate = first.checkCandidate(); hasCandidate {
			r.Vacuous = !first.checkInitiation()
		}
	})
	started := r.Stopped == nil && hasCandidate
	if started {
		r.Stopped = cmp.Or(a.solveAll(), a.problem.checkSubscript())
	}
	if started && r.Stopped == nil && !r.Vacuous && len(a.failures) == 0 && (r.UsesMaxInt || r.UsesMaxLength) {
		r.Stopped = catchStop(func() { a.checkBounds(r) })
	}
	a.summarize(r, started)
	return r
}

// solveAll checks the implication and the steps in parallel. It returns the first reason why a job stopped.
func (a *attempt) solveAll() error {
	ctx, cancel := context.WithCancelCause(a.ctx)
	defer cancel(nil)
	errs := make([]error, 1+len(a.problem.steps))
	var next atomic.Int64
	var workers sync.WaitGroup
	for range ahead.ShareOf(ctx).Workers(max(1, min(a.options.Workers, len(errs)))) {
		workers.Go(func() {
			for i := int(next.Add(1)) - 1; i < len(errs); i = int(next.Add(1)) - 1 {
				errs[i] = a.newJob(ctx, 1+i).run(i - 1)
				if errs[i] == errAsymmetric {
					cancel(errAsymmetric)
				}
				a.reportProgress(len(errs))
			}
		})
	}
	workers.Wait()
	return cmp.Or(context.Cause(ctx), cmp.Or(errs...))
}

// A cell identifies an obligation in the result.
type cell struct {
	kind   proof.Obligation
	action int // for proof.Consecution
	claim  int // the index of a lemma or invariant, or noClaim
}

// noClaim stands for an error in the initial predicate or an action.
const noClaim = -1

// A ranked failure has the number of the job that found it. The result has the failure of
// the earliest job, so it does not depend on scheduling.
type ranked struct {
	proof.Failure[eval.State]
	job int
}

// An attempt holds what the jobs have found.
type attempt struct {
	*prover
	problem *problem

	// The evaluator has decided these states, because the initial predicate or a lemma has a doubt.
	initialStates, doubtedStates []eval.State

	mutex              sync.Mutex
	failures           map[cell]ranked
	undecided          map[cell]bool
	enabled            map[int]bool // by action
	initiated          bool         // the initiation has been checked
	done               int
	queries, evaluated atomic.Int64
}

func (a *attempt) locked(f func()) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	f()
}

func (a *attempt) reportProgress(total int) {
	a.locked(func() {
		a.done++
		if a.options.Progress != nil {
			a.options.Progress(a.done, total)
		}
	})
}

func formulaAt(name string, at source.Span) proof.Formula {
	return proof.Formula{Name: name, Position: proof.Position(at.Position())}
}

// summarize fills in the outcomes. Unless the jobs have started, only the initiation can hold.
func (a *attempt) summarize(r *Result, started bool) {
	outcome := func(c cell) proof.Outcome {
		if f, failed := a.failures[c]; failed {
			r.Failures = append(r.Failures, f.Failure)
			return proof.Fails
		}
		if a.undecided[c] || c.kind == proof.Initiation && !a.initiated || c.kind != proof.Initiation && !started {
			return proof.Undecided
		}
		return proof.Holds
	}
	outcome(cell{proof.Initiation, 0, noClaim})
	for i, c := range a.lemmas {
		r.Lemmas, r.Initially = append(r.Lemmas, formulaAt(c.Name, c.Span)), append(r.Initially, outcome(cell{proof.Initiation, 0, i}))
	}
	r.Vacuous = r.Vacuous && len(r.Failures) == 0
	for i, action := range a.program.Actions() {
		result := proof.Action{Formula: formulaAt(action.Name, action.Span)}
		result.Disabled = outcome(cell{proof.Consecution, i, noClaim}) == proof.Holds && !a.enabled[i]
		for k := range a.lemmas {
			result.Preserves = append(result.Preserves, outcome(cell{proof.Consecution, i, k}))
		}
		r.Actions = append(r.Actions, result)
	}
	for i, c := range a.invariants {
		r.Invariants = append(r.Invariants, proof.Invariant{Formula: formulaAt(c.Name, c.Span), Implied: outcome(cell{proof.Implication, 0, i})})
	}
	for i := range a.lemmas {
		outcome(cell{proof.Definedness, 0, i})
	}
	r.Queries, r.Evaluated = int(a.queries.Load()), int(a.evaluated.Load())
	if a.problem != nil {
		r.Instances = len(a.problem.steps)
	}
}
