package mctest

import (
	"io"
	"os"
	"strings"
	"testing"
)

const threeActions = counterModule + `Next == (Up \/ Down \/ Reset) /\ Keep`

// A driver that handles its last action in an else branch must receive the name of every action.
func TestElseBranchHidesNoAction(t *testing.T) {
	sys := systemOf(t, threeActions, "")
	up, down, reset := [4]int{1, 2, 3, 0}, [4]int{0, 0, 1, 2}, [4]int{}
	right := [3][4]int{up, down, reset}
	for action := range right {
		for _, effect := range [][4]int{up, down, reset, {0, 1, 2, 3}, {9, 9, 9, 9}} {
			var c counter
			code := right
			code[action] = effect
			got := outcomeOf(t, sys, implementationOf(func(step Step) error {
				switch step.Action {
				case "init":
					c.N = 0
				case "Down":
					c.N = code[1][c.N]
				case "Reset":
					c.N = code[2][c.N]
				default:
					c.N = code[0][c.N]
				}
				return nil
			}, func() counter { return c }))
			if strings.Contains(got, "passed") != (code == right) {
				t.Errorf("%v: %s", code, got)
			}
		}
	}
}

// If the source lacks the names, code that performs one action in place of another must still fail.
func TestDriverWithoutLiteralNames(t *testing.T) {
	sys := systemOf(t, threeActions, "")
	up, down, reset := [4]int{1, 2, 3, 0}, [4]int{0, 0, 1, 2}, [4]int{}
	for _, code := range [][3][4]int{{up, down, reset}, {up, up, reset}, {up, reset, reset}, {up, reset, down}} {
		var c counter
		impl := implementationOf(func(step Step) error {
			switch strings.ToLower(step.Action) {
			case "init":
				c.N = 0
			case "down":
				c.N = code[1][c.N]
			case "reset":
				c.N = code[2][c.N]
			default:
				c.N = code[0][c.N]
			}
			return nil
		}, func() counter { return c })
		impl.source = nil
		if got := outcomeOf(t, sys, impl); strings.Contains(got, "passed") != (code == [3][4]int{up, down, reset}) {
			t.Errorf("%v: %s", code, got)
		}
	}
}

type strictCounter struct {
	t *testing.T
	counter
}

func (c *strictCounter) apply(step Step) error {
	switch step.Action {
	case "init", "Reset":
		c.N = 0
	case "Up":
		c.N = (c.N + 1) % 4
	case "Down":
		c.N--
	default:
		c.t.Fatalf("unknown action %s", step.Action)
	}
	return nil
}

func TestDriverReceivesOnlyInnerNames(t *testing.T) {
	c := &strictCounter{t: t}
	drive(t, systemOf(t, threeActions, ""), implementationOf(c.apply, func() counter { return c.counter }), optionsOf(nil))
}

func TestWarningNeedsNoVerboseFlag(t *testing.T) {
	if testing.Verbose() {
		t.Skip("with -v, the warning is in the log")
	}
	sys := systemOf(t, counterModule+`Never == n = 9 /\ UNCHANGED <<n, h>>  Next == Never \/ (Up /\ Keep)`, "")
	out, err := os.Create("stderr")
	if err != nil {
		t.Fatal(err)
	}
	defer out.Close()
	defer func(stderr *os.File) { os.Stderr = stderr }(os.Stderr)
	os.Stderr = out
	var c counter
	drive(t, sys, implementationOf(func(step Step) error {
		if c.N = (c.N + 1) % 4; step.Action == "init" {
			c.N = 0
		}
		return nil
	}, func() counter { return c }), optionsOf(nil))
	text, _ := io.ReadAll(io.NewSectionReader(out, 0, 1<<20))
	if want := "mctest: TestWarningNeedsNoVerboseFlag: No test takes 1 action of the model: Never.\n"; !strings.Contains(string(text), want) {
		t.Errorf("standard error has %q, want %q", text, want)
	}
}
