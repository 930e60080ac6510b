package fileguard

import (
	"bytes"
	"errors"
	"io"
	"mc/internal/base/ownfile"
	"os"
	"sync"
)

// Set replaces files that belong together. No file changes before [Set.Commit], so a failure
// to produce one of them leaves the earlier set whole.
// Its methods may be called concurrently.
type Set struct {
	// Kind is the kind of file that the set may replace, because mc chooses the names of its files.
	Kind *ownfile.Kind

	mu     sync.Mutex
	staged []stagedFile
}

// stagedFile is the new content of a file.
type stagedFile struct {
	name, path string // as given, and with symbolic links followed
	temporary  string // holds the content, unless the file must be written in place
	content    []byte
}

// Write prepares the new content of a file.
// Unlike the function [Write], it does not wait for the disk, because a set may have thousands of files.
func (s *Set) Write(file string, write func(io.Writer) error) error {
	var content bytes.Buffer
	if err := write(&content); err != nil {
		return err
	}
	return s.WriteBytes(file, content.Bytes())
}

// WriteBytes is [Set.Write] for content that is in memory.
func (s *Set) WriteBytes(file string, content []byte) error {
	if err := Permit(file, Change{Kind: s.Kind, Content: content}); err != nil {
		return err
	}
	path, err := followed(file)
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	f, err := beside(path)
	if errors.Is(err, errInPlace) {
		s.staged = append(s.staged, stagedFile{name: file, path: path, content: bytes.Clone(content)})
		return nil
	} else if err != nil {
		return err
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Close()); err != nil {
		os.Remove(f.Name())
		return unwrapped(file, err)
	}
	s.staged = append(s.staged, stagedFile{name: file, path: path, temporary: f.Name()})
	return nil
}

// Commit puts the prepared files in place. It starts with those that cannot be renamed,
// because only they can still run out of space.
func (s *Set) Commit() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.staged {
		if f.temporary == "" {
			if err := replaceAndNote(f.name, writerOf(f.content)); err != nil {
				return err
			}
		}
	}
	renamed := map[string]bool{"": true} // A file that was prepared twice has one temporary file.
	for _, f := range s.staged {
		if !renamed[f.temporary] {
			if err := os.Rename(f.temporary, f.path); err != nil {
				return err
			}
			renamed[f.temporary] = true
		}
	}
	s.staged = nil
	return nil
}

// Discard drops the files that were not committed. Callers defer it.
func (s *Set) Discard() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.staged {
		if f.temporary != "" {
			os.Remove(f.temporary)
		}
	}
	s.staged = nil
}
