package datadir

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
)

// batch encodes the offsets from base up to end. The reader does not decode the payload.
func batch(base, end int64, epoch int32, payload string) []byte {
	b := append(make([]byte, headerSize), payload...)
	binary.BigEndian.PutUint64(b, uint64(base))
	binary.BigEndian.PutUint32(b[8:], uint32(len(b)-12))
	binary.BigEndian.PutUint32(b[12:], uint32(epoch))
	b[16] = 2
	binary.BigEndian.PutUint32(b[23:], uint32(end-base-1))
	binary.BigEndian.PutUint32(b[57:], uint32(end-base))
	binary.BigEndian.PutUint32(b[17:], crc32.Checksum(b[21:], castagnoli))
	return b
}

// batches encodes one batch of 70 bytes for each offset.
func batches(base, end int64, epoch int32) (b []byte) {
	for o := base; o < end; o++ {
		b = append(b, batch(o, o+1, epoch, "some data")...)
	}
	return b
}

// rewritten returns a batch with the attributes and the record count that the cleaner gave it.
func rewritten(b []byte, attributes, count byte) []byte {
	b = patched(patched(b, 22, attributes), 60, count)
	binary.BigEndian.PutUint32(b[17:], crc32.Checksum(b[21:], castagnoli))
	return b
}

func patched(b []byte, at int, with ...byte) []byte {
	b = slices.Clone(b)
	copy(b[at:], with)
	return b
}

var three = batches(0, 3, 1)

var faults = []struct {
	data  []byte
	fault string
	end   int64
	torn  tear
}{
	{nil, "", 0, noTear},
	{three, "", 3, noTear},
	{three[:150], "the batch at byte 140 is truncated: the file ends after 10 of the 61 bytes of its header", 2, truncated},
	{three[:205], "the batch at byte 140 is truncated: the file ends after 65 of its 70 bytes", 2, truncated},
	{slices.Concat(three, make([]byte, 100)), "the batch at byte 210 is empty: its length is 0", 3, padded},
	{patched(three, 70, make([]byte, 70)...), "the batch at byte 70 is empty: its length is 0", 1, noTear},
	{patched(three, 78, 0xff), "the batch at byte 70 is oversized: it declares 4278190150 bytes, and the limit is 1 GiB", 1, noTear},
	{patched(three, 81, 5), "the batch at byte 70 is too short: it declares 17 bytes, and its header alone has 61", 1, noTear},
	{patched(three, 86, 1), "the batch at byte 70 has format version 1, and mc reads only version 2", 1, noTear},
	{patched(three, 135, 0), "the batch at byte 70 fails its CRC check", 3, noTear},
	{patched(three, 205, 0), "the batch at byte 140 fails its CRC check", 2, garbled},
	{patched(three, 77, 0), "the batch at byte 70 has the base offset 0, which is out of order", 3, noTear},
	{patched(three, 70, 0x7f), "the batch at byte 70 has the base offset 9151314442816847873, which is out of order", 3, noTear},
	{patched(three, 85, 0), "the batch at byte 70 has leader epoch 0, after a batch with epoch 1", 3, noTear},
}

func TestFaults(t *testing.T) {
	for _, want := range faults {
		var s segment
		if err := s.read(bytes.NewReader(want.data)); err != nil || s.fault != want.fault || s.end != want.end || s.torn != want.torn {
			t.Errorf("got %q, end %d, torn %v, error %v; want %q, %d, %v", s.fault, s.end, s.torn, err, want.fault, want.end, want.torn)
		}
	}
	var s segment
	if err := s.read(io.MultiReader(bytes.NewReader(three[:100]), iotest.ErrReader(io.ErrClosedPipe))); !errors.Is(err, io.ErrClosedPipe) || !s.unknown {
		t.Errorf("a read error gave %v and %+v", err, s)
	}
}

