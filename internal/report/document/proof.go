package document

import "mc/internal/report/judge"

// ProofSchema names the format of a Proof.
const ProofSchema = "mc.proof/1"

// The verdicts of a proof.
const (
	Holds             = "holds"
	HoldsWithinBounds = "holds-within-bounds"
	NotProved         = "not-proved"   // an obligation fails
	Inconclusive      = "inconclusive" // the check stopped first
	Vacuous           = "vacuous"      // the model has no initial state, or no step, within the bounds
)

// The outcomes of an obligation, besides Holds.
const (
	Fails     = "fails"
	Undecided = "undecided"
)

// The kinds of obligations.
const (
	Initiation  = "initiation"
	Consecution = "consecution"
	Implication = "implication"
	Definedness = "definedness"
)

// Proof is the result of a check of an inductive invariant.
type Proof struct {
	Schema    string            `json:"schema"`
	MC        string            `json:"mc"`
	Spec      string            `json:"spec"`
	Title     string            `json:"title,omitempty"`
	Module    string            `json:"module"`
	Config    string            `json:"config"`
	Constants map[string]string `json:"constants"`
	Inductive []string          `json:"inductive"` // the conjuncts that were asked for

	Verdict  string `json:"verdict"`
	ExitCode int    `json:"exit_code"`
	// MaxInt and MaxLength are set if the bounded proof depends on them.
	MaxInt    *int   `json:"max_int,omitempty"`
	MaxLength *int   `json:"max_length,omitempty"`
	Stopped   string `json:"stopped,omitempty"` // why some obligations are undecided

	// Any is the proof without bounds for arbitrary constants, and Unbounded is the one for their configured values.
	Any       *Attempt `json:"any,omitempty"`
	Unbounded *Attempt `json:"unbounded,omitempty"`
	Caveat    string   `json:"caveat,omitempty"` // what a built-in theorem is not about

	Omissions judge.Omissions `json:"omissions,omitempty"`

	Lemmas     []Lemma      `json:"lemmas"`
	Actions    []Action     `json:"actions"`
	Invariants []Invariant  `json:"invariants"`
	Failures   []Failure    `json:"failures"`
	Search     *ProofSearch `json:"search,omitempty"`

	Ignored    []string   `json:"ignored,omitempty"`     // settings that do not apply to a proof
	NotChecked []string   `json:"not_checked,omitempty"` // properties of the configuration
	Warnings   []string   `json:"warnings,omitempty"`
	Symmetric  [][]string `json:"symmetric,omitempty"` // sets of model values that were shown to be interchangeable

	Queries int     `json:"queries"` // calls of the SAT solver
	Seconds float64 `json:"seconds"`
	Cached  bool    `json:"cached,omitempty"` // the result and its time come from the cache
}

// The outcomes of a ProofSearch.
const (
	Violated        = "violated"         // a reachable state violates an invariant
	FalseLemma      = "false-lemma"      // a lemma is false in a reachable state
	EvaluationError = "evaluation-error" // a reachable state has the error of a failure
	NotReached      = "not-reached"
)

// ProofSearch is the search of the reachable states that follows a failure.
type ProofSearch struct {
	Outcome string `json:"outcome"`
	Formula string `json:"formula,omitempty"` // the false invariant or lemma
	Steps   int    `json:"steps,omitempty"`   // of its counterexample
	Trace   string `json:"trace,omitempty"`   // the file in which that was saved

	States     uint64 `json:"states"`
	Depth      int    `json:"depth"`
	Exhaustive bool   `json:"exhaustive"`
	Walks      uint64 `json:"walks,omitempty"` // the random walks that followed an incomplete search
	Error      string `json:"error,omitempty"`
}

// Attempt is an attempt to prove the obligations without bounds.
type Attempt struct {
	Proved  bool        `json:"proved"`
	Open    []ProofCell `json:"open,omitempty"`
	Stopped string      `json:"stopped,omitempty"`
	Queries int         `json:"queries"`

	// Sets and Integers name the arbitrary constants, and Assumptions has the conditions on them.
	Sets        []string `json:"sets,omitempty"`
	Integers    []string `json:"integers,omitempty"`
	Assumptions []string `json:"assumptions,omitempty"`
	// Members has the other arbitrary constants, each with the set of its values, such as SUBSET Acceptor.
	Members map[string]string `json:"members,omitempty"`
	// Fixed names the constants of the assumptions that keep their configured values.
	Fixed []string `json:"fixed,omitempty"`
}

// ProofCell names an obligation. Its fields are those of a Failure.
type ProofCell struct {
	Obligation string `json:"obligation"`
	Formula    string `json:"formula,omitempty"`
	Action     string `json:"action,omitempty"`
}

// Formula is a named formula with its place.
type Formula struct {
	Name string `json:"name"`
	File string `json:"file,omitempty"`
	Line int    `json:"line,omitempty"`
}

// Lemma is a conjunct of the inductive invariant.
type Lemma struct {
	Formula
	Initially string `json:"initially"`
}

// Action is a part of the next-state relation.
type Action struct {
	Formula
	Preserves []string `json:"preserves"`          // an outcome for each lemma
	Disabled  bool     `json:"disabled,omitempty"` // no state of the inductive invariant enables the action
}

// Invariant is an invariant of the configuration.
type Invariant struct {
	Formula
	// Implied tells whether the inductive invariant implies this one. The invariant
	// is proved only if the verdict of the Proof says so.
	Implied string `json:"implied"`
}

// Failure is an example for an obligation that fails. Except for Initiation, its state may be unreachable.
type Failure struct {
	Obligation string `json:"obligation"`
	Formula    string `json:"formula,omitempty"` // the lemma or invariant; empty if Init or the action has an error
	Action     string `json:"action,omitempty"`
	Step       string `json:"step,omitempty"`    // the action with its arguments
	StepAt     string `json:"step_at,omitempty"` // "Module.tla:42"

	// State and Next map each variable to its value in TLA+ syntax, before and after the step.
	State map[string]string `json:"state,omitempty"`
	Next  map[string]string `json:"next,omitempty"`

	Reason string `json:"reason,omitempty"` // the false conjunct
	Error  string `json:"error,omitempty"`  // the evaluation error
	File   string `json:"file,omitempty"`   // of the conjunct or the error
	Line   int    `json:"line,omitempty"`
	Trace  string `json:"trace,omitempty"` // the file in which the example was saved
}
