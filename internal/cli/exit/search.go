package exit

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/report/judge"
	"mc/model/transition"
)

// This file describes the errors of the search engine, with flags as their remedies.

// Search describes an error in the search of the named spec.
func Search(spec string, err error) error {
	if _, inModule := load.ModuleCode(err); inModule {
		return AddHint(err)
	}
	if errors.Is(err, simulate.ErrNoInitialState) { // A check gives the verdict vacuous, which has the same code.
		return WithCode(fmt.Errorf("%s: %s", spec, describe(err)), judge.Unmet)
	}
	if errors.Is(err, transition.ErrRecoding) {
		return classify(err, fmt.Errorf("%s: %s; run with --no-compile", spec, describe(err)))
	}
	return classify(err, fmt.Errorf("%s: %s", spec, describe(err)))
}

// Shard is [Search] with the remedies of a distributed run.
func Shard(spec string, err error) error {
	var (
		nothing *explorer.NothingToResume
		taken   *explorer.UnrelatedFilesError
		busy    *explorer.Busy
		none    *explorer.CreateDirError
		foreign *explorer.RunMismatchError
		damaged *explorer.Damaged
		text    string
	)
	switch {
	case errors.As(err, &nothing):
		text = fmt.Sprintf("%s has no plan because mc shard init did not finish; repeat that command", nothing.Dir)
	case errors.As(err, &taken):
		text = fmt.Sprintf("%s is not empty: it contains %s; give a --run directory that is empty or does not exist", taken.Dir, explorer.AbbreviateNames(taken.Names))
	case errors.As(err, &busy):
		text = fmt.Sprintf("another process is using %s; repeat the command when it has finished", busy.Dir)
	case errors.As(err, &none):
		text = fmt.Sprintf("--run %s is not a usable directory (%v); give one that is empty or does not exist", program.Quote(none.Dir), none.Err)
	case errors.As(err, &foreign):
		text = fmt.Sprintf("%s does not match this run: %s; use the program that wrote it, or start a new run with mc shard init", foreign.Path, foreign.What)
	case errors.As(err, &damaged):
		text = fmt.Sprintf("%s is damaged at byte %d: %s; restore the file, or start a new run with mc shard init", damaged.Path, damaged.Offset, damaged.What)
	case errors.Is(err, transition.ErrRecoding):
		text = describe(err) + "; this run cannot continue, so use mc check --no-compile"
	default:
		return Search(spec, err)
	}
	return classify(err, fmt.Errorf("%s: %s", spec, text))
}

// RunDir describes an error in reading or deleting a run directory.
func RunDir(dir string, err error) error {
	var nothing *explorer.NothingToResume
	switch {
	case errors.As(err, &nothing):
		return fmt.Errorf("the directory %q contains no saved run", nothing.Dir)
	case errors.Is(err, syscall.ENOTDIR):
		return fmt.Errorf("%s is not a directory; name the directory passed to mc check --dir", dir)
	}
	return classify(err, errors.New(describe(err)))
}

// classify gives text the exit code for err. A wrong directory is a usage error, a failure
// of the machine is an I/O error, and any other error is a fault of the model.
func classify(err, text error) error {
	switch {
	case errors.As(err, new(*explorer.RunMismatchError)), errors.As(err, new(*explorer.NothingToResume)), errors.As(err, new(*explorer.RunExistsError)),
		errors.As(err, new(*explorer.Busy)), errors.As(err, new(*explorer.UnrelatedFilesError)), errors.As(err, new(*explorer.MissingManifestError)),
		errors.As(err, new(*explorer.CreateDirError)), errors.As(err, new(*explorer.Unsupported)),
		errors.As(err, new(*explorer.StoreFileError)) && errors.Is(err, syscall.ENOTDIR):
		return text
	case errors.Is(err, context.Canceled):
		return &codedError{text, judge.Interrupted}
	case errors.As(err, new(*explorer.Damaged)), errors.As(err, new(*fs.PathError)), errors.As(err, new(syscall.Errno)): // An Errno means a full disk, or no memory to map.
		return IO(text)
	}
	return Fault(text)
}

