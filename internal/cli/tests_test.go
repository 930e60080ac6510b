package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

var testsFiles = map[string]string{
	"Own.tla": `---- MODULE Own ----
EXTENDS Integers, TLC
CONSTANT Procs
VARIABLES owner, steps
Init == owner = <<>> /\ steps = 0
Take(p) == p \notin DOMAIN owner /\ owner' = (p :> 1) @@ owner /\ steps' = steps + 1
Reset == owner' = <<>> /\ steps' = steps + 1
Next == Reset \/ \E p \in Procs : Take(p)
Never == FALSE /\ UNCHANGED <<owner, steps>>
Broken == owner' = owner /\ steps' = 1 \div steps
Level == TLCGet("level") < 3 /\ Next
Perms == Permutations(Procs)
Few == steps < 2
Empty == owner' = <<>>
====
`,
	"Ghost.tla": `---- MODULE Ghost ----
VARIABLES n, h
Init == n = 0 /\ h = [k \in {"a"} |-> [from |-> TRUE]]
Up(from) == n = from /\ n' = 1
Down == n = 1 /\ n' = 0
Next == (Up(0) \/ Down) /\ UNCHANGED h
====
`,
	"Ghost.cfg":   "INIT Init NEXT Next",
	"Own.cfg":     "INIT Init NEXT Next CONSTANT Procs = {a, b} VIEW owner SYMMETRY Perms",
	"endless.cfg": "INIT Init NEXT Next CONSTANT Procs = {a, b}",
	"few.cfg":     "INIT Init NEXT Next CONSTANT Procs = {a, b} CONSTRAINT Few",
	"empty.cfg":   "INIT Init NEXT Next CONSTANT Procs = {a} CONSTRAINT Few ACTION_CONSTRAINT Empty",
	"never.cfg":   "INIT Init NEXT Never CONSTANT Procs = {a}",
	"broken.cfg":  "INIT Init NEXT Broken CONSTANT Procs = {a}",
	"level.cfg":   "INIT Init NEXT Level CONSTANT Procs = {a}",
	"Label.tla":   "---- MODULE Label ----\n(* --algorithm Label\nvariable x = 0;\nbegin init: x := 1;\nend algorithm; *)\n====\n",
	"Two.tla":     "---- MODULE Two ----\n(* --algorithm Two\nvariable x = 0;\nprocess P \\in {1, 2} begin Set: x := self; end process;\nend algorithm; *)\n====\n",
}

func TestTestsAreBehaviorsUnderViewAndSymmetry(t *testing.T) {
	workspace(t, testsFiles)
	stdout, stderr := runLine(t, judge.OK, "tests Own.tla")
	wantText(t, stderr, "8 of the 8 transitions of 4 states (equivalent states count as one) (exit 0)")
	for line := range strings.Lines(stdout) {
		var test struct {
			States []struct {
				Owner struct {
					Map [][2]any `json:"#map"`
				}
				Steps struct {
					N int `json:"#bigint,string"`
				}
			}
		}
		if err := json.Unmarshal([]byte(line), &test); err != nil || len(test.States) < 2 {
			t.Fatalf("%v in %s", err, line)
		}
		for i, s := range test.States {
			if s.Steps.N != i || s.Owner.Map == nil {
				t.Errorf("state %d is wrong in %s", i, line)
			}
		}
	}
}

func TestTestsHaveWholeArguments(t *testing.T) {
	testtier.Long(t)
	const module = `---- MODULE Long ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Put(s) == x = 0 /\ x' = 1
Line == "%s"
Next == Put(1..100) \/ Put([keys |-> 201..202]) \/ Put([i \in 1..1100 |-> Line])
Huge == Put([i \in 1..70000 |-> Line])
====`
	line := strings.Repeat("a", 1000)
	workspace(t, map[string]string{"Long.tla": strings.Replace(module, "%s", line, 1), "Long.cfg": "INIT Init NEXT Next", "huge.cfg": "INIT Init NEXT Huge"})
	stdout, _ := runLine(t, judge.OK, "tests Long.tla")
	if strings.Count(stdout, line) != 1100 || !strings.Contains(stdout, `"99"`) || strings.Contains(stdout, "unserializable") {
		t.Errorf("an argument is incomplete in %.2000s", stdout)
	}
	_, stderr := runLine(t, judge.Fault, "tests Long.tla --config huge.cfg")
	wantText(t, stderr, "a value of s is longer than 64 MiB")
}

