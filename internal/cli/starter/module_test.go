package starter_test

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model/kafka/script"
	"mc/specs"
)

const module, builtinModule = "specs/KafkaReplication.tla", "../../../specs/tla/KafkaReplication.tla"

func execute(line string) (judge.Code, string) {
	var out strings.Builder
	s := suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files}}
	return cli.Main(s, strings.Fields(strings.TrimPrefix(line, "mc ")), &out, &out), out.String()
}

// mc runs a command line, and checks its exit code and that its unwrapped output matches the patterns.
func mc(t *testing.T, line string, want judge.Code, patterns ...string) string {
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
	Stalls         string // the liveness spec that fails, although no invariant needs the rule
	Repairs        string // the control whose bug a harmless change fixes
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
	mc(t, "init --module", judge.OK)
	apply(t, all, rule)
}

// enterReleasedFolder makes the working directory a copy of what a release's mc init --module wrote.
func enterReleasedFolder(t *testing.T, release string) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../../testdata/released/"+release+"/init")); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
}

// earlierProject is like project, with the specs of release a67898eb. Some of those are single searches, which flags can make small.
func earlierProject(t *testing.T, rule string) {
	all, current := changes(t), read(t, builtinModule)
	enterReleasedFolder(t, "a67898eb")
	write(t, module, current)
	apply(t, all, rule)
}

func apply(t *testing.T, all []change, rule string) {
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
	testtier.Long(t)
	project(t, "")
	files, _ := filepath.Glob("specs/*")
	for _, file := range files {
		original, err := suite.Specs{Files: specs.Files}.Data("tla/" + filepath.Base(file))
		if strings.HasPrefix(filepath.Base(file), "tla-") { // A search takes its properties from the configuration.
			original = []byte(strings.Replace(string(original), "check: "+after(string(original), "\ncheck: ")+"\n", "", 1))
		}
		if got, _ := os.ReadFile(file); err != nil || string(got) != string(original) {
			t.Errorf("%s is not a copy of a built-in file: %v", file, err)
		}
	}
	if len(files) != 10 {
		t.Errorf("got the files %v, want three modules, their configurations and four specs", files)
	}
	mc(t, "init --module", judge.Usage, "already exist")
	mc(t, "init --module --mode epoch", judge.Usage, "takes no mode")

	write(t, module, read(t, module)+"edited")
	if err := os.Remove("specs/KafkaReplication.cfg"); err != nil {
		t.Fatal(err)
	}
	mc(t, "check "+module, judge.BadConfig, "mc init --module")
	if mc(t, "init --module", judge.OK, "Kept "+regexp.QuoteMeta(filepath.FromSlash(module))); !strings.HasSuffix(read(t, module), "edited") {
		t.Error("mc init replaced the module")
	}
}

func TestReplayOnTheOriginalDropsAddedSettings(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	const anchor = "LOCAL PreferredElections =="
	write(t, module, strings.Replace(read(t, module), anchor, "CONSTANT Added\nOff == FALSE\nLOCAL Hidden == 0\n"+anchor, 1))
	for _, local := range []string{"PreferredElections", "PreferredElections[KafkaReplication]"} {
		mc(t, "check "+module+" --never controller.leaderEpoch>0/\\controller.fenced={} -o t.json --set MaxFences=1 --set MaxCrashes=0 --set MaxPowerFailures=0"+
			" --set Added=1 --set Hidden=1 --set ForgetsExpansion=<-Off --set "+local+"=TRUE", judge.Safety, "ElectPreferred")
		out := mc(t, "replay t.json --as KafkaReplication", judge.Unmet, "violate never under both", "Added=1.* only to your copy.*ForgetsExpansion.*Hidden=1")
		if strings.Count(out, "ignoring") != 3 {
			t.Errorf("want three ignored settings:\n%s", out)
		}
	}
	mc(t, "replay t.json --as KafkaReplication --set Added=2", judge.BadConfig, "cannot set Added")
}

