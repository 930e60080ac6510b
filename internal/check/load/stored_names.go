package load

import (
	"strings"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
)

// storedNamesFile maps the spec names in stored traces and runs to the current ones.
const storedNamesFile = "help/stored-names.yml"

// currentSpecName migrates the name of a built-in spec in a stored file. It keeps other names.
func currentSpecName(specs suite.Specs, name string) string {
	text, _ := registry.ReadData(specs.Files, storedNamesFile) // A program need not have the file.
	for line := range strings.Lines(string(text)) {
		if current, ok := strings.CutPrefix(line, name+": "); ok {
			return strings.TrimSpace(current)
		}
	}
	return name
}
