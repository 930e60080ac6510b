package resolve

import (
	"slices"
	"strconv"

	"mc/internal/tla/ir"
	"mc/internal/tla/syntax"
)

// A selection is a position in the body of a definition.
type selection struct {
	term   *term
	params []*symbol // of the definition and of the binders passed so far
	lets   []*scope  // passed so far, outermost first
}

// subexpression returns a new definition for a name such as Op!2!(x), where s
// is Op. The bound identifiers that the name passes become parameters.
func (b *binder) subexpression(s *symbol, parts []syntax.Selector) *symbol {
	if len(parts) == 0 {
		return s
	}
	if s.target != nil {
		return s.via.wrap(b.subexpression(s.target, parts), s.module, s.let)
	}
	if s.kind != definitionSymbol || s.body == nil || s.primitive {
		panic(semanticError(parts[0].Span, "%s is neither an instance nor a definition with subexpressions", s.name))
	}
	name := s.name
	for _, part := range parts {
		name += "!" + part.Name
	}
	sel := &selection{term: s.body, params: slices.Clone(s.params)}
	b.follow(sel, parts)
	if t := sel.term; t.op == ir.Lambda {
		sel.enterBinder(t, parts[0])
	} else if t.passesOperator() {
		params := placeholders(len(t.symbol.params))
		sel.params, sel.term = append(sel.params, params...), call(t.span, t.symbol, references(t.span, params)...)
	}
	body := sel.term
	for _, let := range slices.Backward(sel.lets) {
		body = &term{op: ir.Let, span: body.span, let: let, args: []*term{body}}
	}
	return &symbol{name: name, span: body.span, extent: body.span, module: s.module, let: s.let, params: sel.params, body: body}
}

func (b *binder) follow(sel *selection, parts []syntax.Selector) {
	positional := false // after a positional part, a name denotes a LET definition, not a label
	for i := 0; i < len(parts); i++ {
		part, t := parts[i], sel.term.unlabeled()
		switch {
		case part.Name == ":":
		case part.Name == "" || part.Name == "@":
			sel.enterBinder(t, part)
		case !isPosition(part.Name) && !positional:
			if !sel.findLabel(sel.term, part.Name) {
				panic(semanticError(part.Span, "the definition has no label %s", part.Name))
			}
			continue
		case !isPosition(part.Name):
			if t.op != ir.Let || t.let.symbols[part.Name] == nil {
				panic(semanticError(part.Span, "the selected expression is not a LET that defines %s", part.Name))
			}
			s := b.subexpression(b.qualified(t.let, parts[i:]))
			sel.lets, sel.params = append(sel.lets, t.let), append(sel.params, s.params...)
			sel.term = call(s.extent, s, references(s.extent, s.params)...)
			return
		case t.op == ir.Case:
			arm := pick(slices.Collect(slices.Chunk(t.args, 2)), part)
			if i++; i == len(parts) {
				panic(semanticError(part.Span, "an arm of a CASE is not an expression").WithRemedy("add !1 for its guard or !2 for its value"))
			}
			if len(arm) == 1 {
				arm = []*term{nil, arm[0]}
			}
			if sel.term = pick(arm, parts[i]); sel.term == nil {
				panic(semanticError(parts[i].Span, "OTHER is not an expression"))
			}
		default:
			if t.op == ir.Let {
				sel.lets = append(sel.lets, t.let)
			}
			sel.term = pick(t.operands(), part)
		}
		positional = true
	}
}

func isPosition(name string) bool {
	_, err := strconv.Atoi(name)
	return err == nil || name == "<<" || name == ">>"
}

func pick[T any](operands []T, part syntax.Selector) T {
	n, _ := strconv.Atoi(part.Name)
	if part.Name == "<<" {
		n = 1
	} else if part.Name == ">>" && len(operands) <= 2 {
		n = len(operands)
	}
	if n < 1 || n > len(operands) {
		panic(semanticError(part.Span, "the selected expression has no operand %s", part.Name))
	}
	return operands[n-1]
}

// operands returns the subexpressions that numbers select.
func (t *term) operands() []*term {
	switch {
	case t.op == ir.WeakFair || t.op == ir.StrongFair:
		return []*term{t.args[1], t.args[0]}
	case t.op == ir.Field:
		return []*term{t.args[0], {op: ir.String, span: t.span, text: t.text}}
	case len(t.bounds) > 0:
		return t.boundSets()
	}
	return t.args
}

func (t *term) boundSets() []*term {
	var sets []*term
	for _, b := range t.bounds {
		if b.set != nil {
			sets = append(sets, b.set)
		}
	}
	return sets
}

func (sel *selection) enterBinder(t *term, part syntax.Selector) {
	switch {
	case t.op == ir.Lambda:
		sel.params, sel.term = append(sel.params, t.symbol.params...), t.symbol.body
	case len(t.bounds) > 0:
		sel.params, sel.term = append(sel.params, t.boundNames()...), t.args[0]
	default:
		panic(semanticError(part.Span, "the selected expression binds no identifiers"))
	}
}

// findLabel moves to a label in t that no other label encloses.
func (sel *selection) findLabel(t *term, name string) bool {
	lets := sel.lets
	switch t.op {
	case labelOp:
		if t.text == name {
			sel.params, sel.term = append(sel.params, t.boundNames()...), t.args[0]
		}
		return t.text == name
	case ir.Lambda:
		return sel.findLabel(t.symbol.body, name)
	case ir.Let:
		sel.lets = append(sel.lets, t.let)
	}
	for _, child := range append(t.boundSets(), t.args...) {
		if sel.findLabel(child, name) {
			return true
		}
	}
	sel.lets = lets
	return false
}
