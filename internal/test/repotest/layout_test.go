package repotest

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestMapsAreComplete checks that the tables of directories omit none.
func TestMapsAreComplete(t *testing.T) {
	for _, c := range []struct{ page, dir, prefix string }{
		{layersPage, ".", ""},
		{layersPage, "internal", "internal/"},
		{"specs/README.md", "specs", ""},
	} {
		page := c.page
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		entries, err := os.ReadDir(c.dir)
		if err != nil {
			t.Fatal(err)
		}
		for _, entry := range entries {
			name := c.prefix + entry.Name()
			if !entry.IsDir() || strings.HasPrefix(name, ".") {
				continue
			}
			if !regexp.MustCompile("(?m)^\\| [^|]*`" + regexp.QuoteMeta(name) + "[`/]").Match(text) {
				t.Errorf("the table in %s has no row for the directory %s", page, name)
			}
		}
	}
}
