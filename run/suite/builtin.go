package suite

import (
	"errors"
	"os"
	"path/filepath"

	"mc/internal/builtin"
)

// useBuiltinFiles lets a saved copy of a built-in spec run in any directory. If the module or
// the configuration that a spec file names is not beside it, the built-in file of that name
// takes its place, with a warning.
func (r *resolver) useBuiltinFiles() {
	spec, specs := r.spec, r.suite.Specs
	dir := filepath.Dir(spec.File())
	if spec.Text == "" || builtin.Is(spec.Model) || filepath.Dir(spec.Model) != dir {
		return
	}
	if _, ok := builtin.Find(specs.Files, filepath.Base(spec.Model)); !ok {
		return
	}
	replace := func(key string, path *string) {
		name := filepath.Base(*path)
		file, ok := builtin.Find(specs.Files, name)
		if _, err := os.Lstat(*path); ok && errors.Is(err, os.ErrNotExist) && filepath.Dir(*path) == dir {
			*path = specs.embeddedPath(specs.Shown(file))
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
	case spec.Model == module:
		if replace("model", &config); builtin.Is(config) {
			spec.Config = config
		}
	}
}
