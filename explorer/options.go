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

// Options selects the properties that a search checks, and sets the search's limits and algorithm.
// The zero value checks the model's default properties breadth-first on every processor, with no
// limit except the memory limit of [DefaultMemory].
type Options struct {
	// Workers is the number of goroutines that expand states, at most 1024. Zero means one for each
	// processor, or just one if the search order is not parallel.
	Workers int
	// Check names the properties to check. Include model.DeadlockName to check for deadlock. Nil
	// selects every property of the model that is not marked OnRequest. An empty slice that is not
	// nil selects no property.
	Check []string
	// Fairness names the model's fairness assumption under which to check all liveness properties.
	// Use model.NoFairness to assume nothing. If Fairness is empty, each property uses its own
	// assumption. A TLA+ formula always uses the fairness of its specification.
	Fairness string
	// KeepGoing makes the search visit all states even after every property is decided, so that the
	// counts cover the entire state space. The counterexamples do not change.
	KeepGoing bool
	// StopAtFirst ends the search as soon as one safety property is violated. The properties that
	// are still undecided become inconclusive. KeepGoing and Continue override StopAtFirst.
	StopAtFirst bool
	// SupersededBy maps the name of an invariant to the name of another invariant whose
	// counterexample you prefer. Once the preferred invariant is violated, the search does not wait
	// for a verdict on the other one, and omits it from the result. An invariant that is itself a
	// key of the map supersedes no other. If you resume a run with a different map, the search
	// checks its saved states again.
	SupersededBy map[string]string
	// Continue implies KeepGoing, and also counts all the states or steps that violate each safety
	// property or satisfy each goal. The counts appear in PropertyResult.Breaks. The
	// counterexamples do not change.
	Continue bool
	// Coverage makes the search count how often each action was enabled, and how often the premise
	// of each property was true. The counts appear in Result.Coverage.
	Coverage bool
	// Sums makes the search compute a checksum of the states of each level, in a second pass. The
	// checksums appear in Result.Sums. Certificates use them to show that two searches found the
	// same states.
	Sums bool
	// SumLayout is the description of a state's fields that a certificate has recorded with its
	// checksums. Set it to get checksums that are comparable with that certificate's. If SumLayout
	// is empty, the search uses the model's own layout. A sharded run always uses that layout.
	SumLayout string
	// EagerFairness makes a liveness check evaluate every fairness condition in every state, even
	// where the condition cannot affect the verdict. See [PropertyResult.SkippedFairness].
	EagerFairness bool
	// Symmetry turns on symmetry reduction. The search then treats two states as equal if the
	// model's Canonical function maps them to the same state. If the SYMMETRY of a TLA+
	// specification may be unsound, the search also tests it. If that test fails, a second search
	// without symmetry may follow. See [Result.Asymmetry].
	Symmetry bool
	// OnUnreduced, if set, is called when that second search without symmetry starts. Its argument
	// is the text of Result.Asymmetry.
	OnUnreduced func(asymmetry string)

	// MaxDepth limits the depth of the search. The search checks the states at that depth, but does
	// not expand them. An initial state has depth 1. Zero means no limit.
	MaxDepth int
	// MaxStates stops the search once it has found more than this number of distinct states. The
	// search may first complete its current level. Zero means no limit.
	MaxStates uint64
	// Timeout stops the search after this much time. Zero means no limit.
	Timeout time.Duration
	// Memory limits the bytes that the search uses to store states. Zero selects the limit of
	// [DefaultMemory], and [NoLimit] removes the limit.
	Memory uint64

	// Search names the order in which the search visits states. [Searches] lists the choices. The
	// default is [BreadthFirst].
	Search string

	// Store names the way in which the search stores visited states. [Stores] lists the choices.
	// The default is [StoreExact].
	Store string

	// Dir is the run directory, in which the search keeps its files. With the default search order
	// and store, the search saves checkpoints there. It also moves states there when it reaches the
	// memory limit, instead of stopping. A fingerprint store writes the states of each level to
	// Dir, or to the system's temporary directory if Dir is empty.
	Dir string
	// Resume continues the run that is saved in Dir, instead of starting a new one.
	Resume bool
	// Checkpoint is the time between two checkpoints in Dir. Zero means one minute, or ten times
	// the duration of the last save if that is longer.
	Checkpoint time.Duration

	// Result is the path of the result file of a finished sharded run, as [ShardStatus] gives it.
	// If Result is set, Check reads the result from that file instead of repeating the search.
	Result string

	// Identity is any text that identifies the check. The search refuses to resume a run that was
	// saved with another Identity, unless SameQuestion is set.
	Identity string
	// Constants records the values of the model's constants with a saved run. The search refuses to
	// resume the run if a constant that both runs record has another value, unless SameQuestion is
	// set.
	Constants map[string]string
	// Revision identifies any other input that may affect the model's behavior. If a run was saved
	// with another Revision or by another executable, the search first recomputes the saved levels.
	// If those levels differ, the search moves the saved run to a subdirectory, warns, and starts
	// from the beginning.
	Revision string

	// SameQuestion declares that the caller has verified that the run in Dir belongs to the same
	// check. Resume then accepts a run whose model, Identity, Constants or properties differ, and
	// recomputes its levels as for another Revision.
	SameQuestion bool

	// Warn, if set, receives warnings about the run directory, such as the lack of file locks.
	Warn func(message string)

	// Keep leaves the result of a finished search in Dir, where Resume finds it without a second
	// search. The files remain until you call Release on Result.Kept. Without Keep, a finished
	// search deletes its files.
	Keep bool
	// Note is any text that you want to save with the run. [ReadRun] returns it.
	Note string

	// Progress, if set, receives the counts of the running search about once a second. Calls never
	// overlap.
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

// Progress is a snapshot of a running search, which the callback Options.Progress receives.
type Progress struct {
	// States is the number of distinct states that the search has found so far.
	States uint64
	// Generated is the number of states that the search has generated so far, including duplicates.
	Generated uint64
	// Depth is the depth of the states that the search is expanding.
	Depth int
	// Frontier is the number of states in the current level. In an order without levels, it is the
	// number of states that wait to be expanded.
	Frontier uint64
	// Rate is the number of distinct states found per second since the previous snapshot.
	Rate float64
	// Memory is the number of bytes that the states and their hash table use.
	Memory uint64
	// Disk is the number of bytes in the files of the run directory.
	Disk uint64
	// Growth is Frontier divided by the size of the previous level, or 0 if there is no such level.
	Growth float64
	// Elapsed is the time since the search started.
	Elapsed time.Duration
	// Doing names the search's current activity, such as "building the trace". It is empty while
	// the search expands states.
	Doing string
	// Violated names the first safety property for which the search has a counterexample, if any.
	Violated string
	// Slow is true if one formula of a TLA+ specification makes the search slow. See
	// [Result.Bottlenecks].
	Slow bool
}

// Shortest reports whether a search with these options finds counterexamples of minimal length, as
// breadth-first search does.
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
