package assess

import (
	"mc/internal/forensics/procedure"
	"mc/traces"
)

// Schema names the JSON form of an answer.
const Schema = "mc.assess/2"

// Answer is what can happen to a cluster.
type Answer struct {
	Schema  string    `json:"schema"`
	Setup   *Setup    `json:"cluster"`
	Survive Budgets   `json:"survive"`               // events by budget
	Found   []Finding `json:"found"`                 // ranked, within what is to be survived
	Beyond  []Finding `json:"beyond"`                // that take more
	Absent  []Finding `json:"absent"`                // looked for, and not found
	Skipped []Note    `json:"skipped"`               // harms that this configuration cannot have, and why
	Upgrade *Upgrade  `json:"other_value,omitempty"` // what differs with the other value of a setting that nobody gave
	OnFile  []string  `json:"on_file"`               // losses on record for this variant that no harm is about: specs
	Seconds float64   `json:"seconds"`
	Expired bool      `json:"expired"` // a limit stopped the planned search, so the answer is incomplete

	Verdict   Verdict          `json:"verdict"`
	Sweeps    []Sweep          `json:"searches"`        // one for each workload that was searched
	Scenarios int              `json:"scenarios"`       // known scenarios that were played
	Unchecked []Finding        `json:"not_checked"`     // risks whose search a limit stopped
	Limit     string           `json:"limit,omitempty"` // the first limit that stopped the planned search
	Notes     []string         `json:"notes,omitempty"`
	Steps     []procedure.Step `json:"steps,omitempty"`            // how to make the recommended changes, in order
	Unknown   []string         `json:"unknown_settings,omitempty"` // that the input lacks, and that could make the verdict worse

	severity     severity // that holds for every value of an omitted setting
	failOn       FailOn
	isSummarized bool // a summary has printed the steps
}

// Verdict says whether a cluster can lose data.
type Verdict string

const (
	WritesFail    Verdict = "writes-fail"    // the settings let no write to some topic succeed
	AvoidableLoss Verdict = "avoidable-loss" // a recommended setting avoids at least one of the losses
	Loss          Verdict = "loss"           // none of the losses is avoidable
	NoLoss        Verdict = "no-loss"        // a search of all the faults together found no loss
	NoLossFound   Verdict = "no-loss-found"  // the planned search covered only some combinations of the faults
	Incomplete    Verdict = "incomplete"     // no loss was found, but a limit stopped the search or a deciding setting is unknown
)

// Sweep is a search of all combinations of faults, in order of size.
type Sweep struct {
	Workload  string            `json:"workload"`
	Property  string            `json:"property"`
	Set       map[string]string `json:"constants"`
	Searched  int               `json:"faults_searched"`  // every combination of this size was searched; -1 if none was
	Tolerated int               `json:"faults_tolerated"` // no combination of this size loses data; -1 if unknown
	States    uint64            `json:"states"`
}

// modelOnly is the evidence of a bug that was not reproduced outside the model.
const modelOnly = "model"

// evidenceTexts describes each kind of evidence.
var evidenceTexts = map[string]string{
	"cluster": "seen on a real cluster",
	"classes": "seen on Kafka's Java classes",
	modelOnly: "seen only in the model",
}

// Finding is a harm after it was looked for.
type Finding struct {
	Harm     string   `json:"harm"`
	Title    string   `json:"title"`
	Impact   string   `json:"impact"`
	Likely   Likely   `json:"likely"`
	Refs     []string `json:"refs,omitempty"`
	Spec     string   `json:"spec,omitempty"`
	Story    string   `json:"story"`
	Shows    []string `json:"shows"`
	Takes    Budgets  `json:"takes,omitempty"` // of the probe that found it
	Events   string   `json:"events,omitempty"`
	Length   int      `json:"trace_length,omitempty"` // states, both ends included
	Runs     []Ran    `json:"runs"`
	Closed   *Closing `json:"closed,omitempty"`
	Remedies []Tested `json:"remedies,omitempty"`
	Command  string   `json:"command,omitempty"`
	ByDesign bool     `json:"by_design,omitempty"` // nothing is lost, and no race is needed

	Loss      bool   `json:"data_loss"`
	Avoidable bool   `json:"avoidable"` // a setting that is not optional removes the counterexample
	Bug       bool   `json:"upstream_bug"`
	Origin    string `json:"origin,omitempty"` // who found a bug that has no ticket

	Evidence     string `json:"evidence,omitempty"`      // where the loss was reproduced: cluster, classes or model
	EvidenceNote string `json:"evidence_note,omitempty"` // the releases and the limits of that test

	harm    *Harm
	steps   []string        // of the counterexample
	example *counterexample // nil if a probe found the risk
	trace   *traces.File
	rank    int // of the impact

	avoidedBy      map[string]string // the constants of the first remedy that makes the risk avoidable
	mayBeAvoidable bool              // a limit stopped the test of a recommended setting; a brief answer keeps this fact
}

// Ran is a search.
type Ran struct {
	Within Budgets `json:"within"`
	Events string  `json:"events"`
	States uint64  `json:"states"`
	Depth  int     `json:"depth"`
	Whole  bool    `json:"whole"` // all that can happen within was seen
	Why    string  `json:"not_run,omitempty"`
}

// Closing says which later variant does not have a harm.
type Closing struct {
	Variant string `json:"variant,omitempty"` // empty: none of those that were tried
	Says    string `json:"says,omitempty"`
	Runs    []Ran  `json:"runs,omitempty"` // that do not find it there
	Tried   int    `json:"tried"`          // later variants
	Cut     bool   `json:"cut"`            // a limit ended it before anything can be said
	Ported  string `json:"ported,omitempty"`

	Releases []string `json:"releases,omitempty"` // the first fixed release on each later branch
}

// Tested is a remedy after it was put to the test.
type Tested struct {
	Name  string `json:"name"`
	Says  string `json:"says"`
	Helps bool   `json:"helps"`
	Open  bool   `json:"open"` // a limit ended it before anything can be said
	Runs  []Ran  `json:"runs,omitempty"`

	Optional bool `json:"optional,omitempty"` // goes beyond the recommended configuration
	Proposed bool `json:"proposed,omitempty"` // an unreleased code change, as opposed to a setting
	Partial  bool `json:"partial,omitempty"`  // the same faults still lose data in another way
}

// isRecommended reports whether the remedy belongs to the recommended configuration.
func (r *Tested) isRecommended() bool { return !r.Proposed && !r.Optional }

// Trace is the shortest way to the harm; nil if it was not found.
func (f *Finding) Trace() *traces.File { return f.trace }
