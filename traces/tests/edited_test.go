package traces_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
	"mc/traces/internal/limits"
	"mc/traces/internal/toy"
	"mc/traces/render"
)

func rendered(t testing.TB, f *traces.File, format string) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := render.Render(&out, f, format, render.Options{}); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func read(t testing.TB, text []byte) *traces.File {
	t.Helper()
	f, err := render.Read(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// resorted returns JSON with sorted keys, other escapes and other white space.
func resorted(t *testing.T, text []byte) []byte {
	var value any
	if err := json.Unmarshal(text, &value); err != nil {
		t.Fatal(err)
	}
	text, _ = json.MarshalIndent(value, "", "\t")
	return text
}

// moduleTrace records the first 12 steps of a specification.
func moduleTrace(t *testing.T, config string) (*transition.System, *traces.File) {
	t.Helper()
	t.Chdir(t.TempDir())
	const module = `---- MODULE M ----
EXTENDS Integers, Sequences, TLC
VARIABLES queue, n, f
Init == queue = <<>> /\ n = 0 /\ f = <<>>
Put(x) == queue' = Append(queue, [id |-> n, text |-> "é \"\\ <"]) /\ n' = n + x /\ f' = (2 * n :> {n}) @@ f
Next == \E x \in {1} : Put(x)
Shown == IF n % 2 = 0 THEN [queue |-> queue, next |-> n'] ELSE [n |-> n]
====`
	for name, text := range map[string]string{"M.tla": module, "M.cfg": "INIT Init NEXT Next " + config} {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load("M.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	sys, path := spec.System(), &transition.Path{}
	stepper := sys.NewStepper(transition.Exact)
	err = stepper.Initial(func(s *transition.Step) { path.Start = sys.State(s.State) })
	for i := 0; i < 12 && err == nil; i++ {
		err = stepper.Successors(path.Last().Ptr(), func(s *transition.Step) {
			path.Steps = append(path.Steps, transition.Transition{Action: s.Action, After: sys.State(s.State)})
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	f, err := traces.RecordSystem(sys, path, traces.Meta{MC: "test", Verdict: model.Holds})
	if err != nil {
		t.Fatal(err)
	}
	return sys, f
}

// TestEditsLoseNothing compares traces that use edits with the same traces in full.
func TestEditsLoseNothing(t *testing.T) {
	testtier.Long(t)
	for _, name := range []string{"", "ALIAS Shown", "Go"} {
		t.Run(name, func(t *testing.T) {
			record := func() (*transition.System, *traces.File) {
				if name != "Go" {
					return moduleTrace(t, name)
				}
				c, schedule := toy.Five()
				m := toy.Model(c)
				f, err := traces.Record(m, toy.Run(t, m, schedule...), traces.Meta{MC: "test", Verdict: model.Holds})
				if err != nil {
					t.Fatal(err)
				}
				f.Steps[3].Changes, f.Steps[4].Title = nil, "invalid \xff"
				return transition.Of(m), f
			}
			_, full := record()
			want := read(t, rendered(t, full, "json"))
			for _, memory := range []int{1 << 30, 2000} {
				t.Cleanup(limits.Lower(0, memory))
				sys, f := record()
				if elided := f.Steps[0].State == nil; elided != (memory == 2000 && name != "Go") {
					t.Fatalf("states elided: %v", elided)
				}
				text, itf, inline := rendered(t, f, "json"), rendered(t, f, "itf"), inlined(t, f)
				compareInline(t, want, inline)
				for _, text := range [][]byte{text, resorted(t, text), itf, resorted(t, itf), inline, resorted(t, inline)} {
					got := read(t, text)
					compareTraces(t, want, got)
					if _, err := traces.ReplaySystem(sys, got); err != nil || got.Schema != "mc.trace/22" || got.Verify() != nil {
						t.Errorf("%s: %v, %v", got.Schema, err, got.Verify())
					}
				}
				if again := rendered(t, read(t, text), "json"); !bytes.Equal(again, text) {
					t.Errorf("writing again changes the file:\n%s\n%s", text, again)
				}
			}
		})
	}
}

func inlined(t *testing.T, f *traces.File) []byte {
	t.Helper()
	write, err := f.Inline()
	if err != nil {
		t.Fatal(err)
	}
	var text bytes.Buffer
	if err := write(&text); err != nil {
		t.Fatal(err)
	}
	return text.Bytes()
}

// compareInline checks that a reader that ignores the edits finds every state and change.
func compareInline(t *testing.T, want *traces.File, inline []byte) {
	t.Helper()
	var got traces.File
	if err := json.Unmarshal(inline, &got); err != nil || len(got.Steps) != len(want.Steps) {
		t.Fatalf("%d steps: %v", len(got.Steps), err)
	}
	text := func(f *traces.File) []byte {
		steps := slices.Clone(f.Steps)
		for i := range steps {
			steps[i].Sum = ""
		}
		text, _ := json.Marshal([]any{f.Start, steps})
		return text
	}
	if !bytes.Equal(text(&got), text(want)) {
		t.Fatalf("got\n%s\nwant\n%s", text(&got), text(want))
	}
}

func compareTraces(t *testing.T, want, got *traces.File) {
	t.Helper()
	for i := len(want.Steps); i >= 0; i-- {
		if !reflect.DeepEqual(want.Frame(i), got.Frame(i)) {
			t.Fatalf("state %d: got %+v, want %+v", i, got.Frame(i), want.Frame(i))
		}
	}
	for _, format := range []string{"text", "markdown", "dot", "sequence"} {
		if a, b := rendered(t, want, format), rendered(t, got, format); !bytes.Equal(a, b) {
			t.Fatalf("%s: got\n%s\nwant\n%s", format, b, a)
		}
	}
	if got.Steps[0].State == nil && !bytes.Contains(rendered(t, got, "svg"), []byte("id |-&gt; 7")) {
		t.Error("svg lacks a change")
	}
	if got.Steps[0].State == nil && !bytes.Equal(rendered(t, want, "html"), rendered(t, got, "html")) {
		t.Error("the HTML page differs from that of the trace with all its states")
	}
}

func TestDamagedEditsAreRefused(t *testing.T) {
	t.Cleanup(limits.Lower(0, 0))
	_, f := moduleTrace(t, "")
	text, itf := string(rendered(t, f, "json")), string(rendered(t, f, "itf"))
	inline := string(inlined(t, f))
	afterStart := func(old, new string) string {
		start, steps, _ := strings.Cut(inline, `"steps":[`)
		return start + `"steps":[` + strings.Replace(steps, old, new, 1)
	}
	firstCopy := regexp.MustCompile(`\[\d+,\d+\]`).FindString(text)
	for _, c := range [][2]string{
		{strings.Replace(text, firstCopy, "[0,1]", 1), "checksum does not match"},
		{strings.Replace(text, firstCopy, "[-1,1]", 1), "[offset, length]"},
		{strings.Replace(itf, `{"#bigint":"7"}`, `{"#bigint":"8"}`, 1), "does not match its index and checksum"},
		{itf[:strings.LastIndex(itf, ",\n")] + "]}", "has 12 states"},
		{afterStart(`"after":"`, `"after":"1`), "do not match its edits"},
		{afterStart(`"value":"`, `"value":"1`), "do not match its edits"},
		{afterStart(`},"state":{`, `},"state":{"extra":"1",`), "do not match its edits"},
		{itf[:len(itf)-50], "ends too early"},
	} {
		if _, err := render.Read(strings.NewReader(c[0])); err == nil || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("got %v, want %q", err, c[1])
		}
	}
}

// ring is a Go model with a large state, of which each step changes one cell.
type ring struct {
	N     uint32
	Cells [1024]uint8
}

func ringTrace(t testing.TB, steps int) (*model.Model[ring], *traces.File) {
	m := &model.Model[ring]{
		Name: "ring", Init: func(add func(ring)) { add(ring{}) },
		Rules: []model.Rule[ring]{{Name: "Write", Expand: func(s *ring, out *model.Steps[ring]) {
			next := out.Step()
			next.N, next.Cells[s.N*37%1024] = s.N+1, uint8(s.N)|1
		}}},
		View: func(s *ring) model.View {
			log := &model.Log{Cells: []model.Cell{{Text: fmt.Sprint(s.N % 2)}}}
			return model.View{Lanes: []model.Lane{{Name: "ring", Log: log, Fields: []model.Field{{Name: "n", Value: fmt.Sprint(s.N)}}}}}
		},
	}
	path := toy.Walk(m, steps, func([]model.Transition[ring], int) int { return 0 })
	f, err := traces.Record(m, path, traces.Meta{MC: "test", Verdict: model.Holds})
	if err != nil {
		t.Fatal(err)
	}
	return m, f
}

func TestLongTraceOfAGoModelIsSmall(t *testing.T) {
	const steps = 600
	m, f := ringTrace(t, steps)
	text := rendered(t, f, "json")
	if len(text) > 400*steps {
		t.Errorf("%d steps take %d bytes", steps, len(text))
	}
	if _, err := traces.Replay(m, read(t, text)); err != nil {
		t.Error(err)
	}
}

func BenchmarkLongTraceOfAGoModel(b *testing.B) {
	for _, steps := range []int{1000, 10_000} {
		m, f := ringTrace(b, steps)
		text := rendered(b, f, "json")
		b.Run(fmt.Sprint("replay/", steps), func(b *testing.B) {
			for b.Loop() {
				if _, err := traces.Replay(m, read(b, text)); err != nil {
					b.Fatal(err)
				}
			}
		})
		for _, format := range render.Names(func(f render.Format) bool { return !f.Drives }) {
			b.Run(fmt.Sprint(format, "/", steps), func(b *testing.B) {
				for b.Loop() {
					if err := render.Render(io.Discard, f, format, render.Options{}); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
