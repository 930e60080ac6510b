package compare_test

import (
	"encoding/json"
	"io"
	"os"
	"regexp"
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

func kafkaSuite() suite.Suite {
	return suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files}}
}

func execute(line string, out io.Writer) judge.Code {
	return cli.Main(kafkaSuite(), strings.Fields(strings.TrimPrefix(line, "mc ")), out, out)
}

// mc runs a command line, and checks its exit code and that its output matches the patterns.
func mc(t *testing.T, line string, want judge.Code, patterns ...string) string {
	t.Helper()
	var out strings.Builder
	if code := execute(line, &out); code != want {
		t.Fatalf("%s: exit code %d, want %d\n%s", line, code, want, &out)
	}
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(out.String()) {
			t.Errorf("%s: the output does not match %q\n%s", line, pattern, &out)
		}
	}
	return out.String()
}

// after returns the rest of the line that has a label.
func after(text, label string) string {
	_, rest, _ := strings.Cut(text, label)
	line, _, _ := strings.Cut(rest, "\n")
	return line
}

func TestCommandsOfTheTable(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for flags, code := range map[string]judge.Code{"": judge.Safety, " -o traces": judge.OK} {
		line := "compare -q --replicas 2 --power-failures 1" + flags
		text := mc(t, line, judge.OK, `^legacy and epoch fail with 1 power failure; elr holds \(exit 0\)\n`,
			`\nFaults:  1 power failure, 2 expired sessions, 1 lag timeout`, `1 power failure +FAILS.*FAILS.*holds\n`, `\* With power failures`)
		mc(t, after(text, "Show a failure: "), code, `loses power`)
		mc(t, after(mc(t, line+" -v", judge.OK), "Then replay it: ")+" --strict", judge.OK, `Epoch mode loses .* elr mode keeps it`)
	}
	mc(t, "replay traces/epoch-1-power-failure.json --as legacy --strict", judge.Unmet)

	var d document.Comparison
	if err := json.Unmarshal([]byte(mc(t, "compare -q --json --replicas 1", judge.OK)), &d); err != nil || len(d.Cells) != 12 || !d.Complete {
		t.Fatalf("got %+v, %v", d, err)
	}
	for _, c := range d.Cells {
		mc(t, c.Command, map[string]judge.Code{"violated": judge.Safety}[c.Guarantees[0].Verdict], c.Mode+" mode: ")
	}
}

// The files of a cell are those of mc check, and their title names the faults that the trace needs.
func TestReportsEqualThoseOfCheck(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct{ flags, file, title, fix string }{
		{"--mode legacy --records 1 --crashes 1", "legacy-1-crash",
			"In legacy mode, a committed record is lost after 2 broker session expirations (1 crash allowed, but not needed)", "epoch mode"},
		{"--mode epoch --replicas 2 --power-failures 1", "epoch-1-power-failure",
			"In epoch mode, a committed record is lost after 1 power failure and 2 broker session expirations", "elr mode"},
	} {
		files := map[string]string{}
		for command, code := range map[string]judge.Code{"compare": judge.OK, "check": judge.Safety} {
			t.Chdir(t.TempDir())
			mc(t, command+" -q -o out/ "+c.flags, code)
			for _, extension := range []string{".json", ".html"} {
				data, err := os.ReadFile("out/" + c.file + extension)
				if err != nil {
					t.Fatal(err)
				}
				files[command+extension] = string(data)
			}
		}
		if files["compare.json"] != files["check.json"] || files["compare.html"] != files["check.html"] {
			t.Errorf("%s: mc compare and mc check write different files", c.flags)
		}
		if page := files["compare.html"]; !strings.Contains(page, ">"+c.title+"</h1>") || !strings.Contains(page, c.fix) {
			t.Errorf("%s: the report lacks the title %q or %s", c.flags, c.title, c.fix)
		}
	}
}

func TestSingleReportNamesWorkingCommands(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	mc(t, "check --mode legacy --records 1 -o page.html", judge.Safety)
	page, err := os.ReadFile("page.html")
	commands := regexp.MustCompile(`mc (check [^<]*), then mc (replay [^<]*)`).FindSubmatch(page)
	if commands == nil {
		t.Fatalf("the report has no commands (%v)", err)
	}
	mc(t, string(commands[1]), judge.Safety)
	mc(t, string(commands[2]), judge.OK)
}

func TestLegacyLossAndItsFix(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	text := mc(t, "check --mode legacy --crashes 0 -o t.json", judge.Safety, `(?s)commits record.*truncates.*empty log`, `Fixed by KIP-101`)
	mc(t, after(text, "See the fix: ")+" --strict", judge.OK, `^Legacy mode loses .* epoch mode keeps it`)
	// A release or a version replaces the mode's truncation rule.
	mc(t, "replay t.json --as 3.9", judge.OK, `Legacy mode loses .* 3.9 keeps it`)
	mc(t, "replay t.json --as hw-truncation", judge.Unmet, `Legacy mode loses .* loses\sdata\stoo`)
}

