package resolve

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"mc/internal/base/sourcefs"
	"mc/internal/tla/config"
	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/model/transition"
)

// A loader finds, parses and binds the files of one model.
type loader struct {
	Options
	language   *scope
	rootFile   *source.File
	modules    map[string]*module // the user's top-level modules
	libraries  map[string]*module // the built-in modules
	bound      []*module          // the user's modules, nested ones included, dependencies first
	loading    []string
	imported   int   // the number of names that EXTENDS and INSTANCE have copied
	instances  int32 // the number of INSTANCE statements
	sources    []ir.Source
	warnings   []ir.Warning
	misaligned []ir.Warning                  // the warnings about bullets
	algorithms map[*source.File]algorithm    // the PlusCal algorithms, by the user's file
	unchecked  map[*source.File][]ir.Warning // about an algorithm that is neither translated nor compared

	errors         *errorList // nil unless modules are being bound
	hasMisspelling bool       // see ir.Spec
	configMissing  bool       // the configuration is the default one
}

func newLoader(options Options) *loader {
	if options.ReadFile == nil {
		options.ReadFile = source.ReadFile
	}
	return &loader{Options: options, language: languageScope(), modules: map[string]*module{}, libraries: map[string]*module{},
		algorithms: map[*source.File]algorithm{}, unchecked: map[*source.File][]ir.Warning{}}
}

func (l *loader) warn(at source.Span, format string, args ...any) {
	l.warnings = append(l.warnings, ir.Warning{Span: at, Message: fmt.Sprintf(format, args...)})
}

// read returns nil if the file does not exist.
func (l *loader) read(path string, class source.Class, at source.Span) *source.File {
	if l.Cancelled != nil && l.Cancelled() {
		panic(source.Errorf(source.Limit, at, "loading was cancelled"))
	}
	file, err := l.ReadFile(path)
	if err == nil {
		return file
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if d, ok := errors.AsType[*source.Diagnostic](err); ok {
		panic(d)
	}
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		err = cause.Err
	}
	panic(source.Errorf(class, at, "cannot read %s: %v", path, err))
}

func (l *loader) record(module string, file *source.File) {
	_, hasAlgorithm := l.algorithms[file]
	f := ir.Source{Module: module, Path: file.Name, Digest: file.Digest(), File: file, HasAlgorithm: hasAlgorithm}
	if module != "" { // A module can also stand for its own configuration.
		f.Stale, f.Ambiguity = l.algorithms[file].Difference != nil || l.unchecked[file] != nil, l.ambiguityOf(file)
		f.TranslationWarnings = slices.Concat(l.algorithms[file].faults, l.unchecked[file])
	}
	l.sources = append(l.sources, f)
}

func withoutExtension(path string) string { return strings.TrimSuffix(path, sourcefs.Ext(path)) }

func (l *loader) loadRoot() *module {
	l.rootFile = l.read(l.Module, source.Semantic, source.Span{})
	if l.rootFile == nil {
		panic(semanticError(source.Span{}, "the file %s does not exist", l.Module))
	}
	return l.loadFile(withoutExtension(sourcefs.Base(l.Module)), l.rootFile)
}

func (l *loader) loadFile(name string, file *source.File) *module {
	tree := l.parse(file)
	if tree.Name.Name != name {
		panic(semanticError(tree.Name.Span, "the file %s contains module %s", sourcefs.Base(file.Name), tree.Name.Name).
			WithRemedy("give the file and the module the same name").WithCause(transition.BadImport))
	}
	l.record(name, file)
	for _, at := range syntax.TabDependent(tree) {
		l.warn(at, "the meaning of this definition depends on the width of a tab, which is 8 columns for mc and TLC; indent it with spaces")
	}
	for _, m := range tree.Misaligned {
		l.warn(m.Bullet, "this %s is not aligned with the bullet in line %d, so it is an infix operator, which groups the formula differently; align the two, or add parentheses",
			m.Bullet.Text(), m.List.Position().Line)
		l.misaligned = append(l.misaligned, l.warnings[len(l.warnings)-1])
	}
	if _, err := l.ReadFile(withoutExtension(file.Name) + ".class"); err == nil {
		l.warn(tree.Name.Span, "the Java overrides in %s.class are ignored; the TLA+ definitions are used", name)
	}
	m := l.bindTree(tree)
	l.settleWarnings(file, m)
	return m
}

