package store

// This file inserts single states into an Exact, and returns their numbers.

import (
	"sync/atomic"
	"unsafe"
)

// exactWriter inserts states on behalf of one goroutine, which must hold the table's read lock.
type exactWriter struct {
	e         *Exact
	next, end uint64 // numbers that the writer has taken and not yet used
	added     uint64
	err       error
}

// makeRoom prepares the table for BatchSize states. It releases the read lock while the table grows.
func (w *exactWriter) makeRoom() {
	e := w.e
	for e.arena.next.Load()+BatchSize > e.limit && w.err == nil {
		e.resize.RUnlock()
		w.grow()
		e.resize.RLock()
	}
}

func (w *exactWriter) grow() {
	e := w.e
	e.resize.Lock()
	defer e.resize.Unlock()
	if e.arena.next.Load()+BatchSize > e.limit {
		w.err = e.grow(1)
	}
}

// insert returns the number of a state with hash h, and adds the state if it is new.
func (w *exactWriter) insert(state []uint64, h uint64) uint64 {
	e, tag := w.e, tagOf(h)
	for at, detour := e.home(h), uint64(0); ; at, detour = e.after(at), detour+1 {
		line := e.line(at)
		for k := 0; k < lineSlots; {
			switch slot := atomic.LoadUint64(&line[k]); {
			case slot == 0:
				if w.claim(&line[k], tag<<tagShift|min(detour, far)<<detourShift, state) {
					return w.next - 1
				}
			case slot>>tagShift == tag && same(e.arena.at(slot&numberMask-1), state):
				return slot&numberMask - 1
			default:
				k++
			}
		}
	}
}

func same(p unsafe.Pointer, state []uint64) bool {
	for _, x := range state {
		if *(*uint64)(p) != x {
			return false
		}
		p = unsafe.Add(p, 8)
	}
	return true
}

// claim writes a state under the next number, and puts that number with the given bits into
// an empty slot. It reports false if another writer has filled the slot.
func (w *exactWriter) claim(at *uint64, bits uint64, state []uint64) bool {
	if w.next == w.end {
		first, err := w.e.arena.take(BatchSize)
		if err != nil {
			w.err = err
			return true // The search stops at the error.
		}
		w.next, w.end = first, first+BatchSize
	}
	copyWords(w.e.arena.at(w.next), wordAt(state, 0), len(state))
	if !atomic.CompareAndSwapUint64(at, 0, bits|(w.next+1)) {
		return false
	}
	w.next++
	w.added++
	return true
}
