package predicate

import (
	"errors"
	"fmt"
	"strings"
	"sync"

	"mc/model"
	"mc/model/transition"
)

// Memory is the room that a state has for what questions have seen: bit i, the lowest
// of the first byte first, is the i-th thing that some once asks for. No rule and no
// property of the model itself touches it.
type Memory [4]uint8

func (m *Memory) seen() (bits uint64) {
	for i, b := range m {
		bits |= uint64(b) << (8 * i)
	}
	return bits
}

func (m *Memory) remember(bits uint64) {
	for i := range m {
		m[i] = uint8(bits >> (8 * i))
	}
}

// remembered is a predicate and where its bits begin.
type remembered struct {
	*Predicate
	name  string
	first int
}

// memory are the predicates of a run, and where a state remembers for them.
type memory struct {
	room func(s State) *Memory
	all  []remembered
}

// seenBy is what a state has seen of a predicate whose bits begin at first.
func (m *memory) seenBy(s transition.Ptr, first int) uint64 {
	if m.bits() == 0 {
		return 0
	}
	return m.room(State(s)).seen() >> first
}

// look adds to a state what is so in it.
func (m *memory) look(s transition.Ptr) {
	seen := m.room(State(s)).seen()
	for _, p := range m.all {
		mask := uint64(1)<<p.Bits - 1
		seen |= p.Look(State(s), seen>>p.first) & mask << p.first
	}
	m.room(State(s)).remember(seen)
}

// bits is how many there are.
func (m *memory) bits() (n int) {
	for _, p := range m.all {
		n += p.Bits
	}
	return n
}

// lane is what was seen, for people.
func (m *memory) lane(s transition.Ptr) model.Lane {
	lane, seen := model.Lane{Name: "asked"}, m.room(State(s)).seen()
	for _, p := range m.all {
		if p.Bits == 0 {
			continue
		}
		words := strings.Join(p.once(seen>>p.first), "; ")
		if words == "" {
			words = "nothing yet"
		}
		lane.Fields = append(lane.Fields, model.Field{Name: p.name + " has seen", Value: words})
	}
	return lane
}

// once are what was seen, in words.
func (p *Predicate) once(seen uint64) (all []string) {
	for _, s := range p.memory {
		for i := range s.size {
			if seen>>(s.first+i)&1 == 0 {
				continue
			}
			text, rest := s.text, i
			for k := len(s.names) - 1; k >= 0; k-- {
				b := s.names[k]
				text += fmt.Sprintf(", %s %s", b.name, b.typ.words(b.least+rest%b.size))
				rest /= b.size
			}
			all = append(all, text)
		}
	}
	return all
}

// remembering makes the states of a model remember.
func (m *memory) remembering(of *transition.System) {
	plain := *of
	of.Init = func(add func(transition.Ptr)) {
		plain.Init(func(s transition.Ptr) {
			s = plain.Clone(s)
			m.look(s)
			add(s)
		})
	}
	of.Rules = nil
	for i := range plain.Rules {
		of.Rules = append(of.Rules, m.rule(plain, plain.Rules[i]))
	}
	of.Canonical, of.Asymmetric = nil, "a once predicate remembers identities, which symmetry reduction would discard"
	if plain.Widest != nil {
		of.Widest = plain.Clone(plain.Widest)
		m.room(State(of.Widest)).remember(1<<m.bits() - 1)
	}
	of.View = func(s transition.Ptr) model.View {
		v := plain.Describe(s)
		v.Lanes = append(v.Lanes, m.lane(s))
		return v
	}
}

// rule is a rule whose successors remember besides.
func (m *memory) rule(alone transition.System, r transition.Rule) transition.Rule {
	alone.Rules, alone.Widest = []transition.Rule{r}, nil
	alone.Rules[0].Absent = false
	relays := &sync.Pool{New: func() any { return newRelay(m, &alone) }}
	r.Expand = func(s transition.Ptr, out *transition.Steps) {
		if x := relays.Get().(*relay); x.expand(s, out) {
			relays.Put(x)
		}
	}
	return r
}

// relay expands the only rule of sys, and forwards each successor with its history
// updated. It leaves panics to the search that called the rule.
type relay struct {
	sys     *transition.System
	stepper *transition.BatchStepper
	arity   int
	out     *transition.Steps
}

func newRelay(m *memory, sys *transition.System) *relay {
	const batch = 16
	x := &relay{sys: sys, arity: len(sys.Rules[0].Params)}
	x.stepper = sys.NewBatchStepper(transition.Exact, batch, func(actions []model.Action) {
		for i := range actions {
			next := x.out.Step(actions[i].Args[:x.arity]...)
			sys.Copy(next, x.stepper.At(i))
			m.look(next)
		}
	})
	x.stepper.WithArgs(true)
	x.stepper.NoteStops(true)
	return x
}

// expand forwards the successors of s to out. A relay is not reusable after an overflow.
func (x *relay) expand(s transition.Ptr, out *transition.Steps) (reusable bool) {
	x.out = out
	x.sys.Copy(x.stepper.Current(), s)
	x.stepper.Gather()
	x.stepper.Flush()
	x.out = nil
	for _, stop := range x.stepper.Stops() {
		if stop.Any {
			out.Stopped(stop.By)
		} else {
			out.Stopped(stop.By, stop.Action.Args[:x.arity]...)
		}
	}
	overflow, failed := errors.AsType[*transition.Error](x.stepper.Overflow())
	if failed {
		out.Overflow(overflow.Cause)
	}
	return !failed
}
