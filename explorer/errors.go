package explorer

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"mc/explorer/internal/runs"
	"mc/explorer/internal/store"
	"mc/model/transition"
)

// ModelError says that the model, not the run, is at fault: a state does not
// fit its encoding, a rule panicked, a property is not symmetric.
type ModelError struct {
	Model  string
	Detail string
}

func (e *ModelError) Error() string {
	return fmt.Sprintf("model %s: %s", e.Model, e.Detail)
}

// modelError converts a defect that the core reports to a ModelError.
func modelError(err error) error {
	if defect, ok := err.(*transition.Error); ok {
		return &ModelError{defect.Model, defect.Detail}
	}
	return err
}

// Unsupported reports an option that cannot be used with the model.
type Unsupported struct{ detail string }

func (e *Unsupported) Error() string { return e.detail }

func unsupported(m *transition.System, feature, remedy string) error {
	name := m.Name
	if m.Source != nil {
		name = "the TLA+ module " + name
	}
	return &Unsupported{fmt.Sprintf("%s does not support %s; %s", feature, name, remedy)}
}

func unshardable(m *transition.System) error {
	if m.Unportable != "" {
		return unsupported(m, "a sharded run", "it uses "+m.Unportable+", so check it in one process")
	}
	return unsupported(m, "a sharded run", "check the model in one process, with a run directory if memory is short")
}

// Damaged says that a file of a run directory is not what was written.
type Damaged = runs.Damaged

// Foreign says that a run directory belongs to another model, spec, version
// or choice of properties.
type RunMismatchError = runs.Foreign

// NoPlace says that a store of fingerprints cannot write its levels.
type StoreFileError = store.NoPlace

// NoDirectory says that what was named as a directory is, or lies in, a file.
type CreateDirError struct {
	Dir string
	Err error
}

func (e *CreateDirError) Error() string {
	return fmt.Sprintf("cannot use %s as a run directory: %v; choose a new or empty directory", e.Dir, e.Err)
}

func (e *CreateDirError) Unwrap() error { return e.Err }

// NothingToResume says that a directory has no run to resume.
type NothingToResume struct{ Dir string }

func (e *NothingToResume) Error() string {
	return fmt.Sprintf("%s contains no run to resume; start a new run", e.Dir)
}

// Occupied says that a directory holds an unfinished run, or the result of one
// that was not released.
type RunExistsError struct {
	Dir   string
	Ended bool
}

func (e *RunExistsError) Error() string {
	if e.Ended {
		return fmt.Sprintf("%s contains a finished run; resume it to get the result, discard it, or choose another directory", e.Dir)
	}
	return fmt.Sprintf("%s contains an unfinished run; resume it, discard it, or choose another directory", e.Dir)
}

// Taken says that a directory holds what is not of a run. Nothing was written
// into it.
type UnrelatedFilesError struct {
	Dir   string
	Names []string
}

func (e *UnrelatedFilesError) Error() string {
	return fmt.Sprintf("%s is not a run directory: it contains %s; choose a new or empty directory",
		e.Dir, AbbreviateNames(e.Names))
}

// Stray says that a directory holds run files that no manifest names. Nothing
// was written into it.
type MissingManifestError struct {
	Dir   string
	Names []string
}

func (e *MissingManifestError) Error() string {
	return fmt.Sprintf("%s contains run files but no manifest: %s; discard them, or choose another directory",
		e.Dir, AbbreviateNames(e.Names))
}

// Named are the first few of some names, and how many more there are.
func AbbreviateNames(names []string) string {
	const few = 5
	if len(names) <= few {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:few], ", "), len(names)-few)
}

// Busy says that another process is using a directory.
type Busy struct{ Dir string }

func (e *Busy) Error() string {
	return fmt.Sprintf("another process is using %s; wait for it or give another directory", e.Dir)
}

// DiskError says that a run with a directory could not go on.
type DiskError struct {
	Doing string // what failed: "saving the run"
	Err   error
	Saved bool // there is a checkpoint, and it is whole
}

func (e *DiskError) Error() string {
	return fmt.Sprintf("%s: %v; %s", e.Doing, e.Err, e.Remedy())
}

// Remedy says what remains of the run, and how to continue.
func (e *DiskError) Remedy() string {
	switch {
	case errors.Is(e.Err, fs.ErrNotExist):
		return "the run directory or one of its files is missing: restore the directory, or start the run again"
	case !e.Saved:
		return "no checkpoint has been saved"
	}
	return "the previous checkpoint is intact: free disk space and resume the run"
}

func (e *DiskError) Unwrap() error { return e.Err }
