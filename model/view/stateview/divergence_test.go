package stateview

import (
	"testing"

	"mc/model"
)

func TestDivergence(t *testing.T) {
	a, b, laterA, expired := model.Cell{Text: "a"}, model.Cell{Text: "b"}, model.Cell{Text: "a", Epoch: 1}, model.Cell{}
	log := func(hw int, cells ...model.Cell) *model.Log { return &model.Log{Cells: cells, HighWatermark: hw} }
	for name, c := range map[string]struct {
		first, second *model.Log
		offset        int // -1 without a conflict
	}{
		"different records":       {log(2, a, a), log(2, a, b), 1},
		"different epochs":        {log(1, a), log(1, laterA), 0},
		"above a high watermark":  {log(2, a, a), log(1, a, b), -1},
		"a prefix":                {log(2, a, b), log(2, a), -1},
		"a record has expired":    {log(2, expired, b), log(2, a, b), -1},
		"a participant lacks one": {log(1, a), nil, -1},
	} {
		got := Divergence(model.View{Lanes: []model.Lane{{Name: "b1", Log: c.first}, {Name: "controller"}, {Name: "b2", Log: c.second}}})
		if (got == nil) != (c.offset < 0) || got != nil && (got.Offset != c.offset || got.Replicas != [2]string{"b1", "b2"}) {
			t.Errorf("%s: got %+v, want offset %d", name, got, c.offset)
		}
	}
}
