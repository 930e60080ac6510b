package build

// This file computes a fast checksum that distinguishes builds of a program.
// The checksum does not resist deliberate collisions.

import (
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
	"io"
	"os"
)

const blockSize = 64 << 10

// sumOf returns the SHA-256 of a file's first block, and of the length and CRC-32 of
// every block. The first block of a Go executable contains its build ID. SHA-256
// of a whole executable would take longer than a small search.
func sumOf(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	h, block := sha256.New(), make([]byte, blockSize)
	for first := true; ; first = false {
		n, err := io.ReadFull(f, block)
		if err != nil && err != io.EOF && err != io.ErrUnexpectedEOF {
			return nil, err
		}
		if first {
			h.Write(block[:n])
		}
		h.Write(binary.BigEndian.AppendUint64(nil, uint64(n)<<32|uint64(crc32.ChecksumIEEE(block[:n]))))
		if n < blockSize {
			return h.Sum(nil), nil
		}
	}
}
