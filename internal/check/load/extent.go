package load

// This file decides which work a check does beyond its own search. Package check asks these
// methods, and never whether a target came from flags, from mc init or from another spec.

import (
	"cmp"
	"context"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/model"
)

// ModuleTrials are the further searches of a TLA+ module, which must be loaded again for other bounds.
type ModuleTrials struct {
	List []modes.Trial
	Load func(ctx context.Context, bounds map[string]int, properties []string) (Target, error)
}

// Trials returns the searches beyond the bounds of a target, in order. A built-in spec needs none,
// because its own bounds exclude every trace that they would find.
func (t *Target) Trials() []modes.Trial {
	if t.Module != nil {
		return t.Module.List
	}
	c := modes.Of(t.Entry)
	if c == nil || t.Spec.Script() != nil || t.Origin.IsBuiltin() && !t.Overrides.ChangesCheck() {
		return nil
	}
	return c.Trials(modes.Values(t.Entry, t.Job.Set), t.Written, func(bounds map[string]int) bool {
		_, err := t.Entry.Vocabulary(t.WithBounds(bounds))
		return err == nil
	})
}

// Tries reports whether a trial of the target checks a property. No other property affects the answer.
func (t *Target) Tries(trial modes.Trial, p report.Property) bool {
	if t.Module != nil {
		return true
	}
	_, isGuarantee := modes.Of(t.Entry).GuaranteeOf(p.Name)
	isGuarantee = isGuarantee && !p.Own
	hasTheorem := isGuarantee && t.Scenario != nil && t.Scenario.Proof() != nil
	switch {
	case hasTheorem, p.Kind.Temporal(), p.Kind == model.Deadlock:
		return false
	case trial.For == modes.ForLosses:
		return p.Kind == model.Always && t.Entry.Profile(nil).IsLoss(p.Impact)
	case trial.For == modes.ForGuarantees && !isGuarantee, trial.For == modes.ForOthers && isGuarantee:
		return false
	}
	return p.Own || t.isAboutVersion()
}

// isAboutVersion reports whether a target asks how a mode or a release behaves, by its name or by its constants.
// A built-in scenario on another version only asks whether that version has the scenario's bug.
func (t *Target) isAboutVersion() bool {
	namesVersion := t.Spec.Mode != "" || t.Spec.DerivesBounds || t.Overrides.Mode != "" || t.namedRelease() != ""
	if t.Scenario != nil || t.portable {
		return t.Scenario != nil
	}
	isUsersSearch := t.Origin == FromFile && t.Spec.Init == nil
	return namesVersion || isUsersSearch && modes.Of(t.Entry).ModeOf(t.Entry, t.Job.Set) != nil
}

// WithBounds returns the constants of a target with some other bounds. A later map wins.
func (t *Target) WithBounds(changes ...map[string]int) map[string]string {
	set := collect.Merged(t.Job.Set)
	for name, n := range collect.Merged(changes...) {
		set[name] = strconv.Itoa(n)
	}
	return set
}

// WithFix returns the question that a user asks by adding a fix to the target. fixed has all constants after that change.
func (t Target) WithFix(fixed registry.Variant) Target {
	t.Entry, t.Job.Set, t.Origin = fixed.Entry, fixed.Set, FromFile
	if t.Scenario == nil {
		return t
	}
	if s := t.Scenario.Catalog.UnchangedMode(t.Entry, t.Job.Set); s != nil && len(t.Job.Without) == 0 {
		t.Scenario = s
	} else {
		t.Scenario = new(*t.Scenario)
		t.Scenario.Changes = []string{"a fix"}
	}
	return t
}

// ChooseWidening sets Widen and ListsBugs from the other fields. isAsked says that the user asks for a widening.
func (r *Request) ChooseWidening(isAsked bool) {
	o := r.Search
	choosesSearch := o.MaxDepth > 0 || o.Search != "" || o.Store != ""
	needsOneSearch := o.Dir != "" || o.Continue || o.Coverage
	hasLimit := o.MaxStates > 0 || o.Timeout > 0 || o.Memory > 0
	switch {
	case isAsked:
		r.Widen = Always
	case choosesSearch, needsOneSearch, hasLimit:
		r.Widen = BareModelIfPassed
	default:
		r.Widen = BareModel
	}
	leavesSearchesOpen := !choosesSearch && !needsOneSearch && !o.Sums && r.Symmetry == ""
	r.ListsBugs = !isAsked && r.Model == "" && leavesSearchesOpen
}

// TriesKnownScenarios reports whether a target names only a model that has versions, so that
// mc chooses its bounds. A widening then tries the scenarios of known bugs.
func (t *Target) TriesKnownScenarios() bool {
	return t.isBareModel() && t.Entry.Variants().Key() != ""
}

func (t *Target) isBareModel() bool { return t.Spec.Name == t.Spec.Model && t.Spec.Hash == "" }

