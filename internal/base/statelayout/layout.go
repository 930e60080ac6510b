// Package statelayout describes the order and width of the fields in a state digest.
// A digest computed with a recorded layout survives changes to the state's Go type.
//
// The text of a layout is a width in bytes, an array such as [3]1, or a struct such
// as {Epoch:2,Log:[3]1}.
package statelayout

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
)

// Limits of Parse.
const (
	maxText  = 1 << 20
	maxSize  = 16 << 20
	maxDepth = 100
)

// Layout is a number, an array or a struct.
type Layout struct {
	Size   int // encoded bytes
	Number bool
	Len    int     // of an array
	Elem   *Layout // nil unless the layout is an array
	Fields []Field
}

// Field is a member of a struct.
type Field struct {
	Name   string
	Offset int // in the encoding of the struct
	Layout *Layout
}

// Width returns the encoded size of a number or bool, and 0 for other types.
func Width(t reflect.Type) int {
	switch t.Kind() {
	case reflect.Int, reflect.Uint, reflect.Uintptr:
		return 8
	case reflect.Bool, reflect.Int8, reflect.Uint8, reflect.Int16, reflect.Uint16, reflect.Int32, reflect.Uint32,
		reflect.Int64, reflect.Uint64, reflect.Float32, reflect.Float64:
		return int(t.Size())
	}
	return 0
}

// Describe returns the layout of t in declaration order.
func Describe(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), Describe(t.Elem()))
	case reflect.Struct:
		var fields []string
		for f := range t.Fields() {
			if f.Name != "_" {
				fields = append(fields, f.Name+":"+Describe(f.Type))
			}
		}
		return "{" + strings.Join(fields, ",") + "}"
	}
	return strconv.Itoa(Width(t))
}

// Parse reads the result of Describe.
func Parse(text string) (*Layout, error) {
	if len(text) > maxText {
		return nil, fmt.Errorf("the state layout is longer than %d bytes", maxText)
	}
	p := parser{text}
	l := p.layout(0)
	if l == nil || p.rest != "" {
		return nil, fmt.Errorf("the state layout is malformed or too large at byte %d", len(text)-len(p.rest))
	}
	return l, nil
}

// The methods of parser return nil or false for invalid input.
type parser struct{ rest string }

func (p *parser) accept(token string) (ok bool) {
	p.rest, ok = strings.CutPrefix(p.rest, token)
	return ok
}

func (p *parser) number() (int, bool) {
	rest := strings.TrimLeft(p.rest, "0123456789")
	n, err := strconv.Atoi(p.rest[:len(p.rest)-len(rest)])
	p.rest = rest
	return n, err == nil && n <= maxSize
}

func (p *parser) layout(depth int) *Layout {
	switch {
	case depth > maxDepth:
		return nil
	case p.accept("{"):
		return p.fields(depth)
	case p.accept("["):
		n, ok := p.number()
		if !ok || !p.accept("]") {
			return nil
		}
		elem := p.layout(depth + 1)
		if elem == nil || int64(n)*int64(elem.Size) > maxSize {
			return nil
		}
		return &Layout{Size: n * elem.Size, Len: n, Elem: elem}
	}
	if n, ok := p.number(); ok && n <= 8 {
		return &Layout{Size: n, Number: true}
	}
	return nil
}

func (p *parser) fields(depth int) *Layout {
	l := &Layout{}
	for !p.accept("}") {
		if len(l.Fields) > 0 && !p.accept(",") {
			return nil
		}
		var name string
		name, p.rest, _ = strings.Cut(p.rest, ":")
		field := p.layout(depth + 1)
		if field == nil || l.Size+field.Size > maxSize {
			return nil
		}
		l.Fields = append(l.Fields, Field{name, l.Size, field})
		l.Size += field.Size
	}
	return l
}
