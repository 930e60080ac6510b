package suite_test

import (
	"testing"

	"mc/invariants/kafka"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/suite"
	"mc/specs"
)

type ownEntry struct{ registry.Entry }

func TestResolveReturnsTheProgramsOwnEntry(t *testing.T) {
	own := ownEntry{registry.Of(*kafka.Template)}
	s := suite.Suite{Models: registry.Models{own}, Specs: suite.Specs{Files: specs.Files}}
	spec, err := specfile.Parse("own.yaml", []byte("name: own\nmodel: kafka\nmode: epoch\n"))
	if err != nil {
		t.Fatal(err)
	}
	if entry, err := s.Resolve(spec); err != nil || entry != registry.Entry(own) {
		t.Errorf("got a %T (%v), want the registered entry", entry, err)
	}
}
