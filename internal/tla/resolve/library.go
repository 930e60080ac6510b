package resolve

import (
	"embed"
	"io/fs"
	"slices"
	"strings"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// libraryFiles holds the built-in modules. They import only each other, so a
// user's module of the same name cannot change them. The theorem modules of
// TLAPS have their definitions but not their theorems.
//
//go:embed modules/*.tla
var libraryFiles embed.FS

// In a built-in module, the body of a definition may be one of these markers.
const (
	nativeMarker      = "NATIVE"      // package builtin or effect has the operator, and TLC has it in Java
	acceleratedMarker = "ACCELERATED" // package builtin has the operator, but TLC evaluates its definition
	unsupportedMarker = "UNSUPPORTED" // evaluating the operator is an error
)

var (
	// standardModules are the modules whose names a user cannot define again.
	standardModules = []string{"Naturals", "Integers", "Reals", "Sequences", "FiniteSets", "Bags", "TLC"}
	// toolModules are the other modules that TLC implements itself.
	toolModules = []string{"TLCExt", "Json", "Randomization", "_Possible"}
)

// Modules returns the names of the built-in modules in alphabetical order.
func Modules() []string {
	var names []string
	for _, entry := range must(fs.ReadDir(libraryFiles, "modules")) {
		names = append(names, withoutExtension(entry.Name()))
	}
	return names
}

// libraryDir precedes the file name of each built-in module.
const libraryDir = "<built-in>/"

// InLibrary reports whether an expression is in the text of a built-in module.
func InLibrary(e *ir.Expr) bool {
	return e.Span.IsValid() && strings.HasPrefix(e.Span.File.Name, libraryDir)
}

// parseLibrary returns nil if no built-in module has the name.
func parseLibrary(name string) *syntax.Module {
	data, err := libraryFiles.ReadFile("modules/" + name + ".tla")
	if err != nil {
		return nil
	}
	return must(syntax.Parse(source.NewFile(libraryDir+name+".tla", data)))
}

// loadLibrary returns nil if no built-in module has the name.
func (l *loader) loadLibrary(name string) *module {
	if l.libraries[name] == nil {
		if tree := parseLibrary(name); tree != nil {
			l.libraries[name] = bindModule(l, tree, true)
		}
	}
	return l.libraries[name]
}

// markedBody returns the body of a primitive, or nil if def has no marker.
func (m *module) markedBody(def *syntax.OperatorDef) *term {
	if !m.library {
		return nil
	}
	switch at := def.Body.Where(); at.Text() {
	case nativeMarker, acceleratedMarker:
		return &term{op: ir.Builtin, span: at, text: m.name + "!" + def.Name.Name}
	case unsupportedMarker:
		return &term{op: ir.Unsupported, span: at, text: "the operator " + def.Name.Name + " of module " + m.name}
	}
	return nil
}

// exportStrength returns the strength with which importers get the symbol s of m.
func (m *module) exportStrength(s *symbol) strength {
	switch own := m.scope.strengths[s.name]; {
	case !m.library || own == retired:
		return own
	case m.name == "Bags" && s.module.name == "TLC", m.name == "TLCExt" && s.name == "Trace":
		return retired
	case !slices.Contains(standardModules, m.name):
		return weak
	}
	return firm
}

func (m *module) ownDefinitions() []*symbol {
	var own []*symbol
	for s := range m.scope.all() {
		if s.kind == definitionSymbol && s.module == m && s.target == nil && !s.theorem {
			own = append(own, s)
		}
	}
	return own
}

func sameSignature(a, b *symbol) bool { return slices.EqualFunc(a.params, b.params, sameSignature) }
