package readonly

// This file compares the input of a call with a copy.

import (
	"fmt"
	"reflect"
	"sync"
	"sync/atomic"

	"mc/model"
	"mc/model/transition"
)

// watchedCalls limits the cost of the comparisons in a large search.
const watchedCalls = 10_000

// A watcher holds what the functions of one model share. Several workers may use it at once.
type watcher struct {
	sys        *transition.System
	copies     sync.Pool // of transition.Ptr
	fairnessOf sync.Map  // maps each fairness assumption to its watched form

	actionCalls atomic.Int64 // the calls of all actions that are still to be watched
}

func newWatcher(sys *transition.System) *watcher {
	return &watcher{sys: sys, copies: sync.Pool{New: func() any { return sys.New() }}}
}

// A function is a watched function of the model.
type function struct {
	*watcher
	kind, name string
	calls      atomic.Int64 // the calls that are still to be watched
}

func (w *watcher) function(kind, name string) *function {
	f := &function{watcher: w, kind: kind, name: name}
	f.calls.Store(watchedCalls)
	return f
}

// take uses up one call, and reports whether any was left. It then only reads, so that workers do not contend.
func take(calls *atomic.Int64) bool { return calls.Load() > 0 && calls.Add(-1) >= 0 }

// watchesPredicate reports whether to watch this call of a predicate. A search calls predicates while
// an action is running, so they are watched as long as the actions are. The action would get the blame otherwise.
func (f *function) watchesPredicate() bool { return take(&f.calls) || f.actionCalls.Load() > 0 }

func (w *watcher) rule(r transition.Rule) transition.Rule {
	expand, f := r.Expand, w.function("action", r.Name)
	if expand == nil || r.Absent {
		return r
	}
	w.actionCalls.Add(watchedCalls)
	r.Expand = func(s transition.Ptr, out *transition.Steps) {
		if !take(&w.actionCalls) {
			expand(s, out)
			return
		}
		original := w.copyOf(s)
		expand(s, out)
		f.compare(original, s)
	}
	return r
}

// watchState watches a predicate on states, which may be nil.
func watchState[R any](f *function, predicate func(transition.Ptr) R) func(transition.Ptr) R {
	if predicate == nil {
		return nil
	}
	return func(s transition.Ptr) R {
		if !f.watchesPredicate() {
			return predicate(s)
		}
		original := f.copyOf(s)
		result := predicate(s)
		f.compare(original, s)
		return result
	}
}

// watchStep watches a predicate on steps, which may be nil.
func watchStep[R any](f *function, predicate func(transition.Ptr, model.Action, transition.Ptr) R) func(transition.Ptr, model.Action, transition.Ptr) R {
	if predicate == nil {
		return nil
	}
	return func(before transition.Ptr, a model.Action, after transition.Ptr) R {
		if !f.watchesPredicate() {
			return predicate(before, a, after)
		}
		originalBefore, originalAfter := f.copyOf(before), f.copyOf(after)
		result := predicate(before, a, after)
		f.compare(originalBefore, before)
		f.compare(originalAfter, after)
		return result
	}
}

func (w *watcher) copyOf(s transition.Ptr) transition.Ptr {
	original := w.copies.Get().(transition.Ptr)
	w.sys.Copy(original, s)
	return original
}

// compare panics if f has modified its input. It releases original, which is a result of copyOf.
func (f *function) compare(original, input transition.Ptr) {
	if !f.sys.Equal(original, input) {
		// The field is empty if only the padding differs.
		if field, was, is := difference("s", f.sys.Value(original), f.sys.Value(input)); field != "" {
			panic(f.writeError(field, was, is))
		}
	}
	f.copies.Put(original)
}

func (f *function) writeError(field string, was, is reflect.Value) *transition.Error {
	remedy := "read the state only, or modify a copy"
	if f.kind == "action" {
		remedy = "modify only the state that Step returns"
	}
	return &transition.Error{Model: f.sys.Name,
		Detail: fmt.Sprintf("%s %s modifies its input state: %s changes from %v to %v; %s", f.kind, f.name, field, was, is, remedy)}
}

// difference returns the first field in which two values differ, with its values. The name is empty if they are equal.
func difference(name string, a, b reflect.Value) (field string, was, is reflect.Value) {
	switch a.Kind() {
	case reflect.Struct:
		for i := 0; i < a.NumField() && field == ""; i++ {
			field, was, is = difference(name+"."+a.Type().Field(i).Name, a.Field(i), b.Field(i))
		}
	case reflect.Array:
		for i := 0; i < a.Len() && field == ""; i++ {
			field, was, is = difference(fmt.Sprintf("%s[%d]", name, i), a.Index(i), b.Index(i))
		}
	default:
		if !a.Equal(b) {
			return name, a, b
		}
	}
	return field, was, is
}
