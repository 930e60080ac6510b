package model_test

import (
	"sync"
	"testing"

	"mc/model"
)

// The race detector reports a write to the shared model.
func TestTemplateMayReturnOneModel(t *testing.T) {
	shared := &model.Model[uint8]{Name: "shared"}
	template := model.Template[uint8]{Name: shared.Name,
		Constants: func(map[string]string) ([]model.Constant, error) { return nil, nil },
		New:       func(model.Values) (*model.Model[uint8], error) { return shared, nil }}
	var builds sync.WaitGroup
	for range 2 {
		builds.Go(func() {
			if m, _, err := template.Build(nil); m != shared || err != nil {
				t.Errorf("Build returned another model, or the error %v", err)
			}
		})
	}
	builds.Wait()
}
