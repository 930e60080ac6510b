package reduce

import (
	"encoding/binary"
	"hash/fnv"
	"math/bits"
	"reflect"
	"slices"
	"sync"
	"unsafe"

	"mc/internal/base/statelayout"
	"mc/model/kafka/internal/protocol"
)

// mark hashes each broker's own fields and what the controller records about it.
func (c *canon) mark(s *protocol.State, m *marks) {
	var own marks
	if c.news || c.waits {
		c.hashPast(s, &own)
	}
	c.hashKept(&s.Brokers, &own)
	t := standings(s)
	for b := range c.brokers {
		x := &s.Brokers[b]
		self := relation{member(setsOf(x), nodesOf(x), b), numbersOf(x, b)}
		sum := own[b] + (t.of(b).mixed()+self.mixed())*c.factor
		m[b] = mix(sum)
	}
}

// hashKept adds to m a hash of the fields of each broker that no renaming changes.
func (c *canon) hashKept(x *[protocol.MaxBrokers]protocol.Broker, m *marks) {
	var m0, m1, m2, m3, m4 uint64
	for _, w := range c.kept {
		if w.rotate != 0 { // Only a field that has moved since the release needs a rotation.
			for b := range m {
				m[b] += bits.RotateLeft64(wordAt(&x[b], w.at)&w.bits, w.rotate) * w.factor
			}
			continue
		}
		term := func(b int) uint64 { return (wordAt(&x[b], w.at) & w.bits) * w.factor }
		m0, m1, m2, m3, m4 = m0+term(0), m1+term(1), m2+term(2), m3+term(3), m4+term(4)
	}
	m[0], m[1], m[2], m[3], m[4] = m[0]+m0, m[1]+m1, m[2]+m2, m[3]+m3, m[4]+m4
}

// refine mixes into each mark the broker's relations to the others, and their marks.
func (c *canon) refine(related *relations, m *marks) {
	sums := *m
	for i := range c.brokers {
		for k := range i {
			ik, ki := related[i][k].mixed(), related[k][i].mixed()
			sums[i] += mix(m[k]+ki) + mix(m[k]-ik)
			sums[k] += mix(m[i]+ik) + mix(m[i]-ki)
		}
	}
	for b := range c.brokers {
		m[b] = mix(sums[b])
	}
}

const odd = 0xd6e8feb86659fd93

// mix multiplies by a large odd number and folds the result.
func mix(x uint64) uint64 {
	hi, lo := bits.Mul64(x^0x9e3779b97f4a7c15, odd)
	return hi ^ lo
}

// relation is what one party records about a broker: set memberships, one per byte, and numbers.
type relation struct{ sets, numbers uint64 }

func (w relation) mixed() uint64 { return mix(w.sets ^ w.numbers*odd) }

// eachSet has the lowest bit of each of eight sets.
const eachSet = 0x0101010101010101

// nodeBits has bit 8b set for the node of broker b, and no bit for Nobody.
var nodeBits = [256]uint64{0, 1, 1 << 8, 1 << 16, 1 << 24, 1 << 32}

// member extracts broker b from eight sets, one per byte, and from a union of shifted nodeBits.
func member(sets, nodes uint64, b int) uint64 { return sets>>(b&7)&eachSet | nodes>>(b&7*8)&0xff }

// relations holds at [i][k] what broker i records about broker k.
type relations [protocol.MaxBrokers][protocol.MaxBrokers]relation

// fillRelations fills the broker's row of the relations.
func fillRelations(x *protocol.Broker, row []relation) {
	nodes := nodesOf(x)
	if !tracksOthers(x) {
		for b := range row {
			row[b] = relation{sets: member(0, nodes, b)}
		}
		return
	}
	sets := setsOf(x)
	for b := range row {
		row[b] = relation{member(sets, nodes, b), numbersOf(x, b)}
	}
}

// setsOf returns the broker's sets of brokers, one per byte.
func setsOf(x *protocol.Broker) uint64 {
	return uint64(x.Isr) | uint64(x.Change.Brokers)<<8 | uint64(x.Gone)<<16 | uint64(x.Sessions)<<24 |
		uint64(x.Failed)<<32 | uint64(x.Starved)<<40 | uint64(x.Request.Isr)<<48
}

// nodesOf returns the single brokers that the broker refers to.
func nodesOf(x *protocol.Broker) uint64 { return nodeBits[x.Leader]<<1 | nodeBits[x.Response.From]<<2 }

// numbersOf returns the offsets and broker epochs that the broker records for broker b.
func numbersOf(x *protocol.Broker, b int) uint64 {
	r := &x.Remotes[b]
	return uint64(r.End) | uint64(r.LeaderEnd)<<8 | uint64(r.Incarnation)<<16 | uint64(x.Request.Incarnations[b])<<24 |
		uint64(protocol.Bit(r.CaughtUp))<<32
}

