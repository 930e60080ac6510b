package explorer

// This file manages the directory in which a search is saved.
//
// Invariants:
//   - A directory that holds unrelated files is never written to.
//   - The lock is on stable storage before any other file, and a manifest exists before any
//     state file. After a crash, the manifest therefore names every file that a resumed run needs.

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"reflect"
	"slices"
	"syscall"
	"time"

	"mc/explorer/internal/runs"
)

// defaultCheckpoint is the default time between checkpoints.
const defaultCheckpoint = time.Minute

// runDirectory owns the lock, the manifest and the state files of one run. It knows nothing
// of the search beyond the checkpoints that it receives. A nil runDirectory supports the
// methods due, external, abandon, failed and close.
type runDirectory struct {
	path      string
	disk      *runs.Metered
	header    checkpoint  // identifies the run
	keeper    *stateFiles // set by the search
	migration *migration  // if set, checkpoints are only staged
	warn      func(string)
	unlock    func()

	interval time.Duration // see Options.Checkpoint
	saved    time.Time     // of the last checkpoint
	saveTime time.Duration // of that checkpoint

	owned      bool     // the directory is this run's
	everSaved  bool     // it holds a usable checkpoint
	namesFiles bool     // its manifest names state files
	levelsLost error    // why a finished search could not save its levels
	superseded []string // see origin.Superseded
}

// openRunDirectory creates and locks the directory of a run, which must be empty or hold a run.
func openRunDirectory(opt Options, header checkpoint) (*runDirectory, error) {
	disk := opt.diskOrOS()
	d := &runDirectory{path: opt.Dir, disk: runs.NewMetered(disk), header: header, migration: opt.migration, warn: opt.warn,
		interval: opt.Checkpoint, saved: time.Now()}
	if err := makeRunDirectory(disk, d.path); err != nil {
		return nil, err
	}
	if err := admit(d.disk, d.path); err != nil {
		return nil, err
	}
	if d.migration != nil {
		return d, nil // The search that started the migration holds the lock.
	}
	if err := d.lock(disk); err != nil {
		d.close()
		return nil, err
	}
	return d, nil
}

func makeRunDirectory(disk runs.Disk, dir string) error {
	if err := disk.MkdirAll(dir); errors.Is(err, syscall.ENOTDIR) {
		return &CreateDirError{dir, err}
	} else if err != nil {
		return fmt.Errorf("cannot create the run directory: %w", err)
	}
	return nil
}

// admit refuses a directory that holds unrelated files, or state files without a manifest.
func admit(disk runs.Disk, dir string) error {
	there, err := runs.Look(disk, dir)
	switch {
	case err != nil:
		return fmt.Errorf("the run directory cannot be read: %w", err)
	case there.Stray():
		return &MissingManifestError{dir, fileNames(there.Files)}
	case there.Taken():
		return &UnrelatedFilesError{dir, slices.Sorted(slices.Values(append(there.Foreign, there.Leftovers...)))}
	}
	return nil
}

func fileNames(files []runs.Found) (names []string) {
	for _, f := range files {
		names = append(names, f.Name)
	}
	return names
}

func (d *runDirectory) lock(disk runs.Disk) (err error) {
	if _, real := disk.(runs.OS); real {
		if d.unlock, err = lock(d.path, d.warn); err != nil {
			return err
		}
	} else if f, failure := disk.Create(filepath.Join(d.path, runs.LockFile)); failure != nil {
		err = failure
	} else {
		err = f.Close()
	}
	if err == nil {
		err = disk.SyncDir(d.path)
	}
	if err != nil {
		return fmt.Errorf("the run directory cannot be locked: %w", err)
	}
	return nil
}

// lock keeps other processes out of a directory.
func lock(dir string, warn func(string)) (unlock func(), err error) {
	if unlock, err = runs.Lock(dir); errors.Is(err, runs.ErrBusy) {
		return nil, &Busy{dir}
	}
	if errors.Is(err, runs.ErrNoLocks) {
		warn(lacksLocks(dir))
		return func() {}, nil
	}
	return unlock, err
}

