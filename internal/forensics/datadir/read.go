package datadir

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"math/bits"
	"slices"
)

// Positions in the header of a record batch with magic 2. The CRC covers the
// bytes from attributesAt on, so it protects neither the base offset nor the epoch.
const (
	lengthAt     = 8
	epochAt      = 12 // the length counts the bytes from here on
	magicAt      = 16
	crcAt        = 17
	attributesAt = 21
	lastDeltaAt  = 23
	countAt      = 57
	headerSize   = 61
)

const (
	controlBit   = 0x20
	horizonBit   = 0x40 // the cleaner has set a delete horizon
	maxBatchSize = 1 << 30
	bufferSize   = 64 << 10
)

// Limits on the summary of one segment.
const (
	strideBits = 6 // the stride divides a segment into at most 1<<strideBits parts
	maxGaps    = 32
	maxRuns    = 10_000
)

const otherFormat = "has format version %d, and mc reads only version 2"

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// run summarizes consecutive intact batches of one leader epoch.
type run struct {
	span
	last     int64 // the base offset of the last batch
	records  int64 // without transaction markers
	expiring int64 // the records in batches with a delete horizon, which may be tombstones
	epoch    int32
	// The digests of all batches, and of the last one, omit the batches that the cleaner has rewritten.
	originals, lastOriginal digest
}

// digest summarizes a set of batches by sums of hashes.
type digest struct{ offsets, content uint64 }

// newDigest returns the digest of consecutive batches. It equals the sum of their own digests.
func newDigest(s span, sum uint64) digest {
	// A linear hash would give the offsets 1 and 4 the same sum as 2 and 3.
	mix := func(offset int64) uint64 {
		x := uint64(offset) * 0x9e3779b97f4a7c15
		return (x ^ x>>32) * x
	}
	return digest{mix(s.end) - mix(s.base), sum}
}

// isOriginal reports whether a batch is as its leader wrote it. The cleaner copies a
// batch byte for byte, unless it removes a record or sets a delete horizon.
func isOriginal(header []byte) bool {
	return binary.BigEndian.Uint32(header[countAt:]) == binary.BigEndian.Uint32(header[lastDeltaAt:])+1 && !hasHorizon(header)
}

func (d digest) plus(o digest) digest { return digest{d.offsets + o.offsets, d.content + o.content} }

// covers reports whether the batches have exactly the offsets of s.
func (d digest) covers(s span) bool { return d.offsets == newDigest(s, 0).offsets }

// contradicts reports whether two sets have batches at the same offsets, but different content.
func (d digest) contradicts(o digest) bool { return d.offsets == o.offsets && d.content != o.content }

// tear is a fault that an unfinished write can leave at the end of a file.
type tear int

const (
	noTear    tear = iota
	padded         // zeros follow the last batch, as with log.preallocate
	truncated      // the file ends inside a batch
	garbled        // the last batch fails its CRC check
)

// segment summarizes a segment file in bounded memory.
//
// A run ends with the first batch that reaches a multiple of the stride, which
// is a power of two. Replicas with the same batches therefore have common run
// boundaries even if their segments begin at different offsets.
type segment struct {
	file   string
	span   // from the offset in the file's name to the end of the last intact batch
	runs   []run
	stored extent // of the runs, while they are not loaded

	stride  int   // as a power of two
	gaps    int   // between intact batches
	lastGap int64 // the end of the last of those gaps
	fault   string
	faulty  span // between the intact batches around the first fault
	torn    tear
	unknown bool // the fault is not known to be damage
}

// isCleaned reports whether the segment has gaps or batches as only the cleaner leaves them.
func (s *segment) isCleaned() bool {
	return s.fault == "" && (s.gaps > 0 || slices.ContainsFunc(s.runs, func(r run) bool { return !r.originals.covers(r.span) }))
}

// fail records the first fault.
func (s *segment) fail(position int64, torn tear, format string, args ...any) {
	if s.fault != "" {
		s.torn = noTear
		return
	}
	s.fault = fmt.Sprintf("the batch at byte %d ", position) + fmt.Sprintf(format, args...)
	s.faulty, s.torn = span{s.end, math.MaxInt64}, torn
}