func (l *loader) bindTree(tree *syntax.Module) *module {
	l.loading = append(l.loading, tree.Name.Name)
	m := bindModule(l, tree, false)
	l.loading = l.loading[:len(l.loading)-1]
	l.modules[m.name] = m
	l.adoptNatives(m)
	return m
}

// load returns the top-level module that a user's module imports.
func (l *loader) load(name syntax.Ident) *module {
	if m := l.modules[name.Name]; m != nil {
		return m
	}
	if i := slices.Index(l.loading, name.Name); i >= 0 {
		panic(semanticError(name.Span, "module %s imports itself: %s -> %[1]s", name.Name, strings.Join(l.loading[i:], " -> ")).WithCause(transition.BadImport))
	}
	dirs := append([]string{sourcefs.Dir(l.Module)}, l.Library...)
	for _, dir := range dirs {
		if file := l.read(sourcefs.Resolve(dir, name.Name+".tla"), source.Semantic, name.Span); file != nil {
			return l.loadFile(name.Name, file)
		}
	}
	if !slices.Contains(standardModules, name.Name) {
		if tree := must(syntax.ParseEmbedded(l.rootFile, name.Name)); tree != nil {
			return l.bindTree(tree)
		}
	}
	if m := l.loadLibrary(name.Name); m != nil {
		return m
	}
	d := semanticError(name.Span, "module %s is not built in, and %[1]s.tla was not found", name.Name).WithCause(transition.BadImport).
		WithNote(source.Span{}, "directories searched: %s", strings.Join(dirs, ", "))
	if near := suggestion(name.Name, Modules()); near != "" {
		d.WithNote(source.Span{}, "%s", near)
	}
	panic(d.WithRemedy("put the file next to %s, or add its directory to the module search path", sourcefs.Base(l.Module)).WithNeed(transition.NeedsLibrary))
}

func (l *loader) loadConfig(root *module) *config.Config {
	path := l.Config
	if path == "" {
		path = withoutExtension(l.Module) + ".cfg"
	}
	file := l.read(path, source.Configuration, source.Span{})
	var cfg *config.Config
	switch {
	case file != nil && config.IsToolboxModel(path):
		panic(configError(source.Span{File: file}, "%s", config.ToolboxModelError))
	case file != nil && strings.EqualFold(sourcefs.Ext(path), ".tla"):
		cfg = must(config.ParseEmbedded(file, withoutExtension(sourcefs.Base(path))))
		if cfg == nil && file.Text == l.rootFile.Text {
			cfg = l.defaultConfig(root)
		}
		if cfg == nil {
			panic(configError(source.Span{File: file}, "the module has no CONFIG section").WithRemedy("name a .cfg file as the configuration"))
		}
	case file != nil:
		cfg = must(config.Parse(file))
	case l.Config == "":
		file = l.rootFile
		cfg = must(config.ParseEmbedded(file, root.name))
	}
	if cfg == nil && l.DefinitionsOnly && l.Config == "" {
		file = source.NewFile(path, nil)
		cfg = must(config.Parse(file))
	}
	if cfg == nil && l.Config == "" {
		cfg = l.defaultConfig(root)
	}
	if cfg == nil {
		panic(configError(source.Span{}, "the configuration %s does not exist", path).
			WithRemedy("name another configuration, or create the file with lines such as SPECIFICATION Spec and INVARIANT TypeOK").
			WithNeed(transition.NeedsConfig))
	}
	l.record("", file)
	l.assignDefaultInitValue(cfg, root)
	return cfg
}
