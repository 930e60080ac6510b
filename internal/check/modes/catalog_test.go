package modes_test

import (
	"strings"
	"testing"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/predicate"
	"mc/specs"
)

func TestOf(t *testing.T) {
	join := func(e *registry.Entry) *registry.Entry { return e.WithFiles(specs.Files) }
	derive := func(e *registry.Entry) *registry.Entry {
		return e.Starting([]model.Given{}).Asking([]predicate.Question{{}})
	}
	original, fork := registry.Of(*kafka.Template), *kafka.Template
	fork.Name = "fork"
	for name, c := range map[string]struct {
		entry                 *registry.Entry
		hasModes, hasTheorems bool
	}{
		"joined":             {join(original), true, true},
		"not joined":         {original, false, false},
		"derived from it":    {derive(join(original)), true, true},
		"derived, then join": {join(derive(original)).Asking(nil).Starting(nil), true, true},
		"renamed":            {join(registry.Of(fork)), true, false},
		"another model":      {join(registry.Of(model.Template[uint8]{Name: "fork"})), false, false},
		"no model":           {nil, false, false},
	} {
		catalog := modes.Of(c.entry)
		if hasModes := catalog != nil; hasModes != c.hasModes {
			t.Errorf("%s: has modes: %v", name, hasModes)
		} else if hasModes && (catalog.Proofs != nil) != c.hasTheorems {
			t.Errorf("%s: the theorems are %v", name, catalog.Proofs)
		}
	}
}

func TestArgsNameACopy(t *testing.T) {
	fork := *kafka.Template
	fork.Name = "fork"
	s, err := modes.Of(registry.Of(fork).WithFiles(specs.Files)).Scenario(modes.Question{Mode: "epoch"}, "--")
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(s.Args("--"), " "); got != "--mode epoch --crashes 1 --model fork" {
		t.Errorf("the arguments are %s", got)
	}
}
