package cli

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// Without Fixed, Inv is violated after 3 steps, if Max allows them.
const counterModule = `---- MODULE Counter ----
EXTENDS Integers, TLC
CONSTANTS Fixed, Max, Divisor, Stuck, Kind
ASSUME Max >= 0
VARIABLES n, bad
Init == n = 0 /\ bad = FALSE
Step == n < Max /\ Assert(Kind # 3, "kind") /\ n' = n + 1 \div Divisor /\ bad' = (~Fixed /\ n >= 2)
Next == ~Stuck /\ (Step \/ UNCHANGED <<n, bad>>)
Spec == Init /\ [][Next]_<<n, bad>> /\ WF_<<n, bad>>(Next)
Inv == ~bad
TypeOK == Kind = 1
Small == n < 1
Done == <>(n = Max /\ ~bad)
====
`

const counterConfig = "SPECIFICATION Spec\nINVARIANTS TypeOK Inv\nCONSTANTS Fixed = TRUE Max = 5 Divisor = 1 Stuck = FALSE Kind = 1\n"

const noFix = "controls: {no-fix: {set: {Fixed: FALSE}}}\n"

func counterSpec(name, rest string) string { return "name: " + name + "\nmodel: Counter.tla\n" + rest }

func counterWorkspace(t *testing.T, rest string) {
	t.Helper()
	workspace(t, map[string]string{"Counter.tla": counterModule, "Counter.cfg": counterConfig, "c.yaml": counterSpec("c", rest)})
}

