package mctest

import (
	"testing"
)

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
