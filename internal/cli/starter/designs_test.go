package starter_test

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// A design is a redesign of the protocol. Each lossy design differs from a safe one in one rule, and has the same flags.
type design struct {
	edits   []string // for the function edit
	flags   string   // drop the guarantees that the design does not claim, or raise a limit
	isLossy bool
}

const (
	replicatedRule = `Min({Len(log'[l])} \cup {followerLeo'[l][f] : f \in maximalIsr'[l] \ {l}})`
	minIsrGate     = `IF Cardinality(isr'[l]) < EffectiveMinIsr THEN {hw[l]}`
	candidatesRule = `ELSE c.lastLeader) \ c.fenced`
	beforeRequests = "InFlight(l) =="
	lastActions    = `\/ Crash(r) \/`
	keepsBrokers   = `UNCHANGED <<replicaVars, metadata, running, followerLeo, isrVars, committed, remaining>>`
	isLive         = `Live == {r \in Replicas \ controller.fenced : running[r] /\ metadata[r] = MetadataFor(r, controller)}`
)

// quorum commits an offset o that has min ISR copies and satisfies a condition, in the style of KIP-250. It elects
// a replica r that is at least as good as each s of enough replicas. It does not claim to survive power failures.
func quorum(commits, atLeastAsGood string, isLossy bool) design {
	return design{isLossy: isLossy, flags: "--set MaxPowerFailures=0 --check CommittedNeverLost", edits: []string{
		replicatedRule, `Max({0} \cup {o \in 1..Len(log'[l]) : ` + commits +
			` /\ Cardinality({f \in isr'[l] : f = l \/ followerLeo'[l][f] >= o}) >= EffectiveMinIsr})`,
		candidatesRule, `ELSE c.lastLeader) \ Replicas`,
		"[controller EXCEPT !.leader = r,", "[controller EXCEPT !.leader = None,",
		"IF ElrEnabled /\\ ElectLastLeader", "IF FALSE",
		lastActions, `\/ ElectBest(r) ` + lastActions,
		beforeRequests, isLive + `
TailEpoch(r) == IF Leo(r) = 0 THEN -1 ELSE log[r][Leo(r)]
ElectBest(r) ==
  /\ controller.leader = None /\ r \in Live
  /\ Cardinality(Live) > Cardinality(Replicas) - EffectiveMinIsr
  /\ \A s \in Live : ` + atLeastAsGood + `
  /\ controller' = [controller EXCEPT !.leader = r, !.isr = @ \cup {r}, !.elr = {}, !.leaderEpoch = @ + 1, !.partitionEpoch = @ + 1]
  /\ ` + keepsBrokers + "\n" + beforeRequests,
	}}
}

// witness has one replica w that counts toward min ISR, but never leads. If the ISR has only w,
// the controller elects a replica r for which w vouches.
func witness(vouches string, isLossy bool) design {
	return design{isLossy: isLossy, edits: []string{
		`Init == \E l \in Replicas :`, `Init == \E l \in Replicas : \E w \in Replicas \ {l} :`,
		"controller = [leader |-> l,", "controller = [witness |-> w, leader |-> l,",
		candidatesRule, `ELSE c.lastLeader) \ (c.fenced \cup {c.witness})`,
		`/\ r \in controller.isr \ controller.fenced /\`, `/\ r \in controller.isr \ (controller.fenced \cup {controller.witness}) /\`,
		lastActions, `\/ ElectVouched(r) ` + lastActions,
		beforeRequests, isLive + `
ElectVouched(r) == LET w == controller.witness IN
  /\ controller.leader = None /\ controller.isr = {w} /\ r # w /\ {r, w} \subseteq Live
  /\ ` + vouches + `
  /\ controller' = [controller EXCEPT !.leader = r, !.isr = {r, w}, !.elr = @ \ {r}, !.lastLeader = {},
                                      !.leaderEpoch = @ + 1, !.partitionEpoch = @ + 1]
  /\ ` + keepsBrokers + "\n" + beforeRequests,
	}}
}

// leaderFsync makes a leader flush its log in each step. The gate says when the high watermark must stay.
func leaderFsync(gate string, isLossy bool) design {
	return design{isLossy: isLossy, edits: []string{
		"  committed,  ", "  flushed,\n  committed,  ",
		"controller, committed, remaining>>\n\nMin(S)", "controller, committed, remaining, flushed>>\n\nMin(S)",
		`/\ committed = <<>>`, `/\ committed = <<>> /\ flushed = [r \in Replicas |-> 0]`,
		`\E kept \in 0..Leo(r)`, `\E kept \in flushed[r]..Leo(r)`,
		minIsrGate, "IF " + gate + " THEN {hw[l]}",
		`Next == \E r`, `Old == \E r`,
		"Spec == Init", `Flush == flushed' = [r \in Replicas |-> IF metadata'[r].leader = r THEN Len(log'[r]) ELSE Min({flushed[r], Len(log'[r])})]