func TestResultsAndErrors(t *testing.T) {
	testtier.Long(t)
	for _, c := range []struct {
		line    string
		code    judge.Code
		pattern string
	}{
		{"check --mode EPOCH --brokers 2", judge.OK, `min ISR 2, 2 records\nFaults:  1 crash, 2 expired`},
		{"compare epoch --brokers 2 -v", judge.OK, `Every row also allows 2 broker session`},
		{"compare legacy --replicas 2 --records 1 --crashes 0", judge.OK, `1 lag timeout,\s+and\s+some\s+counterexamples\s+use\s+2\s+planned\s+elections`},
		{"compare epoch --replicas 2 --records 1 --set lag_timeouts=0 --set planned_elections=1", judge.OK, `as named in each row, 1 planned election, 2 expired sessions\n`},
		{"compare epoch --replicas 3 --min-isr 3 --max-states 10", judge.Inconclusive, `\n  2 crashes \+ 1 power failure, 3 expired sessions `},
		{"compare --replicas 6", judge.Usage, `(?s)without power failures.*mc prove .*--any Replicas`},
		{"compare legacy --replicas 1 --strict", judge.Inconclusive, `still unsafe`},
		{"check elr --replicas 2 --power-failures 1", judge.OK, `2 records\nFaults:  1 power failure, 2 expired`},
		{"check --as legacy --replicas 2 --set planned_elections=0", judge.OK, `still unsafe`},
		{"check --mode legacy --replicas 2 --set planned_elections=2", judge.Safety, `(?s)Changed: planned_elections=2.*FAILS.*Committed offsets`},
		{"check --mode elr --replicas 2 --set power_failures=1", judge.OK, `log end offset \*`},
		{"check --release 3.9 --replicas 2 --power-failures 1", judge.Safety, `KIP-966`},
		{"check --mode elr --replicas 5 --max-states 100", judge.Inconclusive, `(?s)incomplete.*lower --replicas`},
		{"compare --max-states 100", judge.Inconclusive, `(?s)incomplete.*--max-states`},
		{"compare --replicas 5 --timeout 1ms", judge.Inconclusive, `incomplete`},
		{"check epoch --max-states 1", judge.Inconclusive, `^epoch mode: `},
		{"check --release epoch", judge.Usage, `epoch is a mode.*--mode epoch.*write kip-101`},
		{"check --set generation=legacy", judge.Usage, `legacy is a mode.*write hw-truncation`},
		{"matrix --columns 3.9,elr", judge.Usage, `elr is a mode.*write kip-966`},
		{"check", judge.Usage, `(?s)mc compare.*--mode legacy.*mc init`},
		{"check elr --set replicas=1", judge.OK, `^elr mode: `},
		{"check --trace t.json", judge.Usage, `--output`},
		{"check --mode new", judge.Usage, `legacy, epoch, elr`},
		{"check --mode elr --release 3.9", judge.Usage, `cannot use both`},
		{"check --replicas 2 --set replication.factor=3", judge.Usage, `cannot use both`},
		{"check --min-isr 4", judge.Usage, `must not exceed --replicas, which is 3`},
		{"check --records 0", judge.Usage, `from 1 to`},
		{"check kip-101-fixed --mode elr", judge.OK, `kip-101-fixed --mode elr: `},
		{"check kip-101-fixed --set brokers=3", judge.Usage, `did you mean "replicas"`},
		{"compare --release 9.x", judge.Usage, `--release 9.x`},
		{"check --mode legacy --mode elr --replicas 1", judge.Usage, `mc compare legacy elr`},
		{"check --mode elr --as ELR --replicas 1", judge.OK, `elr mode`},
		{"check --mode epoch --replicas 2 --power-failures 1 --set session_expirations=0", judge.OK, `the bounds hide a violation`},
		{"check --mode epoch --replicas 1 --crashes 7 --strict", judge.OK, `3 of 3 guarantees hold`}, // Renumbered epochs reach no bound.
		{"check --mode epoch --replicas 1 --crashes 7 --set state_reduction=off", judge.OK, `highest leader epoch`},
		{"check --mode epoch --replicas 1 --crashes 7 --set state_reduction=off --strict", judge.OK, `highest leader epoch`},
		{"check --mode epoch --replicas 1", judge.OK, `high watermarks\n\nNot checked: `},
		{"check --release 3.9 --release 4.1 --replicas 2 --power-failures 1", judge.Usage, `mc compare 3.9 4.1`},
		{"check kip-101-data-loss --release 3.9 --release 4.1", judge.Usage, `cannot use both 3.9 and 4.1`},
		{"check --release=3.9 --release 3.9 --replicas 1", judge.OK, `Kafka 3.9`},
		{"check --mode epoch --replicas 2 --max-depth 2", judge.Inconclusive, `Raise or remove --max-depth`},
		{"list modes", judge.OK, `epoch +followers truncate by leader epoch`},
	} {
		t.Run(c.line, func(t *testing.T) { mc(t, c.line, c.code, c.pattern) })
	}
}

