package tla

// This file implements VIEW and SYMMETRY, which decide when two states count as one.

import (
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// viewPart is one component of a VIEW. A view is usually a tuple. Keying states by its
// components avoids interning a new tuple for every state. Stored runs contain these keys.
type viewPart struct {
	expr     *ir.Expr
	variable int
	code     *eval.Formula // nil if the component is the variable
	isAdded  bool          // mc has extended the view by the variable
}

// maxViewSplits limits the tuples and definitions that are taken apart. Definitions
// that use each other twice would otherwise yield exponentially many components.
const maxViewSplits = 256

func (s *Spec) compileView() error {
	if s.resolved.View == nil {
		return nil
	}
	for _, e := range viewComponents(s.resolved.View.Expr) {
		if e.Op == ir.Var {
			s.view = append(s.view, viewPart{expr: e, variable: e.Var.Index, isAdded: slices.Contains(s.addedToView(), e.Var.Name)})
			continue
		}
		code, err := s.program.Formula(e)
		if err != nil {
			return err
		}
		s.view = append(s.view, viewPart{expr: e, code: code})
	}
	return nil
}

func viewComponents(view *ir.Expr) (components []*ir.Expr) {
	splits := 0
	for pending := []*ir.Expr{view}; len(pending) > 0; pending = pending[1:] {
		switch e := pending[0]; {
		case splits < maxViewSplits && (e.Op == ir.Tuple || e.Op == ir.Record):
			pending, splits = append(pending, e.Args...), splits+1
		case splits < maxViewSplits && isAbbreviation(e):
			pending, splits = append(pending, e.Def.Body), splits+1
		default:
			components = append(components, e)
		}
	}
	return components
}

// isAbbreviation reports whether e is a name that its definition can replace.
func isAbbreviation(e *ir.Expr) bool {
	return e.Op == ir.Call && len(e.Args) == 0 && !e.Def.Recursive && !e.Def.Function
}

// addedToView returns the variables by which the model's own key extends the VIEW.
func (s *Spec) addedToView() []string {
	if len(s.views) == 0 || s.options.Lenient || !s.views[0].IsAdded || s.views[0].IsProbe {
		return nil
	}
	return s.views[0].Variables
}

// useView implements transition.Views.Use.
func (w *worker) useView(sys *transition.System, variables []string) {
	parts := slices.DeleteFunc(slices.Clone(w.spec.view), func(part viewPart) bool { return part.isAdded })
	for _, name := range variables {
		e := referenceTo(w.spec.resolved, name)
		parts = append(parts, viewPart{expr: e, variable: e.Var.Index, isAdded: true})
	}
	w.setView(sys, parts)
}

// setView makes a worker identify its states by the given components.
func (w *worker) setView(sys *transition.System, parts []viewPart) {
	w.view = parts
	sys.Key, sys.KeyWords = w.viewKey, max(1, (len(parts)+1)/2)
}

// viewKey packs the components of the view into key, which is zero.
func (w *worker) viewKey(s transition.Ptr, key []uint64) {
	state := w.state(s)
	for i, part := range w.view {
		var v value.Value
		if part.code == nil {
			v = state[part.variable]
		} else {
			var err error
			v, err = w.machine(0).Value(part.code, state, nil)
			failOn(err)
		}
		key[i/2] |= uint64(v) << (i % 2 * 32)
	}
}

func (s *Spec) compileSymmetry(m *eval.Machine) error {
	f := s.resolved.Symmetry
	if f == nil {
		return nil
	}
	code, err := s.program.Formula(f.Expr)
	if err != nil {
		return err
	}
	permutations, err := m.Value(code, nil, nil)
	if err != nil {
		return err
	}
	return catch(f.Span, func() { s.symmetry = m.Heap().NewGroup(permutations) })
}

// leastPermutation replaces s by the representative that TLC chooses for it.
func (w *worker) leastPermutation(s transition.Ptr) {
	if w.permuter == nil {
		w.permuter = w.heap().NewPermuter(w.spec.symmetry)
	}
	state := w.state(s)
	failOn(catch(w.spec.resolved.Symmetry.Span, func() { w.permuter.Least(state, state) }))
}
