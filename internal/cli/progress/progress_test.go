package progress

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"mc/explorer"
)

var glance = explorer.Progress{
	States: 9_985_570, Generated: 26_629_363, Depth: 21, Frontier: 993_000,
	Rate: 5_050_000, Memory: 200 << 20, Elapsed: 2100 * time.Millisecond,
}

func TestText(t *testing.T) {
	want := "kip-320: 9.99M states, 5.05M/s, frontier 993k, depth 21, memory 200MiB, 2s"
	if got := Text("kip-320", glance); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	waiting := glance
	waiting.Doing = "merging" // H9: why nothing is added for a while
	want = strings.Replace(want, ": ", ": merging, ", 1)
	if got := Text("kip-320", waiting); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// TestNarrow: a line is no longer than its terminal is wide, else what it
// overwrites stays (H8).
func TestNarrow(t *testing.T) {
	var out strings.Builder
	l := &Line{Out: &out, Name: "a-long-name-of-a-spec", Terminal: true, Columns: func() int { return 60 }}
	l.Show(glance)
	l.Clear()
	for part := range strings.SplitSeq(out.String(), "\r") {
		if n := len([]rune(part)); n > 59 {
			t.Errorf("%d columns of 60: %q", n, part)
		}
	}
}

// TestIntervals reports progress every second for 100 seconds of simulated time.
func TestIntervals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log, terminal strings.Builder
		toLog, toTerminal := &Line{Out: &log}, &Line{Out: &terminal, Terminal: true}
		for second := range 100 {
			toLog.Show(glance)
			toLog.Say("text")
			toLog.Step("step")
			toLog.Clear()
			if got := log.String(); strings.Count(got, "\n") != second/30 || strings.Contains(got, "\r") {
				t.Fatalf("after %d seconds the log has %q, want %d lines", second, got, second/30)
			}
			toTerminal.Show(glance)
			toTerminal.Say("text")
			time.Sleep(time.Second)
		}
		if got := strings.Count(terminal.String(), "\r"); got != 100 {
			t.Errorf("the terminal was updated %d times, want 100", got)
		}
	})
}

func TestTerminalShowsEveryStep(t *testing.T) {
	var out strings.Builder
	l := &Line{Out: &out, Terminal: true}
	l.Step("one")
	l.Step("two")
	if got := out.String(); got != "one\ntwo\n" {
		t.Errorf("got %q", got)
	}
}

// TestTerminal overwrites the line, and leaves nothing of it.
func TestTerminal(t *testing.T) {
	var out strings.Builder
	l := &Line{Out: &out, Name: "x", Terminal: true}
	l.Show(glance)
	l.Clear()
	blank := strings.Repeat(" ", len(Text("x", glance)))
	if want := "\r" + Text("x", glance) + "\r" + blank + "\r"; out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}

func TestTextShowsGrowthAndDisk(t *testing.T) {
	got := Text("Raft", explorer.Progress{States: 900, Frontier: 300, Growth: 1.5, Depth: 7, Memory: 1 << 20, Disk: 3 << 30})
	if want := "Raft: 900 states, 0/s, frontier 300 (x1.50 per level), depth 7, memory 1MiB, disk 3GiB, 0s"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestViolationIsShownAtOnce(t *testing.T) {
	for _, terminal := range []bool{false, true} {
		var out strings.Builder
		line := &Line{Out: &out, Terminal: terminal, Name: "spec", Columns: func() int { return 60 }}
		line.Show(explorer.Progress{Elapsed: 9 * time.Second})
		line.Show(explorer.Progress{Elapsed: 10 * time.Second, Violated: "safe"})
		if !strings.Contains(out.String(), "spec: found a violation of safe; ") {
			t.Errorf("terminal=%v: the progress is %q", terminal, &out)
		}
	}
}
