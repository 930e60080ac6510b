package transition

// These are the only generic functions of the core. Go compiles them for each
// state type, so they delegate everything that does not need the type.

import (
	"fmt"
	"reflect"
	"unsafe"

	"mc/model"
)

// Of converts a typed Go model to a [System], on which searches run. The System shares the
// properties of m. It also shares the rules, unless the type S contains pointers. Of returns nil if
// m is nil.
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

// ModelOf converts a System back to a model with the state type S. It is the inverse of [Of]. It
// panics if the states of sys and the type S differ in size.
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

// PtrOf casts a pointer to a typed state to an untyped [Ptr], without copying the state.
func PtrOf[S any](s *S) Ptr { return Ptr(unsafe.Pointer(s)) }

// As casts an untyped [Ptr] to a pointer to S, without copying the state or checking its type. It
// is the inverse of [PtrOf].
func As[S any](s Ptr) *S { return (*S)(unsafe.Pointer(s)) }

// StateOf copies the typed state *s into an immutable, untyped [State].
func StateOf[S any](s *S) State { return newState(PtrOf(pin(s)), unsafe.Sizeof(*s)) }

// ValueOf copies an untyped [State] into a value of type S. It is the inverse of [StateOf]. The
// zero State yields the zero S.
func ValueOf[S any](s State) (value S) {
	copy(bytesAt(PtrOf(&value), unsafe.Sizeof(value)), s.padded)
	return value
}

// PropertyOf casts a typed property to an untyped [Property], without copying it.
func PropertyOf[S comparable](p *model.Property[S]) *Property { return (*Property)(unsafe.Pointer(p)) }

// PathOf copies a trace with typed states into a [Path] with untyped states. It returns nil if p is
// nil.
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

// TypedPath copies a [Path] with untyped states into a trace with states of type S. It is the
// inverse of [PathOf], and returns nil if p is nil.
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

// LassoOf copies a lasso (a trace that ends in a cycle) with typed states into a [Lasso] with
// untyped states. It returns nil if l is nil.
func LassoOf[S comparable](l *model.Lasso[S]) *Lasso {
	if l == nil {
		return nil
	}
	return &Lasso{Path: *PathOf(&l.Path), Loop: l.Loop}
}

// TemplateOf converts a typed model template to a [Template], which builds Systems.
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
