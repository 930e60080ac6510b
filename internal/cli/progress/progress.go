package progress

import (
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"mc/explorer"
	"mc/internal/base/term"
	"mc/internal/report"
)

// Minimum times between two progress lines. The terminal's interval is just
// under a second so that no report of a once-a-second ticker is dropped.
const (
	terminalInterval = 900 * time.Millisecond
	logInterval      = 30 * time.Second
)

// longRun is the time after which a log names a violation before the result does.
const longRun = 5 * time.Second

// Line writes the progress of one run after the other to a stream.
type Line struct {
	Out      io.Writer
	Terminal bool       // overwrite the line instead of adding one
	Name     string     // of the spec that is running
	Columns  func() int // of the terminal, 0 if unknown; nil asks it

	mu    sync.Mutex
	last  time.Time
	width int // of what stands on the terminal

	failed []string // the runs whose violation has been shown
}

// Show writes p if a progress line is due.
func (l *Line) Show(p explorer.Progress) { l.show(l.Name, p) }

// Of shows the progress of one of several runs that share the line.
func (l *Line) Of(name string) func(explorer.Progress) {
	return func(p explorer.Progress) { l.show(name, p) }
}

// show writes a report if a line is due, or if the report has news. In a log,
// only the violation of a run that continues for some seconds is news.
func (l *Line) show(name string, p explorer.Progress) {
	l.mu.Lock()
	defer l.mu.Unlock()
	isNews := p.Violated != "" && !slices.Contains(l.failed, name) && (l.Terminal || p.Elapsed >= longRun)
	if isNews {
		l.failed = append(l.failed, name)
	}
	if l.due() || isNews || l.Terminal && p.Doing != "" {
		l.write(Text(name, p))
	}
}

// Apart prints something else, on whatever stream, while there is no line.
func (l *Line) Apart(print func() error) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.clear()
	return print()
}

func (l *Line) write(text string) {
	if !l.Terminal {
		fmt.Fprintln(l.Out, text)
		return
	}
	if n := l.columns(); n > 0 {
		text = term.Clip(text, n-1) // a line that fills the last column may go on in the next
	}
	fmt.Fprintf(l.Out, "\r%s", term.Pad(text, l.width))
	l.width = term.Width(text)
}

func (l *Line) columns() int {
	if l.Columns != nil {
		return l.Columns()
	}
	return term.Columns(l.Out)
}

// Clear takes the line off the terminal, before a result is printed.
func (l *Line) Clear() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.clear()
}

func (l *Line) clear() {
	if l.Terminal && l.width > 0 {
		fmt.Fprintf(l.Out, "\r%-*s\r", l.width, "")
		l.width = 0
	}
}

// Text words a progress report.
func Text(name string, p explorer.Progress) string {
	doing := ""
	if p.Doing != "" {
		doing = p.Doing + ", "
	}
	if p.Violated != "" {
		doing = "found a violation of " + term.Visible(p.Violated) + "; " + doing
	}
	var growth, disk string
	if p.Growth > 0 {
		growth = fmt.Sprintf(" (x%.2f per level)", p.Growth)
	}
	if p.Disk > 0 {
		disk = fmt.Sprintf(", disk %s", report.Size(p.Disk))
	}
	return fmt.Sprintf("%s: %s%s states, %s/s, frontier %s%s, depth %d, memory %s%s, %s", name, doing,
		count(p.States), count(uint64(p.Rate)), count(p.Frontier), growth, p.Depth,
		report.Size(p.Memory), disk, p.Elapsed.Round(time.Second))
}

// count shortens a large number: 9.98M.
func count(n uint64) string {
	switch {
	case n >= 1e9:
		return fmt.Sprintf("%.2fG", float64(n)/1e9)
	case n >= 1e6:
		return fmt.Sprintf("%.2fM", float64(n)/1e6)
	case n >= 1e4:
		return fmt.Sprintf("%.0fk", float64(n)/1e3)
	}
	return fmt.Sprint(n)
}
