package config

import (
	"math"
	"strconv"
	"strings"

	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

const valueRemedy = "use Name = value for an integer, string, Boolean, model value or set such as {a, b}; " +
	"define any other value in the module and write Name <- Definition in the configuration"

// ParseValue parses all of f as the right-hand side of "Name = value". The
// error is a *source.Diagnostic.
func ParseValue(f *source.File) (*Value, error) {
	p, err := newParser(spanOf(f, 0, len(f.Text)))
	if err != nil {
		return nil, err
	}
	v, err := p.value(0)
	if err == nil && p.peek().Kind != syntax.EndOfInput {
		return nil, p.unexpected("the end of the value", valueRemedy)
	}
	return v, err
}

// value parses a value inside depth enclosing sets.
func (p *parser) value(depth int) (*Value, error) {
	t := p.peek()
	v := &Value{Span: t.Span}
	switch {
	case t.Text == "{":
		return p.set(depth)
	case t.Kind == syntax.NumberLiteral, t.Text == "-" && p.tokens[p.pos+1].Kind == syntax.NumberLiteral:
		return p.integer()
	case t.Text == "TRUE", t.Text == "FALSE":
		v.Kind, v.Bool = Bool, t.Text == "TRUE"
	case t.Kind == syntax.StringLiteral:
		// TLC rejects escape sequences in a configuration. Here they mean what they mean in a module.
		v.Kind, v.Text = String, syntax.Unquote(t.Text)
	case t.IsWord():
		v.Kind, v.Text = ModelValue, t.Span.Text()
	default:
		return nil, p.unexpected("a value", valueRemedy)
	}
	p.pos++
	return v, nil
}

// integer also accepts a minus sign, which TLC does not.
func (p *parser) integer() (*Value, error) {
	first, sign := p.peek(), ""
	if p.accept("-") {
		sign = "-"
	}
	digits := p.peek()
	p.pos++
	span := first.Span.To(digits.Span)
	n, err := strconv.ParseInt(sign+digits.Text, 10, 32)
	if err != nil {
		return nil, source.Errorf(source.Configuration, span, "%s is not a 32-bit decimal integer", span.Summary(40)).
			WithRemedy("use a number from %d to %d", math.MinInt32, math.MaxInt32)
	}
	return &Value{Span: span, Kind: Int, Int: int32(n)}, nil
}

func (p *parser) set(depth int) (_ *Value, err error) {
	open := p.peek().Span
	if depth == syntax.MaxNesting {
		return nil, source.Errorf(source.Limit, open, "sets are nested more than %d levels deep", syntax.MaxNesting).
			WithRemedy("use a value with fewer levels")
	}
	p.pos++
	var elems []*Value
	if !p.accept("}") {
		if elems, err = p.values("}", depth+1); err != nil {
			return nil, err
		}
	}
	return &Value{Span: open.To(p.previous().Span), Kind: Set, Elems: elems}, nil
}

// values parses one or more values and the closing bracket after them.
func (p *parser) values(closing string, depth int) ([]*Value, error) {
	var values []*Value
	for more := true; more; more = p.accept(",") {
		v, err := p.value(depth)
		if err != nil {
			return nil, err
		}
		values = append(values, v)
	}
	if !p.accept(closing) {
		return nil, p.unexpected(`"," or "`+closing+`"`, valueRemedy)
	}
	return values, nil
}

// String returns v in the notation that ParseValue reads.
func (v *Value) String() string {
	switch v.Kind {
	case Int:
		return strconv.Itoa(int(v.Int))
	case Bool:
		return strings.ToUpper(strconv.FormatBool(v.Bool))
	case String:
		return syntax.Quote(v.Text)
	case ModelValue:
		return v.Text
	}
	elems := make([]string, len(v.Elems))
	for i, e := range v.Elems {
		elems[i] = e.String()
	}
	return "{" + strings.Join(elems, ", ") + "}"
}
