package tla

// This file locates definitions and errors for output in TLC's formats.

import (
	"cmp"
	"slices"
	"strings"

	"mc/internal/base/sourcefs"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

func rangeOf(at source.Span) transition.Range {
	if !at.IsValid() {
		return transition.Range{}
	}
	at = at.OnDisk() // TLC's clients expect positions in a PlusCal translation.
	start, end := at.Position(), at.EndPosition()
	module := strings.TrimSuffix(sourcefs.Base(start.File), sourcefs.Ext(start.File))
	return transition.Range{File: start.File, Module: module, Line: start.Line, Column: start.Column, EndLine: end.Line, EndColumn: max(1, end.Column-1)}
}

func (s *Spec) outline() (o transition.Outline) {
	for _, v := range s.resolved.Variables {
		o.Variables = append(o.Variables, v.Name)
	}
	o.Postconditions = map[string]transition.Range{}
	for _, f := range slices.Concat(s.resolved.Possible, s.resolved.Postconditions) {
		if o.Postconditions[f.Name] = rangeOf(f.Span); f.Expr.Op == ir.Call {
			o.Postconditions[f.Name] = rangeOf(f.Expr.Def.Body.Span)
		}
	}
	if !s.HasBehavior() {
		return o
	}
	defs := map[source.Span]*ir.Def{}
	for _, f := range []*ir.Formula{s.resolved.Init, s.resolved.Next} {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			if e.Op == ir.Call {
				defs[e.Def.Span] = e.Def
			}
			return true
		})
	}
	locate := func(name string, at source.Span) transition.Definition {
		d := transition.Definition{Name: name, Head: rangeOf(at), Body: rangeOf(at)}
		if def := defs[at]; def != nil && def.Body.Span.IsValid() {
			if end := strings.IndexAny(at.Text(), "=≜"); end > 0 {
				at.End = at.Start + source.Pos(len(strings.TrimSpace(at.Text()[:end])))
			}
			d.Head, d.Body = rangeOf(at), rangeOf(def.Body.Span)
		}
		return d
	}
	o.Init = locate(s.resolved.Init.Name, s.resolved.Init.Span)
	for _, action := range s.program.Actions() {
		o.Actions = append(o.Actions, locate(action.Name, action.Span))
	}
	o.FalseConjunct = s.falseConstant(s.resolved.Init.Expr)
	for _, f := range s.invariants {
		o.FalseInvariant = cmp.Or(o.FalseInvariant, s.falseConstant(f.Expr))
	}
	o.Tautology = len(s.parts) > 0 && !slices.ContainsFunc(s.parts, func(p *propertyPart) bool { return p.conjuncts != nil || p.kind == transition.LivenessPart })
	return o
}

// falseConstant returns the name of a conjunct of e that is a false constant definition, or "".
func (s *Spec) falseConstant(e *ir.Expr) (name string) {
	if e.Op == ir.And {
		for _, conjunct := range e.Args {
			name = cmp.Or(name, s.falseConstant(conjunct))
		}
	}
	if e.Op != ir.Call || len(e.Args) > 0 || !s.program.IsConstant(e) {
		return name
	}
	code, err := s.program.Formula(e)
	if err == nil { // A search reports an error.
		if holds, err := (&worker{spec: s, muted: true}).machine(0).Holds(code, nil, nil); err == nil && !holds {
			return e.Def.Name
		}
	}
	return ""
}

func (w *worker) subactions(s transition.Ptr) (steps []transition.Subaction, err error) {
	defer w.endExpansion()
	w.mute()
	err = w.beginExpansion().Describe(w.state(s), func(step eval.Step, _ eval.State) bool {
		steps = append(steps, w.subactionOf(step))
		return true
	})
	return steps, publicError(err)
}

// subactionTo implements transition.Source.SubactionTo.
func (w *worker) subactionTo(s, next transition.Ptr) (first transition.Subaction, found bool) {
	defer w.endExpansion()
	w.mute()
	_ = w.beginExpansion().DescribeTo(w.state(s), eval.AnyAction, w.state(next), func(step eval.Step) bool {
		first, found = w.subactionOf(step), true
		return false
	})
	return first, found
}

func (w *worker) subactionOf(step eval.Step) transition.Subaction {
	own := step.Subaction
	return transition.Subaction{Name: own.Name, Range: rangeOf(own.Span), Args: w.labelOf(*own).Args}
}

// As returns the details of the error. See [errors.As].
func (e *Error) As(target any) bool {
	details, ok := target.(**transition.SourceError)
	if !ok || e.cause == nil {
		return false
	}
	*details = detailsOf(e.cause)
	(*details).Message = e.Message
	return true
}

func detailsOf(cause *source.Diagnostic) *transition.SourceError {
	d := &transition.SourceError{Range: rangeOf(cause.Span), Message: source.Escape(cause.Message), Cause: cause.Cause, Name: source.Escape(cause.Name), Needs: cause.Needs}
	d.IsMisspelling = cause.Misspelling && cause.Remedy != ""
	for _, n := range cause.Notes {
		if d.Notes = append(d.Notes, warning(n.Span, n.Message)); n.Span.IsValid() {
			d.Related = append(d.Related, rangeOf(n.Span))
		}
	}
	if cause.Remedy != "" {
		d.Notes = append(d.Notes, "hint: "+source.Escape(cause.Remedy))
	}
	for _, more := range cause.More {
		d.More = append(d.More, detailsOf(more))
	}
	return d
}
