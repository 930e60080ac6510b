package main

// This file tests that only a list of properties removes a check.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// findings is what a command reports about all of its specs.
type findings struct {
	code      judge.Code
	violated  []string // these properties affect the exit code
	observed  []string // these losses do not
	unchecked []string
}

func findingsOf(t *testing.T, args ...string) (f findings) {
	t.Helper()
	var out, stderr bytes.Buffer
	f.code = mc(slices.Concat([]string{"check", "-q", "--json", "--cache=off", "--workers=1"}, args), &out, &stderr)
	if f.code == judge.Usage {
		t.Fatalf("mc check %q: %s", args, &stderr)
	}
	for decoder := json.NewDecoder(&out); decoder.More(); {
		var result struct {
			Properties []struct{ Name, Verdict string }
			Observed   []struct{ Name, Status string }
			NotChecked []string `json:"not_checked"`
		}
		if err := decoder.Decode(&result); err != nil {
			t.Fatal(err)
		}
		for _, p := range result.Properties {
			if p.Verdict == "violated" {
				f.violated = append(f.violated, p.Name)
			}
		}
		for _, o := range result.Observed {
			if o.Status != "not seen" {
				f.observed = append(f.observed, o.Name)
			}
		}
		f.unchecked = append(f.unchecked, result.NotChecked...)
	}
	return f
}

// requireKept fails if an addition has turned a violation into a pass, or has removed a reported loss.
// After a list of properties, the result only has to name what it leaves out.
func requireKept(t *testing.T, addition string, before, after findings, isList bool) {
	t.Helper()
	if before.violated != nil && after.code == judge.OK && !isList {
		t.Errorf("%s turns the violation of %q into a pass", addition, before.violated)
	}
	reported := slices.Concat(after.violated, after.observed)
	if isList {
		reported = append(reported, after.unchecked...)
	}
	for _, name := range slices.Concat(before.violated, before.observed) {
		// One part of a guarantee stands for the other.
		isSameGuarantee := func(other string) bool {
			return strings.HasPrefix(name, "committed-") && strings.HasPrefix(other, "committed-")
		}
		if !slices.Contains(reported, name) && !slices.ContainsFunc(reported, isSameGuarantee) {
			t.Errorf("%s removes %s from the result, which has %q", addition, name, reported)
		}
	}
}

// randomOutage returns the head and the steps of a script with two replicas, whose steps are all possible.
func randomOutage(random *rand.Rand) (head, steps string) {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	head = "name: s\nmodel: kafka\nmode: " + pick("legacy", "epoch", "elr") + "\nset: {replicas: 2, min.insync.replicas: 1}\n" +
		pick("", "", "", "check: [every-hw-within-running-isr]\n")
	write := pick("produce b1, settle", "produce b1, settle", "produce b1 acks=1")
	outage := pick(
		"expire b1",
		"expire b2, power-failure b1, expire b1, restart b1",
		"power-failure b1, power-failure b2, expire b1, expire b2, restart b2",
		"crash b2, expire b2, restart b2")
	return head, write + ", " + outage + ", settle"
}

func TestAdditionsToAScriptRemoveNoCheck(t *testing.T) {
	testtier.Long(t)
	random, kinds := rand.New(rand.NewPCG(191, 3)), map[string]bool{}
	for range testtier.Pick(12, 120) {
		head, steps := randomOutage(random)
		check := func(keys, firstStep string, flags ...string) findings {
			dir := writeFiles(t, map[string]string{"s.yaml": head + keys + "steps: [" + firstStep + steps + "]\n"})
			return findingsOf(t, append(flags, filepath.Join(dir, "s.yaml"))...)
		}
		before := check("", "")
		kinds[fmt.Sprint(before.violated != nil, before.observed != nil)] = true
		for addition, after := range map[string]findings{
			"an expectation": check("", "{look: , expect: {leader: b1}}, "),
			"a goal":         check("goal: leo(b1) = 1\n", ""),
			"a predicate":    check("never: leo(b1) > 1\n", ""),
			"any timing":     check("", "", "--any-timing"),
			"--goal":         check("", "", "--goal", "leo(b1) = 1"),
		} {
			requireKept(t, addition+" in\n"+head+steps+"\n", before, after, strings.HasPrefix(addition, "--"))
		}
	}
	if !kinds["true false"] || !kinds["false true"] || !kinds["false false"] {
		t.Errorf("the scripts lack a violation, an observed loss or a pass: %v", kinds)
	}
}

