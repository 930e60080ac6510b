package explorer

// This file inspects and removes run directories without searching.

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"time"

	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/internal/base/builtin"
)

// Kept is the result of a run in its directory.
type SavedResult struct {
	Dir string

	// Whole says that the result can be had again from the directory. It is
	// false if it could not be written; what was saved before is there.
	Whole bool

	clear func() error
}

// Release removes the files of the run: its result is where it is to be. A nil
// Kept has none.
func (k *SavedResult) Release() error {
	if k == nil {
		return nil
	}
	return k.clear()
}

// SavedRun is what a directory says of the run that it holds.
type SavedRun struct {
	Dir     string
	Note    string // see Options.Note
	Model   string // empty if the manifest does not record it
	Begun   bool   // nothing of it was saved yet
	Ended   bool   // its search is over: resuming it gives the result
	States  uint64 // distinct, over complete levels
	Depth   int    // levels found
	Elapsed time.Duration
	Sharded bool // the run is sharded; Shards.Stand reports its progress

	// BuiltinRelease is the earlier release of the program whose built-in TLA+ files
	// the run checks. It is empty unless those files have changed since.
	BuiltinRelease string

	properties string // one name on each line; a slice would make the type incomparable
	constants  *map[string]string
}

// Constants returns the constants of the run under the names that its manifest has, or nil if it records none.
func (r *SavedRun) Constants() map[string]string {
	if r.constants == nil {
		return nil
	}
	return *r.constants
}

// Properties returns the properties that the run checks, if its manifest records them.
func (r *SavedRun) Properties() []string {
	return strings.FieldsFunc(r.properties, func(c rune) bool { return c == '\n' })
}

// ReadRun reads the manifest of a run directory. Where there is none, the error
// is *NothingToResume, or *Stray if files of a run lie there without it.
func ReadRun(dir string) (*SavedRun, error) {
	c, err := readSummary(runs.OS{}, dir)
	if errors.Is(err, fs.ErrNotExist) {
		there, err := surveyRun(runs.OS{}, dir)
		if err == nil && there.Stray() {
			return nil, &MissingManifestError{dir, fileNames(there.Files)}
		}
		return nil, &NothingToResume{dir}
	}
	if err != nil {
		return nil, err
	}
	r := &SavedRun{Dir: dir, Note: c.Note, Begun: c.Begun, Ended: c.Ended != nil, States: totalStates(c.Sizes), Depth: len(c.Sizes),
		Elapsed: c.Elapsed, Sharded: c.sharded()}
	if c.Origin != nil {
		r.Model, r.BuiltinRelease = c.Origin.Model, builtin.ReleaseWith(c.Origin.Sources)
		r.properties = strings.Join(c.Origin.Properties, "\n")
		if c.Origin.Constants != nil {
			r.constants = &c.Origin.Constants
		}
	}
	return r, nil
}

// surveyRun is runs.Look for both kinds of run.
func surveyRun(disk runs.Disk, dir string) (*runs.Survey, error) {
	there, err := runs.Look(disk, dir)
	if err != nil {
		return nil, err
	}
	_, err = readSummary(disk, dir)
	var own []string
	own, there.Foreign = shards.Split(disk, dir, there.Foreign, err == nil)
	for _, name := range own {
		there.Files = append(there.Files, runs.Found{Name: name})
	}
	return there, nil
}

// Discarded is what Discard did.
type Discarded struct {
	Removed []string
	Kept    []string // not of a run
}

// Discard removes the run that a directory holds, also one whose manifest is
// damaged, missing, or of another version, and nothing else: files are known by
// name and by how they begin. The empty lock stays. If there is nothing of a run,
// the error is *NothingToResume.
func Discard(dir string) (*Discarded, error) {
	disk := runs.OS{}
	there, err := surveyRun(disk, dir)
	if err != nil {
		return nil, fmt.Errorf("the run directory cannot be read: %w", err)
	}
	if !there.Manifest && len(there.Files) == 0 && (len(there.Leftovers) == 0 || !there.Locked) {
		return nil, &NothingToResume{dir}
	}
	unlock, err := lock(dir, func(string) {})
	if err != nil {
		return nil, err
	}
	defer unlock()
	if there, err = surveyRun(disk, dir); err != nil {
		return nil, fmt.Errorf("the run directory cannot be read: %w", err)
	}
	d := &Discarded{Kept: there.Foreign}
	if m, err := readSummary(disk, dir); err == nil {
		d.Kept = withoutSources(disk, dir, m.Sources, d.Kept)
		if d.Removed, err = removeSources(disk, dir, m.Sources); err != nil {
			return d, fmt.Errorf("discarding the run: %w", err)
		}
	}
	for _, name := range there.Own() {
		if err := disk.Remove(filepath.Join(dir, name)); err != nil {
			return d, fmt.Errorf("discarding the run: %w", err)
		}
		d.Removed = append(d.Removed, name)
	}
	return d, nil
}
