package starter_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/comparejson"
	"mc/internal/testtier"
	"mc/invariants/kafka"
	"mc/run"
	"mc/run/cli"
	"mc/run/suite"
	"mc/run/verdict"
	"mc/specs"
)

const module = "specs/KafkaReplication.tla"

func execute(line string) (verdict.Code, string) {
	var out strings.Builder
	s := suite.Suite{Models: run.Models{run.Of(*kafka.Template)}, Specs: suite.Specs{Files: specs.Files}}
	return cli.Main(s, strings.Fields(strings.TrimPrefix(line, "mc ")), &out, &out), out.String()
}

// mc runs a command line, and checks its exit code and that its unwrapped output matches the patterns.
func mc(t *testing.T, line string, want verdict.Code, patterns ...string) string {
	t.Helper()
	code, out := execute(line)
	if code != want {
		t.Fatalf("%s: exit code %d, want %d\n%s", line, code, want, out)
	}
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(strings.Join(strings.Fields(out), " ")) {
			t.Errorf("%s: the output does not match %q\n%s", line, pattern, out)
		}
	}
	return out
}

// after returns the rest of the line that has a label.
func after(text, label string) string {
	_, rest, _ := strings.Cut(text, label)
	line, _, _ := strings.Cut(rest, "\n")
	return line
}

func read(t *testing.T, file string) string {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(data), "\r\n", "\n")
}

