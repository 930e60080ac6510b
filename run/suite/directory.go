package suite

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"mc/run/internal/filetree"
	"mc/run/specfile"
)

// readDirectory reads every spec below a directory. A .yaml file is always a spec.
// A .yml file is one unless it clearly holds other data.
func (s *Suite) readDirectory(dir string) (all []*specfile.Spec, err error) {
	var problems specfile.Problems
	var data, broken []string
	for _, entry := range filetree.YAML(dir) {
		switch {
		case errors.Is(entry.Err, filetree.ErrBrokenLink):
			broken = append(broken, entry.Path)
		case entry.Err != nil:
			problems = append(problems, specfile.Unreadable(entry.Path, entry.Err))
		case strings.EqualFold(filepath.Ext(entry.Path), ".yml") && specfile.IsOtherData(entry.Path):
			data = append(data, entry.Path)
		default:
			spec, err := one(specfile.Read(entry.Path))
			all, problems = append(all, spec...), append(problems, specfile.ProblemsOf(err)...)
		}
	}
	s.skip("YAML files that are not specs", data)
	s.skip("broken symbolic links", broken)
	configs := unusedConfigs(dir, all)
	if err = problems.Err(); err == nil && len(all) == 0 && len(configs) > 0 {
		return nil, fmt.Errorf("%s contains no YAML specs; to check a TLA+ model, name its module or its configuration, such as %s", dir, configs[0])
	}
	s.skip("TLC configurations that no spec names", configs)
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("%s contains no specs; spec files end in .yaml or .yml", dir)
	}
	return all, err
}

func (s *Suite) skip(kind string, files []string) {
	if s.Skipped != nil && len(files) > 0 {
		s.Skipped(kind, files)
	}
}

// unusedConfigs returns the configurations beside TLA+ modules that none of the specs uses.
func unusedConfigs(dir string, specs []*specfile.Spec) (configs []string) {
	used, hasModule := map[string]bool{}, map[string]bool{}
	for _, spec := range specs {
		used[cmp.Or(spec.Config, strings.TrimSuffix(spec.Model, filepath.Ext(spec.Model))+".cfg")] = true
	}
	entries := filetree.List(dir, ".tla", ".cfg")
	for _, entry := range entries {
		if specfile.IsModule(entry.Path) {
			hasModule[filepath.Dir(entry.Path)] = true
		}
	}
	for _, entry := range entries {
		if entry.Err == nil && !specfile.IsModule(entry.Path) && hasModule[filepath.Dir(entry.Path)] && !used[entry.Path] {
			configs = append(configs, entry.Path)
		}
	}
	return configs
}
