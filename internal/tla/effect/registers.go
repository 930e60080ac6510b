package effect

// This file implements TLCGet, TLCSet and the operators of TLCExt that observe the search.

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unsafe"

	"mc/internal/tla/value"
	"mc/model/transition"
)

const (
	namedPrefix      = "s:"
	propertyPrefix   = "-D"
	possibleRegister = namedPrefix + "_possible"
)

// OfKey returns the effects of TLCGet with the given string.
func OfKey(key string) Set {
	switch key {
	case "config", "revision":
		return 0
	case "level":
		return Level
	case "action":
		return Path
	case "diameter", "generated", "distinct", "queue", "duration", "stats", "spec":
		return Progress
	}
	return Register
}

// status describes the search at the state of the call.
func (c *Call) status() transition.Status {
	switch {
	case c.Status.Live:
		return c.Status
	case c.History == nil || len(c.State) == 0 || slices.Contains(c.State, value.None):
		return transition.Status{Action: -1}
	}
	status := c.History.Locate(transition.ArrayState(c.State))
	if c.Alias != nil && c.Alias.Level > 0 { // A state can occur twice in a trace.
		status.Level = c.Alias.Level
	}
	return status
}

func get(c *Call) val {
	h, key := c.Heap, c.Args[0]
	name := ""
	if h.Kind(key) == value.KindString {
		name = h.Text(key)
	}
	if OfKey(name) != Register {
		return c.describe(name)
	}
	switch v := c.register(key); {
	case v != value.None:
		return v
	case name == "all" || name == "all:named":
		return c.allRegisters(name == "all")
	case strings.HasPrefix(name, propertyPrefix):
		c.noteDescribed()
		if text, given := c.Properties[name[len(propertyPrefix):]]; given {
			return h.String(text)
		}
		if name == propertyPrefix+"tlc2.tool.impl.Tool.cdot" { // Action composition is always on.
			return h.String("true")
		}
		return key
	case name != "" && !strings.HasPrefix(name, namedPrefix):
		value.Fail("TLCGet(%s) is not defined", h.Brief(key))
	}
	c.checkRegister(key)
	value.Fail("the register %s has no value; call TLCSet first, for example in an ASSUME", h.Brief(key))
	return value.None
}

// describe returns a fact about the run.
func (c *Call) describe(name string) val {
	h, st := c.Heap, c.status()
	if name == "level" { // A constraint may ask for it in every state, so it does not read the clock.
		return h.Int(st.Level + c.Primes)
	}
	duration := int(time.Since(c.began).Seconds())
	switch name {
	case "action":
		return c.Action(h, st.Action)
	case "spec":
		return c.Spec(h)
	case "revision":
		return Record(h, "count", 0, "timestamp", 0, "date", "1970-01-01T00:00:00.0Z", "tag", "development", "calver", "0")
	case "config":
		return c.config()
	case "duration":
		c.perform(Clock)
		return h.Int(duration)
	}
	counters := Record(h, "generated", st.Generated, "distinct", st.Distinct, "initial", st.Initial, "queue", st.Queue,
		"diameter", max(1, st.Diameter), "duration", duration, "worker", 0)
	if c.Simulate {
		counters = Record(h, "generated", st.Generated, "traces", st.Traces, "duration", duration, "worker", 0)
	}
	switch {
	case name == "stats":
		return counters
	case c.Simulate && name == "diameter":
		return h.Int(int(st.Traces))
	case !h.InDomain(counters, h.String(name)):
		value.Fail("TLCGet(%q) is not defined in a simulation", name)
	}
	return h.Apply(counters, h.String(name))
}

// config reports one worker, because every search gives the result of one worker.
func (c *Call) config() val {
	c.noteDescribed()
	fields := []any{"deadlock", c.Deadlock, "worker", 1, "seed", strconv.FormatInt(int64(c.Seed), 10), "install", ""}
	if c.Simulate {
		return Record(c.Heap, append(fields, "mode", "simulate", "depth", c.Depth, "traces", c.Traces, "aril", "0", "sched", "random")...)
	}
	return Record(c.Heap, append(fields, "mode", "bfs", "fingerprint", "0")...)
}

// register returns the value of a register, or value.None.
func (c *Call) register(key val) val {
	unlock := c.lock()
	r := c.registers()
	v, counted := r.values[key], len(r.counts) > 0
	if unlock(); v == value.None && counted && key == c.Heap.String(possibleRegister) {
		return c.possibleCounts()
	}
	return v
}