func TestFailureShowsItsCounterexample(t *testing.T) {
	testtier.Long(t)
	earlierProject(t, "maximal ISR")
	out := mc(t, "check -q specs/kafka-with-power-failures.yaml specs/tla-safety-rules.yaml", judge.Safety,
		`^2 specs, 1 not as expected; 1 skipped.* FAILS tla-safety-rules .* skipped, because tla-safety-rules .* Counterexample .* b1 appends r1`)
	if lines := strings.Count(out, "\n"); lines > 35 {
		t.Errorf("the result has %d lines:\n%s", lines, out)
	}
	mc(t, after(out, "Full trace: "), judge.Safety, "HwWithinRunningIsr")
	if testtier.Full() {
		mc(t, after(out, "on the original module: "), judge.OK, "but not under .*the original")
	}
}

// The original must not pass in place of the user's copy.
func TestEditedCopyIsNotOverlooked(t *testing.T) {
	testtier.Long(t)
	project(t, "maximal ISR")
	mc(t, "check -q KafkaReplication --set MaxFences=0", judge.OK, "not for your edited specs.KafkaReplication.tla; for that, run mc check specs")
	if err := os.Remove("specs/KafkaInductive.tla"); err != nil {
		t.Fatal(err)
	}
	mc(t, "check -q specs", judge.Usage, "KafkaInductive.tla is not beside this spec")
}

