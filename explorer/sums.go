package explorer

// This file computes the per-level digests of Options.Sums. It reads the levels again
// after the search, so that other searches pay nothing for the digests.

import (
	"errors"
	"sync"
	"unsafe"

	"mc/explorer/internal/store"
	"mc/explorer/internal/sum"
	"mc/internal/core"
)

// A levelReader passes the states of a portion to visit, in the model's own encoding.
type levelReader func(level store.Level, p store.Portion, visit func(core.Ptr)) error

// sums returns the digest of each level, if the options ask for them.
func (b *breadthFirst) sums() (sums []string, err error) {
	s := b.s
	if !s.opt.Sums {
		return nil, nil
	}
	if b.ended != nil && b.ended.Rebuilt {
		return b.ended.Sums, nil
	}
	workers := len(b.checkers)
	contexts, readers := make([]*core.System, workers), make([]levelReader, workers)
	for i := range workers {
		contexts[i], readers[i] = s.m.ForWorker(), b.store.newReader()
	}
	s.unlimitValues()
	var before uint64
	for index, size := range b.sizes {
		b.work.fill(b.store.level(index, before), 0, workers)
		before += size
		parts, errs := make([]sum.Sum, workers), make([]error, workers)
		var wg sync.WaitGroup
		for i := range workers {
			wg.Go(func() { parts[i], errs[i] = b.sumPortions(contexts[i], readers[i]) })
		}
		wg.Wait()
		if err := errors.Join(errs...); err != nil {
			return nil, err
		}
		var all sum.Sum
		for _, part := range parts {
			all.Add(part)
		}
		sums = append(sums, all.String())
	}
	return sums, nil
}

// sumPortions returns the digest of the portions that one worker takes.
func (b *breadthFirst) sumPortions(m *core.System, read levelReader) (sum.Sum, error) {
	add, err := sum.WithLayout(m.Layout(), b.s.opt.SumLayout)
	if err != nil {
		return sum.Sum{}, b.s.fault(err.Error())
	}
	var digest []byte
	visit := func(state core.Ptr) {
		if m.Digest == nil {
			add.Add(unsafe.Pointer(state))
		} else {
			digest = m.Digest(state, digest[:0])
			add.Sum.Add(sum.OfBytes(digest))
		}
	}
	for portion, more := b.work.take(); more && err == nil; portion, more = b.work.take() {
		err = read(b.work.level, portion, visit)
	}
	return add.Sum, err
}