// giveUp records why the rest of the segment cannot be examined.
func (s *segment) giveUp(position int64, format string, args ...any) {
	s.unknown = s.fault == ""
	s.fail(position, noTear, format, args...)
}

// read summarizes the batches of r. It returns only the errors of r.
func (s *segment) read(r io.Reader) error {
	in := bufio.NewReaderSize(r, bufferSize)
	var header [headerSize]byte
	var window []byte // the rest of the buffer, which in has already discarded
	var err error
	fill := func() bool {
		if len(window) == 0 && err == nil {
			if _, err = in.Peek(1); err == nil {
				window, _ = in.Peek(in.Buffered())
				_, err = in.Discard(len(window))
			}
		}
		return len(window) > 0
	}
	var position, size int64
	for ; ; position += size {
		n := s.readOrdinary(window)
		if position, window = position+int64(n), window[n:]; !fill() {
			break
		}
		h, have := window, 0 // have counts the bytes of the batch before window
		if len(window) < headerSize {
			for h = header[:]; have < headerSize && fill(); {
				n := copy(h[have:], window)
				have, window = have+n, window[n:]
			}
			if have < headerSize {
				if position == 0 && have > magicAt && h[magicAt] < 2 && !isZero(h[:have]) { // The older formats have shorter headers.
					s.giveUp(position, otherFormat, h[magicAt])
				} else {
					s.fail(position, truncated, "is truncated: the file ends after %d of the %d bytes of its header", have, headerSize)
				}
				break
			}
		}
		h = h[:headerSize]
		size = int64(binary.BigEndian.Uint32(h[lengthAt:])) + epochAt
		if size == epochAt {
			zeros := isZero(h)
			for ; zeros && fill(); window = nil {
				zeros = isZero(window)
			}
			if !zeros {
				s.fail(position, noTear, "is empty: its length is 0")
			} else if s.torn == noTear {
				s.fail(position, padded, "is empty: its length is 0")
			}
			break
		}
		if !s.checkHeader(position, size, h[magicAt]) {
			break
		}
		base, epoch := int64(binary.BigEndian.Uint64(h)), int32(binary.BigEndian.Uint32(h[epochAt:]))
		last, want := int64(binary.BigEndian.Uint32(h[lastDeltaAt:])), binary.BigEndian.Uint32(h[crcAt:])
		b := run{span: span{base, base + last + 1}, last: base, records: records(h), epoch: epoch}
		if isOriginal(h) {
			b.originals = newDigest(b.span, hash(base, want))
			b.lastOriginal = b.originals
		} else if hasHorizon(h) {
			b.expiring = b.records
		}

		var crc uint32
		if have > 0 {
			crc = crc32.Checksum(h[attributesAt:], castagnoli)
		} else {
			have, window = attributesAt, window[attributesAt:]
		}
		rest := int(size) - have
		for rest > 0 && (len(window) > 0 || fill()) {
			n := min(rest, len(window))
			crc, rest, window = crc32.Update(crc, castagnoli, window[:n]), rest-n, window[n:]
		}
		switch {
		case rest > 0:
			s.fail(position, truncated, "is truncated: the file ends after %d of its %d bytes", size-int64(rest), size)
		case crc != want:
			s.fail(position, garbled, "fails its CRC check")
		case base < s.end || base-s.base > math.MaxInt32-last: // Kafka's indexes hold 32-bit relative offsets.
			s.fail(position, noTear, "has the base offset %d, which is out of order", base)
		default:
			s.add(position, b)
		}
	}
	if err == nil || err == io.EOF {
		return nil
	}
	s.fault, s.faulty, s.torn, s.unknown = "the file cannot be read to its end", span{s.end, math.MaxInt64}, noTear, true
	return err
}

