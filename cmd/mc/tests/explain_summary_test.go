package main

import (
	"bytes"
	"strings"
	"testing"
	"unicode/utf8"

	"mc/internal/teaching/listing"
	"mc/internal/test/testtier"
)

func requireOneScreen(t *testing.T, name, text string) {
	t.Helper()
	if n := strings.Count(text, "\n"); n < 3 || n > 45 {
		t.Errorf("%s: %d lines, want 3 to 45:\n%s", name, n, text)
	}
	for line := range strings.SplitSeq(text, "\n") {
		if utf8.RuneCountInString(line) > 100 {
			t.Errorf("%s: line exceeds 100 columns: %s", name, line)
		}
	}
}

func TestSummaryCommands(t *testing.T) {
	testtier.Long(t)
	for command, wants := range map[string][]string{
		"explain KIP-966":                          {"Problem:", "Fix:", "no violation in 4.0-elr, 4.1", "Run it:   mc check kip-966-data-loss", "--full"},
		"explain kip-101":                          {"mc check kip-101-data-loss", "log divergence after a power failure", "mc show divergence-after-power-failure-broken"},
		"explain counterexample":                   {"trace.json"},
		"explain 3.9":                              {"is protocol version kip-903 with some changes", "Differences from 3.7:", "(unclean_setting_ignored=off)", "!kafka_version"},
		"explain invariant":                        {"every reachable state"},
		"explain release":                          {"The name release also selects this constant", "!only stored files"},
		"explain cancels":                          {"replaces cancels, which only stored files can use"},
		"list invariants --model two-phase-commit": {"consistent", "!all-commit", "!final-is-final"},
		"list invariants --model kafka":            {"must have every committed record\n", "!Impact"},
		"list invariants --grep committed-on":      {"committed-never-lost", "Impact"},
		"list actions --model die-hard":            {"FillSmall"},
		"list constants --model kafka --kip 966":   {"elr", "!max_leader_epoch"},
	} {
		var out, errs bytes.Buffer
		if code := mc(strings.Fields(command), &out, &errs); code != 0 {
			t.Errorf("%s: exit %d: %s", command, code, &errs)
		}
		for _, want := range wants {
			if text, absent := strings.CutPrefix(want, "!"); strings.Contains(out.String(), text) == absent {
				t.Errorf("%s: want %q in:\n%s", command, want, &out)
			}
		}
		if strings.HasPrefix(command, "explain") {
			requireOneScreen(t, command, out.String())
		}
	}
}

func TestSummaryFitsOneScreen(t *testing.T) {
	testtier.Long(t)
	l := library(t)
	for _, name := range append(testtier.Sample(l.Names(), 20), "kafka", "ISR", "3.9", "liveness", "counterexample") {
		a, _ := l.Find(name)
		var out bytes.Buffer
		if err := a.Summary(&out, false, 0); err != nil {
			t.Fatal(err)
		}
		requireOneScreen(t, name, out.String()+"\nThe command line adds a footer.\n")
	}
}

func TestSummaryOfSpecs(t *testing.T) {
	testtier.Long(t)
	lists := listing.Lists(shipped.Models)
	l, err := lists[len(lists)-1].Of(shipped, shipped.Models, &listing.Filter{})
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	page := l.Overview("mc list catalog --grep '^GROUP$'", "--all", "--kip, --ticket or --grep")
	if err := page.Text(&out, 100); err != nil {
		t.Fatal(err)
	}
	requireOneScreen(t, "list specs", out.String())
	for _, want := range []string{"kip-101-data-loss", "tiered storage", "regression variants", "--all"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("want %q in:\n%s", want, &out)
		}
	}
}
