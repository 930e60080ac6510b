// Package wording maps the stable names in JSON and stored files to displayed text.
//
// A model's Vocabulary travels with the model, and with its traces and outcomes.
// Every lookup falls back to the stable name or "". See [Stored] for files, which have only a name.
package wording

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Vocabulary is the display text of a model. Maps are keyed by stable names.
type Vocabulary struct {
	Events      map[string]Noun // what each bound counts
	Impacts     map[string]string
	Families    map[string]string // headings of property families
	Fields      map[string]string // abbreviated fields of a view
	Kinds       map[string]string // values of model.Family.One
	Assumptions map[string]string // a clause for each fairness assumption

	// These phrases are keyed by "name=value": what the system does with a setting, the faulty
	// behavior that it removes, the behavior that it requires, and the feature that it enables.
	Behaviors, Causes, Fixes, Features map[string]string

	Stalls map[string]Stall // by liveness property
	Rows   map[string]Row   // by property; a stored matrix has no model, so it cannot use the profile

	Findings []Finding
	Diagram  Diagram
	Outage   string // a clause that describes a state in which the system is not available

	// Setup, if set, summarizes a run's version and main constants in one line.
	Setup func(values map[string]string) string

	// ShortEvents replaces some nouns of Events in the header of a result.
	ShortEvents map[string]Noun
	// Workload names the bounds that count no fault.
	Workload []string
}

// Row is the one row in which the text of a matrix shows several properties.
type Row struct {
	Title      string
	Properties []string // the main one comes first
}

// Stall describes a liveness property in complete sentences.
type Stall struct {
	Fact      string // what is true of a counterexample
	Exemption string // the runs that satisfy the property without making progress; may be empty

	// Goal is a predicate that tells progress from an exemption, if the property holds. In a property
	// that is declared for each participant, $participant stands for the one that makes no progress.
	Goal string

	Awaits Progress // selects the causes that concern the property
}

// Progress is a kind of progress of a replicated log.
type Progress string

// The kinds of progress.
const (
	Election    Progress = "election"    // the partition gets a working leader
	Metadata    Progress = "metadata"    // a broker applies the controller's last change
	ISRChange   Progress = "ISR change"  // a leader's pending change ends
	Expansion   Progress = "expansion"   // a replica joins the ISR
	Replication Progress = "replication" // a replica gets the leader's records
	Commit      Progress = "commit"      // a high watermark advances
	Service     Progress = "service"     // a broker returns, or completes its shutdown
	Stability   Progress = "stability"   // a cycle of decisions ends
)

// None is the vocabulary of every model that declares none.
var None = new(Vocabulary)

// Impact returns the display text of an impact.
func (v *Vocabulary) Impact(name string) string { return cmp.Or(v.Impacts[name], name) }

// Family returns the heading of a property family.
func (v *Vocabulary) Family(name string) string { return cmp.Or(v.Families[name], name) }

// Field returns the display text of a field of a view.
func (v *Vocabulary) Field(name string) string { return cmp.Or(v.Fields[name], name) }

// Kind returns the display text for a kind of variant.
func (v *Vocabulary) Kind(kind string) string { return cmp.Or(v.Kinds[kind], kind) }

// Setting returns "name=value".
func (v *Vocabulary) Setting(name, value string) string { return name + "=" + value }

var lookupCode = regexp.MustCompile(`^[RVAKBCD]\d+[a-z]?$`)

// Refs returns references without lookup codes such as R07.
func Refs(refs []string) []string {
	return slices.DeleteFunc(slices.Clone(refs), lookupCode.MatchString)
}

// Ref is Refs for a comma-separated list.
func Ref(refs string) string { return strings.Join(Refs(strings.Split(refs, ", ")), ", ") }