// FuzzSegment compares the reader with one that holds the whole file.
func FuzzSegment(f *testing.F) {
	for _, seed := range faults {
		f.Add(seed.data)
	}
	long := batches(0, 300, 1) // long enough for the fast path
	f.Add(long)
	f.Add(slices.Concat(long[:290*70], rewritten(batches(290, 291, 1), 0x40, 1), long[291*70:]))
	for _, at := range []int{7, 11, 15, 16, 65} {
		f.Add(patched(long, 290*70+at, 0))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var whole, bytewise segment
		if err := errors.Join(whole.read(bytes.NewReader(data)), bytewise.read(iotest.OneByteReader(bytes.NewReader(data)))); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(whole, bytewise) {
			t.Fatalf("the result depends on the size of reads: %+v and %+v", whole, bytewise)
		}
		rest, end, epoch := data, int64(0), int32(-1<<31)
		for len(rest) >= 61 {
			be := binary.BigEndian
			base, size, last := int64(be.Uint64(rest)), int64(be.Uint32(rest[8:]))+12, int64(be.Uint32(rest[23:]))
			if size < 61 || size > int64(len(rest)) || rest[16] != 2 || crc32.Checksum(rest[21:size], castagnoli) != be.Uint32(rest[17:]) ||
				base < end || base >= 1<<31-last || int32(be.Uint32(rest[12:])) < epoch {
				break
			}
			rest, end, epoch = rest[size:], base+last+1, int32(be.Uint32(rest[12:]))
		}
		if (len(rest) == 0) != (whole.fault == "") || len(rest) == 0 && whole.end != end || len(rest) > 0 && whole.faulty.base != end {
			t.Fatalf("the intact batches end at offset %d with %d bytes left, but got %+v", end, len(rest), whole)
		}
		c := healthy()
		c["2/t-0/"+name(0)] = data
		c.check(t, state())
	})
}

// endless produces batches without allocating.
type endless struct {
	batch, rest []byte
	next, step  uint64
}

func (e *endless) Read(p []byte) (n int, err error) {
	for n < len(p) {
		if len(e.rest) == 0 {
			binary.BigEndian.PutUint64(e.batch, e.next)
			e.rest, e.next = e.batch, e.next+e.step
		}
		k := copy(p[n:], e.rest)
		n, e.rest = n+k, e.rest[k:]
	}
	return n, nil
}

func TestMemoryIsBounded(t *testing.T) {
	for _, c := range []struct{ payload, step, count int }{{3, 1, 200_000}, {3, 2, 200_000}, {8 << 20, 1, 4}} {
		e := &endless{batch: batch(0, 1, 0, strings.Repeat("x", c.payload)), step: uint64(c.step)}
		var s segment
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		err := s.read(io.LimitReader(e, int64(len(e.batch)*c.count)))
		runtime.ReadMemStats(&after)
		if n := after.TotalAlloc - before.TotalAlloc; err != nil || s.fault != "" || s.end != int64((c.count-1)*c.step+1) || n > 2*bufferSize || len(s.runs) > 256 {
			t.Errorf("%+v: allocated %d bytes for %d runs up to offset %d; fault %q, error %v", c, n, len(s.runs), s.end, s.fault, err)
		}
	}
}

// BenchmarkSegment compares reading a cached file of 64 MiB with computing its CRC-32C.
func BenchmarkSegment(b *testing.B) {
	for _, size := range []int{128, 1 << 10, 16 << 10, 1 << 20} {
		data, _ := io.ReadAll(io.LimitReader(&endless{batch: batch(0, 1, 0, strings.Repeat("x", size-headerSize)), step: 1}, 64<<20))
		file := filepath.Join(b.TempDir(), "segment")
		if err := os.WriteFile(file, data, 0o600); err != nil {
			b.Fatal(err)
		}
		run := func(name string, read func(io.Reader) error) {
			b.Run(fmt.Sprintf("batch=%d/%s", size, name), func(b *testing.B) {
				b.SetBytes(int64(len(data)))
				for b.Loop() {
					f, err := os.Open(file)
					if err != nil {
						b.Fatal(err)
					}
					if err := errors.Join(read(struct{ io.Reader }{f}), f.Close()); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
		run("crc", func(r io.Reader) error {
			_, err := io.CopyBuffer(crc32.New(castagnoli), r, make([]byte, bufferSize))
			return err
		})
		run("read", func(r io.Reader) error { return new(segment).read(r) })
	}
}
