// Package property translates the temporal formulas of a TLA+ model for the search engine.
//
// As in TLC, a PROPERTY is split at its conjunctions, universal quantifiers and
// definitions. A conjunct is an initial predicate, an invariant []P, an action property
// [][A]_v, or else a liveness formula. The subformulas of a liveness formula that are
// not temporal become its atoms.
//
// The functions of this package panic with an error, which the exported methods recover.
package property

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model/temporal"
)

// maxSubformulas limits the temporal subformulas of a model, with its quantifiers expanded.
const maxSubformulas = 100_000

// Parts are the conjuncts of a property, by kind.
type Parts struct {
	Initial, Invariants, Actions []*eval.Formula
	Liveness                     []Conjunct
}

// Conjunct is a liveness formula or a fairness condition.
type Conjunct struct {
	Formula *temporal.Formula
	Span    source.Span // for a fairness condition, that of the action
	Bound   []eval.Named
}

// Translator translates the formulas of one model, and numbers their atoms.
type Translator struct {
	// States and Steps hold the code of the atoms.
	States, Steps []*eval.Formula

	program *eval.Program
	machine *eval.Machine
	size    int
}

// NewTranslator returns a Translator that evaluates constants with m.
func NewTranslator(p *eval.Program, m *eval.Machine) *Translator {
	return &Translator{program: p, machine: m}
}

// failure is the value with which translation panics.
type failure struct{ err error }

func catch(err *error) {
	switch r := recover().(type) {
	case nil:
	case failure:
		*err = r.err
	default:
		panic(r)
	}
}

func must[T any](result T, err error) T {
	if err != nil {
		panic(failure{err})
	}
	return result
}

func refuse(t term, construct, remedy string) failure {
	return failure{source.Errorf(source.Unsupported, t.Span, "%s is not supported", construct).WithRemedy("%s", remedy)}
}

// Property splits a PROPERTY.
func (tr *Translator) Property(e *ir.Expr) (parts Parts, err error) {
	defer catch(&err)
	tr.split(term{Expr: e}, func(t term) {
		level := t.level()
		if level < ir.TemporalLevel {
			if t.Level == ir.ActionLevel {
				panic(failure{source.Errorf(source.Configuration, t.Span, "a PROPERTY cannot be an action").
					WithRemedy("write [][A]_vars to require that every step satisfies the action A")})
			}
			parts.Initial = append(parts.Initial, tr.compile(t))
		} else if t.Op != ir.Always || t.arg(0).level() == ir.TemporalLevel {
			parts.Liveness = append(parts.Liveness, tr.conjunct(t))
		} else if tr.isAction(t.arg(0), ir.BoxAction) {
			parts.Actions = append(parts.Actions, must(tr.program.StepTest(t.arg(0).closed(), t.in.bindings()...)))
		} else {
			parts.Invariants = append(parts.Invariants, tr.compile(t.arg(0)))
		}
	})
	return parts, nil
}

// Fairness splits a temporal conjunct of the specification.
func (tr *Translator) Fairness(e *ir.Expr) (conjuncts []Conjunct, err error) {
	defer catch(&err)
	tr.split(term{Expr: e}, func(t term) { conjuncts = append(conjuncts, tr.conjunct(t)) })
	return conjuncts, nil
}

// split passes each conjunct of t to visit.
func (tr *Translator) split(t term, visit func(term)) {
	if tr.count(t); t.level() < ir.TemporalLevel {
		if endsRecursion := t.Op == ir.Bool && t.Int == 1 && t.in.recursion() > 0; !endsRecursion {
			visit(t)
		}
		return
	}
	switch t = tr.expanded(t); t.Op {
	case ir.And:
		for i := range t.Args {
			tr.split(t.arg(i), visit)
		}
	case ir.Forall:
		tr.instances(t, func(body term) { tr.split(body, visit) })
	case ir.If:
		tr.splitIf(t, visit)
	default:
		visit(t)
	}
}

// splitIf follows the constant conditions of a recursion. As in TLC, any other IF is one conjunct.
func (tr *Translator) splitIf(t term, visit func(term)) {
	if t.in.recursion() > 0 && t.arg(0).level() == ir.ConstantLevel {
		switch tr.formula(t.arg(0)) {
		case trueFormula:
			tr.split(t.arg(1), visit)
			return
		case falseFormula:
			tr.split(t.arg(2), visit)
			return
		}
	}
	visit(t)
}

func (tr *Translator) count(t term) {
	if tr.size++; tr.size > maxSubformulas {
		panic(failure{source.Errorf(source.Limit, t.Span, "with their quantifiers expanded, the temporal formulas have more than %d parts", maxSubformulas).
			WithRemedy("quantify over smaller sets")})
	}
}

func (tr *Translator) conjunct(t term) Conjunct {
	c := Conjunct{Formula: tr.formula(t), Span: t.Span}
	if t.Op == ir.WeakFair || t.Op == ir.StrongFair {
		c.Span = t.Args[0].Span
	}
	for _, b := range t.in.bindings() {
		if t.in.recursion() > 0 { // Only the innermost call is of interest.
			c.Bound = slices.DeleteFunc(c.Bound, func(outer eval.Named) bool { return outer.Name == b.Param.Name })
		}
		c.Bound = append(c.Bound, eval.Named{Name: b.Param.Name, Value: b.Value})
	}
	return c
}

func (tr *Translator) compile(t term) *eval.Formula {
	return must(tr.program.Formula(t.closed(), t.in.bindings()...))
}

// constant evaluates a term of constant level.
func (tr *Translator) constant(t term) value.Value {
	return must(tr.machine.Value(tr.compile(t), nil, nil))
}

// instances passes the body of a quantifier to visit, once for each value of its identifiers.
func (tr *Translator) instances(t term, visit func(body term)) {
	var sets [][]value.Value
	h := tr.machine.Heap()
	for _, b := range t.Bounds {
		if b.Set == nil || (term{b.Set, t.in}).level() != ir.ConstantLevel {
			panic(refuse(t, "a quantifier around a temporal formula whose set is not constant",
				`quantify over a constant set, and test the membership inside the formula`))
		}
		if slices.ContainsFunc(t.in.bindings(), func(outer eval.Binding) bool { return outer.Param == b.Params[0] }) {
			panic(refuse(t, "a temporal quantifier that is nested in itself", "write the inner formula with another operator"))
		}
		set := tr.constant(term{b.Set, t.in})
		if h.Kind(set) != value.KindSet {
			panic(failure{source.Errorf(source.Evaluation, b.Set.Span, "expected a finite set, but found %s", h.Brief(set))})
		}
		sets = append(sets, h.Items(set))
	}
	var bind func(i int, in *context)
	bind = func(i int, in *context) {
		if i == len(sets) {
			visit(term{t.Args[0], in})
			return
		}
		for _, element := range sets[i] {
			tr.count(t)
			bind(i+1, &context{parent: in, values: tr.match(t.Bounds[i], element)})
		}
	}
	bind(0, t.in)
}

// match binds the identifiers of b to an element of its set.
func (tr *Translator) match(b ir.Bound, element value.Value) (bindings []eval.Binding) {
	values := []value.Value{element}
	if h := tr.machine.Heap(); b.Tuple {
		if h.Kind(element) != value.KindTuple || len(h.Items(element)) != len(b.Params) {
			panic(failure{source.Errorf(source.Evaluation, b.Set.Span, "expected a tuple of length %d, but found %s", len(b.Params), h.Brief(element))})
		}
		values = h.Items(element)
	}
	for i, p := range b.Params {
		bindings = append(bindings, eval.Binding{Param: p, Value: values[i]})
	}
	return bindings
}
