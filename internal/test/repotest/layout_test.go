package repotest

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestMapsAreComplete checks that the tables of directories omit none.
func TestMapsAreComplete(t *testing.T) {
	type table struct{ page, dir, prefix string }
	tables := []table{{layersPage, ".", ""}, {layersPage, "internal", "internal/"}}
	for _, dir := range strings.Fields(`model explorer traces specs internal/base internal/check internal/cli
		internal/forensics internal/matrix internal/prover internal/report internal/teaching internal/test
		internal/testgen internal/tla`) {
		tables = append(tables, table{dir + "/README.md", dir, ""})
	}
	for _, c := range tables {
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
			if !entry.IsDir() || strings.HasPrefix(name, ".") || name == "testdata" {
				continue
			}
			if !regexp.MustCompile("(?m)^\\| [^|]*`" + regexp.QuoteMeta(name) + "[`/]").Match(text) {
				t.Errorf("the table in %s has no row for the directory %s", page, name)
			}
		}
	}
}
