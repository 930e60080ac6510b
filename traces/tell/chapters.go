package tell

import (
	"fmt"
	"strings"

	"mc/traces"
	"mc/traces/explanation"
)

// Chapter is the heading of a chapter: its steps and what happens in them.
func Chapter(c traces.Chapter) string {
	steps := fmt.Sprintf("Steps %d-%d", c.From, c.Until)
	if c.From == c.Until {
		steps = fmt.Sprintf("Step %d", c.From)
	}
	return steps + ": " + strings.Join(c.Turns, "; ")
}

// CollapsedRanges are the runs of steps without news in a long trace, by their first step, with
// their last. Where a trace has no chapters there is nothing to fold.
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

// CollapsedLine is the line that stands for a run of steps without news.
func CollapsedLine(f *traces.File, from, until int) string {
	return fmt.Sprintf("... routine steps %d to %d: %s", from, until, titles(f, from, until))
}

// Cause returns the paragraphs on the cause of a violation, or nil if no cause is known.
func Cause(f *traces.File) []string {
	return explanation.OfTrace(f).Diagnosis()
}
