package compare_test

import (
	"encoding/json"
	"maps"
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/check/specfile"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/traces"
)

// writeKafkaSpec writes s.yaml with the given keys after its name and model.
func writeKafkaSpec(t *testing.T, keys string) {
	t.Helper()
	if err := os.WriteFile("s.yaml", []byte("name: s\nmodel: kafka\n"+keys+"\n"), 0o666); err != nil {
		t.Fatal(err)
	}
}

func savedTrace(t *testing.T, file string) *traces.File {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	f, err := traces.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// causeAndFix returns those two paragraphs of a result, without their line breaks.
func causeAndFix(result string) string {
	match := regexp.MustCompile(`(?s)\n(Cause .*?)\n(\n|warning:|Not checked:|Remaining violation|See the fix|Compare:|Full trace|$)`).FindStringSubmatch(result)
	if match == nil {
		return ""
	}
	return strings.Join(strings.Fields(match[1]), " ")
}

func TestFailingCellsKeepModeCauseAndFix(t *testing.T) {
	testtier.Long(t)
	for name, flags := range map[string]string{"small": " --replicas 2 --records 1", "default": ""} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			var d document.Comparison
			if err := json.Unmarshal([]byte(mc(t, "compare -q --json"+flags, judge.OK)), &d); err != nil {
				t.Fatal(err)
			}
			type failure struct{ command, mode string }
			var failures []failure
			for _, c := range d.Cells {
				for _, g := range c.Guarantees {
					if g.Verdict == "violated" {
						failures = append(failures, failure{c.Command + " --check " + g.Property, c.Mode})
					}
				}
			}
			if len(failures) == 0 {
				t.Error("the table has no counterexample")
			}
			if name == "default" {
				failures = testtier.Sample(failures, 4)
			}
			for _, f := range failures {
				checkExport(t, f.command, f.mode)
			}
		})
	}
}

var (
	verdictOnFix = regexp.MustCompile(`(With the fix, no run|Another trace violates|The check still fails|A theorem about|mc tested the fix) [^.]*\.`)
	// A script has no search that mc could repeat with the fix.
	verdictOfScript = regexp.MustCompile(`A theorem about|mc tested the fix only with this trace's faults|Another trace with the same faults`)
)

// withoutVerdict removes the words that depend on the repeated check from a cause and a fix.
func withoutVerdict(text string) string {
	text, _, _ = strings.Cut(text, " Remaining violation:")
	return verdictOnFix.ReplaceAllString(strings.Replace(text, "Only this trace is fixed by", "Fixed by", 1), "")
}

// checkExport compares a failing check with its saved trace and with the script of that trace.
func checkExport(t *testing.T, command, mode string) {
	t.Helper()
	want := causeAndFix(mc(t, command+" -q -o t.json", judge.Safety, `\nCause `))
	mc(t, "show t.json --format script -o s.yaml", judge.OK)
	if got := causeAndFix(mc(t, "replay t.json", judge.OK, mode+" mode")); got != want {
		t.Errorf("the replay of %s:\n got %s\nwant %s", command, got, want)
	}
	got := causeAndFix(mc(t, "check -q s.yaml -o s.json", judge.OK, mode+" mode"))
	if withoutVerdict(got) != withoutVerdict(want) || !verdictOfScript.MatchString(got) {
		t.Errorf("the script of %s:\n got %s\nwant %s", command, got, want)
	}
	spec, err := specfile.Read("s.yaml")
	if err != nil || spec.Mode != mode || len(spec.Set) > 4 {
		t.Errorf("%s: got the script %+v, %v", command, spec, err)
	}
	found, played := savedTrace(t, "t.json"), savedTrace(t, "s.json")
	if found.Spec.Mode != mode || played.Spec.Mode != mode || !maps.Equal(found.Constants, played.Constants) {
		t.Errorf("%s: the check has %q %v, and the script has %q %v", command, found.Spec.Mode, found.Constants, played.Spec.Mode, played.Constants)
	}
	if err := os.Remove("s.yaml"); err != nil {
		t.Fatal(err)
	}
}

func TestModeKeyMeansTheFlag(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const flags = " --replicas 2 --records 1 --power-failures 1"
	writeKafkaSpec(t, "mode: Epoch\nset: {replication.factor: 2, records: 1, power_failures: 1}")
	for override, selector := range map[string]string{"": "--mode epoch", "--mode legacy": "--mode legacy", "--release 3.6": "--release 3.6"} {
		mc(t, "check -q s.yaml -o key.json "+override, judge.Safety)
		mc(t, "check -q -o flag.json "+selector+flags, judge.Safety)
		key, flag := savedTrace(t, "key.json"), savedTrace(t, "flag.json")
		if key.Spec.Mode != flag.Spec.Mode || !maps.Equal(key.Constants, flag.Constants) {
			t.Errorf("%s: the key gives %q %v, and the flag gives %q %v", selector, key.Spec.Mode, key.Constants, flag.Spec.Mode, flag.Constants)
		}
	}
	mc(t, "check -q s.yaml --mode elr", judge.OK, `^s in elr mode: `)
	for _, selector := range []string{"--release kip-966", "--set generation=kip-966"} { // The modes use this version too.
		if out := mc(t, "check -q s.yaml --max-states 10 "+selector, judge.Inconclusive); strings.Contains(out, "epoch mode") {
			t.Errorf("%s does not replace the mode:\n%s", selector, out)
		}
	}

	// The constants of this trace are those of no mode, so only the key can name it.
	mc(t, "check -q s.yaml -o t.json --set hw_waits_for_caught_up=on", judge.Safety)
	mc(t, "show t.json --format script", judge.OK, `mode: epoch\nset:\n  hw_waits_for_caught_up: "on"\n  power_failures`)
	mc(t, "replay t.json --as elr", judge.OK, `elr\s+mode\s+\(changed\)\s+keeps`)
}

func TestWrongModeKey(t *testing.T) {
	t.Chdir(t.TempDir())
	for keys, want := range map[string]string{
		"mode: legasy":                          `s.yaml:3.*no mode "legasy".*legacy, epoch, elr`,
		"mode: elr\nrelease: 3.9":               `both a mode and a version`,
		"mode: elr\nset: {generation: kip-101}": `both a mode and a version`,
	} {
		writeKafkaSpec(t, keys)
		var out strings.Builder
		if code := execute("check s.yaml", &out); code == judge.OK || !regexp.MustCompile(want).MatchString(out.String()) {
			t.Errorf("%q: got exit code %d and %s, want %s", keys, code, &out, want)
		}
	}
}

func TestSimulationNamesItsFix(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for _, output := range []string{"", " -o t.json", " -o t.svg", " --"} {
		text := mc(t, "simulate --mode legacy --walk 2738"+output, judge.Safety, `Fixed by KIP-101`)
		replay := after(text, "See the fix: ")
		if save, rest, mustSave := strings.Cut(replay, "; "); mustSave {
			mc(t, save, judge.Safety)
			replay = rest
		}
		mc(t, replay, judge.OK, `under epoch mode: b3 keeps r1`)
	}
}
