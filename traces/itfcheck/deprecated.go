// Package itfcheck is the former location of mc/traces/render/itf/itfcheck.
package itfcheck

import "mc/traces/render/itf/itfcheck"

// Trace returns the first violation of the Informal Trace Format in text.
//
// Deprecated: Use [itfcheck.Trace] in mc/traces/render/itf/itfcheck.
func Trace(text []byte) error { return itfcheck.Trace(text) }