func TestControlResults(t *testing.T) {
	testtier.Long(t)
	const goal = "goal: {end: n = 5}\n"
	for _, c := range []struct {
		name, spec, flags string
		code              judge.Code
		result, text      string
	}{
		{"fails", noFix, "", judge.OK, "detected", "with Fixed=FALSE, Inv is violated after 3 steps"},
		{"small bounds", noFix + "set: {Max: 2}", "", judge.Unmet, "missed", "c: control no-fix passes, so the bounds are too small"},
		{"flag lowers a bound", noFix, "--set Max=2", judge.Unmet, "missed", "the bounds are too small"},
		{"flag sets the same constant", noFix, "--set Fixed=TRUE", judge.OK, "detected", "Inv is violated"},
		{"flag removes the action", noFix, "--without Step", judge.Unmet, "missed", "the bounds are too small"},
		{"flag selects properties", noFix, "--check TypeOK", judge.OK, "skipped", "not checked control no-fix: flags select the properties"},
		{"strict with selected properties", noFix, "--check TypeOK --strict", judge.Inconclusive, "inconclusive", "a strict check requires it"},
		{"goal beside an invariant", goal + "check: [Inv]\ncontrols: {short: {set: {Max: 2, Fixed: FALSE}}}", "", judge.Unmet, "missed", "failure of Inv"},
		{"depth first", noFix, "--search depth-first", judge.OK, "detected", "Inv is violated"},
		{"own check fails", noFix + "set: {Fixed: FALSE}", "", judge.Safety, "skipped", "Inv"},
		{"own check stops", noFix, "--max-depth 2", judge.Inconclusive, "skipped", "incomplete, stopped"},
		{"changes nothing", "controls: {same: {set: {Fixed: TRUE}}}", "", judge.Unmet, "missed", "changes no constant"},
		{"state limit", "limits: {states: 50}\ncontrols: {long: {set: {Max: 100000}}}", "", judge.Inconclusive, "inconclusive", "Raise the limit"},
		{"accepted depth limit", noFix + "limits: {depth: 2}\ncheck: [Inv]\nexpect: {Inv: holds-within-bounds}", "--no-deadlock", judge.Inconclusive, "inconclusive", "control no-fix is inconclusive"},
		{"evaluation error", "controls: {zero: {set: {Divisor: 0}}}", "", judge.Fault, "error", "control zero could not be checked"},
		{"deadlock", "controls: {stuck: {set: {Stuck: TRUE}}}", "", judge.Unmet, "missed", "control stuck passes"},
		{"named deadlock", "controls: {stuck: {set: {Stuck: TRUE}, violates: deadlock}}", "", judge.OK, "detected", "deadlock is violated"},
		{"assertion", "check: [Inv]\ncontrols: {a: {set: {Kind: 3}}}", "", judge.Assertion, "error", "add violates: assertion"},
		{"named assertion", "controls: {a: {set: {Kind: 3}, violates: assertion}}", "", judge.OK, "detected", "assertion failed"},
		{"assertion holds", "controls: {a: {set: {Fixed: FALSE}, violates: assertion}}", "", judge.Unmet, "missed", "failure of assertion"},
		{"error instead of assertion", "controls: {a: {set: {Divisor: 0}, violates: assertion}}", "", judge.Fault, "error", "could not be checked"},
		{"other invariant", "controls: {kind: {set: {Kind: 2}, violates: [Inv]}}", "", judge.Unmet, "missed", "failure of Inv"},
		{"other invariant fails first", "controls: {both: {set: {Kind: 2, Fixed: FALSE}, violates: [Inv]}}", "", judge.OK, "detected", "Inv is violated"},
		{"one of two named", "controls: {no-fix: {set: {Fixed: FALSE}, violates: [Inv, TypeOK]}}", "", judge.Unmet, "missed", "failure of TypeOK"},
		{"expected violation", noFix + "set: {Max: 2}\ncheck: [Small, Inv]\nexpect: {Small: violated}", "", judge.Unmet, "missed", "failure of Inv"},
		{"named expected violation", "check: [Small, Inv]\nexpect: {Small: violated}\ncontrols: {x: {set: {Max: 4}, violates: Small}}", "", judge.Usage, "error", "name a property that holds"},
		{"no property", noFix + "check: none", "", judge.Usage, "error", "checks no property that holds"},
		{"liveness", noFix + "check: [Done]", "", judge.OK, "detected", "Done is violated"},
		{"goal", goal + "check: none\ncontrols: {short: {set: {Max: 4}}}", "", judge.OK, "detected", "end is unreachable"},
		{"goal still reached", goal + "check: none\n" + noFix, "", judge.Unmet, "missed", "control no-fix passes"},
		{"second control", "controls: {a: {set: {Fixed: FALSE}}, b: {set: {Max: 4}}}", "", judge.Unmet, "missed", "control b passes"},
	} {
		t.Run(c.name, func(t *testing.T) {
			counterWorkspace(t, c.spec)
			text, _ := runLine(t, c.code, "check -q c.yaml "+c.flags)
			wantText(t, strings.Join(strings.Fields(text), " "), c.text)
			for range 2 { // The second run reads the cache.
				line, _ := runLine(t, c.code, "check -q --json --cache cache c.yaml "+c.flags)
				var got struct {
					Expected bool
					Controls []report.Control
				}
				if err := json.Unmarshal([]byte(line), &got); err != nil || len(got.Controls) == 0 {
					t.Fatalf("no controls in %s: %v", line, err)
				}
				if last := got.Controls[len(got.Controls)-1]; last.Result != c.result || got.Expected != (c.code == judge.OK) {
					t.Errorf("got %+v, want the result %s", got, c.result)
				}
			}
		})
	}
}

