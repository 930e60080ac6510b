package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/run/verdict"
)

// TestSavedSpecsLoadAnywhere saves every built-in spec in an empty directory and loads it there.
func TestSavedSpecsLoadAnywhere(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range shippedSpecs.Names() {
		var text, errs bytes.Buffer
		if code := mc([]string{"show", "--source", name}, &text, &errs); code != verdict.OK {
			t.Fatalf("%s: exit code %d\n%s", name, code, &errs)
		}
		if err := os.WriteFile("saved.yaml", text.Bytes(), 0o666); err != nil {
			t.Fatal(err)
		}
		specs, err := shipped.Find("saved.yaml")
		if err == nil {
			_, err = shipped.Resolve(specs[0])
		}
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestSavedFilesReplaceBuiltinOnes saves a TLA+ spec with each subset of its other files.
func TestSavedFilesReplaceBuiltinOnes(t *testing.T) {
	const spec, module, config = "tla-kip-101-data-loss.yaml", "KafkaReplication.tla", "KafkaReplication.cfg"
	for _, saved := range [][]string{{spec}, {spec, module}, {spec, config}, {spec, module, config}} {
		dir := t.TempDir()
		var out, errs bytes.Buffer
		for _, name := range saved {
			mc([]string{"show", "--source", name, "-o", filepath.Join(dir, name)}, &out, &errs)
		}
		trace := filepath.Join(t.TempDir(), "trace.json")
		if code := mc([]string{"check", "-q", filepath.Join(dir, spec), "-o", trace}, &out, &errs); code != verdict.OK {
			t.Fatalf("%v: exit code %d\n%s%s", saved, code, &out, &errs)
		}
		for _, name := range saved[1:] {
			if !strings.Contains(out.String(), filepath.Join(dir, name)) {
				t.Errorf("%v: mc did not use the saved %s:\n%s", saved, name, &out)
			}
		}
		if warned := strings.Contains(errs.String(), "uses its built-in file"); warned != (len(saved) < 3) {
			t.Errorf("%v: unexpected warnings: %q", saved, &errs)
		}
		if code := mc([]string{"replay", trace}, &out, &errs); code != verdict.OK {
			t.Errorf("%v: the replay has exit code %d\n%s", saved, code, &errs)
		}
	}
}
