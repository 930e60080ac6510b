package cli

// This file crosses the commands that evaluate a model with the limits and the signals.
// Each cell starts work that practically never ends, so only its limit or signal can stop it.

import (
	"context"
	"flag"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/alecthomas/kong"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/model"
)

// endlessCommand describes the work of one command.
type endlessCommand struct {
	lines []string // the arguments of each case
	setup string   // a command line that runs before each case
	lacks string   // the limit flags that the command does not have, or that do not stop an evaluation
}

const bothLimits = "--timeout --memory"

var endlessCommands = map[string]endlessCommand{
	"check":       {lines: []string{"Wide.tla", "Loading.tla", "Costly.tla --config Post.cfg"}},
	"simulate":    {lines: []string{"Wide.tla", "Costly.tla --config Post.cfg --walks 1"}},
	"prove":       {lines: []string{"Wide.tla --invariant Start"}},
	"tests":       {lines: []string{"Costly.tla --config Guard.cfg"}},
	"replay":      {lines: []string{"trace.json", "trace.json --set N=20000", "wide.yaml"}},
	"show":        {lines: []string{"trace.json --minimize", "trace.json --format dot"}},
	"eval":        {lines: []string{"--module Costly.tla Endless(0)", "--trace trace.json x"}},
	"graph":       {lines: []string{"Wide.tla", "--around trace.json"}},
	"cert new":    {lines: []string{"--model tree"}},
	"cert verify": {lines: []string{"cert.json"}},
	"cert diff":   {lines: []string{"tree tree", "cert.json cert.json --max-states 2000000000"}},
	"tlc":         {lines: []string{"Wide.tla"}, lacks: bothLimits},
	"list":        {lines: []string{"actions --model Loading.tla"}, lacks: bothLimits},
	"bench":       {lines: []string{"Loading.tla"}, lacks: bothLimits},
	"shard init":  {lines: []string{"Loading.tla --run run"}, lacks: "--memory"},
	// A distributed run checks its time limit only between depths.
	"shard next": {setup: "shard init Wide.tla --run run", lines: []string{"--run run"}, lacks: "--timeout"},
}

// otherCommands lists the remaining commands under the reason why the table omits them.
var otherCommands = map[string][]string{
	"evaluates no model":                             {"init", "translate", "why", "licenses", "completion", "man", "complete", "run show", "run discard", "shard drive"},
	"needs the Kafka model or the built-in specs":    {"compare", "matrix", "explain", "learn lesson", "learn check", "assess", "validate"},
	"shares its evaluation with check or shard next": {"shard do", "shard show"},
	"runs until the user ends it":                    {"explore"},
}

// An ending is a limit or a signal.
type ending struct {
	flag, value string
	signal      os.Signal
	message     string // a pattern for the output
}

var endings = map[string]ending{
	"time":    {flag: "--timeout", value: "100ms", message: "timeout|time limit"},
	"memory":  {flag: "--memory", value: "16MiB", message: "memory"},
	"SIGINT":  {signal: os.Interrupt},
	"SIGTERM": {signal: syscall.SIGTERM},
}

const endlessDefinition = `
EXTENDS Integers, FiniteSets
VARIABLE x
Endless(n) == Cardinality({{<<a, b, n>> : b \in {c \in 1..1000 : \A d \in 1..3 : c + d > n}} : a \in 1..900000}) > 0
`

func endlessWorkspace(t *testing.T) {
	const behavior = "INIT Init NEXT Next "
	workspace(t, map[string]string{
		"Wide.tla": `---- MODULE Wide ----
EXTENDS Integers
CONSTANT N
VARIABLE x
Init == x = <<1, 1, 1>>
Next == \E a, b, c \in x[1]..N : x' = <<a, b, c>>
Inv == x # <<2, 2, 2>>
Start == x \in {<<1, 1, 1>>}
====`,
		"Wide.cfg":    behavior + "INVARIANT Inv CONSTANT N = 2",
		"wide.yaml":   "name: wide\nmodel: Wide.tla\n",
		"Loading.tla": "---- MODULE Loading ----" + endlessDefinition + "ASSUME Endless(0)\nInit == x = 0\nNext == x' = x\n====",
		"Loading.cfg": behavior,
		"Costly.tla": "---- MODULE Costly ----" + endlessDefinition + `Init == x = 0
Next == x' = 1 - x
Inv == x = 0
Guarded == Next \/ (Endless(x) /\ x' = x)
Post == Endless(0)
Alias == [size |-> Endless(x)]
TraceDiagram == Endless(x)
====`,
		"Costly.cfg": behavior + "INVARIANT Inv",
		"Alias.cfg":  behavior + "INVARIANT Inv ALIAS Alias",
		"Guard.cfg":  "INIT Init NEXT Guarded",
		"Post.cfg":   behavior + "POSTCONDITION Post",
	})
	runLine(t, judge.Safety, "check Wide.tla -o trace.json")
	replaceIn(t, "Wide.cfg", "N = 2", "N = 30000")
	var out strings.Builder
	if Main(treeSuite(1), strings.Fields("cert new --model tree -o cert.json"), &out, &out) != judge.OK {
		t.Fatal(out.String())
	}
}

// treeSuite has a Go model in which each state below size has 200 successors.
func treeSuite(size uint64) suite.Suite {
	type node struct{ N uint64 }
	grow := func(s *node, out *model.Steps[node]) {
		for i := uint64(1); i <= 200 && s.N < size; i++ {
			out.Step().N = 200*s.N + i
		}
	}
	return suite.Suite{Models: registry.Models{registry.Of(model.Template[node]{Name: "tree", New: func(model.Values) (*model.Model[node], error) {
		return &model.Model[node]{Name: "tree", Init: func(add func(node)) { add(node{}) }, Rules: []model.Rule[node]{{Name: "Grow", Expand: grow}}}, nil
	}})}}
}

