package tlc

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/base/fileguard"
	"mc/internal/test/testtier"
)

// workspace changes to a copy of testdata, and writes Jobs.cfg with the given sections.
func workspace(t *testing.T, sections string) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	write(t, "Jobs.cfg", "CONSTANT Workers = {w1, w2}\n"+sections+"\n")
}

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func invoke(ctx context.Context, class string, args ...string) (exit int, output string) {
	defer fileguard.Begin()()
	var out strings.Builder
	host := Host{Out: &out, FindConfig: func(given, _ string) string { return given }}
	host.Suite.Runtime.AllowWrite = true // as in mc tlc
	exit = Tools[class](ctx, host, args)
	return exit, out.String()
}

// expect runs a tool and requires an exit code and some parts of its output.
// A part that starts with "!" must be absent.
func expect(t *testing.T, class, args string, exit int, parts ...string) string {
	t.Helper()
	got, output := invoke(t.Context(), class, strings.Fields(args)...)
	if got != exit {
		t.Errorf("%s: exit code %d, want %d\n%s", args, got, exit, output)
	}
	for _, part := range parts {
		if text, absent := strings.CutPrefix(part, "!"); strings.Contains(output, text) == absent {
			t.Errorf("%s: want %q in:\n%s", args, part, output)
		}
	}
	return output
}

// recorded lists the configurations for which testdata/NAME.out has TLC's counterexample.
var recorded = []struct {
	name, sections string
	exit           int
}{
	{"invariant", "SPECIFICATION Spec INVARIANT Idle", 12},
	{"initial", "SPECIFICATION Spec INVARIANT Started", 12},
	{"subactions", "INIT Init NEXT Split INVARIANT Short", 12},
	{"deadlock", "INIT Init NEXT Work", 11},
	{"liveness", "SPECIFICATION Spec PROPERTY Settles", 13},
	{"error", "SPECIFICATION Spec INVARIANT Wrong", 76},
	{"assert", "INIT Init NEXT Asserting", 14},
	{"faulty", "INIT Init NEXT Faulty", 75},
}

// stableLiveness is the line of TLC 1.7.4 that mc prints in addition to the current one.
const stableLiveness = "Temporal properties were violated.\n"

var counterexampleMessage = regexp.MustCompile(`(?s)@!@!@STARTMSG (2107|2108|2110|2112|2114|2116|2121|2122|2217|2218|2264):.*?ENDMSG \d+ @!@!@\n`)

func compareWithRecorded(t *testing.T, check func(t *testing.T) (exit int, output string)) {
	for _, c := range recorded {
		t.Run(c.name, func(t *testing.T) {
			workspace(t, c.sections)
			exit, output := check(t)
			got := strings.Join(counterexampleMessage.FindAllString(output, -1), "")
			got = strings.Replace(got, stableLiveness, "", 1)
			if diff := cmp.Diff(read(t, c.name+".out"), got); diff != "" || exit != c.exit {
				t.Errorf("exit code %d, want %d\n%s", exit, c.exit, diff)
			}
		})
	}
}

func TestCounterexamples(t *testing.T) {
	compareWithRecorded(t, func(t *testing.T) (int, string) { return invoke(t.Context(), Checker, "-tool", "Jobs") })
}

func TestErrorHeadings(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "M.tla", "---- MODULE M ----\nCONSTANT N\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == x' = 1\n====")
	write(t, "M.cfg", "INIT Init NEXT Next")
	expect(t, Checker, "M", 151, "Error: The constant parameter N is not assigned a value by the configuration file.\n")
	write(t, "M.cfg", "INIT Init NEXT Next CONSTANT N = 1")
	expect(t, Checker, "-tool M", 75, "STARTMSG 2109:1 @!@!@\nSuccessor state is not completely specified by the next-state action.")
}

func TestCounterexamplesOfTLC(t *testing.T) {
	check := realTLC(t)
	compareWithRecorded(t, func(*testing.T) (int, string) { return check([]string{"-tool", "-fp", "3", "Jobs"}) })
}

const (
	noError  = "Model checking completed. No error has been found."
	complete = "17 states generated, 11 distinct states found, 0 states left on queue.\nThe depth of the complete state graph search is 5.\n"
)

