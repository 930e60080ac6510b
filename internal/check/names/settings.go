package names

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"mc/internal/check/registry"
	"mc/model"
)

// SettingsFile is the file among a program's specs that maps settings to constants.
const SettingsFile = "assess/configuration.yml"

// Setting is a configuration setting of the modeled system.
type Setting struct {
	Names    []string
	Sets     string                       // the constant that takes the setting's value, if there is one
	Values   map[string]map[string]string // otherwise, the constants that each value changes
	Others   string                       // not empty if any other number means the defaults
	Variants []string                     // the variants that have the setting; nil means all

	// At replaces entries of Values in the given variants.
	At map[string]map[string]map[string]string
}

// SettingError reports a setting that cannot be converted to constants.
type SettingError struct {
	Name, Value string
	Err         error
}

func (e *SettingError) Error() string { return fmt.Sprintf("%s=%s: %v", e.Name, e.Value, e.Err) }
func (e *SettingError) Unwrap() error { return e.Err }

// ErrLaterRelease means that the selected release does not have a setting yet.
var ErrLaterRelease = errors.New("this setting needs release")

// IsSetting reports whether name has the form of a setting rather than a constant.
func IsSetting(name string) bool { return strings.Contains(name, ".") }

// Settings returns the settings of a model, or nil if the program declares none.
func Settings(entry *registry.Entry) ([]Setting, error) {
	var file struct {
		Model    string
		Settings []Setting
	}
	if err := registry.DecodeData(entry.Files(), SettingsFile, yaml.Unmarshal, &file); err != nil {
		return nil, fmt.Errorf("%s: %w", SettingsFile, err)
	}
	if !registry.Describes(file.Model, entry) {
		return nil, nil
	}
	return file.Settings, nil
}

// SettingFor returns NAME=VALUE for the setting that gives a constant a value and changes nothing else, or "".
// Of several names for that setting, it returns the shortest.
func SettingFor(entry *registry.Entry, c model.Constant, value string) string {
	settings, _ := Settings(entry) // The commands that take a setting report the error.
	for _, s := range settings {
		name := slices.MinFunc(s.Names, func(a, b string) int { return len(a) - len(b) })
		if given := s.valueFor(c, value); given != "" && IsSetting(name) && s.Variants == nil {
			return name + "=" + given
		}
	}
	return ""
}

// valueFor returns the value of s that gives a constant a value and changes nothing else, or "".
func (s Setting) valueFor(c model.Constant, value string) string {
	var reset string // the value that changes no constant
	setsOnlyConstant := false
	for _, given := range slices.Sorted(maps.Keys(s.Values)) {
		switch set := s.Values[given]; {
		case len(set) == 0:
			reset = given
		case len(set) > 1 || set[c.Name] == "":
		case set[c.Name] == value:
			return given
		default:
			setsOnlyConstant = true
		}
	}
	if setsOnlyConstant && value == c.Default {
		return reset
	}
	return ""
}

// translator converts the settings of one source, such as a command line, to constants.
type translator struct {
	entry     *registry.Entry
	constants []model.Constant
	settings  []Setting
	variant   string
	explicit  map[string]string // the constants and settings that the source has set so far
}

// translate returns the constants that a setting stands for. An empty value means the default.
func (t *translator) translate(name, value string) (map[string]string, error) {
	setting, err := t.find(name)
	if err != nil {
		return nil, err
	}
	version := t.resolveVariant(t.variant)
	if version != "" && setting.Variants != nil && !slices.Contains(setting.Variants, version) {
		return nil, fmt.Errorf("%w %s or later", ErrLaterRelease, setting.Variants[0])
	}
	target := cmp.Or(setting.Sets, setting.Names[0])
	if given, ok := t.explicit[target]; ok && !strings.EqualFold(given, value) {
		return nil, fmt.Errorf("%s is already set to %s; set it once", target, given)
	}
	t.explicit[target] = value
	if setting.Sets != "" {
		_, err := t.constant(target).Parse(value)
		return map[string]string{target: value}, err
	}
	choices := slices.Sorted(maps.Keys(setting.Values))
	if i := indexFold(choices, value); i >= 0 {
		value = choices[i]
	} else if setting.Others == "" {
		return nil, fmt.Errorf("the value must be %s", strings.Join(choices, " or "))
	} else if value == "" || strings.Trim(value, "0123456789") != "" {
		return nil, errors.New("the value must be a number")
	}
	return t.expandChoice(setting, version, value)
}

// expandChoice returns the constants for one value of a setting. The value lists only what
// differs from the defaults, so the constants of the other values are reset.
// An explicit constant may refine a setting, but must not contradict it.
func (t *translator) expandChoice(setting Setting, version, value string) (map[string]string, error) {
	chosen, special := setting.At[version][value]
	if !special {
		chosen = setting.Values[value]
	}
	set := map[string]string{}
	maps.Copy(set, chosen)
	for _, affected := range setting.Values {
		for _, name := range slices.Sorted(maps.Keys(affected)) {
			c := t.constant(name)
			switch given, explicit := t.explicit[name]; {
			case explicit && contradicts(c, given, setting.Values[value][name], affected[name]):
				return nil, fmt.Errorf("this setting contradicts %s; remove one of them", t.entry.Words().Setting(name, given))
			case explicit:
				set[name] = given
			case c.Switch || c.Choices != nil:
				set[name] = chosen[name]
			default: // A bound stays set, because mc check may raise the bounds that a spec omits.
				set[name] = cmp.Or(chosen[name], c.Default)
			}
		}
	}
	// A setting that selects a feature of a release keeps the exact patch version.
	if variants := t.entry.Variants(); set[variants.Key()] != "" {
		meant, _ := variants.Resolve(t.variant) // The default variant has no patch version.
		if exact := meant.Set[variants.VersionKey()]; exact != "" {
			set[variants.VersionKey()] = exact
		}
	}
	return set, nil
}

func (t *translator) find(name string) (Setting, error) {
	var known []string
	for _, setting := range t.settings {
		if indexFold(setting.Names, name) >= 0 {
			return setting, nil
		}
		known = append(known, setting.Names[0])
	}
	return Setting{}, fmt.Errorf("model %s does not support this setting%s; use one of %s", t.entry.Name(), model.Nearest(name, known), strings.Join(known, ", "))
}

func (t *translator) constant(name string) model.Constant {
	if i := slices.IndexFunc(t.constants, func(c model.Constant) bool { return c.Name == name }); i >= 0 {
		return t.constants[i]
	}
	return model.Constant{Name: name}
}

// resolveVariant returns the variant that name stands for, or "" if there is none.
func (t *translator) resolveVariant(name string) string {
	variants := t.entry.Variants()
	if variants.Key() == "" {
		return ""
	}
	meant, err := variants.Resolve(cmp.Or(name, t.constant(variants.Key()).Default))
	if err != nil {
		return ""
	}
	return meant.Name
}

// contradicts reports whether the given value of a constant conflicts with a setting.
// wanted is the value that the setting assigns. If it assigns none, opposite is the
// value that another choice of the setting assigns. All positive bounds mean "enabled".
func contradicts(c model.Constant, given, wanted, opposite string) bool {
	a, err := c.Parse(given)
	if err != nil {
		return false // The model reports the invalid value.
	}
	b, _ := c.Parse(cmp.Or(wanted, opposite))
	same := a == b || c.Choices == nil && a > 0 && b > 0
	return same == (wanted == "")
}

func indexFold(list []string, text string) int {
	return slices.IndexFunc(list, func(item string) bool { return strings.EqualFold(item, text) })
}
