package cli

import (
	"os"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// Both outcomes of A lead to the same state after B.
const mergeModule = `---- MODULE Merge ----
EXTENDS Integers
CONSTANT Bad
VARIABLES n, pc
A == pc = 0 /\ pc' = 1 /\ n' \in {1, 2}
B == pc = 1 /\ pc' = 2 /\ n' = 0
Spec == n = 0 /\ pc = 0 /\ [][A \/ B]_<<n, pc>> /\ WF_<<n, pc>>(A \/ B)
Served == (n = Bad) ~> (n = 9)
====
`

// After a change of Big, the first initial state is the nearer to the recorded one.
const startsModule = `---- MODULE Starts ----
EXTENDS Integers, TLC
CONSTANTS Big, Max, Asserted, Enabled
VARIABLES a, b, n
Init == n = 0 /\ ((a = 1 /\ b = 3) \/ (a = Big /\ b = Big))
Step == Enabled /\ n = 0 /\ n' = a /\ UNCHANGED <<a, b>>
Last == n > 0 /\ Assert(n < Asserted, "big") /\ UNCHANGED <<a, b, n>>
Next == Step \/ Last
Inv == n < Max
Still == n = 0
====
`

func replayWorkspace(t *testing.T) {
	t.Helper()
	workspace(t, map[string]string{
		"Merge.tla":    mergeModule,
		"Merge.cfg":    "CONSTANT Bad = 1 SPECIFICATION Spec PROPERTY Served CHECK_DEADLOCK FALSE",
		"s/Starts.tla": startsModule,
		"s/Starts.cfg": "CONSTANTS Big = 3 Max = 3 Asserted = 9 Enabled = TRUE INIT Init NEXT Next INVARIANT Inv",
		"s/two.yaml":   "name: two\nmodel: Starts.tla\ncheck: [Inv, Still]\nexpect: {Inv: violated, Still: violated}\n",
		"s/holds.yaml": "name: holds\nmodel: Starts.tla\nset: {Max: 9}\n",
	})
}

func TestReplayOfChangedModule(t *testing.T) {
	testtier.Long(t)
	replayWorkspace(t)
	runLine(t, judge.Liveness, "check -q Merge.tla -o merge.json")
	runLine(t, judge.Safety, "check -q s/Starts.tla -o starts.json")
	runLine(t, judge.Assertion, "check -q s/Starts.tla --set Max=9 --set Asserted=2 -o assertion.json")
	for _, c := range []struct {
		args, text string
		strict     judge.Code
	}{
		{"merge.json --set Bad=2", "under both", judge.Unmet},
		{"merge.json --set Bad=3", "redefines Bad", judge.Inconclusive},
		{"starts.json --set Big=4", "under both", judge.Unmet},
		{"starts.json --set Big=2", "but not under Big=2", judge.OK},
		{"starts.json --set Enabled=FALSE", "the action Step can never occur", judge.Inconclusive},
		{"s/two.yaml --set Big=2", "violate Inv under Big=3, but not under Big=2", judge.OK},
		{"s/two.yaml --set Max=9", "redefines Max, which Inv uses", judge.Inconclusive},
		{"assertion.json --set Max=8", "assertion failed", judge.Unmet},
		{"assertion.json --set Asserted=9", "finds no error", judge.OK},
		{"starts.json", "Replay succeeded", judge.Unmet},
	} {
		code := c.strict
		if c.text == "Replay succeeded" {
			code = judge.OK
		}
		out, _ := runLine(t, code, "replay "+c.args)
		wantText(t, strings.Join(strings.Fields(out), " "), c.text)
		runLine(t, c.strict, "replay --strict "+c.args)
	}
}

func TestTraceOfSpecFile(t *testing.T) {
	replayWorkspace(t)
	out, _ := runLine(t, judge.OK, "check -q s/two.yaml")
	wantText(t, out, "Counterexample (Inv)") // Still is violated first.
	runLine(t, judge.OK, "show s/two.yaml --format json -o trace.yaml")
	out, _ = runLine(t, judge.OK, "replay trace.yaml")
	wantText(t, out, "Replay succeeded")
	runLine(t, judge.Usage, "show s/two.yaml --format json -o s/Starts.cfg")
	_, stderr := runLine(t, judge.Usage, "replay s/holds.yaml")
	wantText(t, stderr, "has no trace")
}

// The leader a keeps KeepA of three committed records, and b keeps KeepB.
const cutModule = `---- MODULE Cut ----
EXTENDS Integers, Sequences
CONSTANTS KeepA, KeepB
VARIABLE log
Init == log = [a |-> <<0, 0, 0>>, b |-> <<0, 0, 0>>]
Cut == log' = [a |-> SubSeq(log.a, 1, KeepA), b |-> SubSeq(log.b, 1, KeepB)]
Inv == Len(log.a) + Len(log.b) > 0
TraceDiagram == [controller |-> [leader |-> "a"], replicas |-> [r \in DOMAIN log |-> [log |-> log[r], hw |-> Len(log[r])]]]
====
`

func TestReplayFollowsEveryLostRecord(t *testing.T) {
	workspace(t, map[string]string{"Cut.tla": cutModule, "Cut.cfg": "CONSTANTS KeepA = 0 KeepB = 0 INIT Init NEXT Cut INVARIANT Inv"})
	runLine(t, judge.Safety, "check -q Cut.tla -o cut.json")
	for flags, sentences := range map[string][]string{
		"--set KeepA=3":                   {"loses committed records r1, r2 and r3. With the same faults, KeepA=3 keeps them."},
		"--set KeepA=1 --expect violated": {"still fails, because", "offset 0. Under KeepA=1, the replay ends with the record on a.", "offsets 1 to 2. Under KeepA=1, no replica has the records"},
		"--set KeepB=3":                   {"the replay ends with the records on b, but not on the leader a."},
	} {
		out, _ := runLine(t, judge.OK, "replay cut.json "+flags)
		for _, sentence := range sentences {
			wantText(t, strings.Join(strings.Fields(out), " "), sentence)
		}
	}
}

const payModule = `---- MODULE Pay ----
EXTENDS Integers
CONSTANTS Exempt, Max, Limit
VARIABLES x, k
Init == x = 3 /\ k = <<Exempt, Max>>
Next == x > 0 /\ x' = x - Limit /\ k' = k
Inv == \A u \in {1, 2} \ Exempt : x >= 0 /\ x < Limit + 9
Bound == x <= Max
View == x
Live == <>(x < 3)
Spec == Init /\ [][Next]_<<x, k>>
====
`

// Each case saves a counterexample, edits the module or the configuration, and replays it.
func TestReplayTellsFixesFromHiddenViolations(t *testing.T) {
	testtier.Long(t)
	const fix, spec = "x - Limit|x - 1|", `Spec == Init|Spec == Init /\ `
	for _, c := range []struct{ config, edits, caveat string }{
		{"INVARIANT Inv", fix + "SPECIFICATION|(* comment *) SPECIFICATION", ""},
		{"INVARIANT Inv", "Limit = 2|Limit = 1", ""},
		{"INVARIANT Inv", "Exempt = {1}|Exempt = {1, 2}", "redefines Exempt"},
		{"INVARIANT Inv CONSTRAINT Bound", fix + "Max = 5|Max = 4", "redefines Max"},
		{"INVARIANT Inv CONSTRAINT Bound", fix + "CONSTRAINT|VIEW", "CONSTRAINT or VIEW"},
		{"INVARIANT Inv VIEW View", "x - Limit|x - 1", ""},
		{"INVARIANT Inv VIEW View", fix + `x, k|x, k, z|x = 3|x = 3 /\ z = 0|k' = k|k' = k /\ z' = z`, "CONSTRAINT or VIEW"},
		{"PROPERTY Live", spec + "WF_x(Next)", ""},
		{"PROPERTY Live", spec + "Live", "temporal assumptions"},
		{"PROPERTY Live", spec + "WF_x(x' = 7)", "vacuously"},
		{"INVARIANT Inv PROPERTY Live", fix + spec + "WF_x(x' = 7)", "vacuously"},
	} {
		t.Run(c.edits, func(t *testing.T) {
			files := map[string]string{"Pay.tla": payModule,
				"Pay.cfg": "CONSTANTS Exempt = {1} Max = 5 Limit = 2 SPECIFICATION Spec CHECK_DEADLOCK FALSE " + c.config}
			workspace(t, files)
			violation, want := judge.Liveness, judge.OK
			if strings.HasPrefix(c.config, "INVARIANT") {
				violation = judge.Safety
			}
			if c.caveat != "" {
				want = judge.Inconclusive
			}
			runLine(t, violation, "check -q Pay.tla -o t.json")
			for name, text := range files {
				if err := os.WriteFile(name, []byte(strings.NewReplacer(strings.Split(c.edits, "|")...).Replace(text)), 0o666); err != nil {
					t.Fatal(err)
				}
			}
			out, _ := runLine(t, want, "replay --strict t.json --as Pay.tla")
			wantText(t, strings.Join(strings.Fields(out), " "), c.caveat)
		})
	}
}
