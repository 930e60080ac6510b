package main

// This file tests that the searches of the page agree with mc check for the same flags.

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/teaching/web"
	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
)

// explorerProcess is the address of a running mc explore.
type explorerProcess string

func startExplorerProcess(t rapid.TB, flags []string) (address explorerProcess, stop func()) {
	cmd := exec.Command("mc", append([]string{"explore", "--no-open", "--port", "0", "--workers", "1"}, flags...)...)
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	line, _ := bufio.NewReader(out).ReadString('\n') // Without an address, the first request fails.
	return explorerProcess(regexp.MustCompile(`http://\S+/`).FindString(line)), func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}
}

func askProcess[A any](t rapid.TB, address explorerProcess, q web.Question) A {
	question, _ := json.Marshal(q)
	response, err := http.Post(string(address)+"ask", "application/json", bytes.NewReader(question))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	var reply struct {
		Answer A
		Error  string
	}
	for lines := json.NewDecoder(response.Body); err == nil; {
		err = lines.Decode(&reply)
	}
	if err != io.EOF || reply.Error != "" {
		t.Fatalf("%s: %s %v", q.Op, reply.Error, err)
	}
	return reply.Answer
}

// verdictsOfCheck returns the verdicts of mc check by property.
func verdictsOfCheck(t rapid.TB, flags []string) map[string]string {
	var out, messages bytes.Buffer
	mc(append([]string{"check", "-q", "--json", "--workers", "1"}, flags...), &out, &messages)
	var result struct {
		Properties []struct{ Name, Verdict string }
	}
	if err := json.Unmarshal(out.Bytes(), &result); err != nil || len(result.Properties) == 0 {
		t.Fatalf("mc check %s: %v\n%s", flags, err, &messages)
	}
	verdicts := map[string]string{}
	for _, p := range result.Properties {
		verdicts[p.Name] = p.Verdict
	}
	return verdicts
}

// wantSearchesAgree compares "Check all states" and "Find data loss" with mc check, and replays their traces on the page.
func wantSearchesAgree(t rapid.TB, flagText string) (findsLoss bool) {
	flags := strings.Fields(flagText)
	want := verdictsOfCheck(t, flags)
	page, stop := startExplorerProcess(t, flags)
	defer stop()
	wantViolation := func(property string, place web.Place, steps []string) {
		at := askProcess[web.At](t, page, web.Question{Op: web.AskAt, Place: place, Steps: steps})
		isViolated := slices.ContainsFunc(at.Claims, func(c web.ClaimHere) bool { return c.Name == property && c.Decided })
		if at.Halt != nil || !isViolated {
			t.Errorf("%s: the steps %q at %+v do not violate %s", flagText, steps, place, property)
		}
	}
	place := askProcess[web.Home](t, page, web.Question{Op: web.AskHome}).Open.Place
	impacts := askProcess[web.Setting](t, page, web.Question{Op: web.AskPlace, Place: place, Brief: true}).Lost

	got, losesData := map[string]string{}, false
	checked := askProcess[web.Checked](t, page, web.Question{Op: web.AskCheck, Place: place})
	t.Logf("%s: %s", flagText, checked.Says)
	for _, r := range checked.Properties {
		if got[r.Name] = r.Verdict; r.Verdict == "violated" {
			wantViolation(r.Name, r.Trace.Place, r.Trace.Steps)
			losesData = losesData || slices.Contains(impacts, r.Impact)
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("%s: the page has the verdicts %v, but mc check has %v", flagText, got, want)
	}

	sought := askProcess[web.Sought](t, page, web.Question{Op: web.AskSeek, Place: place, Impacts: impacts})
	if sought.Found != losesData {
		t.Errorf("%s: mc check has the verdicts %v, but the page says: %s", flagText, want, sought.Says)
	}
	if sought.Place != nil {
		place = *sought.Place
	}
	if sought.Found {
		wantViolation(sought.Claim, place, sought.Steps)
	}
	return sought.Found
}

func TestPageSearchesBeyondItsBounds(t *testing.T) {
	testtier.Long(t)
	const small = "--mode legacy --replicas 2 --records 1"
	for flags, want := range map[string]bool{
		small:                                true,
		small + " --set planned_elections=0": false,
		"--mode epoch --replicas 3 --records 1 --power-failures 1": true,
	} {
		if got := wantSearchesAgree(t, flags); got != want {
			t.Errorf("%s: the page finds a loss: %t, want %t", flags, got, want)
		}
	}
}

func TestPageAgreesWithRandomChecks(t *testing.T) {
	testtier.Long(t)
	versions := []string{"--mode legacy", "--mode epoch", "--mode elr", "--release 3.9", "--release 0.11"}
	settings := []string{"", "--set unclean_elections=1", "--set flush.messages=1", "--set session_expirations=1", "--without Restart"}
	proptest.CheckN(t, testtier.Pick(4, 10), func(t *rapid.T) {
		number := func(name string, least, most int) int { return rapid.IntRange(least, most).Draw(t, name) }
		replicas := number("replicas", 2, testtier.Pick(2, 3))
		records, faults := 1, 1 // Three replicas with more than these take many seconds.
		if replicas == 2 {
			records, faults = number("records", 1, 2), 2
		}
		crashes := number("crashes", 0, 1)
		flags := fmt.Sprintf("%s --replicas %d --min-isr %d --records %d --crashes %d --power-failures %d %s",
			rapid.SampledFrom(versions).Draw(t, "version"), replicas, number("min ISR", 1, 2), records,
			crashes, number("power failures", 0, faults-crashes), rapid.SampledFrom(settings).Draw(t, "setting"))
		wantSearchesAgree(t, flags)
	})
}

// seekLoss presses "Find data loss" in the initial state of a page.
func seekLoss(t *testing.T, flags string) (web.Place, web.Sought) {
	page, stop := startExplorerProcess(t, strings.Fields(flags))
	defer stop()
	place := askProcess[web.Home](t, page, web.Question{Op: web.AskHome}).Open.Place
	impacts := askProcess[web.Setting](t, page, web.Question{Op: web.AskPlace, Place: place, Brief: true}).Lost
	return place, askProcess[web.Sought](t, page, web.Question{Op: web.AskSeek, Place: place, Impacts: impacts})
}

func TestStoppedSearchForLossIsInconclusive(t *testing.T) {
	testtier.Long(t)
	_, got := seekLoss(t, "--mode elr --crashes 1 --power-failures 1 --memory 1MiB")
	if got.Found || got.Whole || !strings.HasPrefix(got.Says, "Inconclusive") {
		t.Errorf("got %+v", got)
	}
}

func TestLossBeyondTheBoundsKeepsTheSpec(t *testing.T) {
	testtier.Long(t)
	start, got := seekLoss(t, "--release 0.10.2 --replicas 2 --records 1 --crashes 0")
	if !got.Found || got.Place == nil || start.Spec == "" || got.Place.Spec != start.Spec {
		t.Errorf("the search from %+v ends at %+v: %s", start, got.Place, got.Says)
	}
}
