package resolve

// This file lets the binder and the level check continue after a semantic error in a module.
//
// A faulty expression becomes a constant placeholder, and a faulty definition keeps its name and
// parameters. Neither can cause another error.

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/model/transition"
)

const (
	maxErrors  = 20  // that are listed
	maxReports = 200 // including repetitions
	maxRepeats = 5   // that one error lists
)

// errorList collects semantic errors. A nil list panics with the first one instead.
type errorList struct {
	errors  []*source.Diagnostic
	repeats map[*source.Diagnostic][]source.Span
	reports int
}

// report adds an error. The repetitions of an undefined name become notes of its first error.
func (l *errorList) report(d *source.Diagnostic) {
	if l == nil {
		panic(d)
	}
	if l.reports++; l.reports > maxReports {
		panic(errTooMany())
	}
	for _, old := range l.errors {
		switch {
		case old.Span == d.Span && old.Message == d.Message:
			return
		case d.Subject != "" && d.Subject == old.Subject && d.Span.File == old.Span.File:
			if known := l.repeats[old]; d.Message == old.Message && len(known) < maxRepeats && !slices.Contains(known, d.Span) {
				l.repeats[old] = append(known, d.Span)
			}
			return
		}
	}
	if len(l.errors) == maxErrors {
		panic(errTooMany())
	}
	l.errors = append(l.errors, d)
}

func errTooMany() *source.Diagnostic {
	return semanticError(source.Span{}, "the module has more errors, which are not listed")
}

// checkedRoot binds the root module and checks the levels in all modules. It panics with
// the first error, which holds the others. extend may add definitions before the level check.
func (l *loader) checkedRoot(extend func(root *module)) (root *module) {
	list := &errorList{repeats: map[*source.Diagnostic][]source.Span{}}
	var err error
	func() {
		defer source.Catch(&err)
		l.errors = list
		root = l.loadRoot()
		extend(root)
		checkLevels(l.bound, list)
	}()
	l.errors = nil
	all := list.errors
	if last, failed := err.(*source.Diagnostic); failed && (last.Class == source.Syntax || last.Cause == transition.BadImport) {
		panic(last) // SANY also reads all modules before it looks at their names.
	} else if failed {
		all = append(all, last)
	}
	if len(all) == 0 {
		return root
	}
	for _, d := range all {
		for _, at := range list.repeats[d] {
			d.WithNote(at, "the same error")
		}
		for _, w := range l.misaligned { // A bullet in the wrong column also changes the scope of identifiers.
			if w.Span.File == d.Span.File && w.Span.Position().Line == d.Span.Position().Line {
				d.WithNote(w.Span, "%s", w.Message)
			}
		}
	}
	all[0].More = all[1:]
	panic(all[0])
}

// expr binds an expression. If it has an error and the loader collects errors, the result is a placeholder.
func (b *binder) expr(e syntax.Expr) (t *term) {
	if b.loader.errors == nil {
		return b.validExpr(e)
	}
	scope, let, defining := b.scope, b.let, b.defining
	d := semanticFailure(func() { t = b.validExpr(e) })
	if d == nil {
		return t
	}
	b.scope, b.let, b.defining = scope, let, defining
	b.loader.errors.report(d)
	if call, ok := e.(*syntax.Apply); ok {
		b.checkArguments(call.Args)
	}
	return &term{op: ir.Unsupported, span: e.Where(), text: "an expression with an error"}
}

// checkArguments reports the errors in the arguments of a faulty call, which may be operators.
func (b *binder) checkArguments(args []syntax.Expr) {
	for _, arg := range args {
		switch arg := arg.(type) {
		case *syntax.Lambda:
			b.argument(arg, len(arg.Params))
		case *syntax.Qualified:
		case *syntax.Apply:
			if len(arg.Args) > 0 || b.scope.lookup(arg.Op.Name) == nil {
				b.expr(arg)
			}
		default:
			b.expr(arg)
		}
	}
}

// semanticFailure returns the semantic error with which bind panics, if binding can continue after it.
func semanticFailure(bind func()) (d *source.Diagnostic) {
	defer func() {
		r := recover()
		if own, ok := r.(*source.Diagnostic); ok && own.Class == source.Semantic && own.Cause != transition.BadImport && own.Span.IsValid() {
			d = own
		} else if r != nil {
			panic(r)
		}
	}()
	bind()
	return nil
}
