package prove

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"

	"mc/internal/builtin"
	"mc/run/specfile"
	"mc/run/suite"
)

// proofsFile is the optional file among a program's specs that lists the proofs of its modules.
const proofsFile = "tla/proofs.yml"

// A theorem is an entry of the proofsFile.
type theorem struct {
	Modules   []string  `yaml:"modules"` // the names that select it; the last one is the root module
	Inductive []string  `yaml:"inductive"`
	MaxInt    int       `yaml:"max_int"`
	Statement Statement `yaml:"statement"`
	Cases     []struct {
		Name  string            `yaml:"name"`
		Title string            `yaml:"title"`
		Check []string          `yaml:"check"`
		Set   map[string]string `yaml:"set"`
	} `yaml:"cases"`
}

// Defaults are the settings of a proof that apply unless the user chooses others.
type Defaults struct {
	Inductive []string
	MaxInt    int // 0 means DefaultBound
	Statement Statement
}

// Builtin returns a spec for each case of the theorem about a built-in module, and their
// settings. It returns no specs if the module has no theorem.
func Builtin(specs suite.Specs, module string) (cases []*specfile.Spec, defaults Defaults, err error) {
	data, err := specs.Data(proofsFile)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, defaults, nil
	}
	var theorems []theorem
	if err == nil {
		err = specfile.Beside(data, &theorems)
	}
	if err != nil {
		return nil, defaults, fmt.Errorf("%s: %w", specs.Shown(proofsFile), err)
	}
	pathOf := func(name string) string { return builtin.Path(path.Join(path.Dir(proofsFile), name+".tla")) }
	for _, t := range theorems {
		if !slices.ContainsFunc(t.Modules, func(name string) bool { return pathOf(name) == module }) {
			continue
		}
		for _, c := range t.Cases {
			s := specfile.ForModule(pathOf(t.Modules[len(t.Modules)-1]))
			s.Name, s.Title, s.Check = c.Name, c.Title, c.Check
			maps.Copy(s.Set, c.Set)
			cases = append(cases, s)
		}
		return cases, Defaults{t.Inductive, t.MaxInt, t.Statement}, nil
	}
	return nil, defaults, nil
}
