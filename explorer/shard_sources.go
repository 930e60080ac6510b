package explorer

// This file copies the source files of a model into the directory of a sharded run, so
// that tasks need no other files, and later edits of the originals do not affect the run.

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"

	"mc/explorer/internal/runs"
	"mc/internal/base/bounded"
	"mc/internal/base/sourcefs"
	"mc/model/transition"
)

func copyName(f transition.SourceFile) string { return cmp.Or(f.Copy, sourcefs.Base(f.Path)) }

// sourceNames returns the names of the copies of the source files.
func (s *search) sourceNames() (names []string, err error) {
	digests := map[string]string{}
	for _, f := range s.sources() {
		name := copyName(f)
		if other, taken := digests[name]; !taken {
			digests[name], names = f.Digest, append(names, name)
		} else if other != f.Digest {
			return nil, &Unsupported{fmt.Sprintf("a sharded run keeps its source files in one directory, but two files are named %q; rename one of them", name)}
		}
	}
	return names, nil
}

// copySources writes the source files to stable storage.
func (r *sharded) copySources() error {
	disk, dir := r.folder.Disk, filepath.Join(r.dir, transition.SourceDir)
	if len(r.s.sources()) == 0 {
		return nil
	}
	if err := disk.MkdirAll(dir); err != nil {
		return err
	}
	for _, source := range r.s.sources() {
		f, err := disk.Create(filepath.Join(dir, copyName(source)))
		if err != nil {
			return err
		}
		if err = errors.Join(writeSource(f, source), f.Sync(), f.Close()); err != nil {
			return err
		}
	}
	return disk.SyncDir(dir)
}

// writeSource writes the content that the model has read.
func writeSource(w io.Writer, source transition.SourceFile) error {
	if source.Copy == "" {
		_, err := io.WriteString(w, source.Text)
		return err
	}
	f, err := bounded.OpenRegular(source.Path, transition.MaxDataFile)
	if err != nil {
		return err
	}
	defer f.Close()
	digest := sha256.New()
	_, err = io.Copy(io.MultiWriter(w, digest), io.LimitReader(f, transition.MaxDataFile))
	if err == nil && fmt.Sprintf("%x", digest.Sum(nil)) != source.Digest {
		err = fmt.Errorf("%q changed while mc read it; try again", source.Path)
	}
	return err
}

// removeSources removes the copies that a manifest lists, and their directory unless it
// holds other files. It returns the paths of the removed files within dir.
func removeSources(disk runs.Disk, dir string, names []string) (removed []string, err error) {
	for _, name := range names {
		name = filepath.Join(transition.SourceDir, filepath.Base(name))
		if err := disk.Remove(filepath.Join(dir, name)); err == nil {
			removed = append(removed, name)
		} else if !errors.Is(err, fs.ErrNotExist) {
			return removed, err
		}
	}
	if len(names) > 0 {
		_ = disk.Remove(filepath.Join(dir, transition.SourceDir)) // This fails if the directory is not empty.
	}
	return removed, nil
}

// withoutSources removes the directory of the copies from a list of unrelated files, if it holds only copies.
func withoutSources(disk runs.Disk, dir string, copies, unrelated []string) []string {
	names, err := disk.ReadDir(filepath.Join(dir, transition.SourceDir))
	if err != nil || len(copies) == 0 || slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(copies, name) }) {
		return unrelated
	}
	return slices.DeleteFunc(unrelated, func(name string) bool { return name == transition.SourceDir })
}
