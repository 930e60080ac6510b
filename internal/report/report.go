package report

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/report/deadactions"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
	"mc/model"
	"mc/model/profile"
	"mc/traces"
)

// Report is everything that is said of one run.
type Report struct {
	Subject Subject
	Outcome *Outcome

	// Judgement has the exit code, which includes the controls, and a finding for each property of the outcome.
	judge.Judgement

	Controls []Control   // one per control of the spec
	Grid     []GridPoint // the points of the spec's grid that were searched

	Remedies []string // the causes of the gaps that keep the result from passing, and how to accept them

	Accept string // the line of the spec that would expect its violations, in a sentence; may be empty

	Risks []profile.Risk // of those Notes that another check can decide

	Search string   // the order of the search
	Notes  []string // on what the run did not promise
	GoOn   string   // how to go on with a run that was cut and saved; empty for any other
	Again  string   // the command that finds the trace again; empty if it is that of the subject's name
	Cached bool     // the outcome is that of an earlier run, and so are times and memory
	Saved  string   // the file that the trace was written to; empty if it was not
	Advice Advice   `json:"-"`
	Exit   *int     // the exit code to print in the headline; nil if this report does not determine it

	SavedIn    string // the run directory that has this report; empty if none does
	IsRestored bool   // the report was read from there

	Widened Widened // what more of the budgets led to; nil if there was none

	// ViolatedBeyond reports that widening found a violation of a property that had none.
	ViolatedBeyond bool

	// WideningStopped reports that a limit ended the widening while a property still held.
	WideningStopped bool

	// WiderBounds names the bounds that a complete search has raised for every property without a counterexample.
	WiderBounds []string

	Causes       []Cause  // the violations grouped by cause, the most serious first
	Includes     []string // the proposals that this version includes and the oldest one lacks
	TracePrinted bool     // the causes replace the properties, however few are violated

	Release *document.Survey // the fixes that a release needs

	// Log has the warnings about the inputs and the command. It may be nil.
	Log *warning.Log

	Beyond []KnownViolation // violations that the bounds or the shown counterexample may hide
	Fixed  []string         // tickets and proposals whose scenarios hold in this version

	// IsFresh says that the report answers a resumed request with today's defaults, and not with those of its run.
	IsFresh bool `json:"-"`
}

// Widened is what came of raising the budgets of the run.
type Widened interface {
	Text(w io.Writer, verbose bool) error
	json.Marshaler
}

// Subject is what was checked.
type Subject struct {
	Name, Title string
	Setup       string   // a one-line summary of the main constants; may be empty
	Without     []string // rules left out
	Changed     string   // what was said over its inputs, as the user said it; empty if nothing was
	Asked       string   // the name of a variant that was asked for and stands for another: "3.9"
	Taken       string   // what that was taken for, in words: "as 3.7"; both are empty for a name of its own
	Announced   bool     // it expected anything at all
	Unchecked   []string // the properties of the question that the run leaves out
	NoDeadlock  bool     `json:",omitempty"` // the user has turned off the check for deadlock
}

// taken is the variant that was run instead of the one that was asked for.
func (s Subject) taken() string {
	if s.Asked == "" {
		return ""
	}
	return s.Asked + ": " + s.Taken
}

// Advice is what a reader may do next, in the words of what they have at hand:
// the flags of a command, or the options of a library. What is empty is not
// said.
type Advice struct {
	Spill  string // after a cut for want of memory, to a run that could have gone to disk
	Limit  string // after a cut because the system had no more memory
	Exact  string // after a run that may have missed states
	Rules  string // where the rules are that a line has no room for
	Script string // how to see or keep the run of a script
	Traces string // how to see the traces of many specs

	// Continue says how to search beyond the first violation.
	Continue string

	// Replay is how to take the steps of a trace again; nil: it is not said.
	Replay func(r *Report, f *traces.File) string

	// Whole is how to see all steps of a trace that is told in brief; nil: it is not said.
	Whole func(r *Report, f *traces.File) string

	// Find returns the command that checks a risk. It may be nil.
	Find func(profile.Risk) string

	// Compare returns the command that replays a trace with its fix. It may be nil.
	Compare func(r *Report, f *traces.File) string
}

// open reports that nothing failed, and something is left open.
func (r *Report) open() bool {
	if r.Met() {
		return false
	}
	for _, f := range r.Findings {
		if !f.Met() && !f.Open() {
			return false
		}
	}
	return r.controlsWith(ControlMissed) == nil && r.controlsWith(ControlError) == nil
}

// Trace returns the trace that the text shows: that of the first cause in a grouped report,
// else that of a failure, else the first trace. It returns nil if there is no trace.
func (r *Report) Trace() *traces.File {
	if r.Grouped() {
		return r.Causes[0].Trace
	}
	return r.selectTrace(judge.InOrder)
}

// Wrong returns the trace of a property or a script whose result is unexpected, or nil.
func (r *Report) Wrong() *traces.File { return r.selectTrace(judge.OnlyFailures) }

