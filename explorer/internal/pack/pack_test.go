package pack

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"unsafe"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
	"mc/model/transition"
)

// instructionSets returns every combination of instructions that this processor can execute.
func instructionSets() (sets []instructions) {
	all := availableInstructions
	for _, set := range []instructions{{}, {avx2: all.avx2}, {bmi2: all.bmi2}, all} {
		if !slices.Contains(sets, set) {
			sets = append(sets, set)
		}
	}
	return sets
}

// converter is a Packer or a Delta.
type converter interface {
	Pack(dst *uint64, src unsafe.Pointer, n int) uint64
	Unpack(dst unsafe.Pointer, src *uint64)
}

// converters returns every implementation for a mask, by name.
func converters(mask []byte, limit int) map[string]converter {
	all := map[string]converter{}
	for _, set := range instructionSets() {
		p := newPacker(mask, limit)
		p.instructions = set
		all[fmt.Sprintf("Packer%+v", set)], all[fmt.Sprintf("Delta%+v", set)] = p, p.NewDelta()
	}
	return all
}

// packBitByBit is the reference implementation of the packed layout.
func packBitByBit(state, mask []uint64, limit int) []uint64 {
	packed, pos := []uint64{0}, 0
	for i, m := range mask {
		if limit < 64 && m != 0 && pos%64+bits.OnesCount64(m) > limit {
			pos = (pos + 63) &^ 63
		}
		for ; m != 0; m &= m - 1 {
			if pos/64 == len(packed) {
				packed = append(packed, 0)
			}
			packed[pos/64] |= state[i] >> bits.TrailingZeros64(m) & 1 << (pos % 64)
			pos++
		}
	}
	return packed
}

func asBytes(words []uint64) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(&words[0])), len(words)*8)
}

// drawMask returns a mask with empty, full, typical and random stretches, and its size in bytes.
func drawMask(t *rapid.T, random *rand.Rand) (mask []uint64, size int) {
	size = 1 + random.IntN(rapid.SampledFrom([]int{1500, 200, 40}).Draw(t, "maximum size"))
	mask = make([]uint64, (size+7)/8)
	for stretch := range slices.Chunk(asBytes(mask)[:size], 1+random.IntN(200)) {
		kind := random.IntN(5)
		for i := range stretch {
			stretch[i] = []byte{0, 0, 0xff, 1<<random.IntN(4) - 1, byte(random.Uint32())}[kind]
		}
	}
	return mask, size
}

// TestRoundTrip compares every implementation with the reference along a random walk.
func TestRoundTrip(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
		mask, size := drawMask(t, random)
		limit := rapid.SampledFrom([]int{64, 64, 5, 20, 40}).Draw(t, "limit")
		all := converters(asBytes(mask)[:size], limit)
		parent := make([]uint64, len(mask))
		for range 4 {
			var states, want []uint64
			n := 1 + random.IntN(2*deltaBatch+2)
			for range n {
				state := slices.Clone(parent)
				for range []int{0, 1, 4, len(mask)}[random.IntN(4)] {
					i := random.IntN(len(mask))
					state[i] ^= []uint64{random.Uint64(), 1 << random.IntN(64)}[random.IntN(2)] & mask[i]
				}
				states, want = append(states, state...), append(want, packBitByBit(state, mask, limit)...)
			}
			const guard = 0xdead
			parent, want = states[:len(mask)], append(want, guard)
			for name, c := range all {
				got := slices.Repeat([]uint64{guard}, len(want))
				if stray := c.Pack(&got[0], unsafe.Pointer(&states[0]), n); stray != 0 || !slices.Equal(got, want) {
					t.Fatalf("%s packed %x with stray bits %x, want %x", name, got, stray, want)
				}
				back := slices.Clone(mask)
				if c.Unpack(unsafe.Pointer(&back[0]), &got[0]); !slices.Equal(back, parent) {
					t.Fatalf("%s unpacked %x, want %x", name, back, parent)
				}
				clear(back) // A rule that modifies its input must not affect packing.
			}
		}
	})
}

