package model

// This file rebuilds the properties of a model that has lost some actions.

import (
	"reflect"
	"runtime"
	"slices"
)

// rebuildProperties returns the properties of m for reduced, in the same order.
// Properties that Claims defines only for reduced come last.
func rebuildProperties(m, reduced *untypedModel) []Property[raw] {
	before := m.Claims(func(rule string) bool { return m.Rule(rule) >= 0 })
	after := m.Claims(func(rule string) bool { return reduced.Rule(rule) >= 0 })
	list := make([]Property[raw], 0, len(m.Properties))
	for _, p := range m.Properties {
		original, rebuilt := findProperty(before, p.Name), findProperty(after, p.Name)
		switch {
		case original == nil || !sameDefinition(&p, original):
			list = append(list, p)
		case rebuilt != nil:
			if p.OnRequest != original.OnRequest {
				rebuilt.OnRequest = p.OnRequest
			}
			list = append(list, *rebuilt)
		}
	}
	for _, p := range after {
		if findProperty(before, p.Name) == nil && findProperty(list, p.Name) == nil {
			list = append(list, p)
		}
	}
	return list
}

func findProperty(list []Property[raw], name string) *Property[raw] {
	for i := range list {
		if list[i].Name == name {
			return &list[i]
		}
	}
	return nil
}

// sameDefinition reports whether the same source code decides both properties.
func sameDefinition(p, q *Property[raw]) bool {
	functions := func(p *Property[raw]) []any {
		return []any{p.State, p.Step, p.Goal, p.From, p.To, p.Taken, p.Premise}
	}
	return p.Kind == q.Kind && slices.EqualFunc(functions(p), functions(q), sameSource)
}

// sameSource reports whether two functions are both nil or start on the same line.
// Their addresses are not enough, because inlining duplicates function literals.
func sameSource(f, g any) bool {
	a, b := reflect.ValueOf(f).Pointer(), reflect.ValueOf(g).Pointer()
	if a == b || a == 0 || b == 0 {
		return a == b
	}
	fileA, lineA := runtime.FuncForPC(a).FileLine(a)
	fileB, lineB := runtime.FuncForPC(b).FileLine(b)
	return fileA == fileB && lineA == lineB
}