// describe returns the message for an error of the engine.
func describe(err error) string {
	var (
		foreign  *explorer.RunMismatchError
		nothing  *explorer.NothingToResume
		occupied *explorer.RunExistsError
		busy     *explorer.Busy
		damaged  *explorer.Damaged
		noPlace  *explorer.StoreFileError
		disk     *explorer.DiskError
		taken    *explorer.UnrelatedFilesError
		stray    *explorer.MissingManifestError
		none     *explorer.CreateDirError
	)
	if errors.As(err, &disk) {
		checkpoint := disk.Remedy()
		if disk.Saved {
			checkpoint = "the previous checkpoint is intact: free disk space and continue with --resume"
		}
		return fmt.Sprintf("%s: %s; %s", disk.Doing, describe(disk.Err), checkpoint)
	}
	switch {
	case errors.As(err, &foreign):
		return fmt.Sprintf("%s belongs to a different run: %s; resume it with the program, spec and flags "+
			"that wrote it, choose another --dir, or remove it with mc run discard %s", foreign.Path, foreign.What, dirOf(foreign.Path))
	case errors.As(err, &nothing):
		return fmt.Sprintf("%s contains no run to resume; start one without --resume", nothing.Dir)
	case errors.As(err, &occupied) && occupied.Ended:
		return fmt.Sprintf("%s contains a finished run whose result was not fully reported; "+
			"print it with --resume, or remove it with mc run discard %s", occupied.Dir, program.Quote(occupied.Dir))
	case errors.As(err, &occupied):
		return fmt.Sprintf("%s contains an unfinished run; continue it with --resume, remove it with mc run discard %s, or choose another --dir", occupied.Dir, program.Quote(occupied.Dir))
	case errors.As(err, &taken):
		return fmt.Sprintf("%s is not a run directory: it contains %s; nothing was written; choose a new or empty --dir", taken.Dir, explorer.AbbreviateNames(taken.Names))
	case errors.As(err, &stray):
		return fmt.Sprintf("%s contains run files but no run.json: %s; the run cannot be resumed; "+
			"remove the files with mc run discard %s, or choose another --dir", stray.Dir, explorer.AbbreviateNames(stray.Names), program.Quote(stray.Dir))
	case errors.As(err, &busy):
		return fmt.Sprintf("another process is using %s; wait for it or give another --dir", busy.Dir)
	case errors.As(err, &damaged):
		return fmt.Sprintf("%s is damaged at byte %d: %s; check the disk, remove the run "+
			"with mc run discard %s and start it again without --resume", damaged.Path, damaged.Offset, damaged.What, dirOf(damaged.Path))
	case errors.As(err, &none):
		return fmt.Sprintf("--dir %s is not a directory (%v); choose a new or empty directory", program.Quote(none.Dir), none.Err)
	case errors.As(err, &noPlace):
		return fmt.Sprintf("cannot create the fingerprint store's files: %v; choose a directory with --dir",
			noPlace.Err)
	}
	return err.Error()
}

// dirOf returns the quoted run directory that is or contains file.
func dirOf(file string) string {
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return program.Quote(file)
	}
	return program.Quote(filepath.Dir(file))
}

// optionFlags maps the fields of [explorer.Options] to flags.
var optionFlags = map[string]string{
	"Workers": "--workers", "MaxDepth": "--max-depth", "Timeout": "--timeout", "Search": "--search", "Store": "--store",
	"Dir": "--dir", "Resume": "--resume", "Checkpoint": "--checkpoint",
}

// Options returns a usage error for the first problem in the options of a search, or nil.
func Options(o explorer.Options) error {
	problems := o.Validate()
	if len(problems) == 0 {
		return nil
	}
	p := problems[0]
	flag, with := optionFlags[p.Option], optionFlags[p.With]
	switch {
	case with != "":
		return fmt.Errorf("%s %s %s; drop %s, or use %s %s", with, p.WithValue, p.Why, flag, with,
			strings.Join(p.WithWorks, " or "))
	case p.Needs != "":
		return fmt.Errorf("%s %s; specify it with %s", flag, p.Why, optionFlags[p.Needs])
	case p.Works != nil:
		return fmt.Errorf("%s %s: it must be one of %s", flag, p.Value, strings.Join(p.Works, ", "))
	}
	return fmt.Errorf("%s %s, got %s", flag, p.Why, p.Value)
}
