// Package tla loads a TLA+ specification and its TLC configuration as a model that mc can check.
//
// Call [Load], and pass the result to mctest.CheckTLA in a test. To run a search from your own
// code, pass the result of its System method to explorer.CheckSystem.
//
// The types of this package are aliases. To list all their fields and methods, run go doc on the
// type in the package internal/tla.
package tla

import "mc/internal/tla"

type (
	// Spec is a TLA+ specification with its configuration applied, as [Load] returns it. It is safe
	// for concurrent use. Its method System returns the model for package explorer, and Checks
	// returns the names of the properties that the configuration checks.
	Spec = tla.Spec

	// Options controls how [Load] reads a specification. With the zero value, Load reads the
	// configuration Spec.cfg beside the module Spec.tla. These are the main fields:
	//
	//   - Config is the path of another configuration.
	//   - Library lists more directories in which to look for modules.
	//   - Set overrides constants, with values such as "3" or "{a, b}".
	//   - Check lists the definitions to check instead of the configuration's INVARIANT and
	//     PROPERTY sections.
	Options = tla.Options

	// Error is an error in a module or a configuration, with its Kind, Position and Message. [Load]
	// returns it as an *Error. The error of a search wraps one if an expression cannot be
	// evaluated.
	Error = tla.Error
)

// Load reads the TLA+ module at path and the modules that it uses, applies the TLC configuration,
// and checks the module's assumptions. It reports a problem in those files as an *[Error].
func Load(path string, o Options) (*Spec, error) { return tla.Load(path, o) }
