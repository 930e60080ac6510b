package judge

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/program"
	"mc/model"
)

// These sentences say how to accept the results that no property's expected verdict can accept.
const (
	AcceptNoStates       = `To accept a model without states, add --expect deadlock=vacuous, or "expect: {deadlock: vacuous}" in a spec.`
	AcceptNoChecks       = "To accept a model without states, use --check deadlock --expect deadlock=vacuous instead of --check none."
	AcceptUncheckedGap   = "To accept this result, check a property and expect holds-within-bounds, as in --check deadlock --expect deadlock=holds-within-bounds."
	AcceptFixedConstants = "To accept that, omit --any, or the key any of the spec."
	AcceptUnreachedGoal  = "To accept that the search does not reach the goal, pass its predicate to --never instead, and expect holds-within-bounds."
	AcceptFewerWalks     = "To simulate until the time ends, remove --walks."
	AcceptUnconfirmedFix = "To accept this result, add --expect holds-within-bounds."
)

// These sentences say what to do if a module cannot be checked against an incident.
const (
	RestoreDefinition = "Restore it from the original module, which mc init --module writes to an empty directory."
	CopyAction        = "Copy that action, and its uses, from the original module, which mc init --module writes to an empty directory."
	OmitFromIncident  = "Write the incident without it, or check the script on the Go model with --any-timing."
	UseGoModel        = "The unedited module does not show the violation, so it cannot show a fix. Check the script on the Go model with --any-timing."
)

// ChooseBounds returns the sentence that asks the user to set some bounds. Each setting has the form NAME=VALUE.
func ChooseBounds(settings []string) string {
	flags := "--set " + strings.Join(settings, " --set ")
	return fmt.Sprintf("Choose that bound yourself: add %s or a higher value, or the same to the key set of the spec.", flags)
}

// Remedies returns the cause of each gap that keeps a result from passing, and the ways to accept those gaps.
// names has the name by which the user expects a verdict for each finding.
func (j Judgement) Remedies(names []string) []string { return j.remedies(names, false) }

// GridRemedies is Remedies for a spec with a grid. The flag --expect would skip the grid, so it is no remedy.
func (j Judgement) GridRemedies(names []string) []string { return j.remedies(names, true) }

func (j Judgement) remedies(names []string, hasGrid bool) (lines []string) {
	for _, m := range j.Gaps {
		if m.Detail != "" {
			lines = collect.AppendNew(lines, m.Detail)
		}
		if m.Accept != "" {
			lines = collect.AppendNew(lines, m.Accept)
		}
	}
	if slices.ContainsFunc(j.Gaps, Omission.isDisputed) { // No expectation accepts such a result.
		return lines
	}
	needsExpectation := slices.ContainsFunc(j.Gaps, func(m Omission) bool { return m.Accept == "" && m.Scope == Gap })
	var flags, keys []string
	for i, f := range j.Findings {
		if f.IsAcceptable() && (needsExpectation || f.Verdict == model.Vacuous) {
			flags = collect.AppendNew(flags, "--expect "+program.Quote(fmt.Sprintf("%s=%s", names[i], f.Verdict)))
			keys = collect.AppendNew(keys, fmt.Sprintf("%s: %s", names[i], f.Verdict))
		}
	}
	key := `"expect: {` + strings.Join(keys, ", ") + `}"`
	isVacuous := func(f Finding) bool { return f.IsAcceptable() && f.Verdict == model.Vacuous }
	switch {
	case len(j.Findings) == 0 && needsExpectation && !hasGrid:
		lines = append(lines, AcceptUncheckedGap)
	case flags == nil:
	case !hasGrid:
		lines = append(lines, fmt.Sprintf("To accept this result, add %s, or %s in a spec.", strings.Join(flags, " "), key))
	case slices.ContainsFunc(j.Findings, isVacuous): // Every point of the grid would have to be vacuous.
		lines = append(lines, "To accept this result, move these constants to a spec that has "+key+" and no grid.")
	default:
		lines = append(lines, "To accept this result, add "+key+" to the spec.")
	}
	return lines
}

// IsAcceptable reports whether f has a gap or is vacuous, and would pass if the user expected its verdict.
func (f Finding) IsAcceptable() bool {
	isBounded := f.HasGap && f.Code == Inconclusive && f.Verdict == model.HoldsWithinBounds
	return isBounded || f.Code == Unmet && f.Verdict == model.Vacuous
}