// readOrdinary is the fast path of read. It takes the intact, original batches at
// the start of b that only lengthen the last run, and returns their size.
func (s *segment) readOrdinary(b []byte) (n int) {
	if len(s.runs) == 0 || s.fault != "" {
		return 0
	}
	r := &s.runs[len(s.runs)-1]
	// The batch that ends the run or changes the stride takes the slow path.
	limit := min((r.base>>s.stride+1)<<s.stride, s.base+min(int64(1)<<(s.stride+strideBits), math.MaxInt32))
	var sum, lastSum uint64
	for len(b) >= headerSize {
		size := int64(binary.BigEndian.Uint32(b[lengthAt:])) + epochAt
		end, crc := r.end+int64(binary.BigEndian.Uint32(b[lastDeltaAt:]))+1, binary.BigEndian.Uint32(b[crcAt:])
		if size < headerSize || size > int64(len(b)) || b[magicAt] != 2 || !isOriginal(b) || end >= limit || int64(binary.BigEndian.Uint64(b)) != r.end ||
			int32(binary.BigEndian.Uint32(b[epochAt:])) != r.epoch || crc32.Update(0, castagnoli, b[attributesAt:size]) != crc {
			break
		}
		lastSum = hash(r.end, crc)
		sum, r.records, r.last, r.end = sum+lastSum, r.records+records(b), r.end, end
		b, n = b[size:], n+int(size)
	}
	if n > 0 {
		r.originals, r.lastOriginal = r.originals.plus(newDigest(span{s.end, r.end}, sum)), newDigest(span{r.last, r.end}, lastSum)
		s.end = r.end
	}
	return n
}

// records returns the number of records in a batch, or 0 for a transaction marker.
func records(header []byte) int64 {
	if header[attributesAt+1]&controlBit != 0 {
		return 0
	}
	return int64(binary.BigEndian.Uint32(header[countAt:]))
}

func hasHorizon(header []byte) bool { return header[attributesAt+1]&horizonBit != 0 }

func hash(base int64, crc uint32) uint64 { return (uint64(crc) + 1) * uint64(2*base+1) }

func isZero(b []byte) bool { return bytes.Count(b, []byte{0}) == len(b) }

// checkHeader reports whether reading can continue with a batch of that size and format.
func (s *segment) checkHeader(position, size int64, magic byte) bool {
	switch {
	case size > maxBatchSize && (magic == 2 || position > 0): // A file in another format has no length field here.
		s.fail(position, noTear, "is oversized: it declares %d bytes, and the limit is 1 GiB", size)
	case magic != 2:
		s.giveUp(position, otherFormat, magic)
	case size < headerSize:
		s.fail(position, noTear, "is too short: it declares %d bytes, and its header alone has %d", size, headerSize)
	case len(s.runs) >= maxRuns:
		s.giveUp(position, "follows more leader changes than mc keeps for one segment")
	default:
		return true
	}
	return false
}

// add appends an intact batch.
func (s *segment) add(position int64, b run) {
	if n := len(s.runs); n > 0 && b.epoch < s.runs[n-1].epoch {
		s.fail(position, noTear, "has leader epoch %d, after a batch with epoch %d", b.epoch, s.runs[n-1].epoch)
	}
	if s.fault != "" {
		s.faulty.end, s.torn = min(s.faulty.end, b.base), noTear
	}
	if b.base > s.end {
		s.gaps, s.lastGap = s.gaps+1, b.base
	}
	s.end = b.end
	if stride := bits.Len64(uint64(s.end-s.base)) - strideBits; stride > s.stride {
		old := s.runs
		s.stride, s.runs = stride, old[:0]
		for _, r := range old {
			s.extend(r, s.gaps > maxGaps && len(s.runs) > maxGaps+2<<strideBits)
		}
	}
	s.extend(b, s.gaps > maxGaps)
}

// extend merges r into the last run, or else appends it.
func (s *segment) extend(r run, acrossGap bool) {
	if n := len(s.runs); n > 0 {
		last := &s.runs[n-1]
		gap := last.end < r.base
		if last.epoch == r.epoch && last.base>>s.stride == last.end>>s.stride && (!gap || acrossGap) {
			last.last, last.end = r.last, r.end
			last.records, last.expiring = last.records+r.records, last.expiring+r.expiring
			last.originals, last.lastOriginal = last.originals.plus(r.originals), r.lastOriginal
			return
		}
	}
	s.runs = append(s.runs, r)
}
