package load

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/model"
)

// This file resolves the controls of a spec.

// Control is a control of a spec, ready to run.
type Control struct {
	Name     string
	Violates [][]string     // for each name under violates, the properties of which one must fail
	Spec     *specfile.Spec // with the control's changes
	Entry    *registry.Entry

	WantsAssertion bool // an Assert must fail, instead of a property
}

// Assertion is the name under violates for the Assert calls of a TLA+ specification.
const Assertion = "assertion"

// resolveControls prepares the controls of a spec, which must be valid but not yet resolved:
// resolving adds the defaults of the spec's own variant, which a control may replace.
func (l *Loader) resolveControls(s *suite.Suite, t *Target, unresolved *specfile.Spec) ([]Control, error) {
	// A control must not repeat the spec's output, or replace the files that the spec writes.
	quiet := *s
	quiet.Print, quiet.Warn, quiet.Runtime.AllowWrite = nil, nil, false
	var all []Control
	var problems specfile.Problems
	for _, given := range unresolved.Controls {
		var c Control
		spec, changes, err := l.controlBase(t, unresolved, given)
		if err == nil {
			c, err = l.resolveControl(&quiet, spec, given, changes)
		}
		found := specfile.ProblemsOf(err)
		switch {
		case IsLimit(err), errors.Is(err, context.Canceled):
			return nil, fmt.Errorf("control %s: %w", given.Name, err)
		case err != nil && found == nil:
			found = specfile.Problems{unresolved.Complain("controls."+given.Name, "%v%s", err, removalHint(t, given))}
		}
		for _, p := range found {
			p.Message = "control " + given.Name + ": " + p.Message
		}
		if err == nil {
			l.waiting.admit(c.Entry)
		}
		all, problems = append(all, c), append(problems, found...)
	}
	return all, problems.Err()
}

// removalHint continues the error of a control that sets a name which the module does not define.
func removalHint(t *Target, given specfile.Control) string {
	module := t.Entry.Module()
	for name := range given.Set {
		if module != nil && module.Constants()[name] == "" && !module.System().Source.Defines(name) {
			return "\n  hint: if you have removed this control's bug from the module, remove the control from the spec"
		}
	}
	return ""
}

// controlBase returns the spec that a control starts from, and the changes that remain to be made.
// A setting stands for different constants in different variants. If the control selects
// a variant, the settings of the spec and of the overrides are therefore converted again.
func (l *Loader) controlBase(t *Target, unresolved *specfile.Spec, given specfile.Control) (*specfile.Spec, map[string]string, error) {
	changes := ControlChanges(given)
	flags, _ := ParseAssignments("", t.Overrides.Set) // The target has accepted them.
	hasSetting := slices.ContainsFunc(slices.AppendSeq(slices.Collect(maps.Keys(flags)), maps.Keys(t.written.Set)), names.IsSetting)
	if !hasSetting {
		return unresolved.Clone(), changes, nil
	}
	keys := slices.DeleteFunc(slices.Collect(maps.Keys(changes)), func(name string) bool { return !names.IsVariantKey(t.Entry, name) })
	if len(keys) != 1 {
		return unresolved.Clone(), changes, nil
	}
	variant := changes[keys[0]]
	if _, err := t.Entry.Variants().Resolve(variant); err != nil {
		return unresolved.Clone(), changes, nil // Resolving the control reports the error with its place.
	}
	delete(changes, keys[0])
	spec, o, named := t.written.Clone(), t.Overrides, *l
	spec.Uncorrected = unresolved.Uncorrected
	named.Suite.Warn = func(message string) { l.Warnings.Warn("control " + given.Name + " of " + message) }
	o.Release, o.Set = variant, nil
	for name, value := range flags {
		_, err := names.Constants(t.Entry, variant, map[string]string{name: value})
		if errors.Is(err, names.ErrLaterRelease) {
			spec.Set[name] = value // It is dropped with a warning, like a setting of the spec.
		} else if !names.IsVariantKey(t.Entry, name) {
			o.Set = append(o.Set, name+"="+value)
		}
	}
	return spec, changes, named.apply(o, spec)
}

func (l *Loader) resolveControl(s *suite.Suite, spec *specfile.Spec, given specfile.Control, changes map[string]string) (c Control, err error) {
	c = Control{Name: given.Name, Spec: spec}
	path, variantKey := "controls."+given.Name, ""
	entry, ok := s.Models.Find(spec.Model)
	if ok {
		variantKey = entry.Variants().Key()
	}
	switch key := given.Variant.Constant; {
	case key != "" && (variantKey == "" || !names.IsVariantKey(entry, key)):
		return c, spec.Complain(path+"."+key, "unknown key %q%s; put constants under set", key, model.DidYouMean(key, []string{"set", "violates", "release", variantKey}))
	case key != "" && given.Set[key] != "":
		return c, spec.Complain(path+"."+key, "%s is given twice; keep one of them", key)
	}
	place := func(name string) string {
		if name != given.Variant.Constant {
			name = "set." + name
		}
		return spec.Complain(path+"."+name, "").Place.String()
	}
	if ok {
		changes = spec.SplitChanges(entry.Original(), changes)
	}
	if err := s.Override(spec, changes, place); err != nil {
		if e, ok := errors.AsType[*names.SettingError](err); ok {
			err = spec.Complain(path+".set."+e.Name, "%v", e)
		}
		return c, err
	}
	if c.Entry, err = l.resolveSpec(s, spec); err != nil {
		return c, err
	}
	vocabulary, err := c.Entry.Vocabulary(spec.Constants())
	if err != nil {
		return c, err
	}
	index := names.Index{Models: l.Suite.Models, Model: spec.Model, Profile: c.Entry.Profile(nil), Vocabulary: vocabulary}
	for _, name := range given.Violates {
		var group []string
		for _, p := range index.Related(name) {
			group = append(group, p.Name)
		}
		switch known := group != nil; {
		case name == report.ScriptClaim && spec.Script() != nil:
			group = []string{name}
		case !known && name == Assertion && specfile.IsModule(spec.Model):
			c.WantsAssertion = true
			if len(given.Violates) > 1 {
				return c, spec.Complain(path+".violates", "a failed assertion ends the search; list the other properties in a separate control")
			}
			continue
		case !known:
			return c, spec.Complain(path+".violates", "violates cannot name the property %q%s; name an invariant or a temporal property of the spec", name, model.Nearest(name, index.Names()))
		}
		c.Violates = append(c.Violates, group)
	}
	return c, nil
}

// ControlChanges returns the constants that a control sets, including its variant.
func ControlChanges(c specfile.Control) map[string]string {
	set := maps.Clone(c.Set)
	if c.Variant.Constant != "" {
		set[c.Variant.Constant] = c.Variant.Value
	}
	return set
}

// reasonToSkipControls returns why the overrides turn off the controls of a target, or "".
func reasonToSkipControls(t *Target) string {
	switch o := t.Overrides; {
	case len(o.Check) > 0 || o.HasPredicates():
		return "flags select the properties"
	case t.Origin.IsBuiltin() && (o.ChangesCheck() || len(o.Expect) > 0):
		// Commands that vary a built-in spec had their exit codes before that spec had controls.
		return "flags change this built-in spec"
	}
	return ""
}
