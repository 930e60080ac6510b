// Package corpustest gives tests the files of public TLA+ repositories. The
// environment variable MC_TLA_CORPUS names a directory of OWNER/REPO checkouts.
package corpustest

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"mc/internal/tla/source"
)

// Files reads every file with the given extension under dir, which is relative
// to the corpus. It skips the test if MC_TLA_CORPUS is not set, and fails the
// test if there is no such file.
func Files(t testing.TB, dir, extension string) []*source.File {
	t.Helper()
	root := os.Getenv("MC_TLA_CORPUS")
	if root == "" {
		t.Skip("set MC_TLA_CORPUS to a directory of OWNER/REPO checkouts")
	}
	dir = filepath.Join(root, dir)
	var files []*source.File
	err := fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Ext(path) != extension {
			return err
		}
		f, err := source.ReadFile(filepath.Join(dir, path))
		files = append(files, f)
		return err
	})
	if err != nil {
		t.Fatalf("reading %s: %v", dir, err)
	}
	if len(files) == 0 {
		t.Fatalf("%s has no %s files", dir, extension)
	}
	t.Logf("%d %s files in %s", len(files), extension, dir)
	return files
}
