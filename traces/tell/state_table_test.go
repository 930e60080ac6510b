package tell

import (
	"strings"
	"testing"

	"mc/internal/base/term"
	"mc/model"
	"mc/traces"
)

// TestStateTableFitsEveryWidth checks that a narrow terminal gets the same values as a list.
func TestStateTableFitsEveryWidth(t *testing.T) {
	frame := func(records, hw int) (f traces.Frame) {
		cells := []model.Cell{{Text: "r1"}}
		f.View.Lanes = []model.Lane{
			{Name: "b1", Log: &model.Log{Cells: cells[:records], HighWatermark: hw}},
			{Name: "b2", Log: &model.Log{}},
		}
		return f
	}
	f := &traces.File{Model: "m", Verdict: model.Violated, Start: frame(0, 0), Steps: []traces.Event{
		{Title: "b1 appends a record whose title needs more than one line in most terminals", Frame: frame(1, 0)},
		{Title: "b1 waits", Frame: frame(1, 1)},
	}}
	for width := 30; width <= 130; width++ {
		var out strings.Builder
		if err := Brief(&out, f, Options{Short: true, Width: width}); err != nil {
			t.Fatal(err)
		}
		want := "2 b1 waits; b1 commits r1 <- violation 1 1 0 0"
		if width < 57 {
			want = "2 b1 waits; b1 commits r1 <- violation b1: LEO 1, HW 1"
		}
		if !strings.HasSuffix(strings.Join(strings.Fields(out.String()), " "), want) {
			t.Errorf("width %d: want the ending %q:\n%s", width, want, &out)
		}
		for line := range strings.SplitSeq(out.String(), "\n") {
			if term.Width(line) > width {
				t.Errorf("width %d: %q is too long", width, line)
			}
		}
	}
}
