package diagnose_test

// This file compares each verdict on a fix with the check of the fixed model, and runs the commands that a result prints.

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/test/testtier"
	"mc/model"
	"mc/traces"
	"mc/traces/explanation"
)

const (
	lostPredicate = "--never='b in isr and not (log(b) contains committed)'"
	unclean       = "--replicas=2 --min-isr=1 --crashes=0 --records=1 --set=unclean.leader.election.enable=true"
)

var shellWord = regexp.MustCompile(`(?:'[^']*'|\S)+`)

func arguments(line string) (args []string) {
	for _, word := range shellWord.FindAllString(line, -1) {
		args = append(args, strings.ReplaceAll(word, "'", ""))
	}
	return args
}

func fixOf(t *testing.T, line string) explanation.FixJSON {
	t.Helper()
	var result explanation.TraceJSON
	if err := json.Unmarshal([]byte(output(arguments("check -q --json --workers=1 "+line)...)), &result); err != nil || result.Fix == nil {
		t.Fatalf("check %s names no fix: %v", line, err)
	}
	return *result.Fix
}

// commandAfter returns the arguments of the command that follows a label, or nil.
func commandAfter(text, label string) []string {
	for line := range strings.Lines(text) {
		if command, found := strings.CutPrefix(line, label+": "); found {
			return arguments(command)[1:]
		}
	}
	return nil
}

func TestVerdictOnTheFix(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	texts := map[traces.FixVerdict]string{traces.FixPasses: "no run within these bounds", traces.FixProved: "A theorem about mc's TLA+ module",
		traces.FixFails: "nly this trace", traces.FixUndecided: "mc tested the fix only"}
	for line, want := range map[string]traces.FixVerdict{
		"--mode=legacy --crashes=0 --records=1":                    traces.FixPasses,
		"--mode=legacy":                                            traces.FixProved,
		"--mode=epoch --power-failures=1":                          traces.FixProved,
		"--mode=legacy --power-failures=1 --records=1":             traces.FixFails,
		"--mode=elr --min-isr=1 --power-failures=1":                traces.FixUndecided,
		"--mode=legacy " + lostPredicate:                           traces.FixPasses,
		"--mode=legacy --power-failures=1 " + lostPredicate:        traces.FixFails,
		"--release=2.4 --records=1 --power-failures=1":             traces.FixFails,
		"--release=3.9 --records=1 --power-failures=1":             traces.FixFails,
		"--mode=epoch --records=1 --power-failures=2 --replicas=2": traces.FixFails,
		"--release=4.3 " + unclean:                                 traces.FixFails, // Only the retry with a recovered session fails.
		"--mode=elr " + unclean:                                    traces.FixPasses,
		"isr-shrink-unconfirmed":                                   traces.FixFails,
	} {
		t.Run(line, func(t *testing.T) {
			fix := fixOf(t, line)
			if fix.Check != want {
				t.Fatalf("the verdict is %q, want %q: %s", fix.Check, want, fix.Text)
			}
			for verdict, text := range texts {
				if strings.Contains(fix.Text, text) != (verdict == want) {
					t.Errorf("the text for %s is wrong about %q: %s", want, text, fix.Text)
				}
			}
			if (fix.Command != "") != (want == traces.FixFails) {
				t.Fatalf("the command for %s is %q", want, fix.Command)
			}
			if want != traces.FixFails {
				return
			}
			command := commandAfter(output(arguments("check -q --workers=1 "+line)...), "Remaining violation")
			if diff := cmp.Diff(arguments(fix.Command)[1:], command); diff != "" {
				t.Fatalf("the commands differ (-JSON +text):\n%s", diff)
			}
			if rest := check(t, command[1:]...); rest.Trace.Property.Name == "" || rest.Trace.Closed.Rules == fix.Change {
				t.Errorf("%s shows no other violation: %+v", fix.Command, rest)
			}
		})
	}
}

