package main

// This file tests the headings, the versions and the marks that the page shows.

import (
	"slices"
	"testing"

	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
)

// lossInRelease loses a record in Kafka 3.9. The ELR prevents that loss, but not every loss with the same faults.
var lossInRelease = web.Question{
	Op: web.AskWorlds,
	Place: web.Place{Model: "kafka", Set: map[string]string{"generation": "3.9", "replicas": "3", "min_insync_replicas": "2", "records": "1",
		"power_failures": "1", "process_crashes": "0", "session_expirations": "2", "session_recoveries": "0", "lag_timeouts": "1",
		"max_leader_epoch": "7", "fetch_response_hw": "after", "next_leader": "any"}},
	Steps: []string{"Produce b1 all", "ProposeShrink b1 b2", "Fetch b3", "Respond b3", "Fetch b3", "AlterPartition b1 nobody", "Learn b1",
		"Fence b3 nobody", "Fence b1 nobody", "LossyCrash b1", "Restart b1 b1", "Learn b1"},
}

func TestPageTitlesSayWhatHappens(t *testing.T) {
	testtier.Long(t)
	e := newExplorer()
	epoch := web.Place{Mode: "epoch", Set: map[string]string{"power_failures": "1"}}
	for want, q := range map[string]web.Question{
		"Kafka 3.9: a committed record is lost":  lossInRelease,
		"Epoch mode: a committed record is lost": {Place: epoch, Steps: lossInRelease.Steps},
		"Epoch mode":                             {Place: epoch, Steps: lossInRelease.Steps[:2]},
		"Legacy mode with a changed protocol":    {Place: web.Place{Mode: "legacy", Set: map[string]string{"truncation": "high-watermark"}}},
	} {
		q.Op = web.AskWorlds
		if got := askExplorer[web.Worlds](t, e, q).Title; got != want {
			t.Errorf("got the title %q, want %q", got, want)
		}
	}
}

func TestPageOffersEveryRelease(t *testing.T) {
	groups := askExplorer[web.Setting](t, newExplorer(), web.Question{Op: web.AskPlace, Place: web.Place{Mode: "elr"}, Brief: true}).Comparable
	for _, release := range []string{"3.9", "3.9.1", "4.0.1"} {
		if offered := groups[len(groups)-1].Names; !slices.Contains(offered, release) {
			t.Errorf("the releases %q lack %s", offered, release)
		}
	}
}

func TestPageLeadsToTheRemainingCounterexample(t *testing.T) {
	testtier.Long(t)
	e, q := newExplorer(), lossInRelease
	q.Change.Set = map[string]string{"elr": "on", "clean_shutdown_detection": "on", "recovery": "last-leader", "unclean_restart_leaves_isr": "on"}
	got := askExplorer[web.Worlds](t, e, q)
	if got.Verdict != "still-fails" || got.Remaining == nil {
		t.Fatalf("got the verdict %q and the other counterexample %+v", got.Verdict, got.Remaining)
	}
	if want := [2]string{"Kafka 3.9", "the changed model"}; got.Labels != want {
		t.Errorf("the sides are called %q, want %q", got.Labels, want)
	}
	other := web.Question{Op: "explain", Place: got.Remaining.Place, Steps: got.Remaining.Steps, Brief: true}
	if violated := askExplorer[pageAccount](t, e, other).Violated; violated != "committed-on-leader" || other.Place.Set["elr"] != "on" {
		t.Errorf("the other counterexample violates %q at %+v", violated, other.Place)
	}
}

func TestLessonsMarkTheStepThatLosesARecord(t *testing.T) {
	testtier.Long(t)
	type lesson struct {
		Scenes []struct {
			Title string
			Film  struct {
				Marks map[int][]string
				Sides []struct {
					Frames []struct{ Picture struct{ Lost any } }
				}
			}
		}
	}
	losses := 0
	for _, scene := range askExplorer[lesson](t, newExplorer(), web.Question{Op: web.AskLesson, Lesson: "kip-966"}).Scenes {
		if len(scene.Film.Sides) != 1 {
			continue
		}
		for step, frame := range scene.Film.Sides[0].Frames {
			if frame.Picture.Lost == nil {
				continue
			}
			if losses++; !slices.Contains(scene.Film.Marks[step], "violation") {
				t.Errorf("%s: step %d loses a record, but the marks are %v", scene.Title, step, scene.Film.Marks)
			}
			break
		}
	}
	if losses == 0 {
		t.Error("no scene loses a record")
	}
}
