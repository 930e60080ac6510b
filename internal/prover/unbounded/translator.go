package unbounded

// This file has the state of a translation, and tracks doubts.

import (
	"fmt"

	"mc/internal/prover/logic"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// maxDepth limits the nesting of expressions, including those of recursive calls.
const maxDepth = 500

type term = logic.Term

type translator struct {
	*logic.Builder
	userFiles map[string]bool   // the paths of the modules that are not built in
	refused   map[string]string // the model values that no formula may use, each with the reason

	void    *value // the result of an evaluation that never has a value
	untyped *value // the value of a variable that the invariant does not restrict
	scalars map[*term]*value
	globals map[*ir.Def]*scope

	position
}

// position describes the evaluation that is in progress.
type position struct {
	at    *ir.Expr
	depth int
	doubt *term // of the innermost call of capture
	quiet bool  // doubts are ignored
}

func newTranslator(b *logic.Builder, spec *ir.Spec) *translator {
	t := &translator{
		Builder: b, userFiles: map[string]bool{}, refused: map[string]string{}, scalars: map[*term]*value{},
		globals: map[*ir.Def]*scope{}, position: position{at: spec.Next.Expr, doubt: b.False},
	}
	for _, f := range spec.Sources {
		t.userFiles[f.Path] = true
	}
	t.void = &value{scalar: [...]*term{t.False, t.Zero, t.Literal("?")}, set: t.listed()}
	t.void.function = &function{domain: t.void.set, at: func(*value) *value { return t.void }, length: t.Zero}
	for k := range t.void.is {
		t.void.is[k] = t.False
	}
	t.untyped = new(*t.void)
	return t
}

func refusal(at source.Span, construct string) error {
	return source.Errorf(source.Unsupported, at, "a proof without bounds cannot use %s", construct)
}

// refuse stops the translation at a construct that it cannot translate exactly.
func (t *translator) refuse(format string, args ...any) {
	logic.Stop(refusal(t.at.Span, fmt.Sprintf(format, args...)))
}

// try runs f, and returns the reason why it stopped.
func (t *translator) try(f func()) error {
	outer := t.position
	err := logic.Catch(f)
	if err == logic.ErrSize || err == logic.ErrRange {
		err = refusal(t.at.Span, err.Error())
	}
	t.position = outer
	return err
}

// enter makes x the place of a refusal, unless x belongs to a built-in module.
// It returns the argument for leave.
func (t *translator) enter(x *ir.Expr) (outer *ir.Expr) {
	if outer = t.at; x.Span.IsValid() && t.userFiles[x.Span.File.Name] {
		t.at = x
	}
	if t.depth++; t.depth > maxDepth {
		t.refuse("a recursion that is deep or that depends on the state")
	}
	t.Spend(4)
	return outer
}

func (t *translator) leave(outer *ir.Expr) { t.at, t.depth = outer, t.depth-1 }

// raise records that the evaluation may fail if the condition is true.
func (t *translator) raise(when *term) {
	if !t.quiet && when != t.False {
		t.doubt = t.Or(t.doubt, when)
	}
}

// require records that the evaluation may fail unless the condition is true.
func (t *translator) require(condition *term) { t.raise(t.Not(condition)) }

// capture runs f, and returns its doubt instead of raising it. A doubt may mention fresh
// constants, and is then true for some of their values. It must never become a hypothesis.
func (t *translator) capture(f func()) *term {
	outer := t.doubt
	t.doubt = t.False
	f()
	doubt := t.doubt
	t.doubt = outer
	return doubt
}

// withQuiet runs f with or without doubts.
func (t *translator) withQuiet(quiet bool, f func()) {
	outer := t.quiet
	t.quiet = quiet
	f()
	t.quiet = outer
}

// quietly returns the result of f, and ignores its doubts.
func quietly[R any](t *translator, f func() R) (result R) {
	t.withQuiet(true, func() { result = f() })
	return result
}

// closure caches f and ignores its doubts, which the caller must raise separately.
func closure[R any](t *translator, f func(*value) R) func(*value) R {
	known := map[*value]R{}
	return func(x *value) R {
		result, ok := known[x]
		if t.Spend(2); !ok {
			result = quietly(t, func() R { return f(x) })
			known[x] = result
		}
		return result
	}
}

// under runs f as a part of the evaluation that is reached only if the condition is true.
// It skips f if the condition is never true.
func (t *translator) under(condition *term, f func()) {
	if condition != t.False {
		t.raise(t.And(condition, t.capture(f)))
	}
}

// both returns the conjunction of a condition and a test that is evaluated only if the condition is true.
func (t *translator) both(condition *term, test func() *term) *term {
	t.under(condition, func() { condition = t.And(condition, test()) })
	return condition
}

// provided returns the implication from a condition to a test that is evaluated only if the condition is true.
func (t *translator) provided(condition *term, test func() *term) *term {
	return t.Not(t.both(condition, func() *term { return t.Not(test()) }))
}

// valueIf returns a value that is evaluated, and has a meaning, only if the condition is true.
func (t *translator) valueIf(condition *term, f func() *value) *value {
	v := t.void
	t.under(condition, func() { v = f() })
	return v
}
