package tla

// This file formats states for traces and error messages.

import (
	"fmt"
	"strconv"
	"strings"

	"mc/internal/core"
	"mc/model"
	"mc/model/tla/internal/value"
)

func (w *worker) field(name string, v value.Value) model.Field {
	return model.Field{Name: name, Value: w.heap().Show(v, core.MaxShown), Kind: model.TLAValue}
}

func (w *worker) variables(s core.Ptr) []model.Field {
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

func (w *worker) wholeVariables(s core.Ptr) (_ []model.Field, err error) {
	fields := make([]model.Field, len(w.spec.resolved.Variables))
	for i, v := range w.spec.resolved.Declared {
		if fields[i], err = w.wholeField(v.Name, w.state(s)[v.Index]); err != nil {
			return nil, err
		}
	}
	return fields, nil
}

func (w *worker) unabbreviated(s core.Ptr) []model.Field {
	fields := w.variables(s)
	for i, v := range w.spec.resolved.Declared {
		fields[i].Value = w.heap().Show(w.state(s)[v.Index], maxWhole)
	}
	return fields
}

func viewOf(fields []model.Field) model.View {
	return model.View{Lanes: []model.Lane{{Name: "state", Fields: fields}}}
}

func (w *worker) describe(s core.Ptr) model.View { return viewOf(w.variables(s)) }

func (w *worker) render(s core.Ptr) string {
	var conjuncts []string
	for _, f := range w.variables(s) {
		conjuncts = append(conjuncts, f.Name+" = "+f.Value)
	}
	return strings.Join(conjuncts, ` /\ `)
}

// describeAlias shows the fields of the ALIAS record. A faulty alias must not hide a
// counterexample, so the view then has the variables and the error.
func (w *worker) describeAlias(s, next core.Ptr) model.View {
	h, problem := w.heap(), ""
	record, err := w.machine(0).Value(w.spec.alias, w.state(s), w.state(next))
	switch {
	case err != nil:
		problem = firstLine(err)
	case !h.IsRecord(record):
		problem = "the ALIAS " + w.spec.resolved.Alias.Name + " is not a record"
	default:
		var fields []model.Field
		for _, name := range h.Elements(h.Domain(record)) {
			fields = append(fields, w.field(h.Text(name), h.Apply(record, name)))
		}
		return viewOf(fields)
	}
	return viewOf(append(w.variables(s), model.Field{Name: "ALIAS_error", Value: strconv.Quote(problem), Kind: model.TLAValue}))
}

func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}
