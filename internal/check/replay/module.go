package replay

// This file replays a TLA+ trace on a changed specification.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/collect"
	"mc/internal/base/filetree"
	"mc/internal/base/program"
	"mc/internal/base/sourcefs"
	"mc/internal/base/tlatext"
	"mc/internal/check/diagnose"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/internal/report/judge"
	"mc/internal/tla"
	"mc/model"
	"mc/model/profile"
	"mc/model/transition"
	"mc/traces"
)

// UsesEarlierModule reports whether f replays on the built-in module of an earlier release.
func UsesEarlierModule(f *traces.File) (earlier bool) {
	if f.Source != nil {
		if source, err := f.Source.Find(); err == nil {
			_, _, earlier = builtin.Release(source.Module)
		}
	}
	return earlier
}

// noteEdits reports how a TLA+ specification may differ from the one that the user expects.
func noteEdits(l *load.Loader, entry *registry.Entry, f *traces.File) {
	module := entry.Module()
	if module == nil {
		return
	}
	if effects := module.System().Effects; effects != nil {
		l.Warnings.Warnf("the specification depends on the search (%s), but a replay visits only the states of the trace", effects.Reason)
	}
	if changed := f.Source.Changed(module.System()); len(changed) > 0 {
		l.Notifyf("changed since the trace was recorded: %s", strings.Join(changed, ", "))
	}
	noteRelease(l, module.Files()[0])
	noteNamesake(l, module.Files()[0])
}

// noteRelease says so if a replay uses the built-in module of an earlier release.
func noteRelease(l *load.Loader, module string) {
	if release, current, ok := builtin.Release(module); ok {
		l.Notifyf("using the built-in module of release %s, which recorded the trace; %s has changed since", release, current)
	}
}

// noteNamesake says which module a replay uses, if the current directory has another of that name.
func noteNamesake(l *load.Loader, module string) {
	name := sourcefs.Base(module)
	used, _ := sourcefs.Stat(module)
	if other, err := sourcefs.Stat(name); err == nil && !os.SameFile(used, other) {
		l.Notifyf("replaying on %s; to use %s in the current directory instead, add %s",
			program.Quote(module), program.Quote(name), l.Option("as", program.Quote(name)))
	}
}

// moduleChange replays a trace on another module, version or configuration, or with other constants.
type moduleChange struct {
	loader  *load.Loader
	trace   *traces.File
	spec    *specfile.Spec // nil if unknown
	as      string
	set     map[string]string
	judging *judging

	redefined         []string // the other properties that the change redefines
	redefinesViolated bool     // the change redefines the property of the trace
}