// endingVariable passes the name of an ending to a child process.
const endingVariable = "MC_TEST_ENDING"

// runChild runs a command line in its own process, because the heap and the signals belong to a process.
func runChild(t *testing.T, line, name string) (judge.Code, string) {
	e := endings[name]
	if e.signal != nil && runtime.GOOS == "windows" {
		t.Skip("Go cannot send these signals on Windows")
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute) // Only a failing cell waits this long.
	defer cancel()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	child := exec.CommandContext(ctx, self, strings.Fields("-test.run=^TestEveryCommandObeysItsBudget$ -- "+line+" "+e.flag+" "+e.value)...)
	child.Env = append(os.Environ(), endingVariable+"="+name)
	out, err := child.CombinedOutput()
	if child.ProcessState == nil {
		t.Fatal(err)
	}
	return judge.Code(child.ProcessState.ExitCode()), flat(string(out))
}

// signalWhenBusy sends a signal to this process once it evaluates a model.
func signalWhenBusy(s os.Signal) {
	busy, stacks := regexp.MustCompile(`eval\.\(\*loop\)|induction\.|/between\.|explorer\.CheckSystem.*(?s:.*)\(\*certRun\)`), make([]byte, 1<<20)
	for !busy.Match(stacks[:runtime.Stack(stacks, true)]) {
		time.Sleep(5 * time.Millisecond)
	}
	if self, err := os.FindProcess(os.Getpid()); err != nil || self.Signal(s) != nil {
		panic("cannot send the signal")
	}
}

func TestEveryCommandObeysItsBudget(t *testing.T) {
	testtier.Long(t)
	if name, isChild := os.LookupEnv(endingVariable); isChild {
		if s := endings[name].signal; s != nil {
			go signalWhenBusy(s)
		}
		os.Exit(int(Main(treeSuite(1<<50), flag.Args(), os.Stdout, os.Stderr)))
	}
	endlessWorkspace(t)
	others := slices.Concat(slices.Collect(maps.Values(otherCommands))...)
	for _, node := range kong.Must(&commands{}, cmdbase.ProgramVariables(), kong.PostBuild(new(cmdbase.Environment).ExpandHelp)).Model.Leaves(false) {
		command := node.Path()
		c, evaluates := endlessCommands[command]
		if evaluates == slices.Contains(others, command) {
			t.Errorf("list mc %s in either endlessCommands or otherCommands", command)
		}
		for _, line := range c.lines {
			for _, name := range slices.Sorted(maps.Keys(endings)) {
				if !slices.Contains(strings.Fields(c.lacks), endings[name].flag) {
					t.Run(command+" "+line+"/"+name, func(t *testing.T) { c.test(t, command+" "+line, name) })
				}
			}
		}
	}
}

func (c endlessCommand) test(t *testing.T, line, name string) {
	defer os.RemoveAll("run")
	if c.setup != "" {
		runLine(t, judge.OK, c.setup)
	}
	e, want := endings[name], judge.Inconclusive
	if e.signal != nil {
		want = judge.Interrupted
	}
	if code, out := runChild(t, line, name); code != want || !regexp.MustCompile(e.message).MatchString(out) {
		t.Errorf("exit code %d, want %d and %q in: %.600s", code, want, e.message, out)
	}
}

func TestVerdictSurvivesAnEndlessExplanation(t *testing.T) {
	testtier.Long(t)
	endlessWorkspace(t)
	for _, c := range []struct{ line, ending, want string }{
		{"check Costly.tla", "memory", "cannot draw the operator TraceDiagram: the evaluation needs more memory"},
		{"check Costly.tla --timeout 3s", "", "cannot draw the operator TraceDiagram: the evaluation takes more than"},
		{"simulate Costly.tla", "memory", "cannot draw the operator TraceDiagram"},
		{"check Costly.tla --config Alias.cfg", "memory", "The ALIAS is omitted"},
	} {
		if code, out := runChild(t, c.line, c.ending); code != judge.Safety || !strings.Contains(out, c.want) {
			t.Errorf("mc %s: exit code %d, want a violation and %q in: %s", c.line, code, c.want, out)
		}
	}
}

// TestWideActions checks results whose explanation must not keep every step or value.
func TestWideActions(t *testing.T) {
	testtier.Long(t)
	copyOf(t, "testdata/wide")
	runLine(t, judge.Safety, "check Queue.tla -o queue.json")
	for _, c := range []struct {
		line string
		code judge.Code
		want string
	}{
		{"prove Net.tla --invariant TypeOK --invariant Connected --full -o net.json", judge.Safety, "step Partition at Net.tla:6"},
		{"replay net.json", judge.OK, "Connected is violated in the last state"},
		{"check Pairs.tla", judge.Deadlock, "491400 other instances"},
		{"replay queue.json --set Values=1000 --set Bounded=TRUE --strict", judge.Inconclusive, "step 4, Put, is not enabled"},
		{"check Draw.tla", judge.Safety, "needs more memory than the memory limit leaves. The trace lists the variables instead."},
	} {
		if code, out := runChild(t, c.line+" --memory 100MiB", ""); code != c.code || !strings.Contains(out, c.want) {
			t.Errorf("mc %s: exit code %d, want %d and %q in: %s", c.line, code, c.code, c.want, out)
		}
	}
}

func TestExplorerObeysItsMemoryLimit(t *testing.T) {
	testtier.Long(t)
	endlessWorkspace(t)
	for module, want := range map[string]string{"Wide.tla": "the steps from this state are not listed", "Loading.tla": "raise --memory"} {
		_, out := runChild(t, "explore --text "+module, "memory")
		wantText(t, out, want)
	}
}
