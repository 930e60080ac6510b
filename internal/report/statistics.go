package report

// This file prints the counts and tables of a search.

import (
	"slices"

	"mc/internal/base/english"
	"mc/model"
	"mc/traces/explanation/page"
)

// statistics prints the size of the search, and the tables that the user asked for.
func (t *writer) statistics() {
	o := t.Outcome
	if t.style.Verbose {
		t.Wrap("", slices.Concat(field("Fixes included since the oldest modeled version", t.Includes...),
			field("Fixes that exhaustive searches confirm in this version", t.Fixed...))...)
	}
	if t.style.Verbose {
		t.searches()
	}
	switch {
	case o.Script != nil && t.style.Verbose:
		t.Printf("The script ran %s (%s in the model); other interleavings were not checked.\n", english.Count(o.Script.Steps, "step"), english.Count(o.Script.Actions, "action"))
	case o.Script != nil, t.brief() && t.Trace() != nil:
	case o.Timing != nil && (t.Trace() != nil && !t.style.Verbose || o.States.Distinct == 0):
	case o.Timing != nil:
		t.Printf("mc searched %s with these events.\n", english.Count(o.States.Distinct, "state"))
	case o.Cited:
		t.Printf("mc has searched only a part of these bounds. For a complete search, set the number of records.\n")
	case t.isLabeled() && !t.style.Verbose: // The counts are those of a reduced model.
	default:
		t.counts()
	}
	if t.grid(); t.Cached {
		t.Printf("Cached result: time and memory figures are from the original run.\n")
	}
	if o.Coverage != nil {
		t.coverage()
	} else if t.style.Verbose && o.Script == nil && o.Timing == nil {
		t.Printf("\n")
		t.actions()
	}
	if t.style.Verbose && o.Script == nil && o.Timing == nil {
		if t.Printf("\nnew states per depth: %v\n", o.States.Levels); len(o.Sums) > 0 {
			t.Printf("digests per depth: %v\n", o.Sums)
		}
	}
	if t.Widened != nil {
		_ = t.Widened.Text(t, t.style.Verbose) // The writer cannot fail.
	}
}

func (t *writer) searches() {
	if len(t.Outcome.Searches) > 0 {
		t.Printf("mc ran these searches:\n")
	}
	for i, sentence := range t.Outcome.Searches {
		t.Printf("  %d. %s\n", i+1, sentence)
	}
}

func (t *writer) counts() {
	o := t.Outcome
	if t.ViolatedBeyond {
		t.Printf("Original bounds: ")
	}
	t.Printf("%s generated, %s distinct, depth %d; %s\n", english.Quantity(int64(o.States.Generated), "state"), english.Number(o.States.Distinct), o.States.Depth, t.extent())
	if o.Forgets != "" && !t.brief() {
		t.Printf("states are counted %s\n", o.Forgets)
	}
	if o.Exhaustive && o.Deadlocks > 0 && t.Trace() == nil && !t.brief() || t.style.Verbose {
		t.Printf("Each state has %d to %d possible next steps (%.2f on average); no step is possible in %s.\n",
			o.OutDegree.Min, o.OutDegree.Max, o.OutDegree.Mean, english.Count(o.Deadlocks, "state"))
	}
	if t.style.Verbose {
		t.Printf("State storage: %s (probability of missing a state: %.2g); the search used %s and took %.2fs.\n",
			o.Run.Store, o.Run.CollisionProbability, english.Count(o.Run.Workers, "worker"), o.Run.Seconds)
	}
	if g := o.Graph; g != nil && t.style.Verbose {
		kept := map[bool]string{true: "kept", false: "recomputed on demand"}[g.Kept]
		t.Printf("liveness graph: %d edges, %s, %.1f bytes each, %.2fs\n", g.Edges, kept, g.PerEdge(), g.Elapsed.Seconds())
	}
	if t.style.Verbose {
		t.Printf("Each state is encoded in %d bits, padded to %d bytes, and takes %.1f bytes with storage overhead; peak memory %s\n",
			o.Run.PackedBits, o.Run.PackedBytes, o.Run.BytesPerState(o.States.Distinct), Size(o.Run.PeakMemory))
		if o.Run.Encoding != "" {
			t.Printf("%s\n", o.Run.Encoding)
		}
		t.Printf("%s\n", o.Run.allowance())
		if f := o.Run.Files; f != nil && f.States > 0 {
			t.Printf("peak disk use %s; state files %s, %.1f bytes per state\n", Size(f.Peak), Size(f.Levels),
				float64(f.Levels)/float64(f.States))
		}
	}
}

// extent says how much of the space was seen.
func (t *writer) extent() string {
	cut := t.Outcome.Cut
	isOpen := func(p Property) bool { return p.Verdict == model.Inconclusive }
	switch {
	case t.Outcome.Exhaustive:
		return "exhaustive search"
	case t.Outcome.undecidedNames() != nil:
		return "stopped at the first violation"
	case t.Outcome.Module != nil && t.Outcome.Module.Exited:
		return `incomplete search, ended by TLCSet("exit", TRUE)`
	case t.Outcome.Module != nil && len(cut.Reasons) == 0 && cut.Frontier == 0:
		return t.Outcome.finishedExtent()
	case len(cut.Reasons) > 0 || cut.Constraint > 0 || slices.ContainsFunc(t.Outcome.Properties, isOpen):
		return "incomplete search"
	}
	return "stopped once every property had a result"
}

// finishedExtent describes a search of a TLA+ specification that left no state to expand,
// but was not exhaustive.
func (o *Outcome) finishedExtent() string {
	skipped := len(o.Properties) == 0 && o.Verdict == model.Inconclusive || slices.ContainsFunc(o.Properties, func(p Property) bool {
		return p.Verdict == model.Inconclusive && !p.Kind.Temporal() && !p.Kind.IsGoal()
	})
	switch {
	case skipped:
		return "incomplete search, which may have skipped states"
	case o.Module.Seed != nil:
		return "search of one draw of the random operators"
	}
	return "exhaustive search within the constraints"
}

// actions prints how often the search took each action, and with coverage where the action was enabled.
func (t *writer) actions() {
	c, table := t.Outcome.Coverage, page.Table{{"action", "times taken", "new states"}}
	if c != nil {
		table[0] = append(table[0], "enabled (states)", "hit a bound (states)", "at depths")
	}
	for i, a := range t.Outcome.Actions {
		if c == nil && !a.Absent {
			table.Add(a.Rule, a.Fired, a.New)
		} else if c != nil && i < len(c.Rules) && !c.Rules[i].Absent {
			table.Add(c.Rules[i].Rule, a.Fired, a.New, c.Rules[i].Enabled, c.Rules[i].Stopped, depths(c.Rules[i]))
		}
	}
	t.Table("  ", table, len(table[0]))
	if t.Outcome.Coarse {
		t.Writer.Line("The coarse model merges some actions into others, so their counts are 0.")
	}
}