func TestInit(t *testing.T) {
	testtier.Long(t)
	read := func(file string) string {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return strings.ReplaceAll(string(data), "\r\n", "\n")
	}
	const spec, workflow = "specs/replication.yaml", ".github/workflows/mc.yml"
	t.Chdir(t.TempDir())
	check := after(mc(t, "init --replicas 2 --power-failures 1", judge.OK), "Run the check: ")
	mc(t, check+" --strict", judge.OK, `control without-elr: the check fails as required`)

	for file, text := range map[string]string{spec: strings.Replace(read(spec), "mode: elr", "mode: epoch", 1), workflow: "edited"} {
		if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	mc(t, "init", judge.Usage, `already exists`)
	mc(t, check, judge.Safety)
	if err := os.Remove(spec); err != nil {
		t.Fatal(err)
	}
	if mc(t, "init", judge.OK, `Kept `); read(workflow) != "edited" {
		t.Error("mc init replaced the workflow")
	}
}

func TestStarterOfASafeScenarioPasses(t *testing.T) {
	testtier.Long(t)
	for flags, setup := range map[string]string{
		"--mode epoch":  `epoch mode: 3 of 3 guarantees hold`,
		"--mode elr":    `elr mode: 3 of 3 guarantees hold`,
		"--release 3.9": `Kafka 3.9`,
	} {
		t.Run(flags, func(t *testing.T) {
			t.Chdir(t.TempDir())
			mc(t, "init --replicas 2 "+flags, judge.OK)
			mc(t, "check specs", judge.OK, setup, `the check fails as required`)
		})
	}
}

func TestStarterUnderAnotherMode(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	mc(t, "init --release=3.9 --release=4.1", judge.Usage, `cannot use both`)
	mc(t, "init 3.9", judge.Usage, `mc init --release 3.9`)
	mc(t, "init --mode legacy --mode elr", judge.Usage, `cannot use both`)
	mc(t, "init --replicas 2 --power-failures 1", judge.OK)
	mc(t, "check specs --mode epoch", judge.Safety, `^replication in epoch mode: `)
	mc(t, "check specs --mode legacy", judge.Safety, `^replication in legacy mode: `)
	mc(t, "check specs --mode new", judge.Usage, `no such mode`)
	mc(t, "check specs --mode elr --release 3.9", judge.Usage, `cannot use both`)
}

func TestStarterWithThreeReplicas(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	mc(t, "init safe --mode elr --min-isr 3 --crashes 0", judge.OK)
	mc(t, "check safe/specs", judge.OK, `control legacy-truncation: the check fails as required`)
	mc(t, "init buggy --release 4.1 --min-isr 3 --crashes 0", judge.OK)
	mc(t, "check buggy/specs", judge.Safety, `planned_elections=2`)
	mc(t, "init unsafe --mode legacy --crashes 0", judge.OK)
	mc(t, "check unsafe/specs", judge.Safety)
}

// The mark and the explanation must name the step in which the changed rule acts.
func TestCauseOfAChangedRule(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for _, c := range []struct{ change, property, step, why string }{
		{"isr_join_needs_epoch_start=off --records 1", "committed-on-leader", `fetches from offset 0; b3 asks to add`, `b3 decides to add b2 to the ISR, because b2's LEO \(0\).*KAFKA-7128`},
		{"skip_divergence_check=on", "committed-on-leader", `fetches from offset 1; b2 commits`, `b3 keeps r2 at offset 0, where b2 has r1`},
		{"ignore_hw_on_divergence=off", "log-matching-below-hw", `receives the report of the divergence`, `b1's high watermark advances to 1. But b1 keeps r1`},
		{"unclean_restart_leaves_isr=off --records 1 --power-failures 1", "committed-on-leader", `b3 restarts`, `keeps b3 in the ELR.*b3 lost r1.*unclean_restart_leaves_isr=on`},
		{"shrink_isr_before_confirmation=on --records 1", "committed-on-leader", `b2 asks to remove`, `has only asked to remove b3`},
	} {
		mc(t, "check -q -o trace.json --mode elr --crashes 0 --check "+c.property+" --set "+c.change, judge.Safety,
			c.step+`.*(\n {5}.*)*<- cause`, `(?s)Cause \(step .*`+strings.ReplaceAll(c.why, " ", `\s`))
		if n := strings.Count(mc(t, "show trace.json", judge.OK), "was committed in step"); n != 1 {
			t.Errorf("%s: the output describes %d committed records, want 1", c.change, n)
		}
	}
}