func TestOptions(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct {
		sections, args string
		exit           int
		parts          []string
	}{
		{"SPECIFICATION Spec INVARIANT TypeOK PROPERTY Reaches", "-workers auto -lncheck final -cleanup -fpmem 0.9 -Xmx1g", 0, []string{noError, complete, "!Warning"}},
		{"SPECIFICATION Spec", "-coverage 1", 0, []string{"<Init line 6, col 1 to line 6, col 4 of module Jobs>: 1:1\n", "<Take line 11, col 1 to line 11, col 7 of module Jobs>: "}},
		{"INIT Init NEXT Work", "-deadlock", 0, []string{noError}},
		{"INIT Init NEXT Work", "-continue", 11, []string{"Error: Deadlock reached."}},
		{"SPECIFICATION Spec INVARIANT Idle Started", "-continue", 0, []string{"Invariant Idle is violated.", "Invariant Started is violated by", complete, "!" + noError}},
		{"SPECIFICATION Spec INVARIANT Idle", "-difftrace", 12, []string{"of module Jobs>\n/\\ n = 1\n", "!" + noError}},
		{"SPECIFICATION Spec INVARIANT TypeOK", "-inv n<2", 12, []string{"Error: Invariant n<2 is violated.\n", "State 3: <Submit "}},
		{"SPECIFICATION Spec INVARIANT Started", "-inv TypeOK", 12, []string{"Invariant Started"}},
		{"SPECIFICATION Spec", "-inv n<", 150, nil},
		{"SPECIFICATION Spec PROPERTY Grows", "", 13, []string{"Error: Action property Grows is violated."}},
		{"SPECIFICATION Spec PROPERTY Started", "", 13, []string{"Error: Property Started is violated by the initial state:"}},
		{"SPECIFICATION Unfair PROPERTY Reaches", "", 13, []string{"State 2: Stuttering\n"}},
		{"SPECIFICATION Spec PROPERTY Settles", "", 13, []string{"\nBack to state 1: <Reset line 15, col 10 to line 15, col 94 of module Jobs>\n"}},
		{"SPECIFICATION Spec PROPERTY Settles", "-lncheck off", 0, []string{"Warning: The liveness property Settles is not checked"}},
		{"SPECIFICATION Spec PROPERTY Stays", "", 13, nil},
		{"SPECIFICATION Unfair PROPERTY Stays", "-lncheck off", 12, []string{"Temporal property Stays was violated.", "State 3:", "!State 4"}},
		{"SPECIFICATION Spec INVARIANT Idle", "-dfid 2 -nowarning", 0, []string{"Warning: The search is incomplete"}},
		{"SPECIFICATION Spec INVARIANT Idle", "-dfid 3", 12, nil},
		{"SPECIFICATION Spec", "-Dtlc2.tool.queue.IStateQueue=StateDeque -workers 2", 0, []string{"11 distinct states found, 0 states left"}},
		{"SPECIFICATION Spec INVARIANT Idle", "-simulate", 12, []string{"Invariant Idle is violated.", "The number of states generated: "}},
		{"SPECIFICATION Spec INVARIANT TypeOK", "-simulate num=3 -depth 4 -workers 2 -seed -5", 0, []string{"6 traces generated", "seed -5", "!" + noError}},
		{"SPECIFICATION Spec", "-debugger", 1, []string{"does not support the option -debugger"}},
		{"SPECIFICATION Spec", "-simulate num=1,stats=full", 1, []string{"does not support stats=full"}},
		{"SPECIFICATION Spec", "-simulate num=1,file=", 1, []string{"expected a path after file="}},
		{"SPECIFICATION Spec", "-simulate num=1,file=Jobs.tla/x", 255, []string{"Jobs.tla"}},
		{"SPECIFICATION Spec", "-simulate num=1 -depth 3", 0, []string{"\nProgress: 4 states checked.\n"}},
		{"SPECIFICATION Spec INVARIANT Nope", "-tool", 151, []string{"STARTMSG 2229:1 @!@!@\nThe invariant Nope specified in the configuration file\nis not defined in the specification.\n"}},
		{"SPECIFICATION Spec PROPERTY Settles", "-tool", 13, []string{"Settles was violated.\n" + stableLiveness, "STARTMSG 2212:0", "STARTMSG 2267:0"}},
		{"SPECIFICATION Spec", "-Dtlc2.overrides.TLCOverrides=x", 1, []string{"tlc2.overrides.TLCOverrides"}},
		{"SPECIFICATION Spec", "-dumpTrace tla x", 1, []string{"format tla"}},
		{"SPECIFICATION Spec", "-workers 0", 1, []string{"-workers 0: expected an integer of at least 1"}},
		{"SPECIFICATION Spec", "-Xmx4q", 1, []string{"expected a size"}},
		{"SPECIFICATION Spec", "-config", 1, []string{"-config needs a value"}},
		{"SPECIFICATION Spec", "-frobnicate", 1, []string{"unrecognized option: -frobnicate"}},
		{"SPECIFICATION Spec", "Other", 1, []string{"more than one input file"}},
		{"SPECIFICATION Spec", "-help", 0, []string{"-workers N|auto", "-fpmem"}},
		{"SPECIFICATION Missing", "", 151, []string{"Missing is not defined"}},
	} {
		t.Run(c.args, func(t *testing.T) {
			workspace(t, c.sections)
			expect(t, Checker, "Jobs "+c.args, c.exit, c.parts...)
		})
	}
}

func TestInterruptedRunDoesNotFinish(t *testing.T) {
	workspace(t, "SPECIFICATION Spec")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if exit, output := invoke(ctx, Checker, "Jobs"); exit != 130 || strings.Contains(output, "Finished in") || strings.Contains(output, noError) {
		t.Errorf("exit code %d\n%s", exit, output)
	}
}

