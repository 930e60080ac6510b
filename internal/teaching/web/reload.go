package web

// This file notices edits of the files of a TLA+ specification.

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/builtin"
	"mc/internal/check/specfile"
	"mc/internal/tla"
)

// sources are the files that the built places depend on. Engine.mutex guards them.
type sources struct {
	stamps map[string]stamp
	digest string // of the content of all files; empty until revision computes it
}

// A stamp changes with the content of a file. It is zero for a missing file.
type stamp struct{ size, modified int64 }

func stampOf(path string) stamp {
	info, err := os.Stat(path)
	if err != nil {
		return stamp{}
	}
	return stamp{info.Size(), info.ModTime().UnixNano()}
}

func (s *sources) add(paths ...string) {
	for _, path := range paths {
		if _, known := s.stamps[path]; known || path == "" || builtin.Is(path) {
			continue
		}
		if s.stamps == nil {
			s.stamps = map[string]stamp{}
		}
		s.stamps[path], s.digest = stampOf(path), ""
	}
}

// resolving adds the files of a module, and returns a function that adds those that loading
// it has used. An error can lie in a module that was not imported before.
func (s *sources) resolving(spec *specfile.Spec) (done func(error)) {
	if specfile.IsModule(spec.Model) && !builtin.Is(spec.Model) {
		s.add(spec.Model, cmp.Or(spec.Config, strings.TrimSuffix(spec.Model, filepath.Ext(spec.Model))+".cfg"))
	}
	return func(err error) {
		s.add(spec.Sources...)
		if e, ok := errors.AsType[*tla.Error](err); ok && stampOf(e.File) != (stamp{}) { // The place of a constant's value is no file.
			s.add(e.File)
		}
	}
}

// revision identifies the content of the files. It is empty if there are none.
func (s *sources) revision() string {
	if len(s.stamps) == 0 || s.digest != "" {
		return s.digest
	}
	sum := sha256.New()
	for _, path := range slices.Sorted(maps.Keys(s.stamps)) {
		text, _ := bounded.ReadRegular(path, 16*bounded.MiB) // Loading the module reports the error.
		fmt.Fprintf(sum, "%x", sha256.Sum256(text))
	}
	s.digest = hex.EncodeToString(sum.Sum(nil))
	return s.digest
}

// refresh drops the built places if a file has changed. The caller holds the mutex.
func (e *Engine) refresh() {
	for path, old := range e.sources.stamps {
		if now := stampOf(path); now != old {
			e.sources.stamps[path], e.built = now, nil
			e.sources.digest = ""
		}
	}
}

func (e *Engine) revision() string {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	e.refresh()
	return e.sources.revision()
}
