package explanation

// This file words the verdict on a change.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/traces"
)

// ViolatesAnother reports whether the second run violates another property than that of the trace, against the spec's expectation.
func ViolatesAnother(c *traces.Comparison) bool {
	return slices.ContainsFunc(c.Others, func(v traces.Violation) bool { return !v.Expected })
}

// failsOnlyAnother reports whether such a violation is the only known failure of a judged change.
func failsOnlyAnother(c *traces.Comparison) bool {
	return ViolatesAnother(c) && c.Verdict != "" && c.Verdict != StillFails
}

// rejection says why the second run of a comparison shows no fix, although it does not violate the
// property. It returns "" if the change is a fix, or if the run itself has the violation.
func rejection(c *traces.Comparison) string {
	b := Side(c, 1)
	passesUnjudged := c.Verdict == "" && !c.Inconclusive() && !c.Remains
	switch {
	case c.Broken[1] || c.Verdict == Fixed || passesUnjudged:
		return ""
	case c.Verdict == SwitchedOff:
		return fmt.Sprintf("%s is no fix, because %s.", sentenceStart(b), c.Caveat)
	case c.Verdict == StillFails && c.Remaining == nil:
		return fmt.Sprintf("%s still fails, because %s.", sentenceStart(b), c.Caveat)
	case c.Verdict == StillFails && c.Remaining.Explored == nil: // No search of the whole model found it.
		if c.File.Source == nil && Stops(c) {
			return sentenceStart(b) + " stops this trace, but still fails with these faults."
		}
		return sentenceStart(b) + " still fails with these faults."
	case failsOnlyAnother(c) && c.Caveat != "":
		return fmt.Sprintf("mc did not confirm that %s fixes that, because %s.", b, c.Caveat)
	case failsOnlyAnother(c):
		return sentenceStart(b) + " fixes only that violation."
	case c.Verdict == FailsOtherwise && c.Remaining != nil && c.Remaining.Property.Name == c.File.Property.Name:
		return sentenceStart(b) + " fixes these faults, but fails with others."
	case c.Verdict == FailsOtherwise:
		return sentenceStart(b) + " fixes it but fails another check."
	case c.Remains && c.Verdict != Inconclusive:
		return sentenceStart(b) + " still fails with other steps."
	}
	return fmt.Sprintf("The replay under %s is inconclusive, because %s.", b, cmp.Or(c.Caveat, "it skipped steps"))
}

// blockedStep explains the first step that a changed TLA+ specification does not allow, if there is one.
func blockedStep(c *traces.Comparison) []string {
	i := slices.IndexFunc(c.Pairs, func(p traces.Pair) bool { return p.Reason != "" })
	isTested := c.OnSecond != nil && c.OnSecond.Untested == "" // The runs may have drifted apart before that step.
	if i < 0 || c.Broken[1] || isTested {
		return nil
	}
	return []string{fmt.Sprintf("Under %s, step %d, %s, is not enabled, because %s.", Side(c, 1), i, c.File.Title(i), c.Pairs[i].Reason)}
}

// sentenceStart capitalizes the name of a side, unless it starts with an identifier.
func sentenceStart(name string) string {
	if word, _, _ := strings.Cut(name, " "); word != "" && strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == "" {
		return strings.ToUpper(name[:1]) + name[1:]
	}
	return name
}
