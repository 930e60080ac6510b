package store

import (
	"cmp"
	"slices"
	"sync"

	"mc/explorer/internal/parts"
)

// A stateLog is a sequence of records on disk.
type stateLog interface {
	len() uint64
	// visit passes the records at the positions of p to do.
	visit(p Portion, do func(record []uint64)) error
	// scan passes every block to do, which may overwrite it. One worker reads the blocks in order.
	scan(workers int, do func(records []uint64) error) error
	// close ends the use of the log. It returns the files that a checkpoint may still name.
	close() []*parts.Part
}

// recordLog is a stateLog in files that a checkpoint can name.
type recordLog struct {
	words int // of a record
	files *parts.Folder
	parts []*parts.Part
	ends  []uint64 // for each part, the position after its last record

	// Workers read neighboring records, so two blocks serve nearly all reads.
	mu     sync.Mutex
	cached [2]logBlock
}

type logBlock struct {
	first   uint64
	records []uint64
}

func (l *recordLog) len() uint64 {
	if len(l.ends) == 0 {
		return 0
	}
	return l.ends[len(l.ends)-1]
}

func (l *recordLog) add(p *parts.Part, err error) error {
	if err == nil {
		l.parts, l.ends = append(l.parts, p), append(l.ends, l.len()+p.Records)
	}
	return err
}

// append writes records to a new file.
func (l *recordLog) append(records parts.Each) error {
	l.files.Words = l.words
	return l.add(l.files.Write("states", parts.Saved{}, records))
}

// open adds the files of a checkpoint.
func (l *recordLog) open(saved []parts.Saved) error {
	l.files.Words = l.words
	for _, p := range saved {
		if err := l.add(l.files.Open(p)); err != nil {
			return err
		}
	}
	return nil
}

// truncate removes and returns the files that hold records from the given position on.
func (l *recordLog) truncate(position uint64) []*parts.Part {
	n, _ := slices.BinarySearch(l.ends, position+1)
	removed := slices.Clone(l.parts[n:])
	l.parts, l.ends, l.cached = l.parts[:n], l.ends[:n], [2]logBlock{}
	return removed
}

func (l *recordLog) close() []*parts.Part { return l.parts }

func (l *recordLog) visit(p Portion, do func(record []uint64)) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	for at := p.From; at < p.To; at++ {
		b, err := l.blockAt(at)
		if err != nil {
			return err
		}
		do(b.records[int(at-b.first)*l.words:][:l.words])
	}
	return nil
}

// blockAt returns the block that holds a position.
func (l *recordLog) blockAt(at uint64) (_ *logBlock, err error) {
	for i := range l.cached {
		if b := &l.cached[i]; at-b.first < uint64(len(b.records)/l.words) {
			return b, nil
		}
	}
	l.cached[0], l.cached[1] = l.cached[1], l.cached[0]
	i, _ := slices.BinarySearch(l.ends, at+1)
	b, offset, size := &l.cached[0], at-(l.ends[i]-l.parts[i].Records), parts.BlockRecords*l.words
	b.first = at - offset%parts.BlockRecords
	b.records, err = l.parts[i].ReadInto(slices.Grow(b.records[:0], size)[:size], int(offset/parts.BlockRecords))
	return b, err
}

func (l *recordLog) scan(workers int, do func(records []uint64) error) error {
	errs := make([]error, workers)
	var wg sync.WaitGroup
	for w := range workers {
		wg.Go(func() {
			buf := make([]uint64, parts.BlockRecords*l.words)
			for i, p := range l.parts {
				for b := (w + i) % workers; b < p.Blocks() && errs[w] == nil; b += workers {
					var records []uint64
					if records, errs[w] = p.ReadInto(buf, b); errs[w] == nil {
						errs[w] = do(records)
					}
				}
			}
		})
	}
	wg.Wait()
	return cmp.Or(errs...)
}
