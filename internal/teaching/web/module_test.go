package web_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/teaching/web"
)

func TestEditedModule(t *testing.T) {
	path := filepath.Join(t.TempDir(), "Count.tla")
	save := func(guard string) {
		text := "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nInc == " + guard + " /\\ n' = n + 1\nNext == Inc\n====\n" +
			"---- CONFIG Count ----\nINIT Init NEXT Next\n====\n"
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	e := web.New(&suite.Suite{}, "test")
	e.Own = specfile.ForModule(path)
	want := func(q web.Question, parts ...string) {
		t.Helper()
		q.Place.Spec, q.Steps = e.Own.Name, []string{"Inc", "Inc", "Inc"}
		question, _ := json.Marshal(q)
		e.Serve(t.Context(), question, func(line []byte) {
			for _, part := range parts {
				if !strings.Contains(strings.ReplaceAll(string(line), `\u003c`, "<"), part) {
					t.Errorf("%s %s: missing %s in %s", q.Op, q.Text, part, line)
				}
			}
		})
	}
	save("n < 3") // Each version has another length, so the test does not depend on the clock.
	want(web.Question{Op: "at", From: 3}, `"why":"n < 3 is false, where n = 3 (Count.tla:5)"`, `"before":"2"`)
	want(web.Question{Op: "at", Brief: true}, `"value":"0"`, `{"name":"Inc","title":"Inc","brief":true,`, `"before":"1"`, `"before":"2"`)
	want(web.Question{Op: "watch", From: 1, Text: `(12 - 6 * n) \div ((2 - n) * (2 - n))`}, `"values":[{"text":"6"},{"error":`, `{"text":"-6"}]`)
	want(web.Question{Op: "watch", Text: `n' - n`}, `[{"error":"no step leads to the initial state"},{"text":"1"}`)
	want(web.Question{Op: "watch", Text: `LET I == INSTANCE IOUtils IN I!IOExec(<<"true">>)`}, `"error"`, "cannot use IOExec")
	want(web.Question{Op: "save", Format: "html", Watch: []string{"n + 4000"}}, "4003")
	revision := func() any {
		text, _ := e.Answer(t.Context(), web.Question{Op: "revision"}, nil)
		return text
	}
	before := revision()

	if save("n <  2"); revision() == before {
		t.Errorf("the revision is still %s after an edit", before)
	}
	want(web.Question{Op: "at"}, `"halt":{"step":3,"name":"Inc","why":"n < 2 is false, where n = 2`)
	save("n )")
	want(web.Question{Op: "at"}, `{"error":`, "Count.tla:5")
	save("<<TRUE>>[n + 1]")
	want(web.Question{Op: "at"}, `"halt":{"step":2`, `"failure":`)
}

func TestModuleDiagram(t *testing.T) {
	for hw, want := range map[string]string{"Len(log)": "", "-1": "replicas[1].hw is -1"} {
		path := filepath.Join(t.TempDir(), "Log.tla")
		text := "---- MODULE Log ----\nEXTENDS Integers, Sequences\nVARIABLE log\nInit == log = <<>>\nAdd == log' = Append(log, 0)\n" +
			"TraceDiagram == [replicas |-> <<[log |-> log, hw |-> " + hw + "]>>]\n====\n---- CONFIG Log ----\nINIT Init NEXT Add\n====\n"
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		e := web.New(&suite.Suite{}, "test")
		e.Own = specfile.ForModule(path)
		q := web.Question{Op: "at", Place: web.Place{Spec: e.Own.Name}, Steps: []string{"Add", "Add", "Add"}, Brief: true}
		drawn := answer[web.At](t, e, q).Steps[3].Diagram
		if drawn == nil || !strings.Contains(drawn.Words, want) || want == "" && drawn.View.Lanes[0].Log.HighWatermark != 3 {
			t.Errorf("hw = %s: got the diagram %+v", hw, drawn)
		}
	}
}