func (m *moduleChange) compare(ctx context.Context, current settings) (*traces.Comparison, error) {
	l, f := m.loader, m.trace
	m.as = cmp.Or(m.original(), m.as)
	labels := m.labels()
	source, err := m.source()
	if err != nil {
		return nil, err
	}
	isVersion := m.as != "" && !specfile.IsModule(m.as) && len(m.set) == 0 && l.Config == ""
	if m.as != "" && !specfile.IsModule(m.as) {
		if err := m.addVersion(ctx, source); err != nil {
			return nil, err
		}
		if labels[0] = m.recordedValues(); len(labels[0]) > len(recordedRun) {
			labels[0] = recordedRun
		}
	}
	if current.present != nil {
		source.Set = current.present.set
	}
	otherFiles, recorded := specfile.IsModule(m.as) || l.Config != "", source.Set
	source.Set = collect.Merged(recorded, m.set)
	entry, err := l.ModuleFor(ctx, source, f)
	if tlaload.IsConfigError(err) && builtin.Is(m.as) {
		m.dropAddedSettings(ctx, source)
		entry, err = l.ModuleFor(ctx, source, f)
	}
	if err != nil {
		return nil, err
	}
	if otherFiles {
		noteRelease(l, source.Module)
		m.noteOverrides(entry, recorded)
	} else {
		noteEdits(l, entry, f)
	}
	c, checked, err := m.follow(ctx, entry, source, labels)
	if err != nil {
		return nil, err
	}
	target := []string{source.Module}
	if source.Config != "" && source.Config != strings.TrimSuffix(source.Module, ".tla")+".cfg" {
		target = append(target, l.Option("config"), source.Config)
	}
	for _, dir := range source.Library {
		target = append(target, l.Option("library"), dir)
	}
	module, environment := checked.entry.Module(), m.environment()
	isVersion = isVersion && len(f.Source.Changed(module.System())) == 0 && tlaload.EditedModule(l.Suite.Specs.Files, module.Files()) == ""
	change, check := diagnose.ModuleChange(f, checked.entry, environment, isVersion, current.added...), ordinaryCheck(f, m.spec, checked.names)
	change.NewActions = m.newActions(ctx, module.System())
	change.WithSetting = func(name, value string) (*registry.Entry, error) {
		other := *source
		other.Set = maps.Clone(source.Set)
		other.Set[name] = value
		return l.ModuleFor(ctx, &other, f)
	}
	if m.isCurrent() {
		change = change.Current()
	}
	m.judging.doubts, m.judging.isWeakened = nil, false
	if !c.Broken[1] && f.Verdict == model.Violated || diagnose.EndsInError(f) {
		change.Objection = moduleObjection(module.System(), c)
		if redefinition := cmp.Or(changedMeaning(module.System().Source, c), m.weakened(ctx, c, checked, source)); redefinition != "" {
			m.judging.doubts = []string{redefinition}
			// A cycle can also become unfair, so its property must have a new definition.
			m.judging.isWeakened = reachesSameStates(module.System().Source, c) && (f.Loop == nil || m.redefinesViolated)
			if current.present != nil && c.Parting < 0 && m.redefinesViolated { // A setting of the spec has changed only the property.
				m.judging.isWeakened = true
			}
		}
		m.judging.doubts = append(m.judging.doubts, current.assumptions...)
	}
	if !m.judging.isSaved {
		change.Objection = cmp.Or(change.Objection, strings.Join(m.judging.doubts, ", and "))
	}
	check.Objection, check.Redefined, check.Sampled = checked.objection, m.redefined, isVersion && environment != nil && m.isLarge()
	m.judging.judge(ctx, l, c, change, check)
	if isStated := m.judging.doubts != nil && !c.Remains; current.assumptions != nil && !isStated {
		c.Evidence += " Note that " + strings.Join(current.assumptions, ", and ") + "."
	}
	for _, warning := range judge.OfSettings(module.System().Source) {
		if !m.isCurrent() { // Otherwise it is among the assumptions.
			c.Evidence = strings.TrimSpace(c.Evidence + " Warning: " + warning.Detail + ".")
		}
	}
	c.Search = searchCommand(l, f, propertyToSearch(c), source.Set, target...)
	if release, _, ok := builtin.Release(source.Module); ok && !c.Broken[1] {
		c.Evidence = strings.TrimSpace(fmt.Sprintf("%s This result is for the built-in module of release %s. "+
			"The current module may have other counterexamples; search it with %s.", c.Evidence, release, program.Hint("mc check")))
	}
	if !m.judging.isSaved {
		var own *transition.System
		modulesDiffer := m.isEdited(checked.entry)
		if modulesDiffer {
			own = m.recordedSystem(ctx)
		}
		c.ShowRecorded(own, modulesDiffer)
	}
	return c, nil
}

// recordedSystem returns the specification that recorded the trace, or nil if its modules have changed since.
func (m *moduleChange) recordedSystem(ctx context.Context) *transition.System {
	entry, err := m.loader.ModelOf(ctx, m.trace)
	if err != nil || m.isEdited(entry) {
		return nil
	}
	return entry.Module().System()
}

// environment returns the events of the built-in module, if the trace comes from that module or from a copy of it.
func (m *moduleChange) environment() *profile.Environment {
	catalog, err := m.loader.ModuleModes()
	if err != nil || catalog.Environment == nil || slices.ContainsFunc(catalog.Parameters, func(p modes.Parameter) bool { return m.trace.Constants[p.Constant] == "" }) {
		return nil
	}
	return catalog.Environment
}

// newActions returns the actions of a copy of the built-in module that neither the original nor the trace has.
// It returns nil if the copy still defines every event, because none of them can then have a new name.
func (m *moduleChange) newActions(ctx context.Context, sys *transition.System) (names []string) {
	env := m.environment()
	if env == nil || !slices.ContainsFunc(env.Events, func(name string) bool { return !diagnose.Defines(sys, name) }) {
		return nil
	}
	l := m.loader
	catalog, _ := l.ModuleModes() // The environment has come from this catalog.
	original, err := tlaload.Load(tlaload.Original(l.Suite.Specs.Files, catalog.Model), tla.Options{Context: ctx}, l.Search.Timeout)
	if err != nil { // The missing event then counts as switched off.
		return nil
	}
	for _, rule := range sys.Rules {
		isRecorded := slices.ContainsFunc(m.trace.Steps, func(step traces.Event) bool { return step.Rule == rule.Name })
		if !isRecorded && !diagnose.Defines(original.System(), rule.Name) {
			names = append(names, rule.Name)
		}
	}
	return names
}

