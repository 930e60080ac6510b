package suite

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/model"
	"mc/model/profile"
	"mc/model/schedule"
)

// resolver holds the names in a spec against the model they are meant for,
// and collects every complaint.
type resolver struct {
	suite      *Suite
	spec       *specfile.Spec
	vocabulary *registry.Vocabulary
	profile    *profile.Profile
	problems   specfile.Problems

	keepsBounds    bool     // see resolveModel
	derivesBounds  bool     // a mode or the key derive_bounds has supplied the constants
	postconditions []string // of a module, including the predicates of _POSSIBLE
}

func (r *resolver) index() names.Index {
	return names.Index{Models: r.suite.Models, Model: r.spec.Model, Profile: r.profile, Vocabulary: r.vocabulary}
}

// Resolve makes sure that everything a spec names exists; afterwards the spec
// calls properties by their own names, not by aliases, and constants by those
// that they have now.
func (s *Suite) Resolve(spec *specfile.Spec) (*registry.Entry, error) {
	if spec.Incident != "" {
		return s.resolveIncident(spec)
	}
	if specfile.IsModule(spec.Model) {
		return s.resolveModule(spec)
	}
	if spec.Exported {
		kept := spec.Clone()
		if entry, err := s.resolveWithNeeds(kept, true); err == nil && runsAsWritten(entry, kept) {
			*spec = *kept
			return entry, nil
		}
	}
	return s.resolveWithNeeds(spec, false)
}

// runsAsWritten reports whether every step of a resolved script succeeds.
func runsAsWritten(entry *registry.Entry, spec *specfile.Spec) bool {
	out, err := entry.Play(registry.Job{Set: spec.Constants(), Without: spec.Without}, *spec.Script())
	return err == nil && out.Verdict == model.Holds
}

// resolveWithNeeds is resolveModel with the history and the events that the spec's properties need.
func (s *Suite) resolveWithNeeds(spec *specfile.Spec, keepsBounds bool) (*registry.Entry, error) {
	written := spec.Clone()
	entry, err := s.resolveModel(spec, keepsBounds)
	if err != nil {
		return entry, err
	}
	needed := neededSettings(spec, entry)
	if len(needed) == 0 {
		return entry, nil
	}
	*spec = *written // These settings can give an effect to others.
	maps.Copy(spec.Set, needed)
	return s.resolveModel(spec, keepsBounds)
}

// resolveModel resolves the spec of a model in Go. Unless keepsBounds is set, a script gets the bounds that its steps need.
func (s *Suite) resolveModel(spec *specfile.Spec, keepsBounds bool) (*registry.Entry, error) {
	r := &resolver{suite: s, spec: spec, keepsBounds: keepsBounds}
	entry, ok := s.model(spec.Model)
	if !ok {
		return nil, spec.Complain("model", "there is no model %q%s; see mc list models", spec.Model, s.NoModel(spec.Model))
	}
	spec.Warnings, spec.Suspects = nil, nil
	r.current(entry)
	r.problems = append(r.problems, spec.Adopt(entry.Variants().Key())...)
	r.refuseModuleKeys()
	given := maps.Clone(spec.Set)
	r.profile = entry.Profile(spec.Constants())
	r.profile.AddImplied(given, spec.Set, "on")
	r.variant(entry)
	r.script(entry)
	r.mode(entry)
	values := r.constants(entry)
	entry = r.starting(entry)
	r.listSuspects(entry, values, given)
	entry = r.questions(entry)
	if r.vocabulary = r.words(entry); r.vocabulary == nil {
		return nil, r.problems
	}
	if entry.Profile(spec.Constants()) != r.profile {
		return nil, spec.Complain("model", "the template of %s wraps a model of mc, but builds it neither with its defaults nor with the constants under set; "+
			"copy the original template, and then replace its fields", spec.Model)
	}
	r.selectProperties(entry)
	r.noteUnlisted(entry)
	r.without()
	r.liveness()
	r.dropped()
	r.fairness()
	if why := r.vocabulary.Asymmetric; spec.Symmetry == specfile.On && why != "" {
		r.complain("symmetry", "symmetry reduction cannot be used: %s; turn symmetry off", why)
	}
	if why := r.vocabulary.Endless; spec.Script() == nil && why != "" {
		r.place(entry, errors.New(why), r.warn)
	}
	r.start(entry)
	return entry, r.problems.Err()
}

