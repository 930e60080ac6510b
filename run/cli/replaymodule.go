package cli

// This file replays a TLA+ trace against a changed specification.

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/builtin"
	"mc/run/cure"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/traces"
	"mc/traces/tell"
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
		if release, current, ok := builtin.Release(module.Files()[0]); ok {
			fmt.Fprintf(w.err, "mc: using the built-in module of release %s, which recorded the trace; %s has changed since\n", release, current)
		}
		w.noteNamesake(module.Files()[0])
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

// changedSource returns the specification of f with the changes that the flags request.
func (c *replayCommand) changedSource(w *world, f *traces.File) (*traces.Source, error) {
	set, err := pairs("--set", c.Set)
	if err != nil {
		return nil, err
	}
	source, err := f.Source.Find()
	switch {
	case c.As == "" && err != nil:
		return nil, refused(c.Trace, err)
	case c.As != "" && !specfile.IsModule(c.As):
		return nil, usage("--as %s: a TLA+ trace can be replayed only on a TLA+ module; name a .tla file", c.As)
	case err != nil:
		source = &traces.Source{Set: f.Source.Set}
	}
	if c.As != "" {
		source.Module = c.As
		if own := c.As[:len(c.As)-len(".tla")] + ".cfg"; onDiskOnly(own) != "" {
			source.Config = own
		}
	}
	if c.Config != "" {
		source.Config = configPath(c.Config, source.Module)
	}
	source.Library = slices.Concat(c.libraries(), source.Library)
	recorded := source.Set
	source.Set = map[string]string{}
	maps.Copy(source.Set, recorded)
	maps.Copy(source.Set, set)
	for _, name := range slices.Sorted(maps.Keys(recorded)) {
		if _, replaced := set[name]; !replaced && (c.As != "" || c.Config != "") {
			fmt.Fprintf(w.err, "mc: warning: the trace was recorded with --set %s, which still overrides the configuration; use --set to change it\n",
				quoted(name+"="+recorded[name]))
		}
	}
	return source, nil
}

// replayChanged replays f against another module, configuration or constants. As in any
// comparison, a trace that the changed specification rejects is a result and not an error.
func (c *replayCommand) replayChanged(w *world, f *traces.File) error {
	if c.Interactive {
		return usage("--interactive cannot replay a TLA+ trace against a changed specification; remove the flag")
	}
	source, err := c.changedSource(w, f)
	if err != nil {
		return err
	}
	entry, err := cure.LoadModule(source, f)
	if err != nil {
		return err
	}
	replayed, err := entry.Replay(f)
	divergence, diverged := errors.AsType[*traces.Divergence](err)
	switch {
	case err == nil:
		return c.agreed(w, f, replayed)
	case !diverged:
		return refused(c.Trace, err)
	}
	if _, err := fmt.Fprintf(w.prose, "The recorded trace, before the change:\n"); err != nil {
		return written(err)
	}
	if err := tell.Behavior(w.prose, f, c.text(w)); err != nil {
		return written(err)
	}
	conclusion := "does not allow this trace"
	if divergence.Kind == traces.NotBroken {
		conclusion = "allows these steps, but they are not a counterexample"
	}
	_, err = fmt.Fprintf(w.prose, "\nThe changed specification %s.\nReason: %s\nOther counterexamples may exist; run mc check to search for them.\n",
		conclusion, ofTrace(divergence))
	return written(err)
}
