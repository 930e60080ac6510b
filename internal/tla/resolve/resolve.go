// Package resolve turns a TLA+ module and its TLC configuration into an ir.Spec.
//
// It works in four steps.
//
//  1. The loader finds and parses modules. The binder turns each module into
//     symbols and terms, and reports undefined names and wrong arities.
//  2. checkLevels reports level errors in every definition, used or not.
//  3. The configuration becomes a set of overrides.
//  4. The lowerer copies the terms that the model uses into the IR, once for
//     each instance, and applies substitutions and overrides on the way.
//
// Proofs are not resolved. The first two steps collect their errors, and the others stop
// at the first. A step fails by panicking with a *source.Diagnostic, which Load recovers and returns.
package resolve

import (
	"io/fs"
	"regexp"
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// Nested instances can grow exponentially, so their expansion has limits.
const (
	maxImportedNames = 500_000
	maxExpressions   = 1_000_000
	maxNesting       = 200 // of instances, and of definitions in a SPECIFICATION
)

// Options selects a model.
type Options struct {
	// Module is the path of the root module.
	Module string
	// Config is the path of the configuration. The default is Module with the
	// extension .cfg or, if that file is absent, a CONFIG section of Module.
	Config string
	// RequireConfig denies a module its default configuration.
	RequireConfig bool
	// Library lists the directories that are searched for a module after the
	// directory of Module and before the built-in modules.
	Library []string
	// Set overrides the configuration. It maps the name of a constant or
	// definition to a value in configuration syntax, or to "<- Name".
	Set map[string]string
	// Literal names the settings in which a word is a model value even if it replaces a string.
	Literal []string
	// AllowAmbiguous turns the errors of refuseAmbiguous into warnings.
	AllowAmbiguous bool
	// Lenient keeps a stale PlusCal translation, and only warns about a misspelled setting.
	Lenient bool
	// OtherSide selects the second side of a module whose algorithm and translation both need a check.
	OtherSide bool
	// OnAmbiguity, if set, is called for each such module, even if loading then fails.
	OnAmbiguity func()
	// Check, if not nil, replaces the INVARIANT and PROPERTY sections by these definitions.
	Check []string
	// Predicates are expressions about a state or a step. They can use the names of a Scope.
	Predicates []*source.File
	// DefinitionsOnly loads a model without assumptions, properties or behavior. The default
	// configuration is then optional, and a constant needs a value only if it is evaluated.
	DefinitionsOnly bool
	// TemporalActions accepts a temporal formula as INIT or NEXT.
	TemporalActions bool
	// Invariants and Postconditions list expressions that are checked in addition. The text of each is its name.
	Invariants, Postconditions []string
	// CyclicOverrides lets the body of a replacement refer to the definition that it replaces.
	CyclicOverrides bool
	// Cancelled, if set, is polled before each file is read. Load fails if it returns true.
	Cancelled func() bool
	// ReadFile defaults to source.ReadFile.
	ReadFile func(path string) (*source.File, error)
}

// Load reads and resolves a model. The error is a *source.Diagnostic.
func Load(options Options) (*ir.Spec, error) {
	spec, _, err := LoadWithScope(options)
	return spec, err
}

// LoadWithScope is like Load, and also returns the Scope for further expressions.
func LoadWithScope(options Options) (spec *ir.Spec, scope Scope, err error) {
	l := newLoader(options)
	defer l.noteTranslations(&err)
	defer source.Catch(&err)
	var invariants, postconditions []syntax.Ident
	root := l.checkedRoot(func(root *module) {
		invariants, postconditions = l.defineExpressions(root, options.Invariants), l.defineExpressions(root, options.Postconditions)
	})
	cfg := l.loadConfig(root)
	cfg.Invariants, cfg.Postconditions = append(cfg.Invariants, invariants...), append(cfg.Postconditions, postconditions...)
	unknown := l.applySettings(cfg, root, options.Set)
	l.refuseMisspelledBooleans(cfg)
	spec, scope = buildModel(root, cfg, l)
	spec.Unconfigured = l.reportMissingConfig(spec)
	spec.Sources, spec.Warnings = slices.Clip(l.sources), slices.Clip(l.warnings)
	l.ignoreFairness(spec)
	spec.UnknownStrings, spec.HasMisspelling = unknown, l.hasMisspelling
	scope.model.loaded, l.Cancelled = true, nil
	return spec, scope, nil
}

// Parse performs the steps that need no configuration. It also returns the files that
// it read before an error.
func Parse(options Options) (sources []ir.Source, warnings []ir.Warning, err error) {
	l := newLoader(options)
	defer func() { sources, warnings = l.sources, l.warnings }()
	defer source.Catch(&err)
	l.checkedRoot(func(*module) {})
	return
}

var moduleHeader = regexp.MustCompile(`----\s*MODULE\s+(\w+)`)

// Text resolves a model whose root module, configuration and other modules are
// given as text. Each file takes the name of its module.
func Text(root, cfg string, others ...string) (*ir.Spec, error) {
	return Load(inMemory(root, cfg, others...))
}

func inMemory(root, cfg string, others ...string) Options {
	name := func(text string) string {
		if match := moduleHeader.FindStringSubmatch(text); match != nil {
			return match[1]
		}
		return "Spec"
	}
	files := map[string]string{name(root) + ".tla": root, name(root) + ".cfg": cfg}
	for _, text := range others {
		files[name(text)+".tla"] = text
	}
	return Options{Module: name(root) + ".tla", ReadFile: func(path string) (*source.File, error) {
		text, ok := files[path]
		if !ok {
			return nil, fs.ErrNotExist
		}
		return source.NewFile(path, []byte(text)), nil
	}}
}
