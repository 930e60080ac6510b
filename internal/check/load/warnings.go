package load

// This file adds the warnings of specs and modules to the log of their target.

import (
	"strconv"

	"mc/internal/base/lazyregexp"
	"mc/internal/base/sourcefs"
	"mc/internal/check/specfile"
	"mc/internal/report/warning"
)

// Logging returns a copy of the loader that adds its warnings to a log.
func (l *Loader) Logging(log *warning.Log) *Loader {
	logging := *l
	logging.Warnings, logging.Suite.Warn = log, log.Warn
	return &logging
}

// SpecWarning converts one of the warnings of a resolved spec.
func SpecWarning(p *specfile.Problem) warning.Warning {
	w := warning.Warning{Kind: warning.Spec, Place: p.Place.String(), Message: p.Message, Long: p.Error()}
	if p.Place.Flag == "" {
		w.File, w.Line = p.Place.File, p.Place.Line
	}
	return w
}

// located matches FILE:LINE:COLUMN: MESSAGE, the form in which the API of package tla gives a place.
var located = lazyregexp.New(`(?s)^((.+?):(\d+):\d+): (.*)$`)

// moduleWarnings returns the function that receives the warnings of a TLA+ specification.
func moduleWarnings(log *warning.Log) func(string) {
	return func(text string) {
		w := warning.Warning{Kind: warning.Module, Message: text}
		if m := located.FindStringSubmatch(text); m != nil {
			if _, err := sourcefs.Stat(m[2]); err == nil { // A predicate or a setting has no file.
				w.Place, w.File, w.Message = m[1], m[2], m[4]
				w.Line, _ = strconv.Atoi(m[3]) // The pattern matches only digits.
			}
		}
		log.Add(w)
	}
}