// isLarge reports whether a trace of the built-in module has too many replicas for a complete search.
func (m *moduleChange) isLarge() bool {
	module, _ := m.loader.ModuleModes() // The environment has come from this catalog.
	catalog, _, err := m.loader.Modes()
	sizes := map[string]int{}
	for _, p := range module.Parameters {
		sizes[p.Name] = len(tlatext.Parse(m.trace.Constants[p.Constant], 0).Items)
	}
	return err == nil && !catalog.Exhaustive.Hold(sizes)
}

// noteOverrides warns if the recorded settings override a configuration that has changed.
func (m *moduleChange) noteOverrides(entry *registry.Entry, recorded map[string]string) {
	l, sys := m.loader, entry.Module().System()
	var kept []string
	for _, name := range slices.Sorted(maps.Keys(recorded)) {
		if _, replaced := m.set[name]; !replaced && name != transition.StartSetting {
			kept = append(kept, l.Option("set", program.Quote(name+"="+recorded[name])))
		}
	}
	if kept != nil && !builtin.Is(m.as) && (l.Config != "" || slices.Contains(m.trace.Source.Changed(sys), sys.Source.Config)) {
		l.Warnings.Warnf("the trace was recorded with %s, which still overrides the configuration; use %s to change it", strings.Join(kept, " "), l.Option("set"))
	}
}

// dropAddedSettings removes the recorded settings that need a name which only the edited copy has.
// It tries each one, because a setting can also name a LOCAL definition or a replacement.
func (m *moduleChange) dropAddedSettings(ctx context.Context, original *traces.Source) {
	l := m.loader
	try := func(set map[string]string) error {
		o := tla.Options{Config: original.Config, Library: original.Library, Set: set, DefinitionsOnly: true, Context: ctx, Memory: l.Search.Memory}
		_, err := tlaload.Load(original.Module, o, l.Search.Timeout)
		return err
	}
	if try(nil) != nil {
		return
	}
	owner := "your copy"
	if builtin.Is(m.trace.Source.Module) {
		owner = sourcefs.Base(m.trace.Source.Module)
	}
	for _, name := range slices.Sorted(maps.Keys(original.Set)) {
		value := original.Set[name]
		if _, given := m.set[name]; !given && tlaload.IsConfigError(try(map[string]string{name: value})) {
			l.Notifyf("ignoring the trace's %s, which applies only to %s", l.Option("set", program.Quote(name+"="+value)), owner)
			delete(original.Set, name)
		}
	}
}

// recordedCheck is a changed specification with its own properties and those of the trace's check.
type recordedCheck struct {
	entry     *registry.Entry
	names     []string
	recorded  []string // the properties that the check of the trace is known to have had
	objection string   // why one of the properties has no result
}

// follow takes the actions of the trace and evaluates every configured property.
// The entry has only the property of the trace, if the trace names one.
func (m *moduleChange) follow(ctx context.Context, entry *registry.Entry, source *traces.Source, labels [2]string) (_ *traces.Comparison, checked recordedCheck, _ error) {
	f, module := m.trace, entry.Module()
	if startsAnywhere(f) {
		c, err := entry.Compare(f, entry, nil, labels)
		return c, recordedCheck{entry: entry}, err
	}
	sys, names := module.System(), propertiesOf(m.spec)
	if names == nil {
		names = configured(entry)
	} else if module.ChecksDeadlock() {
		names = append(names, model.DeadlockName)
	}
	recorded, known := m.recordedProperties(ctx, entry, source)
	if checked.names = slices.Clone(names); known {
		checked.recorded, checked.names = recorded, slices.Concat(recorded, names)
	}
	if !slices.Contains(f.Spec.Checked, model.DeadlockName) && !slices.Contains(f.Source.Changed(sys), sys.Source.Config) { // A flag may have overridden the configuration.
		checked.names = slices.DeleteFunc(checked.names, func(name string) bool { return name == model.DeadlockName })
	}
	triesDeadlock := !known && !slices.Contains(names, model.DeadlockName) // It alone does not make a trace list its properties.
	if triesDeadlock {
		recorded = append(recorded, model.DeadlockName)
	}
	names = collect.AppendNew(names, recorded...)
	var unloaded error
	if slices.ContainsFunc(names, func(name string) bool { return len(sys.Parts(name)) == 0 }) {
		var complete *registry.Entry
		if complete, unloaded = m.loader.ModuleFor(ctx, source, f, names...); unloaded == nil {
			entry = complete
		}
	}
	if diagnose.EndsInError(f) { // The comparison would also evaluate the recorded properties.
		f = new(*f)
		f.Spec.Checked = nil
	}
	checked.entry = entry
	c, err := entry.Compare(f, entry, nil, labels)
	if err != nil {
		return nil, checked, err
	}
	if checked.objection, err = checkProperties(c, names, m.spec); unloaded != nil {
		cause, _, _ := strings.Cut(unloaded.Error(), "\n")
		checked.objection = "the other configured properties cannot be loaded: " + cause
	}
	violations := len(c.Others)
	c.Others = slices.DeleteFunc(c.Others, func(v traces.Violation) bool { return triesDeadlock && v.Property == model.DeadlockName })
	if !c.Broken[1] && (len(c.Others) < violations || !known && mayOmitProperties(m.loader, f)) {
		checked.objection = cmp.Or(checked.objection, unlisted)
	}
	return c, checked, err
}

