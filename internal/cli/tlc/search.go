package tlc

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/temporal"
	"mc/model/transition"
)

func (r *run) runSearch(ctx context.Context) (int, error) {
	o := r.searchOptions()
	checker := check.Checker{Suite: &r.host.Suite, Notify: func(hint check.Notice) { r.infof(codeGeneral, "Hint: %s", hint.Text) }}
	result, err := checker.Check(ctx, load.Target{Spec: r.spec, Entry: r.entry, Job: suite.Job(r.spec, o, r.host.Version)})
	if err != nil {
		return 0, err
	}
	out := result.Outcome
	if o.Dir != "" && r.recover == "" && out.Run.Checkpoint == "" {
		_ = out.Run.Kept.Release() // Windows cannot remove the lock while it is open.
		// The search created the directory and left an empty lock. Any other file keeps the directory.
		_ = os.Remove(filepath.Join(o.Dir, "lock"))
		_ = os.Remove(o.Dir)
	}
	if len(out.States.Levels) > 0 && !r.progressed {
		n := out.States.Levels[0]
		r.infof(codeInitDone, "Finished computing initial states: %d distinct state%s generated at %s.", n, plural(n), now())
	}
	if out.Graph != nil && len(out.Cut.Reasons) == 0 && out.Cut.Frontier == 0 {
		r.printProgress(out.States.Depth, out.States.Generated, out.States.Distinct, 0)
		r.infof(codeLiveness, "Checking temporal properties for the complete state space with %d total distinct states at (%s)", out.States.Distinct, now())
		r.infof(codeLivenessDone, "Finished checking temporal properties in %s at %s", r.duration(out.Graph.Elapsed), now())
	}
	r.noteAsymmetry(out.Module)
	exit, err := r.printVerdict(out)
	if err == nil && r.graph != nil && ctx.Err() == nil {
		err = r.dumpGraph(ctx, out)
	}
	for sentence := range strings.Lines(out.Run.Bottlenecks) {
		r.infof(codeGeneral, "Hint: %s.", strings.TrimSpace(sentence))
	}
	r.printStatistics(out)
	return exit, err
}

// noteAsymmetry warns about a SYMMETRY that has failed its audit. If the search has dropped it, the rest of the run does too.
func (r *run) noteAsymmetry(m *report.Module) {
	if m.Asymmetry == "" {
		return
	}
	effect := "TLC can miss violations with this configuration."
	if m.Symmetry == "" {
		r.spec.Symmetry, effect = specfile.Off, "It hides the following error from TLC."
	}
	r.warnf(codeGeneral, "The SYMMETRY failed its audit, because %s. %s", m.Asymmetry, effect)
	if note := m.FirstSearch(); note != "" {
		r.infof(codeGeneral, "Note: %s.", note)
	}
}

// checkOptions returns the options that say what the search checks, and how.
func (r *run) checkOptions() explorer.Options {
	o := r.job().Options
	o.KeepGoing, o.MaxDepth, o.Warn = r.continues, r.maxDepth, r.host.Suite.Warn
	if r.depthFirst {
		o.Search, o.Workers = explorer.DepthFirst, 1
	}
	if r.noCycles {
		o.Check = r.withoutCycles(o.Check)
	}
	return o
}

// searchOptions adds the checkpoints and the progress messages to checkOptions.
func (r *run) searchOptions() explorer.Options {
	o := r.checkOptions()
	if r.recover != "" {
		o.Dir, o.Resume, o.Checkpoint = r.recover, true, r.checkpoint
	} else if r.checkpoint > 0 && (r.depthFirst || r.system.Effects != nil) {
		r.warnf(codeGeneral, "mc saves no checkpoints of a depth-first search or of a specification with effects.")
	} else if r.checkpoint > 0 {
		name := fmt.Sprintf("%s-%d", time.Now().Format("06-01-02-15-04-05"), os.Getpid())
		o.Dir, o.Checkpoint = filepath.Join(r.stateDirectory(), name), r.checkpoint
	}
	o.Progress = func(p explorer.Progress) {
		if r.progressDue() {
			r.printProgress(p.Depth, p.Generated, p.States, p.Frontier)
		}
	}
	return o
}

// hasFiniteCounterexamples reports whether TLC checks a temporal formula without a search
// for cycles. It then treats a violation like that of an invariant.
func (r *run) hasFiniteCounterexamples(property string) bool {
	t := r.system.Temporal
	return t != nil && !r.simulate && len(t.Fairness) == 0 && temporal.All(t.Properties[transition.PartName(property, transition.LivenessPart)]).IsSafety()
}

