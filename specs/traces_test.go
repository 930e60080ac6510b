package specs_test

import (
	"bytes"
	"crypto/sha256"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/base/builtin"
	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/specs"
	"mc/traces"
)

var update = flag.Bool("update", false, "generate the built-in traces again")

const updateTraces = "run: go test ./specs -run TestTracesAreFresh -update"

// TestTracesAreFresh generates the built-in traces from their specs. Below the full tier, it repeats only the short searches.
func TestTracesAreFresh(t *testing.T) {
	sources, _ := filepath.Glob("../internal/testdata/traces/*.yaml") // The pattern is valid.
	if stored := builtin.Traces(specs.Files); len(stored) != len(sources) && !*update {
		t.Errorf("there are %d traces and %d specs; %s", len(stored), len(sources), updateTraces)
	}
	for _, source := range sources {
		name := strings.TrimSuffix(filepath.Base(source), ".yaml")
		t.Run(name, func(t *testing.T) {
			file := filepath.Join("traces", name+".json")
			if *update {
				writeTrace(t, file, generate(t, source))
			}
			stored := readTrace(t, file)
			checkSources(t, stored)
			if _, isSpec := (&suite.Suite{Specs: suite.Specs{Files: specs.Files}}).Path(name); isSpec {
				t.Errorf("a built-in spec hides the trace; rename one of them")
			}
			if *update || stored.Explored.Distinct > testtier.Pick(testtier.Few[uint64](10_000), 1<<30) {
				return
			}
			fresh := generate(t, source)
			isSame := func(a, b traces.Event) bool { return a.Action == b.Action && bytes.Equal(a.State, b.State) }
			if fresh.Spec.Hash != stored.Spec.Hash || !slices.EqualFunc(fresh.Steps, stored.Steps, isSame) {
				t.Errorf("the spec now has another trace; %s", updateTraces)
			}
		})
	}
}

// checkSources fails if a module or configuration has changed since it produced the trace.
func checkSources(t *testing.T, f *traces.File) {
	t.Helper()
	for _, source := range f.Source.Files {
		name, _ := builtin.Name(source.Path)
		text, err := fs.ReadFile(specs.Files, name)
		if err != nil || fmt.Sprintf("%x", sha256.Sum256(text)) != source.Digest {
			t.Errorf("%s has changed; %s", source.Path, updateTraces)
		}
	}
}

// generate searches for the trace of a spec. It records the trace without the constraints of
// the search, because a replay with a change would be inconclusive under them.
func generate(t *testing.T, spec string) *traces.File {
	t.Helper()
	t.Setenv("MC_CACHE", "off")
	var out bytes.Buffer
	file := filepath.Join(t.TempDir(), "trace.json")
	program := suite.Suite{Specs: suite.Specs{Files: specs.Files, Dir: "specs"}}
	cli.Main(program, []string{"check", spec, "--workers", "1", "-q", "-o", file}, &out, &out)
	if _, err := os.Stat(file); err != nil {
		t.Fatalf("the check wrote no trace:\n%s", &out)
	}
	f := readTrace(t, file)
	o := tla.Options{Set: f.Source.Set, Check: []string{f.Property.Name}}
	for _, q := range f.Asked {
		o.Predicates = append(o.Predicates, tla.Predicate{Name: q.Name, Goal: f.Verdict == model.Reached, Text: q.Text})
	}
	module, err := tla.Load(f.Source.Module, o)
	if err != nil {
		t.Fatal(err)
	}
	replayed, err := traces.ReplaySystem(module.System(), f)
	if err != nil {
		t.Fatal(err)
	}
	meta := traces.Meta{MC: f.MC, Spec: f.Spec, Constants: f.Constants, Explored: f.Explored, Property: f.Property.Name, Verdict: f.Verdict}
	if f, err = traces.RecordSystem(module.System(), &replayed.Path, meta); err != nil {
		t.Fatal(err)
	}
	return f
}

func writeTrace(t *testing.T, file string, f *traces.File) {
	t.Helper()
	var text bytes.Buffer
	if err := f.Write(&text); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, text.Bytes(), 0o666); err != nil {
		t.Fatal(err)
	}
}

func readTrace(t *testing.T, file string) *traces.File {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%v; %s", err, updateTraces)
	}
	f, err := traces.Read(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return f
}
