package induction

import (
	"context"
	"fmt"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
)

const (
	maxGates  = 1 << 25
	maxListed = 1 << 17 // the number of elements of a set, or of values of a term
)

// A stop is the panic value that ends a check without a verdict.
type stop struct{ err error }

// catchStop runs f, and returns the reason why it stopped.
func catchStop(f func()) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case stop:
			err = r.err
		case *value.Error:
			err = eval.ValueError(source.Span{}, r)
		default:
			panic(r)
		}
	}()
	f()
	return nil
}

// An encoder builds the circuit of a model.
type encoder struct {
	circuit
	ctx     context.Context
	meter   *meter
	spec    *ir.Spec
	program *eval.Program
	heap    *value.Heap

	userFiles map[string]bool // the paths of the modules that are not built in

	constants  map[value.Value]*term
	terms      int   // the number of terms so far
	void       *term // the term of an evaluation that never has a value
	equalities map[[2]*term]predicate
	globals    map[*ir.Def]*scope
	reusables  map[*ir.Expr]*reusable
	binders    map[*ir.Expr]*ir.Expr // the results of computable
	classes    [][]value.Value       // of interchangeable model values; see symmetry.go
	symmetric  map[value.Value]int   // the index in classes of each such value

	free map[*ir.Variable]bool // the variables that the invariant does not restrict; see candidate

	required  []closure               // the conjunctions around the current part of an action; see lookahead.go
	skips     func(set *ir.Expr) bool // if set, selects the choices that offerOfRest ignores
	tentative bool                    // the evaluation need not reach the current expression

	mode mode
	choices
	generator
	frame
	recursion

	at    *ir.Expr // the expression that is being encoded
	path  bit      // true wherever the evaluation reaches that expression
	doubt bit      // of the innermost call of capture
	notes []note
}

func newEncoder(ctx context.Context, spec *ir.Spec, program *eval.Program) *encoder {
	e := &encoder{
		circuit: newCircuit(), ctx: ctx, meter: meterOf(ctx), spec: spec, program: program, heap: program.Table().NewHeap(),
		userFiles: map[string]bool{}, constants: map[value.Value]*term{}, void: new(term),
		reusables: map[*ir.Expr]*reusable{}, binders: map[*ir.Expr]*ir.Expr{},
		equalities: map[[2]*term]predicate{}, globals: map[*ir.Def]*scope{}, free: map[*ir.Variable]bool{}, at: spec.Next.Expr, path: yes,
	}
	e.onGate = e.spend
	for _, f := range spec.Sources {
		e.userFiles[f.Path] = true
	}
	return e
}

// A predicate is the value of a formula, with its doubt.
type predicate struct{ holds, doubt bit }

// A note records the cause of a doubt.
type note struct {
	when, path bit
	at         *ir.Expr
	construct  string // empty if the doubt stands for an evaluation error
	infinite   bool   // the construct needs the elements of an infinite set
}

func (n *note) refusal() error {
	d := source.Errorf(source.Unsupported, n.at.Span, "a proof cannot use %s", n.construct)
	if n.infinite {
		return d.WithRemedy("use a finite set here, or limit an integer by a guard such as k <= n")
	}
	return d.WithRemedy("rewrite the expression, or choose smaller constants or bounds")
}

// spend stops the encoder at a limit. It runs for each new gate and term, and in loops that may create neither.
func (e *encoder) spend() {
	if e.meter.spend(encodingCost); e.ctx.Err() != nil {
		panic(stop{context.Cause(e.ctx)})
	}
	if len(e.gates) > maxGates {
		panic(stop{source.Errorf(source.Limit, e.at.Span, "the circuit of the proof has more than %d gates", maxGates).
			WithRemedy("choose smaller constants or bounds")})
	}
}

// raise records that the evaluation may fail if the condition is true.
func (e *encoder) raise(when bit) { e.raiseFor(when, "") }

func (e *encoder) raiseFor(when bit, construct string) {
	if when != no {
		e.doubt = e.or(e.doubt, when)
		e.notes = append(e.notes, note{when: when, path: e.path, at: e.at, construct: construct})
	}
}

// unsupported records that the encoder cannot compute the current expression.
func (e *encoder) unsupported(format string, args ...any) *term {
	e.raiseFor(yes, fmt.Sprintf(format, args...))
	return e.void
}

// infinite is like unsupported for a construct that the evaluator lacks too.
func (e *encoder) infinite(construct string) *term {
	e.raiseFor(yes, construct)
	e.notes[len(e.notes)-1].infinite = true
	return e.void
}

// capture runs f, and returns its doubt instead of raising it.
func (e *encoder) capture(f func()) bit {
	outer := e.doubt
	e.doubt = no
	f()
	doubt := e.doubt
	e.doubt = outer
	return doubt
}

// under runs f as a part of the evaluation that is reached only if the condition is true.
// The results of f have a meaning only then. It skips f if the condition is never true.
func (e *encoder) under(condition bit, f func()) {
	if condition == no {
		return
	}
	outer := e.path
	e.path = e.and(outer, condition)
	doubt := e.capture(f)
	e.path, e.doubt = outer, e.or(e.doubt, e.and(condition, doubt))
}

// both returns the conjunction of a condition and a test that is evaluated only if the condition is true.
func (e *encoder) both(condition bit, test func() bit) bit {
	e.under(condition, func() { condition = e.and(condition, test()) })
	return condition
}

// provided returns the implication from a condition to a test that is evaluated only if the condition is true.
func (e *encoder) provided(condition bit, test func() bit) bit {
	return e.both(condition, func() bit { return test().not() }).not()
}

// conditional evaluates only the branch that the condition selects.
func (e *encoder) conditional(condition bit, then, otherwise func() *term) *term {
	a, b := e.void, e.void
	e.under(condition, func() { a = then() })
	e.under(condition.not(), func() { b = otherwise() })
	return e.either(condition, a, b)
}

// cause returns an error that names the construct whose doubt is true in the last solution of q.
// It prefers the latest of the first n notes.
func (e *encoder) cause(q *query, n int) error {
	var found *note
	for _, reached := range []bool{true, false} {
		for i := n - 1; i >= 0; i-- {
			c := &e.notes[i]
			if (found == nil || c.construct != "") && q.holds(c.when) && (!reached || q.holds(c.path)) {
				found = c
			}
			if found != nil && found.construct != "" {
				return found.refusal()
			}
		}
	}
	var at source.Span
	if found != nil {
		at = found.at.Span
	}
	return source.Errorf(source.Unsupported, at, "a proof cannot rule out an evaluation error in this expression").
		WithRemedy("rewrite the expression so that it has a value whatever the order of evaluation is")
}