// words are the names in the model with the spec's constants; where these are
// at fault, those of the model as it is by default, so that mistakes in other
// names are told at once. They are nil if neither can be had.
func (r *resolver) words(entry *registry.Entry) *registry.Vocabulary {
	if len(r.problems) == 0 {
		v, err := entry.Vocabulary(r.spec.Constants())
		if err == nil {
			return v
		}
		r.refused(entry, err)
	}
	v, err := entry.Vocabulary(nil)
	if err != nil {
		return nil
	}
	v.Asymmetric, v.Endless = "", "" // they depend on the constants
	return v
}

func (r *resolver) complain(path, format string, args ...any) {
	r.problems = append(r.problems, r.spec.Complain(path, format, args...))
}

func (r *resolver) warn(path, format string, args ...any) {
	r.spec.Warnings = append(r.spec.Warnings, r.spec.Complain(path, format, args...))
}

// script checks the words of a schedule, and sets the bounds that it needs
// and the spec leaves alone.
func (r *resolver) script(entry *registry.Entry) {
	sc := r.spec.Script()
	if sc == nil {
		if r.spec.Clock != nil {
			r.complain("clock", "clock applies only to scripts, but this spec has no steps; remove clock")
		}
		if r.spec.Exported {
			r.complain("exported", "exported applies only to scripts, but this spec has no steps; remove exported")
		}
		if r.spec.AnyTiming {
			r.complain("any_timing", "any_timing applies only to scripts, but this spec has no steps; remove it")
		}
		return
	}
	switch limits := r.spec.Limits; {
	case r.spec.AnyTiming:
	case specfile.IsModule(r.spec.Model) && (limits.States > 0 || limits.Depth > 0):
		r.warn("limits", "limits on states and depth have no effect on a script")
	case !specfile.IsModule(r.spec.Model) && limits != (specfile.Limits{}):
		r.warn("limits", "limits have no effect on a script")
	}
	if checksNothing := r.spec.Check != nil && len(r.spec.Check) == 0; checksNothing && r.spec.AnyTiming {
		r.complain("check", "a search of every timing needs a property; remove check: none to check the guarantees")
	}
	r.renameCommands(entry)
	r.steps(entry.CheckScript(*r.spec.Script()))
	if !r.keepsBounds {
		r.scriptDefaults(entry)
	}
}

// scriptDefaults sets what a script needs and the spec leaves alone.
func (r *resolver) scriptDefaults(entry *registry.Entry) {
	r.spec.Set = collect.Merged(entry.ScriptDefaults(*r.spec.Script()), r.spec.Set)
}

// steps complains of steps of a script, and of its clock.
func (r *resolver) steps(problems []schedule.Problem) {
	for _, p := range problems {
		path := specfile.StepPath(p.Step)
		switch {
		case p.Time != "":
			path = "clock." + p.Time
		case p.Init != nil:
			path = specfile.GivenPath(*p.Init)
		}
		r.complain(path, "%s", p.Message)
	}
}

// starting is the model whose runs start where the spec says, or, where something is
// wrong with that, the model as it is.
func (r *resolver) starting(entry *registry.Entry) *registry.Entry {
	if r.spec.Init == nil {
		return entry
	}
	problems, err := entry.CheckStart(r.spec.Constants(), r.spec.Init)
	r.steps(problems)
	if len(problems) > 0 || err != nil { // an error is that of a constant, which is told elsewhere
		return entry
	}
	return entry.Starting(r.spec.Init)
}

// start makes sure that a script can begin: it has to know where, and to speak of
// what there is.
func (r *resolver) start(entry *registry.Entry) {
	if r.spec.Script() == nil || len(r.problems) > 0 {
		return
	}
	if !specfile.IsModule(r.spec.Model) { // The script of a module follows every initial state.
		session, err := entry.Begin(r.spec.Constants(), r.spec.Without)
		if err != nil {
			r.refused(entry, err)
			return
		}
		if session.Starts != 1 {
			r.complain("steps", "a script needs exactly one initial state, but %s has %d; remove steps to search the model instead", entry.Name(), session.Starts)
			return
		}
	}
	problems, err := entry.FitScript(r.spec.Constants(), r.spec.Without, *r.spec.Script())
	if err != nil {
		r.refused(entry, err)
	}
	r.steps(problems)
}

