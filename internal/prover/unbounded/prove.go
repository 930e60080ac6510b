package unbounded

// This file lists the obligations.

import (
	"context"
	"slices"
	"strings"

	"mc/internal/prover/logic"
	"mc/internal/prover/proof"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
)

// maxTranslationWork is in the units of logic.Builder.Spend.
const maxTranslationWork = 200_000_000

const maxAssumptionText = 200

// Problem is an inductive invariant to prove.
type Problem struct {
	Spec               *ir.Spec
	Program            *eval.Program
	Lemmas, Invariants []ir.Formula
	Arbitrary          []Constant
	// Assumptions restrict the arbitrary constants. The proof ignores one that it cannot translate.
	Assumptions []*ir.Expr
	// Symmetric has the classes of model values that the lemmas, the assumptions and the
	// next-state relation do not distinguish.
	Symmetric [][]string
	// MaybeDisabled tells for each action whether the proof should try to show that it has no step.
	MaybeDisabled []bool

	Options proof.Options
}

// Constant is a constant whose configured value the proof ignores.
type Constant struct {
	Def *ir.Def
	// Elements has the model values of a set. It is nil for an integer.
	Elements []string
	// Bases has the indexes of other constants, if the value is made of their elements. At Depth
	// 0, the constant is an element of their union. At 1 it is a subset, and at 2 a set of subsets.
	Bases []int
	Depth int
}

// Result is the result of Prove.
type Result struct {
	proof.Unbounded
	Untyped  []*ir.Variable // the variables that the lemmas do not restrict, and that no formula reads
	Disabled []bool         // for each action, whether it is proved to have no step
	// HasInitialState is set if the proof found a solution of the initial predicate.
	HasInitialState bool
}

type prover struct {
	*translator
	Problem
	schedule
	result Result

	assumed *term
	before  candidate
	lemmas  []*term // in the state before a step
}

// Prove checks that the lemmas hold initially, that each step preserves them, and that they imply the invariants.
func Prove(ctx context.Context, problem Problem) Result {
	p := &prover{translator: newTranslator(logic.NewBuilder(ctx, maxTranslationWork), problem.Spec), Problem: problem, schedule: schedule{remaining: maxProofWork}}
	p.result.Stopped = p.try(func() {
		p.declareConstants()
		p.checkCandidate()
		p.checkInitiation()
		p.checkSteps()
		p.retry()
	})
	for _, q := range p.postponed { // The proof stopped before their retry.
		p.record(q)
	}
	if ctx.Err() != nil {
		p.result.Stopped = context.Cause(ctx)
	}
	return p.result
}

func (p *prover) declareConstants() {
	heap := p.Program.Table().NewHeap()
	for _, name := range p.Spec.ModelValues {
		if !heap.IsUntypedModel(heap.Model(name)) {
			p.refused[name] = "which has a type"
		}
	}
	for i, c := range p.Arbitrary {
		v, described := p.arbitrary(i)
		p.result.Arbitrary = append(p.result.Arbitrary, described)
		p.globals[c.Def] = &scope{Data: binding{value: v}}
		for _, name := range c.Elements {
			p.refused[name] = "because " + c.Def.Name + " is arbitrary; make each constant that contains " + name + " arbitrary too"
		}
	}
	p.assumed = p.True
	for _, x := range p.Assumptions {
		var holds, defined *term
		if p.try(func() { holds, defined = p.claim(x, nil) }) == nil && holds != p.True && p.answer(p.assumed, p.assumed, defined, maxLaterWork).Proved {
			p.assumed = p.And(p.assumed, holds)
			p.result.Assumptions = append(p.result.Assumptions, x.Span.Summary(maxAssumptionText))
			ir.Walk(x, p.noteFixed)
		}
	}
}

// noteFixed records x if it is a constant that keeps its configured value. It reports whether the parts of x matter.
func (p *prover) noteFixed(x *ir.Expr) bool {
	if x.Op != ir.Call || x.Def.Local {
		return true
	}
	if slices.ContainsFunc(p.Arbitrary, func(c Constant) bool { return c.Def == x.Def }) {
		return false
	}
	isConfigured := slices.ContainsFunc(p.Spec.Constants, func(c ir.Constant) bool { return c.Name == x.Def.Name && c.Text != c.Name })
	if isConfigured && !Uses(x, p.Arbitrary) && !slices.Contains(p.result.Fixed, x.Def.Name) {
		p.result.Fixed = append(p.result.Fixed, x.Def.Name)
	}
	return true
}

// Uses reports whether an expression depends on one of the constants.
func Uses(x *ir.Expr, constants []Constant) (uses bool) {
	ir.Walk(x, func(x *ir.Expr) bool {
		uses = uses || slices.ContainsFunc(constants, func(c Constant) bool { return c.Def == x.Def })
		return !uses
	})
	return uses
}