func lacksLocks(dir string) string {
	return fmt.Sprintf("the file system of %s does not support locks; make sure that only one process manages this run at a time", dir)
}

func (d *runDirectory) close() {
	if d != nil && d.unlock != nil {
		d.unlock()
	}
}

func (d *runDirectory) manifest() string { return filepath.Join(d.path, runs.ManifestFile) }

func (d *runDirectory) damaged(what string) error { return &Damaged{Path: d.manifest(), What: what} }
func (d *runDirectory) foreign(what string) error {
	return &RunMismatchError{Path: d.manifest(), What: what}
}

// failed returns the error of a run that cannot continue because of its disk.
func (d *runDirectory) failed(doing string, err error) error {
	isGone := errors.Is(err, fs.ErrNotExist)
	return &DiskError{Doing: doing, Err: err, Saved: d != nil && d.everSaved && !isGone}
}

// external reports whether the states have moved to disk.
func (d *runDirectory) external() bool { return d != nil && d.keeper.External() }

// load returns the checkpoint to resume. If the search starts from the beginning, load
// takes possession of the directory and returns nil.
func (d *runDirectory) load(resume bool) (*checkpoint, error) {
	var c checkpoint
	err := runs.ReadManifest(d.disk, d.manifest(), &c)
	switch {
	case errors.Is(err, fs.ErrNotExist) && resume:
		return nil, &NothingToResume{d.path}
	case errors.Is(err, fs.ErrNotExist):
		return nil, d.begin()
	case err != nil:
		return nil, err
	case !resume:
		return nil, &RunExistsError{Dir: d.path, Ended: c.Ended != nil}
	}
	if err := checkSameRun(&c, &d.header, d.manifest()); err != nil {
		return nil, err
	}
	d.owned = true
	if c.Begun {
		return nil, d.keeper.Sweep()
	}
	d.everSaved = true // The checkpoint must stay even if restoring it fails.
	d.namesFiles = c.Tasks != nil || c.Store != nil || c.Ended != nil && c.Ended.Levels != nil
	return &c, nil
}

// begin takes possession of an empty directory.
func (d *runDirectory) begin() error {
	if err := admit(d.disk, d.path); err != nil { // Another process may have written files before this one had the lock.
		return err
	}
	if err := d.keeper.Sweep(); err != nil {
		return err
	}
	d.owned = true
	if err := d.writeBegun(); err != nil {
		return d.failed("starting the run", err)
	}
	return nil
}

// due reports whether it is time for a checkpoint.
func (d *runDirectory) due() bool {
	if d == nil {
		return false
	}
	interval := cmp.Or(d.interval, defaultCheckpoint)
	if d.interval == 0 { // Saving can read all states.
		interval = max(interval, 10*d.saveTime)
	}
	return time.Since(d.saved) >= interval
}

// save is saveLevels for a search that fails without the checkpoint.
func (d *runDirectory) save(c *checkpoint) error {
	began := time.Now()
	if err := d.saveLevels(c); err != nil {
		return d.failed("saving the run", err)
	}
	d.saveTime = time.Since(began)
	return nil
}

// saveLevels writes the states, and then c.
func (d *runDirectory) saveLevels(c *checkpoint) (err error) {
	if c.Store, err = d.keeper.Save(len(c.Sizes)); err != nil {
		return err
	}
	if err := d.commit(c, true); err != nil {
		return err
	}
	d.keeper.Written()
	return nil
}

// commit makes c the checkpoint of the run.
func (d *runDirectory) commit(c *checkpoint, namesFiles bool) error {
	if err := d.write(c); err != nil {
		return err
	}
	d.saved, d.everSaved, d.namesFiles = time.Now(), true, namesFiles
	return nil
}

// write replaces the manifest. During a migration, it only stages c.
func (d *runDirectory) write(c *checkpoint) error {
	origin := *c.Origin
	origin.Superseded, c.Origin = d.superseded, &origin
	if d.migration != nil {
		d.migration.staged = c
		return nil
	}
	return runs.WriteManifest(d.disk, d.manifest(), c)
}