// The option --set overrides --mode, so a mode is no fix for a setting that turns one mode into another.
func TestFixOfAnOverriddenModeNamesTheConstant(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	for line, want := range map[string]string{
		"--mode=elr --replicas=2 --power-failures=1 --set=elr=off": "elr=on recovery=last-leader",
		"--mode=epoch --set=truncation=fenced-high-watermark":      "truncation=on-fetch",
	} {
		if fix := fixOf(t, "--records=1 "+line); fix.Change != want || fix.Check != traces.FixPasses {
			t.Errorf("check %s names %+v, want %s", line, fix, want)
		}
	}
}

// A search within the bounds of this script would visit millions of states.
func TestScriptShowsItsRemainingViolationByAReplay(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	t.Chdir(t.TempDir())
	save, show, _ := strings.Cut(fixOf(t, "kafka-9539-broken").Command, "; ")
	if show == "" {
		t.Fatalf("the command is %q", save)
	}
	output(arguments(save)[1:]...)
	if text := output(arguments(show)[1:]...); !strings.Contains(text, "stop_replica_without_epoch=off") || !strings.Contains(text, "committed-on-leader") {
		t.Errorf("%s shows no violation of the fixed model:\n%s", show, text)
	}
}

// A search of the coarse model decides the fix of a predicate. The ordinary search is the reference.
func TestFixOfAPredicateAgreesWithTheOrdinarySearch(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	const predicate = " --records=1 --never='true_leader != none and not (log(true_leader) contains committed)'"
	verdicts := map[traces.FixVerdict]model.Verdict{traces.FixPasses: model.Holds, traces.FixFails: model.Violated}
	for _, question := range [][2]string{{"legacy", "--crashes=1"}, {"legacy", "--power-failures=1"}, {"epoch", "--power-failures=1"}} {
		fix := fixOf(t, "--mode="+question[0]+" "+question[1]+predicate)
		got := check(t, arguments("--search=breadth-first --mode="+fix.Change+" "+question[1]+predicate)...).Properties[0].Verdict
		if got != verdicts[fix.Check] {
			t.Errorf("%v: the verdict on %s is %s, but its check says %s", question, fix.Change, fix.Check, got)
		}
	}
}

func TestCacheKeepsTheVerdictOnTheFix(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", t.TempDir())
	for _, spec := range []string{"isr-shrink-unconfirmed", "kafka-851-broken"} {
		first := fixOf(t, spec)
		if diff := cmp.Diff(first, fixOf(t, spec)); diff != "" || first.Command == "" {
			t.Errorf("%s: got %+v, and then (-first +cached):\n%s", spec, first, diff)
		}
	}
}

func TestSettingHasKafkasNameAndAnAlternative(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	for line, want := range map[string]string{
		"--mode=elr --records=1 --min-isr=1 --power-failures=1":                "flush.messages=1",
		"--mode=elr --records=1 --set=unclean.leader.election.enable=true":     "unclean.leader.election.enable=false",
		"--mode=elr --records=1 --min-isr=1 --power-failures=1 --replicas=1":   "flush.messages=1",
		"--mode=epoch --records=1 --min-isr=1 --power-failures=1 --replicas=2": "flush.messages=1",
	} {
		text := output(arguments("check -q " + line)...)
		if !strings.Contains(text, "Fixed by "+want+" (") || strings.Contains(text, "logs cannot diverge") {
			t.Errorf("check %s does not name %s, or qualifies a pass:\n%s", line, want, text)
		}
		isOldValue := func(arg string) bool { return strings.HasPrefix(arg, "--set=") }
		if rest := check(t, append(slices.DeleteFunc(arguments(line), isOldValue), "--set="+want)...); rest.Trace.Property.Name != "" {
			t.Errorf("check %s fails with %s", line, want)
		}
		mode := ""
		if strings.Contains(line, "--mode=epoch") {
			mode = " and elr mode"
		}
		stronger := commandAfter(text, "Another fix is min ISR 2"+mode)
		if canRaise := strings.Contains(line, "--min-isr=1") && !strings.Contains(line, "--replicas=1"); canRaise != (stronger != nil) {
			t.Errorf("check %s suggests %q", line, stronger)
		} else if canRaise && !regexp.MustCompile(`\(exit 0\)\nChecked: .*min ISR 2`).MatchString(output(append(stronger, "-q")...)) {
			t.Errorf("%q does not pass with min ISR 2", stronger)
		}
	}
}

