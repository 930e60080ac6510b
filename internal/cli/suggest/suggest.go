// Package suggest builds the command lines that mc prints with a result.
package suggest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/base/program"
	"mc/internal/base/sourcefs"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/model/profile"
	"mc/traces"
)

// Command returns a command line of this program.
func Command(args ...string) string { return program.Name() + " " + program.Join(args...) }

// flag returns the arguments that pass each non-empty value to a flag.
func flag(name string, values ...string) (args []string) {
	for _, value := range values {
		if value != "" {
			args = append(args, name, value)
		}
	}
	return args
}

// Flags returns the flags for the overrides that change a check.
func Flags(o load.Overrides) string { return program.Join(overrideArgs(o)...) }

func overrideArgs(o load.Overrides) []string {
	args := slices.Concat(flag("--config", o.Config), flag("--library", o.Library...))
	if o.AnyTiming {
		args = append(args, "--any-timing")
	}
	if o.NoDeadlock {
		args = append(args, "--no-deadlock")
	}
	return slices.Concat(args, flag("--mode", o.Mode), flag("--release", o.Release), flag("--set", o.Set...), flag("--without", o.Without...),
		flag("--check", strings.Join(o.Check, ",")), flag("--never", o.Never...), flag("--goal", o.Goal...),
		flag("--eventually-always", o.EventuallyAlways...), flag("--fairness", o.Fairness))
}

// Repeat returns a command line without the flags that only select its output.
func Repeat(args []string) string {
	var kept []string
	for i := 0; i < len(args); i++ {
		switch arg := args[i]; {
		case arg == "--": // The caller may append flags.
			for _, name := range args[i+1:] {
				if strings.HasPrefix(name, "-") {
					name = "./" + name
				}
				kept = append(kept, name)
			}
			return Command(kept...)
		case arg == "-o" || arg == "--output":
			i++
		case slices.Contains([]string{"-q", "--quiet", "-v", "--verbose", "--full"}, arg):
		case strings.HasPrefix(arg, "-o"), strings.HasPrefix(arg, "--output="):
		default:
			kept = append(kept, arg)
		}
	}
	return Command(kept...)
}

// Advice is the advice that applies to every report of mc check.
var Advice = report.Advice{
	Exact:    "use --store exact to rule out hash collisions",
	Rules:    "-v lists them",
	Replay:   Replay,
	Continue: "use --continue to check the rest",
	Whole:    showAll,
}

// showAll says how to print every step of a trace. For a diagram, a second line says how to print the variables.
func showAll(r *report.Report, f *traces.File) string {
	text := "repeat the command with --full"
	switch {
	case r.Saved != "":
		text = Command("show", r.Saved)
	case r.Again != "":
		text = r.Again + " --full"
	case f.Spec.Name != "" && f.Source == nil:
		text = Command("check", f.Spec.Name, "--full")
	}
	if drawn, _ := f.Diagram(); drawn != f && f.Source != nil {
		text += "\nVariables: " + text + " --variables"
	}
	return text
}

// Replay says how to replay a trace, and how to save it first if it is not in a file.
func Replay(r *report.Report, f *traces.File) string {
	check := "write the trace with"
	switch {
	case r.Saved != "":
		return Command("replay", r.Saved)
	case r.Again != "":
		check = r.Again
	case f.Spec.Name != "" && f.Spec.Name != f.Model && f.Source == nil:
		check = Command("check", f.Spec.Name)
	}
	return check + " -o trace.json, then " + Command("replay", "trace.json")
}

// Check builds the commands for one target of mc check.
type Check struct {
	Loader *load.Loader
	load.Target
	TraceDir bool // -o names a directory, which receives only the trace of a failure
	InSuite  bool // the command checks several specs
}

// Advise fills in the parts of a report that name flags.
func (c Check) Advise(r *report.Report) {
	disk := diskFlags(c.Job.Options.Search, r.Outcome.Run.Store)
	r.Subject.Changed, r.GoOn, r.Advice = Flags(c.Overrides), c.howToResume(r), Advice
	r.Advice.Spill = use(disk, c.InSuite) + " to spill states to disk"
	r.Advice.Limit = use("a lower --memory and "+disk, c.InSuite) + " to spill states to disk"
	r.Advice.Compare = c.Compare
	isOneCheck := len(c.Loader.Names) <= 1 && !slices.ContainsFunc(c.Loader.Names, filetree.IsDir)
	// A run directory and an expected verdict belong to one question.
	fixesQuestion := c.Loader.Search.Dir != "" || c.Loader.IsRestored || len(c.Overrides.Expect) > 0
	if isOneCheck && !fixesQuestion {
		r.Advice.Find = c.find
	}
}

// find returns the command that checks the property of a risk in place of the others.
func (c Check) find(risk profile.Risk) string {
	args := slices.Concat(flag("--set", risk.Set...), flag("--check", risk.Property))
	return Repeat(c.Loader.Args) + " " + program.Join(args...)
}

