package main

import "testing"

// TLC gives the same verdicts and counts for the shipped example.
func TestTruncationExample(t *testing.T) {
	matchOutput(t, []string{"check", "../../examples/tla"}, 0,
		`high-watermark +NoDataLoss violated after 6 steps`, `leader-epoch +NoDataLoss holds, no deadlock +\(820 states`)
}
