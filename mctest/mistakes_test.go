package mctest_test

import (
	"errors"
	"testing"
	"time"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/mctest"
	"mc/model"
)

type ledger struct {
	Log struct{ Written, Acked uint32 }
}

// newLedger returns a model with one mistake or peculiarity.
func newLedger(kind string) *model.Model[ledger] {
	write := func(s *ledger, out *model.Steps[ledger]) {
		if kind == "endless" {
			time.Sleep(time.Millisecond) // This keeps the search small.
		}
		out.Step().Log.Written++
	}
	ack := func(s *ledger, out *model.Steps[ledger]) {
		switch kind {
		case "writer":
			out.Step()
			s.Log.Acked++
		case "violation":
			out.Step().Log.Acked++
		case "excluded":
			out.Step().Log.Written = 9
		}
	}
	return &model.Model[ledger]{Name: "ledger",
		Init:   func(add func(ledger)) { add(ledger{}) },
		Within: func(s *ledger) bool { return s.Log.Written <= 2 || kind == "endless" },
		Rules:  []model.Rule[ledger]{{Name: "Write", Expand: write}, {Name: "Ack", Expand: ack}, {Name: "Off", Expand: ack, Absent: true}},
		Properties: []model.Property[ledger]{model.Invariant("safe", "Only written records are acknowledged.", func(s *ledger) error {
			if s.Log.Acked > s.Log.Written {
				return errors.New("an unwritten record is acknowledged")
			}
			return nil
		})},
	}
}

// checkLedger runs in a child process.
func checkLedger(t *testing.T, kind string) {
	switch kind {
	case "limited":
		mctest.Check(t, newLedger(kind), mctest.With(explorer.Options{MaxStates: 2}))
	case "slow implementation":
		var s ledger
		apply := func(step mctest.Step) error {
			time.Sleep(time.Millisecond)
			if s.Log.Written++; step.Action == "init" {
				s = ledger{}
			}
			return nil
		}
		mctest.Drive(t, newLedger("dead"), apply, func() ledger { return s }, mctest.Walks(1_000_000, 2, 1))
	default:
		mctest.Check(t, newLedger(kind), mctest.Expect("safe", model.HoldsWithinBounds))
	}
}

func TestDeadActionIsLogged(t *testing.T) {
	in(t, t.TempDir(), "ledger dead", true, nil, "these actions were never possible in any explored state: Ack\n")
	in(t, t.TempDir(), "ledger excluded", true, nil, "!never possible")
	in(t, t.TempDir(), "ledger limited", false, nil, "not decided", "!never possible")
}

func TestWriterFailsTheTest(t *testing.T) {
	in(t, t.TempDir(), "ledger writer", false, nil, "action Ack modifies its input state: s.Log.Acked changes from 0 to 1")
}

func TestTraceNamesNestedFields(t *testing.T) {
	dir := t.TempDir()
	in(t, dir, "ledger violation", false, nil, "{Written:0 Acked:1}")
	in(t, dir, "ledger violation", false, nil, "the search was skipped", "{Written:0 Acked:1}")
}

func TestStopsBeforeTheDeadline(t *testing.T) {
	testtier.Long(t)
	const stopped = "stopped shortly before the deadline of go test, after "
	args := []string{"-test.timeout=4s", "-test.short"}
	in(t, t.TempDir(), "ledger endless", false, args, stopped, " at depth ", "!test timed out", "!never possible")
	in(t, t.TempDir(), "ledger slow implementation", false, args, stopped, " with ", "!test timed out")
}
