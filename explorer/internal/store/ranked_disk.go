package store

// This file spills and checkpoints a Ranked set.
//
// A spilled set finds duplicates by reading the whole log and looking up each key
// among the candidates (Stern and Dill, 1998). Unlike a merge of sorted files, this
// preserves the order of the states.
//
// Invariants:
//   - A checkpoint removes files only after it is written, so the previous one stays intact.
//   - All states of a checkpoint have one encoding.
//   - The saved side data covers every saved state.
//   - With LeastRule, the rules of the open level can still change. That level has its own
//     file, which the next checkpoint replaces.

import (
	"errors"
	"slices"

	"mc/explorer/internal/parts"
	"mc/explorer/internal/runs"
	"mc/model/transition"
)

// Saved is what a checkpoint holds of a Ranked set.
type Saved struct {
	NextFile uint64
	Levels   int     // complete ones
	Expanded uint64  // the first rank that is still to be expanded
	Created  []int64 // states of the open level, by rule
	States   []parts.Saved
	Side     SavedSide
	Encoding *SavedEncoding `json:",omitempty"` // nil if the states have the model's own encoding
}

// SavedEncoding describes the records of a checkpoint that was saved after Repack.
type SavedEncoding struct {
	Words, KeyWords int
	Description     []byte
}

// External reports whether the states have moved to files.
func (r *Ranked) External() bool { return r.external.Load() }

// spill moves the buffer's new states to the log. No other goroutine may use the buffer.
func (r *Ranked) spill() error {
	r.gatherCredits()
	r.linkRules()
	if err := r.rewriteLog(); err != nil {
		return err
	}
	if r.prints != nil {
		if err := r.appendUnseen(); err != nil {
			return err
		}
		return r.recycleBuffer()
	}
	first := r.log.len()
	if r.External() {
		first = 0
		if err := r.markDuplicates(); err != nil {
			return err
		}
	}
	if err := r.appendToLog(first, r.top()); err != nil {
		return err
	}
	return r.dropBuffer()
}

// dropBuffer leaves the log as the only copy of the states.
func (r *Ranked) dropBuffer() error {
	r.external.Store(true)
	defer r.account()
	r.buffer.arena.freeBelow(r.scratch.first)
	r.buffer.arena.next.Store(0)
	r.opened = 0
	r.links.clear(r.scratch.first)
	if err := r.emptyTable(slotsFor(r.scratch.reserved.Load())); err != nil {
		return err
	}
	r.reenterScratch()
	return nil
}

func (r *Ranked) markDuplicates() error {
	if r.top() == 0 {
		return nil
	}
	return r.log.scan(r.opt.Workers, func(records []uint64) error {
		keys := records[:0]
		for record := range slices.Chunk(records, r.stride) {
			keys = append(keys, record[:r.keyWords]...)
		}
		var numbers [parts.BlockRecords]uint64
		for _, number := range r.buffer.Find(keys, numbers[:0]) {
			if number < r.top() {
				*r.links.at(number) = duplicate
			}
		}
		return nil
	})
}

// appendToLog writes the buffer's records from first up to end, except duplicates.
func (r *Ranked) appendToLog(first, end uint64) error {
	if first >= end {
		return nil
	}
	return r.saved.append(func(write func([]uint64, uint64) error) error {
		record := make([]uint64, r.stride)
		for number := first; number < end; number++ {
			if r.External() && *r.links.at(number) == duplicate {
				continue
			}
			if r.logged(number, record); r.External() {
				credit(r.created, record[r.keyWords])
			}
			if err := write(record, 0); err != nil {
				return err
			}
		}
		return nil
	})
}

// Save writes what is not on disk yet, for a search that reports its first n levels. No writer may run.
func (r *Ranked) Save(n int) (_ *Saved, err error) {
	switch r.gatherCredits(); {
	case r.External():
		err = r.spill()
	case r.opt.LeastRule:
		err = r.replaceOpenLevel()
	default:
		err = r.appendToLog(r.log.len(), r.top())
	}
	if err == nil {
		err = r.side.save()
	}
	if err != nil {
		return nil, err
	}
	saved := &Saved{r.files.Next, n, r.turns.next, slices.Clone(r.created), nil, r.side.saved, nil}
	for _, p := range r.saved.parts {
		saved.States = append(saved.States, p.Saved)
	}
	if r.describe != nil {
		saved.Encoding = &SavedEncoding{r.opt.Words, r.opt.KeyWords, r.describe()}
	}
	return saved, r.files.Settle(r.allParts())
}

// replaceOpenLevel writes the records whose rules may have changed since the last checkpoint.
// If there are many files, it also replaces the newest ones that are smaller than what follows them.
func (r *Ranked) replaceOpenLevel() error {
	const manyFiles = 16
	r.linkRules()
	ends := r.saved.ends
	for n, _ := slices.BinarySearch(ends, r.savedLevels+1); n > manyFiles && ends[n-1]-ends[n-2] <= r.opened-ends[n-1]; n-- {
		r.savedLevels = ends[n-2]
	}
	r.retired = append(r.retired, r.saved.truncate(r.savedLevels)...)
	if err := r.appendToLog(r.log.len(), r.opened); err != nil {
		return err
	}
	r.savedLevels = r.opened
	return r.appendToLog(r.opened, r.top())
}

