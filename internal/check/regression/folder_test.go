package regression

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/traces"
)

func TestAdopt(t *testing.T) {
	const (
		original = "specs/M.tla specs/M.cfg specs/old/M.tla specs/lib/L.tla specs/cfg/A.cfg tla/M.tla tla/M.cfg "
		up       = "../../.."
	)
	for name, c := range map[string]struct {
		files    string // of the copy
		model    string // of the copy's spec
		dir      string
		recorded string // the module, the configuration and the libraries
		want     string
	}{
		"copy":                           {"copy/M.tla copy/M.cfg", "", up, "specs/M.tla specs/M.cfg", "copy/M.tla copy/M.cfg"},
		"recorded in the suite":          {"copy/M.tla copy/M.cfg", "", "../..", "M.tla M.cfg", "copy/M.tla copy/M.cfg"},
		"moved into the suite":           {"copy/M.tla copy/M.cfg", "", ".", "specs/M.tla specs/M.cfg", "copy/M.tla copy/M.cfg"},
		"unknown directory":              {"copy/M.tla copy/M.cfg", "", "", "specs/M.tla specs/M.cfg", "copy/M.tla copy/M.cfg"},
		"namesake":                       {"copy/M.tla copy/M.cfg copy/old/M.tla copy/old/M.cfg", "", up, "specs/M.tla specs/M.cfg", "copy/M.tla copy/M.cfg"},
		"namesake below":                 {"copy/M.tla copy/M.cfg copy/old/M.tla copy/old/M.cfg", "", up, "specs/old/M.tla specs/old/M.cfg", "copy/old/M.tla copy/old/M.cfg"},
		"renamed suite":                  {"copy/M.tla copy/M.cfg", "", up, "gone/M.tla gone/M.cfg", "copy/M.tla copy/M.cfg"},
		"directory named like the suite": {"copy/M.tla copy/M.cfg copy/copy/M.tla copy/copy/M.cfg", "", up, "copy/M.tla copy/M.cfg", "copy/M.tla copy/M.cfg"},
		"moved module":                   {"copy/M.tla copy/M.cfg copy/new/M.tla copy/new/M.cfg", "new/M.tla", up, "copy/old/M.tla copy/old/M.cfg", "copy/new/M.tla copy/new/M.cfg"},
		"module outside any suite":       {"copy/M.tla copy/M.cfg", "", up, "tla/M.tla tla/M.cfg", "tla/M.tla tla/M.cfg"},
		"spec decides":                   {"copy/a/M.tla copy/a/M.cfg copy/b/M.tla copy/b/M.cfg", "b/M.tla", up, "specs/M.tla specs/M.cfg", "copy/b/M.tla copy/b/M.cfg"},
		"renamed module":                 {"copy/N.tla copy/N.cfg", "N.tla", up, "specs/M.tla specs/M.cfg", "copy/N.tla copy/N.cfg"},
		"library":                        {"copy/M.tla copy/cfg/A.cfg copy/lib/L.tla", "", up, "specs/M.tla specs/cfg/A.cfg specs/lib", "copy/M.tla copy/cfg/A.cfg copy/lib"},
		"library of the spec":            {"copy/M.tla copy/M.cfg copy/vendor/L.tla", "M.tla\nlibrary: [vendor]", up, "specs/M.tla specs/M.cfg specs/lib", "copy/M.tla copy/M.cfg copy/vendor"},
		"library beside another suite":   {"copy/M.tla copy/M.cfg copy/lib/L.tla", "", up, "copy/M.tla copy/M.cfg specs/lib", "copy/M.tla copy/M.cfg specs/lib"},
		"deleted configuration":          {"copy/M.tla copy/M.cfg", "M.tla", up, "specs/M.tla specs/cfg/A.cfg", "copy/M.tla copy/cfg/A.cfg"},
		"shared library":                 {"copy/M.tla copy/M.cfg", "", up, "specs/M.tla specs/M.cfg tla", "copy/M.tla copy/M.cfg tla"},
		"shared module":                  {"copy/cfg/A.cfg", "../tla/M.tla", up, "tla/M.tla specs/cfg/A.cfg", "tla/M.tla copy/cfg/A.cfg"},
		"unrelated namesake":             {"copy/M.tla copy/M.cfg", "../tla/M.tla", up, "tla/M.tla tla/M.cfg", "tla/M.tla tla/M.cfg"},
		"no such module":                 {"copy/N.tla", "", up, "specs/M.tla specs/M.cfg", "specs/M.tla specs/M.cfg"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			const trace = "copy/testdata/mc/t.json"
			for _, file := range strings.Fields(original + c.files + " " + trace) {
				writeFile(t, file, "")
			}
			if c.model != "" {
				writeFile(t, "copy/m.yaml", "name: m\nmodel: "+c.model+"\n")
			}
			paths := strings.Fields(c.recorded)
			f := &traces.File{Spec: traces.Spec{Name: "m"}, Source: &traces.Source{Dir: c.dir, Module: paths[0], Config: paths[1], Library: paths[2:]}}
			writeOriginal(t, f)
			f.SetPath(filepath.FromSlash(trace))
			dir, _ := SuiteOf(filepath.FromSlash(trace))
			NewFolder(dir).Adopt(f, filepath.FromSlash(trace))
			source, err := f.Source.Find()
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, filepath.ToSlash(strings.Join(searchPath(source), " "))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func writeFile(t *testing.T, file, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// writeOriginal saves a trace in the suite of which the tested one is a copy.
func writeOriginal(t *testing.T, f *traces.File) {
	t.Helper()
	original, err := readTrace(filepath.Join(fixtures, "4b598cd3/wrapped/lamp.json"))
	if err != nil {
		t.Fatal(err)
	}
	f.Steps, f.Property, original.Source.Module = original.Steps, original.Property, f.Source.Module
	var text strings.Builder
	if err := original.Write(&text); err != nil {
		t.Fatal(err)
	}
	writeFile(t, "specs/testdata/mc/t.json", text.String())
}

var fixtures, _ = filepath.Abs("../../testdata/released")

func TestFoldersReadASuiteOnce(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "spec.yaml")
	if err := os.WriteFile(file, []byte("name: new\nformerly: [old]\nmodel: die-hard\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	shared := new(Folders)
	if folder := shared.Of(dir); len(folder.Named("old")) != 1 || !folder.Covers(dir) || folder.Covers(filepath.Dir(dir)) {
		t.Fatal("the folder does not have exactly its own spec")
	}
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	if len(shared.Of(dir).Named("new")) != 1 {
		t.Error("a shared folder read its specs again")
	}
	if len((*Folders)(nil).Of(dir).Named("new")) != 0 {
		t.Error("an unshared folder kept a deleted spec")
	}
}
