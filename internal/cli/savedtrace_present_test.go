package cli

import (
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// Each trace has Max = 2, and its spec passes with Max = 1. The trace alone decides the exit code.
func TestSavedTraceFollowsItsSpec(t *testing.T) {
	testtier.Long(t)
	const (
		definition = `Clients, Max|Clients, Max  Safe == FALSE|TRUE|(Safe => At("in") = {})`
		number     = `Clients, Max|Clients, Max, Locks|TRUE|(Locks < 2 \/ At("in") = {})|Max: 1|Max: 1, Locks: 0`
		configured = `Clients, Max|Clients, Max, Locks|TRUE|(Locks < 2 \/ At("in") = {})|Max = 1|Max = 1 Locks = 0`
		capacity   = "Clients, Max|Clients, Max, Seats|< 2|<= Seats|Max = 1|Max = 1 Seats = 1"
		modes      = `Clients, Max|Clients, Max, Mode|TRUE|(Mode \in {"optimistic", "fast"} \/ (Mode = "safe" /\ At("in") = {}))`
		grid       = modes + `|Max = 1|Max = 1 Mode = "safe"|set: {Max: 1}|grid: [{Mode: [safe, optimistic]}]`
	)
	for name, c := range map[string]struct {
		before, edit string
		want         judge.Code
	}{
		"switch":                   {gateSwitch + "|Max: 1|Max: 1, Safe: FALSE", "Safe: FALSE|Safe: TRUE", judge.OK},
		"added setting":            {gateSwitch + "|Max = 1|Max = 1 Safe = FALSE", "Max: 1|Max: 1, Safe: TRUE", judge.OK},
		"removed setting":          {gateSwitch + "|Max = 1|Max = 1 Safe = TRUE|Max: 1|Max: 1, Safe: FALSE", ", Safe: FALSE|", judge.OK},
		"replaced definition":      {definition, "Max: 1|Max: 1, Safe: TRUE", judge.OK},
		"restored definition":      {strings.Replace(definition, "FALSE", "TRUE", 1) + "|Max: 1|Max: 1, Safe: FALSE", ", Safe: FALSE|", judge.OK},
		"word":                     {modes + "|Max: 1|Max: 1, Mode: optimistic", "Mode: optimistic|Mode: safe", judge.OK},
		"word with the same bug":   {modes + "|Max: 1|Max: 1, Mode: optimistic", "Mode: optimistic|Mode: fast", judge.Safety},
		"word that stops the step": {modes + "|Max: 1|Max: 1, Mode: optimistic", "Mode: optimistic|Mode: shut", judge.Safety},
		"higher number":            {number, "Locks: 0|Locks: 2", judge.Safety}, // It may be a size that a flag has replaced.
		"configured number":        {configured, "Locks = 0|Locks = 2", judge.OK},
		"number with the same bug": {number, "Locks: 0|Locks: 1", judge.Safety},
		"weaker property":          {capacity, "Seats = 1|Seats = 2", judge.Inconclusive},
		"lower bound":              {"Alone|Alone ", "Max: 1|Max: 0", judge.Safety},
		"removed grid point":       {grid, "[safe, optimistic]|[safe]", judge.OK},
		"remaining grid point":     {grid, "[safe, optimistic]|[optimistic]", judge.Safety},
	} {
		t.Run(name, func(t *testing.T) {
			workspace(t, gateSuite)
			editFiles(t, gateSuite, c.before)
			runLine(t, judge.Safety, checkSuite+" --set Max=2 -o s/testdata/mc/")
			runLine(t, judge.Safety, checkSuite)
			editFiles(t, gateSuite, c.edit)
			runLine(t, c.want, checkSuite)
			if c.want == judge.OK {
				runLine(t, judge.OK, checkSuite+" --strict")
				runLine(t, judge.OK, replaySaved)
			}
		})
	}
}

func TestFailingTraceNamesTheSettingThatItKeeps(t *testing.T) {
	saveTraceOf(t, gateSuite)
	editFiles(t, gateSuite, "Max: 1|Max: 0")
	_, stderr := runLine(t, judge.Safety, checkSuite)
	wantText(t, stderr, "keeps Max=2, whereas its spec has 0")
}

func TestSettingThatOnlyDisablesAnActionIsABound(t *testing.T) {
	workspace(t, jumpSuite)
	editFiles(t, jumpSuite, "Jump.tla|Jump.tla\nset: {Jumps: TRUE}")
	runLine(t, judge.Safety, checkSuite+" -o s/testdata/mc/")
	editFiles(t, jumpSuite, "Jumps: TRUE|Jumps: FALSE")
	_, stderr := runLine(t, judge.Safety, checkSuite)
	wantText(t, stderr, "mc cannot confirm Jumps=FALSE as a fix")
	editFiles(t, jumpSuite, "= 9|= 8")
	runLine(t, judge.OK, checkSuite+" --strict")
}

func TestSavedCycleFollowsTheConfigurationOfItsSpec(t *testing.T) {
	const config = "CONSTANT Max = 1 Retries = TRUE SPECIFICATION Spec PROPERTY Ends CHECK_DEADLOCK FALSE"
	files := map[string]string{
		"s/Gate.cfg":  config,
		"s/Once.cfg":  strings.Replace(config, "TRUE", "FALSE", 1),
		"s/gate.yaml": "name: gate\nmodel: Gate.tla\nconfig: Gate.cfg\n",
		"s/Gate.tla": `---- MODULE Gate ----
EXTENDS Naturals
CONSTANTS Max, Retries
VARIABLE x
Up == x < 3 /\ x' = IF x = 2 /\ Max > 1 /\ Retries THEN 0 ELSE x + 1
Spec == x = 0 /\ [][Up]_x /\ WF_x(Up)
Ends == <>(x = 3)
====
`}
	workspace(t, files)
	runLine(t, judge.Liveness, checkSuite+" --set Max=2 -o s/testdata/mc/")
	runLine(t, judge.Liveness, checkSuite)
	editFiles(t, files, "Gate.cfg|Once.cfg")
	out, _ := runLine(t, judge.OK, checkSuite+" -v")
	wantText(t, flat(out), "The replay follows the spec, which has Retries=FALSE.")
}

func TestSavedGoTraceFollowsItsSpec(t *testing.T) {
	files := map[string]string{"s/j.yaml": "name: j\nmodel: journal\nset: {fsync: off}\n"}
	workspace(t, files)
	run := func(command string, want judge.Code) {
		t.Helper()
		var out strings.Builder
		if code := Main(lossySuite(true), strings.Fields(command), &out, &out); code != want {
			t.Fatalf("mc %s: exit code %d, want %d\n%s", command, code, want, &out)
		}
	}
	run(checkSuite+" --set records=2 -o s/testdata/mc/", judge.Safety)
	editFiles(t, files, "off|off, records: 0")
	run(checkSuite, judge.Safety)
	editFiles(t, files, "off, records: 0|on")
	run(checkSuite, judge.OK)
}
