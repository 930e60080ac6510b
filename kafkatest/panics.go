package kafkatest

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"

	"mc/invariants/kafka"
	"mc/model"
)

// A panicGuard records the first panic in a test's invariants. The optional searches
// of a check ignore errors, so the result of the check might not show it.
type panicGuard struct{ first atomic.Pointer[string] }

// errPanic counts as a violation, which ends the search.
var errPanic = errors.New("the invariant panicked")

// wrap returns p with functions that recover from a panic.
func (g *panicGuard) wrap(p property) property {
	guarded := p
	if p.State != nil {
		guarded.State = func(s *kafka.State) (err error) {
			defer g.catch(p.Name, &err)
			return p.State(s)
		}
	}
	if p.Step != nil {
		guarded.Step = func(before *kafka.State, a model.Action, after *kafka.State) (err error) {
			defer g.catch(p.Name, &err)
			return p.Step(before, a, after)
		}
	}
	if p.Premise != nil {
		guarded.Premise = func(s *kafka.State) bool {
			defer g.catch(p.Name, new(error))
			return p.Premise(s)
		}
	}
	return guarded
}

func (g *panicGuard) catch(name string, err *error) {
	value := recover()
	if value == nil {
		return
	}
	*err = errPanic
	if g.first.Load() == nil {
		message := fmt.Sprintf("kafkatest: invariant %q panicked: %v%s", name, value, invariantStack())
		g.first.CompareAndSwap(nil, &message)
	}
}

// invariantStack lists the calls between a panic and the function that wrap returned.
func invariantStack() string {
	const skip = 2 // The first frame is that of catch.
	var text strings.Builder
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(skip, callers)])
	guard, _ := frames.Next()
	for f, more := frames.Next(); more && f.File != guard.File; f, more = frames.Next() {
		if !strings.HasPrefix(f.Function, "runtime.") {
			fmt.Fprintf(&text, "\n  %s:%d", f.File, f.Line)
		}
	}
	return text.String()
}
