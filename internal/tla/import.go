package tla

// This file turns the recorded values of a trace into a state of another specification.

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/tlatext"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// importer converts values in TLA+ syntax.
type importer struct {
	heap    *value.Heap
	fields  map[string]bool // the strings and field names of the specification
	ignored []string
}

// importState implements transition.Versions.Import.
func (w *worker) importState(values map[string]string) (p transition.Ptr, ignored []string, err error) {
	variables := w.spec.resolved.Variables
	state, im := make([]value.Value, len(variables)), &importer{heap: w.heap(), fields: w.spec.fieldNames()}
	for _, v := range variables {
		text, found := values[v.Name]
		if !found {
			return nil, nil, fmt.Errorf("the trace has no variable %s", v.Name)
		}
		if value.Catch(func() { state[v.Index] = im.heap.Intern(im.convert(text, 0)) }) != nil {
			return nil, nil, fmt.Errorf("mc cannot read the recorded value of %s", v.Name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if !slices.ContainsFunc(variables, func(v *ir.Variable) bool { return v.Name == name }) {
			ignored = append(ignored, name)
		}
	}
	return pointerTo(state), append(ignored, im.ignored...), nil
}

// fieldNames returns every name that can be a field of a record in the specification.
func (s *Spec) fieldNames() map[string]bool {
	s.fields.once.Do(func() {
		s.fields.names = map[string]bool{}
		for _, f := range s.resolved.Formulas() {
			ir.Walk(f.Expr, func(e *ir.Expr) bool {
				if e.Op == ir.String || e.Op == ir.Field {
					s.fields.names[e.Text] = true
				}
				for _, name := range e.Fields {
					s.fields.names[name] = true
				}
				return true
			})
		}
	})
	return s.fields.names
}

func (im *importer) convert(text string, depth int) value.Value {
	h, parsed := im.heap, tlatext.Parse(text, depth)
	if parsed.Kind == tlatext.Atom {
		return im.atom(text)
	}
	// A function on computed strings also has the form of a record, but no known field.
	isRecord := parsed.Kind == tlatext.Record && slices.ContainsFunc(parsed.Keys, func(key string) bool { return im.fields[key] })
	var parts []value.Value
	for i, item := range parsed.Items {
		switch {
		case isRecord && !im.fields[parsed.Keys[i]]:
			im.ignored = append(im.ignored, parsed.Keys[i])
			continue
		case parsed.Kind == tlatext.Record:
			parts = append(parts, h.String(parsed.Keys[i]))
		case parsed.Kind == tlatext.Function:
			parts = append(parts, im.convert(parsed.Keys[i], depth+1))
		}
		parts = append(parts, im.convert(item, depth+1))
	}
	switch parsed.Kind {
	case tlatext.Set:
		return h.Set(parts...)
	case tlatext.Sequence:
		return h.Tuple(parts...)
	}
	base := h.Begin()
	h.PushAll(parts)
	return h.EndPairs(base)
}

// atom fails for a value that the trace abbreviates, and for an infinite set.
func (im *importer) atom(text string) (v value.Value) {
	h := im.heap
	low, high, isRange := strings.Cut(text, "..")
	switch n, err := strconv.Atoi(text); {
	case err == nil:
		return h.Int(n)
	case text == "TRUE" || text == "FALSE":
		return value.Bool(text == "TRUE")
	case isRange && tlatext.IsInteger(low) && tlatext.IsInteger(high):
		return h.Range(h.AsInt(im.atom(low)), h.AsInt(im.atom(high)))
	case tlatext.IsModelValue(text) && !slices.Contains([]string{"Nat", "Int", "STRING", "BOOLEAN"}, text):
		return h.Model(text)
	}
	if s, err := strconv.Unquote(text); err == nil {
		v = h.String(s)
	}
	if v == value.None || h.Show(v, transition.MaxShown) != text {
		value.Fail("%s is not a literal", text)
	}
	return v
}
