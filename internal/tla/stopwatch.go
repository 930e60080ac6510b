package tla

// This file times the steps of a simulation. All walks have the same distribution, so the steps that
// the evaluator has taken show what the steps of the compiled code would have cost it.

import (
	"time"

	"mc/internal/base/cputime"
)

// clocks are the sources of time of a recoder.
type clocks struct {
	// cpu times the laps of a simulation. It includes garbage collection, and ignores other processes.
	cpu func() time.Duration
	// wall times the batches of a trial, which are too short for the CPU clock of some systems.
	wall func() time.Time
}

// defaultClocks is a variable so that no test depends on the speed of the machine.
var defaultClocks = clocks{cputime.Total, time.Now}

// A stopwatch measures laps, each of which has the steps between two calls of Recode.
type stopwatch struct {
	began time.Duration // the CPU time at the start of the current lap
	steps int64         // before the current lap

	evaluatorLaps int
	perStep       float64 // the time of the evaluator, in nanoseconds

	lost      time.Duration // by the compiled code, less its gains
	allowance time.Duration // the loss that the code may cause while it fills its tables
}

// endLap records the lap that ends at a time, after the given total of steps.
func (w *stopwatch) endLap(now time.Duration, steps int64, compiled bool) {
	spent, taken := now-w.began, float64(steps-w.steps)
	w.steps = steps
	switch {
	case taken == 0:
	case compiled:
		const tolerance = 5 // perStep comes from a few short laps, so a fifth more proves no loss.
		expected := time.Duration(taken * w.perStep)
		w.lost += min(0, spent-expected) + max(0, spent-expected-expected/tolerance)
	default:
		if w.evaluatorLaps++; w.evaluatorLaps <= 2 {
			w.perStep = float64(spent) / taken
		} else {
			w.perStep = (w.perStep + float64(spent)/taken) / 2
		}
	}
}

// knowsEvaluator reports whether perStep is reliable. The first lap fills the caches, and its walks evaluate every action.
func (w *stopwatch) knowsEvaluator() bool { return w.evaluatorLaps >= 2 }

// openAccount starts to compare compiled code with the evaluator. Each worker fills its own tables.
func (w *stopwatch) openAccount(workers int) {
	const least, share = 250 * time.Millisecond, 16
	soFar := time.Duration(float64(w.steps) * w.perStep)
	w.lost, w.allowance = 0, max(least*time.Duration(workers), soFar/share)
}

// hasLostTooMuch reports whether the compiled code has exceeded its allowance.
func (w *stopwatch) hasLostTooMuch() bool { return w.lost > w.allowance }
