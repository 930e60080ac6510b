package explorer

import (
	"errors"
	"io/fs"
	"runtime"
	"time"

	"mc/explorer/internal/build"
	"mc/explorer/internal/runs"
	"mc/internal/base/ahead"
	"mc/model/transition"
)

// Options say what to check and within which limits. The zero value checks
// the model's default properties on every processor, without limits.
type Options struct {
	// Workers is the number of goroutines that expand states; 0 means one per
	// processor.
	Workers int
	// Check names the properties to decide, model.DeadlockName among them; nil
	// means all that are not OnRequest, an empty slice none.
	Check []string
	// Fairness names the set of the model's that claims about runs are decided
	// under, model.NoFairness among them; empty means each claim's own.
	Fairness string
	// KeepGoing explores the whole space even when every property is decided,
	// for its counts. The traces are the same.
	KeepGoing bool
	// StopAtFirst ends the search when a safety property is violated. The properties
	// that remain open are inconclusive. KeepGoing and Continue override it.
	StopAtFirst bool
	// SupersededBy maps an invariant to another one whose counterexample is preferred. Once that one
	// is violated, the search does not wait for the first, and the result omits it.
	// An invariant that is itself a key supersedes no other. A run that is resumed with
	// a different map checks its saved states again.
	SupersededBy map[string]string
	// Continue keeps going, and counts for each property all states or steps that
	// decide it: PropertyResult.Breaks. The traces are the same.
	Continue bool
	// Coverage counts what rules and premises came to: Result.Coverage.
	Coverage bool
	// Sums adds up the states of every level, in a second pass: Result.Sums.
	Sums bool
	// SumLayout is the state layout that a certificate records for its sums. Empty
	// selects the model's own layout, which sharded runs always use.
	SumLayout string
	// EagerFairness evaluates every fairness condition in every state; see [PropertyResult.SkippedFairness].
	EagerFairness bool
	// Symmetry explores one state of each orbit of the model's Canonical. The search audits the
	// SYMMETRY of a TLA+ specification, and repeats without it if it is unsound; see [Result.Asymmetry].
	Symmetry bool
	// OnUnreduced, if set, receives Result.Asymmetry when the search without the symmetry starts.
	OnUnreduced func(asymmetry string)

	MaxDepth  int           // levels to expand; 0 means no limit
	MaxStates uint64        // distinct states; 0 means no limit
	Timeout   time.Duration // 0 means no limit
	// Memory is bytes for all that is kept of states. 0 means as many as
	// DefaultMemory tells, NoLimit as many as the system gives.
	Memory uint64

	// Search is the order, one of Searches; BreadthFirst is the default.
	Search string

	// Store says how seen states are kept, one of Stores; StoreExact is the
	// default.
	Store string

	// Dir is a directory for the run's files. With a search and a store that
	// resume, the run is saved there now and then; if they spill, states that
	// Memory has no room for go there instead of ending the run. A store of
	// fingerprints puts the states of each level there, and without a
	// directory where the system keeps temporary files.
	Dir        string
	Resume     bool          // go on with the run that Dir holds
	Checkpoint time.Duration // time between checkpoints; 0 means a minute

	// Result is a file with the result of a search that has ended elsewhere, in tasks
	// (Shards): it is taken from there, and nothing is searched.
	Result string

	// Identity and Constants describe what is checked. A saved run is refused if
	// its Identity differs, or the value of a constant that both runs have.
	Identity  string
	Constants map[string]string
	// Revision is any other input that may affect the model's behaviour. A run
	// saved with another Revision, or by another executable, is recomputed, and
	// refused only if its levels differ.
	Revision string

	// SameQuestion says that the caller has verified what the run in Dir checks. If that run has
	// another search, Resume moves it to a subdirectory and starts again instead of refusing it.
	SameQuestion bool

	// Warn, if set, receives notices about the run directory.
	Warn func(message string)

	// Keep leaves the result of a search that is over in Dir, where Resume finds
	// it without searching again, until the result's Kept is released.
	Keep bool
	Note string // is kept with the run, for whoever looks at the directory

	// Progress, if set, is called about once a second, from one goroutine at
	// a time.
	Progress func(Progress)

	disk                     runs.Disk   // for tests; nil is the machine's
	leastBuffer              uint64      // for tests; see store.RankedOptions
	firstCheck, maxUnreduced uint64      // for tests; 0 selects the constant of the same name
	firstNarrowDepth         int         // likewise
	eagerStates              uint64      // 0 selects the constant of the same name
	portionSize              uint64      // for tests; 0 derives it from the cost of a state
	root                     fs.FS       // for tests: the files of the system; nil is the machine's
	limit                    MemoryLimit // that Memory is
	build                    *build.Info // nil is the running program
	migration                *migration  // set while a saved run is recomputed
	withoutTraces            bool        // a violation may be spurious, so the search reports only the violated properties and the number of states
	rehearsal                bool        // the search repeats another one, so a model's effects must stay within its worker

	share ahead.Share // lowers Memory and Workers while other tasks run

	audit       *transition.SymmetryAudit // shared with the searches that continue or repeat this one
	firstSearch *firstSearch              // set for a search that replaces another in its directory

	_ struct{}
}

// Progress is what is shown of a running search.
type Progress struct {
	States    uint64 // distinct so far
	Generated uint64
	Depth     int           // the level being expanded
	Frontier  uint64        // its size
	Rate      float64       // distinct states a second, since the last call
	Memory    uint64        // bytes in use for states and table
	Disk      uint64        // bytes in the files of the run directory
	Growth    float64       // Frontier divided by the size of the previous level; 0 if there is none
	Elapsed   time.Duration // since the start
	Doing     string        // what the search waits for, in a word or two; empty while it expands states
	Violated  string        // the first safety property for which the search has a counterexample, or empty
	Slow      bool          // one formula of a TLA+ specification makes the search slow; see Result.Bottlenecks
}

// Shortest tells whether traces will be as short as any.
func (o Options) Shortest() bool {
	order := searchNamed(o.Search)
	return order != nil && order.Shortest
}

func (o Options) diskOrOS() runs.Disk {
	if o.disk == nil {
		return runs.OS{}
	}
	return o.disk
}

func (o Options) warn(message string) {
	if o.Warn != nil {
		o.Warn(message)
	}
}

// normalise fills in defaults and refuses what cannot be done.
func (o Options) normalise() (Options, error) {
	var problems []error
	for _, p := range o.Validate() {
		problems = append(problems, p)
	}
	if err := errors.Join(problems...); err != nil {
		return o, err
	}
	order := searchNamed(o.Search)
	o.Store, o.Search = storeNamed(o.Store).Name, order.Name
	if o.Workers == 0 {
		o.Workers = 1
		if order.Workers {
			o.Workers = runtime.GOMAXPROCS(0)
		}
	}
	o.KeepGoing = o.KeepGoing || o.Continue
	o.StopAtFirst = o.StopAtFirst && !o.KeepGoing
	o.limit = MemoryLimit{Bytes: o.Memory}
	switch o.Memory {
	case 0:
		o.limit = defaultMemory(o.root)
	case NoLimit:
		o.limit = MemoryLimit{}
	}
	o.Memory = o.share.Memory(o.limit.Bytes)
	return o, nil
}
