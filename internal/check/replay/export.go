package replay

// This file prepares the export of a trace as a script.

import (
	"slices"

	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/model"
	"mc/model/schedule"
	"mc/traces"
)

// Commands returns the steps of a trace in the script language of its model. It returns nil
// unless those commands repeat the trace, and the script must then name the actions.
func Commands(entry *registry.Entry, f *traces.File) []schedule.Command {
	if f.Source != nil {
		return nil
	}
	replayed, err := entry.Replay(f)
	if err != nil || replayed.Commands == nil {
		return nil
	}
	commands, err := replayed.Commands()
	if err != nil || !repeats(entry, f, commands) {
		return nil
	}
	if catalog := modes.Of(entry); catalog != nil && f.Mode != nil {
		for _, renamed := range catalog.Renamed {
			for i := range commands {
				if commands[i].Name == renamed.InMode {
					commands[i].Name = renamed.Command
				}
			}
		}
	}
	return commands
}

// Selections returns the expectations that select each state of a TLA+ trace. It returns nil
// for another trace, or if the module no longer allows the steps.
func Selections(entry *registry.Entry, f *traces.File) [][]schedule.Want {
	if f.Source == nil {
		return nil
	}
	replayed, err := entry.Replay(f)
	if err != nil {
		return nil
	}
	selections, _ := replayed.Selections() // Without them, the script expects whole states.
	return selections
}

// repeats reports whether a script takes the steps of f. A language may add actions between its commands.
func repeats(entry *registry.Entry, f *traces.File, commands []schedule.Command) bool {
	script := schedule.Script{Init: f.Init}
	for _, c := range commands {
		script.Steps = append(script.Steps, schedule.Step{Command: c})
	}
	out, err := entry.Play(registry.Job{Set: f.Constants, Without: f.Without}, script)
	sameRule := func(a, b traces.Event) bool { return a.Rule == b.Rule }
	return err == nil && out.Verdict == model.Holds && slices.EqualFunc(out.Script.Trace.Steps, f.Steps, sameRule)
}
