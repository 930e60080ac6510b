package explorer

import (
	"fmt"
	"time"
	"unsafe"

	"mc/model"
	"mc/model/transition"
)

// Result is what Check found. A violated property is a result, not an error.
type Result[S comparable] struct {
	Verdict    model.Verdict
	Exhaustive bool // every reachable state of the model was visited
	Properties []PropertyResult[S]

	// Complete says that the search ended because no state was left to expand, or because the
	// model ended it. Unlike Exhaustive, it is true even if a constraint excluded states
	// or the model made random choices.
	Complete bool
	// Restriction says why the search may have skipped states within its limits. It is usually empty.
	Restriction string

	// StrictOrder names the effect that made the search use one worker, in TLC's order. It is usually empty.
	StrictOrder string

	// Asymmetry says why the SYMMETRY of a TLA+ specification has failed its audit, and names any remedy. It is usually empty.
	// Unreduced says that the result is therefore that of a search without the symmetry.
	Asymmetry string
	Unreduced bool
	// ReducedStates is the number of states of a complete search with that symmetry, if a limit has stopped the search without it.
	ReducedStates uint64

	// AddedToView lists the variables by which mc has extended the VIEW of the search that States describes.
	AddedToView []string

	// FirstViolated names the violated safety property with the shortest trace, if any.
	FirstViolated string

	States    States
	Forgets   string        // what is left out where states are told apart: "up to ..."; empty if nothing is
	Actions   []ActionCount // one per rule, in the model's order
	Budgets   []BudgetUse   // one per budget, in the model's order
	Sums      []string      // of the states of each level, if Options.Sums asked for them: 32 hexadecimal digits
	Coverage  *Coverage     // nil unless Options.Coverage asked for it
	OutDegree OutDegree
	Deadlocks uint64 // expanded states without a successor
	Cut       Cut
	Values    *VariableCounts // nil unless a limit stopped the search of a TLA+ specification

	// Bottlenecks has at most two sentences on a TLA+ search that was stopped or had Options.Coverage.
	// They name the values that keep growing, and the expression that takes most of the work.
	Bottlenecks []string

	// InnerActions says which of the actions inside the steps of a TLA+ specification a finished search
	// has taken.
	InnerActions transition.InnerActions

	Store                string
	CollisionProbability float64
	Workers              int
	Beyond               uint64   // states seen in a level that time or memory did not complete; no count has them
	PackedBytes          int      // of one state in the store
	PackedBits           int      // that tell states apart
	Encoding             []string // how an interpreted model encoded its states, one sentence each
	StoreBytes           uint64
	Memory               MemoryLimit
	PeakMemory           uint64 // of the process, 0 where unknown
	Elapsed              time.Duration
	Checkpoint           string       // the directory in which the run can be resumed, if it was cut
	Files                *FileUse     // what lay on disk; nil without a directory
	Kept                 *SavedResult // the result in its directory, if it is to be kept there
	Graph                *GraphUse    // for claims about runs that go on for ever; nil if there were none
}

// typedResult converts a result to the state type S in place. The result types
// refer to states only through pointers, so their layout does not depend on S.
func typedResult[S comparable](r *Result[transition.State]) *Result[S] {
	if r == nil {
		return nil
	}
	typed := (*Result[S])(unsafe.Pointer(r))
	for i, p := range r.Properties {
		out := &typed.Properties[i]
		out.Path = transition.TypedPath[S](p.Path)
		if p.Run != nil {
			out.Run.Lasso = typedLasso[S](p.Run.Lasso)
		}
		if p.Excuse != nil {
			out.Excuse.Lasso = typedLasso[S](p.Excuse.Lasso)
		}
	}
	return typed
}

// typedLasso is the inverse of transition.LassoOf.
func typedLasso[S comparable](l *transition.Lasso) *model.Lasso[S] {
	if l == nil {
		return nil
	}
	return &model.Lasso[S]{Path: *transition.TypedPath[S](&l.Path), Loop: l.Loop}
}

// FileUse is what a run has had on disk, in bytes.
type FileUse struct {
	Levels uint64 // of the levels at the end, if they had moved there
	States uint64 // in these
	Peak   uint64 // of all files together, at most
}

