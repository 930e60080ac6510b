package store

// This file converts the states of a Ranked set to another encoding.

import (
	"cmp"
	"sync"
	"sync/atomic"
	"unsafe"

	"mc/explorer/internal/mem"
)

// A Converter converts adjacent states and computes their keys, on behalf of one
// goroutine. Its results are valid until its next call.
type Converter func(old []uint64) (keys, states []uint64, err error)

// Fits reports whether Repack would stay within the memory limit, in memory or by spilling.
func (r *Ranked) Fits(words, keyWords int) bool { return r.spills() || r.fitsInMemory(words, keyWords) }

func (r *Ranked) fitsInMemory(words, keyWords int) bool {
	bytes := 8*(slotsFor(r.Len())+r.Len()*uint64(keyWords+words)) + r.links.bytes(r.top())
	return r.opt.Memory == 0 || bytes+r.otherBytes() <= r.opt.Memory
}

// Repack converts all states, which keep their ranks. Different keys must stay different.
// No writer may run. All writers become invalid, and after an error so does the set.
// Later checkpoints hold the result of describe, which is nil for the model's own encoding.
func (r *Ranked) Repack(words, keyWords int, newConverter func() Converter, describe func() []byte) error {
	if r.External() && r.top() > 0 || !r.External() && r.spills() && !r.fitsInMemory(words, keyWords) {
		if err := r.spill(); err != nil {
			return err
		}
	}
	old, from, n := r.buffer, r.recordLayout, r.Len()
	defer old.arena.free()
	mem.Free(old.table)
	r.gatherCredits()
	old.table, r.writers, r.recordLayout = nil, nil, layoutOf(words, keyWords)
	r.opt.Words, r.opt.KeyWords, r.describe = words, keyWords, describe
	if err := r.newBuffer(); err != nil {
		return err
	}
	if r.prints != nil {
		return r.convertHashed(from, newConverter)
	}
	if r.External() {
		r.log = &convertedLog{stateLog: r.log, conversion: conversion{from: from, to: r.recordLayout, convert: newConverter()}}
		return r.rewriteLog()
	}
	if err := r.retireLog(); err != nil {
		return err
	}
	e := r.buffer
	if slots := max(slotsFor(n), e.affordable(old.size)); slots > e.size {
		if err := r.emptyTable(slots); err != nil {
			return err
		}
	}
	const leastShare = 4096 // states that repay a goroutine
	converters := make([]Converter, max(1, min(uint64(r.opt.Workers), n/leastShare)))
	for i := range converters {
		converters[i] = newConverter()
	}
	// Releasing each chunk after its conversion keeps the states from being in memory twice.
	for first := uint64(0); first < n; first += old.arena.mask + 1 {
		count := min(old.arena.mask+1, n-first)
		if _, err := e.arena.take(count); err != nil {
			return err
		}
		records := unsafe.Slice((*uint64)(old.arena.at(first)), count*uint64(from.stride-1))
		if err := r.convertChunk(first, records, from, converters); err != nil {
			return err
		}
		old.arena.freeBelow(first + count)
	}
	r.account()
	return nil
}

// convertChunk stores records of another layout under the numbers from first on.
func (r *Ranked) convertChunk(first uint64, records []uint64, from recordLayout, converters []Converter) error {
	const portion = 16 * BatchSize
	var next atomic.Int64
	var wg sync.WaitGroup
	errs, n := make([]error, len(converters)), len(records)/(from.stride-1)
	for i, convert := range converters {
		wg.Go(func() {
			var old []uint64
			for at := int(next.Add(portion) - portion); at < n && errs[i] == nil; at = int(next.Add(portion) - portion) {
				old = old[:0]
				for k := at; k < min(n, at+portion); k++ {
					old = append(old, records[k*(from.stride-1)+from.bufferedAt():][:from.words]...)
				}
				var keys, states []uint64
				if keys, states, errs[i] = convert(old); errs[i] == nil {
					r.storeDistinct(first+uint64(at), keys, states)
				}
			}
		})
	}
	wg.Wait()
	return cmp.Or(errs...)
}

// storeDistinct writes records whose keys are new under the numbers from first on.
// The buffer must have room for them. Calls may be concurrent.
func (r *Ranked) storeDistinct(first uint64, keys, states []uint64) {
	e := r.buffer
	var hashes [BatchSize]uint64
	for len(keys) > 0 {
		n := min(BatchSize, len(keys)/r.keyWords)
		for i := range n {
			record := r.buffered(first + uint64(i))
			copy(record, keys[:r.keyWords])
			if r.stateAt > 0 {
				copy(record[r.keyWords:], states[:r.words])
			}
			hashes[i] = Hash(keys[:r.keyWords], e.seed)
			prefetch(unsafe.Pointer(e.line(e.home(hashes[i]))))
			keys, states = keys[r.keyWords:], states[r.words:]
		}
		for i, h := range hashes[:n] {
			e.add(h, first+uint64(i)+1)
		}
		first += uint64(n)
	}
}

// add enters a state that is not in the table, given the rule and the number of its slot. Calls may be concurrent.
func (e *Exact) add(hash, bits uint64) {
	for at, detour := e.home(hash), uint64(0); ; at, detour = e.after(at), detour+1 {
		line, slot := e.line(at), tagOf(hash)<<tagShift|min(detour, far)<<detourShift|bits
		for k := range line {
			if atomic.LoadUint64(&line[k]) == 0 && atomic.CompareAndSwapUint64(&line[k], 0, slot) {
				return
			}
		}
	}
}
