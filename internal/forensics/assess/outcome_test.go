package assess_test

import (
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/forensics/assess"
	"mc/internal/report/judge"
	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
)

var (
	reportsFailure = regexp.MustCompile(`DATA LOSS|: no .* can (succeed|commit|start|save)`)
	reportsDoubt   = regexp.MustCompile(`unknown|INCOMPLETE`)
)

func drawInputs(t *rapid.T) assess.Inputs {
	pick := func(values ...string) string { return rapid.SampledFrom(values).Draw(t, "value") }
	release := pick("3.6", "3.9", "4.0", "4.1")
	arguments := pick("", "", "", "acks=1", "replication.factor=2")
	if release >= "4" {
		arguments += pick("", "", withELR, " eligible.leader.replicas.version=0")
	}
	in := inputsOf(release, arguments, pick("", "node.id=1 process.roles="+pick("broker", "broker,controller")+
		" default.replication.factor="+pick("1", "2", "2")+" min.insync.replicas="+pick("1", "2", "2")+pick("", "", "", " offsets.topic.replication.factor=1")))
	if pick("", "", "topics") != "" {
		in.Files = append(in.Files, assess.File{Name: "topics.txt", Data: []byte(
			"Topic: a PartitionCount: 1 ReplicationFactor: 2 Configs: min.insync.replicas=2\n" +
				"Topic: b PartitionCount: 1 ReplicationFactor: " + pick("1", "3") + " Configs: min.insync.replicas=2\n")})
	}
	return in
}

// TestFirstLineAgreesWithExitCode checks, over random settings and flags, that the first line reports
// a failure exactly for exit code 12, and a doubt exactly for exit code 3.
func TestFirstLineAgreesWithExitCode(t *testing.T) {
	testtier.Long(t)
	const cases, outcomes = 30, int(assess.BlocksWrites) + 1 // Rounds of cases run until every outcome has occurred.
	k, seen := shippedRisks(t), map[assess.Outcome]int{}
	isEnough := func() bool { return len(seen) >= outcomes }
	proptest.CheckUntil(t, cases, isEnough, func(rt *rapid.T) {
		setups, err := k.Setups(drawInputs(rt))
		if err != nil {
			rt.Fatal(err)
		}
		o := assess.Options{
			Survive: onlyFaults(t, rapid.SampledFrom([]string{"1 election", "1 kill", "1 power failure, 2 fences", "1 election, 1 lag timeout"}).Draw(rt, "faults")),
			FailOn:  rapid.SampledFrom([]assess.FailOn{assess.FailOnLoss, assess.FailOnAvoidableLoss, assess.FailOnNone}).Draw(rt, "rule"),
			States:  rapid.SampledFrom([]uint64{5000, 20}).Draw(rt, "states"), Brief: rapid.Bool().Draw(rt, "brief"), Workers: 1}
		var answers []*assess.Answer
		worst := assess.Passed
		for _, setup := range setups {
			a, err := assess.Run(t.Context(), k, setup, o)
			if err != nil {
				rt.Fatal(err)
			}
			answers, worst = append(answers, a), max(worst, a.Outcome())
		}
		report := reportOf(t, answers[0])
		if len(answers) > 1 {
			var summary strings.Builder
			if err := k.SummaryText(&summary, answers, false, 0); err != nil {
				rt.Fatal(err)
			}
			report = summary.String()
		}
		seen[worst]++
		first, _, _ := strings.Cut(report, "\n")
		if code := worst.Code(); reportsFailure.MatchString(first) != (code == judge.Safety) || reportsDoubt.MatchString(first) != (code == judge.Inconclusive) {
			rt.Fatalf("the exit code is %d for:\n%s", code, report)
		}
	})
	if !isEnough() {
		t.Errorf("the cases had only the outcomes %v", seen)
	}
}

// An unknown ELR must give the common outcome of its two values, or else ask for the value.
func TestUnknownELR(t *testing.T) {
	testtier.Long(t)
	const broker, controller = "node.id=1\nprocess.roles=broker\ndefault.replication.factor=3\n", "node.id=2\nprocess.roles=controller\ndefault.replication.factor=3\n"
	for _, c := range []struct{ release, ofBroker, ofController string }{{"4.0", "2", "2"}, {"4.1", "2", "2"}, {"4.1", "1", "1"}, {"4.1", "1", "2"}, {"4.0", "1", "2"}, {"4.1", "2", "1"}} {
		outcome := func(arguments string) assess.Outcome {
			in := inputsOf(c.release, arguments, "")
			in.Files = []assess.File{{Name: "b", Data: []byte(broker + "min.insync.replicas=" + c.ofBroker)}, {Name: "c", Data: []byte(controller + "min.insync.replicas=" + c.ofController)}}
			return assessInputs(t, in, "1 power failure, 3 fences")[0].Outcome()
		}
		want := outcome(withELR)
		if want != outcome("eligible.leader.replicas.version=0") {
			want = assess.LacksInput
		}
		if got := outcome(""); got != want || (got == assess.LacksInput) != (c.ofController == "2") {
			t.Errorf("%v: the outcome is %d, want %d", c, got, want)
		}
	}
}