// PropertyResult is the verdict on one property.
type PropertyResult[S comparable] struct {
	Name    string
	Kind    model.Kind
	Verdict model.Verdict
	Witness string          // what is wrong in the last state or step
	Path    *model.Path[S]  // to a violation or a goal; nil if there is none
	Breaks  *ViolationCount // all of them, if Options.Continue asked for that

	// Waived is a result of the property's Waived function in a checked state. If it is set, the
	// verdict says nothing about such states. It is empty if the property has a trace.
	Waived string

	// SkippedFairness is set if the check skipped fairness conditions where they cannot affect
	// the verdict, and so may have missed an evaluation error in one.
	SkippedFairness bool

	// ViewLimit is set if the VIEW may hide a trace. It is nil if the property has one.
	ViewLimit *ViewLimit

	// StoppedBy is the limit that has stopped the check of a liveness property after the search of the states.
	// It is nil if no limit has. The Cut of the result also lists it.
	StoppedBy *Reason

	// Of a claim about runs that go on for ever: the fairness that was supposed,
	// a run that breaks it, or what it holds by only because of bounds.
	Fairness string
	Run      *RunResult[S]
	Excuse   *Excuse[S]

	// Postcondition marks a POSTCONDITION or a predicate of _POSSIBLE in a TLA+ specification.
	// It describes the whole search, so its violation has no Path.
	Postcondition bool
}

func (p *PropertyResult[S]) hasTrace() bool { return p.Path != nil || p.Run != nil }

// Breaks counts what decides a property: what breaks a claim, or is a goal. Those
// in Of are the distinct states, for a claim about successors those that were
// expanded, or the steps out of these.
type ViolationCount struct {
	Found  uint64
	Of     uint64
	Steps  bool   // steps are counted; else states
	Astray uint64 // steps, beside those, to states outside the constraint that decide it too
	Orbits bool   // with symmetry: a state stands for its orbit, a step for those out of it
}

// States are the counts of a run, over complete levels. They do not depend on
// the number of workers.
type States struct {
	Distinct  uint64
	Generated uint64
	Depth     int
	Levels    []uint64
}

// ActionCount tells how often a rule fired and how many states are credited
// to it.
type ActionCount struct {
	Rule   string
	Fired  uint64
	New    uint64
	Absent bool // the run's constants rule it out; it cannot fire
}

// BudgetUse tells in how many of the expanded states a budget stopped a step.
type BudgetUse struct {
	model.Budget
	Stopped uint64   // states in which it alone stood in the way of a step
	Jointly uint64   // pairs of a state and a set of budgets, it among them, that did together
	With    []string // the other budgets of these sets
}

// Binds reports whether more of the budget could lead further: it stopped a
// step, alone or with others. One of 0 leaves something out and binds nothing.
func (b BudgetUse) Binds() bool { return b.Limit > 0 && b.Stopped+b.Jointly > 0 }

// OutDegree is over the expanded states.
type OutDegree struct {
	Min, Max int
	Mean     float64
}

// Cut is what kept a run from being whole.
type Cut struct {
	Constraint uint64   // successors outside the model's constraint
	Frontier   uint64   // states found and judged, but not expanded
	Reasons    []Reason // which limits ended the search
}

// Any tells whether anything was cut.
func (c Cut) Any() bool { return c.Constraint > 0 || len(c.Reasons) > 0 }

// By tells whether a limit of the given kind ended the search.
func (c Cut) By(k ReasonKind) bool {
	for _, r := range c.Reasons {
		if r.Kind == k {
			return true
		}
	}
	return false
}

// add appends a reason, unless c has one of the same kind.
func (c *Cut) add(why Reason) {
	if !c.By(why.Kind) {
		c.Reasons = append(c.Reasons, why)
	}
}

// Reason is a limit that ended a search: its kind and, but for an interrupt,
// its value.
type Reason struct {
	Kind  ReasonKind
	Limit uint64 // levels, states, bytes, or nanoseconds
}

// ReasonKind says which limit it was.
type ReasonKind uint8

// The kinds of limits. MaxDepth, MaxStates, Timeout and Memory are those of
// Options; Interrupted says that the context ended, and SystemMemory that the
// system gave no more, when the states took as much as the limit says.
const (
	MaxDepth ReasonKind = iota + 1
	MaxStates
	Timeout
	Memory
	Interrupted
	SystemMemory
	ValueTable // the table of a TLA+ module's values has reached its fixed size
)

// String is the reason in words: "max-depth 5", "interrupted".
func (r Reason) String() string {
	switch r.Kind {
	case MaxDepth:
		return fmt.Sprintf("max-depth %d", r.Limit)
	case MaxStates:
		return fmt.Sprintf("max-states %d", r.Limit)
	case Timeout:
		return fmt.Sprintf("timeout %v", time.Duration(r.Limit))
	case Memory:
		return fmt.Sprintf("memory %d bytes", r.Limit)
	case Interrupted:
		return "interrupted"
	case ValueTable:
		return fmt.Sprintf("value table %d bytes", r.Limit)
	case SystemMemory:
		return fmt.Sprintf("system memory at %d bytes", r.Limit)
	}
	return "a failure"
}

// MarshalText is String: results in JSON have their reasons in words.
func (r Reason) MarshalText() ([]byte, error) { return []byte(r.String()), nil }