// TestShifters compares multiplication with the reference. Dense inputs cause the most carries.
func TestShifters(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
		for range 20 {
			for mask := ^uint64(0); mask != 0; mask &= random.Uint64() | random.Uint64() {
				compress, expand := newShifters(mask)
				n := bits.OnesCount64(mask)
				for x := ^uint64(0); x&mask != 0; x &= random.Uint64() | random.Uint64() {
					want := packBitByBit([]uint64{x}, []uint64{mask}, 64)[0]
					if got := compress.apply(x); got != want<<(64-n) {
						t.Fatalf("mask %x: compressed %x to %x, want %x", mask, x, got, want<<(64-n))
					}
					if got := expand.apply(want | x<<n); got != x&mask {
						t.Fatalf("mask %x: expanded %x to %x, want %x", mask, want, got, x&mask)
					}
				}
			}
		}
	})
}

// TestMany: states packed together come out as each by itself, and a stray
// bit in any of them is seen.
func TestMany(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		size := rapid.IntRange(1, 40).Draw(t, "bytes")
		widest := rapid.SliceOfN(rapid.SampledFrom([]byte{0, 1, 3, 0x1f, 0xff, 0xa5}), size, size).Draw(t, "widest")
		p := newPacker(widest, rapid.SampledFrom([]int{64, 20}).Draw(t, "limit"))
		const n = 5
		stride := (size + 7) &^ 7
		states := make([]byte, n*stride+8)
		for i := range n {
			for k, w := range widest {
				states[i*stride+k] = rapid.Byte().Draw(t, "b") & w
			}
		}
		together := make([]uint64, n*p.words+1)
		if stray := p.Pack(&together[0], unsafe.Pointer(&states[0]), n); stray != 0 {
			t.Fatalf("stray bits %x in states within the mask", stray)
		}
		single := make([]uint64, p.words)
		for i := range n {
			clear(single)
			p.Pack(&single[0], unsafe.Pointer(&states[i*stride]), 1)
			if got := together[i*p.words : (i+1)*p.words]; !slices.Equal(got, single) {
				t.Fatalf("state %d: %x together, %x by itself", i, got, single)
			}
		}
		at := rapid.IntRange(0, n*stride-1).Draw(t, "stray")
		if k := at % stride; k < size && widest[k] == 1 {
			states[at] |= 0x80
			if p.Pack(&together[0], unsafe.Pointer(&states[0]), n) == 0 {
				t.Fatalf("a stray bit of state %d was not seen", at/stride)
			}
		}
	})
}

// TestStray: a bit outside the mask is reported wherever it is.
func TestStray(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
		mask, size := drawMask(t, random)
		all := converters(asBytes(mask)[:size], 64)
		n := rapid.SampledFrom([]int{1, 2, 3, deltaBatch + 1}).Draw(t, "states")
		states, packed := make([]uint64, n*len(mask)), make([]uint64, n*len(mask))
		for word := range mask {
			state, at, bit := random.IntN(n), word*8+random.IntN(8), byte(1)<<random.IntN(8)
			clear(states)
			asBytes(states[state*len(mask):])[at] = bit
			want := at < size && asBytes(mask)[at]&bit == 0
			for name, c := range all {
				if got := c.Pack(&packed[0], unsafe.Pointer(&states[0]), n) != 0; got != want {
					t.Fatalf("%s: state %d, byte %d, bit %#x: stray is %t, want %t", name, state, at, bit, got, want)
				}
			}
		}
	})
}

type sample struct {
	On   bool
	Mark uint8
	Log  [3]uint16
}

func TestDefaultMaskAndFieldNames(t *testing.T) {
	if got, want := ForMask(transition.NewSystem(reflect.TypeFor[sample]()).Mask()).Bits(), 1+8+48; got != want {
		t.Errorf("bits %d, want %d: one for a boolean, all for the rest", got, want)
	}
	got := Stray(reflect.ValueOf(sample{Log: [3]uint16{0, 5, 0}}), reflect.ValueOf(sample{On: true, Log: [3]uint16{3, 3, 3}}))
	if want := "sample.Log[1] is 5 (bits 101), but Widest allows only bits 11"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
