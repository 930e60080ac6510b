package suite

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/builtin"
	"mc/internal/base/sourcefs"
	"mc/internal/base/textenc"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/model"
)

// useBuiltinFiles lets a saved copy of a built-in spec run in any directory. If the module or
// the configuration that a spec file names is not beside it, the built-in file of that name
// takes its place, with a warning. The missing file is an error if the user may have meant
// an edited one, because the built-in file could pass where that one fails.
func (r *resolver) useBuiltinFiles() {
	spec, specs := r.spec, r.suite.Specs
	dir := sourcefs.Dir(spec.File())
	if spec.Text == "" || builtin.Is(spec.Model) || filepath.Dir(spec.Model) != dir {
		return
	}
	if _, ok := builtin.Find(specs.Files, filepath.Base(spec.Model)); !ok {
		return
	}
	replace := func(key string, path *string) {
		if builtin.Is(*path) {
			return
		}
		name := filepath.Base(*path)
		file, ok := builtin.Find(specs.Files, name)
		if _, err := os.Lstat(*path); !ok || !errors.Is(err, os.ErrNotExist) || filepath.Dir(*path) != dir {
			return
		}
		*path = specs.embeddedPath(specs.Shown(file))
		_, isCopy := r.suite.Path(spec.Name)
		setting := "model"
		if filepath.Ext(name) == ".cfg" {
			setting = "config"
		}
		switch similar := r.misspelling(dir, name); {
		case similar != "":
			r.complain(key, "%s is not beside this spec, but %s is; rename that file, or set %s to %s for the built-in one", name, similar, setting, *path)
		case !isCopy || setting == "model" && r.hasOwnCopy(dir, name):
			r.complain(key, "%s is not beside this spec; add your file, or set %s to %s for the built-in one", name, setting, *path)
		default:
			r.warn(key, "%s is not beside this spec, so mc uses its built-in file of that name", name)
		}
	}
	module, config := spec.Model, trimExtension(spec.Model)+".cfg"
	replace("model", &spec.Model)
	switch {
	case spec.Config != "" && spec.Line("config") > 0: // not one that a flag names
		replace("config", &spec.Config)
	case spec.Config != "":
	case spec.Model != module && isFile(config):
		spec.Config = config
	default:
		if replace("model", &config); builtin.Is(config) {
			spec.Config = config
		}
	}
}

// hasOwnCopy reports whether the user seems to have a copy of a module that is missing from dir:
// a module there or in a library is an edited built-in one, or mentions the missing one.
// A proof among other specs is also evidence, because mc init --module writes such a suite.
func (r *resolver) hasOwnCopy(dir, name string) bool {
	isSpec := func(file string) bool { return filepath.Ext(file) == filepath.Ext(r.spec.File()) }
	if r.spec.Proof != nil && len(filesIn(dir, isSpec)) > 1 {
		return true
	}
	files := filesIn(dir, specfile.IsModule)
	for _, library := range r.spec.Library {
		files = append(files, filesIn(library, specfile.IsModule)...)
	}
	mention := regexp.MustCompile(`\b` + regexp.QuoteMeta(trimExtension(name)) + `\b`)
	return tlaload.EditedModule(r.suite.Specs.Files, files) != "" || slices.ContainsFunc(files, func(file string) bool {
		data, _ := bounded.ReadRegular(file, 16*bounded.MiB) // No spec can use an unreadable module.
		isBuiltin := tlaload.Original(r.suite.Specs.Files, file) != ""
		text := textenc.Decode(data)
		if isBuiltin { // Its comments name other modules that it does not need.
			text = strings.Join(extendsClause.FindAllString(text, -1), "\n")
		}
		return mention.MatchString(text)
	})
}

var extendsClause = regexp.MustCompile(`(?m)^EXTENDS .*`)

// filesIn returns the files of a directory whose names match.
func filesIn(dir string, match func(name string) bool) (files []string) {
	entries, _ := os.ReadDir(dir) // An unreadable directory has no file that a spec could use.
	for _, e := range entries {
		if match(e.Name()) {
			files = append(files, filepath.Join(dir, e.Name()))
		}
	}
	return files
}

// useEarlierRelease replaces the spec's built-in files with those of its BuiltinRelease.
func (r *resolver) useEarlierRelease() {
	spec := r.spec
	paths := []*string{&spec.Model, &spec.Config}
	for i := range spec.Library {
		paths = append(paths, &spec.Library[i])
	}
	for _, path := range paths {
		if earlier := builtin.InRelease(spec.BuiltinRelease, *path); earlier != *path {
			r.warn("model", "the built-in files have changed since release %s saved this run, so the result is for %s", spec.BuiltinRelease, earlier)
			*path = earlier
		}
	}
}

// definition is names.Definition, except that it selects the weaker form of a guarantee if the
// spec's faults require that. A spec that mentions the stronger form by name keeps it.
func (r *resolver) definition(name string) string {
	hint := names.HintFor(r.suite.Models, r.spec.Model, name)
	if hint.Weaker != "" && r.unmentioned(registry.Property{Name: hint.Property}) {
		quiet, bare := *r.suite, r.spec.Clone()
		quiet.Warn, bare.Check = nil, []string{hint.Weaker}
		if module, err := quiet.load(bare); err == nil && module.Constants()[hint.Constant] != "0" { // The caller's own load reports an error.
			return hint.Weaker
		}
	}
	return names.Definition(r.suite.Models, r.spec.Model, name)
}

// warnAboutDefaults prints the hints for the properties that the user checks or expects.
func (r *resolver) warnAboutDefaults() {
	spec := r.spec
	if spec.Config != "" || r.suite.Warn == nil {
		return
	}
	for _, hint := range names.Hints(spec.Model) {
		_, isSet := spec.Set[hint.Constant]
		expected, isExpected := spec.Expect[hint.Property]
		if hint.Text != "" && !isSet && (isExpected && expected.Verdict != model.Violated || !isExpected && slices.Contains(spec.Check, hint.Property)) {
			r.suite.Warn(hint.Text)
		}
	}
}

// misspelling returns a file in dir whose name is nearly the given one and is not built in, or "".
func (r *resolver) misspelling(dir, name string) string {
	entries, _ := os.ReadDir(dir) // An unreadable directory has no file that the spec could use.
	stem, ext := strings.ToLower(trimExtension(name)), strings.ToLower(filepath.Ext(name))
	for _, e := range entries {
		other, _, sameKind := strings.Cut(strings.ToLower(e.Name()), ext)
		_, isBuiltin := builtin.Find(r.suite.Specs.Files, e.Name())
		similar := max(len(other)-len(stem), len(stem)-len(other)) <= 1 && model.DidYouMean(other, []string{stem}) != ""
		if sameKind && similar && !isBuiltin {
			return e.Name()
		}
	}
	return ""
}
