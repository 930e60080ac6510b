package progress

import (
	"fmt"
	"time"
)

// Say writes text if a progress line is due.
func (l *Line) Say(text string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.due() {
		l.write(text)
	}
}

// Step reports a completed step. A terminal shows every step on its own line.
// A log receives the step only if a progress line is due.
func (l *Line) Step(text string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.Terminal || l.due() {
		l.clear()
		fmt.Fprintln(l.Out, text)
	}
}

// due reports whether a line may be written now, and if so starts a new interval.
// In a log, the first report only starts the interval, so short runs print nothing.
func (l *Line) due() bool {
	now, interval := time.Now(), terminalInterval
	if !l.Terminal {
		interval = logInterval
		if l.last.IsZero() {
			l.last = now
		}
	}
	if now.Sub(l.last) < interval {
		return false
	}
	l.last = now
	return true
}
