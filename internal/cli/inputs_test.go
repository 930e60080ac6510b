package cli

// This file crosses the commands that load a model with the kinds of input.

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/alecthomas/kong"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/model"
)

// markedProgram has one Go model. Each input of the table gives it, or a module, a different mark.
type markedProgram struct {
	mutex sync.Mutex
	marks map[string]bool // of the models that took a step
}

func (p *markedProgram) suite() suite.Suite {
	type state struct{ Steps uint8 }
	variants := &model.Variants{Subject: "a counter", Constant: "version", Families: []model.Family{{Name: "versions", One: "version",
		List: []model.Variant{{Name: "v1", Set: map[string]string{"mark": "1"}}, {Name: "v2", Set: map[string]string{"mark": "2"}}}}}}
	template := model.Template[state]{Name: "counter", Doc: "Counts steps.", Variants: variants,
		Constants: variants.Over(model.Constant{Name: "mark", Doc: "Identifies the input.", Default: "1", Max: 9, Role: model.OfBounds}),
		New: func(v model.Values) (*model.Model[state], error) {
			step := func(s *state, out *model.Steps[state]) {
				p.mutex.Lock()
				defer p.mutex.Unlock()
				p.marks[fmt.Sprint("mark", v["mark"])] = true
				out.Step().Steps = (s.Steps + 1) % 4
			}
			belowThree := func(s *state) error { return map[uint8]error{3: errors.New("three steps")}[s.Steps] }
			return &model.Model[state]{Name: "counter", Init: func(add func(state)) { add(state{}) },
				Rules:      []model.Rule[state]{{Name: "Step", Doc: "Counts.", Expand: step}},
				Properties: []model.Property[state]{model.Invariant("below-three", "Fewer than three steps.", belowThree)}}, nil
		}}
	return suite.Suite{Models: registry.Models{registry.Of(template)},
		Specs: suite.Specs{Files: fstest.MapFS{"shipped.yaml": {Data: []byte(markedSpec(3))}}}}
}

func markedSpec(mark int) string {
	return fmt.Sprintf("name: shipped\nmodel: counter\nset: {mark: %d}\ncheck: [below-three]\nexpect: {below-three: violated}\n", mark)
}

const markedModule = `---- MODULE Marked ----
EXTENDS Naturals
VARIABLE mark5
Init == mark5 = 0
Next == mark5' = (mark5 + 1) % 4
TypeOK == mark5 \in 0..3
Inv == mark5 < 3
Mark == "mark5"
steps == Mark
====
`

// run runs command lines, which semicolons separate, until one is refused. It returns the marks of the models that ran.
func (p *markedProgram) run(lines string) (marks []string, code judge.Code, output string) {
	p.marks = map[string]bool{}
	var out strings.Builder
	for line := range strings.SplitSeq(lines, ";") {
		if code = Main(p.suite(), strings.Fields(line), &out, &out); code == judge.Usage {
			break
		}
	}
	for _, mark := range regexp.MustCompile(`mark\d`).FindAllString(out.String(), -1) {
		p.marks[mark] = true
	}
	return slices.Sorted(maps.Keys(p.marks)), code, out.String()
}

func newMarkedProgram(t *testing.T) *markedProgram {
	workspace(t, map[string]string{"shipped.yaml": markedSpec(4), "Marked.tla": markedModule, "Marked.cfg": braceConfig, "empty": ""})
	stdin, err := os.Open("empty")
	if err != nil {
		t.Fatal(err)
	}
	previous := os.Stdin
	os.Stdin = stdin
	t.Cleanup(func() { os.Stdin = previous; stdin.Close() })
	p := new(markedProgram)
	p.run("check shipped --set mark=6 -o go.json; check Marked.tla -o tla.json; shard init shipped --set mark=7 --run saved; shard next --run saved")
	return p
}

var inputKinds = []struct{ kind, args, mark string }{
	{"model", "--model counter", "mark2"},
	{"release", "--release v1", "mark1"},
	{"version", "v1", "mark1"},
	{"built-in", "shipped", "mark3"},
	{"edited", "./shipped.yaml", "mark4"},
	{"module", "Marked.tla", "mark5"},
	{"tla-trace", "tla.json", "mark5"},
	{"go-trace", "go.json", "mark6"},
	{"saved-run", "saved", "mark7"},
}

