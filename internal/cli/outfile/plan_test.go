package outfile

import (
	"io"
	"os"
	"testing"
)

func TestPlanComparesFilesNotNames(t *testing.T) {
	t.Chdir(t.TempDir())
	f, err := os.Create("run.json")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := os.Link("run.json", "link"); err != nil {
		t.Skip(err)
	}
	for name, plan := range map[string]Plan{
		"input":    {Inputs: []string{"run.json"}},
		"output":   {Outputs: []string{"run.json"}},
		"run file": {RunDir: "."},
		"stream":   {Streams: []io.Writer{f}},
	} {
		plan.Outputs = append(plan.Outputs, "other", os.DevNull, os.DevNull)
		if err := plan.Check(); err != nil {
			t.Errorf("%s: unrelated outputs were refused: %v", name, err)
		}
		plan.Outputs = append(plan.Outputs, "link")
		if plan.Check() == nil {
			t.Errorf("%s: a hard link was accepted", name)
		}
	}
}
