package tla

// This file finds the definitions that differ between two specifications.

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// changes implements transition.Versions.Changes.
func (s *Spec) changes(other *Spec, part transition.Part) (changed []transition.ChangedDefinition) {
	if !s.HasBehavior() {
		return nil
	}
	switch {
	case part.Action != "":
		actions := slices.DeleteFunc(usedDefinitions(nil, s.resolved.Next.Expr), func(d *ir.Def) bool { return d.Name != part.Action })
		for _, action := range actions {
			changed = append(changed, s.changedAmong(other, usedDefinitions(nil, &ir.Expr{Op: ir.Call, Def: action}))...)
		}
		if changed == nil { // The edit is in the quantifiers or guards around the action, or has removed the action.
			return s.changedAmong(other, callersOf(actions, s.resolved.Next.Expr))
		}
		return changed
	case part.Property == "" && !part.Fairness:
		return s.changedAmong(other, usedDefinitions(nil, s.resolved.Init.Expr))
	}
	var formulas []*ir.Expr
	if p := s.predicate(part.Property); p != nil {
		formulas = append(formulas, p.expr)
	} else if _, claim := s.progressClaim(part.Property); claim != nil {
		formulas = append(formulas, claim)
	} else if e, err := s.scope.Definition(part.Property); part.Property != "" && err == nil {
		formulas = append(formulas, e)
	}
	if part.Fairness {
		formulas = append(formulas, s.fairness())
		x := &differ{own: s, other: other, visited: map[*ir.Def]bool{}}
		if x.compare(s.fairness(), other.fairness()); x.edits != nil {
			changed = append(changed, transition.ChangedDefinition{Location: x.location, Edits: x.edits})
		}
	}
	actions := slices.DeleteFunc(usedDefinitions(nil, s.resolved.Next.Expr), func(d *ir.Def) bool { return d.Body.Level < ir.ActionLevel })
	return append(s.changedAmong(other, usedDefinitions(actions, formulas...)), changed...)
}

// fairness returns the conjunction of the temporal conditions of the SPECIFICATION.
func (s *Spec) fairness() *ir.Expr {
	all := &ir.Expr{Op: ir.And}
	for _, f := range s.resolved.Temporal {
		all.Args, all.Span = append(all.Args, f.Expr), f.Expr.Span
	}
	return all
}

// usedDefinitions returns the definitions of the modules that some formulas use, without looking into the skipped ones.
func usedDefinitions(skipped []*ir.Def, formulas ...*ir.Expr) (defs []*ir.Def) {
	seen := map[*ir.Def]bool{}
	for _, d := range skipped {
		seen[d] = true
	}
	for _, f := range formulas {
		ir.Walk(f, func(e *ir.Expr) bool {
			if e.Op != ir.Call || e.Def.Local || e.Def.Library {
				return true
			}
			if !seen[e.Def] {
				defs, seen[e.Def] = append(defs, e.Def), true
			}
			return !slices.Contains(skipped, e.Def)
		})
	}
	return defs
}

// callersOf returns the definitions through which a formula uses one of some others.
// If there are none to use, it returns the definition that the formula names.
func callersOf(called []*ir.Def, formula *ir.Expr) []*ir.Def {
	if len(called) == 0 && formula.Op == ir.Call {
		return []*ir.Def{formula.Def}
	}
	return slices.DeleteFunc(usedDefinitions(called, formula), func(d *ir.Def) bool {
		return !slices.ContainsFunc(usedDefinitions(nil, d.Body), func(used *ir.Def) bool { return slices.Contains(called, used) })
	})
}

// changedAmong compares some definitions of s with those of the same names in other.
func (s *Spec) changedAmong(other *Spec, defs []*ir.Def) (changed []transition.ChangedDefinition) {
	var formulas []*ir.Expr
	for _, f := range other.resolved.Formulas() {
		formulas = append(formulas, f.Expr)
	}
	theirs := usedDefinitions(nil, formulas...)
	for _, d := range defs {
		namesakes := slices.DeleteFunc(slices.Clone(theirs), func(o *ir.Def) bool { return unqualified(o.Name) != unqualified(d.Name) })
		if e, err := other.scope.Definition(d.Name); len(namesakes) == 0 && err == nil && e.Op == ir.Call {
			namesakes = append(namesakes, e.Def)
		}
		var nearest *differ
		for _, namesake := range namesakes {
			x := &differ{own: s, other: other, visited: map[*ir.Def]bool{}}
			if x.compare(d.Body, namesake.Body); nearest == nil || len(x.edits) < len(nearest.edits) {
				nearest = x
			}
		}
		switch {
		case nearest == nil:
			changed = append(changed, transition.ChangedDefinition{Name: d.Name, Location: location(d.Span), IsNew: true})
		case nearest.edits != nil:
			changed = append(changed, transition.ChangedDefinition{Name: d.Name, Location: nearest.location, Edits: nearest.edits})
		}
	}
	return changed
}

// differ collects the smallest expressions that differ in two forms of one definition.
type differ struct {
	own, other *Spec
	visited    map[*ir.Def]bool // the LET definitions
	edits      []transition.ChangedExpression
	location   string
}

