package suite

import (
	"path/filepath"
	"slices"
	"sync"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
)

// Reader resolves specs that are only spoken of. It gives what they name its
// own name, as Resolve does, and tries nothing: no model is built with their
// constants, and no script is begun. For hundreds of specs that is what takes time.
type Reader struct {
	suite *Suite
	words map[string]*registry.Vocabulary // of each model as it is by default
	names map[string][]string             // of its constants, which do not depend on their values

	loading sync.Mutex
	modules map[[2]string]*registry.Entry // by module and configuration
}

// Reader makes one that resolves against the suite's models.
func (s *Suite) Reader() *Reader {
	return &Reader{suite: s, words: map[string]*registry.Vocabulary{}, names: map[string][]string{}, modules: map[[2]string]*registry.Entry{}}
}

// Resolve gives the names in a spec. It does not load a TLA+ module, which takes long; Load does.
func (r *Reader) Resolve(spec *specfile.Spec) (*registry.Entry, error) {
	if specfile.IsModule(spec.Model) {
		return registry.OfUnloadedModule(trimExtension(filepath.Base(spec.Model))), nil
	}
	entry, ok := r.suite.model(spec.Model)
	if !ok {
		return nil, spec.Complain("model", "there is no model %q%s; see mc list models", spec.Model, model.Nearest(spec.Model, r.suite.Models.Names()))
	}
	of := &resolver{suite: r.suite, spec: spec}
	if !r.current(entry, spec.Set) {
		of.current(entry)
	}
	of.problems = append(of.problems, spec.Adopt(entry.Variants().Key())...)
	of.variant(entry)
	if spec.Script() != nil {
		of.scriptDefaults(entry)
	}
	entry = entry.Starting(spec.Init).Asking(spec.Questions)
	var err error
	if of.vocabulary, err = r.vocabulary(entry, len(spec.Questions) > 0); err != nil {
		return nil, err
	}
	of.profile = entry.Profile(spec.Constants())
	of.selectProperties(entry)
	of.liveness()
	return entry, of.problems.Err()
}

// vocabulary is that of a model as it is by default; its names do not depend on
// constants.
func (r *Reader) vocabulary(entry *registry.Entry, own bool) (*registry.Vocabulary, error) {
	if v := r.words[entry.Name()]; v != nil && !own {
		return v, nil
	}
	v, err := entry.Vocabulary(nil)
	if err == nil && !own {
		r.words[entry.Name()] = v
	}
	return v, err
}

// current reports whether constants are called by the names that they have now.
func (r *Reader) current(entry *registry.Entry, set map[string]string) bool {
	names, known := r.names[entry.Name()]
	if !known {
		list, err := entry.Constants(nil)
		if err != nil {
			return false
		}
		for i := range list {
			names = append(names, list[i].Name)
		}
		r.names[entry.Name()] = names
	}
	for name := range set {
		if !slices.Contains(names, name) {
			return false
		}
	}
	return true
}

// Load completes the entry that Resolve returned for a spec. It loads a TLA+ module once for all specs
// that name it, with the constants of its configuration. Load is safe for concurrent use.
func (r *Reader) Load(spec *specfile.Spec, resolved *registry.Entry) (_ *registry.Entry, err error) {
	if !specfile.IsModule(spec.Model) {
		return resolved, nil
	}
	r.loading.Lock()
	defer r.loading.Unlock()
	key := [2]string{spec.Model, spec.Config}
	if r.modules[key] == nil {
		plain := specfile.ForModule(spec.Model)
		plain.Config, plain.Library = spec.Config, spec.Library
		if r.modules[key], err = r.suite.resolveModule(plain); err != nil {
			delete(r.modules, key)
		}
	}
	return r.modules[key], err
}
