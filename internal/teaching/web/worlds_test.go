package web_test

import (
	"testing"

	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
	"mc/model"
)

func TestComparisonUsesTheConstantsOfItsLink(t *testing.T) {
	type set = map[string]string
	const loss, same = "kip-101-data-loss", ""
	for _, row := range []struct {
		name  string
		place web.Place
		other set
		want  set // the values on the other side; nil if no constant differs
	}{
		{"former name", web.Place{Spec: "kafka-7128-broken"}, set{"expand_needs_leso": "on"}, set{"isr_join_needs_epoch_start": "on"}},
		{"inherited former name", web.Place{Spec: loss, Set: set{"kills": "2"}}, set{"generation": "kip-101"},
			set{"process_crashes": same, "truncation": "epoch-offset"}},
		{"split switch", web.Place{Mode: "elr"}, set{"drop_stale_responses": "off"}, set{"drop_stale_fetches": "off"}},
		{"inherited split switch", web.Place{Mode: "elr", Set: set{"drop_stale_responses": "off"}}, nil, nil},
		{"same mode", web.Place{Mode: "legacy"}, nil, nil},
		{"a version replaces a rule", web.Place{Spec: loss, Set: set{"truncation": "high-watermark"}},
			set{"generation": "kip-101"}, set{"truncation": "epoch-offset"}},
		{"a mode replaces a rule", web.Place{Mode: "legacy", Set: set{"truncation": "high-watermark"}},
			set{"mode": "epoch"}, set{"truncation": "on-fetch", "state_reduction": same}},
	} {
		t.Run(row.name, func(t *testing.T) {
			got := set{}
			for _, s := range request[web.Worlds](t, web.Question{Op: web.AskWorlds, Place: row.place, Change: web.Change{Set: row.other}}).Differ {
				got[s.Name] = s.Other
			}
			if row.want == nil && len(got) > 0 {
				t.Errorf("these constants differ: %v", got)
			}
			for name, want := range row.want {
				if got[name] != want {
					t.Errorf("the other value of %s is %q, want %q", name, got[name], want)
				}
			}
		})
	}
}

func TestFixReplacesTheConstantsOfALink(t *testing.T) {
	testtier.Long(t)
	place := web.Place{Spec: "kip-101-data-loss", Set: map[string]string{"truncation": "high-watermark"}}
	steps := []string{"Produce b1 all", "Fetch b2", "Respond b2", "Fetch b2", "Kill b2", "Restart b2", "Learn b2", "Fence b1", "Learn b2"}
	fix := request[web.Change](t, web.Question{Op: "fix", Place: place, Steps: steps})
	if got := request[web.Worlds](t, web.Question{Op: web.AskWorlds, Place: place, Change: fix, Steps: steps}); got.Verdict != "fixed" {
		t.Errorf("the comparison with the fix %v has the verdict %q", fix, got.Verdict)
	}
}

// The script starts in a state that violates a property which it does not check.
func TestComparisonIgnoresAGivenViolation(t *testing.T) {
	script := web.Place{Spec: "kafka-18723-fixed"}
	steps := request[struct{ Steps []string }](t, web.Question{Op: web.AskPlace, Place: script}).Steps
	given := func(key, of string, values ...string) model.Given {
		return model.Given{Key: key, Of: of, Values: values}
	}
	unlisted := web.Place{Model: "kafka", Set: map[string]string{"generation": "4.1", "replicas": "3", "min_insync_replicas": "1", "records": "3"},
		Init: []model.Given{given("leader_epoch", "", "1"), given("log", "b1", "a, x"), given("log", "b2", "a"), given("log", "b3", "a"),
			given("epochs", "b1", "0, 2"), given("although", "", "records-ahead")}}
	for _, c := range []struct {
		place web.Place
		steps []string
	}{{script, steps}, {unlisted, steps[:2]}} {
		w := request[web.Worlds](t, web.Question{Op: web.AskWorlds, Place: c.place, Change: web.Change{As: "2.0"}, Steps: c.steps})
		if w.Verdict != "" || w.Parting != 2 {
			t.Errorf("the verdict is %q, and the runs differ in step %d: %s", w.Verdict, w.Parting, w.Sentence)
		}
	}
}

// KIP-101 prevents the first loss of these steps, but not the second, which an unclean election causes.
func TestComparisonJudgesTheStepsAfterTheFirstViolation(t *testing.T) {
	testtier.Long(t)
	set := map[string]string{"generation": "hw-truncation", "replicas": "2", "min_insync_replicas": "1", "restart_before_fence": "on",
		"unclean_elections": "1", "records": "2", "process_crashes": "2", "session_expirations": "2", "session_recoveries": "1", "max_leader_epoch": "4"}
	place, change := web.Place{Model: "kafka", Set: set}, web.Change{As: "kip-101"}
	steps := []string{"Produce b1 all", "Fetch b2", "Respond b2", "Fetch b2", "Kill b2", "Restart b2", "Learn b2", "Fence b1", "Learn b2",
		"Produce b2 all", "Unfence b1", "Kill b2", "Fence b2", "Learn b1"}
	for _, n := range []int{len(steps), len(steps) - 1} { // The last step is no fault.
		if w := request[web.Worlds](t, web.Question{Op: web.AskWorlds, Place: place, Change: change, Steps: steps[:n]}); w.Verdict != "still-fails" || !w.Command.Whole {
			t.Errorf("the verdict on %d steps is %q: %s", n, w.Verdict, w.Sentence)
		}
	}
}

func TestComparisonFindsADifferenceAfterTheFirstViolation(t *testing.T) {
	place := web.Place{Spec: "kafka-2143-fixed"}
	steps := request[struct{ Steps []string }](t, web.Question{Op: web.AskPlace, Place: place}).Steps
	w := request[web.Worlds](t, web.Question{Op: web.AskWorlds, Place: place, Change: web.Change{As: "2.0"}, Steps: steps})
	if w.Parting != 15 || len(w.Switches) != 1 || w.Switches[0].Name != "truncation" {
		t.Errorf("the runs first differ in step %d, because of %v", w.Parting, w.Switches)
	}
}
