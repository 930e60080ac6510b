package mctest

import (
	"fmt"
	"reflect"

	"mc/model"
	"mc/model/transition"
)

// withFieldNames returns a model whose default view also names the fields of nested structs.
// The default view of package model cannot do so, because scripts compare its text.
func withFieldNames(sys *transition.System) *transition.System {
	if sys.Source != nil || sys.Render != nil {
		return sys
	}
	return sys.Edit(func(named *transition.System) {
		named.View = func(s transition.Ptr) (view model.View) {
			if sys.View != nil {
				view = sys.View(s)
			}
			if sys.View == nil || view.Picture != nil && view.Lanes == nil {
				view.Lanes = []model.Lane{{Name: "state", Fields: namedFields(sys.Value(s))}}
			}
			return view
		}
	})
}

func namedFields(state reflect.Value) (fields []model.Field) {
	if state.Kind() != reflect.Struct {
		return []model.Field{{Name: "value", Value: fmt.Sprintf("%+v", state)}}
	}
	for field, value := range state.Fields() {
		if field.Name != "_" {
			fields = append(fields, model.Field{Name: field.Name, Value: fmt.Sprintf("%+v", value)})
		}
	}
	return fields
}