// writeBegun writes a manifest that names no file.
func (d *runDirectory) writeBegun() error {
	c := d.header
	c.Begun = true
	err := d.write(&c)
	d.namesFiles = d.namesFiles && err != nil
	return err
}

// keep leaves the removal of the files to the caller. The directory is unlocked until then,
// so that any process can resume or discard the run.
func (d *runDirectory) keep(whole bool) *SavedResult {
	if d.unlock == nil {
		return &SavedResult{Dir: d.path, Whole: whole, clear: d.clear}
	}
	read := func() (c checkpoint) {
		_ = runs.ReadManifest(d.disk, d.manifest(), &c) // A missing manifest differs from any other.
		return c
	}
	kept := read()
	return &SavedResult{Dir: d.path, Whole: whole, clear: func() error {
		unlock, err := lock(d.path, func(string) {})
		if err == nil {
			defer unlock()
		}
		if now := read(); !reflect.DeepEqual(now, kept) && (now.Run != kept.Run || now.Ended == nil) {
			return nil // The result is gone, and any files belong to a later run.
		}
		if err != nil {
			return err
		}
		return d.clear()
	}}
}

// abandon removes the files of a run that has failed without a usable checkpoint.
func (d *runDirectory) abandon() {
	if d != nil && d.owned && !d.everSaved {
		_ = d.clear() // The caller reports the original failure.
	}
}

// clear removes the files of a finished run.
func (d *runDirectory) clear() error {
	if err := d.clearInOrder(); err != nil {
		return fmt.Errorf("removing the finished run: %w", err)
	}
	return nil
}

// clearInOrder leaves no file without a manifest, and no manifest that names a missing
// file, wherever a crash interrupts it.
func (d *runDirectory) clearInOrder() error {
	if d.namesFiles && d.writeBegun() != nil {
		// The disk is probably full. After a crash, the remaining files are reported as stray.
		if err := d.removeManifest(); err != nil {
			return err
		}
	}
	if err := d.keeper.Clear(); err != nil {
		return err
	}
	if err := d.disk.SyncDir(d.path); err != nil {
		return err
	}
	return d.removeManifest()
}

func (d *runDirectory) removeManifest() error {
	if err := d.disk.Remove(d.manifest()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return d.disk.SyncDir(d.path)
}

// removeSuperseded deletes the state files that a migration has replaced.
func (d *runDirectory) removeSuperseded() error {
	if len(d.superseded) == 0 {
		return nil
	}
	// The process that renamed the manifest may have ended before making that durable.
	if err := d.disk.SyncDir(d.path); err != nil {
		return err
	}
	there, err := runs.Look(d.disk, d.path)
	if err != nil {
		return err
	}
	for _, f := range there.Files {
		if slices.Contains(d.superseded, hex.EncodeToString(f.Run[:])) {
			if err := d.disk.Remove(filepath.Join(d.path, f.Name)); err != nil {
				return err
			}
		}
	}
	d.superseded = nil
	return d.disk.SyncDir(d.path)
}

// restart keeps the saved run with the given digest in a subdirectory, and begins a new run.
// The files get a second name before they lose the first, so a crash loses nothing.
func (d *runDirectory) restart(run, cause string) error {
	kept := filepath.Join(d.path, fmt.Sprintf("saved-%.8s", run))
	there, err := runs.Look(d.disk, d.path)
	if err != nil {
		return err
	}
	err = d.disk.MkdirAll(kept)
	for _, name := range append(fileNames(there.Files), runs.ManifestFile) {
		if err == nil {
			if err = d.disk.Link(filepath.Join(d.path, name), filepath.Join(kept, name)); errors.Is(err, fs.ErrExist) {
				err = nil // An interrupted restart has linked this file.
			}
		}
	}
	if err = errors.Join(err, d.disk.SyncDir(kept), d.disk.SyncDir(d.path)); err != nil {
		return d.foreign(fmt.Sprintf("%s, and the saved files cannot be moved aside (%v)", cause, err))
	}
	d.warn(fmt.Sprintf("%s; the search restarts from the beginning, and the saved run is now in %s", cause, kept))
	return d.writeBegun()
}
