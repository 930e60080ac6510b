package web

import (
	"bufio"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/traces"
)

// The step that closes the cycle is the second outcome of its action.
const lassoModule = `---- MODULE M ----
VARIABLE x
Start == x = 0 /\ x' = 1
Go == x = 1 /\ x' = 2
Back == x = 2 /\ (x' = 3 \/ x' = 1)
Next == Start \/ Go \/ Back \/ (x = 3 /\ x' = 3)
Spec == x = 0 /\ [][Next]_x /\ WF_x(Next)
Done == <>(x = 3)
====`

func findLasso(t *testing.T) *traces.File {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{"M.tla": lassoModule, "M.cfg": "SPECIFICATION Spec PROPERTY Done"} {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec := specfile.ForModule("M.tla")
	entry, err := new(suite.Suite).Resolve(spec)
	if err != nil {
		t.Fatal(err)
	}
	out, err := entry.Check(t.Context(), suite.Job(spec, explorer.Options{Check: spec.Check}, "test"))
	if err != nil {
		t.Fatal(err)
	}
	return out.Properties[0].Trace
}

func TestOpenLasso(t *testing.T) {
	e := New(new(suite.Suite), "test")
	o, err := e.Trace(findLasso(t), "lasso.json")
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(o.Steps, ", "); got != "Start, Go, Back #2" || o.At != 3 {
		t.Fatalf("the explorer opens step %d of %s", o.At, got)
	}
	ask := func(op Op, steps ...string) string {
		answer, err := e.Answer(t.Context(), Question{Op: op, Place: o.Place, Steps: steps, Format: "text"}, nil)
		if err != nil {
			t.Fatal(err)
		}
		text, _ := json.Marshal(answer)
		return string(text)
	}
	var prompt strings.Builder
	e.Opening = o
	if err := e.Prompt(bufio.NewScanner(strings.NewReader("q\n")), Terminal{Out: &prompt}); err != nil {
		t.Fatal(err)
	}
	const sentence = "steps 2 to 3 repeat forever"
	for _, c := range [][2]string{{ask(AskAt, o.Steps...), `"cycle":{"property":"Done","start":2,`}, {ask(AskSave, o.Steps...), sentence}, {prompt.String(), sentence}} {
		if !strings.Contains(c[0], c[1]) {
			t.Errorf("want %s in %s", c[1], c[0])
		}
	}
	if other := ask(AskAt, "Start", "Go", "Back"); strings.Contains(other, `"cycle"`) {
		t.Errorf("another trace has the cycle: %s", other)
	}
	if err := os.WriteFile("M.tla", []byte(strings.Replace(lassoModule, "<>(x = 3)", "<>(x = 2) ", 1)), 0o666); err != nil {
		t.Fatal(err)
	}
	if edited := ask(AskAt, o.Steps...); strings.Contains(edited, `"cycle"`) {
		t.Errorf("the edited module still has the violation: %s", edited)
	}
}
