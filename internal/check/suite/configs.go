package suite

// This file finds the TLC configurations and the TLA+ modules in a directory of specs.

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/base/textenc"
	"mc/internal/check/specfile"
)

// unusedConfig is a configuration that no YAML spec names.
type unusedConfig struct {
	path   string
	module string // empty if the configuration fits no module beside it
}

// unusedConfigs returns the configurations below dir that none of the specs uses. It also returns every module there.
func unusedConfigs(dir string, specs []*specfile.Spec) (configs []unusedConfig, allModules []string) {
	isUsed := UsesConfig(specs)
	modules := map[string][]string{} // by directory
	entries := slices.DeleteFunc(filetree.List(dir, ".tla", ".cfg"), func(e filetree.Entry) bool {
		if isRunCopy(dir, e.Path) {
			return true
		}
		if specfile.IsModule(e.Path) {
			modules[filepath.Dir(e.Path)] = append(modules[filepath.Dir(e.Path)], e.Path)
			allModules = append(allModules, e.Path)
		}
		return !strings.EqualFold(filepath.Ext(e.Path), ".cfg")
	})
	for _, entry := range entries {
		beside := modules[filepath.Dir(entry.Path)]
		if isUsed(entry.Path) {
			continue
		}
		config := unusedConfig{entry.Path, moduleFor(entry.Path, beside)}
		if entry.Err != nil {
			config.module = "" // Opening a pipe would block.
		}
		if trimExtension(config.module) == trimExtension(entry.Path) || mayBeConfig(entry.Path, len(beside) > 0) {
			configs = append(configs, config)
		}
	}
	return configs, allModules
}

// UsesConfig returns a function that reports whether one of the specs has the given configuration.
func UsesConfig(specs []*specfile.Spec) func(path string) bool {
	var used []os.FileInfo
	for _, spec := range specs {
		if info, err := sourcefs.Stat(cmp.Or(spec.Config, trimExtension(spec.Model)+".cfg")); err == nil && specfile.IsModule(spec.Model) {
			used = append(used, info)
		}
	}
	return func(path string) bool {
		info, _ := os.Stat(path)
		return slices.ContainsFunc(used, func(u os.FileInfo) bool { return os.SameFile(u, info) })
	}
}

func trimExtension(path string) string { return strings.TrimSuffix(path, sourcefs.Ext(path)) }

// moduleFor returns the module with the longest name that begins the name of config.
// If there is none, it returns the only module, or else "".
func moduleFor(config string, modules []string) (best string) {
	for _, module := range modules {
		rest, isPrefix := strings.CutPrefix(trimExtension(config), trimExtension(module))
		// MCPaxos.cfg and MC_small.cfg may belong to MC.tla, but Locker.cfg not to Lock.tla.
		if splitsWord := rest != "" && 'a' <= rest[0] && rest[0] <= 'z'; isPrefix && !splitsWord && len(module) > len(best) {
			best = module
		}
	}
	if best == "" && len(modules) == 1 {
		return modules[0]
	}
	return best
}

// configKeyword matches a keyword of TLC that begins a line or follows a comment.
// Other tools have such words in their comments, and before the signs "=" and ":".
var configKeyword = regexp.MustCompile(`(^|[\r\n]|\*\))\s*(SPECIFICATION|INIT|NEXT|CONSTANTS?|INVARIANTS?|PROPERTY|PROPERTIES|` +
	`(ACTION[_-])?CONSTRAINTS?|SYMMETRY|CHECK_DEADLOCK|POSTCONDITIONS?)\b\s*([^\s=:]|$)`)

// mayBeConfig reports false for a file that belongs to another tool, such as setup.cfg. An unreadable file counts only beside a module.
func mayBeConfig(path string, isBesideModule bool) bool {
	data, err := bounded.ReadRegular(path, 16*bounded.MiB)
	if err != nil {
		return isBesideModule
	}
	return configKeyword.MatchString(textenc.Decode(data))
}

// Contents lists what a directory and those below it offer to check.
type Contents struct {
	Specs     []*specfile.Spec // the YAML specs, followed by a spec for each TLC configuration that none of them names
	Unmatched []string         // the configurations whose module is unknown
	Modules   []string         // every TLA+ module
}

// ReadAll returns the contents of a directory. If some specs are invalid, it returns the others together with the error.
func (s *Suite) ReadAll(dir string) (c Contents, err error) {
	if c.Specs, err = s.readYAML(dir); err != nil { // An invalid spec may name any configuration.
		return c, err
	}
	var configs []unusedConfig
	configs, c.Modules = unusedConfigs(dir, c.Specs)
	for _, config := range configs {
		if config.module == "" {
			c.Unmatched = append(c.Unmatched, config.path)
			continue
		}
		spec := specfile.ForModule(config.module)
		spec.Config, spec.Name = config.path, configName(dir, config.path, c.Specs)
		c.Specs = append(c.Specs, spec)
	}
	if len(c.Specs)+len(c.Unmatched) == 0 {
		err = errors.New(dir + " contains no specs; a spec is a .yaml or .yml file, or a .cfg file beside its TLA+ module")
	}
	return c, err
}

// configName names a configuration by its path below dir, because many directories have
// an MC.cfg. The name keeps the extension only if another spec has the name without it.
func configName(dir, config string, others []*specfile.Spec) string {
	path, err := filepath.Rel(filetree.RealPath(dir), filepath.Join(filetree.RealPath(filepath.Dir(config)), filepath.Base(config)))
	if err != nil || !filepath.IsLocal(path) {
		path = filepath.Join(filepath.Base(filepath.Dir(config)), filepath.Base(config))
	}
	name := filepath.ToSlash(trimExtension(path))
	if slices.ContainsFunc(others, func(s *specfile.Spec) bool { return s.Name == name }) {
		return filepath.ToSlash(path)
	}
	return name
}
