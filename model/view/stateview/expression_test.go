package stateview

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/tla"
)

func TestExpressionsObserveTheirPlaceInTheTrace(t *testing.T) {
	path := filepath.Join(t.TempDir(), "Test.tla")
	const module = `---- MODULE Test ----
EXTENDS Naturals, Sequences, TLC, TLCExt
VARIABLE x
Init == x = 0
Start == x = 0 /\ x' = 5
Add == x > 0 /\ x' = x + 1
Next == Start \/ Add
Small == x < 6
====
---- CONFIG Test ----
INIT Init NEXT Next INVARIANT Small
====`
	if err := os.WriteFile(path, []byte(module), 0o666); err != nil {
		t.Fatal(err)
	}
	spec, err := tla.Load(path, tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r, err := explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Workers: 1, Check: []string{"Small"}, StopAtFirst: true})
	if err != nil {
		t.Fatal(err)
	}
	e := New(spec.System(), false)
	e.States = StatesOf(*r.Properties[0].Path)
	for text, want := range map[string]string{
		`TLCGet("level")`:                     "1 2 3",
		`TLCGet("level") + x`:                 "1 7 9",
		`TLCGet("level")'`:                    " 2 3",
		`TLCGet("action").name`:               `"Init" "Start" "Add"`,
		`[i \in DOMAIN Trace |-> Trace[i].x]`: "<<0>> <<0, 5>> <<0, 5, 6>>",
	} {
		w, err := e.Watch(t.Context(), text, 0)
		var values []string
		for _, v := range w.Values {
			values = append(values, v.Text)
		}
		if got := strings.Join(values, " "); err != nil || got != want {
			t.Errorf("%s: got %q, %v, want %q", text, got, err, want)
		}
	}
	e.States = nil
	x, err := e.Compile(`TLCGet("level")`)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := e.Value(t.Context(), x, 0); got != "0" {
		t.Errorf("without a trace, the level is %q, %v", got, err)
	}
}
