package resolve

// This file compares the strings of the settings with those of the specification.

import (
	"slices"

	"mc/internal/tla/config"
	"mc/internal/tla/ir"
)

// stringLiterals returns the strings of the user's modules and of a configuration. A comment has none.
func (l *loader) stringLiterals(cfg *config.Config) map[string]bool {
	literals := map[string]bool{}
	for _, m := range l.modules {
		for _, text := range m.tree.Strings {
			literals[text] = true
		}
	}
	for _, a := range cfg.Constants {
		for _, v := range append(slices.Clone(a.Args), a.Value) {
			for _, e := range leaves(v) {
				if e.Kind == config.String {
					literals[e.Text] = true
				}
			}
		}
	}
	return literals
}

// unknownStrings returns the strings in the text of a setting that are not among the literals.
func unknownStrings(key, text string, literals map[string]bool) (list []ir.UnknownString) {
	for _, e := range leaves(parseSetting(text)) {
		unknown := ir.UnknownString{Setting: key, Literal: e.String()}
		if e.Kind == config.String && !literals[e.Text] && !slices.Contains(list, unknown) {
			list = append(list, unknown)
		}
	}
	return list
}