func write(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// A change is an entry of a file in the format of specs/tla/testdata/deletions.json.
type change struct {
	Rule, CaughtBy string
	Edits          []struct{ Old, New string }
}

func changes(t *testing.T) (all []change) {
	for _, file := range []string{"../../../specs/tla/testdata/deletions.json", "testdata/changes.json"} {
		var list []change
		if err := json.Unmarshal([]byte(read(t, file)), &list); err != nil {
			t.Fatal(err)
		}
		all = append(all, list...)
	}
	return all
}

// project runs mc init --module in a new working directory, and applies the named change.
func project(t *testing.T, rule string) {
	all := changes(t)
	t.Chdir(t.TempDir())
	mc(t, "init --module", verdict.OK)
	if rule == "" {
		return
	}
	text := read(t, module)
	for _, e := range all[slices.IndexFunc(all, func(c change) bool { return c.Rule == rule })].Edits {
		if !strings.Contains(text, e.Old) {
			t.Fatalf("the module lacks %q", e.Old)
		}
		text = strings.Replace(text, e.Old, e.New, 1)
	}
	write(t, module, text)
}

func TestInitCopiesTheBuiltinFiles(t *testing.T) {
	project(t, "")
	files, _ := filepath.Glob("specs/*")
	for _, file := range files {
		original, err := suite.Specs{Files: specs.Files}.Data("tla/" + filepath.Base(file))
		if got, _ := os.ReadFile(file); err != nil || string(got) != string(original) {
			t.Errorf("%s is not a copy of a built-in file: %v", file, err)
		}
	}
	if len(files) != 11 {
		t.Errorf("got the files %v, want three modules, their configurations and five specs", files)
	}
	mc(t, "init --module", verdict.Usage, "already exist")
	mc(t, "init --module --mode epoch", verdict.Usage, "takes no mode")

	write(t, module, read(t, module)+"edited")
	if err := os.Remove("specs/KafkaReplication.cfg"); err != nil {
		t.Fatal(err)
	}
	mc(t, "check "+module, verdict.BadConfig, "mc init --module")
	if mc(t, "init --module", verdict.OK, "Kept "+regexp.QuoteMeta(filepath.FromSlash(module))); !strings.HasSuffix(read(t, module), "edited") {
		t.Error("mc init replaced the module")
	}
}

func TestFailureStartsWithItsCounterexample(t *testing.T) {
	project(t, "maximal ISR")
	out := mc(t, "check -q specs/kafka-with-power-failures.yaml specs/tla-safety-rules.yaml", verdict.Safety,
		`^tla-safety-rules fails. Counterexample .* offset 0 .* FAIL tla-safety-rules .* skipped, because tla-safety-rules .* 1 skipped`)
	if lines := strings.Count(out, "\n"); lines > 35 {
		t.Errorf("the result has %d lines:\n%s", lines, out)
	}
	mc(t, after(out, "Full trace: "), verdict.Safety, "HwWithinRunningIsr")
	if testtier.Full() {
		mc(t, after(out, "on the original module: "), verdict.OK, "but not under .*the original")
	}
}

// The original must not pass in place of the user's copy.
func TestEditedCopyIsNotOverlooked(t *testing.T) {
	project(t, "maximal ISR")
	mc(t, "check -q KafkaReplication --set MaxFences=0", verdict.OK, "not for your edited specs.KafkaReplication.tla; for that, run mc check specs")
	if err := os.Remove("specs/KafkaInductive.tla"); err != nil {
		t.Fatal(err)
	}
	mc(t, "check -q specs", verdict.Usage, "KafkaInductive.tla is not beside this spec")
}

func TestNewVariableNeedsItsType(t *testing.T) {
	project(t, "")
	text := strings.NewReplacer("VARIABLES\n", "VARIABLES\n  ready,\n", "vars        == <<", "vars        == <<ready, ",
		"Init == \\E", "Init == ready = TRUE /\\ \\E", "Next == \\E", "Next == ready /\\ UNCHANGED ready /\\ \\E").Replace(read(t, module))
	write(t, module, text)
	mc(t, "check -q specs/kafka-with-power-failures.yaml specs/tla-safety-rules.yaml --set MaxFences=0 --set MaxRecords=1", verdict.BadConfig,
		`^No violation was found.* the variable ready .* TypeOK \(specs.KafkaInductive.tla:\d+\)`)
}

func TestCompareMarksChangedCells(t *testing.T) {
	project(t, "maximal ISR")
	const flags = " -q --mode epoch --crashes 0"
	out := mc(t, "compare "+module+flags, verdict.OK, `breaks 2 cells and fixes 0.* no crash holds => FAILS \(10 steps\).* cannot see .* run: mc check specs$`)
	mc(t, after(out, "Show a new failure: "), verdict.Safety, "CommittedNeverLost violated after 10 steps")
	var d comparejson.Document
	if err := json.Unmarshal([]byte(mc(t, "compare specs --json"+flags, verdict.OK)), &d); err != nil {
		t.Fatal(err)
	}
	if g := d.Cells[0].Guarantees[0]; g.Verdict != "violated" || g.Original != "holds" {
		t.Errorf("got %+v, want a violation that the original lacks", g)
	}
	mc(t, d.Cells[0].Command, verdict.Safety)
	mc(t, "compare "+module+flags+" --max-states 100", verdict.Inconclusive, "no complete cell.* incomplete")
	mc(t, "compare "+module+" 3.9", verdict.Usage, "no releases")
}

// TestModuleTableAgreesWithTheGoModel compares the verdicts of the two tables.
func TestModuleTableAgreesWithTheGoModel(t *testing.T) {
	verdicts := func(line string) (list []string) {
		var d comparejson.Document
		if err := json.Unmarshal([]byte(mc(t, line+" -q --json --records 1"+testtier.Pick(" --replicas 2", ""), verdict.OK)), &d); err != nil {
			t.Fatal(err)
		}
		for _, c := range d.Cells {
			for _, g := range c.Guarantees {
				list = append(list, c.Mode+": "+g.Name+" "+g.Verdict)
			}
		}
		return list
	}
	if got, want := verdicts("compare KafkaReplication"), verdicts("compare"); !slices.Equal(got, want) || len(got) != 24 {
		t.Errorf("the module has\n%s\nand the Go model has\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// TestSuiteSeesEveryHarmfulChange also checks that the suite accepts the harmless changes.
func TestSuiteSeesEveryHarmfulChange(t *testing.T) {
	testtier.FullOnly(t)
	for _, c := range append(changes(t), change{}) {
		t.Run(c.Rule, func(t *testing.T) {
			project(t, c.Rule)
			code, out := execute("check -q specs")
			if fails := code == verdict.Safety || code == verdict.Liveness; fails != (c.CaughtBy != "") || !fails && code != verdict.OK {
				t.Errorf("exit code %d\n%s", code, out)
			}
		})
	}
}
