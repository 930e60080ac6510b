package tla_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/tla"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/render"
)

func must[T any](result T, err error) T {
	if err != nil {
		panic(err)
	}
	return result
}

// writeSpec writes a module and its configuration to a new directory, and returns the module's path.
func writeSpec(t testing.TB, name, module, config string) string {
	base := filepath.Join(t.TempDir(), name)
	for extension, text := range map[string]string{".tla": module, ".cfg": config} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	return base + ".tla"
}

// writeModule is writeSpec for a module Test whose body starts in line 3.
func writeModule(t *testing.T, body, config string) string {
	if strings.Contains(body, "Init ==") {
		config += "\nINIT Init NEXT Next"
	}
	return writeSpec(t, "Test", "---- MODULE Test ----\nEXTENDS Integers, Sequences, TLC\n"+body+"\n====\n", config)
}

// writeLock copies Lock.tla and Lock.cfg, and applies pairs of old and new text to both.
func writeLock(t *testing.T, edits ...string) string {
	edited := func(path string) string {
		return strings.NewReplacer(edits...).Replace(string(must(os.ReadFile(path))))
	}
	return writeSpec(t, "Lock", edited("testdata/Lock.tla"), edited("testdata/Lock.cfg"))
}

func optionsFor(spec *tla.Spec, workers int) explorer.Options {
	return explorer.Options{Workers: workers, Check: spec.Checks(), Symmetry: spec.Symmetry() != "", StopAtFirst: true, MaxStates: 10_000}
}

// record returns the counterexample of r after saving and reading it.
func record(t *testing.T, spec *tla.Spec, r *explorer.Result[transition.State]) *traces.File {
	for _, p := range r.Properties {
		if p.Path != nil && p.Name == r.FirstViolated {
			f := must(traces.RecordSystem(spec.System(), p.Path, traces.Meta{MC: "test", Constants: spec.Constants(), Property: p.Name, Verdict: p.Verdict}))
			return must(traces.Parse([]byte(rendered(t, f, "json"))))
		}
		if p.Run != nil && r.FirstViolated == "" {
			f := must(traces.RecordLassoSystem(spec.System(), p.Run.Lasso, traces.Meta{MC: "test", Property: p.Name, Verdict: p.Verdict}))
			return must(traces.Parse([]byte(rendered(t, f, "json"))))
		}
	}
	t.Fatal("no property is violated")
	return nil
}

func counterexample(t *testing.T, path string) *traces.File {
	spec := must(tla.Load(path, tla.Options{}))
	return record(t, spec, must(explorer.CheckSystem(t.Context(), spec.System(), optionsFor(spec, 2))))
}

func replay(path string, f *traces.File) (*traces.Replayed[transition.State], error) {
	return traces.ReplaySystem(must(tla.Load(path, tla.Options{})).System(), f)
}

func rendered(t *testing.T, f *traces.File, format string) string {
	var out bytes.Buffer
	if err := render.Render(&out, f, format, render.Options{}); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func wantText(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("missing %q in:\n%.3000s", part, text)
		}
	}
}
