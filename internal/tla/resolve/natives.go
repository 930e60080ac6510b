package resolve

// This file decides when a user's copy of a published module gets the native operators.

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"mc/internal/tla/syntax"
)

// publishedDigests identifies every published version of the definitions that the native
// operators stand for or depend on. Each line is "Module.Name digest...".
// TestPublishedDigests generates it.
//
//go:embed modules/digests.txt
var publishedDigests string

// digest identifies the text of a definition, apart from layout and comments.
// It passes the names in the definition to visit.
func digest(u syntax.Unit, visit func(name string)) string {
	return fmt.Sprintf("%.6x", sha256.Sum256([]byte(syntax.Shape(u, visit))))
}

// isPublished reports whether s and the definitions that it uses are built in, or are
// copies of published definitions. It assumes that those in seen are.
func isPublished(s *symbol, seen map[*symbol]bool) bool {
	if s = s.origin(); s.kind == languageSymbol || s.module.library || seen[s] {
		return true
	}
	seen[s] = true
	if s.unit == nil {
		return false
	}
	_, rest, _ := strings.Cut(publishedDigests, "\n"+s.module.name+"."+s.name+" ")
	line, _, _ := strings.Cut(rest, "\n")
	var uses []*symbol
	known := slices.Contains(strings.Fields(line), digest(s.unit, func(name string) {
		if used := s.module.scope.lookup(name); used != nil && used.kind == definitionSymbol && used.declaredBefore(s) {
			uses = append(uses, used)
		}
	}))
	return known && !slices.ContainsFunc(uses, func(used *symbol) bool { return !isPublished(used, seen) })
}

// declaredBefore reports whether the definition of user can refer to s. Otherwise the
// name of s is a bound identifier there.
func (s *symbol) declaredBefore(user *symbol) bool {
	return s.recursive || s.span.File != user.span.File || s.span.Start < user.span.Start
}

// rewrittenOverrides are operators that TLC has in Java and the built-in modules define in TLA+.
var rewrittenOverrides = []string{"GraphViz!DotDiGraph", "SVG!NodeOfRingNetwork", "VectorClocks!CausalOrder"}

// replacesCopies reports whether TLC ignores the published definition of the built-in symbol s.
func (s *symbol) replacesCopies() bool {
	return s.primitive && s.body.span.Text() != acceleratedMarker || s.module != nil && slices.Contains(rewrittenOverrides, s.module.name+"!"+s.name)
}

// adoptNatives replaces definitions in a user's copy of a built-in module by the native
// operators. Names such as Graphs are also natural for unrelated modules, so it replaces
// only published definitions. The modules that are part of TLC are an exception: TLC
// replaces their definitions whatever they say, and the published ones are placeholders.
func (l *loader) adoptNatives(m *module) {
	library := l.loadLibrary(m.name)
	if library == nil {
		return
	}
	for _, s := range m.ownDefinitions() {
		native := library.scope.symbols[s.name]
		if native == nil || !native.replacesCopies() || !sameSignature(s, native) {
			continue
		}
		if !isPublished(s, map[*symbol]bool{}) {
			if !slices.Contains(standardModules, m.name) && !slices.Contains(toolModules, m.name) {
				continue
			}
			l.warn(s.span, "this definition of %s is ignored, because %s is a standard module; rename the module to use it", s.name, m.name)
		}
		s.primitive, s.params, s.body = native.primitive, native.params, native.body
	}
}
