package registry

import (
	"context"
	"slices"

	"mc/explorer"
	"mc/internal/check/timing"
	"mc/model"
	"mc/model/schedule"
	"mc/model/transition"
	"mc/traces"
)

// Replayed is a trace that the model was seen to follow to its end.
type Replayed struct {
	Broken  bool   // the property fails at the end (a goal: it is reached)
	Witness string // as the model words it today

	// Choices are what the model can do after step i. If the model panics, Choices
	// panics with an *explorer.ModelError.
	Choices func(i int) []traces.Choice

	// Named is the state after step i with the names that its types give.
	Named func(i int) (*traces.NamedState, error)

	// Commands returns the steps in the model's script language. It is nil if that language only names actions.
	Commands func() ([]schedule.Command, error)

	// Selections returns the expectations that select each state of a TLA+ trace; see schedule.Selections.
	Selections func() ([][]schedule.Want, error)

	// Drive makes a driver of the trace for a real system; nil: the model has none.
	Drive func(about schedule.Course) (string, error)
}

// Vocabulary names the rules and properties of a model.
type Vocabulary struct {
	Rules      []Rule
	Properties []Property
	Liveness   []string // claims about progress that nothing decides yet
	Fairness   []Fairness
	Asymmetric string // why symmetry is refused; empty if it is not
	Endless    string // why no search ends; empty if one may
	Without    func(names ...string) error
}

// Fairness is a set of conditions that claims about runs can be decided under.
type Fairness struct {
	Name       string   `json:"name"`
	Doc        string   `json:"doc"`
	Conditions []string `json:"conditions,omitempty"` // with the constants given
}

// Rule is a rule without its code.
type Rule struct {
	Name        string   `json:"name"`
	Params      []string `json:"params,omitempty"`
	Doc         string   `json:"doc"`
	Ref         string   `json:"ref,omitempty"`
	Counterpart string   `json:"counterpart,omitempty"` // the same event where another variant has it
	Published   string   `json:"published,omitempty"`   // its name in the published module, where another
	Absent      bool     `json:"-"`                     // the constants rule it out
}

// Property is a property without its code.
type Property struct {
	Name      string   `json:"name"`
	Aliases   []string `json:"aliases,omitempty"`
	Family    string   `json:"family,omitempty"`
	Kind      string   `json:"kind"`
	Doc       string   `json:"doc"`
	Ref       string   `json:"ref,omitempty"`
	Impact    string   `json:"impact,omitempty"` // what it means to users that it is broken or reached
	OnRequest bool     `json:"on_request,omitempty"`
	Temporal  bool     `json:"-"`                  // it is about runs that go on for ever
	Fairness  string   `json:"fairness,omitempty"` // what such a claim supposes where a run names nothing
	Asked     string   `json:"-"`                  // the predicate, of one that a reader asked for
}

// Property finds a property by name or alias; every model can be asked for
// deadlocks.
func (v *Vocabulary) Property(name string) (Property, bool) {
	for _, p := range v.Properties {
		if p.Name == name || slices.Contains(p.Aliases, name) {
			return p, true
		}
	}
	if p, ok := new(model.Model[transition.Raw]).Property(name); ok { // Every model has the deadlock property.
		return Property{Name: p.Name, Kind: p.Kind.String(), Doc: p.Doc, OnRequest: p.OnRequest}, true
	}
	return Property{}, false
}

// FairnessNames are the names of the sets.
func (v *Vocabulary) FairnessNames() []string {
	names := make([]string, len(v.Fairness))
	for i, f := range v.Fairness {
		names[i] = f.Name
	}
	return names
}

// PropertyNames are the names of the properties.
func (v *Vocabulary) PropertyNames() []string {
	names := make([]string, len(v.Properties))
	for i := range v.Properties {
		names[i] = v.Properties[i].Name
	}
	return names
}

// RuleNames are the names of the rules.
func (v *Vocabulary) RuleNames() []string {
	names := make([]string, len(v.Rules))
	for i := range v.Rules {
		names[i] = v.Rules[i].Name
	}
	return names
}

// Job is one exploration.
type Job struct {
	Spec    traces.Spec // what the traces say of their origin
	Version string      // of mc
	Set     map[string]string
	Without []string
	Options explorer.Options

	Method Method
	Prefix []string // the actions of AfterActions and AfterLastFault, as a trace writes them

	scriptBudget context.Context // if set, its end stops a script

	// Schedule has the events of AnyTiming. A script supplies its own.
	Schedule *timing.Schedule
	newGuide func(*transition.System) timing.Guide // may be nil

	// Doubts has the audits that earlier searches of the same rules have failed.
	Doubts transition.ReductionFindings

	// NoSymmetry forbids symmetry reduction, also in the searches that use it without Options.Symmetry.
	NoSymmetry bool

	// Minimize makes each trace the easiest to follow of its length.
	Minimize bool
}

// Models are the entries by name.
type Models []*Entry

// Find returns the entry of that name.
func (m Models) Find(name string) (*Entry, bool) {
	i := slices.IndexFunc(m, func(e *Entry) bool { return e.Name() == name })
	if i < 0 {
		return nil, false
	}
	return m[i], true
}

// Names lists the entries.
func (m Models) Names() []string {
	names := make([]string, len(m))
	for i, e := range m {
		names[i] = e.Name()
	}
	return names
}
