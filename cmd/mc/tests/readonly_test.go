package main

import (
	"testing"

	"mc/internal/core"
	"mc/internal/core/readonly"
	"mc/run/registry"
)

// The commands skip this check for the built-in models.
func TestModelsDoNotModifyTheirInput(t *testing.T) {
	for _, entry := range models() {
		sys, err := entry.(interface {
			System(registry.Job) (*core.System, error)
		}).System(registry.Job{})
		if err != nil {
			t.Fatal(err)
		}
		var search readonly.Search
		for _, p := range sys.Properties {
			search.Properties = append(search.Properties, p.Name)
		}
		if err := readonly.Check(t.Context(), sys, search); err != nil {
			t.Error(err)
		}
	}
}
