package transition

// These are the only generic functions of the core. Go compiles them for each
// state type, so they delegate everything that does not need the type.

import (
	"fmt"
	"reflect"
	"unsafe"

	"mc/model"
)

// Of returns the untyped form of m, which shares the rules and properties of m.
func Of[S comparable](m *model.Model[S]) *System {
	if m == nil {
		return nil
	}
	pins := needsPinning(reflect.TypeFor[S]())
	if pins {
		m = pinning(m)
	}
	sys := systemOf(unsafe.Pointer(m), m.Layout(), unsafe.Sizeof(*m.Widest))
	if initial := m.Init; initial != nil {
		sys.Init = func(add func(Ptr)) {
			state := new(S)
			initial(func(s S) {
				if *state = s; pins {
					*state = *pin(state)
				}
				add(PtrOf(state))
			})
		}
	}
	return sys
}

//go:noinline
func systemOf(m unsafe.Pointer, layout reflect.Type, size uintptr) *System {
	sys := &System{definition: *(*definition)(m), layout: layout, size: size}
	sys.definition.Init = nil
	return sys
}

// ModelOf is the inverse of [Of]. It panics if the states of sys have another size than S.
func ModelOf[S comparable](sys *System) *model.Model[S] {
	var state *S
	m := (*model.Model[S])(cloneDefinition(sys, unsafe.Sizeof(*state)))
	if initial := sys.Init; initial != nil {
		m.Init = func(add func(S)) { initial(func(s Ptr) { add(*As[S](s)) }) }
	}
	return m
}

//go:noinline
func cloneDefinition(sys *System, size uintptr) unsafe.Pointer {
	if size != sys.size {
		panic(fmt.Sprintf("core: a state of %s has %d bytes, not %d", sys.Name, sys.size, size))
	}
	clone := sys.definition
	return unsafe.Pointer(&clone)
}

// PtrOf returns s as an untyped pointer.
func PtrOf[S any](s *S) Ptr { return Ptr(unsafe.Pointer(s)) }

// As is the inverse of [PtrOf].
func As[S any](s Ptr) *S { return (*S)(unsafe.Pointer(s)) }

// StateOf returns an immutable copy of s.
func StateOf[S any](s *S) State { return newState(PtrOf(pin(s)), unsafe.Sizeof(*s)) }

// ValueOf is the inverse of [StateOf]. The zero State yields the zero S.
func ValueOf[S any](s State) (value S) {
	copy(bytesAt(PtrOf(&value), unsafe.Sizeof(value)), s.padded)
	return value
}

// PropertyOf returns p as an untyped property, without copying it.
func PropertyOf[S comparable](p *model.Property[S]) *Property { return (*Property)(unsafe.Pointer(p)) }

// PathOf returns an untyped copy of p, or nil if p is nil.
func PathOf[S comparable](p *model.Path[S]) *Path {
	if p == nil {
		return nil
	}
	out := &Path{Start: StateOf(&p.Start)}
	if p.Steps != nil {
		out.Steps = make([]Transition, len(p.Steps))
	}
	for i := range p.Steps {
		out.Steps[i] = Transition{Action: p.Steps[i].Action, After: StateOf(&p.Steps[i].After)}
	}
	return out
}

// TypedPath is the inverse of [PathOf].
func TypedPath[S comparable](p *Path) *model.Path[S] {
	if p == nil {
		return nil
	}
	out := &model.Path[S]{Start: ValueOf[S](p.Start)}
	if p.Steps != nil {
		out.Steps = make([]model.Transition[S], len(p.Steps))
	}
	for i, step := range p.Steps {
		out.Steps[i].Action, out.Steps[i].After = step.Action, ValueOf[S](step.After)
	}
	return out
}

// LassoOf returns an untyped copy of l, or nil if l is nil.
func LassoOf[S comparable](l *model.Lasso[S]) *Lasso {
	if l == nil {
		return nil
	}
	return &Lasso{Path: *PathOf(&l.Path), Loop: l.Loop}
}

// TemplateOf returns the untyped form of t.
func TemplateOf[S comparable](t model.Template[S]) Template {
	build := t.New
	return Template{
		profile: newProfileSource(*untyped.TemplateProfile(unsafe.Pointer(&t))),

		Name: t.Name, Doc: t.Doc, Constants: t.Constants, Variants: t.Variants, Terms: t.Terms, Impacts: t.Impacts,
		Layout: reflect.TypeFor[S](),
		New: func(v model.Values) (*System, error) {
			m, err := build(v)
			return Of(m), err
		},
	}
}