func TestAdditionsToASearchRemoveNoCheck(t *testing.T) {
	testtier.Long(t)
	check := func(keys string, flags ...string) findings {
		const spec = "name: s\nmodel: kafka\nmode: epoch\nset: {replicas: 2, min.insync.replicas: 1, records: 1, power_failures: 1}\n"
		return findingsOf(t, append(flags, filepath.Join(writeFiles(t, map[string]string{"s.yaml": spec + keys}), "s.yaml"))...)
	}
	before := check("")
	if before.code != judge.Safety {
		t.Fatalf("the search has exit code %d", before.code)
	}
	requireKept(t, "a goal", before, check("goal: leo(b1) = 1\n"), false)
	requireKept(t, "a predicate", before, check("never: leo(b1) > 1\n"), false)
	requireKept(t, "--never", before, check("", "--never", "leo(b1) > 1"), true)
	requireKept(t, "a list", before, check("check: none\nnever: leo(b1) > 1\n"), true)
}

const walletModule = `---- MODULE Wallet ----
EXTENDS Integers
VARIABLE balance
Init == balance = 1
Deposit == balance < 3 /\ balance' = balance + 1
Withdraw == balance > %d /\ balance' = balance - 1
Next == Deposit \/ Withdraw
Typed == balance \in -2..3
Covered == balance >= %d
====
`

func TestAdditionsToASuiteRemoveNoCheck(t *testing.T) {
	testtier.Long(t)
	additions := []string{
		"steps: [do: Deposit]", "steps: [do: Deposit]\ncheck: [Typed, Covered]", "goal: balance = 2", "goal: balance = 2\ncheck: [Typed]",
		"never: balance = 9", "never: balance = 9\ncheck: none", "prove: {inductive: [Typed]}\ncheck: [Typed]",
	}
	random, failures := rand.New(rand.NewPCG(191, 4)), 0
	for range testtier.Pick(12, 200) {
		dir := writeFiles(t, map[string]string{"Wallet.tla": fmt.Sprintf(walletModule, -random.IntN(3), -random.IntN(2)),
			"Wallet.cfg": "INIT Init NEXT Next INVARIANTS Typed Covered"})
		before := findingsOf(t, dir)
		if before.violated != nil {
			failures++
		}
		for _, i := range random.Perm(len(additions))[:3] {
			text := fmt.Sprintf("name: added-%d\nmodel: Wallet.tla\n%s\n", i, additions[i])
			if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("added-%d.yaml", i)), []byte(text), 0o666); err != nil {
				t.Fatal(err)
			}
			requireKept(t, text, before, findingsOf(t, dir), false)
		}
	}
	if failures == 0 {
		t.Error("no suite has a violation")
	}
}

// The configuration has legacy truncation and a failing invariant, whereas the incident passes.
func TestAnIncidentRemovesNoCheck(t *testing.T) {
	testtier.Long(t)
	t.Chdir(writeFiles(t, map[string]string{"outage.yaml": "name: outage\nmodel: kafka\nmode: epoch\nsteps: [produce b1, settle]\n"}))
	if err := os.Mkdir("specs", 0o777); err != nil {
		t.Fatal(err)
	}
	copyShipped := func(name, old, replacement string) {
		text := strings.Replace(contents(filepath.Join(shippedDirectory, "tla", name)), old, replacement, 1)
		if err := os.WriteFile(filepath.Join("specs", name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	copyShipped("KafkaReplication.tla", "", "")
	copyShipped("KafkaReplication.cfg", "EpochTruncation = TRUE", "EpochTruncation = FALSE")
	before := findingsOf(t, "specs")
	if err := os.WriteFile("specs/incident.yaml", []byte("name: incident\nmodel: KafkaReplication.tla\nincident: ../outage.yaml\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	if requireKept(t, "an incident", before, findingsOf(t, "specs"), false); before.violated == nil {
		t.Error("the configuration has no violation")
	}
}

var shippedDirectory, _ = filepath.Abs("../../../specs")

// The last line of a failing script makes it pass.
func TestFailingScriptNamesItsExpectation(t *testing.T) {
	testtier.Long(t)
	const script = `name: s
model: kafka
mode: epoch
set: {replicas: 2, min.insync.replicas: 1}
steps: [produce b1, settle, expire b2, power-failure b1, expire b1, {restart: b1, expect: {leader: b1}}, settle]
`
	for _, keys := range []string{"", "any_timing: true\n", "expect: {committed-on-leader: FAILS}\n"} {
		file := filepath.Join(writeFiles(t, map[string]string{"s.yaml": script + keys}), "s.yaml")
		var out bytes.Buffer
		code := mc([]string{"check", "-q", "--cache=off", file}, &out, &out)
		lines := strings.Split(strings.TrimSpace(out.String()), "\n")
		_, expectation, isNamed := strings.Cut(lines[len(lines)-1], "this line: ")
		if code != judge.Safety || !isNamed {
			t.Fatalf("exit code %d:\n%s", code, &out)
		}
		if strings.HasPrefix(keys, "expect") {
			keys = ""
		}
		if err := os.WriteFile(file, []byte(script+keys+expectation), 0o666); err != nil {
			t.Fatal(err)
		}
		if f := findingsOf(t, file); f.code != judge.OK || f.violated == nil {
			t.Errorf("with %s, the result is %+v", expectation, f)
		}
	}
}