// DropOpenLevel forgets the open level of a set with LeastRule, so that a checkpoint holds only the
// complete levels. The last of them starts at the given rank. No state may be added afterward.
func (r *Ranked) DropOpenLevel(last uint64) {
	r.gatherCredits()
	clear(r.created)
	r.buffer.arena.next.Store(r.opened)
	r.turns.next = last
	r.account()
}

// Written removes the files that the new checkpoint has replaced.
func (r *Ranked) Written() {
	for _, p := range r.retired {
		p.Close()
		_ = r.files.Remove(p.Name()) // Sweep and Clear remove what remains.
	}
	r.retired = nil
}

// AssumeSideLoaded declares that this process wrote the checkpoint that will be
// restored, so that the side data is already in memory.
func (r *Ranked) AssumeSideLoaded() { r.side.loaded = true }

// Reopen opens a checkpoint and leaves its states on disk.
func (r *Ranked) Reopen(ranks *Saved) error {
	if ranks == nil || len(ranks.Created) != len(r.created) {
		return r.inconsistent()
	}
	layout := r.recordLayout
	if e := ranks.Encoding; e != nil {
		if layout = layoutOf(e.Words, e.KeyWords); e.Words < 1 || e.KeyWords < 0 || r.opt.Decoder == nil {
			return r.inconsistent()
		}
	}
	r.saved.words = layout.stride
	if err := r.saved.open(ranks.States); err != nil {
		return err
	}
	if err := r.side.load(ranks.Side); err != nil {
		return err
	}
	if e := ranks.Encoding; e != nil {
		convert, err := r.opt.Decoder(e)
		if err != nil {
			return err
		}
		r.log = &convertedLog{stateLog: r.saved, conversion: conversion{from: layout, to: r.recordLayout, convert: convert}}
	}
	r.files.Next, r.levels, r.turns.next, r.created = ranks.NextFile, ranks.Levels, ranks.Expanded, ranks.Created
	r.external.Store(true)
	r.account()
	return r.Sweep()
}

// Restore opens a checkpoint and loads its states if they fit in memory. Given the
// last complete level, it returns the part of it that is still to be expanded.
func (r *Ranked) Restore(saved *Saved, last Portion) (frontier RankRange, err error) {
	if err = r.Reopen(saved); err != nil {
		return frontier, err
	}
	if r.levels == 0 || r.turns.next < last.From || r.turns.next > last.To || last.To > r.Len() {
		return frontier, r.inconsistent()
	}
	r.opened, r.savedLevels = last.To, last.To
	switch err = r.log.scan(1, r.reload); {
	case err == ErrFull || errors.Is(err, transition.ErrMemory):
		err = r.dropBuffer()
	case err == nil:
		r.external.Store(false)
		if _, converted := r.log.(*convertedLog); converted {
			err = r.retireLog()
		}
	}
	return r.Range(r.turns.next, last.To), err
}

// reload inserts records of the log into the buffer.
func (r *Ranked) reload(records []uint64) error {
	n := uint64(len(records) / r.stride)
	if r.grow(n) != nil {
		return ErrFull
	}
	first := r.top()
	if r.ensure(first, n) != nil {
		return ErrFull
	}
	for record := range slices.Chunk(records, r.stride) {
		to := r.buffered(first)
		copy(to[copy(to, record[:r.keyWords]):], record[r.keyWords+1:])
		*r.links.at(first) = record[r.keyWords]
		r.buffer.add(Hash(record[:r.keyWords], r.opt.Seed), r.slotRule(record[r.keyWords])|(first+1))
		first++
	}
	r.buffer.arena.next.Store(first)
	r.links.pack(min(first, r.opened), true)
	if r.account(); r.overLimit() {
		return ErrFull
	}
	return nil
}

func (r *Ranked) inconsistent() error {
	return &runs.Damaged{Path: r.files.Dir, What: "its checkpoint does not match its state files"}
}

func (r *Ranked) allParts() []*parts.Part {
	return slices.Concat(r.saved.parts, r.retired, r.side.parts)
}

// LevelBytes returns the size of the state files and the number of states in them.
func (r *Ranked) LevelBytes() (bytes, states uint64) { return parts.Size(r.saved.parts) }

// Sweep removes the files that an interrupted run wrote after its last checkpoint. It leaves
// unfinished files alone if the directory has files of another kind.
func (r *Ranked) Sweep() error {
	files, used := &r.files, map[string]bool{}
	for _, p := range r.allParts() {
		used[p.Name()] = true
	}
	there, err := runs.Look(files.Disk, files.Dir)
	if err != nil {
		return err
	}
	files.Next = max(files.Next, there.Next)
	for _, f := range there.Files {
		if f.Run == files.Run && !used[f.Name] {
			err = errors.Join(err, files.Remove(f.Name))
		}
	}
	for _, name := range there.Leftovers {
		if len(there.Foreign) == 0 {
			err = errors.Join(err, files.Remove(name))
		}
	}
	return err
}

// Clear removes every file of the run.
func (r *Ranked) Clear() (err error) {
	for _, p := range r.allParts() {
		p.Close()
		err = errors.Join(err, r.files.Remove(p.Name()))
	}
	r.saved.parts, r.retired, r.side.parts = nil, nil, nil
	return errors.Join(err, r.Sweep())
}
