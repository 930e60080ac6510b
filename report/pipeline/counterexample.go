package pipeline

// This file formats the counterexample of a result for a report.

import (
	"sort"
	"strings"

	"mc/internal/explanation"
	"mc/term"
	"mc/traces/tell"
)

// maxCounterexample limits the bytes of one counterexample in a file. GitHub rejects a job summary above 1 MiB.
const maxCounterexample = 32 << 10

// text returns the result of c, followed by its counterexample, within a limit on the size.
func (c claim) text(limit int, size func(string) int) string {
	said := clip(c.said, limit/4, size)
	return strings.TrimRight(said+"\n\n"+c.counterexample(limit-size(said+"\n\n"), size), "\n")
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
		return term.Visible(tell.Page(x, tell.Options{Unicode: true, Short: true}).Steps)
	}
	most := min(len(whole.Steps)+len(whole.Commands), limit) // Each step takes at least one unit.
	if text := layout(most); size(text) <= limit {
		return text
	}
	fitting := sort.Search(most, func(n int) bool { return size(layout(n+1)) > limit })
	return clip(layout(max(fitting, 1)), limit, size)
}

// clip shortens a text to a limit on its size. It cuts long lines first, and then lines from the middle.
func clip(text string, limit int, size func(string) int) string {
	const maxLine, gap = 400, "..."
	if size(text) <= limit {
		return text
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = term.Clip(line, min(maxLine, limit/16))
	}
	keeping := func(n int) string {
		if 2*n >= len(lines) {
			return strings.Join(lines, "\n")
		}
		return strings.Join(lines[:n], "\n") + "\n" + gap + "\n" + strings.Join(lines[len(lines)-n:], "\n")
	}
	return keeping(sort.Search(len(lines), func(n int) bool { return size(keeping(n+1)) > limit }))
}

func bytesOf(text string) int { return len(text) }
