package cause

import (
	"testing"

	"mc/model"
)

func TestConflictingRecordsHaveDifferentNames(t *testing.T) {
	own := record{0, model.Cell{Text: "r1", Epoch: 0}}
	for want, log := range map[string][]model.Cell{
		"b2 keeps r1 at offset 0, where b1 has no record.":              nil,
		"b2 keeps r1 at offset 0, where b1 has r2.":                     {{Text: "r2", Epoch: 1}},
		"b2 keeps r1 (epoch 0) at offset 0, where b1 has r1 (epoch 1).": {{Text: "r1", Epoch: 1}},
	} {
		if got := conflictSentence("b2", own, replica{name: "b1", log: log}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
