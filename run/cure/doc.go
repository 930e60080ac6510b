// Package cure replays a trace on another protocol version or with other constants, and
// names the fix that removes a counterexample.
//
//	owner, err := cure.Owner(models, trace)
//	comparison, err := cure.Rules{As: "kip-101"}.Compare(models, trace)
//
// This package forwards to the diagnosis that mc's commands use, which
// docs/reference/checking.md describes.
package cure
