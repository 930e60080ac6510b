package value

import (
	"encoding/binary"
	"math/bits"
)

// murmur3 returns MurmurHash3_x64_128 of data with seed 0. Unlike SHA-256, it is fast on
// processors without special instructions.
func murmur3(data []byte) [2]uint64 {
	const c1, c2 = 0x87c37b91114253d5, 0x4cf5ad432745937f
	scramble := func(block []byte) (k1, k2 uint64) {
		return bits.RotateLeft64(binary.LittleEndian.Uint64(block)*c1, 31) * c2, bits.RotateLeft64(binary.LittleEndian.Uint64(block[8:])*c2, 33) * c1
	}
	finish := func(h uint64) uint64 {
		h = (h ^ h>>33) * 0xff51afd7ed558ccd
		h = (h ^ h>>33) * 0xc4ceb9fe1a85ec53
		return h ^ h>>33
	}
	var h1, h2 uint64
	length := uint64(len(data))
	for ; len(data) >= 16; data = data[16:] {
		k1, k2 := scramble(data)
		h1 = (bits.RotateLeft64(h1^k1, 27)+h2)*5 + 0x52dce729
		h2 = (bits.RotateLeft64(h2^k2, 31)+h1)*5 + 0x38495ab5
	}
	var tail [16]byte
	copy(tail[:], data)
	k1, k2 := scramble(tail[:])
	h1, h2 = h1^k1^length, h2^k2^length
	h1 += h2
	h1, h2 = finish(h1), finish(h2+h1)
	return [2]uint64{h1 + h2, h1 + 2*h2}
}
