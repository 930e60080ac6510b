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
	"mc/internal/base/builtin"
	"mc/internal/base/collect"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/base/textenc"
	"mc/internal/check/specfile"
	"mc/internal/tla/config"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// unsearchedConfig is a configuration whose search no YAML spec replaces.
type unsearchedConfig struct {
	path    string
	module  string   // empty if no spec names it and it fits no module beside it
	library []string // the search path of the module
}

// unsearchedConfigs returns the configurations below dir whose search none of the specs replaces. It also returns every module there.
func unsearchedConfigs(dir string, specs []*specfile.Spec) (configs []unsearchedConfig, allModules []string) {
	users := UsersOf(specs)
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
		if users.ReplaceSearch(entry.Path) {
			continue
		}
		config := unsearchedConfig{path: entry.Path, module: moduleFor(entry.Path, beside)}
		hasOwnModule := trimExtension(config.module) == trimExtension(entry.Path)
		named := users.Of(entry.Path)
		if i := slices.IndexFunc(named, func(s *specfile.Spec) bool { return isFile(s.Model) }); i >= 0 {
			if config.library = named[i].Library; !hasOwnModule {
				config.module = named[i].Model
			}
		}
		if entry.Err != nil {
			config.module, hasOwnModule = "", false // Opening a pipe would block.
		}
		if hasOwnModule || named != nil || mayBeConfig(entry.Path, len(beside) > 0) {
			configs = append(configs, config)
		}
	}
	return configs, allModules
}

// ConfigUsers finds the specs that use a configuration.
type ConfigUsers []configUser

type configUser struct {
	spec   *specfile.Spec
	config os.FileInfo
}

// UsersOf indexes specs by their configurations. The specs must not be resolved yet.
func UsersOf(specs []*specfile.Spec) (users ConfigUsers) {
	for _, spec := range specs {
		if !specfile.IsModule(spec.Model) || builtin.Is(configOf(spec)) {
			continue
		}
		if info, err := sourcefs.Stat(configOf(spec)); err == nil {
			users = append(users, configUser{spec, info})
		}
	}
	return users
}

// configOf returns the file that configures the module of a spec. Without a separate file, that is the module.
func configOf(spec *specfile.Spec) string {
	if beside := trimExtension(spec.Model) + ".cfg"; isFile(beside) {
		return cmp.Or(spec.Config, beside)
	}
	return cmp.Or(spec.Config, spec.Model)
}

// Of returns the specs that use the configuration in a file.
func (users ConfigUsers) Of(path string) (specs []*specfile.Spec) {
	info, _ := os.Stat(path) // A missing file equals no other.
	for _, u := range users {
		if os.SameFile(u.config, info) {
			specs = append(specs, u.spec)
		}
	}
	return specs
}

// ReplaceSearch reports whether one of the specs replaces the search of the configuration in a file.
func (users ConfigUsers) ReplaceSearch(path string) bool {
	return slices.ContainsFunc(users.Of(path), func(spec *specfile.Spec) bool { return replacesSearch(spec, path) })
}

// Unsearched returns the configurations that the specs use, but whose search none of them replaces.
// It omits those of proofs, whose results name the properties that they leave out.
func (users ConfigUsers) Unsearched() (paths []string) {
	for _, u := range users {
		if path := configOf(u.spec); u.spec.Proof == nil && !users.ReplaceSearch(path) {
			paths = collect.AppendNew(paths, path)
		}
	}
	return paths
}

// replacesSearch reports whether a suite with the spec needs no search of that spec's configuration.
// Only a search for properties and a proof of all listed properties replace it. Any other spec adds to it.
func replacesSearch(spec *specfile.Spec, configPath string) bool {
	switch {
	case spec.Steps != nil, spec.SearchesTimings(), len(spec.Questions) > 0:
		return false
	case spec.Proof != nil:
		return provesAll(spec, configPath)
	}
	return spec.Check == nil || len(spec.Check) > 0
}

// listsDeadlock matches a configuration that asks for the check of deadlock, instead of leaving it on by default.
var listsDeadlock = regexp.MustCompile(`\bCHECK_DEADLOCK\s+TRUE\b`)

// provesAll reports whether a proof covers every property that its configuration lists. A proof covers only invariants.
// The default check of deadlock does not count, because a proved specification often has infinitely many states.
func provesAll(proof *specfile.Spec, configPath string) bool {
	data, err := bounded.ReadRegular(configPath, maxConfigSize)
	if err != nil {
		return false
	}
	c, err := config.Parse(source.NewFile(configPath, data))
	if err != nil {
		return false
	}
	needsSearch := c.CheckDeadlock && listsDeadlock.MatchString(c.File.Text) || len(c.Properties)+len(c.Postconditions)+len(c.Possible) > 0
	isOmitted := func(invariant syntax.Ident) bool {
		return proof.Check != nil && !slices.Contains(slices.Concat(proof.Check, proof.Proof.Inductive), invariant.Name)
	}
	return !needsSearch && !slices.ContainsFunc(c.Invariants, isOmitted)
}

const maxConfigSize = 16 * bounded.MiB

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
	data, err := bounded.ReadRegular(path, maxConfigSize)
	if err != nil {
		return isBesideModule
	}
	return configKeyword.MatchString(textenc.Decode(data))
}

// Contents lists what a directory and those below it offer to check.
type Contents struct {
	Specs     []*specfile.Spec // the YAML specs, followed by a spec for each TLC configuration whose search none of them replaces
	Unmatched []string         // the configurations whose module is unknown
	Modules   []string         // every TLA+ module
}

// ReadAll returns the contents of a directory. If some specs are invalid, it returns the others together with the error.
func (s *Suite) ReadAll(dir string) (c Contents, err error) {
	if c.Specs, err = s.readYAML(dir); err != nil { // An invalid spec may name any configuration.
		return c, err
	}
	var configs []unsearchedConfig
	configs, c.Modules = unsearchedConfigs(dir, c.Specs)
	for _, config := range configs {
		if config.module == "" {
			c.Unmatched = append(c.Unmatched, config.path)
			continue
		}
		spec := specfile.ForModule(config.module)
		spec.Config, spec.Library, spec.Name = config.path, slices.Clone(config.library), configName(dir, config.path, c.Specs)
		c.Specs = append(c.Specs, spec)
	}
	if len(c.Specs)+len(c.Unmatched) == 0 {
		err = errors.New(dir + " contains no specs; a spec is a .yaml or .yml file, or a .cfg file beside its TLA+ module")
	}
	return c, err
}

// configName names a configuration by its path below dir, because many directories have
// an MC.cfg. The name keeps the extension only if another spec has the name without it.
// Case does not distinguish two names, because they also name the files of traces.
func configName(dir, config string, others []*specfile.Spec) string {
	path, err := filepath.Rel(filetree.RealPath(dir), filepath.Join(filetree.RealPath(filepath.Dir(config)), filepath.Base(config)))
	if err != nil || !filepath.IsLocal(path) {
		path = filepath.Join(filepath.Base(filepath.Dir(config)), filepath.Base(config))
	}
	name := filepath.ToSlash(trimExtension(path))
	if slices.ContainsFunc(others, func(s *specfile.Spec) bool { return strings.EqualFold(s.Name, name) }) {
		return filepath.ToSlash(path)
	}
	return name
}