// current gives constants their own names.
func (r *resolver) current(entry *registry.Entry) {
	err := r.suite.useOwnNames(entry, r.spec, "")
	if e, ok := errors.AsType[*names.SettingError](err); ok {
		r.complain("set."+e.Name, "%v", e)
		maps.DeleteFunc(r.spec.Set, func(name, _ string) bool { return names.IsSetting(name) })
		r.current(entry) // The constants may be wrong too.
	} else if err != nil {
		r.refused(entry, err)
	}
}

// variant gives the spec the variant that the name in it stands for, and notes
// both for the reader.
func (r *resolver) variant(entry *registry.Entry) {
	if r.formerVariant(entry) {
		return
	}
	key := entry.Variants().Key()
	name, given := r.spec.Constants()[key]
	if key == "" || !given {
		return
	}
	meant, err := entry.Variants().Resolve(name)
	if err != nil || meant.Said == "" {
		return // it is one, or the model says best what is wrong
	}
	r.spec.Stand(key, meant.Name)
	delete(r.spec.Set, entry.Variants().VersionKey())
	r.spec.Set = collect.Merged(meant.Set, r.spec.Set)
	r.spec.Asked, r.spec.Taken = name, meant.Said
}

// formerVariant resolves the variant as earlier mc releases did, if the spec asks
// for that and the result can differ.
func (r *resolver) formerVariant(entry *registry.Entry) bool {
	v, set := entry.Variants(), r.spec.Constants()
	if v.VersionKey() == "" || !r.spec.Uncorrected && set[v.VersionKey()] != v.Releases.Uncorrected {
		return false
	}
	former := v.Former(set)
	if former == nil {
		return false
	}
	for name, value := range former {
		r.spec.Stand(name, value)
	}
	r.spec.Asked, _ = registry.Present(entry, set)
	r.spec.Taken = "modeled with the uncorrected preset of an earlier mc version; a new check may give a different result"
	return true
}

// constants checks every value against the model's constants. It returns the resolved values,
// or nil if a value is invalid.
func (r *resolver) constants(entry *registry.Entry) model.Values {
	r.spec.ConvertSplits(entry.Original())
	set := r.spec.Constants()
	constants, err := entry.Constants(set)
	if err != nil {
		r.refused(entry, err)
		return nil
	}
	names := make([]string, len(constants))
	for i := range constants {
		names[i] = constants[i].Name
	}
	for _, name := range slices.Sorted(maps.Keys(set)) {
		i := slices.Index(names, name)
		if len(names) == 0 {
			r.complain(r.spec.ConstantPath(name), "%s has no constants; remove %q", entry.Name(), name)
		} else if i < 0 {
			r.complain(r.spec.ConstantPath(name), "%s has no constant %q%s; %s", entry.Name(), name,
				r.nearestConstant(name, names),
				r.suite.listing(names, "constants", entry.Name()))
		} else if _, err := constants[i].Parse(set[name]); err != nil {
			r.complain(r.spec.ConstantPath(name), "%v", err)
		}
	}
	values, err := model.Resolve(constants, set)
	if err != nil {
		return nil
	}
	return values
}

// listSuspects lists each given constant with an unmet need. It omits a constant if the spec also
// sets the needed one, because the author then wants to see the one without the other.
func (r *resolver) listSuspects(entry *registry.Entry, values model.Values, given map[string]string) {
	if values == nil {
		return
	}
	isGiven := func(name string) bool { return given[name] != "" }
	isOverlooked := func(need string) bool { return !slices.ContainsFunc(model.ConstantsOf(need), isGiven) }
	constants, _ := entry.Constants(r.spec.Constants()) // The values are valid.
	for _, c := range constants {
		if isGiven(c.Name) && slices.ContainsFunc(model.Unmet(constants, values, c.Needs), isOverlooked) {
			r.spec.Suspects = append(r.spec.Suspects, c.Name)
		}
	}
}

// nearestConstant suggests a replacement for an unknown constant, which may be a parameter of the modes.
func (r *resolver) nearestConstant(name string, known []string) string {
	entry, _ := r.suite.model(r.spec.Model)
	if c := modes.Of(entry); c != nil && c.ConstantFor(name) != "" {
		return model.Nearest(c.ConstantFor(name), known)
	}
	return model.Nearest(name, known)
}

