package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// growingLog returns a specification whose counterexample appends n records to a log.
func growingLog(n int) map[string]string {
	return map[string]string{"Log.cfg": braceConfig, "Log.tla": fmt.Sprintf(`---- MODULE Log ----
EXTENDS Integers, Sequences
VARIABLE log
Init == log = <<>>
Next == log' = Append(log, [id |-> Len(log), op |-> "put"])
Inv == Len(log) < %d
====`, n)}
}

func TestLongTraceIsSmallAndReplays(t *testing.T) {
	testtier.Long(t)
	lengths := []int{200}
	if testtier.Full() {
		lengths = append(lengths, 1100, 3000)
	}
	for _, n := range lengths {
		workspace(t, growingLog(n))
		runLine(t, judge.Safety, "check Log.tla -q -o t.json")
		if size := len(readText(t, "t.json")); size > 250*n {
			t.Errorf("%d steps: the trace has %d bytes", n, size)
		}
		runLine(t, judge.OK, "show t.json -o t.itf.json")
		for _, file := range []string{"t.json", "t.itf.json"} {
			stdout, _ := runLine(t, judge.OK, "replay "+file)
			wantText(t, stdout, fmt.Sprintf("reproduces all %d states", n+1), `log' = Append(log, [id |-> 150, op |-> "put"])`)
		}
	}
}

// Readers of release 989233c4 need the state, view and changes of each step, and readers
// of 7e01eacc need the edits.
func TestLargeTraceInResultHasAllFields(t *testing.T) {
	testtier.Long(t)
	const steps = 170
	workspace(t, growingLog(steps))
	for _, line := range []string{"check Log.tla --json", "simulate Log.tla --json --walks 1 --depth 200"} {
		stdout, _ := runLine(t, judge.Safety, line)
		var result struct {
			Properties []struct{ Trace json.RawMessage }
		}
		var trace struct {
			Schema string
			Steps  []map[string]json.RawMessage
		}
		if err := json.Unmarshal([]byte(stdout), &result); err != nil || strings.Count(stdout, "\n") != 1 {
			t.Fatalf("%s: the result is not one line of JSON: %v", line, err)
		}
		text := result.Properties[0].Trace
		if err := json.Unmarshal(text, &trace); err != nil || trace.Schema != "mc.trace/22" || len(trace.Steps) != steps {
			t.Fatalf("%s: %s with %d steps: %v", line, trace.Schema, len(trace.Steps), err)
		}
		for i, step := range trace.Steps {
			for _, key := range []string{"state", "view", "changes"} {
				wantText(t, string(step[key]), fmt.Sprintf(` %d, op `, i))
			}
			if step["edits"] == nil {
				t.Fatalf("%s: step %d has no edits", line, i+1)
			}
		}
		if err := os.WriteFile("t.json", text, 0o666); err != nil {
			t.Fatal(err)
		}
		runLine(t, judge.OK, "replay t.json")
	}
}

func TestTracesDoNotStoreTheWorkingDirectory(t *testing.T) {
	workspace(t, map[string]string{"p/specs/Brace.tla": braceModule, "p/specs/Brace.cfg": braceConfig, "p/specs/Base.tla": baseModule, "p/out/.keep": ""})
	root, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir("p/specs")
	saved := map[string]string{"specs/a.json": "a.json", "out/b.json": "../out/b.json", "c.itf.json": filepath.Join(root, "p", "c.itf.json")}
	for _, output := range saved {
		runLine(t, judge.Safety, "check "+filepath.Join(root, "p", "specs", "Brace.tla")+" -o "+output)
	}
	if err := os.Chdir(root); err != nil { // t.Chdir would keep p/specs open, and return to it.
		t.Fatal(err)
	}
	runLine(t, judge.OK, "show p/specs/a.json -o p/out/d.json")
	saved["out/d.json"] = ""
	if err := os.Rename("p", "moved"); err != nil {
		t.Fatal(err)
	}
	for file := range saved {
		file = filepath.Join("moved", file)
		if strings.Contains(readText(t, file), filepath.ToSlash(root)) {
			t.Errorf("%s names the working directory", file)
		}
		runLine(t, judge.OK, "replay "+file)
	}
	if got := cmdbase.RelativeDir(filepath.FromSlash("/elsewhere/out"), filepath.FromSlash("/project")); got != "" {
		t.Errorf("a trace outside the project refers to %s", got)
	}
}

func BenchmarkLongTrace(b *testing.B) {
	b.Chdir(b.TempDir())
	for name, text := range growingLog(2000) {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			b.Fatal(err)
		}
	}
	for _, line := range []string{"check Log.tla -o t.json", "replay t.json", "show t.json -o t.html", "show t.json -o t.itf.json", "replay t.itf.json"} {
		b.Run(line, func(b *testing.B) {
			for b.Loop() {
				Main(suite.Suite{}, strings.Fields(line), io.Discard, io.Discard)
			}
		})
	}
}
