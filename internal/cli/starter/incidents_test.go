package starter_test

// This file judges edits of the Kafka module with two incidents that the original loses.

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// The last ISR member of a cluster without the ELR loses power. It restarts during the first incident, and after the second.
var incidents = [2]string{
	"steps: [produce b1, settle, expire b3, expire b2, power-failure b1, expire b1, restart b1, settle]",
	"set: {replicas: 2}\nsteps: [produce b1, settle, expire b2, power-failure b1]",
}

// A proposal is an edit of the module, with the result of its replays.
type proposal struct {
	edits, config, progress []string // for the function edit, by file

	codes   [2]judge.Code // by incident
	says    string        // a pattern for the result of the first incident that does not pass
	inSuite judge.Code    // of the grids, if both replays pass
}

const (
	losesAnySuffix = `\E kept \in 0..Leo(r) : Stop(r, kept)`
	keepsLastInIsr = `IF newIsr = {} THEN @ ELSE newIsr]`
	restartGuard   = `/\ ~running[r] /\ (r \notin`
	neverLeads     = "may never have a leader"
	losesRecord    = "loses a committed record"
)

var (
	flushes      = keeping("Leo(r)")
	emptiesIsr   = []string{keepsLastInIsr, `IF newIsr = {} THEN @ \ unclean ELSE newIsr]`}
	fairRecovery = []string{"Fairness ==\n", "Fairness ==\n" + `  /\ WF_vars((\E r \in Replicas : Recover(r)) /\ Next)` + "\n"}

	bothLose, bothOpen = [2]judge.Code{judge.Unmet, judge.Unmet}, [2]judge.Code{judge.Inconclusive, judge.Inconclusive}
)

// keeping makes a power failure keep a number of records.
func keeping(least string) []string {
	return []string{losesAnySuffix, `\E kept \in (` + least + `)..Leo(r) : Stop(r, kept)`}
}

// recovering empties the ISR if its last member restarts, and then elects a running broker r that satisfies a condition.
func recovering(condition, budget string) []string {
	return slices.Concat(emptiesIsr, []string{lastActions, `\/ Recover(r) ` + lastActions, beforeRequests, `Ready == {r \in Replicas \ controller.fenced : running[r]}
Recover(r) ==
  /\ ~ElrEnabled /\ controller.leader = None /\ controller.isr = {} /\ r \in Ready /\ ` + condition + ` /\ ` + budget + `
  /\ controller' = [controller EXCEPT !.leader = r, !.isr = {r}, !.leaderEpoch = @ + 1, !.partitionEpoch = @ + 1]
  /\ UNCHANGED <<replicaVars, metadata, running, followerLeo, isrVars, committed>>
` + beforeRequests})
}

const (
	unbounded  = "UNCHANGED remaining"
	isSurvivor = `(HasAll(r) \/ \A s \in Replicas : ~HasAll(s))`
)

