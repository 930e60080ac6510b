package specs

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"testing"
)

// TestEveryFileIsEmbedded fails if the embed patterns miss a spec or data file.
func TestEveryFileIsEmbedded(t *testing.T) {
	for _, name := range dataFiles(t, os.DirFS(".")) {
		if _, err := fs.Stat(Files, name); err != nil {
			t.Errorf("%s is not embedded: %v", name, err)
		}
	}
}

// TestNoTimeLimits keeps the results of shipped specs independent of machine speed.
func TestNoTimeLimits(t *testing.T) {
	timeLimit := regexp.MustCompile(`limits:\s*(\{[^}]*|(\w+: .*\s+)*)\btime:`)
	for _, name := range dataFiles(t, Files) {
		text, err := fs.ReadFile(Files, name)
		if err != nil {
			t.Fatal(err)
		}
		if timeLimit.Match(text) {
			t.Errorf("%s has a time limit; use limits: {states: N}", name)
		}
	}
}

func dataFiles(t *testing.T, files fs.FS) []string {
	t.Helper()
	var names []string
	err := fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		if path.Base(name) == "testdata" {
			return fs.SkipDir
		}
		if ext := path.Ext(name); ext == ".yaml" || ext == ".yml" || ext == ".tla" || ext == ".cfg" || ext == ".json" && name != "schema.json" {
			names = append(names, name)
		}
		return err
	})
	if err != nil || len(names) == 0 {
		t.Fatalf("found %d files: %v", len(names), err)
	}
	return names
}
