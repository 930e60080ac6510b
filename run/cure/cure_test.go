package cure_test

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/run/cli"
	"mc/run/cure"
	"mc/run/registry"
	"mc/run/suite"
	"mc/specs"
	"mc/traces"
)

func TestModelWithoutASuiteHasItsModes(t *testing.T) {
	testtier.Long(t)
	file, models := filepath.Join(t.TempDir(), "trace.json"), registry.Models{registry.Of(*kafka.Template)}
	args := append(strings.Fields("check --no-cache --mode legacy --records 1 --crashes 0 -o"), file)
	cli.Main(suite.Suite{Models: models, Specs: suite.Specs{Files: specs.Files}}, args, io.Discard, io.Discard)
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	f, err := traces.Read(strings.NewReader(string(data)))
	if err != nil {
		t.Fatal(err)
	}
	if fix, err := cure.ClosedBy(models, models[0], f); err != nil || fix == nil || fix.Rules != "epoch" {
		t.Errorf("the fix is %+v (%v), want epoch mode", fix, err)
	}
	if c, err := (cure.Rules{As: "epoch"}).Compare(models, f); err != nil || c.Broken[1] {
		t.Errorf("epoch mode does not remove the counterexample: %v", err)
	}
}
