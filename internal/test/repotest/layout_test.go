package repotest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestMapsAreComplete checks that the tables in DEVELOPING.md and specs/README.md name
// every directory beside them.
func TestMapsAreComplete(t *testing.T) {
	for _, page := range []string{"DEVELOPING.md", "specs/README.md"} {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		entries, err := os.ReadDir(filepath.Dir(page))
		if err != nil {
			t.Fatal(err)
		}
		for _, entry := range entries {
			name := entry.Name()
			if !entry.IsDir() || strings.HasPrefix(name, ".") {
				continue
			}
			if !regexp.MustCompile("(?m)^\\| [^|]*`" + regexp.QuoteMeta(name) + "[`/]").Match(text) {
				t.Errorf("the table in %s has no row for the directory %s", page, name)
			}
		}
	}
}