func TestReplayListsSeveralConstantsOnce(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	file := filepath.Join(t.TempDir(), "trace.json")
	fix := commandAfter(output("check", "-q", "--release=3.9", "--records=1", "--power-failures=1", "-o", file), "Compare")
	for _, c := range []struct {
		args          []string
		side, setting string
	}{
		{fix, "Kafka 3.9 with KIP-966", "elr=on"},
		{[]string{"replay", file, "--set=elr=on", "--set=fsync_each_write=on"}, "the changed model", "elr=on"},
		{[]string{"replay", file, "--set=checkpoints=1", "--set=lag_timeouts=2"}, "the changed model", "lag_timeouts=2"},
	} {
		text, _, _ := strings.Cut(output(c.args...), "Save that counterexample")
		listings := strings.Count(text, c.setting)
		if !strings.HasPrefix(text, "Kafka 3.9 loses") || !strings.Contains(text, c.side) || listings != 1 {
			t.Errorf("%q does not name %q, or lists the change %d times:\n%s", c.args, c.side, listings, text)
		}
	}
}

func TestChangedCheckIsNotNamedAfterItsRelease(t *testing.T) {
	testtier.Long(t)
	file := filepath.Join(t.TempDir(), "trace.json")
	output("check", "-q", "--release=4.1", "--records=1", "--min-isr=1", "--set=unclean_elections=1", "-o", file)
	if text := output("replay", file, "--set=unclean_elections=0", "--set=lag_timeouts=3"); !strings.HasPrefix(text, "The recorded model loses") {
		t.Errorf("the replay begins otherwise:\n%s", text)
	}
}

// A higher min ISR does not replace the setting in a release that lacks the ELR.
func TestReleaseGetsNoAdviceOnMinIsr(t *testing.T) {
	testtier.Long(t)
	text := output("check", "-q", "--release=2.7", "--replicas=2", "--min-isr=1", "--power-failures=1", "--records=1")
	text, _, _ = strings.Cut(text, "For this release's bugs") // That line describes another check.
	if !strings.Contains(text, "flush.messages=1") || strings.Contains(text, "min ISR 2") {
		t.Errorf("got %s", text)
	}
}

func TestSavedTraceKeepsTheRemainingViolation(t *testing.T) {
	testtier.Long(t)
	file := filepath.Join(t.TempDir(), "trace.json")
	want := commandAfter(output("check", "-q", "--mode=legacy", "--power-failures=1", "--records=1", "-o", file), "Remaining violation")
	for _, view := range []string{"replay", "replay -v", "show", "show --format=markdown"} {
		text := output(append(strings.Fields(view), file)...)
		if got := commandAfter(text, "Remaining violation"); want == nil || !slices.Equal(got, want) || strings.Count(text, "Remaining violation") != 1 {
			t.Errorf("mc %s does not have the command %q once:\n%s", view, want, text)
		}
	}
}

func TestPredicateGetsNoAdviceOnMinIsr(t *testing.T) {
	testtier.Long(t)
	text := output("check", "-q", "--mode=elr", "--min-isr=1", "--power-failures=1", "--records=1", "--never=leo(b)' < leo(b) and not up(b)'")
	if text = strings.Join(strings.Fields(text), " "); !strings.Contains(text, "violates your invariant.") || strings.Contains(text, "min ISR 2") {
		t.Errorf("got %s", text)
	}
}

func TestReportsHaveTheRemainingViolation(t *testing.T) {
	testtier.Long(t)
	for _, format := range []string{"junit", "markdown"} {
		file := filepath.Join(t.TempDir(), "report")
		output("check", "-q", "--mode=legacy", "--power-failures=1", "--records=1", "--report", format+"="+file)
		if text, err := os.ReadFile(file); err != nil || !strings.Contains(string(text), " check --mode epoch --records 1 --power-failures 1") {
			t.Errorf("the %s report lacks the command (error: %v):\n%s", format, err, text)
		}
	}
}
