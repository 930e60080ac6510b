package explorer_test

import (
	"errors"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/model"
)

// The model waits in a state after the violation until two progress reports have arrived.
func TestProgressNamesAViolation(t *testing.T) {
	testtier.Long(t)
	reports := make(chan explorer.Progress, 1000)
	var during explorer.Progress
	m := &model.Model[uint8]{
		Name: "counter",
		Init: func(add func(uint8)) { add(0) },
		Rules: []model.Rule[uint8]{{Name: "Add", Expand: func(s *uint8, out *model.Steps[uint8]) {
			if *s < 9 {
				*out.Step()++
			} else if during.Elapsed == 0 {
				for range len(reports) + 2 {
					during = <-reports
				}
			}
		}}},
		Properties: []model.Property[uint8]{model.Invariant("not-two", "", func(s *uint8) error {
			if *s == 2 {
				return errors.New("the counter is 2")
			}
			return nil
		})},
	}
	var last explorer.Progress
	_, err := explorer.Check(t.Context(), m, explorer.Options{Workers: 1, KeepGoing: true, Progress: func(p explorer.Progress) {
		last = p
		reports <- p
	}})
	if err != nil || during.Violated != "not-two" || last.Doing != "building the trace" {
		t.Errorf("got the reports %+v and %+v, and the error %v", during, last, err)
	}
}