Next == Old /\ Flush
Spec == Init`,
	}}
}

// racks puts two brokers in one rack, whose power fails as one fault. At least one rack keeps its power, and the
// last known leader is not elected. The size says how a set S of replicas counts toward min ISR.
func racks(size string, isLossy bool) design {
	return design{isLossy: isLossy, flags: "--max-states 20000000", edits: []string{
		"ElectLastLeader  == TRUE", "ElectLastLeader  == FALSE",
		"EffectiveMinIsr == Min({MinIsr, Cardinality(Replicas)})", "EffectiveMinIsr == Min({MinIsr, Cardinality(Replicas) - 1})\nSize(S) == " + size,
		minIsrGate, "IF Size(isr'[l]) < EffectiveMinIsr THEN {hw[l]}",
		"IF Cardinality(newIsr) >=", "IF Size(newIsr) >=",
		`Init == \E l \in Replicas :`, `Init == \E l \in Replicas, rack \in {S \in SUBSET Replicas : Cardinality(S) = 2} :`,
		"controller = [leader |-> l,", "controller = [rack |-> rack, leader |-> l,",
		"powerFailures |-> MaxPowerFailures]", "powerFailures |-> Min({MaxPowerFailures, EffectiveMinIsr - 1}), unpowered |-> {}]",
		`PowerFailure(r) == Spend("powerFailures") /\`, `LosePower(r) ==
  IF r \in remaining.unpowered THEN remaining' = [remaining EXCEPT !.unpowered = @ \ {r}]
  ELSE /\ remaining.powerFailures > 0
       /\ remaining' = [remaining EXCEPT !.powerFailures = @ - 1, !.unpowered = IF r \in controller.rack THEN controller.rack \ {r} ELSE @]
PowerFailure(r) == LosePower(r) /\`,
	}}
}

const (
	anyEpoch       = "TRUE"
	epochAndLength = `TailEpoch(r) > TailEpoch(s) \/ (TailEpoch(r) = TailEpoch(s) /\ Leo(r) >= Leo(s))`
)

var designs = map[string]design{
	"a quorum elects the longest log":              quorum(anyEpoch, "Leo(r) >= Leo(s)", true),
	"a quorum elects by epoch and length":          quorum(anyEpoch, epochAndLength, true),
	"a quorum also commits only its own epoch":     quorum("log'[l][o] = metadata[l].leaderEpoch", epochAndLength, false),
	"a witness compares the lengths of the logs":   witness("Leo(r) >= Leo(w)", true),
	"a witness compares the epochs of the records": witness("log[r] = log[w]", false),
	"a leader flushes and ignores min ISR":         leaderFsync("FALSE", true),
	"a leader flushes":                             leaderFsync("Cardinality(isr'[l]) < EffectiveMinIsr", false),
	"racks fail and min ISR counts brokers":        racks("Cardinality(S)", true),
	"racks fail and min ISR counts racks":          racks(`Cardinality(S) - (IF controller.rack \subseteq S THEN 1 ELSE 0)`, false),
}

// dropProofs runs the manual's command that removes the proofs from a suite.
func dropProofs(t *testing.T, manual string) {
	patterns := strings.Fields(after(manual, "\nrm "))
	for _, pattern := range patterns {
		files, _ := filepath.Glob(pattern)
		if len(files) == 0 {
			t.Fatalf("%s matches no file", pattern)
		}
		for _, file := range files {
			if err := os.Remove(file); err != nil {
				t.Fatal(err)
			}
		}
	}
}

const moduleManual = "../../../docs/reference/kafka-module.md"

func TestManualDropsTheProofs(t *testing.T) {
	testtier.Long(t)
	manual := read(t, moduleManual)
	project(t, "")
	dropProofs(t, manual)
	for _, spec := range []string{"specs/tla-safety.yaml", "specs/tla-progress.yaml"} { // Only the first search of each spec is cheap.
		text, _, _ := strings.Cut(read(t, spec), "\ngrid:")
		write(t, spec, text)
	}
	mc(t, "check -q specs", judge.OK, "^2 specs")
}

func TestDesignsApply(t *testing.T) {
	original := read(t, builtinModule)
	t.Chdir(t.TempDir())
	for _, d := range designs {
		write(t, "module.tla", original)
		edit(t, "module.tla", d.edits...)
	}
}

func TestFailureOfARedesignIsShort(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	edit(t, module, designs["a quorum elects the longest log"].edits...)
	out := mc(t, "check -q "+module+" --set PreferredElections=TRUE --set MaxRecords=2 --set MaxLagTimeouts=0 --set MaxPowerFailures=0"+
		" --check CommittedNeverLost -o t.json", judge.Safety, "The original does not allow steps .* The full trace explains")
	if strings.Contains(out, "not in the original") || strings.Contains(out, "nearest outcome") {
		t.Errorf("the result blames the steps of the redesign:\n%s", out)
	}
	mc(t, "show t.json", judge.OK, "nearest outcome")
}

// TestSuiteJudgesDesigns belongs to the area designs of .ci/full. It drops the controls, because a redesign may fix their bugs.
func TestSuiteJudgesDesigns(t *testing.T) {
	testtier.FullOnly(t)
	for _, name := range slices.Sorted(maps.Keys(designs)) {
		t.Run(name, func(t *testing.T) {
			d := designs[name]
			project(t, "")
			edit(t, module, d.edits...)
			spec, _, _ := strings.Cut(read(t, "specs/tla-safety.yaml"), "\ncontrols:")
			write(t, "specs/tla-safety.yaml", spec)
			if check := "check -q specs/tla-safety.yaml " + d.flags; d.isLossy {
				mc(t, check+" --check CommittedNeverLost", judge.Safety, "FAILS .* CommittedNeverLost")
			} else {
				mc(t, check, judge.OK)
			}
		})
	}
}
