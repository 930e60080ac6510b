package tla_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla"
)

// A variant is a model of tlaplus/Examples with weakened fairness or a changed refinement
// mapping. The subscript (0) removes a fairness condition. Result is that of TLC.
type variant struct{ Row, File, Old, New, Result string }

// forEachVariant passes the root module of an edited copy of each model to test.
func forEachVariant(t *testing.T, test func(t *testing.T, path, want string)) {
	root := corpusDir(t)
	rows := readJSON[struct{ Rows []corpusRow }](t, "testdata/corpus/examples.json").Rows
	for i, v := range readJSON[[]variant](t, "testdata/corpus/variants.json") {
		t.Run(fmt.Sprint(i, "-", v.Row), func(t *testing.T) {
			row := rows[slices.IndexFunc(rows, func(r corpusRow) bool { return r.ID == v.Row })]
			dir, original := t.TempDir(), filepath.Join(root, row.Repo, filepath.Dir(row.Module))
			path := filepath.Join(dir, filepath.Base(row.Module))
			files := map[string]string{strings.TrimSuffix(path, ".tla") + ".cfg": filepath.Join(root, row.Repo, row.Cfg)}
			for _, module := range must(filepath.Glob(filepath.Join(original, "*.tla"))) {
				files[filepath.Join(dir, filepath.Base(module))] = module
			}
			for to, from := range files {
				text := string(must(os.ReadFile(from)))
				if filepath.Base(from) == v.File {
					if !strings.Contains(text, v.Old) {
						t.Fatalf("%s does not contain %q", v.File, v.Old)
					}
					text = strings.ReplaceAll(text, v.Old, v.New)
				}
				if err := os.WriteFile(to, []byte(text), 0o666); err != nil {
					t.Fatal(err)
				}
			}
			test(t, path, v.Result)
		})
	}
}

func TestCorpusVariants(t *testing.T) {
	forEachVariant(t, func(t *testing.T, path, want string) {
		// Some variants edit a PlusCal translation, which a lenient load keeps as TLC does.
		if got := propertyResult(t, path, tla.Options{Lenient: true}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestCorpusVariantsOfTLC(t *testing.T) {
	proofs := filepath.Join(corpusDir(t), "tlaplus/tlapm/library") // Some models extend the modules of TLAPS.
	t.Setenv("JAVA_TOOL_OPTIONS", os.Getenv("JAVA_TOOL_OPTIONS")+` "-DTLA-Library=`+proofs+`"`)
	forEachVariant(t, func(t *testing.T, path, want string) {
		if got := tlcPropertyResult(t, path); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
