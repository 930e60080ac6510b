package tla

// This file explains why a formula is false: a property, an assumption or a conjunct of an action.

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model"
	"mc/model/transition"
)

// explain returns the conjunct of a property that is false in s or for the step to s, and its location.
func (w *worker) explain(name string, before, s transition.Ptr) (reason, at string) {
	if p := w.spec.predicate(name); p != nil {
		return w.explainPredicate(p, before, s), ""
	}
	var code *eval.Formula
	state, next, prefix := w.state(s), eval.State(nil), ""
	if f := w.spec.invariant(name); f != nil {
		code = f.code
	}
	for _, part := range w.spec.parts {
		if part.name() != name {
			continue
		}
		if part.kind == transition.ActionPart {
			state, next, prefix = w.state(before), state, "for the last step, "
		} else if part.kind == transition.InitialPart {
			prefix = "in the initial state, "
		}
		code, name = w.firstFalse(propertyRole, part, state, next), part.whole.Name
	}
	if code == nil {
		return "", ""
	}
	if reason, at = w.explainFormula(name, code, state, next); reason != "" {
		reason = prefix + reason
	}
	return reason, at
}

// explainAtom explains a false state predicate of a temporal formula, unless that would only repeat the formula.
func (w *worker) explainAtom(code *eval.Formula, s transition.Ptr, formula string) string {
	if w.spec.effects != nil {
		return ""
	}
	x, ok := w.explainFalse(code, nil, w.state(s), nil)
	isQuoted := strings.HasSuffix(formula, "("+quoteSource(x.at)+")") || strings.HasSuffix(formula, "~> "+quoteSource(x.at))
	if !ok || isQuoted && !x.hasValues {
		return ""
	}
	return fmt.Sprintf("%s (%s)", x.text, location(x.at))
}

// explainFormula explains the named formula, and returns the location of its deciding part.
func (w *worker) explainFormula(name string, code *eval.Formula, state, next eval.State) (reason, at string) {
	x, ok := w.explainFalse(code, nil, state, next)
	if !ok {
		return "", "" // The violation stands without an explanation.
	}
	return x.located(name), location(x.at)
}

// falseAssumption returns the error for a false assumption.
func (s *Spec) falseAssumption(m *eval.Machine, f formula) error {
	m.Heap().Output = nil // The assumption has already printed its output.
	w := &worker{spec: s, machines: []*eval.Machine{m}, muted: true}
	x, ok := w.explainFalse(f.code, nil, nil, nil)
	if !ok {
		x = falsehood{text: quoteSource(f.Expr.Span) + " is false", at: f.Expr.Span}
	}
	d := source.Errorf(source.Assumption, x.at, "%s", x.text)
	if f.Name != "" {
		d.WithNote(f.Span, "in the assumption %s", f.Name)
	} else if location(f.Span) != location(x.at) {
		d.WithNote(f.Span, "in this assumption")
	}
	if len(s.constantsIn(f.Expr)) > 0 {
		d.WithRemedy("choose constants that satisfy the assumption")
	}
	return d
}

// falsehood is the explanation of a false formula.
type falsehood struct {
	text       string      // a clause such as "n[p] < 3 is false for p = a, where n[p] = 3"
	at         source.Span // of the part that decides the formula
	definition string      // the innermost one around that part, or ""
	hasValues  bool
}

// located returns the text with its place. The place includes the definition, unless that is the named one.
func (x falsehood) located(name string) string {
	if x.definition == "" || x.definition == name {
		return fmt.Sprintf("%s (%s)", x.text, location(x.at))
	}
	return fmt.Sprintf("%s (%s, in %s)", x.text, location(x.at), x.definition)
}

// explainFalse explains a formula that is false for a state or a step. The reader already knows the
// identifiers in outer, which are in scope around the formula. It reports false if the evaluation fails.
func (w *worker) explainFalse(code *eval.Formula, outer []eval.Named, state, next eval.State) (_ falsehood, ok bool) {
	failure, err := w.machine(0).Explain(code, state, next)
	if err != nil || !failure.Span.IsValid() {
		return falsehood{}, false
	}
	return w.describeFailure(failure, outer, state, next), true
}

// explainConjunct is explainFalse for a false expression within the scope of some identifiers.
func (w *worker) explainConjunct(e *ir.Expr, bound []eval.Named, state, next eval.State) falsehood {
	if e.Level <= ir.StateLevel { // The primed variables of an action may lack values.
		if code := w.compileAgain(e, bound); code != nil {
			failure, err := w.machine(0).Explain(code, state, next)
			if err == nil && failure.Span.IsValid() && failure.Expr.Op != ir.Bool {
				return w.describeFailure(failure, bound, state, next)
			}
		}
	}
	return w.describeFailure(eval.Failure{Fact: eval.Fact{Expr: e, Bound: bound}, Span: e.Span}, bound, state, next)
}

// describeFailure words the deciding part of a formula with its witnesses and compared values, and then its premises.
func (w *worker) describeFailure(failure eval.Failure, outer []eval.Named, state, next eval.State) falsehood {
	const maxPremises = 3
	out := falsehood{at: failure.Span}
	if n := len(failure.Path); n > 0 {
		out.definition = failure.Path[n-1]
	}
	witnesses := fieldsOf(w.heap(), slices.DeleteFunc(slices.Clone(failure.Bound), func(b eval.Named) bool { return slices.Contains(outer, b) }))
	stated := slices.Clone(witnesses)
	clause := func(fact eval.Fact, isPremise bool) string {
		text := fmt.Sprintf("%s is %t", quoteSource(fact.Expr.Span), fact.True)
		x := &operands{w: w, bound: fact.Bound, state: state, next: next, stated: stated, isPremise: isPremise}
		if fact.Primed {
			text, x.state, x.next = text+" in the next state", next, nil
		}
		if !isPremise {
			text += assignments(" for ", witnesses)
		}
		x.addFact(fact)
		stated = append(stated, x.values...)
		return text + assignments(", where ", x.values)
	}
	out.text = clause(failure.Fact, false)
	separator := ", although "
	for _, premise := range failure.Premises[max(0, len(failure.Premises)-maxPremises):] {
		out.text, separator = out.text+separator+clause(premise, true), ", and "
	}
	out.hasValues = len(stated) > 0
	return out
}

func fieldsOf(h *value.Heap, named []eval.Named) (fields []model.Field) {
	for _, n := range named {
		fields = append(fields, model.Field{Name: n.Name, Value: h.Brief(n.Value)})
	}
	return fields
}

// assignments returns a phrase such as " for p = a, q = b" with the given opening, or "" if there are no values.
func assignments(opening string, values []model.Field) (text string) {
	for _, v := range values {
		text, opening = text+opening+v.Name+" = "+v.Value, ", "
	}
	return text
}

var stringOrComment = regexp.MustCompile(`"(\\.|[^"\\])*"|\\\*.*|\(\*(?s:.*?)\*\)`)

// quoteSource returns the start of an expression on one line, without its comments.
func quoteSource(at source.Span) string {
	const maxCharacters = 160
	return withoutComments(at).Summary(maxCharacters)
}

// withoutComments returns a copy of some source text in which each comment is a space.
func withoutComments(at source.Span) source.Span {
	code := source.NewFile("", []byte(stringOrComment.ReplaceAllStringFunc(at.Text(), func(match string) string {
		if match[0] == '"' {
			return match
		}
		return " "
	})))
	return source.Span{File: code, End: source.Pos(len(code.Text))}
}
