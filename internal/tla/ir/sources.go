package ir

import "slices"

// Sources tells from which expressions a value can come unchanged, or with further entries if it is a function.
type Sources struct {
	origins  Origins
	assigned map[*Variable][]*Expr
}

// SourcesIn returns the sources of the values in a formula and in the definitions that it calls.
func SourcesIn(formula *Expr) *Sources {
	s := &Sources{OriginsIn(formula), map[*Variable][]*Expr{}}
	Walk(formula, func(e *Expr) bool {
		if e.Op != Eq {
			return true
		}
		target := e.Args[0]
		if target.Op == Prime {
			target = target.Args[0]
		}
		if target.Op == Var {
			s.assigned[target.Var] = append(s.assigned[target.Var], e.Args[1])
		}
		return true
	})
	return s
}

// MaxSelections is the nesting of records and functions through which CanBe follows a value.
const MaxSelections = 4

// maxCalls is the nesting of calls whose arguments CanBe tells apart.
const maxCalls = 3

// A selection stands for a part of the value of an expression.
type selection struct {
	of    *Expr
	depth int
	path  [MaxSelections]string // The last field applies first. "" stands for any key.
	calls [maxCalls]*Expr       // the calls that have led to the expression, the innermost first
}

// entering returns the selection within the definition that p.of calls.
func (p selection) entering() selection {
	if len(p.of.Args) > 0 {
		copy(p.calls[1:], p.calls[:])
		p.calls[0] = p.of
	}
	return p.in(p.of.Def.Body)
}

// argument returns the selection of the argument for the parameter p.of, if p has entered the call.
func (p selection) argument() (selection, bool) {
	for i, call := range p.calls {
		if call == nil || p.of.Op != ParamRef {
			break
		}
		if position := slices.Index(call.Def.Params, p.of.Param); position >= 0 {
			var outer [maxCalls]*Expr
			copy(outer[:], p.calls[i+1:])
			p.of, p.calls = call.Args[position], outer
			return p, true
		}
	}
	return p, false
}

// in returns the same part of another expression.
func (p selection) in(e *Expr) selection {
	p.of = e
	return p
}

// inComponent returns the selection that remains for a component of p.of.
func (p selection) inComponent(e *Expr) selection {
	p.of, p.depth, p.path[p.depth-1] = e, p.depth-1, ""
	return p
}

// CanBe reports whether the value of e can come from an expression that matches.
func (s *Sources) CanBe(e *Expr, matches func(*Expr) bool) bool {
	pending, seen := []selection{{of: e}}, map[selection]bool{}
	for i := 0; i < len(pending); i++ {
		p := pending[i]
		if seen[p] {
			continue
		}
		if seen[p] = true; p.depth == 0 && matches(p.of) {
			return true
		}
		if p.of.Op == Call {
			pending = append(pending, p.entering())
		} else if argument, isKnown := p.argument(); isKnown {
			pending = append(pending, argument)
			continue
		}
		for _, whole := range s.alternatives(p.of) {
			pending = append(pending, p.in(whole))
		}
		if p.depth > 0 {
			for _, part := range components(p.of, p.path[p.depth-1]) {
				pending = append(pending, p.inComponent(part))
			}
		}
		if selects := p.of.Op == Field || p.of.Op == Apply; selects && p.depth < MaxSelections {
			p.path[p.depth] = p.of.Text
			p.depth++
			pending = append(pending, p.in(p.of.Args[0]))
		}
	}
	return false
}

// alternatives returns the expressions whose value e passes on or extends.
func (s *Sources) alternatives(e *Expr) []*Expr {
	switch e.Op {
	case Var:
		return s.assigned[e.Var]
	case ParamRef:
		return s.origins[e.Param]
	case Lambda:
		return []*Expr{e.Def.Body}
	case Let, InLambda, Substituted, Prime, Except, If, Case: // A condition adds only Booleans.
		return e.Args
	case Builtin:
		if slices.Contains([]string{"TLC!@@", "TLC!TLCEval", "TLC!Print"}, e.Text) {
			return e.Args
		}
	}
	return nil
}

// components returns the expressions that e can store under a field, or under any key if field is "".
func components(e *Expr, field string) (parts []*Expr) {
	switch {
	case e.Op == Record && field != "":
		if i := slices.Index(e.Fields, field); i >= 0 {
			return e.Args[i : i+1]
		}
	case e.Op == Record, e.Op == Tuple, e.Op == Function, e.Op == Builtin && e.Text == "TLC!:>":
		return e.Args
	}
	for _, u := range e.Updates {
		parts = append(parts, u.Value)
	}
	return parts
}
