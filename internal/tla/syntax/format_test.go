package syntax

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"mc/internal/tla/source"
)

func file(text string) *source.File { return source.NewFile("T.tla", []byte(text)) }

func moduleFile(body string) *source.File { return file("---- MODULE T ----\n" + body + "\n====\n") }

// children returns the elements of a slice or the nonzero fields of a node,
// without spans. A true Boolean field appears as its name.
func children(x any) []any {
	var all []any
	switch v := reflect.Indirect(reflect.ValueOf(x)); v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			all = append(all, v.Index(i).Interface())
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			switch {
			case !field.IsExported(), value.IsZero(), field.Type == reflect.TypeFor[source.Span]():
			case value.Kind() == reflect.Bool:
				all = append(all, field.Name)
			default:
				all = append(all, value.Interface())
			}
		}
	}
	return all
}

// walk visits x and its descendants in preorder.
func walk(x any, visit func(any)) {
	visit(x)
	for _, child := range children(x) {
		walk(child, visit)
	}
}

// format writes a tree as an S-expression.
func format(x any) string {
	var parts []string
	for _, child := range children(x) {
		parts = append(parts, format(child))
	}
	switch x := x.(type) {
	case string, int:
		return fmt.Sprint(x)
	case *Number:
		return x.Value.String()
	case *String:
		return strconv.Quote(x.Value)
	case *Apply:
	case Expr, Unit:
		return "(" + strings.TrimSpace(typeName(x)+" "+strings.Join(parts, " ")) + ")"
	}
	if len(parts) == 1 || reflect.TypeOf(x).Kind() == reflect.Slice {
		return strings.Join(parts, " ")
	}
	return "(" + strings.Join(parts, " ") + ")"
}

func typeName(x any) string { return reflect.Indirect(reflect.ValueOf(x)).Type().Name() }
