package profile

import (
	"reflect"
	"slices"
	"unsafe"

	"mc/model/internal/opaque"
	"mc/model/profile/wording"
)

// Profile has the facts that steer a search or a verdict, and the display text of the model.
// It does not change after its package is initialized.
type Profile struct {
	Model   string              // if set, data files about this model also describe its renamed copies
	Words   *wording.Vocabulary // never nil
	History History             // never nil

	Implied []Implied
	Sizes   []string // the bounds that limit the size of a model, not its faults
	Tuning  []string // the constants that change only how a search runs
	Losses  []string // the impacts that mean data loss

	// Finite has the constants that merge equivalent states of a model whose search would not end.
	Finite map[string]string

	Conjuncts Conjuncts

	// Guarantees has the English sentences that select a property, by property.
	// If several properties share a sentence, an entry for an alias says which of them it selects.
	Guarantees map[string][]string

	// Proposals are the fixes of the bugs that mc found. Words.Findings describes the bugs.
	Proposals []Proposal

	// Outcome names the parameter in which an action records what the protocol decided.
	Outcome string

	Environment *Environment // nil if only the faults of the model are events
	Recovery    *Recovery    // nil if the model has no outages
	Restriction *Restriction // nil if the model has no restricted search

	// AddedSwitches, if set, takes all constants of a stored run or certificate. It returns the switches
	// that the file predates and whose defaults would change its search, with the values that keep the search.
	AddedSwitches func(stored map[string]string) map[string]string

	// Correction, if set, describes the model correction after which a step no longer leads to the state that
	// a release recorded, or returns "". Its arguments point to states. See model.Migration for an older layout.
	Correction func(before, recorded, actual unsafe.Pointer) string

	// Unchecked, if set, describes the risks of a run's constants that none of the checked properties covers.
	Unchecked func(values map[string]string, checked []string) []Risk
}

// New returns a profile without facts.
func New(words *wording.Vocabulary) *Profile { return &Profile{Words: words, History: noHistory{}} }

// None is the profile of every model that declares none.
var None = New(wording.None)

// Equal reports whether p and q are the same profile. It lets go-cmp compare results that point to one.
func (p *Profile) Equal(q *Profile) bool { return p == q }

// IsLoss reports whether an impact means data loss.
func (p *Profile) IsLoss(impact string) bool { return slices.Contains(p.Losses, impact) }

// IsSize reports whether a bound limits the size of a model instead of a kind of fault.
func (p *Profile) IsSize(bound string) bool { return slices.Contains(p.Sizes, bound) }

// IsTuning reports whether a constant changes only how a search runs.
func (p *Profile) IsTuning(constant string) bool { return slices.Contains(p.Tuning, constant) }

// Proposal is a setting that fixes a bug which no release fixes.
type Proposal struct {
	Constant, Value string
	Spec            string // the main spec that reproduces the bug
}

// Proposal returns the proposed fix that gives a constant a value.
func (p *Profile) Proposal(constant, value string) (Proposal, bool) {
	for _, proposal := range p.Proposals {
		if proposal.Constant == constant && proposal.Value == value {
			return proposal, true
		}
	}
	return Proposal{}, false
}

// Conjuncts has, for each property that is a part of a guarantee, all parts of that guarantee.
type Conjuncts map[string][]string

// Of returns the properties that together state the guarantee of a property, the main
// one first. For most properties, that is the property alone.
func (c Conjuncts) Of(property string) []string {
	if all := c[property]; all != nil {
		return slices.Clone(all)
	}
	return []string{property}
}

// Main returns the main part of the guarantee of a property.
func (c Conjuncts) Main(property string) string { return c.Of(property)[0] }

// Restriction selects the traces of a restricted model. See package restrict.
type Restriction struct {
	// State is the type of the states that the functions receive.
	State reflect.Type
	// Urgent names the actions that occur as soon as they are enabled and allowed.
	Urgent []string
	// Allows reports whether an action may occur in a state. args is a model.Args.
	Allows func(s *opaque.State, action string, args [6]uint8) bool
	// Score is higher for a state that is closer to a violation.
	Score func(s *opaque.State) int
}

// Risk is a failure that a run's constants allow, and that none of its properties covers.
type Risk struct {
	Text     string
	Property string   // that finds the failure; may be empty
	Set      []string // the assignments that this property needs

	// Write is the last argument of the writes that have this risk, such as their acks setting.
	Write string `json:"-"`
}
