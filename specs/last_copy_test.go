package specs_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mc/internal/base/tlatext"
	"mc/internal/test/testtier"
	"mc/model/kafka"
	"mc/traces"
)

// hasEveryCommittedRecord reports whether some replica has each committed record in raw state i.
// A record that retention has removed counts as present.
func hasEveryCommittedRecord(t *testing.T, f *traces.File, i int) bool {
	if f.Source == nil {
		var s kafka.State
		if err := json.Unmarshal(f.Frame(i).State, &s); err != nil {
			t.Fatal(err)
		}
		for offset := range s.Ghosts.Committed.End {
			has := func(b kafka.Broker) bool {
				return offset < b.LocalStart() || offset < b.Log.End && b.Log.Records[offset] == s.Ghosts.Committed.Records[offset]
			}
			if !slices.ContainsFunc(s.Brokers[:], has) {
				return false
			}
		}
		return true
	}
	var variables map[string]string
	if err := json.Unmarshal(f.Frame(i).State, &variables); err != nil {
		t.Fatal(err)
	}
	for offset, record := range tlatext.Parse(variables["committed"], 0).Items {
		has := func(log string) bool {
			records := tlatext.Parse(log, 0).Items
			return offset < len(records) && records[offset] == record
		}
		if !slices.ContainsFunc(tlatext.Parse(variables["log"], 0).Items, has) {
			return false
		}
	}
	return true
}

// requireCauseBeforeLoss fails if the printed cause follows the loss of a record's last copy.
// It reports whether the trace has such a loss.
func requireCauseBeforeLoss(t *testing.T, out string, f *traces.File) bool {
	t.Helper()
	loss := f.States()
	for loss > 0 && !hasEveryCommittedRecord(t, f, loss-1) {
		loss--
	}
	match := regexp.MustCompile(`\nCause \(step (\d+)\)`).FindStringSubmatch(out)
	if match == nil {
		t.Fatalf("no step is the cause:\n%s", out)
	}
	if step, _ := strconv.Atoi(match[1]); step > loss {
		t.Errorf("the cause is step %d, but step %d removes the last copy:\n%s", step, loss, out)
	}
	return loss < f.States()
}

func TestNoCauseFollowsTheLossOfTheLastCopy(t *testing.T) {
	testtier.Long(t)
	random := rand.New(rand.NewPCG(120, 2))
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	violations, losses := 0, 0
	for range testtier.Pick(10, 200) {
		replicas := 2 + random.IntN(2)
		command := fmt.Sprintf("check --max-states 30000 %s --replicas %d --min-isr %d --records %s --crashes %s --power-failures %s %s",
			pick("--mode legacy", "--mode epoch", "--mode elr", "--release 1.1", "--release 2.4", "--release 3.5", "--release 4.3"),
			replicas, 1+random.IntN(replicas), pick("1", "1", "2"), pick("0", "1"), pick("1", "1", "2"),
			pick("", "--check committed-on-leader", "--set unclean_elections=1"))
		out, f := resultOf(t, strings.Fields(command)...)
		if !strings.Contains(out, "\nChecked: ") {
			t.Fatalf("mc %s has no result:\n%s", command, out)
		}
		if f == nil {
			continue
		}
		violations++
		if requireCauseBeforeLoss(t, "mc "+command+"\n"+out, f) {
			losses++
		}
	}
	t.Logf("%d violations, of which %d lose the last copy", violations, losses)
	if losses == 0 || losses == violations {
		t.Error("the sample needs violations with and without a remaining copy")
	}
}