// refused places what a model says against a mixture of constants: each line
// begins with the constant that it is about, if it is about one.
func (r *resolver) refused(entry *registry.Entry, err error) { r.place(entry, err, r.complain) }

// place reports each line of err at the constant that the line begins with.
func (r *resolver) place(entry *registry.Entry, err error, report func(path, format string, args ...any)) {
	for line := range strings.SplitSeq(err.Error(), "\n") {
		line = strings.TrimPrefix(line, entry.Name()+": ")
		subject, _, _ := strings.Cut(strings.ReplaceAll(line, "=", " "), " ")
		name := entry.Variants().Key()
		if _, isGiven := r.spec.Set[subject]; isGiven {
			name = subject
		}
		report(r.spec.ConstantPath(name), "%s", line)
	}
}

// properties returns the properties that the name at path refers to.
func (r *resolver) properties(path, name string) []registry.Property {
	found := r.index().Properties(name)
	if found == nil {
		known := append(r.index().Names(), model.DeadlockName)
		if specfile.IsModule(r.spec.Model) {
			r.complain(path, "%s is not checked%s; add it to the configuration as an INVARIANT or PROPERTY", name, model.Nearest(name, known))
		} else {
			r.complain(path, "%s has no property %q%s; see mc list properties", r.spec.Model, name, model.Nearest(name, known))
		}
	}
	return found
}

func (r *resolver) check() {
	if r.spec.Check == nil {
		return
	}
	resolved := []string{}
	for _, name := range r.spec.Check {
		found := r.properties("check."+name, name)
		for _, p := range append(found, slices.DeleteFunc(r.index().Related(name), r.unmentioned)...) {
			resolved = collect.AppendNew(resolved, p.Name)
		}
	}
	r.spec.Check = resolved
}

// checkExpectedGuarantee extends the default properties if they include only variants of a
// guarantee for which the spec has an expectation.
func (r *resolver) checkExpectedGuarantee() {
	for _, name := range slices.Sorted(maps.Keys(r.spec.Expect)) {
		variants := r.index().Related(name)
		if !slices.ContainsFunc(variants, r.checked) || r.checked(variants[0]) {
			continue
		}
		var check []string
		for _, p := range r.vocabulary.Properties {
			isVariant := slices.ContainsFunc(variants, func(v registry.Property) bool { return v.Name == p.Name })
			if r.checked(p) && !(isVariant && r.spec.Expect[name].HasTrace()) {
				check = append(check, p.Name)
			}
		}
		r.spec.Check = append(check, name)
		return
	}
}

// unmentioned reports whether no expectation or control has the name or an alias of p.
func (r *resolver) unmentioned(p registry.Property) bool {
	mentioned := slices.Collect(maps.Keys(r.spec.Expect))
	for _, c := range r.spec.Controls {
		mentioned = append(mentioned, c.Violates...)
	}
	return !slices.ContainsFunc(mentioned, func(name string) bool { return name == p.Name || slices.Contains(p.Aliases, name) })
}

// expectsAnyPart reports whether the expectation with a name is the violation of a guarantee that has
// several parts. If the spec also has an expectation for one of the parts, each part keeps its own.
func (r *resolver) expectsAnyPart(name string, parts []registry.Property) bool {
	if len(parts) < 2 || !r.spec.Expect[name].HasTrace() || !r.checked(parts[0]) {
		return false
	}
	for other := range r.spec.Expect {
		p, _ := r.vocabulary.Property(other)
		isReplaced := r.spec.Line("expect."+other) > 0 && r.spec.Line("expect."+name) == 0
		if !isReplaced && r.profile.Conjuncts.Main(p.Name) == parts[0].Name {
			return false
		}
	}
	return true
}