// withoutCycles removes the parts of properties that -lncheck off skips.
func (r *run) withoutCycles(names []string) []string {
	kept := []string{}
	for _, name := range names {
		parts := r.system.Parts(name)
		i := slices.IndexFunc(parts, func(p *transition.Property) bool { return p.Kind.Temporal() })
		if i < 0 || r.hasFiniteCounterexamples(name) {
			kept = append(kept, name)
			continue
		}
		r.warnf(codeGeneral, "The liveness property %s is not checked, because of -lncheck off.", name)
		for _, p := range slices.Delete(parts, i, i+1) {
			kept = append(kept, p.Name)
		}
	}
	return kept
}

// printVerdict prints the violations, or else why there is none, and returns TLC's exit code.
// That code ignores the gaps and the vacuous verdicts that mc check rejects.
func (r *run) printVerdict(out *report.Outcome) (exit int, err error) {
	violations := r.violations(out)
	for i, p := range violations {
		if own := r.printViolation(p); exit == 0 && r.endsRun(p) {
			exit = own
		}
		if i == 0 {
			err = r.dumpTrace(p.Trace)
		}
	}
	r.printMismatch(out.Module.Mismatch)
	limited := len(out.Cut.Reasons) > 0
	success := func() {
		if len(violations) == 0 && r.gap() == nil { // TLC also exits with 0 after a violation under -continue.
			r.printSuccess()
		}
	}
	switch {
	case exit != 0:
	case out.Cut.By(explorer.Interrupted):
		r.printCheckpoint(out)
	case limited && out.Module.Asymmetry != "":
		exit = r.printUnsoundSymmetry(out)
	case out.Cut.By(explorer.Memory) || out.Cut.By(explorer.SystemMemory):
		r.errorf(codeGeneral, "The search ran out of memory before it was complete. Raise -Xmx, or add -checkpoint 30 so that states can move to disk.")
		r.printCheckpoint(out)
		exit = exitSystem
	case out.Cut.By(explorer.ValueTable):
		r.errorf(codeGeneral, "The search is incomplete, because the table of TLA+ values is full. -Xmx does not enlarge it. "+
			"Use smaller constants or a constraint. For a safety check without effects, you can instead add -checkpoint 30 so that states can move to disk.")
		exit = exitSystem
	case limited: // TLC reports success at the limits of -dfid and stopAfter.
		r.message(codeGeneral, warningMessage, fmt.Sprintf("The search is incomplete, because it stopped at a limit (%v). The unexplored states may contain an error.", out.Cut.Reasons[0]))
		r.printCheckpoint(out)
		success()
	case r.depthFirst && skippedStates(out) != "": // TLC skips the same states, and reports success.
		r.message(codeGeneral, warningMessage, "The search is incomplete: "+skippedStates(out)+".")
		success()
	case undecided(out) != "" || out.Verdict == model.Inconclusive:
		r.errorf(codeGeneral, "The result is inconclusive.%s", undecided(out))
		exit = exitOther
	case out.Module.Exited:
		r.message(codeGeneral, warningMessage, `The search is incomplete, because TLCSet("exit", TRUE) ended it.`)
		success()
	default:
		r.printCaveats(out)
		success()
	}
	return exit, err
}

// printUnsoundSymmetry reports that a limit has stopped a check whose SYMMETRY failed its audit, and returns the exit code.
func (r *run) printUnsoundSymmetry(out *report.Outcome) int {
	exit, remedy := exitOther, "Raise the limit, or correct the SYMMETRY."
	if out.Cut.By(explorer.Memory) || out.Cut.By(explorer.SystemMemory) || out.Cut.By(explorer.ValueTable) {
		exit, remedy = exitSystem, "Correct the SYMMETRY, or remove it and add -checkpoint 30 so that states can move to disk."
	}
	r.errorf(codeGeneral, "The check is incomplete. The SYMMETRY failed its audit, and a limit (%v) prevented a complete search without it. %s",
		out.Cut.Reasons[len(out.Cut.Reasons)-1], remedy)
	r.printCheckpoint(out)
	return exit
}

// endsRun reports whether a violation decides TLC's exit code. Under -continue, most do not.
func (r *run) endsRun(p report.Property) bool {
	return !r.continues || p.Kind.Temporal() || p.Kind == model.Deadlock || p.Part == transition.PostconditionPart || p.Part == transition.InitialPart
}

