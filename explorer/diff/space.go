// Package diff explores two models with the same kind of state together, to say
// in what they differ: the first level at which they reach different states, and for
// each rule a shortest schedule that the one takes and the other refuses.
//
//	p, err := diff.PartSystem(ctx, a, b, diff.Options{Most: 100_000})
//	g, err := diff.RefusalsSystem(ctx, a, b, diff.Options{Most: 100_000})
//
// It works alone and keeps every state that it finds, packed, with what led to it:
// it is for the beginning of a space, or for small ones, and says where it was cut.
package diff

import (
	"fmt"
	"unsafe"

	"mc/explorer/internal/pack"
	"mc/model/transition"
)

// Options say how far the two are followed.
type Options struct {
	Most     int  // states of each, or pairs: no more are expanded
	Symmetry bool // Part tells orbits apart, not states
}

// space numbers the states of one model by their packed normal forms.
type space struct {
	m       *transition.System
	stepper *transition.Stepper
	packer  *pack.Packer
	set     *transition.Set
	packed  []uint64       // the buffer of add
	loaded  transition.Ptr // the buffer of state
	err     error          // the first defect of the model
}

// spaces returns a space for each model. Both pack the bits that either model uses.
func spaces(a, b *transition.System, o Options) (both [2]*space, err error) {
	if a.Size() != b.Size() {
		return both, fmt.Errorf("between: models %s and %s have different state types", a.Name, b.Name)
	}
	mask := a.Mask()
	for i, bits := range b.Mask() {
		mask[i] |= bits
	}
	packer := pack.ForMask(mask)
	for i, m := range []*transition.System{a, b} {
		if m.Key != nil {
			return both, fmt.Errorf("between: model %s has a deduplication key, which comparisons do not support", m.Name)
		}
		if m.SideData != nil {
			return both, fmt.Errorf("between: model %s is interpreted, and comparisons support only compiled models", m.Name)
		}
		both[i] = &space{m: m, stepper: m.NewStepper(transition.ReductionFor(o.Symmetry)), packer: packer,
			set: transition.NewSet(8 * packer.Words()), packed: make([]uint64, packer.Words()+1), loaded: m.New()}
	}
	return both, nil
}

// add returns the number of a step's state, and whether the state is new.
func (x *space) add(st *transition.Step, parent int) (n int, added bool) {
	if stray := x.packer.Pack(&x.packed[0], unsafe.Pointer(st.Normal()), 1); stray != 0 {
		x.note(&transition.Error{Model: x.m.Name, Detail: "a state does not fit the encoding", Overflow: true})
	}
	return x.set.Add(transition.PtrOf(&x.packed[0]), parent, st.Action)
}

// state returns state n, which is valid until the next call.
func (x *space) state(n int) transition.Ptr {
	x.packer.Unpack(unsafe.Pointer(x.loaded), transition.As[uint64](x.set.At(n)))
	return x.loaded
}

// initial visits the initial states that satisfy the state constraint.
func (x *space) initial(visit func(*transition.Step)) {
	x.note(x.stepper.Initial(func(st *transition.Step) {
		if st.Within() {
			visit(st)
		}
	}))
}

// successors visits all steps from a state. It is not reentrant.
func (x *space) successors(s transition.Ptr, visit func(*transition.Step)) {
	x.note(x.stepper.Successors(s, visit))
}

func (x *space) note(err error) {
	if err != nil && x.err == nil {
		x.err = fmt.Errorf("between: %w", err)
	}
}
