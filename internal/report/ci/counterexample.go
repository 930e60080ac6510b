package ci

// This file formats the counterexample of a result for a report.

import (
	"sort"
	"strings"

	"mc/internal/base/term"
	"mc/traces/explanation"
	"mc/traces/tell"
)

// maxCounterexample limits the bytes of one counterexample in a file. GitHub rejects a job summary above 1 MiB.
const maxCounterexample = 32 << 10

// headline returns the result of c for an attribute or a table cell.
func (c claim) headline() string { return clip(c.said, maxAnnotation, bytesOf) }

// text returns the result of c, followed by its counterexample or by the rest of its error, within a limit on the size.
func (c claim) text(limit int, size func(string) int) string {
	separator, reserved, body := "\n\n", limit*3/4, c.counterexample
	if c.details != "" { // The message of an error matters more than its steps.
		separator, reserved = "\n", limit/8
		body = func(limit int, size func(string) int) string { return clip(c.details, limit, size) }
	}
	limit -= size(separator)
	said := clip(c.said, limit-min(reserved, size(body(limit, size))), size)
	return strings.TrimRight(said+separator+body(limit-size(said), size), "\n")
}

// counterexample returns the short layout of the trace of c, or "". If that exceeds
// the limit on its size, it omits the earliest steps, except for the cause.
func (c claim) counterexample(limit int, size func(string) int) string {
	if c.trace == nil {
		return clip(c.example, limit, size)
	}
	x := explanation.Of(explanation.Run{Trace: c.trace})
	if shown := c.of.explanation(); c.trace == c.of.Report.Trace() && shown.Trace != nil {
		x.Trace = shown.Trace // It has the commands of a script.
	}
	whole := x.Trace
	layout := func(steps int) string {
		x.Trace = whole.Abridged(steps)
		return term.Visible(tell.Page(x, tell.Options{Unicode: true, Short: true}).Steps + whole.RemainingLine())
	}
	most := min(len(whole.Steps)+len(whole.Commands), limit) // Each step takes at least one unit.
	if text := layout(most); size(text) <= limit {
		return text
	}
	fitting := sort.Search(most, func(n int) bool { return size(layout(n+1)) > limit })
	return clip(layout(max(fitting, 1)), limit, size)
}

// clip shortens a text to a limit on its size. It shortens the longest lines first, and then omits lines from the middle.
func clip(text string, limit int, size func(string) int) string {
	const minWidth, gap = 240, "..."
	if size(text) <= limit {
		return text
	}
	narrowed := func(width int) (lines []string) {
		for line := range strings.SplitSeq(text, "\n") {
			lines = append(lines, clipLine(line, width))
		}
		return lines
	}
	fitting := sort.Search(limit, func(width int) bool { return size(strings.Join(narrowed(width+1), "\n")) > limit })
	lines := narrowed(max(fitting, min(minWidth, limit/8)))
	keeping := func(n int) string {
		if 2*n >= len(lines) {
			return strings.Join(lines, "\n")
		}
		return strings.Join(lines[:n], "\n") + "\n" + gap + "\n" + strings.Join(lines[len(lines)-n:], "\n")
	}
	return keeping(sort.Search(len(lines), func(n int) bool { return size(keeping(n+1)) > limit }))
}

// clipLine keeps a number of bytes from the two ends of a line, because the cause of an error can follow a long value.
func clipLine(line string, width int) string {
	const gap = "…"
	if len(line) <= width+len(gap) {
		return line
	}
	return strings.ToValidUTF8(line[:width/2]+gap+line[len(line)-width/2:], "")
}

func bytesOf(text string) int { return len(text) }
