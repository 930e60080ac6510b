package diagnose

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"mc/internal/check/modes"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/tlaload"
	"mc/model"
	"mc/traces"
)

// Rules are other rules than those of a trace: a variant of its model (or
// another model with the same kind of state), and constants with other values.
type Rules struct {
	As  string
	Set []Value
}

// Value is a constant with its text.
type Value struct{ Name, Text string }

func (v Value) String() string { return v.Name + "=" + v.Text }

// String is the rules as the heading of a comparison has them.
func (r Rules) String() string {
	var words []string
	if r.As != "" {
		words = append(words, path.Base(r.As))
	}
	for _, v := range r.Set {
		words = append(words, v.String())
	}
	return strings.Join(words, " ")
}

// Refused says that there are such rules, but not together with what else the
// trace was run with.
type Refused struct {
	Rules  Rules
	Reason string // with the remedy
}

func (e *Refused) Error() string { return e.Rules.String() + ": " + e.Reason }

// Compare takes the schedule of f to the other rules.
func (r Rules) Compare(models registry.Models, f *traces.File) (*traces.Comparison, error) {
	own, err := Owner(models, f)
	if err != nil {
		return nil, err
	}
	if r, err = r.current(own, f); err != nil {
		return nil, err
	}
	other, set, err := r.target(models, own, f)
	if err != nil {
		return nil, err
	}
	if _, err := other.Vocabulary(set); err != nil {
		reason := strings.TrimSuffix(strings.ReplaceAll(err.Error(), "\n", "; "), "?")
		if r.As != "" {
			reason += "; see mc list variants"
		}
		return nil, &Refused{r, reason}
	}
	return own.Compare(f, other, set, r.names(own, f))
}

// ChangeFor returns the change that r makes to the model of f.
func ChangeFor(r Rules, models registry.Models, own *registry.Entry, f *traces.File) (c Change, err error) {
	if r, err = r.current(own, f); err == nil {
		c.Entry, c.Set, err = r.target(models, own, f)
	}
	if err == nil {
		c = ChangeOf(own, f, c.Variant)
		c.IsNamed = !slices.ContainsFunc(r.Set, func(v Value) bool { return v.Name != own.Variants().Key() })
	}
	return c, err
}

// Owner is the model that a trace is of. The constants of the trace have their
// present names afterwards.
func Owner(models registry.Models, f *traces.File) (*registry.Entry, error) {
	if f.Source != nil {
		return tlaload.Replay{}.Load(context.Background(), nil, f)
	}
	entry, ok := models.Find(f.Model)
	if !ok {
		return nil, fmt.Errorf("the trace needs model %q, which this build does not include%s; replay it with mc %s",
			f.Model, model.Nearest(f.Model, models.Names()), f.MC)
	}
	traces.ConvertNames(f, entry.Original()) // The reader does not know a renamed copy of a model.
	entry = entry.Starting(f.Init).Asking(registry.PredicatesOf(f))
	restorePreset(entry, f)
	words, err := entry.Vocabulary(f.Constants)
	if err == nil && len(f.Without) > 0 {
		err = words.Without(f.Without...)
	}
	if err != nil {
		return nil, fmt.Errorf("%s; replay it with mc %s", strings.ReplaceAll(err.Error(), "\n", "; "), f.MC)
	}
	return entry, nil
}

// restorePreset gives a trace the defaults of earlier mc releases if it needs them.
// A trace omits default values, so only a replay shows which defaults it depends on.
func restorePreset(entry *registry.Entry, f *traces.File) {
	former := *f
	if former.Constants = entry.Variants().Former(f.Constants); former.Constants == nil {
		return
	}
	if _, err := entry.Replay(f); err == nil {
		return
	}
	var diverged *traces.Divergence
	if _, err := entry.Replay(&former); err == nil || errors.As(err, &diverged) && diverged.Correction != "" {
		f.Constants = former.Constants
	}
}

