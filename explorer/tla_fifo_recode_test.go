package explorer_test

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"testing"

	"mc/explorer"
	"mc/model"
	"mc/model/transition"
)

// toyRecoder changes the encoding before two of every three levels. An encoding inverts
// the words of a state and puts them after some padding. A padding of 0 selects the original.
type toyRecoder struct {
	original        *transition.System
	reduction       transition.Reduction
	paddings        []int
	levels, recodes int
	padding         int
	states          uint64
}

func newToyRecoder(original *transition.System, r transition.Reduction) transition.Recoder {
	return &toyRecoder{original: original, reduction: r, paddings: []int{1, 3, 0, 2}}
}

func (r *toyRecoder) Recode(p transition.Progress) *transition.Recoding {
	if p.States-p.Frontier < r.states {
		panic(fmt.Sprintf("%+v follows %d states", p, r.states))
	}
	last := r.system(r.padding).New()
	p.State(p.States-1, last)
	r.decode(r.padding, last)
	if r.states, r.levels = p.States, r.levels+1; r.levels%3 == 0 || r.levels > 40 {
		return nil
	}
	from := r.padding
	r.padding, r.recodes = r.paddings[r.recodes%len(r.paddings)], r.recodes+1
	return r.recoding(from, r.padding)
}

func (r *toyRecoder) Restore() *transition.Recoding { return r.recoding(r.padding, 0) }

func (r *toyRecoder) Notes() []string { return []string{fmt.Sprint(r.recodes, " changes")} }

func (r *toyRecoder) recoding(from, to int) *transition.Recoding {
	sys := r.system(to)
	return &transition.Recoding{System: sys, NewConverter: func() func(a, b transition.Ptr) {
		return func(a, b transition.Ptr) { sys.Copy(b, r.encode(to, r.decode(from, a))) }
	}}
}

func (r *toyRecoder) layout(padding int) *transition.System {
	return transition.NewSystem(reflect.ArrayOf(padding+r.original.Words(), reflect.TypeFor[uint64]()))
}

func (r *toyRecoder) encode(padding int, s transition.Ptr) transition.Ptr {
	if padding == 0 {
		return s
	}
	words := slices.Repeat([]uint64{uint64(padding)}, padding)
	for _, word := range r.original.State(s).Words() {
		words = append(words, ^word)
	}
	return transition.PtrOf(&words[0])
}

func (r *toyRecoder) decode(padding int, s transition.Ptr) transition.Ptr {
	if padding == 0 {
		return s
	}
	words := slices.Clone(r.layout(padding).WordsOf(s))
	if words[0] != uint64(padding) {
		panic("the state has another encoding")
	}
	for i := range words {
		words[i] = ^words[i]
	}
	return transition.PtrOf(&words[padding])
}

// system returns the model in an encoding. It has no Canonical, so its Key includes the symmetry.
func (r *toyRecoder) system(padding int) *transition.System {
	if padding == 0 {
		return r.original
	}
	m, sys := r.original.ForWorker(), r.layout(padding)
	in := func(s transition.Ptr) transition.Ptr { return r.decode(padding, s) }
	sys.Name, sys.Rules, sys.SideData = m.Name, m.Rules, m.SideData
	sys.NewWorker = func() *transition.System { return r.system(padding) }
	steps, keys := m.NewStepper(transition.Exact), m.NewStepper(r.reduction)
	sys.SetNext(func(s transition.Ptr, emit func(model.Action, transition.Ptr)) error {
		var list []transition.Transition
		err := steps.Successors(in(s), func(st *transition.Step) {
			list = append(list, transition.Transition{Action: st.Action, After: m.State(st.State)})
		})
		for _, step := range list {
			emit(step.Action, r.encode(padding, step.After.Ptr()))
		}
		return errors.Unwrap(err)
	})
	sys.ListNext = func(s transition.Ptr) (states []uint64, rules []uint16, ok bool) {
		err := sys.Next()(s, func(a model.Action, after transition.Ptr) {
			states, rules = append(states, sys.WordsOf(after)...), append(rules, a.Rule)
		})
		return states, rules, err == nil && len(rules) != 2
	}
	for _, p := range m.Properties {
		if state := p.State; state != nil {
			p.State = func(s transition.Ptr) error { return state(in(s)) }
		}
		if step := p.Step; step != nil {
			p.Step = func(a transition.Ptr, by model.Action, b transition.Ptr) error { return step(in(a), by, in(b)) }
		}
		sys.Properties = append(sys.Properties, p)
	}
	if m.Within != nil {
		sys.Within = func(s transition.Ptr) bool { return m.Within(in(s)) }
	}
	if m.ActionConstraint != nil {
		sys.ActionConstraint = func(a, b transition.Ptr) bool { return m.ActionConstraint(in(a), in(b)) }
	}
	if m.Key != nil || keys.Reduces() {
		sys.KeyWords = padding + max(m.KeyWords, m.Words())
		sys.Key = func(s transition.Ptr, key []uint64) { copy(key[padding:], keys.Identity(in(s))) }
	}
	if t := m.Temporal; t != nil {
		sys.Temporal = &transition.Temporal{Fairness: t.Fairness, Properties: t.Properties,
			State: func(atom int, s transition.Ptr) bool { return t.State(atom, in(s)) },
			Step:  func(atom int, a, b transition.Ptr) bool { return t.Step(atom, in(a), in(b)) }}
	}
	return sys
}

func TestRecodingKeepsSums(t *testing.T) {
	for _, seed := range []uint64{0, 5, 10, 15} {
		m := randomInterpreted(seed, 300)
		opt := m.options(2)
		opt.Sums = true
		m.recodes = false
		plain := m.expect(t, opt, m.reference())
		m.recodes = true
		recoded := m.expect(t, opt, m.reference())
		if !slices.Equal(plain.Sums, recoded.Sums) || plain.Forgets != recoded.Forgets || plain.Encoding != nil || len(recoded.Encoding) != 1 {
			t.Errorf("%+v: got %+v and %+v", m, plain, recoded)
		}
	}
}

func TestRecodingWithinMemory(t *testing.T) {
	for memory, want := range map[uint64]model.Verdict{1 << 20: model.HoldsWithinBounds, 1 << 25: model.Holds} {
		sys := wideTree(10_000, 1)
		sys.NewRecoder = func(m *transition.System, r transition.Reduction) transition.Recoder {
			return &toyRecoder{original: m, reduction: r, paddings: []int{20, 1}}
		}
		r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Memory: memory, Workers: 2})
		if err != nil || r.Verdict != want || r.StoreBytes > memory || r.Cut.By(explorer.Memory) == (r.States.Distinct == 20_000) {
			t.Errorf("%d bytes: got %+v, %v", memory, r, err)
		}
	}
}