// LimitsLivenessWork reports whether a liveness check has the default limit on work.
// A spec file has its own limits, and the user can ask for a longer search.
func (t *Target) LimitsLivenessWork() bool {
	if hasSpec := !t.IsQuestion() && !t.isBareModel(); hasSpec || !t.PlansLiveness() {
		return false
	}
	o := t.Job.Options
	replacesDefaultStates := o.MaxStates > 0 && o.MaxStates != t.Liveness.Catalog.MaxStates
	hasOwnLimit := t.MaxStates > 0 || replacesDefaultStates || t.HasTimeLimit()
	isLong := o.Dir != "" || o.Coverage || t.Widen == Always
	return !hasOwnLimit && !isLong
}

// HasTimeLimit reports whether a flag or the spec limits the time of a check.
func (t *Target) HasTimeLimit() bool { return t.Job.Options.Timeout > 0 }

// GroupsCauses reports whether the result of a target groups its violations by their cause.
func (t *Target) GroupsCauses() bool { return !t.IsQuestion() && GroupsByCause(t.Entry, t.Spec) }

// GroupsByCause reports whether the check of a spec groups its violations by cause. A spec with
// expectations or a script is about particular properties, so its report lists those.
func GroupsByCause(e *registry.Entry, spec *specfile.Spec) bool {
	return e.Variants().Key() != "" && len(spec.Expect) == 0 && spec.Script() == nil
}

// ListsKnownViolations reports whether the result of a target lists the recorded violations that its bounds could hide.
func (t *Target) ListsKnownViolations() bool {
	isRecorded := t.Origin.IsBuiltin() && !t.ChangesConstants()
	return t.Spec.Script() == nil && t.Entry.Variants().Key() != "" && !t.IsQuestion() && !isRecorded
}

// ChangesConstants reports whether the overrides change constants of the spec.
func (t *Target) ChangesConstants() bool {
	return len(t.Overrides.Set) > 0 || t.Overrides.Mode+t.Overrides.Release != ""
}

// SurveyedRelease returns the release whose bugs a target asks for, or "". Such a target
// may change the protocol and select guarantees, but it chooses no size, bound or other setting.
func (t *Target) SurveyedRelease() string {
	c := modes.Of(t.Entry)
	hasSurvey := c != nil && c.Survey.Searches != nil
	isBare := t.isBareModel() && t.GroupsCauses() && len(t.Job.Without) == 0
	checksNothing := t.Job.Options.Check != nil && len(t.Job.Options.Check) == 0
	if !t.ListsBugs || !hasSurvey || !isBare || checksNothing {
		return ""
	}
	for _, name := range t.Properties() {
		if _, isGuarantee := c.GuaranteeOf(name); !isGuarantee && t.Spec.Check != nil {
			return ""
		}
	}
	variants := t.Entry.Variants()
	protocol, _ := registry.Protocol(t.Entry, t.Job.Set) // The loader has accepted the constants.
	for name := range t.Job.Set {
		if name != variants.Key() && !variants.Selects(name) && protocol[name] == "" {
			return ""
		}
	}
	version := t.Job.Set[variants.Key()]
	if _, family, _ := variants.Find(version); !family.Versions {
		return ""
	}
	return cmp.Or(t.Spec.Asked, version)
}

// Properties returns the properties that a target lists, under the names that results use.
func (t *Target) Properties() (names []string) {
	for _, p := range t.LookUp(t.Job.Options.Check) {
		names = append(names, p.Name)
	}
	return names
}

// LookUp returns the properties that have some names or aliases. An unknown one has only the given name, and no kind.
func (t *Target) LookUp(names []string) (list []registry.Property) {
	if len(names) == 0 {
		return nil
	}
	vocabulary, err := t.Entry.Vocabulary(t.Job.Set)
	if err != nil { // The search reports the error.
		vocabulary = new(registry.Vocabulary)
	}
	for _, name := range names {
		p, _ := vocabulary.Property(name)
		p.Name = cmp.Or(p.Name, name)
		list = append(list, p)
	}
	return list
}

// ChoosesProperties reports whether a search starts with empty logs, and no built-in spec has chosen its properties.
func (t *Target) ChoosesProperties() bool {
	startsEmpty := (t.Spec.Script() == nil || t.Spec.AnyTiming) && t.Spec.Init == nil
	return startsEmpty && (!t.Origin.IsBuiltin() || len(t.Overrides.Check) > 0)
}

// AsksForGuarantees reports whether the user has asked for the guarantees that a search checks, so that an untestable one is vacuous.
func (t *Target) AsksForGuarantees() bool {
	return t.ChoosesProperties() && (t.Spec.Check != nil || t.Overrides.Release != "")
}

// NeedsControls reports whether a skipped control is an omission. Flags that vary a
// built-in spec make a new check, for which the user has written no control.
func (t *Target) NeedsControls() bool { return !t.Origin.IsBuiltin() }

// NeedsWholeGrid reports whether a skipped point is an omission. That is not so for the single further point of a built-in spec.
func (t *Target) NeedsWholeGrid() bool { return !t.Origin.IsBuiltin() || len(t.Spec.Grid) > 1 }
