package cli

import (
	"cmp"
	"path/filepath"
	"slices"

	"mc/report/pipeline"
	"mc/run/internal/actions"
)

// withRepositoryPaths returns the suite with the file names that the format needs.
// GitHub resolves the paths in annotations and SARIF against the repository root.
func (w *world) withRepositoryPaths(format string, suite *pipeline.Suite) *pipeline.Suite {
	if format != "sarif" && format != "github" {
		return suite
	}
	located := *suite
	located.Results = slices.Clone(suite.Results)
	known := map[string]string{} // Each step of a trace asks for a path.
	located.Path = func(file string) string {
		if _, ok := known[file]; !ok {
			known[file] = actions.RepositoryPath(file)
		}
		return known[file]
	}
	for i := range located.Results {
		r := &located.Results[i]
		if path := actions.RepositoryPath(r.File); path != "" {
			r.File = path
		} else if format == "sarif" {
			r.File, r.Line = cmp.Or(actions.WorkflowFile(), w.nominalPath(r)), nil
		}
	}
	return &located
}

// nominalPath returns a relative path for a spec that is outside the repository.
func (w *world) nominalPath(r *pipeline.Result) string {
	if r.File != "" {
		return filepath.Base(r.File)
	}
	if file, builtIn := w.Specs.Path(w.Specs.Current(r.Name)); builtIn {
		return w.Specs.Shown(file)
	}
	return ""
}