func TestCheckpoints(t *testing.T) {
	workspace(t, "SPECIFICATION Spec")
	expect(t, Checker, "Jobs -checkpoint 1 -metadir meta", 0, complete)
	if left, err := os.ReadDir("meta"); err != nil || len(left) > 0 {
		t.Errorf("a complete search left %v, %v", left, err)
	}
	_, rest, _ := strings.Cut(expect(t, Checker, "Jobs -checkpoint 1 -dfid 3", 0, "To resume the search, add -recover states"), "search, add ")
	resume, _, _ := strings.Cut(rest, "\n")
	expect(t, Checker, "Jobs "+resume, 0, complete)
}

func TestPrintAndLibrary(t *testing.T) {
	workspace(t, "")
	write(t, "lib/Base.tla", "---- MODULE Base ----\nEXTENDS TLC\nASSUME PrintT(<<\"@!@!@ENDMSG 1 @!@!@\", 1>>)\n====\n")
	write(t, "Top.tla", "---- MODULE Top ----\nEXTENDS Base\n====\n")
	write(t, "Top.cfg", "")
	expect(t, Checker, "Top", 150, "Base.tla was not found", "Error: Parsing or semantic analysis failed.")
	expect(t, Checker, "-DTLA-Library=lib Top", 0, "\n<<\"@!@!@ENDMSG 1 @!@!@\", 1>>\n", noError)
	expect(t, Checker, "-DTLA-Library=lib Top -tool", 0, "ENDMSG 2185 @!@!@\n<<", "!@!@!@ENDMSG 1 ")
	expect(t, Checker, "-DTLA-Library=lib Top -userFile out/user.txt", 0, "!<<")
	if got := read(t, "out/user.txt"); !strings.HasSuffix(got, ", 1>>\n") {
		t.Errorf("user.txt has %q", got)
	}
}

func TestDumpTrace(t *testing.T) {
	workspace(t, "SPECIFICATION Spec PROPERTY Settles")
	expect(t, Checker, "Jobs -dumptrace tlc t.tlc -dumpTrace json t.json", 13, `"CounterExample written: t.json"`, "binary trace format")
	var got, want any
	for name, target := range map[string]*any{"t.json": &got, "liveness.json": &want} { // TLC wrote liveness.json.
		if err := json.Unmarshal([]byte(read(t, name)), target); err != nil {
			t.Fatal(err)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestOutputsNeverReplaceInputs(t *testing.T) {
	workspace(t, "SPECIFICATION Spec INVARIANT Idle")
	before := read(t, "Jobs.tla") + read(t, "Jobs.cfg")
	for _, args := range []string{"-dumpTrace json Jobs.tla", "-userFile ./Jobs.cfg"} {
		expect(t, Checker, "Jobs "+args, 255, "!Computing initial states")
	}
	if read(t, "Jobs.tla")+read(t, "Jobs.cfg") != before {
		t.Error("an input changed")
	}
}

func TestDumpGraph(t *testing.T) {
	for _, c := range []struct {
		sections, args, file string
		counts               map[string]int
	}{
		{"", "states", "states.dump", map[string]int{"State ": 11, "/\\ n = 2\n": 7}},
		{"", "dot,actionlabels,colorize g", "g.dot", map[string]int{`label="/\\ owner`: 11, " -> ": 16, `label="Take(w1)",color="3"`: 4, "rank = same": 5}},
		{"SYMMETRY Swaps", "dot g.dot", "g.dot", map[string]int{`label="/\\ owner`: 7}},
		{"CONSTRAINT Idle", "dot g", "g.dot", map[string]int{`label="/\\ owner`: 3}},
		{"CONSTRAINT Idle", "dot,constrained g", "g.dot", map[string]int{"lightyellow": 4}},
	} {
		t.Run(c.args, func(t *testing.T) {
			workspace(t, "SPECIFICATION Spec "+c.sections)
			expect(t, Checker, "Jobs -dump "+c.args, 0)
			for part, want := range c.counts {
				if text := read(t, c.file); strings.Count(text, part) != want {
					t.Errorf("want %q %d times in:\n%s", part, want, text)
				}
			}
		})
	}
}

func TestParser(t *testing.T) {
	const sany = "tla2sany.SANY"
	workspace(t, "")
	expect(t, sany, "Jobs.tla", 0, "Parsing file ", "Semantic processing of module Jobs\n", "!rror")
	write(t, "Bad.tla", "---- MODULE Bad ----\nA == nothing\n====\n")
	expect(t, sany, "Bad", 0, "*** Errors: 1\n\nline 2, col 6 to line 2, col 12 of module Bad\n\nUnknown operator: `nothing'.\nnothing is not defined")
	expect(t, sany, "-error-codes Bad", 4)
	write(t, "Bad.tla", "---- MODULE Bad ----\nA == 1 ]\n====\n")
	expect(t, sany, "Bad", 255, "***Parse Error***", "at line 2, column 8 ")
	write(t, "Bad.tla", "---- MODULE Bad ----\nEXTENDS Missing\n====\n")
	expect(t, sany, "Bad", 255, "Missing.tla was not found")
	expect(t, sany, "Absent", 255, "does not exist")
}
