package stateview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
	"mc/model"
)

// logOfEpochs is a log of records m0, m1, ... with these epochs.
func logOfEpochs(hw int, epochs ...int) model.Log {
	l := model.Log{HighWatermark: hw}
	for i, e := range epochs {
		l.Cells = append(l.Cells, model.Cell{Text: fmt.Sprint("m", i), Epoch: e})
	}
	return l
}

type change struct{ was, is model.Log }

func gridOf(changes []change) Grid {
	var before, after model.View
	for i := range changes {
		before.Lanes = append(before.Lanes, model.Lane{Name: fmt.Sprint("b", i), Log: &changes[i].was})
		after.Lanes = append(after.Lanes, model.Lane{Name: fmt.Sprint("b", i), Log: &changes[i].is})
	}
	var l Ledger
	l.Add(before)
	l.Add(after)
	return l.Grid(before, after)
}

func TestRuns(t *testing.T) {
	ten := logOfEpochs(10, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)
	fifteen := logOfEpochs(10, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)
	newer := logOfEpochs(10, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1)
	for _, c := range []struct {
		name string
		logs []change
		n    int
		want []Run
	}{
		{"one run", []change{{ten, ten}}, 10, []Run{{0, 10}}},
		{"the high watermark divides", []change{{fifteen, fifteen}}, 15, []Run{{0, 10}, {10, 15}}},
		{"what is written divides", []change{{ten, fifteen}}, 15, []Run{{0, 10}, {10, 15}}},
		{"what is cut divides", []change{{fifteen, ten}}, 15, []Run{{0, 10}, {10, 15}}},
		{"another log divides", []change{{fifteen, fifteen}, {newer, newer}}, 15, []Run{{0, 10}, {10, 13}, {13, 14}, {14, 15}}},
	} {
		t.Run(strings.ReplaceAll(c.name, " ", "-"), func(t *testing.T) {
			if got := gridOf(c.logs).Runs(true); !slices.Equal(got, c.want) {
				t.Errorf("got %v, want %v", got, c.want)
			}
			if got := gridOf(c.logs).Runs(false); len(got) != c.n {
				t.Errorf("short logs were folded: %v", got)
			}
		})
	}
}

func TestRunsCoverEveryOffsetOnce(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		logs := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) change {
			epochs := rapid.SliceOfN(rapid.IntRange(0, 2), 0, 16)
			return change{logOfEpochs(0, epochs.Draw(t, "was")...), logOfEpochs(rapid.IntRange(0, 16).Draw(t, "hw"), epochs.Draw(t, "is")...)}
		}), 1, 4).Draw(t, "logs")
		grid, at, width := gridOf(logs), 0, 0
		// kind is what a picture must tell apart, computed from the logs alone.
		kind := func(l change, o int) string {
			switch {
			case o < len(l.is.Cells):
				return fmt.Sprint(l.is.Cells[o].Epoch, o < len(l.was.Cells) && l.was.Cells[o] == l.is.Cells[o])
			case o < len(l.was.Cells):
				return fmt.Sprint("removed ", l.was.Cells[o].Epoch)
			}
			return ""
		}
		for _, run := range grid.Runs(true) {
			if run.From != at || run.Past <= run.From {
				t.Fatalf("run %v after offset %d", run, at)
			}
			for i, l := range logs {
				width = max(width, len(l.was.Cells), len(l.is.Cells), l.is.HighWatermark)
				for o := run.From + 1; o < run.Past; o++ {
					if kind(l, o) != kind(l, run.From) || l.is.HighWatermark == o {
						t.Fatalf("run %v hides offset %d of %+v", run, o, l)
					}
				}
				if records := grid[fmt.Sprint("b", i)].At(run); kind(l, run.From) != "" && records[len(records)-1].Offset != run.Past-1 {
					t.Fatalf("run %v has the records %v", run, records)
				}
			}
			at = run.Past
		}
		if at != width {
			t.Fatalf("the runs end at %d, want %d", at, width)
		}
	})
}
