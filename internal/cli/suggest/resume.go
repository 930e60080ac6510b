package suggest

// This file has the advice about saved and distributed runs.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/load"
	"mc/internal/report"
	"mc/internal/report/judge"
)

// Resume returns the command that resumes the run of a command line.
func Resume(args []string) string {
	if slices.Contains(args, "--resume") {
		return Command(args...)
	}
	return Command(args...) + " --resume"
}

// ResumeSaved returns the command that resumes a saved run. It returns "" if the run is not that of a check.
func ResumeSaved(run *load.SavedRun) string {
	r := run.Request
	if r == nil {
		return ""
	}
	args, o := slices.Concat([]string{"check"}, r.Names, flag("--model", r.Model)), r.Overrides
	if q := r.Question; q != nil {
		o.Mode = q.Mode
		for _, name := range slices.Sorted(maps.Keys(q.Values)) {
			args = append(args, "--"+name, strconv.Itoa(q.Values[name]))
		}
	}
	args = slices.Concat(args, overrideArgs(o), flag("--expect", o.Expect...), flag("--symmetry", o.Symmetry))
	for _, f := range []struct {
		args    []string
		applies bool
	}{
		{[]string{"--deadlock"}, o.Deadlock},
		{[]string{"--strict"}, r.Strict},
		{[]string{"--widen"}, r.Widen},
		{[]string{"--minimize"}, r.Minimize},
		{[]string{"--continue"}, r.Continue},
		{[]string{"--coverage"}, r.Coverage},
		{[]string{"--digests"}, r.Digests},
		{[]string{"--no-compile"}, r.NoCompile},
		{[]string{"--seed", fmt.Sprint(r.Seed)}, r.Seed != 0},
		{[]string{"--dir", run.Dir}, true},
		{[]string{"--max-depth", fmt.Sprint(r.Limits.Depth)}, r.Limits.Depth > 0},
		{[]string{"--max-states", fmt.Sprint(r.Limits.States)}, r.Limits.States > 0},
		{[]string{"--timeout", r.Limits.Time.String()}, r.Limits.Time > 0},
		{[]string{"--memory", fmt.Sprintf("%dB", r.Limits.Memory)}, r.Limits.Memory > 0},
	} {
		if f.applies {
			args = append(args, f.args...)
		}
	}
	return Resume(args)
}

// Repeat returns the command that finds the trace of a report again.
func (c Check) Repeat(r *report.Report) string {
	for _, p := range r.Outcome.Properties {
		if p.Wider != nil && p.Wider.Command != "" && p.Trace == r.Trace() {
			return p.Wider.Command
		}
	}
	switch saved := c.Loader.Continues; {
	case c.Loader.IsRestored && c.Job.Options.Result != "":
		return Command("shard", "show", "--run", saved.Dir)
	case c.Loader.IsRestored:
		return Command("run", "show", saved.Dir)
	}
	// A finished run deletes its files, so only a run with a checkpoint can be resumed.
	args := slices.DeleteFunc(slices.Clone(c.Loader.Args), func(arg string) bool { return arg == "--resume" })
	if r.Outcome.Run.Checkpoint != "" {
		args = append(args, "--resume")
	}
	return Repeat(args)
}

// howToResume says how to continue a search that stopped early, or returns "".
func (c Check) howToResume(r *report.Report) string {
	out, dir := r.Outcome, r.Outcome.Run.Checkpoint
	isTooLarge := len(out.Omitted.Gaps(judge.Options{}).OfKind(judge.SmallBounds)) > 0 && c.Job.Options.Timeout == 0
	switch {
	case dir == "" && len(out.Cut.Reasons) > 0:
		return NoCheckpoints(c.Job.Options)
	case dir == "", out.Cut.By(explorer.ValueTable): // A resumed search would fill the table again.
		return ""
	case r.IsFresh:
		return fmt.Sprintf("the directory %q keeps the saved run, but not this check; to save its progress, start a new run in another directory", dir)
	case len(out.Cut.Reasons) == 0 && isTooLarge: // The saved search was too large to attempt.
		return fmt.Sprintf("progress saved in the directory %q; to continue, add --resume and raise the limit on states", dir)
	}
	for _, reason := range out.Cut.Reasons {
		if reason.Kind == explorer.MaxDepth || reason.Kind == explorer.MaxStates {
			return fmt.Sprintf("progress saved in the directory %q; to continue, add --resume and raise the limit (now %s)", dir, reason)
		}
	}
	return fmt.Sprintf("progress saved in the directory %q; to continue, use %s", dir, Resume(c.Loader.Args))
}

// NoCheckpoints returns a notice if a search has a directory that its store cannot resume from, and otherwise "".
func NoCheckpoints(o explorer.Options) string {
	if o.Dir == "" || !slices.ContainsFunc(explorer.Stores(), func(s explorer.Store) bool { return s.Name == o.Store && !s.Resumes }) {
		return ""
	}
	return fmt.Sprintf("no checkpoints will be written to %s because --store %s does not support them; use %s to make the run resumable",
		o.Dir, o.Store, diskFlags(o.Search, o.Store))
}

// diskFlags returns the flags that let a search write checkpoints and move states to disk.
func diskFlags(search, store string) (flags string) {
	for _, s := range explorer.Searches() {
		if s.Name == search && !(s.Spills && s.Resumes) {
			flags += "--search " + explorer.BreadthFirst + " "
		}
	}
	for _, s := range explorer.Stores() {
		if s.Name == store && !(s.Spills && s.Resumes) {
			flags += "--store " + explorer.StoreExact + " "
		}
	}
	return flags + "--dir DIR"
}

// use advises flags that include --dir. A run directory holds one spec, so a check of several specs refuses them.
func use(flags string, inSuite bool) string {
	if inSuite {
		return "check one spec alone with " + flags
	}
	return "use " + flags
}

// SavedResult says how to use a result that a run directory still holds, or returns "".
func SavedResult(r *report.Report) string {
	if r == nil || r.SavedIn == "" {
		return ""
	}
	return fmt.Sprintf("the result is saved: %s prints it, %s deletes it", Command("run", "show", r.SavedIn), Command("run", "discard", r.SavedIn))
}

// AfterInterrupt says what an interrupted check has saved. r is the report of the last spec that started.
func AfterInterrupt(r *report.Report, inSuite bool, notRun int) string {
	advice := use(diskFlags(r.Search, r.Outcome.Run.Store), inSuite)
	text := cmp.Or(SavedResult(r), r.GoOn, "progress not saved; "+advice+" to make a run resumable")
	if notRun > 0 {
		text += "; mc did not run " + english.Count(notRun, "more spec")
	}
	return text
}

// RaiseShardLimit says how to continue a distributed run that a limit stopped. It returns "" for other runs.
func RaiseShardLimit(dir string, s *explorer.ShardStatus) string {
	var limit string
	switch twice := 2 * max(s.Used, s.Stopped.Limit); s.Stopped.Kind {
	case explorer.MaxDepth:
		limit = fmt.Sprintf("--max-depth %d", twice)
	case explorer.MaxStates:
		limit = fmt.Sprintf("--max-states %d", twice)
	case explorer.Timeout:
		limit = fmt.Sprintf("--timeout %v", time.Duration(twice).Truncate(time.Minute)+time.Minute)
	default:
		return ""
	}
	return fmt.Sprintf("the run stopped at %s and its progress is saved; continue with a higher limit: %s %s",
		s.Stopped, Command("shard", "next", "--run", dir), limit)
}
