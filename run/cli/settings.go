package cli

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"mc/internal/wording"
	"mc/run/assess"
	"mc/run/registry"
	"mc/run/specfile"
)

// releaseModel returns the model that --release refers to when no spec or model is named.
func (w *world) releaseModel(release string) (string, error) {
	var first error
	for _, e := range w.Models {
		if e.Variants().Key() == "" {
			continue
		}
		_, err := e.Variants().Resolve(release)
		if err == nil {
			return e.Name(), nil
		}
		first = cmp.Or(first, err)
	}
	return "", usage("--release %s: %v", release, cmp.Or(first, usage("no model in this program has releases")))
}

// applyConstants applies --release and --set to a spec. A name in set is a constant
// or a configuration setting that mc assess knows.
func (v *variation) applyConstants(w *world, s *specfile.Spec, set map[string]string) error {
	if specfile.IsModule(s.Model) && v.Release != "" {
		return refuseModule(s, "--release", "remove the flag")
	}
	entry, ok := w.Models.Find(s.Model)
	if !ok {
		return w.Override(s, set, setFlag(set)) // Resolve loads the module, or reports the unknown model.
	}
	if key := entry.Variants().Key(); v.Release != "" {
		if key == "" {
			return usage("--release %s: model %s has no releases; remove the flag", v.Release, s.Model)
		}
		if given := set[key]; given != "" && given != v.Release {
			return usage("cannot use both --release %s and --set %s=%s; remove one of them", v.Release, key, given)
		}
		if err := w.Override(s, map[string]string{key: v.Release}, func(string) string { return "--release " + v.Release }); err != nil {
			return usage("--release %v", err)
		}
	}
	constants := maps.Clone(set)
	settings := slices.DeleteFunc(slices.Sorted(maps.Keys(set)), func(name string) bool { return !strings.Contains(name, ".") })
	var config assess.Configuration
	if len(settings) > 0 {
		if config = w.configuration(); config.Model != entry.Name() {
			settings = nil
		}
	}
	for _, name := range settings {
		delete(constants, name)
	}
	if err := w.Override(s, constants, setFlag(set)); err != nil {
		return usage("--set %v", err)
	}
	constants, _ = entry.Current(constants) // Override has reported any error.
	for _, name := range settings {
		if err := w.applySetting(s, entry, name, set[name], constants); err != nil {
			return usage("--set %s=%s: %v", name, set[name], err)
		}
	}
	return nil
}

// configuration returns the settings that mc assess knows, if the program has any.
func (w *world) configuration() assess.Configuration {
	if w.settings == nil {
		w.settings = &assess.Configuration{}
		if know, err := assess.Read(&w.Suite); err == nil {
			w.settings = &know.Configuration
		}
	}
	return *w.settings
}

// findSetting looks up a configuration setting by any of its names.
func findSetting(config assess.Configuration, name string) (assess.Setting, error) {
	var known []string
	for _, one := range config.Settings {
		if slices.Contains(one.Names, name) {
			return one, nil
		}
		known = append(known, one.Names[0])
	}
	return assess.Setting{}, usage("model %s does not support this setting; use one of %s", config.Model, strings.Join(known, ", "))
}

// applySetting sets the constants that a configuration setting stands for.
// explicit holds the constants that the command line has set so far.
func (w *world) applySetting(s *specfile.Spec, entry registry.Entry, name, value string, explicit map[string]string) error {
	setting, err := findSetting(w.configuration(), name)
	if err != nil {
		return err
	}
	version := protocolVersion(*s, entry)
	if version != "" && setting.Variants != nil && !slices.Contains(setting.Variants, version) {
		return usage("this setting needs --release %s or later", setting.Variants[0])
	}
	flag := setFlag(map[string]string{name: value})(name)
	place := func(string) string { return flag }
	if constant := setting.Sets; constant != "" {
		if given, ok := explicit[constant]; ok && given != value {
			return usage("%s is already set to %s; set it once", constant, given)
		}
		explicit[constant] = value
		return w.Override(s, map[string]string{constant: value}, place)
	}
	choices := slices.Sorted(maps.Keys(setting.Values))
	i := slices.IndexFunc(choices, func(choice string) bool { return strings.EqualFold(choice, value) })
	if i >= 0 {
		value = choices[i]
	} else if setting.Others == "" || strings.Trim(value, "0123456789") != "" {
		return usage("the value must be %s", strings.Join(choices, " or "))
	}
	values, special := setting.At[version][value]
	if !special {
		values = setting.Values[value]
	}
	values = maps.Clone(values)
	// A value lists only what differs from the defaults, so first undo the spec's choice.
	// An explicit constant may refine a setting, but must not contradict it.
	for _, affected := range setting.Values {
		for _, constant := range slices.Sorted(maps.Keys(affected)) {
			if given, ok := explicit[constant]; ok {
				if contradicts(entry, constant, given, setting.Values[value][constant], affected[constant]) {
					return usage("this setting contradicts --set %s=%s; remove one of them", wording.Constant(entry.Name(), constant), given)
				}
				delete(values, constant)
			} else {
				resetConstant(s, entry, constant)
			}
		}
	}
	return w.Override(s, values, place)
}

// resetConstant restores the default of a constant. A number stays in the spec,
// because mc check may raise the fault bounds if the spec sets none.
func resetConstant(s *specfile.Spec, entry registry.Entry, name string) {
	delete(s.Set, name)
	constants, _ := entry.Constants(nil) // Resolve reports the error.
	for _, c := range constants {
		if c.Name == name && !c.Switch && c.Choices == nil {
			s.Set[name] = c.Default
		}
	}
}

// protocolVersion returns the variant that a spec runs, or "" if it names an unknown one.
func protocolVersion(s specfile.Spec, entry registry.Entry) string {
	key := entry.Variants().Key()
	if key == "" {
		return ""
	}
	_ = s.Adopt(key) // s is a copy; Resolve reports the problems of the original.
	name := s.Constants()[key]
	constants, _ := entry.Constants(nil)
	for _, c := range constants {
		if c.Name == key {
			name = cmp.Or(name, c.Default)
		}
	}
	meant, err := entry.Variants().Resolve(name)
	if err != nil {
		return ""
	}
	return meant.Name
}

// contradicts reports whether the given value of a constant conflicts with a setting.
// wanted is the value that the setting assigns. If it assigns none, opposite is the
// value that another choice of the setting assigns. All positive bounds mean "enabled".
func contradicts(entry registry.Entry, name, given, wanted, opposite string) bool {
	constants, _ := entry.Constants(nil) // Resolve reports the error.
	for _, c := range constants {
		if c.Name != name {
			continue
		}
		a, err := c.Parse(given)
		if err != nil {
			return false // Resolve reports the invalid value.
		}
		b, _ := c.Parse(cmp.Or(wanted, opposite))
		same := a == b || c.Choices == nil && a > 0 && b > 0
		return same == (wanted == "")
	}
	return false
}