// selectTrace chooses among the traces of the properties and the whole run of a script.
func (r *Report) selectTrace(otherwise judge.Preference) *traces.File {
	if script := r.Outcome.Script; script != nil && script.ShowsRun && otherwise != judge.OnlyFailures {
		return script.Trace
	}
	var candidates []judge.Candidate[traces.File]
	for i, p := range r.Outcome.Properties {
		c := judge.Candidate[traces.File]{Trace: p.Trace, Earliest: r.Outcome.Module != nil && p.Name == r.Outcome.First}
		if i < len(r.Findings) {
			c.Unmet, c.Open = !r.Findings[i].Met(), r.Findings[i].Open()
		}
		candidates = append(candidates, c)
	}
	if script := r.Outcome.Script; script != nil {
		candidates = append(candidates, judge.Candidate[traces.File]{Trace: script.Trace, Unmet: !r.propertiesMet() && !r.Outcome.isFixedTrace()})
	}
	return judge.Trace(candidates, otherwise)
}

// isFixedTrace reports whether the script of o is a saved trace whose failure no longer occurs.
func (o *Outcome) isFixedTrace() bool {
	passes := o.Verdict == model.Holds || o.Verdict == model.HoldsWithinBounds // A gap gives the second verdict.
	if !passes || o.Script == nil || o.Script.Trace == nil {
		return false
	}
	saved := o.Script.Trace.Verdict
	return saved == model.Violated || saved == model.Inconclusive
}

// Unfired returns the actions that were never possible, although the search expanded every state
// within the model's constraints. It omits those that the constants disable, or that a grid point takes.
func (r *Report) Unfired() (names []string) {
	o := r.Outcome
	if isFinished := o.Exhaustive || o.Constrained; !isFinished || o.Coarse {
		return nil
	}
	for _, name := range deadactions.Of(o.Actions, o.InnerActions) {
		if !slices.ContainsFunc(r.Grid, func(p GridPoint) bool { return !slices.Contains(p.Unfired, name) }) {
			names = append(names, name)
		}
	}
	return names
}

// Warnings are what a reader of the verdict has to know beside it.
func (r *Report) Warnings() (lines []string) {
	if lines = r.cuts(); r.Outcome.Timing != nil {
		lines = r.Outcome.timingAdvice()
	}
	if names := r.Unfired(); len(names) > 0 {
		scope := deadactions.AnyState
		isWider := func(p Property) bool { return p.Wider != nil }
		if r.Widened != nil || slices.ContainsFunc(r.Outcome.Properties, isWider) { // The other searches do not count their actions.
			scope = "within the original bounds"
		}
		lines = append(lines, deadactions.Warning(scope, r.few(names)))
	}
	if names := r.Outcome.InnerActions.Undecided; len(names) > 0 {
		lines = append(lines, deadactions.UndecidedWarning(strings.Join(names, ", ")))
	}
	if len(r.Outcome.Properties) == 0 && r.Outcome.Verdict == model.Vacuous {
		remedy := judge.AcceptNoStates
		if m := r.Outcome.Module; m != nil && len(m.Skipped) > 0 {
			remedy = judge.AcceptNoChecks
		}
		lines = append(lines, remedy)
	}
	for _, p := range r.Outcome.Properties {
		if p.Verdict == model.Vacuous && p.Own && len(p.Lacks) > 0 {
			lines = append(lines, p.unmetNeed(r.Outcome.words()))
		} else if p.Verdict == model.Vacuous && p.Witness == "" { // The row has a witness.
			lines = append(lines, fmt.Sprintf("%s holds vacuously: its premise was never true%s", p.Name, premised(p.without(r.Outcome.words()))))
		}
	}
	for _, p := range r.Outcome.Properties {
		if p.Short != traces.Complete {
			lines = append(lines, fmt.Sprintf("the trace of %s may not be minimal: %v", p.Name, p.Short))
		}
	}
	if p := r.Outcome.Run.CollisionProbability; p > 0 && r.Outcome.Module != nil && !r.Outcome.Run.HashedByChoice {
		lines = append(lines, fmt.Sprintf("states on disk were compared by 128-bit hash: the probability that a collision hid a state is %.2g", p))
	} else if p > 0 {
		lines = append(lines, with(fmt.Sprintf("store %s compares states by hash: the probability that a collision hid a state is %.2g", r.Outcome.Run.Store, p), r.Advice.Exact))
	}
	if r.GoOn != "" {
		lines = append(lines, r.GoOn)
	}
	for _, m := range r.Outcome.Omissions() {
		if m.Line > 0 && r.Outcome.Verdict == model.Violated { // The mistake at that line may have caused the violation.
			lines = collect.AppendNew(lines, cmp.Or(m.Detail, m.Text))
		}
	}
	return collect.AppendNew(lines, slices.Concat(r.Remedies, r.advisedNotes())...)
}

