package modestest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"mc/internal/report/judge"
)

// endlessDFID has a depth that no search reaches before a timer or a signal stops it.
const endlessDFID = "-dfid 1000000000"

// differences lists the cells in which mc tlc may differ from TLC.
var differences = []struct {
	cells  string // a pattern for the names of the cells
	mc     string // a pattern for mc's result
	tlc    string // likewise for TLC's
	reason string
}{
	{`liveness/(tlc dfid/|tlc/max-depth)`, ``, `code 255`, "TLC refuses liveness properties under -dfid."},
	{`^postcondition.*/tlc dfid/`, `reports.*code 10`, `finds nothing`, "TLC skips postconditions under -dfid."},
	{`^(assertion|evaluation error.*)/tlc dfid/`, `reports`, `code (255|76)`, "Under -dfid, TLC treats an error as an unexpected exception."},
	{`^initial predicate/tlc simulate/`, `refuses.*code 0`, `finds nothing`, "Both skip the predicate, but only mc says so."},
	{`^liveness/tlc simulate/(symmetry|view)`, `reports`, `finds nothing`, "TLC's simulator merges the states of the cycle."},
	{`^evaluation error in an invariant/tlc/continue`, `code 76`, `reports.*code 255`, "TLC throws an exception after it has printed the error."},
	{`^(invariant|liveness)/tlc simulate/(exit|stopAfter)`, `reports|finds nothing`, `reports|finds nothing`, "The tools take different walks before they stop."},
}

// TestTableOfTLC runs the cells of mc tlc on TLC itself, and compares the outcomes and the exit codes.
func TestTableOfTLC(t *testing.T) {
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		t.Skip("set MC_TLC to a command that runs TLC")
	}
	pattern := regexp.MustCompile(*selected)
	for _, set := range combinations(t, 1) {
		for _, m := range modes() {
			for k := range failures {
				if c := (cell{&failures[k], m, set}); c.exists() && c.isInTLC() && pattern.MatchString(c.String()) {
					compareWithTLC(t, c, command)
				}
			}
		}
	}
}

// isInTLC selects the cells to compare. TLC needs about a second for each of them.
func (c cell) isInTLC() bool {
	switch {
	case c.mode.command != tlcSearch && c.mode.command != tlcSimulate, c.Has("interrupt"), c.Has("memory"):
		return false
	case c.Stops():
		return (c.mode.name == "tlc" || c.mode.command == tlcSimulate) && c.Is("none", "invariant", "liveness", "postcondition")
	}
	return c.mode.name != "tlc deque" || c.modifiers == nil
}

func compareWithTLC(t *testing.T, c cell, command []string) {
	s := newSession(t, c)
	describe := func(r result) string {
		if r.outcome == incomplete && r.code == judge.OK { // Only mc says so.
			r.outcome = passed
		}
		return fmt.Sprintf("%s with code %d", r.outcome, r.code)
	}
	mc, tlc := describe(s.run()), describe(s.readTLC(s.tlc(t, command)))
	if mc == tlc {
		return
	}
	matches := func(pattern, text string) bool { return regexp.MustCompile(pattern).MatchString(text) }
	for _, d := range differences {
		if matches(d.cells, c.String()) && matches(d.mc, mc) && matches(d.tlc, tlc) {
			t.Logf("%v: mc %s, and TLC %s. %s", c, mc, tlc, d.reason)
			return
		}
	}
	// On a slow machine, the timer can stop one tool before the failure. A true difference remains with any timer.
	if c.Has("stopAfter") && c.modifiers[0].pause < time.Minute {
		c.modifiers = []*modifier{stopAfter(4 * c.modifiers[0].pause)}
		compareWithTLC(t, c, command)
		return
	}
	t.Errorf("%v: mc %s, but TLC %s\n%s", c, mc, tlc, &s.log)
}

// tlc runs TLC on the cell.
func (s *session) tlc(t *testing.T, command []string) output {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	args, properties := slices.Clone(command[1:]), ""
	flags := strings.Replace(s.tlcFlags(s.flags()), endlessDFID, "-dfid 100", 1) // TLC allocates its stacks for the whole depth.
	for _, arg := range strings.Fields(flags) {
		if strings.HasPrefix(arg, "-D") {
			properties += " " + arg
		} else {
			args = append(args, arg)
		}
	}
	tlc := exec.CommandContext(ctx, command[0], append(args, "-noGenerateSpecTE", filepath.Base(s.module))...)
	tlc.Dir, tlc.Env = filepath.Dir(s.module), append(os.Environ(), "JAVA_TOOL_OPTIONS="+os.Getenv("JAVA_TOOL_OPTIONS")+properties)
	text, err := tlc.CombinedOutput()
	if tlc.ProcessState == nil {
		t.Fatal(err)
	}
	fmt.Fprintln(&s.log, "$ TLC", properties, args)
	return s.record(output{code: judge.Code(tlc.ProcessState.ExitCode()), stdout: string(text)})
}
