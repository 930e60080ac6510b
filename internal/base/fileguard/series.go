package fileguard

import (
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"mc/internal/base/ownfile"
)

// Series is a set of numbered files in a directory, which replaces the set of an earlier run.
type Series struct {
	earlier map[string]bool // the earlier files that no new one replaces
	files   Set
	written int

	// Replaces reports whether the directory had files of the series.
	Replaces bool
}

var lastNumber = regexp.MustCompile(`(\d+)\D*(\.smt2)?$`)

// NewSeries starts a series whose files have the given paths, and creates its directory.
// The caller must call Discard, whether or not it calls Commit.
func NewSeries(k *ownfile.Kind, path func(number int) string) (*Series, error) {
	dir := filepath.Dir(path(1))
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return nil, err
	}
	s := &Series{files: Set{Kind: k}, earlier: map[string]bool{}}
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		name, isTemporary := destination(entry.Name())
		match := lastNumber.FindStringSubmatch(name)
		if match == nil {
			continue
		}
		n, _ := strconv.Atoi(match[1]) // A number out of range gives another name.
		switch file := filepath.Join(dir, entry.Name()); {
		case filepath.Base(path(n)) != name:
		case !isTemporary && k.Matches(path(n)):
			s.earlier[path(n)], s.Replaces = true, true
		case isTemporary && entry.Type().IsRegular() && Permit(file, Change{Kind: k}) == nil:
			_ = os.Remove(file) // A killed run left the file. The series does not depend on its removal.
		}
	}
	return s, err
}

// Len returns the number of new files.
func (s *Series) Len() int { return s.written }

// Earlier returns the earlier files that no new one replaces, in sorted order. Commit removes them.
func (s *Series) Earlier() []string { return slices.Sorted(maps.Keys(s.earlier)) }

// Write prepares one file of the series.
func (s *Series) Write(file string, write func(io.Writer) error) error {
	delete(s.earlier, file)
	s.written++
	return s.files.Write(file, write)
}

// Commit puts the new files in place, and then removes the rest of the earlier ones.
func (s *Series) Commit() error {
	for file := range s.earlier {
		if err := Permit(file, Change{Kind: s.files.Kind, removes: true}); err != nil {
			return err
		}
	}
	if err := s.files.Commit(); err != nil {
		return err
	}
	for file := range s.earlier {
		if err := os.Remove(file); err != nil { // The target of a link stays.
			return err
		}
	}
	return nil
}

// Discard drops the files that were not committed.
func (s *Series) Discard() { s.files.Discard() }
