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

// SavedResult refers to the result of a finished search that remains in its run directory because
// Options.Keep was set. If the program crashes before it has reported the result, it can resume the
// run and get the result without a second search. Call [SavedResult.Release] once the result is no
// longer needed.
type SavedResult struct {
	// Dir is the run directory.
	Dir string

	// Whole reports whether the final result was written to the directory. If that write failed,
	// the directory still holds the data that the search had saved earlier.
	Whole bool

	clear func() error
}

// Release deletes the files of the run. Call it after you have printed or stored the result.
// Release does nothing if k is nil.
func (k *SavedResult) Release() error {
	if k == nil {
		return nil
	}
	return k.clear()
}

// SavedRun describes the search that a run directory holds. [ReadRun] returns it, so that a program
// can show a run's progress, or rebuild its model before it resumes the run.
type SavedRun struct {
	// Dir is the run directory.
	Dir string
	// Note is the Options.Note of the search.
	Note string
	// Model is the name of the model. It is empty if the manifest does not record the name.
	Model string
	// Begun is true if the search has started, but has not yet saved any states.
	Begun bool
	// Ended is true if the search has finished, so that resuming it expands no more states.
	Ended bool
	// States is the number of distinct states in the complete levels.
	States uint64
	// Depth is the number of levels that the search has found.
	Depth int
	// Elapsed is the time for which the search had run when it was saved.
	Elapsed time.Duration
	// Sharded is true for a sharded run. The Stand method of [Shards] reports the progress of such
	// a run. The fields Begun, Ended, States, Depth and Elapsed are zero for it.
	Sharded bool

	// BuiltinRelease names the earlier release of mc whose built-in TLA+ files the run checks. It
	// is empty unless those files differ from the ones in this release.
	BuiltinRelease string

	properties string // one name on each line; a slice would make the type incomparable
	constants  *map[string]string
}

// Constants returns the model constants that the run recorded, or nil if it recorded none. The keys
// are the names that the constants had when the run was saved.
func (r *SavedRun) Constants() map[string]string {
	if r.constants == nil {
		return nil
	}
	return *r.constants
}

// Properties returns the names of the properties that the run checks. The list is empty if the
// manifest does not record them.
func (r *SavedRun) Properties() []string {
	return strings.FieldsFunc(r.properties, func(c rune) bool { return c == '\n' })
}

// ReadRun describes the search that is saved in the run directory dir, without resuming it. If the
// directory has no manifest, the error is a [*MissingManifestError] if other files of a run are
// present, and otherwise a [*NothingToResume].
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

// Discarded lists the files that [Discard] or [DiscardAll] found in a run directory.
type Discarded struct {
	// Removed names the files that were deleted.
	Removed []string
	// Kept names the files that were left in place because they do not belong to a run.
	Kept []string
}

// Discard deletes the saved run in dir, so that a new search can use the directory. It works even
// if the manifest is damaged, is missing, or comes from another version of mc.
//
// Discard recognizes the files of a run by their names and their first bytes, and deletes no other
// file. The empty lock file remains. If the directory has no file of a run, the error is a
// [*NothingToResume].
func Discard(dir string) (*Discarded, error) {
	disk := runs.OS{}
	there, err := surveyRun(disk, dir)
	if err != nil {
		return nil, fmt.Errorf("the run directory cannot be read: %w", err)
	}
	hasRunFiles := there.Manifest || len(there.Files) > 0
	hasOwnLeftovers := len(there.Leftovers) > 0 && there.Locked
	if !hasRunFiles && !hasOwnLeftovers {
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
