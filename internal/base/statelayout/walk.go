package statelayout

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
)

// Number is a number or bool inside a value.
type Number struct {
	Type reflect.Type
	Path string
	From uintptr // offset in memory
	To   int     // offset in the layout, or -1 if the layout lacks the number
}

// Walk calls visit for every number in a value of type t, in declaration order.
func (l *Layout) Walk(t reflect.Type, visit func(Number)) error {
	return visitor(visit).walk(t, 0, l, 0, "")
}

type visitor func(Number)

// walk visits a value at memory offset from. l is nil if the layout lacks the value.
func (visit visitor) walk(t reflect.Type, from uintptr, l *Layout, to int, path string) error {
	if l == nil {
		l = &Layout{}
	}
	switch t.Kind() {
	case reflect.Struct:
		recorded := matchFields(t, l.Fields)
		for f := range t.Fields() {
			if f.Name == "_" {
				continue
			}
			r := recorded[f.Name]
			if err := visit.walk(f.Type, from+f.Offset, r.Layout, to+r.Offset, path+"."+cmp.Or(r.Name, f.Name)); err != nil {
				return err
			}
		}
	case reflect.Array:
		for i := range t.Len() {
			var elem *Layout
			at := to
			if i < l.Len {
				elem, at = l.Elem, to+i*l.Elem.Size
			}
			if err := visit.walk(t.Elem(), from+uintptr(i)*t.Elem().Size(), elem, at, path+"."+strconv.Itoa(i)); err != nil {
				return err
			}
		}
	default:
		width := Width(t)
		if width == 0 {
			return fmt.Errorf("states have a %s, which is not the same in every process", t)
		}
		if !l.Number || l.Size != width {
			to = -1
		}
		visit(Number{t, path, from, to})
	}
	return nil
}

// matchFields pairs the fields of t with distinct recorded fields, by name. A field
// with a new name in the position of a field that is gone counts as renamed.
func matchFields(t reflect.Type, recorded []Field) map[string]Field {
	declared := map[string]bool{}
	for f := range t.Fields() {
		declared[f.Name] = true
	}
	matched := map[string]Field{}
	next := 0
	for f := range t.Fields() {
		if f.Name == "_" {
			continue
		}
		i := slices.IndexFunc(recorded, func(r Field) bool { return r.Name == f.Name })
		if i < 0 && next < len(recorded) && !declared[recorded[next].Name] {
			i = next
		}
		if i >= 0 {
			matched[f.Name], next = recorded[i], i+1
		}
	}
	return matched
}