// Alone returns the command that checks only this target, or "" if its spec is not on disk.
func (c Check) Alone() string {
	s := c.Spec
	if filetree.Existing(s.File()) == "" {
		return ""
	}
	args := []string{"check", s.File()}
	if s.Text == "" && c.Overrides.Config == "" && s.Config != strings.TrimSuffix(s.Model, ".tla")+".cfg" {
		args = append(args, flag("--config", s.Config)...)
	}
	if s.Text == "" { // A configuration of a suite has the search path of the spec that names it.
		isGiven := func(dir string) bool { return slices.Contains(c.Overrides.SearchPath(), dir) }
		args = append(args, flag("--library", slices.DeleteFunc(slices.Clone(s.Library), isGiven)...)...)
	}
	return Command(append(args, overrideArgs(c.Overrides)...)...)
}

// Compare returns the command that replays a counterexample with its fix.
func (c Check) Compare(r *report.Report, f *traces.File) string {
	return c.replay(r, f, Fix(f)...)
}

// CompareSaved returns the command that replays the trace in a file or a spec with its fix.
// It returns "" if the trace has no fix, or comes from standard input.
func CompareSaved(source string, f *traces.File) string {
	if f.Closed == nil || source == "-" {
		return ""
	}
	return Command(append([]string{"replay", source}, Fix(f)...)...)
}

// RemainingOf extends the replay of a trace with its fix, so that it saves and shows the violation that remains.
// It returns "" if compare is "".
func RemainingOf(compare string) string {
	if compare == "" {
		return ""
	}
	return compare + " -o remaining.json; " + Command("show", "remaining.json")
}

// Fix returns the flags with which mc replay applies the fix that a trace names.
func Fix(f *traces.File) (change []string) {
	for word := range strings.FieldsSeq(f.Closed.Rules) {
		if strings.Contains(word, "=") {
			change = append(change, "--set", word)
		} else {
			change = append(change, "--as", word)
		}
	}
	return change
}

// OnOriginal returns a line with the command that replays the counterexample of an edited
// copy of a built-in module on the original. It returns "" for any other result.
func (c Check) OnOriginal(r *report.Report) string {
	embedded, f := c.Loader.Suite.Specs.Files, r.Wrong()
	edited := tlaload.EditedModule(embedded, c.Spec.Sources)
	if f == nil || edited == "" || tlaload.Original(embedded, c.Spec.Model) == "" {
		return ""
	}
	return "The same steps on the original module: " + c.replay(r, f, "--as", edited) + "\n"
}

// OnPreviousRevision returns a line that says how to isolate the latest edit of a copy of a built-in module.
// It returns "" unless the counterexample has differences from the original, none of which is shown to be the cause.
func (c Check) OnPreviousRevision(r *report.Report) string {
	f := r.Wrong()
	if f == nil || f.OnOriginal == nil || f.OnOriginal.Disallowed == nil || f.OnOriginal.IsOneStepApart() {
		return ""
	}
	file := sourcefs.Base(f.Source.Module)
	if edited := tlaload.EditedModule(c.Loader.Suite.Specs.Files, c.Spec.Sources); edited != "" {
		file = edited + ".tla"
	}
	return fmt.Sprintf("To compare with your previous revision, save it in another directory, and replay with --as %s\n", program.Quote("DIR/"+file))
}

// replay returns the commands that replay a trace with a change. A spec can take the place
// of the trace file if no flag changed its search.
func (c Check) replay(r *report.Report, f *traces.File, change ...string) string {
	replay := func(trace string) string { return Command(append([]string{"replay", trace}, change...)...) }
	if r.Saved != "" && (!c.TraceDir || r.Wrong() == f) {
		return replay(r.Saved)
	}
	name := specName(c.Spec, c.Origin)
	sameTrace := !c.Overrides.ChangesCheck() && !c.Loader.IsRestored && c.Job.Options.Shortest() && !r.ViolatedBeyond && len(r.Causes) == 0
	if file := c.Spec.File(); sameTrace && f.Source != nil && !builtin.Is(c.Spec.Model) && load.IsSpecFile(file) {
		return replay(file)
	}
	if sameTrace && c.Origin == load.FromBuiltin && filetree.Existing(name) == "" && (f.Source == nil || builtin.Is(c.Spec.Model)) {
		return replay(name)
	}
	check := cmp.Or(r.Again, Command(slices.Concat([]string{"check", name}, overrideArgs(c.Overrides))...))
	return check + " -o trace.json; " + replay("trace.json")
}

// specName returns the argument that selects a spec.
func specName(s *specfile.Spec, origin load.Origin) string {
	if origin == load.FromBuiltin {
		return s.Name
	}
	return s.File()
}