// edit replaces the first occurrence of each odd text in a file by the following one.
func edit(t *testing.T, file string, pairs ...string) {
	t.Helper()
	text := read(t, file)
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(text, pair[0]) {
			t.Fatalf("%s lacks %q", file, pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	write(t, file, text)
}

const (
	smallSuite = "check -q specs/tla-safety-rules.yaml specs/tla-preferred-elections.yaml --set Replicas={b1,b2} --set MaxRecords=1 " +
		"--set MaxFences=1 --set MaxUnfences=1 --set MaxLagTimeouts=1"
	smallTable = "compare -q specs epoch --replicas 2 --power-failures 1"
)

// smallProject is an unedited project without the grids, and without the controls, which need the full bounds.
func smallProject(t *testing.T) {
	earlierProject(t, "")
	if err := errors.Join(os.Remove("specs/tla-grid-invariants.yaml"), os.Remove("specs/tla-grid-recovery.yaml"),
		os.Remove("specs/tla-grid-serving.yaml"), os.Remove("specs/KafkaFailover.cfg")); err != nil {
		t.Fatal(err)
	}
	edit(t, "specs/tla-preferred-elections.yaml", "grid:", "#")
	for _, file := range []string{"specs/tla-preferred-elections.yaml", "specs/tla-recovery.yaml"} {
		edit(t, file, "controls:\n", "#")
	}
}

func TestMisplacedCopyIsNotOverlooked(t *testing.T) {
	testtier.Long(t)
	earlierProject(t, "maximal ISR")
	mc(t, "simulate -q KafkaReplication --walks 1", judge.OK, "not for your edited .* run mc simulate specs.KafkaReplication.tla")
	t.Chdir("specs")
	mc(t, "check -q tla-kip-101-fixed --set MaxRecords=0", judge.OK, `not for your edited KafkaReplication.tla; for that, run mc check \.`)
	t.Chdir("..")
	const check, missing = "check -q specs/tla-safety-rules.yaml", "KafkaReplication.tla is not beside this spec; add your file"
	if err := os.Rename(module, "KafkaReplication.tla"); err != nil {
		t.Fatal(err)
	}
	mc(t, check, judge.Usage, missing)
	if err := errors.Join(os.Remove("specs/KafkaInductive.tla"), os.Remove("specs/KafkaRecovery.tla")); err != nil {
		t.Fatal(err)
	}
	mc(t, check+" --library .", judge.Usage, missing)
	write(t, "specs/Kip.tla", strings.Replace(read(t, "KafkaReplication.tla"), "MODULE KafkaReplication", "MODULE Kip", 1))
	mc(t, check, judge.Usage, missing)
}

// The built-in modules must not pass in place of those that the user has moved away.
func TestMovedModulesAreNotOverlooked(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	for _, name := range []string{"KafkaReplication.tla", "KafkaProgress.tla", "KafkaInductive.tla"} {
		if err := os.Rename(filepath.Join("specs", name), name); err != nil {
			t.Fatal(err)
		}
	}
	mc(t, "check -q specs", judge.Usage, "KafkaInductive.tla is not beside this spec; add your file")
}

func TestBuiltinSearchesKeepTheirProperties(t *testing.T) {
	testtier.Long(t)
	smallProject(t)
	edit(t, "specs/KafkaReplication.cfg", "INVARIANTS", `\*`)
	const small = " --set Replicas={b1} --set MaxRecords=0 --set MaxFences=0 --config specs/"
	mc(t, "check -q tla-epoch-fencing"+small+"KafkaReplication.cfg", judge.OK, "3 invariants hold")
	mc(t, smallSuite+" -o -", judge.Usage, "stores one trace")
}

func TestNewInvariantIsChecked(t *testing.T) {
	testtier.Long(t)
	earlierProject(t, "")
	edit(t, module, "LogsAgreeBelowHw ==", "Empty == committed = <<>>\nLogsAgreeBelowHw ==")
	edit(t, "specs/KafkaReplication.cfg", "INVARIANTS", "INVARIANTS Empty")
	mc(t, smallSuite+" -o traces", judge.Safety, "FAILS tla-safety-rules [^F]* Empty ")
	mc(t, "show traces/tla-safety-rules.json", judge.OK, "Empty")
}

func TestNewConstantIsReportedOncePerConfiguration(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	edit(t, module, "CONSTANTS\n", "CONSTANTS Flush,\n")
	if out := mc(t, "check specs", judge.BadConfig); strings.Count(out, "hint: add CONSTANT") != 3 {
		t.Errorf("want one error for each of three configurations:\n%s", out)
	}
}

func TestEditThatHidesViolationsGetsAWarning(t *testing.T) {
	testtier.Long(t)
	const wait = "Wait(r) == running[r] /\\ ~running[r] /\\ UNCHANGED vars\nInit =="
	for _, c := range []struct {
		name         string
		edits        []string
		suite, table string // patterns; "" means no warning
	}{
		{"layout", []string{"HasCommitted(r) == ", "HasCommitted(r) == (* all of them *)\n  "}, "", ""},
		{"rule", []string{`\E kept \in 0..Leo(r) : Stop(r, kept)`, "Stop(r, Leo(r))"}, "", ""},
		{"invariant", []string{"running[member] => hw", "FALSE => hw"},
			`tla:\d+: HwWithinRunningIsr differs from the original`, "HwWithinRunningIsr differs"},
		{"part of an invariant", []string{"HasCommitted(r) == ", `HasCommitted(r) == TRUE \/ ~`, "~Leo(r) >= Len(committed) /\\", "Leo(r) >= Len(committed) \\/"},
			"HasCommitted differs .* CommittedNeverLost", "HasCommitted differs"},
		{"history", []string{"Len(committed) + 1, hw'[l])", "1, 0)"}, "RecordCommit differs .* CommittedNeverLost", "RecordCommit differs"},
		{"disabled fault", []string{"Stop(r, kept) ==\n", "Stop(r, kept) ==\n  /\\ kept < 0\n"},
			"no search .* actions: PowerFailure, Restart;", `FAILS holds \[1\].* the edit never can: PowerFailure, Restart`},
		{"dropped fault", []string{`\/ PowerFailure(r) `, ""}, "nothing uses the action PowerFailure", "nothing uses the action PowerFailure"},
		{"forgotten action", []string{"Init ==", wait}, "nothing uses the action Wait", "nothing uses the action Wait"},
		{"impossible action", []string{"Init ==", wait, `\/ Produce(r)`, `\/ Produce(r) \/ Wait(r)`}, "1 with omissions.* no search takes these actions: Wait ", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			if slices.Contains([]string{"rule", "invariant", "dropped fault"}, c.name) {
				testtier.FullOnly(t)
			}
			smallProject(t)
			edit(t, module, c.edits...)
			for line, pattern := range map[string]string{smallSuite: c.suite, smallTable: c.table} {
				code := judge.OK
				if c.name == "history" && line == smallTable { // The edit commits nothing, so its cells are vacuous.
					code = judge.Unmet
				}
				if out := mc(t, line, code, pattern); pattern == "" && strings.Contains(out, "warning") {
					t.Errorf("%s: unexpected warning\n%s", line, out)
				}
			}
		})
	}
}

// tinySuite includes the recovery check, and has no records.
const tinySuite = "check -q specs/tla-safety-rules.yaml specs/tla-recovery.yaml --set Replicas={b1,b2} --set MaxRecords=0 --set MaxFences=0"

func TestDisguisedEditGetsAWarning(t *testing.T) {
	testtier.Long(t)
	const cfg, recovery, fair = "specs/KafkaReplication.cfg", "specs/KafkaRecovery.tla", "WF_vars(Restart(r) \\/ Unfence(r))"
	const wait = "Wait(r) == running[r] /\\ UNCHANGED vars\nInit =="
	type edits map[string][]string
	for _, c := range []struct {
		name, pattern string
		edits         edits
	}{
		{"only fairness has an old action", "nothing uses the action Restart", edits{module: {` \/ Restart(r)`, ""}}},
		{"only fairness has a new action", "nothing uses the action Wait", edits{module: {"Init ==", wait}, recovery: {fair, fair + " /\\ WF_vars(Wait(r))"}}},
		{"only a comment has the action", "nothing uses the action Wait", edits{module: {"Init ==", wait}, cfg: {"SPECIFICATION", "\\* Wait\n(* Wait *) SPECIFICATION"}}},
		{"fairness groups actions", "", edits{recovery: {fair, "WF_vars(Return(r))", "Fairness ==", "Return(r) == Restart(r) \\/ Unfence(r)\nFairness =="}}},
		{"replaced by the configuration", "LogsAgreeBelowHw is replaced by a setting", edits{cfg: {"None = None", "None = None LogsAgreeBelowHw <- HwWithinRunningIsr"}}},
		{"moved to another module", `Util.tla:3: Min differs`, edits{module: {"TLC\n", "TLC, Util\n", "Min(S) ==", "Least(S) =="}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			smallProject(t)
			write(t, "specs/Util.tla", "---- MODULE Util ----\nEXTENDS Integers\nMin(S) == CHOOSE x \\in S : \\A y \\in S : y >= x\n====\n")
			for file, pairs := range c.edits {
				edit(t, file, pairs...)
			}
			if out := mc(t, tinySuite, judge.OK, c.pattern); c.pattern == "" && strings.Contains(out, "nothing uses") {
				t.Errorf("unexpected warning\n%s", out)
			}
		})
	}
}

func TestRenamedCopyGetsAWarning(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	edit(t, module, "MODULE KafkaReplication", "MODULE Kip", "running[member] => hw", "FALSE => hw")
	write(t, "Kip.tla", read(t, module))
	write(t, "Kip.cfg", read(t, "specs/KafkaReplication.cfg"))
	mc(t, "compare -q Kip.tla epoch --replicas 1 --power-failures 1", judge.OK, `Kip.tla:\d+: HwWithinRunningIsr differs`)
	mc(t, "check -q Kip.tla --set Replicas={b1} --set MaxPowerFailures=0", judge.OK, `Kip.tla:\d+: HwWithinRunningIsr differs`)
}

func TestReportsHaveTheWarnings(t *testing.T) {
	testtier.Long(t)
	smallProject(t)
	edit(t, module, "running[member] => hw", "FALSE => hw", "Stop(r, kept) ==\n", "Stop(r, kept) ==\n  /\\ kept < 0\n")
	mc(t, tinySuite+" --report github --report junit=r.xml --report markdown=r.md --report sarif=r.sarif", judge.OK,
		`::warning file=specs/KafkaReplication.tla,line=\d+,title=tla-safety-rules/edited-module::HwWithinRunningIsr differs`, `::warning [^ ]*::no search of`)
	for _, file := range []string{"r.xml", "r.md", "r.sarif"} {
		if text := read(t, file); !strings.Contains(text, "HwWithinRunningIsr differs") || !strings.Contains(text, "PowerFailure, Restart") {
			t.Errorf("%s lacks a warning:\n%s", file, text)
		}
	}
	const inJSON = `"warnings":\[[^\]]*`
	for _, cached := range []string{"", `"cached":true`} {
		mc(t, tinySuite+" --json --cache results", judge.OK, cached, inJSON+"HwWithinRunningIsr differs", inJSON+"no search of")
	}
	mc(t, "compare -q --json specs epoch --replicas 1 --power-failures 1", judge.OK, inJSON+"HwWithinRunningIsr differs")
}

// Without the grids, only the proofs take this action.
func TestImpossibleCrashGetsAWarning(t *testing.T) {
	testtier.Long(t)
	smallProject(t)
	edit(t, module, `Spend("crashes") /\`, `Spend("crashes") /\ ~running[r] /\`)
	mc(t, "check -q specs --set Replicas={b1,b2}", judge.OK, "no search .* actions: Crash;")
}

func TestSkippedFairnessIsNoWarning(t *testing.T) {
	testtier.Long(t)
	smallProject(t)
	out := mc(t, "check -q specs/tla-safety-rules.yaml specs/tla-recovery.yaml --set Replicas={b1,b2} --set MaxRecords=1 --set MaxFences=1 --report github",
		judge.OK, `2 specs, all as expected; [\d.]+s`)
	if strings.Contains(out, "warning") || strings.Contains(out, "skipped-fairness") {
		t.Errorf("unexpected warning or notice\n%s", out)
	}
}

// A constant that selects the edit must not turn off the controls.
func TestControlsRunWithAChangedConstant(t *testing.T) {
	testtier.Long(t)
	earlierProject(t, "")
	mc(t, "check -q specs/tla-recovery.yaml --set MaxRecords=0 --set MaxFences=0", judge.Unmet, "bounds are too small")
}

func TestEditThatCommitsNothingFixesNothing(t *testing.T) {
	testtier.Long(t)
	smallProject(t)
	edit(t, module, "ELSE hw[l]..Max({hw[l], replicated})", "ELSE {hw[l]}")
	mc(t, smallTable, judge.Unmet, `makes 2 results vacuous, adds 0 failures and removes none.* FAILS vacuous \[1\].* never reaches Len\(committed\)`)
	mc(t, smallTable+" -v", judge.Unmet, `FAILS \(8 steps\) => vacuous \[1\]`)
	mc(t, smallTable+" --json", judge.Unmet, `"verdict":"vacuous","original":"violated"`)
	write(t, module, strings.ReplaceAll(read(t, module), "committed", "history"))
	mc(t, smallTable, judge.Inconclusive, "removes none .* could not decide whether the edit reaches")
}

func TestCompareLeadsFromAFixToASpec(t *testing.T) {
	testtier.Long(t)
	smallProject(t)
	edit(t, module, `\E kept \in 0..Leo(r) : Stop(r, kept)`, "Stop(r, Leo(r))")
	mc(t, smallTable, judge.OK, `^Your edit removes 2 failures in 1 case and adds none \(exit 0\) Checked: .* Faults: 1 power failure, 2 expired sessions, 1 lag timeout `,
		`epoch 1 power failure FAILS holds CommittedNeverLost, HwWithinRunningIsr`, `Not checked: recovery`)
	out := mc(t, smallTable+" -v", judge.OK)
	mc(t, strings.NewReplacer("'", "", ", ", ",").Replace(after(out, "Check a fixed cell: ")), judge.OK, "2 invariants hold")
	mc(t, after(out, "into a spec: "), judge.OK, "set: .* All keys: about, .* check")
	mc(t, "help spec", judge.Usage, "mc help spec-format")
}

func TestCompareRejectsAConstraint(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	edit(t, module, "LogsAgreeBelowHw ==", "Small == controller.leaderEpoch = 0\nLogsAgreeBelowHw ==")
	edit(t, "specs/KafkaReplication.cfg", "INVARIANTS", "CONSTRAINT Small\nINVARIANTS")
	mc(t, smallTable, judge.Inconclusive, "no complete cell.* Remove Small from the configuration")
}

func TestReplayInEpochModeDropsTheELR(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	mc(t, "check -q "+module+" --set Replicas={b1,b2} --set MaxPowerFailures=2 --check CommittedNeverLost -o t.json", judge.Safety)
	// The label of the recorded run names the constant that the mode changes.
	if _, out := execute("replay t.json --as epoch"); strings.Contains(out, "does not set") || !strings.Contains(out, "ElrEnabled=TRUE loses") {
		t.Errorf("the replay keeps the ELR:\n%s", out)
	}
}

func TestNewVariableNeedsItsType(t *testing.T) {
	testtier.Long(t)
	earlierProject(t, "")
	text := strings.NewReplacer("VARIABLES\n", "VARIABLES\n  ready,\n", "vars        == <<", "vars        == <<ready, ",
		"Init == \\E", "Init == ready = TRUE /\\ \\E", "Next == \\E", "Next == ready /\\ UNCHANGED ready /\\ \\E").Replace(read(t, module))
	write(t, module, text)
	mc(t, "check -q specs/kafka-with-power-failures.yaml specs/tla-safety-rules.yaml --set MaxFences=0 --set MaxRecords=1", judge.BadConfig,
		`No search found an unexpected violation.* the variable ready .* TypeOK \(specs.KafkaInductive.tla:\d+\)`)
}

func TestCompareMarksChangedCells(t *testing.T) {
	testtier.Long(t)
	project(t, "maximal ISR")
	const flags = " -q --mode epoch --crashes 0"
	out := mc(t, "compare "+module+flags, judge.Safety, `^Your edit adds 2 failures in 1 case and removes none \(exit 12\).* epoch no crash holds FAILS CommittedNeverLost`)
	mc(t, after(out, "Show a new failure: "), judge.Safety, "FAILS .10 steps. CommittedNeverLost")
	var d document.Comparison
	if err := json.Unmarshal([]byte(mc(t, "compare specs --json"+flags, judge.Safety)), &d); err != nil {
		t.Fatal(err)
	}
	if g := d.Cells[0].Guarantees[0]; g.Verdict != "violated" || g.Original != "holds" {
		t.Errorf("got %+v, want a violation that the original lacks", g)
	}
	mc(t, d.Cells[0].Command, judge.Safety)
	mc(t, "compare "+module+flags+" --max-states 100", judge.Inconclusive, "no complete cell.* incomplete")
	mc(t, "compare "+module+" 3.9", judge.Usage, "no releases")
}

// TestSuiteSeesEveryHarmfulChange also checks that the suite accepts the harmless changes.
func TestSuiteSeesEveryHarmfulChange(t *testing.T) {
	testtier.FullOnly(t)
	for _, c := range append(changes(t), change{}) {
		t.Run(c.Rule, func(t *testing.T) {
			project(t, c.Rule)
			if c.Repairs != "" {
				mc(t, "check -q specs/tla-safety.yaml", judge.Unmet, "control "+c.Repairs+" passes", "remove the control from the spec")
				edit(t, "specs/tla-safety.yaml", c.Repairs+":", "#")
			}
			code, out := execute("check -q specs")
			if c.Stalls != "" {
				if code != judge.Liveness || !regexp.MustCompile(`FAILS +tla-progress`).MatchString(out) {
					t.Errorf("exit code %d, want a liveness violation\n%s", code, out)
				}
			} else if fails := code == judge.Safety || code == judge.Liveness; fails != (c.CaughtBy != "") || !fails && code != judge.OK {
				t.Errorf("exit code %d\n%s", code, out)
			} else if fails && c.CaughtBy != "proof" && !regexp.MustCompile(`FAILS +tla-`).MatchString(out) {
				t.Errorf("no search has a counterexample\n%s", out)
			}
		})
	}
}

func TestCompareReportsTheGrid(t *testing.T) {
	testtier.Long(t)
	project(t, "the first broker to return is the last resort")
	out := mc(t, smallTable, judge.Safety, "^The edit FAILS outside this table.* changes no verdict")
	out = mc(t, after(out, "Show the counterexample: "), judge.Safety, "at the grid point .* MaxCrashes=3")
	mc(t, after(out, "on the original module: "), judge.OK, "the original")
	write(t, "specs/tla-safety.yaml", "name: large\nmodel: KafkaReplication.tla\nlimits: {states: 1}\ngrid: [{MinIsr: [1,2,3,4], MaxRecords: [1,2,3,4]}]")
	mc(t, smallTable, judge.Inconclusive, "^The searches outside this table are incomplete")
}

func TestUntakenActionIsAnOmission(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	edit(t, module, "Init ==", "Wait(r) == ~running[r] /\\ UNCHANGED vars\nInit ==", `\/ Produce(r)`, `\/ Produce(r) \/ Wait(r)`)
	const spec, check = "specs/own.yaml", "check -q --strict --json specs/own.yaml"
	write(t, spec, "name: own\nmodel: KafkaReplication.tla\nset: {MaxFences: 0, MaxPowerFailures: 0}\ngrid: [{MinIsr: 1}]")
	mc(t, check, judge.Inconclusive, `"untaken-action".*actions: Wait`)
	write(t, "specs/Guided.tla", "---- MODULE Guided ----\nEXTENDS KafkaReplication\nEmpty == \\A r \\in Replicas : Leo(r) = 0\n====")
	write(t, "specs/stops.yaml", "name: stops\nmodel: Guided.tla\nconfig: KafkaReplication.cfg\nset: {MaxPowerFailures: 0}\ncheck: [Empty]\nexpect: {Empty: violated}")
	mc(t, check+" specs/stops.yaml", judge.Inconclusive, `"untaken-action".*actions: Wait`)
	edit(t, spec, "MinIsr", "MaxCrashes")
	mc(t, check, judge.OK)

	edit(t, module, `\/ Wait(r)`, `\/ Wait(r) \/ (Leo(r) > 9 /\ UNCHANGED vars)`)
	for _, name := range []string{"tla-safety", "tla-progress"} {
		write(t, "specs/"+name+".yaml", "name: "+name+"\nmodel: KafkaReplication.tla\nset: {MaxFences: 0, MaxPowerFailures: 0}\ngrid: [{MinIsr: 1}]")
	}
	mc(t, smallTable, judge.OK, "omission: no search takes these actions: Wait, Next")
	mc(t, smallTable+" --strict", judge.Inconclusive, "actions: Wait, Next")
}

func TestUntakenActionFailsTheWholeSuite(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	edit(t, module, "Init ==", "Wait(r) == ~running[r] /\\ UNCHANGED vars\nInit ==", `\/ Produce(r)`, `\/ Produce(r) \/ Wait(r)`)
	if err := os.Mkdir("own", 0o777); err != nil {
		t.Fatal(err)
	}
	add := func(name, rest string) {
		write(t, "own/"+name+".yaml", "name: "+name+"\nmodel: ../"+module+"\nset: {Replicas: '{b1, b2}', MaxRecords: 0, MaxFences: 0, MaxPowerFailures: 0, "+rest)
	}
	add("a", "MaxCrashes: 0}\ngrid: [{MinIsr: 1}]")
	add("b", "MaxCrashes: 0}")
	add("c", "MaxCrashes: 0}")
	mc(t, "check -q own --jobs 3", judge.Inconclusive, "no search takes these actions: Wait", `without: \[Wait\]`)
	for _, part := range []string{"own/a.yaml", "own/b.yaml", "own --shard 1/2", "own --shard 2/2", "own --set MaxRecords=1"} {
		mc(t, "check -q "+part, judge.OK)
	}
	add("b", "MaxCrashes: 0}\nwithout: [Wait]")
	mc(t, "check -q own", judge.OK)
	add("b", "MaxCrashes: 1}")
	mc(t, "check -q own --jobs 3", judge.OK)
}
