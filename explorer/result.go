package explorer

import (
	"fmt"
	"time"
	"unsafe"

	"mc/model"
	"mc/model/transition"
)

// Result holds the verdicts, counterexamples and statistics of a search. Most callers need only
// Verdict, Properties, States and Cut. S is the model's state type.
type Result[S comparable] struct {
	// Verdict is the overall verdict, which combines the verdicts of all checked properties.
	Verdict model.Verdict
	// Exhaustive is true if the search visited every reachable state of the model. States that the
	// search treats as equal count as one; see Forgets and Options.Symmetry.
	Exhaustive bool
	// Properties has the result of each checked property.
	Properties []PropertyResult[S]

	// Complete is true if the search ended because no state was left to expand, or because the
	// model asked it to end. Unlike Exhaustive, Complete can be true even if a constraint excluded
	// states or the model made random choices.
	Complete bool
	// Restriction explains why the search may have skipped states although no limit stopped it, for
	// example because its symmetry proved unsound. It is usually empty.
	Restriction string

	// StrictOrder names the side effect of a TLA+ specification that forced the search to use one
	// worker and TLC's exact order. It is usually empty.
	StrictOrder string

	// Asymmetry explains why the SYMMETRY of a TLA+ specification proved unsound, and suggests a
	// fix if there is one. It is usually empty.
	Asymmetry string
	// Unreduced is true if the result describes a search without that unsound symmetry.
	Unreduced bool
	// ReducedStates is the number of states of the complete search with the unsound symmetry. It is
	// set only if a limit stopped the second search.
	ReducedStates uint64

	// AddedToView lists the variables that mc added to the VIEW of a TLA+ specification, in the
	// search that States describes. See [ViewLimit].
	AddedToView []string

	// FirstViolated names the violated safety property with the shortest counterexample, if any.
	FirstViolated string

	// States counts the states that the search found.
	States States
	// Forgets says which different states the search treated as equal, because the model has a
	// Forgets function or a VIEW, or because the search used an abstraction of the model. The text
	// completes the sentence "states are counted", and is empty if none of these applies.
	Forgets string
	// Actions counts the steps of each action, in the order of the model's rules.
	Actions []ActionCount
	// Budgets says how often each of the model's bounds blocked a step, in the model's order.
	Budgets []BudgetUse
	// Sums has a checksum of the states of each level, as 32 hexadecimal digits, if Options.Sums
	// was set.
	Sums []string
	// Coverage is nil unless Options.Coverage was set.
	Coverage *Coverage
	// OutDegree summarizes the number of successors per state.
	OutDegree OutDegree
	// Deadlocks is the number of expanded states that have no successor.
	Deadlocks uint64
	// Cut says which limits stopped the search, and how many states it left unexplored.
	Cut Cut
	// Values counts the distinct values of each variable. It is nil unless a limit stopped the
	// search of a TLA+ specification.
	Values *VariableCounts

	// Bottlenecks has at most two sentences that explain why a TLA+ search is large or slow. They
	// name the values that keep growing, and the expression that takes most of the work. They are
	// present only if the search stopped early or Options.Coverage was set.
	Bottlenecks []string

	// InnerActions says which of the named actions nested inside the actions of a TLA+
	// specification were taken. Only a finished search sets it.
	InnerActions transition.InnerActions

	// Store names the store that the search used.
	Store string
	// CollisionProbability estimates the probability that the search missed a state because two
	// states had the same fingerprint. It is 0 if the search compared complete states.
	CollisionProbability float64
	// Workers is the number of goroutines that were available to expand states. A small search may
	// use fewer.
	Workers int
	// Beyond is the number of states that the search found in a level that it could not complete,
	// for example because time or memory ran out. It is 0 if MaxDepth or MaxStates stopped the
	// search. No other count includes these states.
	Beyond uint64
	// PackedBytes is the size of one stored state in bytes.
	PackedBytes int
	// PackedBits is the number of bits of a stored state that carry information.
	PackedBits int
	// Encoding has sentences that describe how the search encoded the states of a TLA+
	// specification, for example whether it compiled the model.
	Encoding []string
	// StoreBytes is the memory that the store of visited states used.
	StoreBytes uint64
	// Memory is the memory limit that applied.
	Memory MemoryLimit
	// PeakMemory is the peak resident memory of the process in bytes, or 0 if it is unknown.
	PeakMemory uint64
	// Elapsed is the duration of the search.
	Elapsed time.Duration
	// Checkpoint is the directory from which the search can be resumed. It is empty unless the
	// search had a run directory, and the search or its liveness check did not finish.
	Checkpoint string
	// Files gives the disk space that the search used. It is nil if the search had no run
	// directory.
	Files *FileUse
	// Kept refers to the copy of this result in the run directory. It is nil unless Options.Keep
	// was set and the search finished.
	Kept *SavedResult
	// Graph describes the state graph of the liveness check. It is nil if the search built none.
	Graph *GraphUse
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

// FileUse gives the disk space that a search used in its run directory.
type FileUse struct {
	// Levels is the size in bytes of the files that held states when the search ended.
	Levels uint64
	// States is the number of states in those files.
	States uint64
	// Peak is the largest total size in bytes that the run's files had at any time.
	Peak uint64
}

// PropertyResult is the verdict on one property, with its counterexample if the search found one.
type PropertyResult[S comparable] struct {
	// Name is the name of the property.
	Name string
	// Kind says whether the property is an invariant, a goal, a liveness property and so on.
	Kind model.Kind
	// Verdict says whether the property holds, is violated, or remains undecided.
	Verdict model.Verdict
	// Witness explains the verdict. For a violation, it says what is wrong in the counterexample.
	// For a verdict such as inconclusive or vacuous, it may give the reason.
	Witness string
	// Path is the trace to a violation of a safety property, or to a reached goal. It is nil if the
	// search found no such trace.
	Path *model.Path[S]
	// Breaks counts all violations of the property. It is nil unless Options.Continue was set, and
	// for a liveness property.
	Breaks *ViolationCount

	// Waived is the reason why the property did not apply in some checked state, as the property's
	// Waived function gave it. The verdict says nothing about such states. Waived is empty if the
	// property applied everywhere, or if it has a trace.
	Waived string

	// SkippedFairness is true if the check did not evaluate fairness conditions in states where
	// they cannot affect the verdict. The check may then have missed an evaluation error in a
	// condition. Options.EagerFairness prevents that. SkippedFairness is false for a violated or
	// inconclusive property.
	SkippedFairness bool

	// ViewLimit is set if the VIEW of a TLA+ specification may hide a trace for the property. It is
	// nil if the search found a trace.
	ViewLimit *ViewLimit

	// StoppedBy is the limit that stopped the check of a liveness property after the states had
	// been explored, or nil. Result.Cut also lists that limit.
	StoppedBy *Reason

	// Fairness names the fairness assumption under which a liveness property was checked. It is
	// empty for a TLA+ formula, whose fairness has no name.
	Fairness string
	// Run is the counterexample to a violated liveness property, or nil.
	Run *RunResult[S]
	// Excuse is set if a liveness property holds only because bounds block some traces.
	Excuse *Excuse[S]

	// Postcondition is true for a POSTCONDITION or a predicate of _POSSIBLE in a TLA+
	// specification. Such a property describes the entire search, so its violation has no Path.
	Postcondition bool
}

func (p *PropertyResult[S]) hasTrace() bool { return p.Path != nil || p.Run != nil }

// ViolationCount says how many states or steps violate a property, or satisfy a goal. A search
// counts them only if Options.Continue is set.
type ViolationCount struct {
	// Found is the number of states or steps that violate the property or satisfy the goal.
	Found uint64
	// Of is the number of states or steps that the search checked. It counts the distinct states
	// for an invariant or a goal, the expanded states for deadlock, and the steps from the expanded
	// states for an action property.
	Of uint64
	// Steps is true if Found and Of count steps, and false if they count states.
	Steps bool
	// Astray is the number of further violations in the states and steps that a constraint
	// excludes. Found does not include them.
	Astray uint64
	// Orbits is true if the search used symmetry reduction. Each counted state then stands for all
	// the states that are symmetric to it, and each step for the steps from those states.
	Orbits bool
}

// States gives the size of the state space that a search explored. A breadth-first search counts
// only complete levels, so its counts do not depend on the number of workers. Any other search, or
// one with a Result.StrictOrder, counts every state that it has found.
type States struct {
	// Distinct is the number of different states.
	Distinct uint64
	// Generated is the number of states that the model produced, including duplicates.
	Generated uint64
	// Depth is the greatest depth that the search reached. An initial state has depth 1.
	Depth int
	// Levels has the number of distinct states at each depth, starting with the initial states. It
	// may be empty unless the search was breadth-first.
	Levels []uint64
}

// ActionCount says how often a search took one action, and how many new states the action led to.
type ActionCount struct {
	// Rule is the name of the action.
	Rule string
	// Fired is the number of steps that the action took.
	Fired uint64
	// New is the number of distinct states that the search first reached through this action.
	New uint64
	// Absent is true if the action is disabled, for example by the model's constants, so that it
	// can never be taken.
	Absent bool
}

// BudgetUse says how often one of the model's bounds, such as the maximum number of crashes,
// blocked a step. The embedded field gives the bound's constant and its limit.
type BudgetUse struct {
	model.Budget
	// Stopped is the number of expanded states in which this bound alone blocked a step.
	Stopped uint64
	// Jointly counts the cases in which this bound blocked a step together with other bounds. Each
	// case is one state and one set of bounds.
	Jointly uint64
	// With names the constants of those other bounds.
	With []string
}

// Binds reports whether the bound blocked any step, alone or with other bounds. A higher limit
// could then lead to more states. Binds is false for a limit of 0, which deliberately excludes a
// kind of event.
func (b BudgetUse) Binds() bool { return b.Limit > 0 && b.Stopped+b.Jointly > 0 }

// OutDegree summarizes the number of successors of the expanded states.
type OutDegree struct {
	// Min and Max are the smallest and the largest number of successors of a state.
	Min, Max int
	// Mean is the average number of successors.
	Mean float64
}

// Cut says what a search left unexplored, because a limit stopped it or a constraint excluded
// states. The zero value means that neither happened.
type Cut struct {
	// Constraint is the number of initial states and successors, including duplicates, that a state
	// constraint or an action constraint excluded.
	Constraint uint64
	// Frontier is the number of states that the search found and checked, but did not expand. It
	// can also be positive if the search ended because every property was decided.
	Frontier uint64
	// Reasons lists the limits that stopped the search.
	Reasons []Reason
}

// Any reports whether a limit stopped the search, or a constraint excluded a state.
func (c Cut) Any() bool { return c.Constraint > 0 || len(c.Reasons) > 0 }

// By reports whether a limit of kind k stopped the search.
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

// Reason is a limit that stopped a search, with the value of that limit.
type Reason struct {
	// Kind says which limit the search reached.
	Kind ReasonKind
	// Limit is the value of the limit in levels, states, nanoseconds or bytes, according to Kind.
	// It has no meaning for Interrupted.
	Limit uint64
}

// ReasonKind identifies a kind of limit that can stop a search. Pass it to [Cut.By] to learn why a
// search stopped early.
type ReasonKind uint8

// These constants are the reasons why a search can stop early.
const (
	// MaxDepth means that the search reached Options.MaxDepth.
	MaxDepth ReasonKind = iota + 1
	// MaxStates means that the search exceeded Options.MaxStates.
	MaxStates
	// Timeout means that the search ran for the time in Options.Timeout.
	Timeout
	// Memory means that the states filled Options.Memory, or the default memory limit.
	Memory
	// Interrupted means that the search's context ended.
	Interrupted
	// SystemMemory means that the operating system refused to provide more memory. Reason.Limit is
	// the number of bytes that the states used at that moment.
	SystemMemory
	// ValueTable means that the table in which mc stores the sets and functions of a TLA+
	// specification reached its fixed maximum size. More memory does not help.
	ValueTable
)

// String returns the limit and its value, such as "max-depth 5" or "interrupted".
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

// MarshalText returns the text of [Reason.String], so that JSON shows a Reason as a string.
func (r Reason) MarshalText() ([]byte, error) { return []byte(r.String()), nil }