var proposals = map[string]proposal{
	"every write is flushed":        {edits: flushes},
	"committed records are kept":    {edits: keeping("Min({Leo(r), Len(committed)})")},
	"a commit flushes":              {edits: keeping("hw[r]")},
	"a small ISR flushes":           {edits: keeping(`IF controller.isr = {r} THEN Leo(r) ELSE 0`)},
	"the ELR is always on":          {edits: []string{"IF ~ElrEnabled THEN", "IF FALSE THEN", `IF ElrEnabled /\ ElectLastLeader`, "IF ElectLastLeader"}},
	"an operator elects a survivor": {edits: recovering(isSurvivor+` /\ (\A s \in Replicas : ~IsLeader(s))`, unbounded), progress: fairRecovery},

	"nothing changes":                  {codes: bothLose, says: losesRecord},
	"only followers flush":             {edits: keeping("IF IsLeader(r) THEN 0 ELSE Leo(r)"), codes: bothLose, says: losesRecord},
	"any broker recovers":              {edits: recovering("TRUE", unbounded), codes: bothLose, says: losesRecord},
	"the longest running log recovers": {edits: recovering(`(\A s \in Ready : Leo(r) >= Leo(s))`, unbounded), codes: bothLose, says: losesRecord},
	"a deposed leader commits late":    {inSuite: judge.Safety, edits: recovering(isSurvivor, unbounded), progress: fairRecovery},
	"another broker succeeds the last": {inSuite: judge.Safety, edits: []string{"IF ~ElrEnabled THEN",
		`IF ~ElrEnabled /\ c.isr # {} /\ c.isr \subseteq unclean THEN [c EXCEPT !.isr = {}, !.lastLeader = Replicas \ unclean] ELSE IF ~ElrEnabled THEN`}},
	"an invariant of the design fails": {config: []string{"INVARIANTS", "INVARIANTS LeaderHasEveryWrite"}, codes: [2]judge.Code{judge.Unmet, judge.OK}, says: "FAILS .* LeaderHasEveryWrite",
		edits: append([]string{"HwWithinIsr ==", `LeaderHasEveryWrite == \A l, r \in Replicas : controller.leader = l => Leo(l) >= Leo(r)` + "\nHwWithinIsr =="}, flushes...)},

	"nobody is elected":          {edits: emptiesIsr, codes: bothOpen, says: neverLeads + `.* who leads b1 leads without r1 no leader`},
	"nothing is committed":       {edits: []string{minIsrGate, "IF TRUE THEN {hw[l]}"}, codes: bothOpen, says: "no run commits the record"},
	"a fenced broker stays away": {edits: append([]string{`Spend("unfences")`, `FALSE /\ Spend("unfences")`}, flushes...), codes: bothOpen, says: "2 brokers may never return"},
	"only a real loss stalls": {edits: []string{keepsLastInIsr, `IF newIsr = {} THEN {r \in @ : r \notin unclean \/ Leo(r) >= Len(committed)} ELSE newIsr]`},
		codes: bothOpen, says: neverLeads + ".* b1 loses r1"},
	"a broker stays down after a loss":     {edits: []string{restartGuard, `/\ Leo(r) >= Len(committed) ` + restartGuard}, codes: bothOpen, says: "1 broker may never return"},
	"a used bound hides an election":       {edits: recovering("TRUE", `Spend("fences")`), codes: bothOpen, says: "no room for Recover.* --set MaxFences=4"},
	"a bound of 0 hides an election":       {edits: recovering("TRUE", `Spend("crashes")`), codes: bothOpen, says: "no room for Recover.* --set MaxCrashes=1"},
	"a guard on a bound hides an election": {edits: recovering("remaining.crashes > 0", unbounded), codes: bothOpen, says: "--set MaxCrashes=1 "},
	"a broker is not fenced after a loss": {edits: []string{`r \notin controller.fenced /\ Spend`, `(controller.isr = {r} => HasAll(r)) /\ r \notin controller.fenced /\ Spend`},
		codes: bothOpen, says: "may never return"},
}

// propose makes a project with an edit, and with the incidents in first.yaml and second.yaml.
func propose(t *testing.T, p proposal) {
	project(t, "")
	edit(t, module, slices.Concat([]string{"NoMetadata    ==", `HasAll(r) == Leo(r) >= Len(committed) /\ SubSeq(log[r], 1, Len(committed)) = committed` + "\nNoMetadata    =="}, p.edits)...)
	edit(t, "specs/KafkaReplication.cfg", p.config...)
	edit(t, "specs/KafkaProgress.tla", p.progress...)
	for i, name := range incidentNames {
		write(t, name+".yaml", "name: "+name+"\nmodel: kafka\nmode: epoch\n"+incidents[i])
	}
}

var incidentNames = [2]string{"first", "second"}

func replayOf(incident string) string {
	return "replay " + incident + ".yaml --as " + module + " --set ElrEnabled=FALSE"
}

func TestReplaysJudgeProposals(t *testing.T) {
	testtier.Long(t)
	for name, p := range proposals {
		t.Run(name, func(t *testing.T) {
			propose(t, p)
			for i, incident := range incidentNames {
				says := p.says
				if p.codes[i] == judge.OK {
					says = `the design keeps the record with any timing \(.* who leads .* b\d leads with r1`
				} else if i > 0 {
					says = ""
				}
				if out := mc(t, replayOf(incident)+" -o run.json", p.codes[i], says); strings.Contains(out, "who leads") || p.codes[i] == judge.Unmet {
					mc(t, "replay run.json", judge.OK, "Replay succeeded")
				}
			}
		})
	}
}

