package main

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/specs"
	"mc/traces/explanation"
)

// Constants for which the original module satisfies its invariants.
const (
	noFaults     = "--set RestartWithinSession=TRUE --set PreferredElections=TRUE --set MaxLagTimeouts=0 --set MaxFences=0 --set MaxPowerFailures=0"
	twoBrokers   = noFaults + " --set Replicas={b1,b2} --set MinIsr=1 --set MaxRecords=2 --set MaxCrashes=3"
	powerFailure = "--set RestartWithinSession=TRUE --set PreferredElections=TRUE --set Replicas={b1,b2} --set MaxFences=1 --set MaxUnfences=1"
	isrRace      = "--set MinIsr=1 --set MaxFences=1 --set MaxUnfences=1 --set MaxPowerFailures=0"
	silentBroker = "--set Replicas={b1,b2} --set MinIsr=3 --set MaxLagTimeouts=1 --set MaxPowerFailures=1"
)

// Pairs of old and new text in KafkaReplication.tla.
var (
	hwUsesIsr        = []string{`f \in maximalIsr'[l] \ {l}`, `f \in isr'[l] \ {l}`}
	noPartitionEpoch = []string{"  /\\ alterPartition[l].partitionEpoch = controller.partitionEpoch\n", ""}
	shortcut         = []string{"UNCHANGED <<replicaVars, metadata, followerLeo, isr, maximalIsr, committed, remaining>>",
		"UNCHANGED <<replicaVars, followerLeo, isr, maximalIsr, committed, remaining>>\n" +
			"  /\\ metadata' = IF controller'.leader = r THEN metadata ELSE [metadata EXCEPT ![r] = MetadataFor(r, controller')]"}
)

// moduleEdit is an edit of the Kafka module, with the explanation of its counterexample.
type moduleEdit struct {
	edits     []string
	constants string
	isLive    bool     // the check is that of KafkaProgress
	actions   []string // of the steps that the original does not allow; "" is the initial state
	isCause   bool
	says      []string
}

var moduleEdits = map[string]moduleEdit{
	"HwUsesIsr": {edits: hwUsesIsr, constants: twoBrokers, actions: []string{"Fetch"}, isCause: true,
		says: []string{"hw[b1] = 1 (not 0)", "definition NextHw (KafkaReplication.tla:", "your copy has `isr` where the original has `maximalIsr`"}},
	"OptimisticLeo": {edits: []string{"![l][f] = Leo(f)]", "![l][f] = Min({Leo(f) + 1, Leo(l)})]"}, constants: twoBrokers,
		actions: []string{"Fetch"}, isCause: true, says: []string{"followerLeo[b1][b2] = 1 (not 0)"}},
	"NoPartitionEpoch": {edits: noPartitionEpoch, constants: isrRace, actions: []string{"AcceptAlterPartition"}, isCause: true,
		says: []string{"alterPartition[l].partitionEpoch = controller.partitionEpoch is false", "controller.partitionEpoch = 2"}},
	"GuardInOneBranch": {edits: []string{"  /\\ Leo(f) >= Len(SelectSeq(log[l], LAMBDA e : e < metadata[l].leaderEpoch))\n", ""},
		constants: powerFailure, actions: []string{"Fetch"}, isCause: true, says: []string{"blocks it: Leo(f) >= Len(SelectSeq(", "CanJoinIsr"}},
	"RenamedFaultyAction": {edits: slices.Concat(noPartitionEpoch, []string{"AcceptAlterPartition", "CommitIsr"}), constants: isrRace,
		actions: []string{"CommitIsr"}, isCause: true, says: []string{"AcceptAlterPartition(b1) would take the step"}},
	"RenamedHarmlessAction": {edits: slices.Concat(hwUsesIsr, []string{"Restart(r)", "Register(r)"}), constants: twoBrokers,
		actions: []string{"Fetch"}, isCause: true},
	"HarmlessShortcut": {edits: slices.Concat(hwUsesIsr, shortcut), constants: twoBrokers, actions: []string{"Restart", "Fetch"},
		says: []string{"definition Restart", "definition NextHw"}},
	"AddedField": {edits: slices.Concat(hwUsesIsr, []string{"lastLeader |-> {},", "lastLeader |-> {}, votes |-> 0,"}), constants: twoBrokers,
		actions: []string{"Fetch"}, says: []string{"ignores votes"}},
	"RenamedVariable": {edits: slices.Concat(hwUsesIsr, []string{"followerLeo", "fetchOffset"}), constants: twoBrokers,
		says: []string{"cannot test", "no variable followerLeo"}},
	"RenamedField": {edits: slices.Concat(hwUsesIsr, []string{"fenced", "expired"}), constants: twoBrokers,
		says: []string{"cannot test", "no field controller.fenced"}},
	"InitialState": {edits: []string{"/\\ maximalIsr = isr\n", "/\\ maximalIsr = [r \\in Replicas |-> {}]\n"}, constants: twoBrokers,
		actions: []string{""}, isCause: true, says: []string{"maximalIsr[b1] = {} (not {b1, b2})", "definition Init"}},
	"StrongerInvariant": {edits: []string{"running[member] => hw[r]", "hw[r]"}, constants: powerFailure,
		says: []string{"allows every step", "HwWithinRunningIsr uses the changed definition"}},
	"EditedInvariantAndStep": {edits: slices.Concat(shortcut, []string{"Leo(r) >= Len(committed) /\\", "hw[r] >= Len(committed) /\\"}),
		constants: twoBrokers, actions: []string{"Restart"}, says: []string{"definition HasCommitted"}},
	"OriginalFailsToo": {edits: []string{`IsLeader(l) /\ Spend("records")`, `IsLeader(l) /\ Spend("records") /\ isr[l] # {}`},
		constants: powerFailure + " --set ElrEnabled=FALSE", says: []string{"The original allows every step of this trace."}},
	"RejectionKeepsMaximal": {edits: []string{`AdoptIsr(l, isr[l]) /\ Clear`, `UNCHANGED <<isr, maximalIsr>> /\ Clear`},
		constants: "--set Replicas={b1,b2} --set MinIsr=1 --set MaxCrashes=3",
		isLive:    true, actions: []string{"ReceiveRejection"}, isCause: true},
	"RemovedStep": {edits: []string{`/\ Leo(f) >= hw[l]`, `/\ Leo(f) > hw[l]`}, constants: silentBroker, isLive: true,
		says: []string{"the original allows a step of Fetch", "Leo(f) > hw[l] is false", "definition CanJoinIsr"}},
	"RemovedAction": {edits: []string{`\/ ReceiveAcceptance(r) \/ ReceiveRejection(r)`, `\/ ReceiveAcceptance(r)`}, constants: silentBroker, isLive: true,
		says: []string{"your copy has no action ReceiveRejection", "definition Next"}},
	"RemovedStepAndHarmlessStart": {edits: []string{`/\ Leo(f) >= hw[l]`, `/\ Leo(f) > hw[l]`, "partitionEpoch |-> 0,", "partitionEpoch |-> 1,"},
		constants: silentBroker, isLive: true, actions: []string{""}, says: []string{"Leo(f) > hw[l] is false"}},
}

