package starter

import (
	"context"
	"path/filepath"
	"regexp"
	"slices"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/check/load"
	"mc/internal/check/modes"
)

var checkKey = regexp.MustCompile(`(?m)^check: .*\n`)

// ModuleFiles returns copies of the built-in specs of a catalog, and of every file that they read.
// The module comes first. The searches lose their lists of properties, so that they check
// whatever the user adds to a configuration.
func ModuleFiles(ctx context.Context, host load.Host, dir string, c *modes.Catalog) (files []File, err error) {
	var sources, specFiles []string
	isSearch := map[string]bool{}
	loader, specs := load.New(host, load.Request{WithProofs: true}), host.Suite.Specs
	for _, name := range c.Specs {
		spec, err := host.Suite.Embedded(name)
		if err == nil {
			_, err = loader.Spec(ctx, spec)
		}
		if err != nil {
			return nil, err
		}
		file, _ := specs.Path(name)
		sources, specFiles = append(sources, spec.Sources...), append(specFiles, builtin.Path(file))
		isSearch[builtin.Path(file)] = spec.Proof == nil
	}
	for _, source := range append(sources, specFiles...) {
		name, embedded := builtin.Name(source)
		path := filepath.Join(dir, SpecDir, sourcefs.Base(source))
		if !embedded || slices.ContainsFunc(files, func(f File) bool { return f.Path == path }) {
			continue
		}
		text, err := specs.Data(name)
		if err != nil {
			return nil, err
		}
		if isSearch[source] {
			text = checkKey.ReplaceAll(text, nil)
		}
		files = append(files, File{path, string(text)})
	}
	return files, nil
}

// Superseded returns the files in dir that an earlier release wrote, and whose checks the current specs replace.
func Superseded(dir string, c *modes.Catalog) (paths []string) {
	for _, name := range c.FormerFiles() {
		if f := (File{Path: filepath.Join(dir, SpecDir, name)}); f.Exists() {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// SpecsBeside returns the specs of this or an earlier release that are in the directory of a copy of the module.
func SpecsBeside(module string, c *modes.Catalog) (paths []string) {
	const extension = ".yaml"
	var names []string
	for _, name := range c.Specs {
		names = append(names, name+extension)
	}
	for _, name := range append(names, c.FormerFiles()...) {
		if path := filetree.Existing(filepath.Join(filepath.Dir(module), name)); path != "" && filepath.Ext(name) == extension {
			paths = append(paths, path)
		}
	}
	return paths
}