// arbitrary returns a value that can be each one for which a constant stands.
func (p *prover) arbitrary(index int) (*value, proof.Arbitrary) {
	domainOf := func(index int) *set { return p.domain(logic.Handle + 1 + logic.Sort(index)) }
	c := p.Arbitrary[index]
	described := proof.Arbitrary{Name: c.Def.Name, IsSet: c.Elements != nil}
	if c.Elements != nil {
		return p.setValue(domainOf(index)), described
	}
	if c.Bases == nil {
		return p.scalar(p.Apply(c.Def.Name, logic.Int)), described
	}
	base, names := p.listed(), []string(nil)
	for _, i := range c.Bases {
		base, names = p.union(base, domainOf(i)), append(names, p.Arbitrary[i].Def.Name)
	}
	if described.In = strings.Join(names, ` \cup `); len(names) > 1 && c.Depth > 0 {
		described.In = "(" + described.In + ")"
	}
	described.In = strings.Repeat("SUBSET ", c.Depth) + described.In
	switch from := (supply{name: c.Def.Name, finite: true}); c.Depth {
	case 0:
		return p.pick(base, from).value, described
	case 1:
		return p.setValue(quietly(p.translator, func() *set { return p.pickSubset(base, from) })), described
	}
	return p.setValue(p.pickFamily(c.Def.Name, base)), described
}

func (p *prover) emptyState() *state { return &state{make([]*value, len(p.Spec.Variables))} }

// claim returns whether a predicate holds in a state, and whether it has a value there.
func (p *prover) claim(x *ir.Expr, s *state) (holds, defined *term) {
	doubt := p.capture(func() { holds = p.test(x, inState(s)) })
	return holds, p.Not(doubt)
}

// hypothesis says that the candidate state satisfies the first n lemmas.
func (p *prover) hypothesis(n int) *term {
	return p.And(p.assumed, p.before.when, p.And(p.lemmas[:min(n, len(p.lemmas))]...))
}

// checkCandidate checks that each lemma has a value if the earlier ones hold, and that the lemmas imply the invariants.
func (p *prover) checkCandidate() {
	var err error
	if p.before, err = p.candidate(p.Lemmas, p.emptyState()); err != nil {
		logic.Stop(err)
	}
	for _, v := range p.Spec.Declared {
		if p.before.variables[v.Index] == p.untyped {
			p.result.Untyped = append(p.result.Untyped, v)
		}
	}
	for i, lemma := range p.Lemmas {
		holds, defined := p.claim(lemma.Expr, p.before.state)
		p.ask(proof.Cell{Obligation: proof.Definedness, Formula: lemma.Name}, p.hypothesis(i), p.hypothesis(i), defined)
		p.lemmas = append(p.lemmas, holds)
	}
	p.EndBackground()
	all := p.hypothesis(len(p.lemmas))
	for _, invariant := range p.Invariants {
		p.ask(proof.Cell{Obligation: proof.Implication, Formula: invariant.Name}, all, all, p.And(p.claim(invariant.Expr, p.before.state)))
	}
}

func (p *prover) checkInitiation() {
	var outcomes []outcome
	doubt := p.capture(func() { outcomes = actor{translator: p.translator}.conjunct(p.Spec.Init.Expr, nil)(p.emptyState()) })
	p.checkOutcomes(proof.Cell{Obligation: proof.Initiation}, func(int) *term { return p.assumed }, outcomes, doubt)
	exists := p.And(p.assumed, p.Or(logic.Map(outcomes, func(o outcome) *term { return o.when })...))
	p.result.HasInitialState = p.answer(exists, exists, p.False, maxLaterWork).Disproved
}

func (p *prover) checkSteps() {
	actions := p.Program.Actions()
	p.result.Disabled = slices.Clone(p.MaybeDisabled)
	r := splitter{actor{p.translator, p.before.state}, p.Program, func(action int, outcomes []outcome, doubt *term) {
		if p.Options.Progress != nil {
			p.Options.Progress(action, len(actions))
		}
		p.checkOutcomes(proof.Cell{Obligation: proof.Consecution, Action: actions[action].Name}, p.hypothesis, outcomes, doubt)
		for _, o := range outcomes {
			if p.result.Disabled[action] && len(p.result.Open) == 0 {
				step := p.And(p.hypothesis(len(p.lemmas)), o.when)
				p.result.Disabled[action] = p.answer(step, step, p.False, max(maxLaterWork, p.Options.MaxWork)).Proved
			}
		}
	}}
	r.split(p.Program.Relation(), nil, prefix{outcome: outcome{p.True, p.emptyState()}, doubt: p.False, instances: 1, unused: p.Symmetric})
}

// checkOutcomes checks that a formula has no error, and that each of its states has finite sets and satisfies the lemmas.
func (p *prover) checkOutcomes(c proof.Cell, hypothesis func(lemmas int) *term, outcomes []outcome, doubt *term) {
	all := hypothesis(len(p.Lemmas))
	p.ask(c, all, all, p.Not(doubt))
	for _, o := range outcomes {
		premise := p.And(all, o.when)
		if !o.isComplete() {
			p.ask(c, premise, premise, p.False)
			continue
		}
		p.ask(c, premise, premise, quietly(p.translator, func() *term { return p.And(logic.Map(o.variables, p.hasFiniteSets)...) }))
		established := p.True
		for i, lemma := range p.Lemmas {
			// The later lemmas have a value in each state that satisfies the earlier ones; see checkCandidate.
			var holds, defined *term
			p.withQuiet(i >= p.before.typedBy, func() { holds, defined = p.claim(lemma.Expr, o.state) })
			// A lemma usually rests on those that come before it.
			focus := p.And(hypothesis(i+2), o.when, established)
			if p.ask(proof.Cell{Obligation: c.Obligation, Action: c.Action, Formula: lemma.Name}, premise, focus, p.And(holds, defined)) {
				established = p.And(established, holds)
			}
		}
	}
}
