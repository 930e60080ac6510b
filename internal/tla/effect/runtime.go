package effect

import (
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"mc/internal/tla/value"
	"mc/model/transition"
)

// Options say what the operators may do, and describe the run to them.
type Options struct {
	Seed                  uint64
	AllowWrite, AllowExec bool
	Deadlock              bool // deadlock is checked
	WrapsNumbers          bool // a JSON number loses its fraction and its high bits, as in TLC
	Simulate              bool
	Depth, Traces         int // of a simulation
	Properties            map[string]string

	Sources     []string     // the paths of the root module and of the other source files
	Variables   []string     // the names of the variables of a state
	ModelValues []string     // in the order of the configuration
	Warn        func(string) // may be nil

	// CanName selects the environment variables that the value of IOEnv has. If it is nil, IOEnv has none.
	CanName func(variable string) bool
	// Unnamed has the entries NAME=VALUE that IOEnv has in place of the other variables.
	Unnamed []string
	// DigestsUnnamed makes the digest of IOEnv that of the whole environment, as in the runs of releases up to 24e6c0f3.
	DigestsUnnamed bool

	// Spec and Action return the values of TLCGet("spec"), and of TLCGet("action") for the
	// action with an index. The index is -1 in an initial state.
	Spec   func(*value.Heap) value.Value
	Action func(h *value.Heap, index int) value.Value
}

// Runtime is the environment of one model. It is safe for concurrent use.
type Runtime struct {
	Options
	// Mutates is set if the model can change files, so that reading one twice may give two results.
	Mutates bool
	// HasUnfitNumbers is set once a JSON file has had a number that is no 32-bit integer.
	HasUnfitNumbers atomic.Bool
	// History places the states of repeated evaluations. It may be nil.
	History *transition.Effects

	began time.Time

	mutex           sync.Mutex
	loaded          bool
	described       bool // the model has read its Options
	performed       Set  // the writes, commands and readings of the clock so far
	initial, latest *registers
	warned          map[string]bool
	commands        map[[3]val]val // recent results, by the arguments of Call.run
	files
}

// NewRuntime returns the Runtime for a model that is about to be loaded.
func NewRuntime(o Options) *Runtime {
	first := &registers{values: map[val]val{}, counts: map[val]int{}, cache: map[cacheKey]val{}}
	return &Runtime{Options: o, began: time.Now(), initial: first, latest: first, warned: map[string]bool{}, commands: map[[3]val]val{},
		files: files{parsed: map[readKey]parsedFile{}, variables: map[string]string{}, written: map[string]bool{}, harmless: map[string]bool{}}}
}

func (r *Runtime) lock() (unlock func()) {
	r.mutex.Lock()
	return r.mutex.Unlock
}

// EndLoading fixes the registers with which each search starts.
func (r *Runtime) EndLoading() {
	defer r.lock()()
	r.loaded = true
}

// Repeatable reports whether the evaluations so far depend only on the inputs, and changed nothing.
func (r *Runtime) Repeatable() bool {
	defer r.lock()()
	return r.performed == 0
}

// Described reports whether the model has read its Options through TLCGet.
func (r *Runtime) Described() bool {
	defer r.lock()()
	return r.described
}

func (r *Runtime) noteDescribed() {
	defer r.lock()()
	r.described = true
}

func (r *Runtime) perform(effects Set) {
	defer r.lock()()
	r.performed |= effects
}

func (r *Runtime) warnOnce(message string) {
	unlock := r.lock()
	seen := r.warned[message]
	r.warned[message] = true
	if unlock(); !seen && r.Warn != nil {
		r.Warn(message)
	}
}

// Worker is the context of the evaluations of one goroutine.
type Worker struct {
	*Runtime
	Status transition.Status
	// Counterexample is the value of TLCExt!CounterExample, or value.None.
	Counterexample value.Value
	// Alias is set while the worker evaluates the ALIAS.
	Alias *Alias

	own *registers // nil until the first use
}

// Alias describes an evaluation of the ALIAS.
type Alias struct {
	Writes bool // otherwise each write is skipped, and reports a failure
	Level  int  // of the state in its trace, or 0 if the Runtime's History must supply it
}

// Begin starts a search, with the registers that the assumptions have set.
func (w *Worker) Begin() *transition.Status {
	defer w.lock()()
	w.own = w.initial.clone()
	w.latest, w.Status = w.own, transition.Status{Live: true, Action: -1}
	return &w.Status
}

// Rehearse is Begin for a search that repeats an earlier one. Postconditions still read the
// registers of the earlier search.
func (w *Worker) Rehearse() *transition.Status {
	defer w.lock()()
	w.own, w.Status = w.initial.clone(), transition.Status{Live: true, Rehearsal: true, Action: -1}
	return &w.Status
}

// registers returns the registers of w. Outside a search, they start as a copy of those of
// the latest search. The caller must hold the lock.
func (w *Worker) registers() *registers {
	if !w.loaded {
		return w.initial
	}
	if w.own == nil {
		w.own = w.latest.clone()
	}
	return w.own
}

// acts reports whether the call may change anything outside its worker.
func (c *Call) acts() bool {
	defer c.lock()()
	return !c.Quiet && (c.Status.Live && !c.Status.Rehearsal || !c.loaded)
}

// registers holds the state that operators keep between calls.
type registers struct {
	values map[val]val // by a natural number, or by a string that starts with "s:" or "-D"
	counts map[val]int // how often each predicate of _POSSIBLE was true, by its name
	cache  map[cacheKey]val
}

func (r *registers) clone() *registers {
	return &registers{maps.Clone(r.values), maps.Clone(r.counts), maps.Clone(r.cache)}
}

type cacheKey struct {
	site any
	key  val
}

// Cached returns the value that compute gave for a place in the source and a canonical key.
// It calls compute if there is none. That value must be stable.
func (w *Worker) Cached(site any, key value.Value, compute func() value.Value) value.Value {
	unlock := w.lock()
	v, known := w.registers().cache[cacheKey{site, key}]
	if unlock(); !known {
		v = compute()
		defer w.lock()()
		w.registers().cache[cacheKey{site, key}] = v
	}
	return v
}
