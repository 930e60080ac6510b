package explorer

// This file stores the records of a caller that runs several searches in one run directory.

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"mc/explorer/internal/build"
	"mc/explorer/internal/runs"
)

// Journal stores named JSON records in a subdirectory of a run directory. A caller that runs
// several searches in one run directory can record their results there, so that it need not repeat
// them after an interruption. The searches themselves never change the journal. Each record has a
// checksum, and is replaced atomically. mc uses a journal to resume a suite of specs.
type Journal struct {
	dir    string
	unlock func()
}

type journalRecord struct {
	Build string
	Value json.RawMessage
}

// ReadJournal returns the journal of the run directory dir, for reading only. ReadJournal takes no
// lock, and the journal need not exist.
func ReadJournal(dir string) *Journal {
	return &Journal{dir: filepath.Join(dir, runs.JournalDir), unlock: func() {}}
}

// OpenJournal locks the journal of the run directory dir for writing, and first creates the
// directory and the journal if necessary. The caller must close the journal.
//
// OpenJournal rejects a directory that holds unrelated files and no run. The error is a [*Busy] if
// another process has locked the journal. If the file system has no locks, OpenJournal passes a
// warning to warn.
func OpenJournal(dir string, warn func(string)) (*Journal, error) {
	disk, j := runs.OS{}, ReadJournal(dir)
	if err := makeRunDirectory(disk, dir); err != nil {
		return nil, err
	}
	if err := admit(disk, dir); err != nil {
		return nil, err
	}
	if err := makeRunDirectory(disk, j.dir); err != nil {
		return nil, err
	}
	unlock, err := lock(j.dir, func(string) { warn(lacksLocks(dir)) })
	if errors.As(err, new(*Busy)) {
		return nil, &Busy{dir}
	}
	if err != nil {
		return nil, err
	}
	j.unlock = unlock
	if err := disk.SyncDir(dir); err != nil {
		j.Close()
		return nil, fmt.Errorf("cannot create the run directory: %w", err)
	}
	return j, nil
}

func (j *Journal) file(name string) string { return filepath.Join(j.dir, name+".json") }

// Get decodes the named record into value, as json.Unmarshal does. The result isOwn reports whether
// the same build of the program wrote the record. The error is fs.ErrNotExist if the record does
// not exist, and a [*Damaged] if it is corrupt.
func (j *Journal) Get(name string, value any) (isOwn bool, err error) {
	var record journalRecord
	err = runs.ReadSummary(runs.OS{}, j.file(name), &record)
	if errors.Is(err, syscall.ENOTDIR) {
		return false, fs.ErrNotExist
	}
	if err == nil {
		err = json.Unmarshal(record.Value, value)
	}
	if damaged, isDamaged := errors.AsType[*Damaged](err); isDamaged {
		damaged.Path, damaged.What = filepath.Dir(j.dir), fmt.Sprintf("in %s, %s", j.file(name), damaged.What)
	}
	return err == nil && record.Build == build.Current().ID, err
}

// Put encodes value as JSON, and stores it as the named record in place of any earlier one. Put
// returns once the record is on stable storage.
func (j *Journal) Put(name string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return runs.WriteManifest(runs.OS{}, j.file(name), journalRecord{build.Current().ID, text})
}

// Delete removes the named record. A missing record is not an error.
func (j *Journal) Delete(name string) error {
	if err := os.Remove(j.file(name)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Close unlocks the journal. Further calls do nothing.
func (j *Journal) Close() {
	j.unlock()
	j.unlock = func() {}
}

// Remove deletes all records, and closes the journal. It also deletes the journal's directory,
// unless other files remain there. It returns the paths of the deleted records, relative to the run
// directory.
func (j *Journal) Remove() (removed []string, err error) {
	defer j.Close()
	names, err := runs.OS{}.ReadDir(j.dir)
	for _, name := range names {
		if !runs.IsJournalRecord(name) {
			continue
		}
		if err := os.Remove(filepath.Join(j.dir, name)); err != nil {
			return removed, fmt.Errorf("removing the run: %w", err)
		}
		removed = append(removed, filepath.Join(runs.JournalDir, name))
	}
	j.Close() // Windows cannot remove an open file.
	_ = os.Remove(filepath.Join(j.dir, runs.LockFile))
	_ = os.Remove(j.dir) // A user's file keeps the directory, and an empty one does no harm.
	return removed, err
}

// DiscardAll deletes the saved run in dir, as [Discard] does, and also deletes the directory's
// [Journal] if it has one.
func DiscardAll(dir string) (*Discarded, error) {
	there, err := runs.Look(runs.OS{}, dir)
	if err != nil || !there.Journal {
		return Discard(dir)
	}
	j := ReadJournal(dir)
	if j.unlock, err = lock(j.dir, func(string) {}); errors.As(err, new(*Busy)) {
		return nil, &Busy{dir}
	} else if err != nil {
		return nil, err
	}
	defer j.Close()
	d, err := Discard(dir)
	if errors.As(err, new(*NothingToResume)) {
		d, err = &Discarded{Kept: there.Foreign}, nil
	}
	if err != nil {
		return d, err
	}
	removed, err := j.Remove()
	d.Removed = append(d.Removed, removed...)
	return d, err
}
