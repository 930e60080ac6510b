package cli

import (
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alecthomas/kong"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/cli/cmdbase"
	"mc/invariants/kafka"
	"mc/specs"
)

// A synonym of a renamed command or flag would never be suggested.
func TestSynonymsHaveTargets(t *testing.T) {
	s := suite.Suite{Models: registry.Models{registry.Of(*kafka.Template)}, Specs: suite.Specs{Files: specs.Files}}
	env := &environment{cmdbase.NewEnvironment(s, nil, io.Discard, io.Discard)}
	all, text := env.parser(&commands{}, nil).Model.Children, env.helpText()
	names := slices.Concat(slices.Collect(maps.Keys(synonyms)), slices.Collect(maps.Keys(text.Synonyms)))
	for _, kind := range slices.Concat(genericKinds, text.Files) {
		regexp.MustCompile(kind.Content)
		names = append(names, kind.Commands...)
	}
	constants := modes.Values(s.Models[0], nil)
	for _, name := range names {
		if constant, ok := strings.CutSuffix(name, "="); ok && constants[constant] != "" {
			continue
		}
		if !slices.ContainsFunc(all, func(c *kong.Node) bool { return c.Name == name || hasFlag(c, name) }) {
			t.Errorf("%s is not a command, a flag or a constant", name)
		}
	}
	if len(text.Synonyms) == 0 {
		t.Error("the help file was not read")
	}
}
