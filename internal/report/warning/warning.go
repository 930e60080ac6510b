// Package warning collects the warnings of a command and of each of its results.
//
// A warning changes neither a verdict nor an exit code. Code that finds one adds it to the [Log]
// of the result that it concerns. The terminal, the JSON documents and the CI reports all read that log.
package warning

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"mc/internal/report/judge"
)

// These kinds, and [judge.EditedModule], name the rules of a SARIF report, so they must not change.
const (
	Module judge.OmissionKind = "module-warning" // from loading or evaluating a TLA+ specification
	Spec   judge.OmissionKind = "spec-warning"   // about a setting or a step of a spec
)

// Warning describes something that is valid, but may mislead the reader of a result. Only Message is required.
type Warning struct {
	Kind    judge.OmissionKind
	Place   string // as a message shows it, such as "Job.tla:5:27" or a flag
	File    string
	Line    int
	Message string
	Long    string // replaces String in the terminal, which has room for an excerpt
}

func (w Warning) String() string {
	if w.Place == "" {
		return w.Message
	}
	return w.Place + ": " + w.Message
}

// IsIn reports whether one of the omissions says the same at the same place.
func (w Warning) IsIn(omissions judge.Omissions) bool {
	return slices.ContainsFunc(omissions, func(m judge.Omission) bool { return m.File == w.File && m.Line == w.Line && m.Detail == w.Message })
}

// Log holds the distinct warnings of a command or of one of its parts. It is safe for
// concurrent use. The zero Log shows its warnings to nobody, and a nil Log discards them.
type Log struct {
	whole *Log
	show  func(text string)

	mutex sync.Mutex
	own   []Warning
	all   []Warning // includes the warnings of the parts
	held  *lengths  // of the two lists at the call of Hold
}

type lengths struct{ own, all int }

// New returns the log of a command. It passes each distinct warning to show at once,
// so that a user need not wait for a long search to learn of a mistake.
func New(show func(text string)) *Log { return &Log{show: show} }

// Part returns the log of a part of the work, such as a spec of a command or a point of a grid.
func (l *Log) Part() *Log { return &Log{whole: l} }

// Add records warnings.
func (l *Log) Add(warnings ...Warning) {
	if l == nil {
		return
	}
	for _, w := range warnings {
		l.insertOwn(w)
		l.insert(w)
	}
}

// Hold keeps new warnings from the whole until Release. Work that starts early needs that, because its result may be discarded.
func (l *Log) Hold() {
	if l == nil {
		return
	}
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.held = &lengths{len(l.own), len(l.all)}
}

// Release passes the held warnings to the whole, and ends Hold.
func (l *Log) Release() {
	l.endHold(func(held lengths) {
		for _, w := range l.all[held.all:] {
			l.passOn(w)
		}
	})
}

// Drop forgets the held warnings, and ends Hold.
func (l *Log) Drop() {
	l.endHold(func(held lengths) { l.own, l.all = l.own[:held.own], l.all[:held.all] })
}

func (l *Log) endHold(end func(lengths)) {
	if l == nil {
		return
	}
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.held != nil {
		end(*l.held)
		l.held = nil
	}
}

// Warn records a warning that has no place.
func (l *Log) Warn(message string) { l.Add(Warning{Message: message}) }

// Warnf is Warn with a format.
func (l *Log) Warnf(format string, args ...any) { l.Warn(fmt.Sprintf(format, args...)) }

func (l *Log) insertOwn(w Warning) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if !slices.Contains(l.own, w) {
		l.own = append(l.own, w)
	}
}

// insert adds a warning of l or of one of its parts.
func (l *Log) insert(w Warning) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if slices.Contains(l.all, w) {
		return
	}
	if l.all = append(l.all, w); l.held == nil {
		l.passOn(w)
	}
}

func (l *Log) passOn(w Warning) {
	if l.show != nil {
		l.show(cmp.Or(w.Long, w.String()))
	}
	if l.whole != nil {
		l.whole.insert(w)
	}
}

func (l *Log) read(list *[]Warning) []Warning {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return slices.Clone(*list)
}

// List returns the warnings that concern a result: those about the whole to which
// it belongs, its own, and those of its parts.
func (l *Log) List() []Warning {
	if l == nil {
		return nil
	}
	list := l.read(&l.all)
	isListed := func(w Warning) bool { return slices.Contains(list, w) }
	for at := l.whole; at != nil; at = at.whole {
		list = append(slices.DeleteFunc(at.read(&at.own), isListed), list...)
	}
	return list
}

// Texts returns List as text.
func (l *Log) Texts() (texts []string) {
	for _, w := range l.List() {
		texts = append(texts, w.String())
	}
	return texts
}

// OfModule returns the warnings of the log's own TLA+ specification. A cached result must
// store them, because only an evaluation finds some. Each command finds the other kinds again.
func (l *Log) OfModule() []Warning {
	if l == nil {
		return nil
	}
	return slices.DeleteFunc(l.read(&l.own), func(w Warning) bool { return w.Kind != Module })
}