func (x *differ) compare(a, b *ir.Expr) {
	as, bs := operandsOf(a, x.other), operandsOf(b, x.own)
	if isList := a.Op == ir.And || a.Op == ir.Or; isList && a.Op != b.Op && slices.ContainsFunc(as, func(e *ir.Expr) bool { return x.same(e, b) }) {
		bs = []*ir.Expr{b}
	} else if isList := b.Op == ir.And || b.Op == ir.Or; isList && a.Op != b.Op && slices.ContainsFunc(bs, func(e *ir.Expr) bool { return x.same(a, e) }) {
		as = []*ir.Expr{a}
	} else if headOf(a) != headOf(b) || len(as) != len(bs) && a.Op != ir.And && a.Op != ir.Or {
		x.add(a, b, a.Span, b.Span)
		return
	}
	if a.Op == ir.Call && b.Op == ir.Call && a.Def.Local && b.Def.Local && !x.visited[a.Def] {
		x.visited[a.Def] = true
		x.compare(a.Def.Body, b.Def.Body)
	}
	if a.Op == ir.And || a.Op == ir.Or || len(as) != len(bs) {
		as, bs = x.withoutShared(as, bs)
	}
	for i := range max(len(as), len(bs)) {
		switch {
		case len(as) == len(bs):
			x.compare(as[i], bs[i])
			continue
		case i < len(as):
			x.add(as[i], nil, as[i].Span, b.Span)
		}
		if i < len(bs) {
			x.add(nil, bs[i], a.Span, bs[i].Span)
		}
	}
}

// withoutShared removes the operands that both lists have, in any order.
func (x *differ) withoutShared(as, bs []*ir.Expr) (onlyA, onlyB []*ir.Expr) {
	onlyB = slices.Clone(bs)
	for _, a := range as {
		if i := slices.IndexFunc(onlyB, func(b *ir.Expr) bool { return x.same(a, b) }); i >= 0 {
			onlyB = slices.Delete(onlyB, i, i+1)
		} else {
			onlyA = append(onlyA, a)
		}
	}
	return onlyA, onlyB
}

// same reports whether two expressions have the same form. It compares a called definition only by its name.
func (x *differ) same(a, b *ir.Expr) bool {
	if headOf(a) != headOf(b) || !slices.EqualFunc(operandsOf(a, x.other), operandsOf(b, x.own), x.same) {
		return false
	}
	if a.Op == ir.Call && a.Def.Local && b.Def.Local && !x.visited[a.Def] { // The caller may not visit it again.
		x.visited[a.Def] = true
		x.compare(a.Def.Body, b.Def.Body)
	}
	return true
}

// add records an edit. One of its expressions may be nil.
func (x *differ) add(a, b *ir.Expr, ownAt, otherAt source.Span) {
	var edit transition.ChangedExpression
	switch {
	case a == nil:
		edit.Other, edit.OtherLocation = quoteSource(b.Span), location(b.Span)
	case b == nil:
		edit.Own = quoteSource(a.Span)
	default:
		edit.Own, edit.Other = excerpts(a.Span, b.Span)
	}
	if builtin.Is(x.own.path) {
		ownAt = otherAt
	}
	if !slices.Contains(x.edits, edit) {
		x.edits, x.location = append(x.edits, edit), cmp.Or(x.location, location(ownAt))
	}
}

// excerpts quotes two forms of an expression. Of long ones, it keeps only the words around the difference.
func excerpts(a, b source.Span) (string, string) {
	const short, context = 60, 2
	texts := [2]string{withoutComments(a).Summary(math.MaxInt32), withoutComments(b).Summary(math.MaxInt32)}
	if max(len(texts[0]), len(texts[1])) <= short {
		return texts[0], texts[1]
	}
	as, bs := strings.Fields(texts[0]), strings.Fields(texts[1])
	n, head, tail := min(len(as), len(bs)), 0, 0
	for head < n && as[head] == bs[head] {
		head++
	}
	for head+tail < n && as[len(as)-1-tail] == bs[len(bs)-1-tail] {
		tail++
	}
	head, tail = max(0, head-context), max(0, tail-context)
	for i, words := range [][]string{as, bs} {
		texts[i] = strings.Repeat("... ", min(head, 1)) + strings.Join(words[head:len(words)-tail], " ") + strings.Repeat(" ...", min(tail, 1))
	}
	return texts[0], texts[1]
}

// operandsOf returns the children of e. A tuple of variables omits those that the other specification lacks.
func operandsOf(e *ir.Expr, other *Spec) []*ir.Expr {
	return slices.DeleteFunc(slices.Collect(e.Children()), func(child *ir.Expr) bool {
		return e.Op == ir.Tuple && child.Op == ir.Var &&
			!slices.ContainsFunc(other.resolved.Variables, func(v *ir.Variable) bool { return v.Name == child.Var.Name })
	})
}

// headOf describes an expression without its children.
func headOf(e *ir.Expr) string {
	text := fmt.Sprintf("%v %d %q %q", e.Op, e.Int, e.Text, e.Fields)
	switch e.Op {
	case ir.Var:
		text += e.Var.Name
	case ir.ParamRef:
		text += e.Param.Name
	case ir.Call:
		text += unqualified(e.Def.Name) + paramNames(e.Def.Params)
	}
	for _, b := range e.Bounds {
		text += paramNames(b.Params)
	}
	for _, u := range e.Updates {
		text += fmt.Sprint("!", len(u.Path))
	}
	return text
}
