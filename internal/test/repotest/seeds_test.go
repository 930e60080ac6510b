package repotest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestPropertyTestsAreSeeded fails if a test calls rapid directly, which would
// draw a new seed on every run.
func TestPropertyTestsAreSeeded(t *testing.T) {
	unseeded := regexp.MustCompile(`\brapid\.(Make)?Check\(`)
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		if unseeded.Match(source) {
			t.Errorf("%s runs an unseeded property test; use proptest.Check", path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
