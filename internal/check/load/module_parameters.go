package load

// This file applies the parameters of a question to a built-in module or a copy of it.

import (
	"fmt"
	"slices"
	"strconv"

	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
)

// selectModuleParameters replaces the assignments of the question's parameters, which name the constants
// of the Go model, with those of the module. It ignores a module that is not known to have modes.
func (l *Loader) selectModuleParameters(spec *specfile.Spec, o *Overrides) error {
	if l.Question == nil || len(l.Question.Values) == 0 || !specfile.IsModule(spec.Model) {
		return nil
	}
	if l.Question.Mode == "" && tlaload.Original(l.Suite.Specs.Files, spec.Model) == "" {
		return nil
	}
	c, err := l.ModuleModes()
	if err != nil {
		return err
	}
	o.Set = slices.Clone(l.Set)
	for _, p := range c.Parameters {
		n, given := l.Question.Values[p.Name]
		if !given {
			continue
		}
		if n < p.Min || n > p.Max {
			return fmt.Errorf("%s: the value must be from %d to %d; for another value, use %s",
				l.Option(p.Name, strconv.Itoa(n)), p.Min, p.Max, l.Option("set", p.Constant+"=VALUE"))
		}
		o.Set = append(o.Set, p.Constant+"="+p.Text(n))
	}
	return nil
}
