package cli

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/traces"
)

func errorDocument(t *testing.T, text string) (d document.Error) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &d); err != nil || d.Schema != document.ErrorSchema || d.Error == "" {
		t.Errorf("not an error document (%v): %s", err, text)
	}
	return d
}

func TestEveryCommandReportsErrorsAsJSON(t *testing.T) {
	testtier.Long(t)
	workspace(t, nil)
	var visit func(prefix string, command reflect.Type)
	visit = func(prefix string, command reflect.Type) {
		for _, field := range reflect.VisibleFields(command) {
			if _, isCommand := field.Tag.Lookup("cmd"); isCommand {
				visit(prefix+strings.ToLower(field.Name)+" ", field.Type)
			}
			if field.Name != "JSON" {
				continue
			}
			for _, wrong := range []string{"--no-such-flag", "no/such/file"} {
				stdout, stderr := runLine(t, judge.Usage, prefix+"--json "+wrong)
				if d := errorDocument(t, stdout); d.ExitCode != 2 || stderr == "" {
					t.Errorf("mc %s--json %s: %s%s", prefix, wrong, stdout, stderr)
				}
			}
		}
	}
	visit("", reflect.TypeFor[commands]())
	stdout, _ := runLine(t, judge.Usage, "matrix --format json no/such/file")
	errorDocument(t, stdout)
}

func TestModuleErrorsAsJSON(t *testing.T) {
	module := func(name, body string) string {
		return "---- MODULE " + name + " ----\nEXTENDS Integers\nVARIABLE x\nInit == x = 1\n" + body + "\n====\n"
	}
	workspace(t, map[string]string{
		"Syntax.tla": module("Syntax", "Next == (x"), "Syntax.cfg": "INIT Init NEXT Next", "bad.yaml": "name: s\nmodel: m\nchek: []\n",
		"d/Fails.tla": module("Fails", `Next == x' = (1 \div x) - 1`), "d/Fails.cfg": "INIT Init NEXT Next",
		"d/Holds.tla": module("Holds", "Next == x' = x"), "d/Holds.cfg": "INIT Init NEXT Next",
	})
	for _, c := range []struct {
		line       string
		code       judge.Code
		kind, file string
	}{
		{"check Syntax.tla", judge.BadModule, "syntax", "Syntax.tla"},
		{"simulate Syntax.tla", judge.BadModule, "syntax", "Syntax.tla"},
		{"check bad.yaml", judge.Usage, "spec", "bad.yaml"},
		{"check d/Fails.tla", judge.Fault, "evaluation", "d/Fails.tla"},
		{"simulate d/Fails.tla", judge.Fault, "evaluation", "d/Fails.tla"},
	} {
		stdout, _ := runLine(t, c.code, c.line+" --json")
		d := errorDocument(t, stdout)
		if d.ExitCode != int(c.code) || len(d.Causes) != 1 || d.Causes[0].Kind != c.kind || d.Causes[0].File != c.file || d.Causes[0].Line == 0 {
			t.Errorf("mc %s: %s", c.line, stdout)
		}
		if _, err := traces.Parse(d.Trace); c.kind == "evaluation" && err != nil {
			t.Errorf("mc %s: trace: %v", c.line, err)
		}
	}
	stdout, _ := runLine(t, judge.Fault, "check d --json")
	lines := strings.Split(strings.TrimSpace(stdout), "\n")
	if len(lines) != 2 || errorDocument(t, lines[0]).Spec != "Fails" || !strings.Contains(lines[1], `"mc.result/2"`) {
		t.Errorf("want an error and a result:\n%s", stdout)
	}
}
