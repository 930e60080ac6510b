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

// ModelError reports a bug in the model itself, as opposed to a violated property or a failure of
// the machine. For example, an action has panicked, a state does not fit its encoding, or a
// property is not symmetric although the search uses symmetry reduction.
type ModelError struct {
	// Model is the name of the model.
	Model string
	// Detail describes the bug.
	Detail string
}

// Error returns the name of the model and the description of the bug.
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

// Unsupported is the error for an option that cannot be used with the given model, such as the
// interned store with a TLA+ specification.
type Unsupported struct{ detail string }

// Error names the unsupported feature, and suggests an alternative.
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

// Damaged is the error for a corrupt file in a run directory, such as a truncated file. The run
// cannot be resumed, so discard it and start again. The fields Path, Offset and What give the file,
// the byte offset of the damage, and a description.
type Damaged = runs.Damaged

// RunMismatchError reports that a run directory is intact, but holds a different search from the
// requested one. For example, the model, the constants, the properties or the version of mc differ.
// The field Path names the file or directory, and What describes the difference.
type RunMismatchError = runs.Foreign

// StoreFileError reports that a fingerprint store ([StoreFP64] or [StoreFP128]) cannot create the
// temporary file for its states. The field Dir is the requested directory, which may be empty, and
// Err is the cause.
type StoreFileError = store.NoPlace

// CreateDirError reports that a run directory cannot be created because the path or one of its
// parents is not a directory. The Init method of [Shards] returns it for any failure to create the
// directory.
type CreateDirError struct {
	// Dir is the requested run directory.
	Dir string
	// Err is the error from the file system.
	Err error
}

// Error names the directory and the cause, and suggests a fix.
func (e *CreateDirError) Error() string {
	return fmt.Sprintf("cannot use %s as a run directory: %v; choose a new or empty directory", e.Dir, e.Err)
}

// Unwrap returns the error from the file system.
func (e *CreateDirError) Unwrap() error { return e.Err }

// NothingToResume is the error for an attempt to resume, read or discard a run in a directory that
// holds no run. Dir is that directory.
type NothingToResume struct{ Dir string }

// Error names the directory, and suggests starting a new run.
func (e *NothingToResume) Error() string {
	return fmt.Sprintf("%s contains no run to resume; start a new run", e.Dir)
}

// RunExistsError reports that a new search cannot start because its run directory already holds a
// run. That run is either unfinished, or finished with a [SavedResult] that was never released. Set
// Options.Resume, call [Discard], or choose another directory.
type RunExistsError struct {
	// Dir is the run directory.
	Dir string
	// Ended is true if the existing run has finished.
	Ended bool
}

// Error names the directory, and lists the ways to proceed.
func (e *RunExistsError) Error() string {
	if e.Ended {
		return fmt.Sprintf("%s contains a finished run; resume it to get the result, discard it, or choose another directory", e.Dir)
	}
	return fmt.Sprintf("%s contains an unfinished run; resume it, discard it, or choose another directory", e.Dir)
}

// UnrelatedFilesError reports that a directory cannot become a run directory because it already
// contains other files. The search has written nothing to the directory.
type UnrelatedFilesError struct {
	// Dir is the requested run directory.
	Dir string
	// Names lists the files that the directory contains.
	Names []string
}

// Error names the directory and its first few files, and suggests a fix.
func (e *UnrelatedFilesError) Error() string {
	return fmt.Sprintf("%s is not a run directory: it contains %s; choose a new or empty directory",
		e.Dir, AbbreviateNames(e.Names))
}

// MissingManifestError reports that a directory contains files of a run, but lacks the manifest
// that describes them. Such a run cannot be resumed, but [Discard] can delete it. The search has
// written nothing to the directory.
type MissingManifestError struct {
	// Dir is the run directory.
	Dir string
	// Names lists the files of the run.
	Names []string
}

// Error names the directory and its first few files, and suggests a fix.
func (e *MissingManifestError) Error() string {
	return fmt.Sprintf("%s contains run files but no manifest: %s; discard them, or choose another directory",
		e.Dir, AbbreviateNames(e.Names))
}

// AbbreviateNames joins up to five names with commas, and counts the rest, as in "a, b, c, d, e and
// 3 more". mc's own packages use it for lists in error messages.
func AbbreviateNames(names []string) string {
	const few = 5
	if len(names) <= few {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:few], ", "), len(names)-few)
}

// Busy is the error for a run directory that another process has locked. Dir is that directory.
type Busy struct{ Dir string }

// Error names the directory, and suggests waiting or choosing another one.
func (e *Busy) Error() string {
	return fmt.Sprintf("another process is using %s; wait for it or give another directory", e.Dir)
}

// DiskError reports that a search has stopped because it could not read or write its files, for
// example because the disk is full. The files are those of the run directory or of a fingerprint
// store.
type DiskError struct {
	// Doing names the operation that failed, such as "saving the run".
	Doing string
	// Err is the underlying error.
	Err error
	// Saved is true if the directory has an intact checkpoint, from which the run can be resumed.
	Saved bool
}

// Error returns the operation, the cause and the text of [DiskError.Remedy].
func (e *DiskError) Error() string {
	return fmt.Sprintf("%s: %v; %s", e.Doing, e.Err, e.Remedy())
}

// Remedy returns advice for the user. The text says whether a checkpoint has survived, and how to
// continue.
func (e *DiskError) Remedy() string {
	switch {
	case errors.Is(e.Err, fs.ErrNotExist):
		return "the run directory or one of its files is missing: restore the directory, or start the run again"
	case !e.Saved:
		return "no checkpoint has been saved"
	}
	return "the previous checkpoint is intact: free disk space and resume the run"
}

// Unwrap returns the underlying error.
func (e *DiskError) Unwrap() error { return e.Err }