// advisedNotes adds to the note of each risk how to check it.
func (r *Report) advisedNotes() []string {
	notes := slices.Clone(r.Notes)
	for _, risk := range r.Risks {
		switch i := slices.Index(notes, risk.Text); {
		case i < 0 || risk.Property == "":
		case r.Advice.Find != nil:
			notes[i] += "; to find it, run: " + r.Advice.Find(risk)
		default:
			notes[i] += "; to find it, check " + strings.Join(append([]string{risk.Property}, risk.Set...), " with ")
		}
	}
	return notes
}

// premised ends the sentence about a premise with what it lacks.
func premised(without string) string {
	if without == "" {
		return ""
	}
	return ", and cannot be true" + without
}

// limit is the limit that cut the run, as the headline has it.
func (r *Report) limit() string {
	if reasons := r.Outcome.Cut.Reasons; len(reasons) > 0 {
		return ", stopped by " + cause(reasons[0])
	}
	return ""
}

// cuts say what kept the run from being whole.
func (r *Report) cuts() (lines []string) {
	cut := r.Outcome.Cut
	for _, reason := range cut.Reasons {
		unexplored := fmt.Sprintf("%d states were", cut.Frontier)
		if cut.Frontier == 1 {
			unexplored = "1 state was"
		}
		line := "search stopped by " + cause(reason)
		if cut.Frontier > 0 {
			line += ": " + unexplored + " found but not yet explored"
		}
		if n := r.Outcome.Run.Beyond; n > 0 {
			line += fmt.Sprintf("; the counts omit %s found at the next, unfinished depth", english.Count(n, "state"))
		}
		switch reason.Kind {
		case explorer.Memory:
			if line = with(line, r.Outcome.Run.shared()); r.Outcome.Module == nil || r.Outcome.Run.Files == nil {
				line = with(line, r.Advice.Spill)
			}
		case explorer.ValueTable:
			line += fmt.Sprintf("; the table holds at most %v of TLA+ sets and functions, whatever the memory limit, so use smaller constants or a constraint", Size(reason.Limit))
			if r.Outcome.Run.Files == nil && r.Advice.Spill != "" {
				line += "; for a safety check without effects, you can instead " + r.Advice.Spill
			}
		case explorer.SystemMemory:
			line = with(line, r.Advice.Limit)
		}
		lines = append(lines, line)
	}
	return lines
}

// sizeNotes explain the size of a search: what grows in one that stopped, and how much the constraints excluded.
func (r *Report) sizeNotes() (lines []string) {
	cut := r.Outcome.Cut
	if note := r.Outcome.Module.FirstSearch(); note != "" {
		lines = append(lines, note)
	}
	if run := r.Outcome.Run; run.Bottlenecks != "" {
		lines = append(lines, strings.Split(run.Bottlenecks, "\n")...)
	} else if run.Values != nil {
		lines = append(lines, mostValues(run.Values))
	}
	if cut.Constraint > 0 {
		constraint := "the state constraint"
		if r.Outcome.Module != nil { // TLA+ also has action constraints.
			constraint = "the constraints"
		}
		lines = append(lines, fmt.Sprintf("%s excluded %s, so the search did not continue from there", constraint, english.Count(cut.Constraint, "generated state")))
	}
	return lines
}

// mostValues names the variables that are most likely to be unbounded.
func mostValues(counts *explorer.VariableCounts) string {
	const shown = 5
	var list []string
	for _, v := range counts.Variables[:min(shown, len(counts.Variables))] {
		if v.Estimated {
			list = append(list, fmt.Sprintf("%s (about %d)", v.Name, v.Values))
		} else {
			list = append(list, fmt.Sprintf("%s (%d)", v.Name, v.Values))
		}
	}
	sample := ""
	if counts.Sample > 0 {
		sample = fmt.Sprintf(" in a sample of %d states", counts.Sample)
	}
	return fmt.Sprintf("variables with the most distinct values%s: %s", sample, strings.Join(list, ", "))
}

// with adds advice to a sentence, if there is any.
func with(sentence, advice string) string {
	if advice == "" {
		return sentence
	}
	return sentence + "; " + advice
}

// few names the rules, or of many the first, and where the others are.
// It names every inner action, because no table lists those.
func (r *Report) few(names []string) string {
	const most = 6
	var shown []string
	for i, name := range names {
		if i < most || slices.Contains(r.Outcome.InnerActions.Dead, name) {
			shown = append(shown, name)
		}
	}
	text := strings.Join(shown, ", ")
	if len(shown) == len(names) {
		return text
	}
	text += fmt.Sprintf(" and %d more actions", len(names)-len(shown))
	if r.Advice.Rules != "" {
		text += " (" + r.Advice.Rules + ")"
	}
	return text
}

// Interrupted tells whether the user ended the run.
func (r *Report) Interrupted() bool {
	return r.Outcome.Cut.By(explorer.Interrupted)
}

// cause is a reason for which a run was cut, as a noun.
func cause(reason explorer.Reason) string {
	switch reason.Kind {
	case explorer.Interrupted:
		return "an interrupt"
	case explorer.ValueTable:
		return "a full value table"
	}
	return reason.String()
}