// loadingCommands gives a command line for each command, and the kinds of input that it loads.
// The command must refuse every other kind.
var loadingCommands = []struct{ line, loads string }{
	{"check INPUT", "model release version built-in edited module"},
	{"simulate INPUT --walks 1", "model release version built-in edited module"},
	{"tests INPUT", "model release version built-in edited module"},
	{"graph INPUT", "model release version built-in edited module"},
	{"shard init INPUT --run new; shard next --run new; shard show --run new", "model release version built-in edited module"},
	{"cert new INPUT", "model release version built-in edited"},
	{"cert diff INPUT INPUT", "version built-in edited"},
	{"bench INPUT --one INPUT/w1", "version built-in edited module"},
	{"matrix INPUT --columns v1", "built-in edited"},
	{"prove INPUT --invariant TypeOK", "module"},
	{"eval Mark --module INPUT", "module"},
	{"eval steps --trace INPUT", "built-in edited tla-trace go-trace"},
	{"explore INPUT --text", "release version built-in edited module tla-trace go-trace"},
	{"replay INPUT", "built-in edited tla-trace go-trace"},
	{"show INPUT", "built-in edited tla-trace go-trace"},
	{"graph --around INPUT", "built-in edited tla-trace go-trace"},
	{"run show INPUT", "saved-run"},
	{"shard show --run INPUT", "saved-run"},
}

func TestCommandsAgainstInputs(t *testing.T) {
	testtier.Long(t)
	p := newMarkedProgram(t)
	for _, command := range loadingCommands {
		for _, input := range inputKinds {
			line := strings.ReplaceAll(command.line, "INPUT", input.args)
			marks, code, output := p.run(line)
			name := strings.TrimPrefix(strings.Fields(input.args)[0], "./")
			switch loads := slices.Contains(strings.Fields(command.loads), input.kind); {
			case !loads && (code != judge.Usage || !strings.Contains(output, name)):
				t.Errorf("mc %s: exit code %d, want a refusal that names %s\n%s", line, code, name, output)
			case loads && code != judge.OK && code != judge.Safety:
				t.Errorf("mc %s: exit code %d\n%s", line, code, output)
			case loads && input.kind == "module" && strings.HasPrefix(line, "bench"): // A benchmark prints only counts.
			case loads && (!slices.Contains(marks, input.mark) || input.kind == "edited" && slices.Contains(marks, "mark3")):
				t.Errorf("mc %s ran %v, want %s\n%s", line, marks, input.mark, output)
			}
			if err := os.RemoveAll("new"); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// TestNoOverrideIsIgnored gives each flag that changes a spec a value that does not exist. The command must fail.
func TestNoOverrideIsIgnored(t *testing.T) {
	testtier.Long(t)
	p := newMarkedProgram(t)
	flags := []string{"--config missing.cfg", "--set missing=1", "--without Missing", "--release missing", "--check missing",
		"--never missing", "--goal missing", "--fairness missing", "--expect missing=holds", "--symmetry missing", "--as missing"}
	for _, command := range loadingCommands {
		first, _, _ := strings.Cut(command.line, ";")
		for _, input := range inputKinds {
			if !slices.Contains(strings.Fields(command.loads), input.kind) {
				continue
			}
			for _, flag := range flags {
				line := strings.ReplaceAll(first, "INPUT", input.args) + " " + flag
				_, code, output := p.run(line)
				named := strings.Contains(strings.ToLower(output), "missing") || strings.Contains(output, strings.Fields(flag)[0])
				if code == judge.OK || code == judge.Safety || !named {
					t.Errorf("mc %s: exit code %d, want an error about the flag\n%s", line, code, output)
				}
			}
		}
	}
}

func TestEveryCommandWithASpecIsInTheTable(t *testing.T) {
	env := &environment{cmdbase.NewEnvironment(suite.Suite{}, nil, io.Discard, io.Discard)}
	for _, command := range env.parser(&commands{}, nil).Model.Leaves(true) {
		takesSpec := slices.ContainsFunc(command.Positional, func(v *kong.Value) bool { return v.Name == "spec" || v.Name == "trace" })
		listed := slices.ContainsFunc(loadingCommands, func(c struct{ line, loads string }) bool { return strings.HasPrefix(c.line, command.Path()+" ") })
		if takesSpec && !listed {
			t.Errorf("add mc %s to loadingCommands", command.Path())
		}
	}
}

func TestTraceOfAModuleThatRunsCommands(t *testing.T) {
	workspace(t, map[string]string{"Exec.cfg": braceConfig, "Exec.tla": `---- MODULE Exec ----
EXTENDS Naturals, IOUtils
VARIABLE x
N == IOExec(<<"go", "version">>).exitValue + 2
Init == x = 0
Next == x' = (x + 1) % 6
Inv == x # N
====
`})
	runLine(t, judge.Safety, "check Exec.tla --allow-exec -o trace.json")
	for _, line := range []string{"replay trace.json", "replay trace.json --as Exec.tla --expect violated", "graph --around trace.json"} {
		_, stderr := runLine(t, judge.BadConfig, line)
		wantText(t, stderr, "--allow-exec")
		runLine(t, judge.OK, line+" --allow-exec")
	}
}