// The bound that a result names lets the hidden step happen. A bound of the user is a part of the question.
func TestBoundOfTheUser(t *testing.T) {
	testtier.Long(t)
	t.Run("lossy", func(t *testing.T) {
		propose(t, proposals["a used bound hides an election"])
		mc(t, replayOf("first")+" --set MaxFences=4", judge.Unmet, losesRecord)
		mc(t, replayOf("first")+" --set MaxFences=3", judge.Inconclusive, neverLeads)
	})
	t.Run("right", func(t *testing.T) {
		propose(t, proposal{edits: recovering("HasAll(r)", `Spend("fences")`)})
		mc(t, replayOf("second"), judge.Inconclusive, "--set MaxFences=2")
		mc(t, replayOf("second")+" --set MaxFences=2", judge.OK, `b1 loses r1 .* Recover\(b2\): .* b2 leads with r1`)
	})
}

// withAction returns the edits that add an action of a broker r. It changes only the variables that it names.
func withAction(conditions, unchanged string) []string {
	return []string{lastActions, `\/ Own(r) ` + lastActions, "Init ==", "Own(r) == " + conditions + ` /\ UNCHANGED <<` + unchanged + ">>\nInit =="}
}

// withProperty returns a proposal whose configuration lists a formula.
func withProperty(keyword, formula string) proposal {
	return proposal{edits: []string{"Symmetry ==", "Own == " + formula + "\nSymmetry =="}, config: []string{"INVARIANTS", keyword + " Own INVARIANTS"}}
}

// Each of these designs flushes, and has one further edit that concerns the bounds or the events.
func TestBoundsAndEventsOfADesign(t *testing.T) {
	testtier.Long(t)
	const (
		brokers    = "replicaVars, metadata, running, followerLeo, isrVars, committed"
		besidesLog = "epochCache, metadata, running, followerLeo, isrVars, controller, committed"
		restarted  = `running[r] /\ metadata[r] = NoMetadata /\ TruncateTo(r, 0) /\ `
	)
	guardedFault := proposal{edits: withAction(`remaining.crashes > 0 /\ Stop(r, 0)`, "remaining")}
	readsBound := proposal{edits: []string{minIsrGate, `IF Cardinality(isr'[l]) <= MaxPowerFailures THEN {hw[l]}`}}
	for name, c := range map[string]struct {
		proposal
		flags, says string
		code        judge.Code
	}{
		"assumption": {proposal: proposal{edits: []string{"Init ==", "ASSUME MaxPowerFailures <= 1\nInit =="}}},
		"assumption about fences": {proposal: proposal{edits: []string{"Init ==", "ASSUME MaxFences <= 1\nInit =="}},
			code: judge.Inconclusive, says: "only through Spend"},
		"rule reads a derived bound": {proposal: readsBound, code: judge.Inconclusive, says: "--set MaxPowerFailures=1 "},
		"rule reads a given bound":   {proposal: readsBound, flags: "--set MaxPowerFailures=1"},
		"invariant reads a counter":  {proposal: withProperty("INVARIANT", `remaining.unfences > 0 => controller.fenced = {}`)},
		"guard on a derived bound":   {proposal: guardedFault, code: judge.Inconclusive, says: "--set MaxCrashes=1 "},
		"guard on a given bound":     {proposal: guardedFault, flags: "--set MaxCrashes=0"},
		"guard on a bound of the returns": {proposal: proposal{edits: withAction(restarted+"remaining.unfences > 0", besidesLog+", remaining")},
			flags: "--set MaxUnfences=0"},
		"hidden step after a return": {proposal: proposal{edits: withAction(restarted+`Spend("crashes")`, besidesLog)},
			code: judge.Inconclusive, says: "no room for Own.* --set MaxCrashes=1 "},
		"action shares the bound of a fault": {proposal: proposal{edits: withAction(`Spend("powerFailures")`, brokers+", controller")},
			flags: "--set MaxPowerFailures=2"},
		"design fences a broker again": {proposal: proposal{edits: withAction(
			`controller.leader = None /\ r \notin controller.isr \cup controller.fenced /\ controller' \in Fenced(controller, r, {})`, brokers+", remaining")}},
		"liveness property":      {proposal: withProperty("PROPERTY", `<>(committed # <<>>)`), says: "Not checked: .*Own"},
		"liveness in a property": {proposal: withProperty("PROPERTY", `[](Len(committed) < 2) /\ <>(committed # <<>>)`), code: judge.Inconclusive, says: "design survives"},
	} {
		t.Run(name, func(t *testing.T) {
			c.edits = slices.Concat(flushes, c.edits)
			propose(t, c.proposal)
			mc(t, replayOf("second")+" "+c.flags, c.code, c.says)
		})
	}
}