// expect resolves the names of the expectations. The expectation for a guarantee adds all its parts to
// the check. If the guarantee has variants, an expected violation refers to the first one that is checked.
func (r *resolver) expect() {
	resolved, fromFile := map[string]specfile.Expectation{}, map[string]bool{}
	for _, name := range slices.Sorted(maps.Keys(r.spec.Expect)) {
		path, e := "expect."+name, r.spec.Expect[name]
		if p, _ := r.vocabulary.Property(name); e.NotSeen && isGoal(p) {
			r.complain(path, "%s is a goal; to fail if mc reaches it, expect unreachable", name)
		}
		e.NotSeen = false
		if slices.Contains(r.postconditions, name) { // Every search has a result for it.
			resolved[name] = e
			continue
		}
		found, related := r.properties(path, name), r.index().Related(name)
		switch i := slices.IndexFunc(related, r.checked); {
		case found != nil && i < 0:
			r.complain(path, "expect lists the property %q, which is not checked; add it to check", name)
			continue
		case r.expectsAnyPart(name, found):
			e.AnyPart = true
		case found != nil && e.HasTrace():
			found = related[i : i+1]
		}
		for _, p := range found {
			if r.spec.Check != nil && !r.checked(p) {
				r.spec.Check = append(r.spec.Check, p.Name)
			}
			// A flag replaces what the file expects under another name.
			if _, twice := resolved[p.Name]; twice && fromFile[p.Name] == (r.spec.Line(path) > 0) && resolved[p.Name] != e {
				r.complain(path, "%s has two different expectations; keep one of them", p.Name)
			} else if !twice || fromFile[p.Name] {
				resolved[p.Name], fromFile[p.Name] = e, r.spec.Line(path) > 0
			}
		}
	}
	r.spec.Expect = resolved
}

func isGoal(p registry.Property) bool {
	return slices.ContainsFunc(model.Kinds(), func(k model.Kind) bool { return k.IsGoal() && k.String() == p.Kind })
}

// checked reports whether the run decides p.
func (r *resolver) checked(p registry.Property) bool {
	if r.spec.Check == nil {
		return !p.OnRequest
	}
	return slices.Contains(r.spec.Check, p.Name)
}

// dropped keeps those of the replaced properties that the run does not check.
func (r *resolver) dropped() {
	isUnchecked := func(p registry.Property) bool { return !r.checked(p) }
	r.spec.Dropped = slices.DeleteFunc(slices.Clone(r.spec.Dropped), func(name string) bool {
		parts := r.index().Properties(name)
		return parts != nil && !slices.ContainsFunc(parts, isUnchecked)
	})
}

// liveness keeps of the claims that the spec leaves alone those that the run does
// not check.
func (r *resolver) liveness() {
	alone := []string{}
	for _, name := range r.spec.Liveness {
		if known := r.vocabulary.Liveness; !slices.Contains(known, name) {
			r.complain("liveness."+name, "there is no liveness property %q%s", name, model.DidYouMean(name, known))
		}
		if p, is := r.vocabulary.Property(name); !is || !r.checked(p) {
			alone = append(alone, name)
		}
	}
	if r.spec.Liveness != nil {
		r.spec.Liveness = alone
	}
}

// fairness finds the set that the spec names, and holds symmetry against claims
// about runs.
func (r *resolver) fairness() {
	known := r.vocabulary.FairnessNames()
	if name := r.spec.Fairness; name != "" && !slices.Contains(known, name) {
		r.complain("fairness", "%s has no fairness assumption %q%s; use one of %s", r.spec.Model, name, model.Nearest(name, known),
			strings.Join(known, ", "))
	}
	if r.spec.Symmetry != specfile.On {
		return
	}
	for _, p := range r.vocabulary.Properties {
		if p.Temporal && r.checked(p) {
			r.complain("symmetry", "symmetry reduction is unsound for the liveness property %s; turn symmetry off or remove the property from check", p.Name)
		}
	}
}

// without rejects unknown rules. Excluding an instance that a known rule does not
// have changes nothing, so such an entry is dropped with a warning.
func (r *resolver) without() {
	kept := slices.DeleteFunc(slices.Clone(r.spec.Without), func(name string) bool {
		err := r.vocabulary.Without(name)
		if err == nil {
			return false
		}
		cause := strings.TrimRight(err.Error(), "?")
		if rule, _, _ := strings.Cut(name, " "); r.vocabulary.Without(rule) == nil {
			r.warn("without."+name, "%s; this entry has no effect", cause)
			return true
		}
		r.complain("without."+name, "%s; %s", cause, r.suite.listing(r.vocabulary.RuleNames(), "actions", r.spec.Model))
		return false
	})
	if len(kept) == 0 {
		kept = nil // a trace omits a nil list, but not an empty one
	}
	r.spec.Without = kept
}
