package starter_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func TestStallEndsTheSuite(t *testing.T) {
	testtier.Long(t)
	project(t, "an empty response has no high watermark")
	mc(t, "check -q specs", judge.Liveness, `^4 specs, 1 not as expected; 3 skipped`, `hw\[r\] = Leo\(r\) is false`)
}

func TestLossDoesNotWaitForProgress(t *testing.T) {
	testtier.Long(t)
	project(t, "maximal ISR")
	mc(t, "check -q specs", judge.Safety, `tla-progress skipped, because tla-safety has a counterexample`)
}

func TestSuiteExplainsStalls(t *testing.T) {
	testtier.Long(t)
	misleading := regexp.MustCompile(`never\s+restarts|stays\s+fenced|no search of|differs from`)
	for rule, explanation := range map[string]string{
		"no election while a broker is fenced":       `controller.leader \\in Up is false`,
		"an election waits for the whole ELR":        `controller.leader \\in Up is false`,
		"the high watermark waits for every replica": `CommitsIfAlone\) is false`,
		"a leader refuses writes at min ISR":         `LeaderAppends .* is false`,
		"only a fetch commits":                       `CommitsIfAlone\) is false`,
		"the lag timer starts at the first fetch":    `LeaderAsksToShrink\) is false.* never removes b2 from the ISR`,
		"Next lacks truncation":                      `never completes a fetch`,
	} {
		t.Run(rule, func(t *testing.T) {
			project(t, rule)
			if out := mc(t, "check -q specs/tla-progress.yaml", judge.Liveness, explanation); misleading.MatchString(out) {
				t.Errorf("the result blames an absent broker, or has a false warning:\n%s", out)
			}
		})
	}
}

func TestRepairedControlSaysWhatToDo(t *testing.T) {
	testtier.Long(t)
	project(t, "every record is flushed")
	const spec = "specs/tla-safety.yaml"
	if err := os.Remove("specs/tla-progress.yaml"); err != nil {
		t.Fatal(err)
	}
	write(t, spec, `name: tla-safety
model: KafkaReplication.tla
set: {Replicas: "{b1, b2}"}
grid: [{MaxUnfences: 1}]
controls: {without-kip-966: {set: {ElrEnabled: "FALSE"}}}
`)
	mc(t, smallTable, judge.OK, "^Your edit removes", "tla-safety.yaml expects a failure under without-kip-966, and no longer finds one")
	out := mc(t, smallTable+" -v", judge.OK, "fixes or hides a known bug")
	mc(t, after(out, "To see what to do, run: "), judge.Unmet, "its bug is gone", "remove the control from the spec")
	mc(t, smallTable+" --strict", judge.Unmet)
	edit(t, spec, "controls:", "#")
	mc(t, "check -q "+spec, judge.OK)
}

func TestUndecidedControlFailsTheTable(t *testing.T) {
	testtier.Long(t)
	project(t, "every record is flushed")
	if err := os.Remove("specs/tla-progress.yaml"); err != nil {
		t.Fatal(err)
	}
	write(t, "specs/tla-safety.yaml", `name: tla-safety
model: KafkaReplication.tla
set: {Replicas: "{b1, b2}", MaxFences: 0, MaxLagTimeouts: 0}
limits: {states: 3000}
grid: [{MinIsr: 1}]
controls: {repaired: {set: {ElrEnabled: "FALSE"}}, endless: {set: {MaxRecords: 1000}}}
`)
	out := mc(t, smallTable, judge.Unmet, "has an unexpected result")
	mc(t, after(out, "To see it, run: "), judge.Unmet, "control repaired passes", "control endless: .* Raise the limit")
}

func TestFixMayRenameAnEvent(t *testing.T) {
	testtier.Long(t)
	const replay = "replay t.json --strict"
	original := read(t, builtinModule)
	project(t, "min-ISR gate")
	broken := read(t, module)
	mc(t, "check -q "+module+" --set Replicas={b1,b2} --set MaxFences=1 --set MaxPowerFailures=0 -o t.json", judge.Safety)
	for _, event := range []string{"Produce", "ProposeShrink", "Fence"} {
		write(t, module, strings.ReplaceAll(broken, event+"(", "Renamed("))
		mc(t, replay, judge.Unmet, "still fails")
		renamed := strings.ReplaceAll(original, event+"(", "Renamed(")
		write(t, module, renamed)
		mc(t, replay, judge.OK, "the action "+event+" is gone")
		mc(t, replay+" --as "+module, judge.OK, "the action "+event+" is gone")

		write(t, module, regexp.MustCompile(`(?m)^Renamed.*==$`).ReplaceAllString(renamed, "$0\n  /\\ FALSE"))
		mc(t, replay, judge.Inconclusive, "no fix")
		write(t, module, regexp.MustCompile(`([/:]) Renamed\(.*?\)`).ReplaceAllString(renamed, "$1 FALSE"))
		mc(t, replay, judge.Inconclusive, "no fix")
	}
}

func TestRemovedBugSaysWhatToDo(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	edit(t, module, "LOCAL KeepsStaleOffsets", `\*`, "IF KeepsStaleOffsets", "IF FALSE")
	mc(t, "check -q specs/tla-safety.yaml", judge.Usage, "control stale-offsets: .* remove the control from the spec")
}

func TestWeakenedProgressGetsAWarning(t *testing.T) {
	testtier.Long(t)
	project(t, "")
	edit(t, "specs/KafkaProgress.tla", "Len(log'[Leader]) > ", "Len(log'[Leader]) >= ")
	mc(t, "check -q specs/KafkaProgress.tla", judge.OK, "LeaderAppends differs from the original")
}

func TestInitUpgradesAnEarlierFolder(t *testing.T) {
	testtier.Long(t)
	for _, release := range []string{"6047b585", "ae62ed74", "a67898eb"} {
		t.Run(release, func(t *testing.T) {
			enterReleasedFolder(t, release)
			before := read(t, module)
			out := mc(t, "init --module", judge.OK, `The new specs replace these files`)
			if strings.Count(out, "Wrote") != 4 || read(t, module) != before {
				t.Errorf("want a module, its configuration and two specs beside the old files:\n%s", out)
			}
			for _, listed := range regexp.MustCompile(`(?m)^  (.*)$`).FindAllStringSubmatch(out, -1) {
				if err := os.Remove(listed[1]); err != nil {
					t.Fatal(err)
				}
			}
			if files, _ := filepath.Glob("specs/*"); len(files) != 10 {
				t.Errorf("got %v, want the ten files of a new folder", files)
			}
			mc(t, "check -q specs/KafkaProgress.tla --set Replicas={b1,b2} --set MaxCrashes=1", judge.OK)
			mc(t, "init --module", judge.Usage, "already exist")
		})
	}
}
