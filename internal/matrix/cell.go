package matrix

import (
	"fmt"
	"strconv"
	"strings"

	"mc/explorer"
	"mc/internal/base/english"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/traces"
)

// What a cell can say, besides the goals' reachable and unreachable.
const (
	Holds         = string(model.Holds)    // every reachable state was visited
	Violated      = string(model.Violated) // after so many states
	Waits         = "waits"                // only runs break the claim that wait for a spent budget
	Bound         = "bound"                // nothing was found within the row's limit
	NotApplicable = "n/a"                  // the scenario cannot be asked there
)

// Cell is the verdict on one scenario under one protocol.
type Cell struct {
	Verdict string `json:"verdict"`
	Length  int    `json:"length,omitempty"` // states in the trace
	Reason  string `json:"reason,omitempty"` // why it is n/a, or bound for want of something else than states

	// Affected says whether the row's bug affects the version: "yes", "no", "unknown" or "n/a".
	// It is empty if the row is not about a known bug. Verdict can be Violated because of another bug.
	Affected string `json:"affected,omitempty"`

	// Discrepancy explains why the search and the release history differ, if they do.
	Discrepancy string `json:"discrepancy,omitempty"`

	// Of a run that goes on for ever: the states up to where it goes round, the
	// start included, and the steps of a turn, 0 where nothing is taken any more.
	Stem int `json:"stem,omitempty"`
	Turn int `json:"turn,omitempty"`

	States uint64 `json:"states,omitempty"` // visited
	Depth  int    `json:"depth,omitempty"`  // levels that are complete

	// Within are the budgets that stopped a step, as "session_expirations <= 2", where nothing
	// was found.
	Within []string `json:"within,omitempty"`

	// Waits are the budgets, as in Within, that the only runs wait for which would
	// break a claim about what goes on for ever.
	Waits []string `json:"waits,omitempty"`

	// Credit is whose a violation is, and Closed what closes it; see Attribution.
	Credit Credit  `json:"credit,omitempty"`
	Closed *Closed `json:"closed,omitempty"`

	// Unattributed means that the row cites a ticket, but no known fix removed the counterexample.
	Unattributed bool `json:"unattributed,omitempty"`

	// Again is the command that shows the trace, and Page where it is told, if
	// somebody said so.
	Again string `json:"again,omitempty"`
	Page  string `json:"-"`
}

// Text is the cell with its length in states, as in JSON listings.
func (c Cell) Text() string {
	switch {
	case c.Stem > 0:
		return fmt.Sprintf("%s %d+%d", c.Verdict, c.Stem, c.Turn)
	case c.Length > 0:
		return fmt.Sprintf("%s %d", c.Verdict, c.Length)
	case c.Verdict == Bound && c.Depth > 0:
		return fmt.Sprintf("%s %d", c.Verdict, c.Depth)
	}
	return c.Verdict
}

// cellOfScript reads the outcome of a schedule along which one property was
// judged. Its one course proves nothing, so nothing found is a bound.
func cellOfScript(out *report.Outcome) Cell {
	script, p := out.Properties[0], out.Properties[1]
	skipped := out.Omitted.OfKind(judge.SkippedStep)
	switch {
	case p.Kind.Temporal():
		return Cell{Verdict: NotApplicable, Reason: p.Witness}
	case p.Trace != nil:
		return Cell{Verdict: string(p.Verdict), Length: p.Trace.States()}
	case script.Verdict == model.Violated:
		return Cell{Verdict: NotApplicable, Reason: "the script cannot run in this version: " + script.Witness}
	case skipped != nil:
		return Cell{Verdict: NotApplicable, Reason: skipped[0].Detail}
	}
	return Cell{Verdict: Bound, States: uint64(1 + out.Script.Actions)}
}

// cellOf reads the outcome of a run that checked one property.
func cellOf(out *report.Outcome) Cell {
	p := out.Properties[0]
	c := Cell{Verdict: string(p.Verdict), States: out.States.Distinct, Depth: out.States.Depth}
	if p.Trace != nil {
		c.Length = p.Trace.States()
		c.Stem, c.Turn = turns(p.Trace)
	} else {
		c.Within = out.Binding()
	}
	passes := p.Verdict == model.Holds || p.Verdict == model.Vacuous && p.Own
	if passes && len(p.Lacks) > 0 {
		return Cell{Verdict: NotApplicable, Reason: "the property is vacuous without " + strings.Join(p.Lacks, " and ")}
	}
	switch p.Verdict {
	case model.HoldsWithinBounds, model.Inconclusive:
		c.Verdict = Bound
		if p.Kind.Temporal() {
			c.unsettled(out, p)
		}
		if suite.RanOutOfResources(out) {
			c.Reason = fmt.Sprintf("the search was stopped by %v", out.Cut.Reasons[len(out.Cut.Reasons)-1])
		}
	case model.Vacuous:
		c.Verdict, c.Reason = NotApplicable, "the property's precondition is never true in this version"
		if p.Witness != "" {
			c.Reason = p.Witness + " in this version"
		}
	}
	return c
}

// unsettled says what keeps a claim about runs from being decided, if it is not
// the limit of states.
func (c *Cell) unsettled(out *report.Outcome, p report.Property) {
	switch {
	case len(p.Waits) > 0:
		c.Verdict, c.Waits = Waits, p.Waits
	case !out.Cut.By(explorer.MaxStates):
		c.Reason = p.Witness
	}
}

// turns are the stem and the turn of a run that goes on for ever; 0 of others.
func turns(f *traces.File) (stem, turn int) {
	switch l := f.Loop; {
	case l == nil:
		return 0, 0
	case l.Stays():
		return f.States(), 0
	default:
		return l.To + 1, f.States() - l.To
	}
}

// shown is the cell as tables display it, with its length in steps.
func (c Cell) shown() string {
	switch {
	case c.Stem > 0:
		return fmt.Sprintf("%s in %d+%d steps", c.Verdict, c.Stem-1, c.Turn)
	case c.Length == 2:
		return c.Verdict + " in 1 step"
	case c.Length > 0:
		return fmt.Sprintf("%s in %d steps", c.Verdict, c.Length-1)
	case c.Verdict == Bound && c.Depth > 0:
		return fmt.Sprintf("%s at depth %d", c.Verdict, c.Depth)
	}
	return c.Text()
}

// spelled is the cell in words that need no legend.
func (c Cell) spelled() string {
	switch {
	case c.Stem > 0 && c.Turn == 0:
		return "violated, because the system is stuck forever after " + english.Count(c.Stem-1, "step")
	case c.Stem > 0:
		return fmt.Sprintf("violated, because the system enters an endless %d-step loop after %s", c.Turn, english.Count(c.Stem-1, "step"))
	case c.Verdict == Bound && c.Depth > 0 && c.Reason == "":
		return "inconclusive, because the search reached its state limit at depth " + strconv.Itoa(c.Depth)
	case c.Verdict == Bound:
		return c.shown() + " (inconclusive)"
	case c.Verdict == Waits:
		return "inconclusive, because the system gets stuck only at one of the scenario's limits"
	}
	return c.shown()
}
