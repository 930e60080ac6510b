package repotest

import (
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// readersOfStoredFiles are the source files that may import a table of former names.
var readersOfStoredFiles = []string{
	"explorer/disk_identity.go",                 // the manifests of runs
	"internal/check/certificate/parse.go",       // certificates
	"internal/check/load/saved_earlier.go",      // the notes of runs, and the spec of a trace
	"internal/check/specfile/former_names.go",   // specs and the answers to exercises
	"internal/check/suite/former_names.go",      // a former name in --set or in mc explain
	"internal/teaching/web/place.go",            // links to the web page
	"model/kafka/internal/formernames/table.go", // the table itself
	"model/kafka/migration.go",                  // the actions in traces and scripts
	"model/kafka/script/refusal.go",             // the refusals in scripts
	"traces/former_names.go",                    // traces
}

func TestOnlyReadersKnowFormerNames(t *testing.T) {

	var importers []string
	err := filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.Name() == "testdata" || entry.Name() == "node_modules" {
			return filepath.SkipDir
		}
		if filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, imported := range file.Imports {
			if name := imported.Path.Value; name == `"mc/model/former"` || strings.HasSuffix(name, `/formernames"`) {
				importers = append(importers, filepath.ToSlash(path))
				break
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if slices.Sort(importers); !slices.Equal(importers, readersOfStoredFiles) {
		t.Errorf("these files import former names:\n%s\nwant only:\n%s", strings.Join(importers, "\n"), strings.Join(readersOfStoredFiles, "\n"))
	}
}
