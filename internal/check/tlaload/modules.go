package tlaload

// This file keeps loaded modules for the replays of one command.

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	"mc/internal/base/budget"
	"mc/internal/tla"
)

// Limits on the modules that stay loaded. A module keeps the values of all its searches.
const (
	maxModules    = 16
	maxValueBytes = 64 << 20
)

// Modules loads each module once for each set of options. It does not notice edits, so it must not
// outlive a command. It is not safe for concurrent use. A nil Modules loads a module every time.
type Modules struct {
	recent []loaded // the latest comes first
}

type loaded struct {
	key      string
	module   *tla.Spec
	err      error
	bytes    func() int64 // of the module's values
	warnings *relay
}

// relay passes the warnings of a module to each of its users in turn, because a module gives each warning only once.
type relay struct {
	mutex sync.Mutex
	texts []string
	warn  func(string) // of the latest user; may be nil
}

func (r *relay) add(text string) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.texts = append(r.texts, text)
	sendWarnings(r.warn, text)
}

// redirect passes the earlier warnings and all later ones to warn.
func (r *relay) redirect(warn func(string)) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.warn = warn
	sendWarnings(warn, r.texts...)
}

// sendWarnings passes each text to warn, which may be nil.
func sendWarnings(warn func(string), texts ...string) {
	if warn == nil {
		return
	}
	for _, text := range texts {
		warn(text)
	}
}

// load is [Load] for options that neither print nor write.
func (m *Modules) load(ctx context.Context, path string, o tla.Options, timeout time.Duration) (*tla.Spec, error) {
	o.Context = ctx
	if m == nil || ctx.Err() != nil {
		return Load(path, o, timeout)
	}
	m.shrink(ctx)
	key := keyOf(path, o)
	if i := slices.IndexFunc(m.recent, func(l loaded) bool { return l.key == key }); i >= 0 {
		found := m.recent[i]
		m.recent = slices.Insert(slices.Delete(m.recent, i, i+1), 0, found)
		if found.module != nil {
			found.module.System().Source.UseBudget(ctx)
		}
		found.warnings.redirect(o.Warn)
		return found.module, found.err
	}
	warnings := &relay{warn: o.Warn}
	o.Warn = warnings.add
	module, err := Load(path, o, timeout)
	result := loaded{key, module, err, func() int64 { return 0 }, warnings}
	isReusable := IsConfigError(err)
	if err == nil {
		sys := module.System()
		isReusable, result.bytes = sys.Source.Repeatable, sys.SideData.Bytes
	}
	if isReusable {
		m.recent = slices.Insert(m.recent, 0, result)
	}
	return module, err
}

// shrink drops the modules that exceed the limits, and keeps the latest ones that fit.
func (m *Modules) shrink(ctx context.Context) {
	room := int64(maxValueBytes)
	if memory := budget.Memory(ctx); memory > 0 {
		room = min(room, int64(memory/16))
	}
	m.recent = slices.DeleteFunc(m.recent, func(l loaded) bool {
		bytes := l.bytes()
		if bytes > room {
			return true
		}
		room -= bytes
		return false
	})
	m.recent = slices.Delete(m.recent, min(len(m.recent), maxModules), len(m.recent))
}

// keyOf identifies a module with the options that [Replay.Load] sets.
func keyOf(path string, o tla.Options) string {
	parts := []any{path, o.Config, o.Library, o.Set, slices.Sorted(slices.Values(o.Literal)), o.Check, o.Predicates,
		o.Memory, o.Runtime.Seed, o.Runtime.AllowExec, o.Lenient, o.Runtime.RecordedEnvironment}
	key, _ := json.Marshal(parts) // The parts are plain data.
	return string(key)
}

// IsConfigError reports whether a module has refused its configuration or its settings.
func IsConfigError(err error) bool {
	e, ok := errors.AsType[*tla.Error](err)
	return ok && e.Kind == tla.ConfigError
}
