package termination

import (
	"testing"

	"mc/internal/test/published"
	"mc/model/modeltest"
)

func TestConform(t *testing.T) { modeltest.Conform(t, group{4}.model(), 300) }

func TestFigures(t *testing.T) {
	published.Hold(t, group{4}.model(), published.Figures{
		Distinct: 4097, Generated: 53271, Depth: 14,
		Levels:  []int{17, 60, 154, 310, 485, 631, 700, 644, 505, 331, 170, 70, 19, 1},
		Repeats: -1,
		Fired:   map[string]int{"Detect": 2, "Terminate": 8196, "Send": 32768, "Receive": 12288},
	})
}

func TestRuns(t *testing.T) {
	published.Runs(t, group{4}.model(), true, notices.Under(looks))
	published.Runs(t, group{4}.model(), false, notices)
}
