package starter

import (
	"context"
	"path/filepath"
	"slices"

	"mc/internal/builtin"
	"mc/internal/sourcefs"
	"mc/run/internal/load"
	"mc/run/internal/modes"
)

// ModuleFiles returns copies of the built-in specs of a catalog, and of every file that they read.
// The module comes first.
func ModuleFiles(ctx context.Context, host load.Host, dir string, c *modes.Catalog) (files []File, err error) {
	var sources, specFiles []string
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
		files = append(files, File{path, string(text)})
	}
	return files, nil
}
