package tell

import (
	"fmt"
	"strings"

	"mc/traces"
	"mc/traces/explanation"
)

// Chapter returns the heading for a chapter of a long trace, with its range of steps and its key
// events. An example is "Steps 4-9: b3 is elected in epoch 1".
func Chapter(c traces.Chapter) string {
	steps := fmt.Sprintf("Steps %d-%d", c.From, c.Until)
	if c.From == c.Until {
		steps = fmt.Sprintf("Step %d", c.From)
	}
	return steps + ": " + strings.Join(c.Turns, "; ")
}

// CollapsedRanges returns the ranges of unimportant steps that a report of a long trace shows as
// one line each. The result maps the first step of each range to its last step.
//
// A range has at least two steps. It contains no step for which [traces.File.News] is true, and not
// the step that causes the violation. A trace without chapters has no ranges.
func CollapsedRanges(f *traces.File) map[int]int {
	out, wrong := map[int]int{}, explanation.OfTrace(f).Marked()
	for _, c := range f.Chapters() {
		first := 0
		for i := c.From; i <= c.Until+1; i++ {
			switch quiet := i <= c.Until && !f.News(i) && wrong != i; {
			case quiet && first == 0:
				first = i
			case !quiet && first > 0:
				if i-first > 1 {
					out[first] = i - 1
				}
				first = 0
			}
		}
	}
	return out
}

// titles are those of the steps of a folded run.
func titles(f *traces.File, from, until int) string {
	var all []string
	for i := from; i <= until; i++ {
		all = append(all, f.Title(i))
	}
	return strings.Join(all, "; ")
}

// CollapsedLine returns the line that replaces the steps from..until, inclusive, in a shortened
// report. The line lists the titles of those steps. See [CollapsedRanges].
func CollapsedLine(f *traces.File, from, until int) string {
	return fmt.Sprintf("... routine steps %d to %d: %s", from, until, titles(f, from, until))
}

// Cause returns paragraphs that say which step causes the violation in f, and how. For an edited
// copy of a built-in TLA+ module, they also name the steps that the original does not allow. The
// result is nil if no cause is known.
func Cause(f *traces.File) []string {
	return explanation.OfTrace(f).Diagnosis()
}