// current replaces the settings in r.Set by constants.
func (r Rules) current(own *registry.Entry, f *traces.File) (Rules, error) {
	given, key := map[string]string{}, own.Variants().Key()
	for _, v := range r.Set {
		given[v.Name] = v.Text
	}
	variant := cmp.Or(r.As, f.Constants[key])
	if c, _, to := modeChange(own, f, r.As); to != nil {
		variant = c.Version
	}
	assignments, err := names.Constants(own, variant, given)
	if e, ok := errors.AsType[*names.SettingError](err); ok {
		return r, &Refused{Rules{Set: []Value{{e.Name, e.Value}}}, e.Err.Error()}
	} else if err != nil {
		return r, err
	}
	values := map[string]string{}
	for _, a := range assignments {
		values[a.Constant] = a.Value
		if a.Constant == key && a.Given != key && !names.IsSetting(a.Given) && r.As != "" && r.As != a.Value {
			return r, &Refused{r, "these are two different versions; give one of them"}
		}
	}
	for _, a := range assignments {
		if a.IsReset() {
			values[a.Constant] = defaultValue(own, cmp.Or(values[key], variant), a.Constant)
		}
	}
	r.Set = nil
	for _, name := range slices.Sorted(maps.Keys(values)) {
		r.Set = append(r.Set, Value{name, values[name]})
	}
	return r, nil
}

// defaultValue returns the default of a constant in a variant.
func defaultValue(entry *registry.Entry, variant, constant string) string {
	var v registry.Variant
	if variant != "" {
		v, _ = registry.Models{entry}.Under(entry, variant, nil) // Compare reports an unknown variant.
	}
	values, _ := registry.Values(entry, v.Set)
	return values[constant]
}

// target is the other model with its constants.
func (r Rules) target(models registry.Models, own *registry.Entry, f *traces.File) (*registry.Entry, map[string]string, error) {
	v := registry.Variant{Entry: own, Set: maps.Clone(f.Constants)}
	as := r.As
	for _, one := range r.Set {
		if one.Name == own.Variants().Key() {
			as = one.Text
		}
	}
	if as != "" {
		var err error
		if v, err = variantFor(models, own, f, as); err != nil {
			return nil, nil, err
		}
	}
	assigned := map[string]string{}
	for _, one := range r.Set {
		if one.Name == own.Variants().Key() && as != "" {
			continue // As has resolved the name
		}
		registry.Assign(v.Entry, v.Set, one.Name, one.Text, assigned)
		assigned[one.Name] = one.Text
	}
	return v.Entry, v.Set, nil
}

// names of the two sets of rules: their variants, or, where only constants
// differ, the values of these.
func (r Rules) names(own *registry.Entry, f *traces.File) [2]string {
	c, from, to := modeChange(own, f, r.As)
	if from != nil {
		noun := " mode"
		if c.ModeOf(own, f.Constants) == nil {
			noun = " mode (changed)"
		}
		if to != nil {
			r.As = to.Name + noun
		}
		return [2]string{from.Name + noun, r.String()}
	}
	if to != nil {
		r.As = to.Name + " mode"
	}
	name := VersionName(own, f)
	if m := modes.Of(own).ModeOfTrace(own, f); m != nil {
		name = m.Name + " mode"
	}
	if r.As == "" && r.Set != nil {
		name = r.before(own, f, name)
	}
	return [2]string{name, cmp.Or(r.String(), name)}
}

// VersionName returns the release or the protocol version of a trace, or else the name of its model.
func VersionName(own *registry.Entry, f *traces.File) string {
	name, ok := registry.Present(own, f.Constants)
	if !ok {
		name = path.Base(f.Model)
	}
	return cmp.Or(f.Constants[own.Variants().VersionKey()], name)
}

// before is what Set changes, as it was; without values to name it is called
// as given.
func (r Rules) before(own *registry.Entry, f *traces.File, called string) string {
	values := modes.Values(own, f.Constants)
	var words []string
	for _, v := range r.Set {
		if values[v.Name] == "" {
			return called
		}
		words = append(words, v.Name+"="+values[v.Name])
	}
	return strings.Join(words, " ")
}
