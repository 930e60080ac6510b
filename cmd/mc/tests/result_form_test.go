package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// maxFormLines limits the lines of a result apart from its rows, its warnings, its notes and its counterexample.
const maxFormLines = 12

// formOfResult matches the answer, an optional title, what was checked, the rows, and what was not checked.
const formOfResult = `\A.*\(exit \d+\)\n(.+\n){0,2}Checked: .+\n(.+\n)*\n(  .+\n)+(.*\n)+Not checked: .+\n`

func TestResultsHaveOneForm(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	const faults = `\nFaults:  1 crash, 2 expired sessions, 1 lag timeout\n`
	for command, want := range map[string]struct {
		code    judge.Code
		pattern string
	}{
		"--mode epoch --replicas 2 --records 1":              {judge.OK, faults + `(?s:.*)need\s+three\s+replicas,\s+bugs\s+of\s+releases\nOther faults lose a record: .*\n$`},
		"--mode elr --max-states 100":                        {judge.Inconclusive, faults + `(?s:.*)bugs\s+of\s+releases\n`},
		"--release 3.9 --crashes 1 --max-depth 2":            {judge.Inconclusive, `Checked: Kafka 3.9 in KRaft mode, 3 replicas, min ISR 2, 2 records` + faults},
		"--release 4.3 --replicas 2 --records 1 --crashes 0": {judge.OK, `need\s+three\s+replicas\n.* bugs with 3 replicas, run mc check --release 4.3\n$`},
		"kip-101-fixed --max-depth 4":                        {judge.Inconclusive, `Faults:  1 crash, 2 expired sessions, 2 reconnections, 2 lag timeouts\n`},
		"tla-kip-101-fixed --max-states 100":                 {judge.Inconclusive, `Checked: module (?s:.*)raise --max-states\.\n$`},
	} {
		text := resultText(t, "mc check -q "+command, want.code, formOfResult, want.pattern)
		exempt := regexp.MustCompile(`(?m)^(  |warning: |note: ).*\n`)
		if n := strings.Count(exempt.ReplaceAllString(text, ""), "\n"); n > maxFormLines {
			t.Errorf("%s: %d lines, want at most %d:\n%s", command, n, maxFormLines, text)
		}
	}
	resultText(t, "mc check not-enough-replicas", judge.OK, formOfResult, `Not checked: other timings`)
	resultText(t, "mc simulate -q --mode epoch --walks 5", judge.OK, formOfResult, `no walk took, other faults and sizes, bugs of releases\nTo search every run, use mc check\.\n$`)
	resultText(t, "mc check kip-101-fixed kip-101-data-loss --max-depth 2", judge.Inconclusive,
		`\A2 specs.*\nChecked: each spec within its own bounds\n`, `\nTo search further, raise --max-depth\.\n$`)
}

func TestFailingSuiteStatesTheBoundsOfItsCounterexample(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	for name, faults := range map[string]string{"safe": "0", "lossy": "1"} {
		spec := "name: " + name + "\nmodel: kafka\nmode: epoch\ncheck: [committed-on-leader]\nset: {replicas: 2, records: 1, power_failures: " + faults + "}\n"
		if err := os.WriteFile(name+".yaml", []byte(spec), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	resultText(t, "mc check -q lossy.yaml safe.yaml", judge.Safety,
		`own bounds, which -v prints\nBounds of lossy: 2 replicas, min ISR 2, 1 record, .*1 power failure`, `bounds or settings of safe\n`)
}

func TestHeaderNamesTheFaultsOfTheCounterexample(t *testing.T) {
	testtier.Long(t)
	resultText(t, "mc check -q --mode legacy --records 1 --crashes 0", judge.Safety,
		`\nFaults:  2 expired sessions, 1 lag timeout\n\n  FAILS`, `The trace uses 2 expired sessions`)
}

func TestSpecOfAModeStatesItsScope(t *testing.T) {
	testtier.Long(t)
	t.Chdir(t.TempDir())
	resultText(t, "mc init --mode epoch --replicas 2", judge.OK)
	resultText(t, "mc check -q specs", judge.OK, `known\s+violations`, `bugs\s+of\s+releases`)
	// The loss occurs without ELR too, so it stays in the list.
	resultText(t, "mc check -q -v specs", judge.OK, `one\s+power\s+failure\s+causes\s+data\s+loss\.`)
	resultText(t, "mc check -q -v specs --mode elr", judge.OK, `despite\s+eligible\s+leader\s+replicas`)
}

func TestModuleWithoutAConfigurationNamesNone(t *testing.T) {
	t.Chdir(t.TempDir())
	const module = "---- MODULE Bit ----\nVARIABLE x\nInit == x = TRUE\nNext == x' = ~x\nInv == x \\in BOOLEAN\n====\n"
	if err := os.WriteFile("Bit.tla", []byte(module), 0o644); err != nil {
		t.Fatal(err)
	}
	resultText(t, "mc check -q Bit.tla --check Inv", judge.OK, `\nChecked: module Bit.tla, no configuration file\n`)
}

func TestVerboseResultKeepsTheDetails(t *testing.T) {
	testtier.Long(t)
	resultText(t, "mc check -q -v --release 4.3 --replicas 2 --records 1 --crashes 0", judge.OK,
		`states generated`, `With other bounds, Kafka 4.3 has known violations`)
}