func TestTestsResults(t *testing.T) {
	testtier.Long(t)
	workspace(t, testsFiles)
	for _, c := range []struct {
		line string
		code judge.Code
		want string
	}{
		{"Two.tla", judge.OK, `"mbt::actionTaken":"Set","mbt::nondetPicks":{"self":{"tag":"Some","value":{"#bigint":"2"}`},
		{"Own.tla --config few.cfg", judge.OK, "3 tests with 3 steps, which take 3 of the 3 transitions of 4 states"},
		{"Own.tla --without Reset", judge.OK, "4 of the 4 transitions"},
		{"Own.tla --config empty.cfg", judge.OK, "No test takes 1 action of the model: Take."},
		{"Own.tla --walks 3 --depth 5 --seed 2", judge.OK, "3 tests with 15 steps"},
		{"Own.tla --depth 1 --max-tests 2", judge.Inconclusive, "2 tests with 3 steps, which take 3 of the 8 transitions"},
		{"Own.tla --config endless.cfg --max-states 1", judge.Inconclusive, "did not explore 3 more known states"},
		{"Own.tla --config endless.cfg --memory 8MiB --max-tests 1", judge.Inconclusive, "incomplete"},
		{"Own.tla --config never.cfg", judge.Inconclusive, "No test takes a step"},
		{"Own.tla --config never.cfg --walks 2", judge.Inconclusive, "No test takes a step"},
		{"Own.tla --config broken.cfg", judge.Fault, "Own.tla:10"},
		{"Own.tla --config level.cfg", judge.Usage, "TLCGet"},
		{"Label.tla", judge.Usage, "an action named init"},
		{"Ghost.tla", judge.OK, `"n":{"#bigint":"1"},"h":{"a":{"from_":true}},"mbt::actionTaken":"Up"`},
		{"Ghost.tla --format quint", judge.OK, `"mc.test":"1"`},
		{"Ghost.tla --format quint", judge.OK, `"h":{"#map":[["a",{"from":true}]]},"mbt::actionTaken":"Up","mbt::nondetPicks":{"from":{"tag":"Some","value":{"#bigint":"0"}}}`},
		{"Ghost.tla --format quint", judge.OK, `"init","mbt::nondetPicks":{"n":`},
		{"Ghost.tla --refusals", judge.OK, `{"index":1,"mc.disabled":"true"},"n":{"#bigint":"0"},"h":{"a":{"from_":true}},"mbt::actionTaken":"Down"`},
		{"Ghost.tla --refusals --walks 3", judge.OK, "also try 2 disabled actions."},
		{"Ghost.tla --refusals --except Up", judge.OK, "1 disabled action. They do not test the guards of Up."},
		{"Ghost.tla --refusals --except Left", judge.Usage, "the actions are Up, Down"},
		{"Ghost.tla --except Up", judge.Usage, "requires --refusals"},
		{"Ghost.tla --format xml", judge.Usage, "unknown format"},
		{"Own.tla --config endless.cfg --max-tests 1", judge.Inconclusive, "of 101 states"},
		{"Own.tla --config endless.cfg --without Take --max-states 1000", judge.Inconclusive, "1 test with 1000 steps"},
		{"Own.tla --walks 1000000000 --max-size 64KiB", judge.Inconclusive, "raise --max-size, which limits their total size to 64KiB"},
		{"Own.tla --walks 0", judge.Usage, "at least 1"},
		{"Own.tla --seed 3", judge.Usage, "requires --walks"},
		{"Own.tla --walks 2 --max-states 3", judge.Usage, "do not apply"},
	} {
		stdout, stderr := runLine(t, c.code, "tests "+c.line)
		wantText(t, stdout+stderr, c.want)
	}
}

func TestTestsDirectoryHasOnlyCurrentTests(t *testing.T) {
	workspace(t, testsFiles)
	runLine(t, judge.OK, "tests Own.tla --walks 5 --format quint -o out/")
	_, refusal := runLine(t, judge.Usage, "replay out/test-000005.itf.json")
	wantText(t, refusal, "exported test")
	if err := os.WriteFile("out/test-1.itf.json", []byte("mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	runLine(t, judge.OK, "tests Own.tla --walks 2 -o out")
	runLine(t, judge.OK, "tests Own.tla --walks 2 -o all.jsonl")
	files, _ := filepath.Glob("out/*")
	if len(files) != 3 || readText(t, files[0])+readText(t, files[1]) != readText(t, "all.jsonl") || readText(t, files[2]) != "mine" {
		t.Errorf("the directory has %v", files)
	}
	_, stderr := runLine(t, judge.Usage, "replay "+files[0])
	wantText(t, stderr, "exported test")
}

func TestLimitKeepsEarlierTests(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{
		"Ring.tla": "---- MODULE Ring ----\nEXTENDS Naturals\nCONSTANT N\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % N\n====\n",
		"Ring.cfg": "CONSTANT N = 3\nINIT Init\nNEXT Next\n",
	})
	for output, file := range map[string]string{"out/": "out/test-000001.itf.json", "all.jsonl": "all.jsonl"} {
		command := "tests Ring.tla -o " + output
		runLine(t, judge.OK, command)
		complete := readText(t, file)
		_, stderr := runLine(t, judge.Inconclusive, command+" --set N=100000000 --max-states 100000000 --max-tests 1 --memory 8MiB")
		wantText(t, stderr, "the earlier tests are unchanged; raise --memory")
		if readText(t, file) != complete {
			t.Errorf("a run that reached the memory limit replaced %s", file)
		}
		runLine(t, judge.Inconclusive, command+" --max-states 1")
		if readText(t, file) == complete {
			t.Errorf("--max-states did not replace %s", file)
		}
	}
}

func TestTestsStopAtTheSizeLimit(t *testing.T) {
	workspace(t, testsFiles)
	all, _ := runLine(t, judge.OK, "tests Own.tla --walks 2")
	runLine(t, judge.OK, fmt.Sprintf("tests Own.tla --walks 2 --max-size %dB", len(all)))
	first := strings.SplitAfter(all, "\n")[0]
	for _, size := range []int{len(first), len(all) - 1} {
		if got, _ := runLine(t, judge.Inconclusive, fmt.Sprintf("tests Own.tla --walks 2 --max-size %dB", size)); got != first {
			t.Errorf("a limit of %d bytes gave %d bytes, want %d", size, len(got), len(first))
		}
	}
}