// configured returns the properties of the configuration of a module that was loaded for a replay.
func configured(entry *registry.Entry) []string {
	module := entry.Module()
	sys, names := module.System(), module.Skipped()
	for i := range sys.Properties {
		names = append(names, sys.WholeName(&sys.Properties[i]))
	}
	if module.ChecksDeadlock() {
		names = append(names, model.DeadlockName)
	}
	return slices.Compact(names)
}

// recordedProperties returns the properties of the check that produced the trace. If neither the trace nor a built-in
// spec lists them, they are those of the recorded configuration, and known only if that is unchanged.
// The entry is the specification of changed.
func (m *moduleChange) recordedProperties(ctx context.Context, entry *registry.Entry, changed *traces.Source) (names []string, known bool) {
	f := m.trace
	if diagnose.EndsInError(f) { // No recorded property has failed, so only the current ones matter.
		return nil, true
	}
	if f.Spec.Checked != nil || produced(m.spec, f) {
		return f.Spec.Checked, true
	}
	recorded, err := f.Source.Find()
	if err == nil && recorded.Config != changed.Config {
		entry, err = m.loader.ModuleFor(ctx, recorded, f)
	}
	if err != nil {
		return nil, false
	}
	sys := entry.Module().System()
	return configured(entry), !slices.Contains(f.Source.Changed(sys), sys.Source.Config)
}

// startsAnywhere reports whether f is the trace of a failed proof, whose first state may be unreachable.
func startsAnywhere(f *traces.File) bool {
	return f.Source != nil && transition.HasOwnStart(f.Source.Set)
}

// original returns the built-in module that m.as names, or "". If the trace is that of a copy of
// another built-in module, which imports the named one, original returns the built-in form of that root.
func (m *moduleChange) original() string {
	embedded, source := m.loader.Suite.Specs.Files, m.trace.Source
	named := tlaload.Original(embedded, m.as+".tla")
	if named == "" || sourcefs.Base(m.as) != m.as {
		return ""
	}
	usesNamed := slices.ContainsFunc(source.Files, func(f traces.SourceFile) bool { return sourcefs.Base(f.Path) == m.as+".tla" })
	isSubstitution := func(value string) bool { return strings.HasPrefix(strings.TrimSpace(value), "<-") }
	// A built-in module that replaces a definition of the named one would otherwise be compared with itself.
	altersNamed := builtin.Is(source.Module) && slices.ContainsFunc(slices.Collect(maps.Values(source.Set)), isSubstitution)
	if usesNamed && !altersNamed {
		return cmp.Or(tlaload.Original(embedded, source.Module), named)
	}
	return named
}

// source returns the specification of the trace with the files that the change names.
func (m *moduleChange) source() (*traces.Source, error) {
	source, err := m.trace.Source.Find()
	switch {
	case err != nil && !specfile.IsModule(m.as):
		return nil, err
	case err != nil:
		source = &traces.Source{Set: m.trace.Source.Set}
	}
	if specfile.IsModule(m.as) {
		source.Module = m.as
		source.Config = cmp.Or(filetree.Existing(m.as[:len(m.as)-len(".tla")]+".cfg"), source.Config)
	}
	source.Config = cmp.Or(load.FindConfig(m.loader.Config, source.Module), source.Config)
	source.Library = slices.Concat(m.loader.SearchPath(), source.Library)
	return source, nil
}

