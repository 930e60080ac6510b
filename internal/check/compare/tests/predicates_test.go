package compare_test

import (
	"encoding/json"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/cli"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

const smallTable = "mc compare -q --replicas 2 --records 1 "

// executeQuoted runs a command line with the words that a shell reads from it.
func executeQuoted(t *testing.T, line string) (string, judge.Code) {
	t.Helper()
	words, err := exec.Command("sh", "-c", `printf '%s\n' `+line).Output()
	if err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	var out strings.Builder
	code := cli.Main(kafkaSuite(), strings.Split(strings.TrimSuffix(string(words), "\n"), "\n")[1:], &out, &out)
	return out.String(), code
}

// mcQuoted checks the exit code of a command line, and that its output has each part exactly once.
func mcQuoted(t *testing.T, line string, want judge.Code, parts ...string) string {
	t.Helper()
	text, code := executeQuoted(t, line)
	if code != want {
		t.Fatalf("%s: exit code %d, want %d\n%s", line, code, want, text)
	}
	for _, part := range parts {
		if n := strings.Count(strings.Join(strings.Fields(text), " "), part); n != 1 {
			t.Errorf("%s: the output has %q %d times, want once\n%s", line, part, n, text)
		}
	}
	return text
}

func decodeResult[T any](t *testing.T, line string) (result T) {
	t.Helper()
	text, _ := executeQuoted(t, line+" --json")
	if err := json.Unmarshal([]byte(text), &result); err != nil {
		t.Fatalf("%s: %v\n%s", line, err, text)
	}
	return result
}

// The predicates share a cache, which must keep their results apart.
func TestPredicateCellsEqualTheirChecks(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", t.TempDir())
	spelling := map[string]string{"holds": "holds", "violated": "FAILS", "vacuous": "vacuous"}
	isOtherWord := func(word string) bool { return word != "holds" && word != "FAILS" && word != "vacuous" }
	for _, predicate := range []string{
		"known_leo(b) > leo(b)",
		"leo(b)' < leo(b)",
		"once leo(b) = 1 later leo(b) = 0",
		"true_leader = b2 and not (log(b2) contains committed)",
		"flushed(b) > 0",
		"true_leader != none and not (log(true_leader) contains acked)",
	} {
		line := smallTable + `epoch elr --never "` + predicate + `"`
		var want []string
		for _, c := range decodeResult[document.Comparison](t, line).Cells {
			check := decodeResult[struct{ Properties []struct{ Verdict string } }](t, c.Command+" -q --symmetry off")
			if len(c.Guarantees) != 1 || c.Guarantees[0].Verdict != check.Properties[0].Verdict || c.Proof != "" {
				t.Errorf("%s: the check has %+v, but the cell is %+v", c.Command, check, c)
			}
			want = append(want, spelling[check.Properties[0].Verdict])
		}
		grid := strings.Split(mcQuoted(t, line, judge.OK), "\n\n")[2]
		if diff := cmp.Diff(want, slices.DeleteFunc(strings.Fields(grid), isOtherWord)); diff != "" {
			t.Errorf("%s (-checks +table):\n%s", line, diff)
		}
	}
}

func TestPredicateThatNeedsAPowerFailure(t *testing.T) {
	testtier.Long(t)
	mcQuoted(t, smallTable+"elr --never 'known_leo(b) > leo(b)'", judge.OK, "no crash holds 1 crash holds 1 power failure FAILS")
}

func TestPredicateCommands(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for flags, code := range map[string]judge.Code{" -v": judge.Safety, " -v -o traces": judge.OK} {
		line := smallTable + `--power-failures 1 --never 'hw(b) > 5' --never "shrinks: leo(b)' < leo(b)"` + flags
		text := mcQuoted(t, line, judge.OK, "never hw(b) > 5 1 power failure holds", "shrinks: never leo(b)' < leo(b) 1 power failure FAILS")
		if shown := mcQuoted(t, after(text, "Show a failure: "), code); !strings.Contains(shown, "shrinks") {
			t.Errorf("the failure does not name the predicate:\n%s", shown)
		}
		mcQuoted(t, after(text, "Then replay it: "), judge.Unmet) // A power failure shrinks a log in every mode.
	}
}

func TestPredicateGetsNoTheoremOrSmallerSearch(t *testing.T) {
	testtier.Long(t)
	mcQuoted(t, "mc compare -q elr --replicas 4 --crashes 0 --never 'leo(b) = 2'", judge.OK, "2 records Faults:", "no crash FAILS")
	mcQuoted(t, "mc compare -q elr --replicas 4 --crashes 0 --max-states 50 --never 'leo(b) = 3'", judge.Inconclusive, "A search stopped early")
}

func TestPredicateErrors(t *testing.T) {
	text := mcQuoted(t, smallTable+"elr 3.9 --never 'leo(b) = 1'", judge.Usage, "--never compares only modes")
	mcQuoted(t, after(text, "for a release, run "), judge.Safety)
	mcQuoted(t, "mc compare KafkaReplication --never FALSE", judge.Usage, "write a TLA+ expression")
	mcQuoted(t, "mc compare --never 'loe(b) = 1'", judge.Usage, "--never")
	mcQuoted(t, "mc compare --never ''", judge.Usage, "--never")
}

func TestPredicateWithUnmetNeed(t *testing.T) {
	testtier.Long(t)
	line := smallTable + "--crashes 0 --never 'size(removing) > 0'"
	mcQuoted(t, line, judge.Inconclusive, "no crash vacuous [1] vacuous [1] vacuous [1]", "without reassignments", "add --set NAME=VALUE")
	mcQuoted(t, line+" --set reassignments=1 --set reassignment=process", judge.OK, "no crash FAILS FAILS FAILS")
	mcQuoted(t, line+" --strict", judge.Inconclusive)
	mcQuoted(t, line+" elr --json", judge.Inconclusive, `"verdict":"vacuous"`, `"lacks":["reassignments`)
	mcQuoted(t, smallTable+"--crashes 0 --never 'hw(b) > checkpoint(b)'", judge.OK, "no crash FAILS FAILS FAILS")
}

func TestPredicateThatARoutineEventBreaks(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	line := smallTable + "--crashes 0 --strict --never 'once b in fenced later not (b in fenced)'"
	text := mcQuoted(t, line, judge.OK, "no crash FAILS FAILS FAILS")
	mcQuoted(t, after(text, "Show a failure: "), judge.Safety, "mc found this failure with session_recoveries=1")
}

// Random walks miss this counterexample.
func TestPredicateGetsTheSearchWithASessionRecovery(t *testing.T) {
	testtier.Long(t)
	const differ = "any x: any y: any o in 0..records: o < hw(x) and o < hw(y) and log(x, o) != log(y, o)"
	mcQuoted(t, "mc compare -q -v legacy --crashes 0 --never '"+differ+"'", judge.OK, "FAILS", "session_recoveries=1")
}

func TestThirdGuaranteeAsAPredicate(t *testing.T) {
	testtier.Long(t)
	const differ = "any x: any y: any o in 0..records: o < hw(x) and o < hw(y) and log(x, o) != log(y, o)"
	line := "mc compare -q " + testtier.Pick("--replicas 2 --min-isr 1 --crashes 0 --power-failures 1", "")
	builtin := decodeResult[document.Comparison](t, line).Cells
	seen := map[string]bool{}
	for i, c := range decodeResult[document.Comparison](t, line+" --never '"+differ+"'").Cells {
		got, want := c.Guarantees[0].Verdict, builtin[i].Guarantees[2].Verdict
		if seen[got] = true; got != want {
			t.Errorf("%s: the predicate is %s, but the guarantee is %s", c.Command, got, want)
		}
	}
	if !seen["violated"] {
		t.Error("no cell violates the predicate")
	}
}