// standing is what the controller, the clients and the history record about brokers.
type standing struct {
	s                 *protocol.State
	sets, more, nodes uint64
}

func standings(s *protocol.State) standing {
	k := &s.Controller
	return standing{s, uint64(k.Isr) | uint64(k.Elr)<<8 | uint64(k.LastKnown)<<16 | uint64(k.Fenced)<<24 | uint64(k.ShuttingDown)<<32 |
		uint64(k.Removed)<<40 | uint64(k.Adding)<<48 | uint64(k.Removing)<<56,
		uint64(k.Offline) | uint64(k.Decided.Isr)<<8 | uint64(s.Alter.Isr)<<16 | uint64(s.Ghosts.Suspects)<<24,
		nodeBits[k.Leader]<<1 | nodeBits[k.Decided.Leader]<<2 | nodeBits[s.Alter.From]<<3 | nodeBits[s.Reader.From]<<4}
}

// of returns the part about broker b.
func (t standing) of(b int) relation {
	return relation{member(t.sets, t.nodes, b),
		t.more>>(b&7)&eachSet | uint64(t.s.Controller.Incarnations[b])<<32 | uint64(t.s.Alter.Incarnations[b])<<40}
}

// hashPast hashes into m what older metadata and waiting requests record about each broker.
// Brokers form the inner loop, so that their multiplications overlap.
func (c *canon) hashPast(s *protocol.State, m *marks) {
	hashes := m[:c.brokers]
	for i := range s.Published {
		v := &s.Published[i]
		flags := setBits(v.Isr) | setBits(v.Removed)<<1 | nodeBits[v.Leader]<<2
		for b, h := range hashes {
			hashes[b] = mix(h ^ flags&0xff)
			flags >>= 8
		}
	}
	for _, w := range &s.Outlived {
		if b := w.At().Index(); b >= 0 && b < len(hashes) {
			hashes[b] = mix(hashes[b] ^ uint64(w.End()))
		}
	}
}

// setBits has bit 8b set for each member b.
func setBits(x protocol.BrokerSet) uint64 {
	return uint64(x) * (1 | 1<<7 | 1<<14 | 1<<21 | 1<<28) & eachSet
}

// brokerNumbers locates the numbers of a Broker in its released layout.
var brokerNumbers = sync.OnceValue(func() (numbers []statelayout.Number) {
	state, err := statelayout.Parse(statelayout.Released(reflect.TypeFor[protocol.State]()))
	if err == nil {
		i := slices.IndexFunc(state.Fields, func(f statelayout.Field) bool { return f.Name == "Brokers" })
		err = state.Fields[i].Layout.Elem.Walk(reflect.TypeFor[protocol.Broker](), func(n statelayout.Number) { numbers = append(numbers, n) })
	}
	if err != nil {
		panic("kafka: released state layout: " + err.Error())
	}
	return numbers
})

// markWords returns the terms of a polynomial hash over the bytes of a broker that are
// set in both mask and used, and the factor of the hash's initial value.
//
// The hash selects the representative under symmetry, and certificates hold digests of
// representatives. It therefore follows the released layout, wherever the fields are now.
func markWords(mask, used *protocol.Broker) (words []word, factor uint64) {
	const size = unsafe.Sizeof(protocol.Broker{})
	maskBytes, usedBytes := (*[size]byte)(unsafe.Pointer(mask)), (*[size]byte)(unsafe.Pointer(used))
	released := map[int][]word{} // by index of the word in the released layout
	last := -1
	for _, n := range brokerNumbers() {
		for i := range n.Type.Size() {
			from, to := n.From+i, n.To+int(i)
			if maskBytes[from]&usedBytes[from] == 0 {
				continue
			}
			var one [8]byte
			one[from%8] = 0xff
			w := word{at: from &^ 7, bits: binary.NativeEndian.Uint64(one[:])}
			w.rotate = -bits.TrailingZeros64(w.bits)
			if n.To < 0 {
				h := fnv.New64a()
				h.Write(append([]byte(n.Path), byte(i)))
				w.factor = mix(h.Sum64()) | 1
				words = append(words, w)
				continue
			}
			w.rotate += to % 8 * 8
			released[to/8], last = mergeWord(released[to/8], w), max(last, to/8)
		}
	}
	factor = 1
	for i := last; i >= 0; i-- {
		if len(released[i]) > 0 {
			factor *= odd
		}
		for _, w := range released[i] {
			w.factor = factor
			words = append(words, w)
		}
	}
	return words, factor
}

// mergeWord appends w, or extends the last word if one load and rotation serve both.
func mergeWord(words []word, w word) []word {
	if n := len(words); n > 0 && words[n-1].at == w.at && words[n-1].rotate == w.rotate {
		words[n-1].bits |= w.bits
		return words
	}
	return append(words, w)
}
