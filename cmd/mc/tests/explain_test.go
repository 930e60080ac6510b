package main

import (
	"bytes"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"mc/internal/teaching/explain"
	"mc/internal/test/testtier"
	"mc/model/former"
)

// TestEveryNameIsExplained holds that there is an article on every name that
// mc prints, and that it can be written in both forms.
func TestEveryNameIsExplained(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	l := library(t)
	names := l.Names()
	if len(names) < 100 {
		t.Errorf("there are %d names only", len(names))
	}
	for _, name := range testtier.Sample(names, 20) {
		a, found := l.Find(name)
		if !found {
			t.Errorf("there is nothing to say on %q", name)
			continue
		}
		for form, write := range map[string]func(*bytes.Buffer) error{
			"text": func(b *bytes.Buffer) error { return a.Text(b, false, 0) },
			"json": func(b *bytes.Buffer) error { return a.JSON(b) },
		} {
			var out bytes.Buffer
			if err := write(&out); err != nil {
				t.Fatal(err)
			}
			if out.Len() == 0 {
				t.Errorf("%s: the %s is empty", name, form)
			}
		}
	}
}

func TestFormerNamesLeadToCurrentOnes(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	l, table := library(t), former.Of("kafka")
	successors := maps.Clone(table.Splits)
	for name, current := range table.Constants {
		successors[name] = []string{current}
	}
	for _, name := range testtier.Sample(slices.Sorted(maps.Keys(successors)), 5) {
		a, _ := l.Find(name)
		var out strings.Builder
		if err := a.Summary(&out, false, 0); err != nil {
			t.Fatal(err)
		}
		for _, current := range successors[name] {
			if !strings.Contains(out.String(), current+": a constant of the kafka model") {
				t.Errorf("the summary of %s lacks %s:\n%s", name, current, &out)
			}
		}
	}
}

// TestEveryCaseIsExplained holds that every case of the catalogue is found by
// its number, with what makes the difference where it breaks something: its
// broken and its fixed form are each other's twins.
func TestEveryCaseIsExplained(t *testing.T) {
	testtier.Long(t)
	l := library(t)
	for n := 1; n <= 40; n += testtier.Pick(13, 1) {
		topic := fmt.Sprintf("R%02d", n)
		a, found := l.Find(topic)
		if !found || len(a.Scenarios) == 0 {
			t.Errorf("%s has no scenario", topic)
			continue
		}
		if told := a.Scenarios[0]; strings.HasSuffix(told.Name, "-broken") && told.Twin == nil && !playsScript(told) {
			t.Errorf("%s: nothing makes the difference to %s", topic, told.Name)
		}
	}
}

// playsScript reports whether a scenario is played rather than explored: nothing
// is checked but what its steps expect.
func playsScript(t explain.Told) bool { return len(t.Claims) == 0 }

// TestArticlesAreReadable holds that lines of text stay short, and that
// topics are found whatever their case.
func TestArticlesAreReadable(t *testing.T) {
	testtier.Long(t)
	l := library(t)
	for _, topic := range []string{"kip-320", "KIP-966", "k01A", "r24", "fetch", "2.8", "MIN_INSYNC_REPLICAS"} {
		a, found := l.Find(topic)
		if !found {
			t.Errorf("there is nothing to say on %q", topic)
			continue
		}
		var out bytes.Buffer
		if err := a.Text(&out, false, 0); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(out.String()) {
			if utf8.RuneCountInString(line) > 101 {
				t.Errorf("%s: a line of %d characters: %s", topic, len(line), line)
			}
		}
	}
}

// TestWordsLead holds that what people know from a cluster (an error, a setting, a
// metric, a term), a ticket or a name leads to what speaks of it, and that what the
// model leaves out is said to be left out.
func TestWordsLead(t *testing.T) {
	testtier.Long(t)
	l := library(t)
	for topic, says := range map[string]string{
		"KAFKA-14704":                      `^The value depends on the version: .*; "off"\sfor\skip-497;\s(.*\n)*kafka-14704-broken: `,
		"14704":                            `^kafka-14704-broken: `,
		"ignore_hw_on_divergence":          `^Specs whose result depends on this constant:\n(.*\n)*    Spec: kafka-14704-broken$`,
		"2.8":                              `^mc models 2\.8 by applying these changes to kip-497:\n(.*\n)*In this version, \d+ of the known bug scenarios show no violation `,
		"on-fetch":                         `^truncation: a constant of the kafka model`,
		"alterpartition":                   `^AlterPartition leader: an action of the kafka model$`,
		"K13":                              `^no-uncommitted-exposure: a property of the kafka model \(invariant\)\n(.*\n)*Specs that show a violation of this property:$`,
		"kafkaspec/kip-279":                `^kafkaspec/kip-279: a model$`,
		"fickle":                           `^fickle: a variant of two-phase commit$`,
		"honest":                           `^Changes since fickle:\n(.*\n)*  \* changes_mind: off \(was on\)\. `,
		"changes_mind":                     `^The value depends on the variant: "on" for fickle; "off" for honest\.$`,
		"kip-320-first-try":                `^kip-320-first-try: a version of the published TLA\+ models of Kafka.s replication$`,
		"Cached zkVersion":                 `^Example specs .*:\n  \* kafka-2729-broken\b`,
		"log truncation is not allowed":    `^Example specs .*:\n  \* kafka-7414-broken\b`,
		"OfflinePartitionsCount":           `kafka-19522`,
		"UNKNOWN_LEADER_EPOCH":             `kafka-6880-fixed`,
		"OFFSET_OUT_OF_RANGE":              `^  model constants: out_of_range,(.*\n)*Example specs .*:\n  \* kafka-7414-broken\n(    .*\n)+  \* kafka-15608-`,
		"NOT_ENOUGH_REPLICAS_AFTER_APPEND": `not-enough-replicas-after-append`,
		"replica.lag.time.max.ms":          `Related topics for mc explain:[^:]*\blag_timeouts\b`,
		"log.flush.interval.messages":      `flush.messages=1, set fsync_each_write=on`,
		"unclean.leader.election.enable":   `Related topics for mc explain:[^:]*\bunclean_elections\b`,
		"UncleanLeaderElectionsPerSec":     `Related topics for mc explain:[^:]*\bunclean_elections\b`,
		"min.insync.replicas":              `Related topics for mc explain:[^:]*\bmin_insync_replicas\b`,
		"flush.messages":                   `flush.messages=1, set fsync_each_write=on`,
		"HW":                               `^HW: .*\n.*below which records are committed`,
		"high watermark":                   `^HW: `,
		"isr":                              `Related topics for mc explain:[^:]*\bisr_update\b`,
		"leo":                              `^LEO: `,
		"data loss":                        `Related topics for mc explain:[^:]*\bcommitted-on-leader\b`,
		"transactions":                     `Related topics for mc explain:[^:]*\btransaction_markers\b`,
		"retention":                        `Related topics for mc explain:[^:]*\bretentions\b`,
		"KIP-405":                          `^tiered storage: a term used in the kafka model$`,
		"KAFKA-14010":                      `^kafka-14010-broken: `,
	} {
		a, found := l.Find(topic)
		var text bytes.Buffer
		if !found || a.Text(&text, false, 0) != nil || !regexp.MustCompile("(?m)"+says).Match(text.Bytes()) {
			t.Errorf("%q does not lead to %s:\n%s", topic, says, text.String())
		}
	}
}