func (c *Call) checkRegister(key val) {
	h := c.Heap
	if h.Kind(key) == value.KindInt && h.AsInt(key) >= 0 ||
		h.Kind(key) == value.KindString && (strings.HasPrefix(h.Text(key), namedPrefix) || strings.HasPrefix(h.Text(key), propertyPrefix)) {
		return
	}
	h.Mismatch(`a natural number or a string that starts with "s:"`, key)
}

// allRegisters maps each numbered or each named register to a tuple with its value for each worker.
func (c *Call) allRegisters(numbered bool) val {
	h, unlock := c.Heap, c.lock()
	keys := slices.Collect(maps.Keys(c.registers().values))
	unlock()
	if possible := h.String(possibleRegister); !slices.Contains(keys, possible) {
		keys = append(keys, possible)
	}
	base := h.Begin()
	for _, key := range keys {
		wanted := numbered == (h.Kind(key) == value.KindInt) && (numbered || strings.HasPrefix(h.Text(key), namedPrefix))
		if v := c.register(key); wanted && v != value.None {
			h.Push(key)
			h.Push(h.Tuple(v))
		}
	}
	return endFunction(h, base)
}

func set(c *Call) val {
	h, key, v := c.Heap, c.Args[0], c.Args[1]
	if h.Kind(key) == value.KindString {
		switch name := h.Text(key); {
		case name == "exit":
			c.Status.Exit = c.Status.Exit || v == value.True
			return value.True
		case name == "pause": // TLC waits for a key here, which cannot change the result.
			return value.True
		case strings.HasPrefix(name, propertyPrefix):
			v = h.String(h.ToString(v))
		}
	}
	c.checkRegister(key)
	v = h.Keep(v)
	defer c.lock()()
	c.registers().values[key] = v
	return value.True
}

func getOrDefault(c *Call) val {
	if v := c.register(c.Args[0]); v != value.None {
		return v
	}
	return c.Args[1]
}

// track counts the evaluations in which a predicate of _POSSIBLE is true.
func track(c *Call) val {
	increment := 0
	if c.Heap.AsBool(c.Args[0]) {
		increment = 1
	}
	name := c.Heap.Intern(c.Args[1])
	defer c.lock()()
	c.registers().counts[name] += increment
	return value.True
}

func (c *Call) possibleCounts() val {
	h, unlock := c.Heap, c.lock()
	counts := maps.Clone(c.registers().counts)
	unlock()
	base := h.Begin()
	for name, n := range counts {
		h.Push(name)
		h.Push(h.Int(min(n, 1<<31-1)))
	}
	return endFunction(h, base)
}

// Count returns how often the named predicate of _POSSIBLE was true.
func (w *Worker) Count(name value.Value) int {
	defer w.lock()()
	return w.registers().counts[name]
}

func javaTime(c *Call) val {
	c.perform(Clock)
	return c.Heap.Int(int(time.Now().Unix() & (1<<31 - 1)))
}

// pickSuccessor keeps every successor, which is the default answer to TLC's question.
func pickSuccessor(c *Call) val {
	c.Heap.AsBool(c.Args[0])
	return value.True
}

// StateRecord returns a state as a record of its variables.
func (r *Runtime) StateRecord(h *value.Heap, state []value.Value) value.Value {
	var fields []any
	for i, name := range r.Variables {
		if state[i] == value.None {
			value.Fail("Trace needs a complete state, but %s has no value yet", name)
		}
		fields = append(fields, name, state[i])
	}
	return Record(h, fields...)
}

func trace(c *Call) val {
	if c.Primes > 0 {
		value.FailAs(value.Unsupported, "a primed Trace is not supported")
	}
	h, last := c.Heap, c.StateRecord(c.Heap, c.State)
	var records []val
	if st := c.status(); st.Level > 1 {
		for _, s := range st.Predecessors() {
			records = append(records, c.StateRecord(h, valuesOf(s, len(c.Variables))))
		}
	}
	return h.Tuple(append(records, last)...)
}

func counterexample(c *Call) val {
	if c.Counterexample != value.None {
		return c.Counterexample
	}
	return Record(c.Heap, "state", value.EmptySet, "action", value.EmptySet)
}

// toTrace lists the states of a counterexample, whose field "state" is a set of numbered states.
func toTrace(c *Call) val {
	h := c.Heap
	var states []val
	for _, pair := range h.Elements(h.Apply(c.Args[0], h.String("state"))) {
		states = append(states, h.Apply(pair, h.Int(2)))
	}
	return h.Tuple(states...)
}

// valuesOf is the inverse of transition.ArrayState. The caller must not modify the result.
func valuesOf(s transition.State, n int) []val { return unsafe.Slice(transition.As[val](s.Ptr()), n) }
