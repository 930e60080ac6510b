// Package tla loads a TLA+ specification and its TLC configuration as a model that mc can check.
package tla

import "mc/internal/tla"

type (
	// Spec is a loaded specification.
	Spec = tla.Spec
	// Options select the configuration, the constants and the properties.
	Options = tla.Options

	// Error is a problem in a module or a configuration.
	Error = tla.Error
)

// Load parses the modules, applies the configuration and checks the assumptions.
func Load(path string, o Options) (*Spec, error) { return tla.Load(path, o) }
