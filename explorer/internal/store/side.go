package store

// This file saves a model's side data in run files, whose records are single words.
// Each checkpoint adds one file with the entries since the previous checkpoint.

import (
	"encoding/binary"
	"errors"
	"io"

	"mc/explorer/internal/parts"
	"mc/explorer/internal/runs"
	"mc/model/transition"
)

// SavedSide is what a checkpoint holds of the side data.
type SavedSide struct {
	Position int // the result of the last SideData.Save
	Files    []SideFile
}

// SideFile is a run file that holds a byte stream.
type SideFile struct {
	parts.Saved
	Bytes int64 // without the padding of the last word
}

type sideFiles struct {
	data   transition.SideData // may be nil
	files  *parts.Folder
	parts  []*parts.Part
	saved  SavedSide
	loaded bool
}

func (s *sideFiles) bytes() uint64 {
	if s.data == nil {
		return 0
	}
	return uint64(s.data.Bytes())
}

func (s *sideFiles) save() error {
	if s.data == nil {
		return nil
	}
	folder := s.files.SetAside(1)
	folder.Words = 1
	file, err := folder.Create("values", parts.Saved{})
	if err != nil {
		return err
	}
	defer file.Abort()
	w := &wordWriter{file: file}
	position, err := s.data.Save(w, s.saved.Position)
	if err != nil || position == s.saved.Position {
		return err
	}
	size := w.bytes
	if _, err := w.Write(make([]byte, -size&7)); err != nil {
		return err
	}
	p, err := file.Close()
	if err == nil {
		s.parts, s.saved = append(s.parts, p), SavedSide{position, append(s.saved.Files, SideFile{p.Saved, size})}
	}
	return err
}

func (s *sideFiles) load(saved SavedSide) error {
	folder := *s.files
	folder.Words = 1
	var streams []io.Reader
	for _, file := range saved.Files {
		p, err := folder.Open(file.Saved)
		if err != nil {
			return err
		}
		s.parts, streams = append(s.parts, p), append(streams, io.LimitReader(&wordReader{file: p}, file.Bytes))
	}
	if s.saved = saved; s.data == nil || s.loaded || len(streams) == 0 {
		return nil
	}
	position, err := s.data.Load(io.MultiReader(streams...))
	if damaged, ok := errors.AsType[*runs.Damaged](err); ok {
		return damaged
	}
	if err == nil && position != saved.Position {
		return &runs.Damaged{Path: folder.Dir, What: "its checkpoint does not match its value files"}
	}
	return err
}

// wordWriter writes bytes as little-endian words.
type wordWriter struct {
	file  *parts.Writer
	word  [8]byte
	bytes int64
}

func (w *wordWriter) Write(b []byte) (written int, err error) {
	for written < len(b) && err == nil {
		n := copy(w.word[w.bytes%8:], b[written:])
		written, w.bytes = written+n, w.bytes+int64(n)
		if w.bytes%8 == 0 {
			err = w.file.Add([]uint64{binary.LittleEndian.Uint64(w.word[:])}, 0)
		}
	}
	return written, err
}

// wordReader reads what a wordWriter wrote.
type wordReader struct {
	file   *parts.Part
	block  int
	words  [parts.BlockRecords]uint64
	bytes  [8 * parts.BlockRecords]byte
	unread []byte
}

func (r *wordReader) Read(b []byte) (int, error) {
	if len(r.unread) == 0 {
		words, err := r.file.ReadInto(r.words[:], r.block)
		if err != nil {
			return 0, err
		}
		r.block, r.unread = r.block+1, r.bytes[:0]
		for _, word := range words {
			r.unread = binary.LittleEndian.AppendUint64(r.unread, word)
		}
	}
	n := copy(b, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}
