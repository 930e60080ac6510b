package main

import (
	"html"
	"os"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// writeViewFiles makes a new working directory with viewFiles and some others.
func writeViewFiles(t *testing.T, others map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for _, files := range []map[string]string{viewFiles, others} {
		for name, text := range files {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// reportsOf returns the terminal's output and each CI report of a check.
func reportsOf(t *testing.T, command string) map[string]string {
	t.Helper()
	out := viewOutput(t, command+" -q --no-cache --report github --report markdown=markdown --report junit=junit --report sarif=sarif")
	terminal, annotations, _ := strings.Cut(out, "\n::")
	views := map[string]string{"terminal": terminal, "github": strings.ReplaceAll(annotations, "%0A", "\n")}
	for _, name := range []string{"markdown", "junit", "sarif"} {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		views[name] = html.UnescapeString(string(text))
	}
	return views
}

func TestReportsHaveWhatTheTerminalSays(t *testing.T) {
	testtier.Long(t)
	const script = "name: script\nmodel: kafka\nmode: epoch\nsteps:\n- produce: {values: a}\n"
	const loss = script + "- settle\n- expire b1 b2\n- power-failure b3\n- expire b3\n- reconnect b1 b2\n- restart b3\n- settle\n"
	writeViewFiles(t, map[string]string{
		"loss.yaml":    loss,
		"late.yaml":    loss + "- produce b1 values=b\n",
		"refused.yaml": script + "- produce b2 values=b\n",
		"invalid.yaml": "title: invalid\n",
		"step.yaml":    script + "  expect: {leo: {b1: 2}}\n",
		"Error.tla":    "---- MODULE Error ----\nEXTENDS Loop\nDefined == 6 \\div (2 - x) > 0\n====\n",
		"Error.cfg":    "SPECIFICATION Spec CONSTANT N = 3 INVARIANT Defined",
	})
	const reports = "markdown junit sarif github"
	for _, c := range []struct{ specs, views, want string }{
		{"loss.yaml", "terminal " + reports, "Fixed by KIP-966"},
		{"loss.yaml grid.yaml", reports, "Committed offsets are never lost"},
		{"loss.yaml grid.yaml", reports, "Cause (step"},
		{"loss.yaml --check none", "junit", `tests="1" failures="0" errors="0"`},
		{"loss.yaml", "junit", "<failure"},
		{"loss.yaml grid.yaml", "terminal " + reports, "not checked here: Ends"},
		{"Loop.tla --check Small", "terminal markdown", "Not checked: Ends"},
		{"Loop.tla --check Small", "junit sarif github", "not checked here: Ends"},
		{"--mode epoch --records 1 --replicas 2", "terminal " + reports, "With one record, logs cannot diverge"},
		{"late.yaml", reports, "Fixed by KIP-966"},
		{"step.yaml", "terminal " + reports, "b1 appends record"},
		{"Loop.tla --no-deadlock", "terminal " + reports, "cycle ends"},
		{"invalid.yaml", "markdown", "1 spec,"},
		{"Error.tla", "markdown", "```\n"},
	} {
		views := reportsOf(t, "check "+c.specs)
		for name := range strings.FieldsSeq(c.views) {
			if !strings.Contains(views[name], c.want) {
				t.Errorf("%s: the view %s lacks %q:\n%s", c.specs, name, c.want, views[name])
			}
		}
	}

	if cause := factsOf(t, "check --json late.yaml").Cause; cause == nil || !strings.Contains(cause.Text, "The controller elects b3") {
		t.Errorf("the loss before a refused command has the cause %+v", cause)
	}
	if cause := factsOf(t, "check --json refused.yaml -o t.json").Cause; cause != nil {
		t.Errorf("a refused command has the cause %+v", cause)
	}
	if text := viewOutput(t, "replay t.json"); strings.Contains(text, "<- cause") || strings.Contains(text, "<- violation") {
		t.Errorf("the replay blames a step for a refused command:\n%s", text)
	}

	viewOutput(t, "check Loop.tla --no-deadlock -o t.json")
	if text := viewOutput(t, "replay t.json --json"); !strings.Contains(text, "cycle ends") {
		t.Errorf("the replay lacks the step that closes the cycle:\n%s", text)
	}
}

func TestEveryCounterexampleOfAModeHasItsFix(t *testing.T) {
	testtier.Long(t)
	const command = "check -q --json --mode legacy --records 1"
	properties := factsOf(t, command).Properties
	if len(properties) < 2 {
		t.Fatalf("got %d properties", len(properties))
	}
	for _, p := range properties {
		if p.Trace == nil {
			continue
		}
		if alone := factsOf(t, command+" --check "+p.Name); p.Fix == nil || p.Fix.Text != alone.Fix.Text {
			t.Errorf("%s has the fix %+v, but %+v if it is checked alone", p.Name, p.Fix, alone.Fix)
		}
	}
}

func TestSimulationCitesOnlyTestedTickets(t *testing.T) {
	testtier.Long(t)
	const command = "simulate -q --json kip-101-data-loss"
	for flags, cites := range map[string]bool{" --walk 204": true, " --check committed-on-leader --release 3.9 --set unclean_elections=1 --set min.insync.replicas=1": false} {
		trace := ""
		for _, p := range factsOf(t, command+flags).Properties {
			trace += string(p.Trace)
		}
		if trace == "" || strings.Contains(trace, `"refs"`) != cites {
			t.Errorf("with the flags %q, the trace must cite tickets: %t\n%.500s", flags, cites, trace)
		}
	}
}
