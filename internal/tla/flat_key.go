package tla

// This file applies SYMMETRY and VIEW to packed states.

import (
	"slices"
	"sync"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
	"mc/model/transition"
)

func (w *flatWorker) replaceKey(sys *transition.System) {
	symmetric := w.reduction == transition.Symmetry && w.base.Canonical != nil
	sys.Canonical = nil
	switch {
	case w.base.Key != nil:
		viewKey, words := w.newViewKey()
		least := make([]uint64, w.words, w.words+16) // The padding avoids false sharing between workers.
		sys.KeyWords = words
		sys.Key = func(s transition.Ptr, key []uint64) {
			state := w.packed(s)
			if symmetric { // The view of a state depends on which image is the representative.
				w.leastImage(least, state)
				state = least
			}
			viewKey(key, state)
		}
	case symmetric && !w.program.HasImages():
		sys.KeyWords, sys.Key = w.words, func(s transition.Ptr, key []uint64) { w.leastImage(key, w.packed(s)) }
	case symmetric:
		sys.KeyWords = w.words
		sys.Key = func(s transition.Ptr, key []uint64) {
			found := false
			if w.convert(func() { found = w.machine.Representative(key, w.packed(s)) }); !found {
				w.leastImage(key, w.packed(s))
			}
		}
	}
}

// leastImage sets least to the representative that TLC chooses for a state.
func (w *flatWorker) leastImage(least, state []uint64) {
	found := false
	if w.convert(func() { found = w.machine.Least(least, state) }); !found {
		decoded := w.decode(0, transition.PtrOf(&state[0]))
		w.base.Canonical(decoded)
		w.encode(least, decoded)
	}
}

// A flatView lists the components of a VIEW. Unlike a viewPart, a component can be within a LET.
type flatView struct {
	variables []int
	functions []*ir.Expr  // the other components
	places    []viewPlace // by function
	splits    int
}

// A viewPlace says where a component is in the value of a viewPart.
type viewPlace struct {
	part int
	path []viewStep
}

// A viewStep selects an operand of a tuple or record.
type viewStep struct {
	of      *ir.Expr
	operand int
}

// newFlatView returns the components of a worker's view.
func newFlatView(parts []viewPart) *flatView {
	v := new(flatView)
	for i, part := range parts {
		v.add(part.expr, nil, viewPlace{part: i})
	}
	return v
}

// add adds the components of e, which is within the given LET expressions.
func (v *flatView) add(e *ir.Expr, lets []*ir.Expr, at viewPlace) {
	v.splits++
	switch splits := v.splits < maxViewSplits; {
	case e.Op == ir.Var:
		v.variables = append(v.variables, e.Var.Index)
	case splits && (e.Op == ir.Tuple || e.Op == ir.Record && len(slices.Compact(slices.Sorted(slices.Values(e.Fields)))) == len(e.Fields)):
		for i, operand := range e.Args {
			v.add(operand, lets, viewPlace{at.part, append(slices.Clip(at.path), viewStep{e, i})})
		}
	case splits && isAbbreviation(e):
		v.add(e.Def.Body, lets, at)
	case splits && e.Op == ir.Let:
		v.add(e.Args[0], append(slices.Clip(lets), e), at)
	default:
		for _, let := range slices.Backward(lets) {
			enclosing := *let
			enclosing.Args, e = []*ir.Expr{e}, &enclosing
		}
		v.functions, v.places = append(v.functions, e), append(v.places, at)
	}
}

// in returns the component in a key of the original System.
func (at viewPlace) in(h *value.Heap, key []uint64) value.Value {
	v := value.Value(key[at.part/2] >> (at.part % 2 * 32))
	for _, step := range at.path {
		if step.of.Op == ir.Tuple {
			v = h.Items(v)[step.operand]
		} else {
			v = h.Find(v, h.String(step.of.Fields[step.operand]))
		}
	}
	return v
}

// newViewKey returns a function that writes the view of a state to a key of zeroed words, and their
// number. A key has the bits of the components that are variables, and then the handles of the others.
func (w *flatWorker) newViewKey() (viewKey func(key, state []uint64), words int) {
	variables, masked := w.program.Layout().NewView(w.view.variables), 0
	if len(w.view.variables) > 0 {
		masked = w.words
	}
	original, heap := make([]uint64, w.base.KeyWords), sync.OnceValue(w.spec.program.Table().NewHeap)
	return func(key, state []uint64) {
		if masked > 0 && !variables.Mask(key, state) {
			w.convert(func() { w.machine.Key(key[:masked], variables, state) })
		}
		evaluated := false
		for i, at := range w.view.places {
			w.account = otherAccount
			v, ok := w.machine.Component(i, state)
			if !ok {
				if !evaluated {
					clear(original)
					w.base.Key(w.decode(0, transition.PtrOf(&state[0])), original)
				}
				v, evaluated = at.in(heap(), original), true
			}
			key[masked+i/2] |= uint64(v) << (i % 2 * 32)
		}
	}, max(1, masked+(len(w.view.places)+1)/2)
}
