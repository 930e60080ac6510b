package kafka

import (
	"encoding/binary"
	"hash/fnv"
	"math/bits"
	"reflect"
	"slices"
	"sync"
	"unsafe"

	"mc/internal/statelayout"
)

// brokerNumbers locates the numbers of a Broker in its released layout.
var brokerNumbers = sync.OnceValue(func() (numbers []statelayout.Number) {
	state, err := statelayout.Parse(statelayout.Released(reflect.TypeFor[State]()))
	if err == nil {
		i := slices.IndexFunc(state.Fields, func(f statelayout.Field) bool { return f.Name == "Brokers" })
		err = state.Fields[i].Layout.Elem.Walk(reflect.TypeFor[Broker](), func(n statelayout.Number) { numbers = append(numbers, n) })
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
func markWords(mask, used *Broker) (words []word, factor uint64) {
	const size = unsafe.Sizeof(Broker{})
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
