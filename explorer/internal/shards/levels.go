package shards

// This file reads and writes whole levels of packed states.

import (
	"cmp"
	"slices"

	"mc/explorer/internal/parts"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/store"
)

// LevelReader opens one level at a time. It is fast for adjacent levels that share a file.
type LevelReader struct {
	folder Folder
	open   []*parts.Part
	window parts.Window
}

// NewLevelReader returns a reader that keeps up to the given bytes of shared levels in memory.
func (f Folder) NewLevelReader(memory uint64) *LevelReader {
	return &LevelReader{folder: f, window: parts.Window{Words: f.Words, Most: memory}}
}

// Close closes the files and frees the memory. The reader can be used again.
func (r *LevelReader) Close() {
	parts.Close(r.open)
	r.open = nil
	r.window.Free()
}

// Open returns the pieces of a level, or all of it if there are none. The result is valid until the next call.
func (r *LevelReader) Open(segments []Segment, level int, pieces []Piece) (_ store.Level, err error) {
	g, damaged := Of(segments, level), &runs.Damaged{Path: r.folder.Dir, What: "a task needs states that its plan lacks"}
	if g == nil || g.Shared() && len(g.Parts) != 1 {
		return nil, damaged
	}
	if g.Shared() {
		if len(r.open) != 1 || r.open[0].File != g.Parts[0].File {
			r.Close()
			r.open, err = r.folder.Open(g.Parts)
		}
		if err != nil {
			return nil, err
		}
		return &sharedLevel{r.open[0], level, &r.window}, nil
	}
	r.Close()
	if pieces == nil {
		for i, p := range g.Parts {
			pieces = append(pieces, Piece{i, 0, parts.BlocksOf(p.Records)})
		}
	}
	var blocks blockLevel
	for _, piece := range pieces {
		if piece.Part >= len(g.Parts) {
			return nil, damaged
		}
		one, err := r.folder.Open(g.Parts[piece.Part:][:1])
		if err != nil {
			return nil, err
		}
		r.open = append(r.open, one...)
		for b := piece.From; b < piece.To; b++ {
			blocks = append(blocks, block{one[0], b})
		}
	}
	return blocks, nil
}

// Of returns the segment that holds a level, or nil.
func Of(segments []Segment, level int) *Segment {
	if i := slices.IndexFunc(segments, func(g Segment) bool { return level >= g.From && level < g.From+g.Levels }); i >= 0 {
		return &segments[i]
	}
	return nil
}

type block struct {
	part  *parts.Part
	index int
}

// blockLevel is a store.Level with one portion for each block.
type blockLevel []block

func (l blockLevel) Size() (n uint64) {
	for _, b := range l {
		n += min(parts.BlockRecords, b.part.Records-uint64(b.index)*parts.BlockRecords)
	}
	return n
}

func (l blockLevel) Cut(uint64) []store.Portion {
	return store.Portion{To: uint64(len(l))}.Append(nil, 1)
}

func (l blockLevel) Read(p store.Portion, buf []uint64) ([]uint64, error) {
	return l[p.From].part.ReadInto(buf, l[p.From].index)
}

// sharedLevel is a store.Level in a file with other levels.
type sharedLevel struct {
	part   *parts.Part
	level  int
	window *parts.Window
}

func (l *sharedLevel) Size() uint64 { return l.part.Size(l.level) }

func (l *sharedLevel) Cut(size uint64) []store.Portion {
	return store.Portion{To: l.Size()}.Append(nil, size)
}

func (l *sharedLevel) Read(p store.Portion, buf []uint64) ([]uint64, error) {
	return l.window.Read(l.part, l.level, p.From, p.To, buf)
}

// WriteLevels writes the first levels of a search, and sorts them in the given memory.
// Small levels share a file, except the last.
func (f Folder) WriteLevels(levels []store.Level, memory uint64) (segments []Segment, err error) {
	for from := 0; from < len(levels) && err == nil; {
		sorter := f.Gather(Attempt{}, memory)
		n, states := 1, levels[from].Size()
		for ; from+n < len(levels)-1 && states+levels[from+n].Size() < uint64(sorter.most) && f.canShare(); n++ {
			states += levels[from+n].Size()
		}
		g := Segment{From: from + 1, Levels: n}
		g.Parts, err = f.writeSegment(g, levels[from:][:n], sorter, memory)
		segments, from = append(segments, g), from+n
	}
	return segments, err
}

// canShare reports whether a record has room for the number of its level.
func (f Folder) canShare() bool { return f.Words < runs.MaxWords }

func (f Folder) writeSegment(g Segment, levels []store.Level, sorter *Gatherer, memory uint64) (_ []Part, err error) {
	if sorter.kind, sorter.form = (Attempt{}).kind("level"), (parts.Saved{Sorted: true}); g.Shared() {
		sorter.form.From, sorter.form.Levels = g.From, g.Levels
	}
	buf := make([]uint64, parts.BlockRecords*f.Words)
	for i, level := range levels {
		for _, p := range level.Cut(parts.BlockRecords) {
			states, unread := level.Read(p, buf)
			for ; len(states) > 0 && unread == nil; states = states[f.Words:] {
				sorter.add(states[:f.Words], uint64(g.From+i))
			}
			err = cmp.Or(err, unread)
		}
	}
	sorted, unwritten := sorter.End()
	if err = cmp.Or(err, unwritten); err != nil || len(sorted) <= 1 {
		return sorted, err
	}
	merged, err := f.Merge(Attempt{}, &Task{States: levels[0].Size()}, sorted, nil, MergeOptions{Rules: 1, Workers: 1, Memory: memory})
	if err != nil {
		return nil, err
	}
	for _, p := range sorted {
		err = cmp.Or(err, f.remove(p.File))
	}
	return merged.Parts, err
}