// writeEditedCopy writes the Kafka modules with one of moduleEdits to a directory of that name.
func writeEditedCopy(t *testing.T, name string) {
	t.Helper()
	writeCopy(t, name, "tla", moduleEdits[name].edits...)
}

func writeCopy(t *testing.T, dir, from string, edits ...string) {
	t.Helper()
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{"KafkaReplication.tla", "KafkaReplication.cfg", "KafkaProgress.tla", "KafkaProgress.cfg"} {
		data, err := fs.ReadFile(specs.Files, from+"/"+file)
		if err != nil { // An earlier release lacks KafkaProgress.
			continue
		}
		text := string(data)
		for i := 0; i < len(edits) && file == "KafkaReplication.tla"; i += 2 {
			if !strings.Contains(text, edits[i]) {
				t.Fatalf("the module lacks %q", edits[i])
			}
			text = strings.ReplaceAll(text, edits[i], edits[i+1])
		}
		if err := os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// replayFacts are the parts of the JSON result of a replay with a change.
type replayFacts struct {
	Steps  []struct{ Title string }
	Change struct {
		Disallowed explanation.DisallowedJSON
		FixStep    int `json:"fix_step"`
	}
}

func TestEditsOfTheModule(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	for name, edit := range moduleEdits {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			writeEditedCopy(t, name)
			root := "/KafkaReplication.tla "
			if edit.isLive {
				root = "/KafkaProgress.tla "
			}
			facts := factsOf(t, "check -q --workers 1 --json -o t.json "+name+root+edit.constants)
			if facts.Disallowed == nil || (facts.Cause != nil) != edit.isCause {
				t.Fatalf("got the cause %+v and the steps %+v", facts.Cause, facts.Disallowed)
			}
			text, steps := facts.Disallowed.Text, facts.Disallowed.Steps
			if edit.isCause {
				if text = facts.Cause.Text; facts.Cause.Step != steps[0] {
					t.Errorf("the cause is step %d, want %d", facts.Cause.Step, steps[0])
				}
			}
			for _, part := range edit.says {
				if !strings.Contains(text, part) {
					t.Errorf("%q lacks %q", text, part)
				}
			}

			var replay replayFacts
			if err := json.Unmarshal([]byte(viewOutput(t, "replay t.json --json --as KafkaReplication")), &replay); err != nil {
				t.Fatal(err)
			}
			var actions []string
			for _, step := range steps {
				action := ""
				if step > 0 {
					action, _, _ = strings.Cut(replay.Steps[step-1].Title, "(")
				}
				actions = append(actions, action)
			}
			if !slices.Equal(actions, edit.actions) || !slices.Equal(replay.Change.Disallowed.Steps, steps) {
				t.Errorf("the check marks %v %q and the replay %v, want %q", steps, actions, replay.Change.Disallowed.Steps, edit.actions)
			}
			if want := facts.Cause; want == nil && replay.Change.FixStep != 0 || want != nil && replay.Change.FixStep != want.Step {
				t.Errorf("the fix is step %d, and the cause is %+v", replay.Change.FixStep, want)
			}
		})
	}
}