// A design cannot avoid the runs with a real loss by fencing the broker itself.
func TestDesignTakesOverAFault(t *testing.T) {
	testtier.Long(t)
	const hasLost = `~running[r] /\ ~HasAll(r)`
	propose(t, proposal{edits: append([]string{`r \notin controller.fenced /\ Spend`, `~(` + hasLost + `) /\ r \notin controller.fenced /\ Spend`},
		withAction(hasLost+` /\ r \notin controller.fenced /\ controller' \in Fenced(controller, r, {})`,
			"replicaVars, metadata, running, followerLeo, isrVars, committed, remaining")...)})
	write(t, "second.yaml", strings.Replace(read(t, "second.yaml"), "power-failure b1", "power-failure b1, expire b1", 1))
	mc(t, replayOf("second"), judge.Unmet, losesRecord)
}

// An earlier copy has no clean stop, so an action of that name is the user's own.
func TestEarlierCopy(t *testing.T) {
	testtier.Long(t)
	earlier := read(t, "../../../specs/released/8a65e3532/tla/KafkaReplication.tla")
	propose(t, proposal{})
	write(t, module, earlier)
	edit(t, module, flushes...)
	if out := mc(t, replayOf("second"), judge.OK, `PowerFailure\(b1\): b1 keeps r1`); strings.Contains(out, "Restart(b1)") {
		t.Errorf("the result takes a change of the built-in module for an edit:\n%s", out)
	}
	edit(t, module, lastActions, `\/ CleanStop(r) `+lastActions, "Init ==", `CleanStop(r) == r \in controller.fenced /\ Stop(r, 0) /\ UNCHANGED remaining`+"\nInit ==")
	write(t, "second.yaml", strings.Replace(read(t, "second.yaml"), "power-failure b1", "expire b1", 1))
	mc(t, replayOf("second"), judge.Unmet, losesRecord)
}

func TestTableGivesNoCreditForAnOutage(t *testing.T) {
	testtier.Long(t)
	for name, code := range map[string]judge.Code{"nobody is elected": judge.Unmet, "every write is flushed": judge.OK} {
		t.Run(name, func(t *testing.T) {
			propose(t, proposals[name])
			write(t, "KafkaReplication.tla", read(t, module)) // No grid lies beside this copy.
			write(t, "KafkaReplication.cfg", read(t, "specs/KafkaReplication.cfg"))
			out := mc(t, "compare -q KafkaReplication.tla epoch --replicas 2 --power-failures 1", code)
			if hasCredit := strings.Contains(out, "Your edit removes"); hasCredit != (code == judge.OK) {
				t.Errorf("the table has the wrong answer:\n%s", out)
			}
		})
	}
}

// TestSuiteJudgesProposals belongs to the area designs of .ci/full. It drops the controls, because a proposal may fix their bugs.
func TestSuiteJudgesProposals(t *testing.T) {
	testtier.FullOnly(t)
	for _, name := range slices.Sorted(maps.Keys(proposals)) {
		if p := proposals[name]; p.codes == [2]judge.Code{judge.OK, judge.OK} {
			t.Run(name, func(t *testing.T) {
				propose(t, p)
				spec, _, _ := strings.Cut(read(t, "specs/tla-safety.yaml"), "\ncontrols:")
				write(t, "specs/tla-safety.yaml", spec)
				mc(t, "check -q specs/tla-safety.yaml specs/tla-progress.yaml", p.inSuite)
			})
		}
	}
}
