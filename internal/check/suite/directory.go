package suite

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"mc/explorer"
	"mc/internal/base/filetree"
	"mc/internal/check/specfile"
	"mc/model/transition"
)

// readDirectory reads the YAML specs below a directory, and reports the TLC
// configurations that it skips.
func (s *Suite) readDirectory(dir string) ([]*specfile.Spec, error) {
	all, err := s.readYAML(dir)
	var configs []string
	unsearched, _ := unsearchedConfigs(dir, all)
	for _, config := range unsearched {
		configs = append(configs, config.path)
	}
	if err == nil && len(all) == 0 && len(configs) > 0 {
		return nil, fmt.Errorf("%s contains no YAML specs; name a TLA+ module or its configuration, such as %s", dir, configs[0])
	}
	s.skip("TLC configurations that no spec searches", configs)
	if err == nil && len(all) == 0 {
		err = fmt.Errorf("%s contains no specs; spec files end in .yaml or .yml", dir)
	}
	return all, err
}

// readYAML reads every spec file below a directory. A .yaml file is always a spec.
// A .yml file is one unless it clearly holds other data.
func (s *Suite) readYAML(dir string) (all []*specfile.Spec, err error) {
	var problems specfile.Problems
	var data, broken []string
	for _, entry := range filetree.YAML(dir) {
		switch {
		case isRunCopy(dir, entry.Path):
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
	return all, problems.Err()
}

// isRunCopy reports whether a file below dir is a copy that a distributed run keeps of its input.
// It reads the run's manifest, so that a project with similar file names loses no spec.
func isRunCopy(dir, file string) bool {
	if !transition.IsSourceCopy(file) || filetree.RealPath(filepath.Dir(file)) == filetree.RealPath(dir) {
		return false
	}
	_, err := explorer.ReadShards(filepath.Join(filepath.Dir(file), ".."))
	return err == nil
}

func (s *Suite) skip(kind string, files []string) {
	if s.Skipped != nil && len(files) > 0 {
		s.Skipped(kind, files)
	}
}
