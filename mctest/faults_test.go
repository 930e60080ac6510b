package mctest

import (
	"strings"
	"testing"
)

// A driver for release caf6cdcf may end the test when it receives a name that the release never sent.
func TestReleasedDriverReceivesOnlyOuterNames(t *testing.T) {
	for name, next := range map[string]string{
		"one inner action": `Next == (Up \/ Down \/ Reset) /\ Keep`,
		"invisible group":  `Mark == h' = 1  Clear == h' = 0  Tick == Up /\ h' = 0 /\ n < 3  Next == Tick \/ ((Mark \/ Clear) /\ UNCHANGED n)`,
	} {
		t.Run(name, func(t *testing.T) {
			sys := systemOf(t, counterModule+next, "")
			var c counter
			impl := implementationOf(func(step Step) error {
				switch {
				case step.Action == "init":
					c.N = 0
				case step.Action == "Next" && name == "invisible group":
				case step.Action == "Next" || step.Action == "Tick":
					c.N = (c.N + 1) % 4
				default:
					t.Fatalf("unknown action %s", step.Action)
				}
				return nil
			}, func() counter { return c })
			for _, mode := range []Option{Short(100), Walks(5, 10, 1)} {
				d, failed, err := searchByName(t, sys, impl, optionsOf([]Option{mode}))
				if failed != nil || err != nil {
					t.Fatal(failed, err)
				}
				if note := d.grouped(); !strings.Contains(note, "Next stands for") {
					t.Errorf("the log does not name the group: %q", note)
				}
			}
		})
	}
}

func TestReleasedDriverMayIgnoreTheName(t *testing.T) {
	sys := systemOf(t, counterModule+`Next == (Up \/ Down) /\ Keep`, "")
	alwaysUp := func(c *counter, _ Step) { c.N = (c.N + 1) % 4 }
	wantOutcome(t, sys, "passed", alwaysUp)
	wantOutcome(t, sys, "the model disables Down", alwaysUp, Refusals())
}

func TestWalksRefuseArgumentsThatTheImplementationChose(t *testing.T) {
	sys := systemOf(t, `VARIABLES id, n
Init == id = 0 /\ n = 0
Open == id = 0 /\ id' \in 1..100 /\ n' = n
Write(i) == id = i /\ n' = n + 1 /\ id' = id
Next == Open \/ \E i \in 1..100 : Write(i)`, "")
	type file struct{ ID, N int }
	for guarded, want := range map[bool]string{true: "passed", false: "the model disables Write(2)"} {
		wantOutcome(t, sys, want, func(f *file, step Step) {
			if step.Action == "Open" {
				f.ID = 2
			} else if Arg[int](step, "i") == 2 && (f.ID == 2 || !guarded) {
				f.N++
			}
		}, Walks(3, 5, 1), Refusals())
	}
}

func TestFaultsOfAnAccount(t *testing.T) {
	sys := systemOf(t, `VARIABLES balance, paid
Init == balance = 0 /\ paid = 0
Deposit == balance < 3 /\ balance' = balance + 1 /\ UNCHANGED paid
Pay(v) == v <= balance /\ balance' = balance - v /\ paid' = v
Close == balance' = 0 /\ paid' = 0
Next == Deposit \/ Close \/ \E v \in 1..2 : Pay(v)`, "")
	type account struct{ Balance, Paid int }
	for fault, want := range map[string]string{
		"none":               "passed",
		"off by one":         "the model disables Deposit",
		"write before guard": "the model disables Pay(",
		"partial reset":      "3  Close\nthe state differs",
	} {
		wantOutcome(t, sys, want, func(a *account, step Step) {
			switch step.Action {
			case "Deposit":
				if a.Balance < 3 || fault == "off by one" && a.Balance == 3 {
					a.Balance++
				}
			case "Pay":
				if v := Arg[int](step, "v"); v <= a.Balance {
					a.Balance, a.Paid = a.Balance-v, v
				} else if fault == "write before guard" {
					a.Paid = v
				}
			case "Close":
				if a.Balance = 0; fault != "partial reset" {
					a.Paid = 0
				}
			}
		}, Refusals())
	}
}

// The graph has Release(1) only, and the first state of its class enables that action.
func TestRefusalsInEachVisitedStateOfAView(t *testing.T) {
	sys := systemOf(t, lockModule+"\nHeld == n # 0", "VIEW Held")
	for checksOwner, want := range map[bool]string{true: "passed", false: "the model disables Release("} {
		wantOutcome(t, sys, want, func(c *counter, step Step) {
			switch p := Arg[int](step, "p"); {
			case step.Action == "Acquire" && c.N == 0:
				c.N = p
			case step.Action == "Release" && (c.N == p || !checksOwner):
				c.N = 0
			}
		}, Refusals())
	}
}
