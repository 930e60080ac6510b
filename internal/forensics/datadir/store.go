package datadir

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"os"
)

// Limits on memory.
const (
	maxBuffered = 4 << 20 // bytes of encoded runs
	// A partition with more than fineRuns is loaded with longer strides. Gaps and
	// leader changes still end a run, so the partition can exceed maxLoadedRuns.
	fineRuns      = 100_000
	maxLoadedRuns = 1_000_000
)

// store keeps the runs of all segments until their partition is checked. An archive
// can be read only once, so the runs that exceed maxBuffered go to a temporary file.
type store struct {
	buffer  []byte
	file    *os.File
	written int64
	err     error // the first error of the file
}

// extent is the position of a segment's runs in a store.
type extent struct {
	at         int64
	size, runs int32
}

// add moves the runs of s into the store.
func (st *store) add(s *segment) {
	start, end := len(st.buffer), s.base
	for _, r := range s.runs {
		st.buffer, end = appendRun(st.buffer, r, end), r.end
	}
	s.stored, s.runs = extent{st.written + int64(start), int32(len(st.buffer) - start), int32(len(s.runs))}, nil
	if len(st.buffer) >= maxBuffered {
		st.flush()
	}
}

func (st *store) flush() {
	if st.file == nil && st.err == nil {
		if st.file, st.err = os.CreateTemp("", "mc-segments-*"); st.err == nil {
			_ = os.Remove(st.file.Name()) // A killed process then leaves no file. On Windows, Close removes it.
		}
	}
	if st.err == nil {
		_, st.err = st.file.Write(st.buffer)
	}
	st.written, st.buffer = st.written+int64(len(st.buffer)), st.buffer[:0]
}

// Err returns an error if the summary of a segment could not be stored.
func (d *Disks) Err() error {
	if err := d.summaries.err; err != nil {
		return fmt.Errorf("the summaries of %d segments need a temporary file (%w); set TMPDIR to a directory with free space, or select one topic", d.Segments, err)
	}
	return nil
}

// Close removes the temporary file, if any. Check must not be called afterwards.
func (d *Disks) Close() {
	if f := d.summaries.file; f != nil {
		_, _ = f.Close(), os.Remove(f.Name()) // The content is no longer needed.
	}
	d.summaries, d.dirs, d.folders = store{}, nil, nil
}

// load returns copies of a partition's folders whose segments have their runs.
func (st *store) load(folders []*folder) (loaded []*folder, err error) {
	stored, total := 0, 0
	for _, f := range folders {
		for _, s := range f.segments {
			stored += int(s.stored.runs)
		}
	}
	for _, f := range folders {
		full := *f
		full.segments = make([]*segment, len(f.segments))
		for i, s := range f.segments {
			if full.segments[i], err = st.loadSegment(*s, bits.Len(uint(stored/fineRuns))); err != nil {
				return nil, err
			}
			if total += len(full.segments[i].runs); total > maxLoadedRuns {
				return nil, fmt.Errorf("the partition exceeds the limit of %d segments, gaps and leader changes", maxLoadedRuns)
			}
		}
		loaded = append(loaded, &full)
	}
	return loaded, nil
}

func (f *folder) loadedRuns() (n int) {
	for _, s := range f.segments {
		n += len(s.runs)
	}
	return n
}

// loadSegment returns s with its runs, after doubling its stride the given number of times.
func (st *store) loadSegment(s segment, doublings int) (*segment, error) {
	data := make([]byte, s.stored.size)
	if s.stored.at >= st.written {
		copy(data, st.buffer[s.stored.at-st.written:])
	} else if _, err := st.file.ReadAt(data, s.stored.at); err != nil {
		return nil, err
	}
	s.stride, s.runs = s.stride+doublings, make([]run, 0, s.stored.runs>>doublings)
	for r := (run{span: span{end: s.base}}); len(data) > 0; {
		r, data = decodeRun(data, r.end)
		s.extend(r, false)
	}
	return &s, nil
}

// appendRun encodes each field as its difference from the usual value.
func appendRun(b []byte, r run, previousEnd int64) []byte {
	for _, n := range [...]uint64{
		uint64(r.base - previousEnd), uint64(r.end - r.base), uint64(r.end - r.last), uint64(r.end - r.base - r.records),
		uint64(r.expiring), uint64(r.epoch),
		r.originals.offsets ^ newDigest(r.span, 0).offsets, r.originals.content,
		r.lastOriginal.offsets ^ newDigest(span{r.last, r.end}, 0).offsets, r.lastOriginal.content ^ r.originals.content,
	} {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

func decodeRun(b []byte, previousEnd int64) (r run, rest []byte) {
	next := func() uint64 {
		n, size := binary.Uvarint(b)
		b = b[size:]
		return n
	}
	r.base = previousEnd + int64(next())
	r.end = r.base + int64(next())
	r.last, r.records = r.end-int64(next()), r.end-r.base-int64(next())
	r.expiring, r.epoch = int64(next()), int32(next())
	r.originals = digest{next() ^ newDigest(r.span, 0).offsets, next()}
	r.lastOriginal = digest{next() ^ newDigest(span{r.last, r.end}, 0).offsets, next() ^ r.originals.content}
	return r, b
}
