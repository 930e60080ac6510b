package syntax

import (
	"fmt"
	"math/big"
	"reflect"
	"strings"

	"mc/internal/tla/source"
)

// Shape returns a text that is equal for two nodes if they differ only in layout,
// comments, spellings of operators, and the nesting of conjunctions or disjunctions.
// It passes each identifier and operator of the node to visit, which may be nil.
func Shape(n Node, visit func(name string)) string {
	w := shapeWriter{visit: visit}
	w.value(reflect.ValueOf(n))
	return w.String()
}

// NormalShape is the Shape of a node in which normalize has replaced each expression.
func NormalShape(n Node, normalize func(Expr) Expr) string {
	w := shapeWriter{normalize: normalize}
	w.value(reflect.ValueOf(n))
	return w.String()
}

type shapeWriter struct {
	strings.Builder
	visit     func(string)
	normalize func(Expr) Expr
}

func (w *shapeWriter) value(v reflect.Value) {
	if v.Type() == reflect.TypeFor[source.Span]() {
		return
	}
	if v.IsZero() {
		w.WriteByte('-')
		return
	}
	switch x := v.Interface().(type) {
	case *big.Int, string, int, bool:
		fmt.Fprintf(w, "%q", fmt.Sprint(x))
		return
	case Ident:
		if w.visit != nil {
			w.visit(x.Name)
		}
	case Expr:
		if w.normalize != nil {
			x = w.normalize(x)
			v = reflect.ValueOf(x)
		}
		if op, items := junctionItems(x); len(items) == 1 {
			w.value(reflect.ValueOf(items[0]))
			return
		} else if items != nil {
			w.WriteString(op)
			v = reflect.ValueOf(items)
		}
	}
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	w.WriteString("(" + v.Type().Name())
	if v.Kind() == reflect.Slice {
		for i := range v.Len() {
			w.value(v.Index(i))
		}
	} else {
		for _, field := range v.Fields() {
			w.value(field)
		}
	}
	w.WriteByte(')')
}

// junctionItems returns the operands of a conjunction or disjunction, with nested ones
// of the same kind flattened. It returns nil for any other expression.
func junctionItems(e Expr) (op string, items []Expr) {
	var direct []Expr
	switch e := e.(type) {
	case *Junction:
		op, direct = e.Op, e.Items
	case *Apply:
		if e.Op.Name == And || e.Op.Name == Or {
			op, direct = e.Op.Name, e.Args
		}
	}
	for _, item := range direct {
		switch innerOp, inner := junctionItems(item); {
		case inner != nil && len(direct) == 1:
			return innerOp, inner
		case innerOp == op && inner != nil || len(inner) == 1:
			items = append(items, inner...)
		default:
			items = append(items, item)
		}
	}
	return op, items
}

// editorTabWidth is the tab width that most editors use.
const editorTabWidth = 4

// TabDependent returns the statements of m that have another meaning if a tab is
// four columns wide instead of eight.
func TabDependent(m *Module) (spans []source.Span) {
	if !strings.Contains(m.Text(), "\t") {
		return nil
	}
	other, err := parseModule(m.File, int(m.Start), editorTabWidth)
	if err != nil {
		return nil
	}
	for i, unit := range m.Units {
		if i < len(other.Units) && Shape(unit, nil) != Shape(other.Units[i], nil) {
			spans = append(spans, unit.Where())
		}
	}
	return spans
}