// The accepted revision has a guard that its new variable turns on. The latest edit only changes that variable,
// so the one step that the original forbids is in an action that this edit has left alone.
func TestEarlierEditIsNotTheCause(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	t.Chdir(t.TempDir())
	revision := func(dir, isStrict string) {
		writeCopy(t, dir, "tla", "lastLeader |-> {},", "lastLeader |-> {}, isStrict |-> "+isStrict+",",
			hwUsesIsr[0], `f \in (IF controller.isStrict THEN maximalIsr' ELSE isr')[l] \ {l}`)
	}
	revision("DIR", "TRUE")
	revision("new", "FALSE")
	text := oneLine(viewOutput(t, "check -q --workers 1 -o t.json new/KafkaReplication.tla "+twoBrokers))
	_, advice, _ := strings.Cut(text, "To compare with your previous revision, save it in another directory, and replay with ")
	if strings.Contains(text, "<- cause") || !strings.Contains(text, "<- not in the original") || advice == "" {
		t.Fatal(text)
	}
	flag := strings.Join(strings.Fields(advice)[:2], " ")
	if text := oneLine(viewOutput(t, "replay t.json "+flag)); !strings.Contains(text, "The initial predicate uses the changed definition") {
		t.Error(text)
	}
}

// The search for a verdict prefers a power failure that keeps the record, because that enables the later steps.
func TestReplayShowsTheRecordedFault(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	t.Chdir(t.TempDir())
	writeEditedCopy(t, "GuardInOneBranch")
	viewOutput(t, "check -q --workers 1 -o t.json GuardInOneBranch/KafkaReplication.tla "+powerFailure)
	if text := oneLine(viewOutput(t, "replay t.json --as KafkaReplication")); !strings.Contains(text, "PowerFailure(b1) both: b1 loses r1") {
		t.Error(text)
	}
}

func TestWhichModulesAreEditedCopies(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	t.Chdir(t.TempDir())
	check := func(module string) viewFacts {
		return factsOf(t, "check -q --workers 1 --json "+module+" "+strings.Replace(twoBrokers, "--set PreferredElections=TRUE", "", 1))
	}
	writeCopy(t, "comment", "tla", "Replication of one", "My replication of one", "Symmetry ==", "Unused == 1\nSymmetry ==")
	facts := factsOf(t, "check -q --workers 1 --json comment/KafkaReplication.tla --set ElrEnabled=FALSE "+powerFailure)
	if facts.Disallowed != nil || facts.Cause == nil {
		t.Errorf("a copy with the same behavior has the cause %+v and the steps %+v", facts.Cause, facts.Disallowed)
	}

	writeCopy(t, "old", "released/6047b585/tla", hwUsesIsr...)
	if cause := check("old/KafkaReplication.tla").Cause; cause == nil || !strings.Contains(cause.Text, "release 6047b585") {
		t.Errorf("a copy of an earlier release has the cause %+v", cause)
	}

	writeCopy(t, "renamed", "tla", append([]string{"MODULE KafkaReplication", "MODULE Mine"}, hwUsesIsr...)...)
	for _, extension := range []string{".tla", ".cfg"} {
		if err := os.Rename("renamed/KafkaReplication"+extension, "renamed/Mine"+extension); err != nil {
			t.Fatal(err)
		}
	}
	if cause := check("renamed/Mine.tla").Cause; cause == nil || !strings.Contains(cause.Text, "NextHw (Mine.tla:") {
		t.Errorf("a renamed copy has the cause %+v", cause)
	}

	namesake := "---- MODULE KafkaReplication ----\nVARIABLE x\nInit == x = 0\nNext == x' = 1\nZero == x = 0\n====\n"
	if err := os.WriteFile("KafkaReplication.tla", []byte(namesake), 0o600); err != nil {
		t.Fatal(err)
	}
	if facts := factsOf(t, "check -q --json KafkaReplication.tla --check Zero"); facts.Disallowed != nil {
		t.Errorf("another module of that name has the steps %+v", facts.Disallowed)
	}
}

func TestOriginalThatFailsToLoadGivesItsReason(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	t.Chdir(t.TempDir())
	writeCopy(t, "copy", "tla", slices.Concat(hwUsesIsr, []string{"Symmetry ==", "One == 1\nSymmetry =="})...)
	constants := strings.Replace(twoBrokers, "MinIsr=1", "MinIsr=<-One", 1)
	facts := factsOf(t, "check -q --workers 1 --json copy/KafkaReplication.tla "+constants)
	if d := facts.Disallowed; d == nil || !d.Untested || !strings.Contains(d.Text, "failed to load") || !strings.Contains(d.Text, "One") {
		t.Errorf("got %+v", d)
	}
}
