package tla

// This file formats states for traces and error messages.

import (
	"fmt"
	"strings"

	"mc/internal/tla/value"
	"mc/model"
	"mc/model/transition"
)

func (w *worker) field(name string, v value.Value) model.Field {
	return model.Field{Name: name, Value: w.heap().Show(v, transition.MaxShown), Kind: model.TLAValue}
}

func (w *worker) variables(s transition.Ptr) []model.Field {
	fields := make([]model.Field, len(w.spec.resolved.Variables))
	for i, v := range w.spec.resolved.Declared {
		fields[i] = w.field(v.Name, w.state(s)[v.Index])
	}
	return fields
}

// maxWhole limits the bytes of a value that is not abbreviated.
const maxWhole = 64 << 20

func (w *worker) wholeField(name string, v value.Value) (model.Field, error) {
	text, fits := w.heap().Whole(v, maxWhole)
	if !fits {
		return model.Field{}, fmt.Errorf("cannot generate tests: a value of %s is longer than %d MiB; use smaller constants", name, maxWhole>>20)
	}
	return model.Field{Name: name, Value: text, Kind: model.TLAValue}, nil
}

func (w *worker) wholeVariables(s transition.Ptr) (_ []model.Field, err error) {
	fields := make([]model.Field, len(w.spec.resolved.Variables))
	for i, v := range w.spec.resolved.Declared {
		if fields[i], err = w.wholeField(v.Name, w.state(s)[v.Index]); err != nil {
			return nil, err
		}
	}
	return fields, nil
}

func (w *worker) unabbreviated(s transition.Ptr) []model.Field {
	fields := w.variables(s)
	for i, v := range w.spec.resolved.Declared {
		fields[i].Value = w.heap().Show(w.state(s)[v.Index], maxWhole)
	}
	return fields
}

func viewOf(fields []model.Field) model.View {
	return model.View{Lanes: []model.Lane{{Name: "state", Fields: fields}}}
}

func (w *worker) describe(s transition.Ptr) model.View { return viewOf(w.variables(s)) }

func (w *worker) render(s transition.Ptr) string {
	var conjuncts []string
	for _, f := range w.variables(s) {
		conjuncts = append(conjuncts, f.Name+" = "+f.Value)
	}
	return strings.Join(conjuncts, ` /\ `)
}

func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}