// addVersion adds the constants of the named version to m.set.
func (m *moduleChange) addVersion(ctx context.Context, source *traces.Source) error {
	if _, current, released := builtin.Release(source.Module); released && builtin.Exists(current) { // Earlier releases named no versions.
		source = &traces.Source{Module: current}
	}
	entry, err := m.loader.ModuleFor(ctx, source, m.trace)
	if err != nil {
		return err
	}
	version, unset, err := diagnose.ModuleVersion(entry, m.as)
	if err != nil {
		return fmt.Errorf("%s %v", m.loader.Option("as"), err)
	}
	for _, name := range slices.Sorted(maps.Keys(version)) {
		if value, given := m.set[name]; given && !tlatext.Equal(strings.TrimSpace(value), version[name]) {
			return contradiction(m.loader, m.as, name, value)
		}
		m.set[name] = version[name]
	}
	if catalog, _ := m.loader.ModuleModes(); catalog.Mode(m.as) != nil { // A mode also turns off the features of the later modes.
		for _, s := range catalog.Mode(m.as).Set {
			isOfOtherVersion := slices.Contains(unset[s.Name], m.trace.Constants[s.Name])
			if isOfOtherVersion && m.set[s.Name] == "" {
				m.set[s.Name] = s.Value
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(unset)) {
		if value := m.trace.Constants[name]; m.set[name] == "" && slices.Contains(unset[name], value) {
			m.loader.Warnings.Warnf("version %s does not set %s, so the replay keeps %[2]s=%s of another version; use %s to change it", m.as, name, value, m.loader.Option("set"))
		}
	}
	return nil
}

// recordedRun labels the recorded run if no value or file name distinguishes it.
const recordedRun = "the recorded specification"

// labels returns the names of the recorded run and of the changed one.
func (m *moduleChange) labels() [2]string {
	if m.isCurrent() {
		return [2]string{"the recorded model", "the current model"}
	}
	var before, after []string
	if builtin.Is(m.as) && !builtin.Is(m.trace.Source.Module) {
		before, after = append(before, "your copy"), append(after, "the original")
	} else if m.isInPlace() {
		before, after = append(before, "the module before"), append(after, "the module after")
	} else if m.as != "" {
		before, after = append(before, path.Base(m.trace.Source.Module)), append(after, m.as)
	}
	if config := m.loader.Config; config != "" && !m.isRecordedConfig() {
		before, after = append(before, path.Base(m.trace.Source.Config)), append(after, config)
	}
	if len(m.set) > 0 {
		before = append(before, m.recordedValues())
	}
	for _, name := range slices.Sorted(maps.Keys(m.set)) {
		after = append(after, name+"="+m.set[name])
	}
	labels := [2]string{strings.Join(before, " "), cmp.Or(strings.Join(after, " "), "the current specification")}
	if labels[0] == "" || labels[0] == labels[1] || slices.Contains(before, recordedRun) {
		labels[0] = recordedRun
	}
	return labels
}

// isCurrent reports whether the replay names no change, and so uses the present form of the recorded files.
func (m *moduleChange) isCurrent() bool { return m.as == "" && !m.loader.ChangesCheck() }

// isRecordedConfig reports whether the change names the configuration that recorded the trace.
func (m *moduleChange) isRecordedConfig() bool {
	source, err := m.trace.Source.Find()
	return err == nil && isSameFile(source.Config, load.FindConfig(m.loader.Config, source.Module))
}

// isInPlace reports whether the change names the file that recorded the trace.
func (m *moduleChange) isInPlace() bool {
	source, err := m.trace.Source.Find()
	return err == nil && isSameFile(source.Module, m.as)
}

func isSameFile(a, b string) bool {
	first, _ := sourcefs.Stat(a) // A missing file is not the same file.
	second, _ := sourcefs.Stat(b)
	return os.SameFile(first, second)
}

// recordedValues lists the values that the changed constants have in the trace.
func (m *moduleChange) recordedValues() string {
	var words []string
	for _, name := range slices.Sorted(maps.Keys(m.set)) {
		value, known := m.trace.Constants[name]
		if !known {
			return recordedRun
		}
		if len(m.set) == 1 || value != m.set[name] {
			words = append(words, name+"="+value)
		}
	}
	return cmp.Or(strings.Join(words, " "), recordedRun)
}