func TestInvalidControls(t *testing.T) {
	testtier.Long(t)
	for controls, want := range map[string]string{
		"[a]":                                      "give each control a name",
		"{a: {}}":                                  "control a changes nothing",
		"{a: {violates: Inv}}":                     "control a changes nothing",
		"{a: off}":                                 "must be a mapping",
		"{A b: {set: {Max: 1}}}":                   "not a valid name",
		"{a: {Fixed: FALSE}}":                      "put constants under set",
		"{a: {sett: {Fixed: FALSE}}}":              `unknown key "sett"`,
		"{a: {set: {Fixd: FALSE}}}":                "Fixd",
		`{a: {set: {Fixed: "{"}}}`:                 "control a:",
		"{a: {set: {Max: -1}}}":                    "control a:",
		"{a: {set: {Max: 1}, violates: []}}":       "is empty",
		"{a: {set: {Max: 1}, violates: Inb}}":      `cannot name the property "Inb"`,
		"{a: {set: {Max: 1}}, a: {set: {Max: 2}}}": "is repeated",
	} {
		counterWorkspace(t, "controls: "+controls)
		for _, command := range []string{"check c.yaml", "shard init --run run c.yaml"} {
			stdout, stderr := runLine(t, judge.Usage, command)
			if wantText(t, stderr, "c.yaml:3:", want); stdout != "" {
				t.Errorf("%s: a search ran: %s", controls, stdout)
			}
		}
	}
}

func TestControlsInReports(t *testing.T) {
	workspace(t, map[string]string{"s/Counter.tla": counterModule, "s/Counter.cfg": counterConfig,
		"s/good.yaml":  counterSpec("good", noFix),
		"s/small.yaml": counterSpec("small", "set: {Max: 2}\n"+noFix),
	})
	out, _ := runLine(t, judge.Unmet, "check -q s --report junit=j.xml --report sarif=s.json --report markdown=m.md --report github")
	wantText(t, out, "ok     good", "1 control as expected", "FAILS  small", "2 specs, 1 not as expected", "::error file=s/small.yaml,line=4,title=small/control/no-fix::")
	wantText(t, readText(t, "j.xml"), `tests="8" failures="1" errors="0"`, `<testcase name="control/no-fix" classname="good"`)
	wantText(t, readText(t, "s.json"), `"ruleId": "control"`, `"level": "error"`, "the bounds are too small")
	wantText(t, readText(t, "m.md"), "| FAIL | small | control/no-fix |")
}

func TestControlsInOtherCommands(t *testing.T) {
	counterWorkspace(t, noFix+"set: {Max: 2}")
	out, _ := runLine(t, judge.Unmet, "check -q c.yaml --dir saved")
	wantText(t, out, "control no-fix passes")
	runLine(t, judge.OK, "shard init --run run c.yaml")
	runLine(t, judge.OK, "shard next --run run")
	out, _ = runLine(t, judge.Unmet, "shard show --run run")
	wantText(t, out, "control no-fix passes")
	_, stderr := runLine(t, judge.OK, "simulate c.yaml --walks 5")
	wantText(t, stderr, "the controls of c were not checked")
}

func TestControlKeepsOutputFiles(t *testing.T) {
	counterWorkspace(t, noFix)
	module := strings.Replace(counterModule, "EXTENDS Integers", "EXTENDS Integers, Json", 1)
	module = strings.Replace(module, "ASSUME Max >= 0", `ASSUME JsonSerialize("out.json", <<Fixed>>)`, 1)
	if err := os.WriteFile("Counter.tla", []byte(module), 0o666); err != nil {
		t.Fatal(err)
	}
	runLine(t, judge.OK, "check c.yaml")
	wantText(t, readText(t, "out.json"), "true")
}

func TestCheckSkipsCopiesInShardedRun(t *testing.T) {
	broken := strings.Replace(counterConfig, "Fixed = TRUE", "Fixed = FALSE", 1)
	workspace(t, map[string]string{
		"s/Counter.tla": counterModule, "s/Counter.cfg": broken, "s/c.yaml": counterSpec("c", "set: {Fixed: TRUE}"),
		"own/run.json": "{}", "own/modules/Counter.tla": counterModule, "own/modules/Counter.cfg": broken,
	})
	runLine(t, judge.OK, "shard init --run s/run s/c.yaml")
	runLine(t, judge.OK, "check -q s")
	runLine(t, judge.Safety, "check -q s/run/modules")
	runLine(t, judge.Safety, "check -q own") // It only looks like a run.
}
