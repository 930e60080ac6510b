package stateview

import (
	"slices"
	"testing"

	"mc/model"
)

func TestUnflushedRecords(t *testing.T) {
	volatile := Durability{"controller", 2}
	for name, c := range map[string]struct {
		durability Durability
		fields     []model.Field
		want       []bool
	}{
		"power never fails":          {Durability{}, nil, []bool{false, false, false}},
		"the replica never flushes":  {volatile, nil, []bool{false, true, true}},
		"part of the log is flushed": {volatile, []model.Field{{Name: flushedField, Value: "2"}}, []bool{false, false, true}},
	} {
		lane := model.Lane{Name: "b1", Fields: c.fields, Log: &model.Log{Cells: []model.Cell{{}, {Text: "a"}, {Text: "b"}}}}
		painter := Painter{Durability: c.durability}
		var got []bool
		for _, r := range painter.Next(model.View{Lanes: []model.Lane{lane}}, nil).Nodes[0].Log.Records {
			got = append(got, r.Unflushed)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
