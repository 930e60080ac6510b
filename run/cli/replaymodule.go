package cli

// This file replays a TLA+ trace against a changed specification.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/builtin"
	"mc/internal/core"
	"mc/internal/program"
	"mc/internal/tlatext"
	"mc/run/cure"
	"mc/run/internal/diagnose"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/traces"
)

// noteEdits names the TLA+ files that changed after the trace was recorded.
func (w *world) noteEdits(entry registry.Entry, f *traces.File) {
	if module := registry.Module(entry); module != nil {
		if effects := module.System().Effects; effects != nil {
			fmt.Fprintf(w.err, "mc: warning: the specification depends on the search (%s), but a replay visits only the states of the trace\n", effects.Reason)
		}
		if changed := f.Source.Changed(module.System()); len(changed) > 0 {
			fmt.Fprintf(w.err, "mc: changed since the trace was recorded: %s\n", strings.Join(changed, ", "))
		}
		w.noteRelease(module.Files()[0])
		w.noteNamesake(module.Files()[0])
	}
}

// noteRelease says so if a replay uses the built-in module of an earlier release.
func (w *world) noteRelease(module string) {
	if release, current, ok := builtin.Release(module); ok {
		fmt.Fprintf(w.err, "mc: using the built-in module of release %s, which recorded the trace; %s has changed since\n", release, current)
	}
}

// modelAge returns "earlier" if f replays on the built-in module of an earlier release, and otherwise "current".
func modelAge(f *traces.File) string {
	if f.Source != nil {
		if source, err := f.Source.Find(); err == nil {
			if _, _, released := builtin.Release(source.Module); released {
				return "earlier"
			}
		}
	}
	return "current"
}

// noteNamesake says which module a replay uses, if the current directory has another of that name.
func (w *world) noteNamesake(module string) {
	name := filepath.Base(module)
	used, _ := os.Stat(module)
	if other, err := os.Stat(name); err == nil && !os.SameFile(used, other) {
		fmt.Fprintf(w.err, "mc: replaying on %s; to use %s in the current directory instead, add --as %[2]s\n", quoted(module), quoted(name))
	}
}

// compareModule takes the actions of a TLA+ trace on another module, version or configuration.
// As in any comparison, a step that the changed specification rejects is a result and not an error.
func (e *elsewhere) compareModule(w *world, file string, f *traces.File, flags moduleFlags) (*traces.Comparison, error) {
	set, err := pairs("--set", e.Set)
	if err != nil {
		return nil, err
	}
	source, err := e.changedSource(file, f, flags)
	if err != nil {
		return nil, err
	}
	names := e.moduleNames(f, flags, set)
	if e.As != "" && !specfile.IsModule(e.As) {
		if names[0], err = e.addVersion(source, f, set); err != nil {
			return nil, err
		}
	}
	recorded := source.Set
	source.Set = map[string]string{}
	maps.Copy(source.Set, recorded)
	maps.Copy(source.Set, set)
	for _, name := range slices.Sorted(maps.Keys(recorded)) {
		if _, replaced := set[name]; !replaced && name != core.StartSetting && (specfile.IsModule(e.As) || flags.Config != "") {
			fmt.Fprintf(w.err, "mc: warning: the trace was recorded with --set %s, which still overrides the configuration; use --set to change it\n",
				quoted(name+"="+recorded[name]))
		}
	}
	entry, err := cure.LoadModule(source, f)
	if err != nil {
		return nil, err
	}
	if !specfile.IsModule(e.As) && flags.Config == "" {
		w.noteEdits(entry, f)
	} else {
		w.noteRelease(source.Module)
	}
	c, err := entry.Compare(f, entry, nil, names)
	if err != nil {
		return nil, err
	}
	diagnose.SearchModule(context.Background(), entry, c)
	if release, _, ok := builtin.Release(source.Module); ok && !c.Broken[1] {
		c.Evidence = strings.TrimSpace(fmt.Sprintf("%s This result is for the built-in module of release %s. The current module may have other counterexamples; search it with %s.",
			c.Evidence, release, program.Hint("mc check")))
	}
	return c, nil
}

// changedSource returns the specification of f with the files that the flags name.
func (e *elsewhere) changedSource(file string, f *traces.File, flags moduleFlags) (*traces.Source, error) {
	source, err := f.Source.Find()
	switch {
	case err != nil && !specfile.IsModule(e.As):
		return nil, refused(file, err)
	case err != nil:
		source = &traces.Source{Set: f.Source.Set}
	}
	if specfile.IsModule(e.As) {
		source.Module = e.As
		if own := e.As[:len(e.As)-len(".tla")] + ".cfg"; onDiskOnly(own) != "" {
			source.Config = own
		}
	}
	if flags.Config != "" {
		source.Config = configPath(flags.Config, source.Module)
	}
	source.Library = slices.Concat(flags.libraries(), source.Library)
	return source, nil
}

// addVersion adds the constants of the version that --as names to set. It returns the
// recorded values of the constants in set, as a name for the recorded run.
func (e *elsewhere) addVersion(source *traces.Source, f *traces.File, set map[string]string) (string, error) {
	if _, current, released := builtin.Release(source.Module); released { // Earlier releases named no versions.
		source = &traces.Source{Module: current}
	}
	entry, err := cure.LoadModule(source, f)
	if err != nil {
		return "", err
	}
	version, err := diagnose.ModuleVersion(entry, e.As)
	if err != nil {
		return "", usage("--as %v", err)
	}
	for _, name := range slices.Sorted(maps.Keys(version)) {
		if value, given := set[name]; given && !tlatext.Equal(strings.TrimSpace(value), version[name]) {
			return "", usage("--as %s contradicts --set %s=%s; give one of them", e.As, name, value)
		}
		set[name] = version[name]
	}
	return recordedValues(f, set), nil
}

// moduleNames returns the names of the recorded run and of the changed one.
func (e *elsewhere) moduleNames(f *traces.File, flags moduleFlags, set map[string]string) [2]string {
	var before, after []string
	if e.As != "" {
		before, after = append(before, path.Base(f.Source.Module)), append(after, e.As)
	}
	if flags.Config != "" {
		before, after = append(before, path.Base(f.Source.Config)), append(after, flags.Config)
	}
	if len(set) > 0 {
		before = append(before, recordedValues(f, set))
	}
	for _, name := range slices.Sorted(maps.Keys(set)) {
		after = append(after, name+"="+set[name])
	}
	names := [2]string{strings.Join(before, " "), cmp.Or(strings.Join(after, " "), "the changed library")}
	if names[0] == "" || names[0] == names[1] || slices.Contains(before, recordedRun) {
		names[0] = recordedRun
	}
	return names
}

const recordedRun = "the recorded specification"

// recordedValues lists the values that the constants of set have in f.
func recordedValues(f *traces.File, set map[string]string) string {
	var words []string
	for _, name := range slices.Sorted(maps.Keys(set)) {
		value, known := f.Constants[name]
		if !known {
			return recordedRun
		}
		words = append(words, name+"="+value)
	}
	return strings.Join(words, " ")
}