// printMismatch adds mc's explanation of why a log does not match the specification.
func (r *run) printMismatch(m *report.LogMismatch) {
	if m != nil {
		lines := append([]string{fmt.Sprintf("%s:%d: no step of the specification matches this entry:", m.File, m.Line), m.Entry}, m.Reasons...)
		r.infof(codeGeneral, "%s", strings.Join(lines, "\n  "))
	}
}

// violations returns the violated properties in the order in which TLC would find them.
// Unless the search continues, TLC reports only the first.
func (r *run) violations(out *report.Outcome) (list []report.Property) {
	for _, p := range out.Properties {
		if p.Verdict == model.Violated && p.Name == out.First {
			list = slices.Insert(list, 0, p)
		} else if p.Verdict == model.Violated {
			list = append(list, p)
		}
	}
	if !r.continues {
		return list[:min(len(list), 1)]
	}
	return list
}

func undecided(out *report.Outcome) (lines string) {
	for _, p := range out.Properties {
		if p.Verdict == model.Inconclusive {
			lines += fmt.Sprintf("\n%s: %s", p.Name, p.Witness)
		}
	}
	return lines
}

// skippedStates returns the reason why a search that reached its end leaves a safety property
// undecided. It returns "" if there is none, or if a property is undecided for another reason.
func skippedStates(out *report.Outcome) string {
	if len(out.Properties) == 0 && out.Verdict == model.Inconclusive {
		return "it may have skipped states"
	}
	i := slices.IndexFunc(out.Properties, func(p report.Property) bool { return p.Verdict == model.Inconclusive && !p.Kind.Temporal() })
	if i < 0 || slices.ContainsFunc(out.Properties, func(p report.Property) bool {
		return p.Verdict == model.Inconclusive && p.Witness != out.Properties[i].Witness
	}) {
		return ""
	}
	return out.Properties[i].Witness
}

// printCaveats warns about liveness properties that TLC would count as satisfied.
func (r *run) printCaveats(out *report.Outcome) {
	skipped := false
	for _, p := range out.Properties {
		if skipped = skipped || p.SkippedFairness; p.Kind.Temporal() && p.Verdict != model.Holds {
			reason := cmp.Or(p.Witness, strings.TrimPrefix(out.Omissions().Of(p.Name).Suffix(), "; "), "a constraint excludes states")
			r.warnf(codeConstraints, "The verdict on the property %s is %s: %s", p.Name, p.Verdict, reason)
		}
	}
	if skipped {
		r.infof(codeGeneral, "%s.", program.Hint(judge.FairnessNote))
	}
}

func (r *run) printCheckpoint(out *report.Outcome) {
	if dir := out.Run.Checkpoint; dir != "" {
		r.infof(codeGeneral, "To resume the search, add -recover %s", dir)
	}
}

// printSuccess prints the lines about collisions because clients read them. mc compares whole states.
func (r *run) printSuccess() {
	r.infof(codeSuccess, "Model checking completed. No error has been found.\n"+
		"  Estimates of the probability that TLC did not check all reachable states\n"+
		"  because two distinct states had the same fingerprint:\n"+
		"  calculated (optimistic):  val = 0.0")
}

func (r *run) printProgress(depth int, generated, distinct, queued uint64) {
	minutes := max(time.Since(r.began), time.Millisecond).Minutes()
	rate := func(n uint64) string { return english.Number(uint64(float64(n) / minutes)) }
	r.infof(codeProgress, "Progress(%d) at %s: %s states generated (%s s/min), %s distinct states found (%s ds/min), %s states left on queue.",
		depth, now(), english.Number(generated), rate(generated), english.Number(distinct), rate(distinct), english.Number(queued))
}

func (r *run) printStatistics(out *report.Outcome) {
	s := out.States
	if r.coverage && len(s.Levels) > 0 {
		r.infof(codeCoverageStart, "The coverage statistics at %s", now())
		r.infof(codeCoverageInit, "<%s %s>: %d:%[3]d", r.outline.Init.Name, location(r.outline.Init.Head), s.Levels[0])
		for _, a := range out.Actions {
			r.infof(codeCoverageAction, "<%s %s>: %d:%d", a.Rule, location(r.action(a.Rule).Head), a.New, a.Fired)
		}
		r.infof(codeCoverageEnd, "End of statistics.")
	}
	if r.printer.tool {
		r.printProgress(s.Depth, s.Generated, s.Distinct, out.Cut.Frontier)
	}
	r.infof(codeStatistics, "%d states generated, %d distinct states found, %d states left on queue.", s.Generated, s.Distinct, out.Cut.Frontier)
	r.infof(codeDepth, "The depth of the complete state graph search is %d.", s.Depth)
}
