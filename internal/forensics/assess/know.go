package assess

import (
	"fmt"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/model"
	"mc/model/profile"
	"mc/model/profile/wording"
)

// Know is what a suite knows of the questions of a system's operators.
type Know struct {
	Entry  *registry.Entry
	Models registry.Models
	suite  *suite.Suite

	Configuration
	Harms []Harm

	recommended []Remedy // the settings without which a loss counts as avoidable
	unmodeled   []Idle   // names of the faults that the model lacks, with the advice
}

// Configuration is what settings and events stand for in a model.
type Configuration struct {
	Model    string            `yaml:"model"`
	Base     map[string]string `yaml:"base"` // constants of every run
	Settings []Setting         `yaml:"settings"`
	Idle     []Idle            `yaml:"idle"`
	Events   []Event           `yaml:"events"`
	Lost     string            `yaml:"lost"` // the last impact in which something is gone
	News     []News            `yaml:"news"`

	Guarantees []Guarantee       `yaml:"guarantees"` // the first one that applies decides the verdict
	Derived    []Derived         `yaml:"derived"`
	Internal   []string          `yaml:"internal"`   // bounds that are not faults; searches use their maximum
	Workloads  []Workload        `yaml:"workloads"`  // smallest first
	Omitted    string            `yaml:"omitted"`    // what no search covers
	Macros     map[string]string `yaml:"macros"`     // named steps for scenarios; $ is the argument
	Conditions map[string]string `yaml:"conditions"` // display text for the conditions of risks
}

// configurationKeys holds all keys of the configuration file.
type configurationKeys struct {
	Configuration `yaml:",inline"`

	Recommended []Remedy `yaml:"recommended"`
	Unmodeled   []Idle   `yaml:"unmodeled"`
}

// Guarantee is a property that detects the loss of acknowledged data.
type Guarantee struct {
	Property string            `yaml:"property"`
	Set      map[string]string `yaml:"set"` // the constants under which the property applies
}

// Derived adds constants or a note to every assessment that meets its conditions.
type Derived struct {
	Needs []string          `yaml:"needs"`
	Set   map[string]string `yaml:"set"`
	Note  string            `yaml:"note"`

	// Harmful turns the note into a warning if the search finds no avoidable loss.
	Harmful bool `yaml:"harmful"`
}

// Workload is the client activity during a search.
type Workload struct {
	Name string            `yaml:"name"`
	Set  map[string]string `yaml:"set"`
}

// Setting is a configuration that the model has.
type Setting struct {
	Names    []string                     `yaml:"names"`    // the first is the name; the others mean the same
	Usual    string                       `yaml:"usual"`    // its value if nobody gives one; empty: nothing is set
	Sets     string                       `yaml:"sets"`     // the constant that takes its number
	Values   map[string]map[string]string `yaml:"values"`   // what each value stands for
	Refused  map[string]string            `yaml:"refused"`  // values that cannot be asked about, and why
	Others   string                       `yaml:"others"`   // what any other value means; empty: it is refused
	Variants []string                     `yaml:"variants"` // that have it; none: all
	Either   []string                     `yaml:"either"`   // the values that are answered for if nobody gives one
	Ask      string                       `yaml:"ask"`      // why

	// At are values that stand for something else in a variant.
	At map[string]map[string]map[string]string `yaml:"at"`
}

// Idle are configurations that change nothing in the model.
type Idle struct {
	Names []string `yaml:"names"`
	Why   string   `yaml:"why"`
}

// Event is something that a cluster goes through, by the budget that bounds it.
type Event struct {
	Name   string   `yaml:"name"`
	Plural string   `yaml:"plural"`
	Also   []string `yaml:"also"`
	All    string   `yaml:"all"`   // what as many as usual are together: a rolling restart
	Means  string   `yaml:"means"` // completes "A <name> ..." for a name that is not evident
	Budget string   `yaml:"budget"`
	Usual  int      `yaml:"usual"` // how many a cluster is asked to survive if nobody says
	Weight int      `yaml:"weight"`

	// Routine events are tried once in known scenarios, even if the fault limits exclude them.
	Routine bool `yaml:"routine"`
}

// News is what an upgrade brings where it turns a key, beside harms.
type News struct {
	Key   string   `yaml:"key"`
	Value string   `yaml:"value"`
	Says  []string `yaml:"says"`
}

// Harm is something that may go wrong.
type Harm struct {
	Name     string `yaml:"name"`
	Title    string `yaml:"title"`
	Property string `yaml:"property"` // that is broken, or reached
	Goal     string `yaml:"goal"`     // the question that is asked in its place
	Impact   string `yaml:"impact"`   // of the goal; a property has its own

	Needs     []string          `yaml:"needs"`     // conditions on the constants, as model.Unmet takes them
	Otherwise map[string]string `yaml:"otherwise"` // constants that meet them, where two variants are compared
	Set       map[string]string `yaml:"set"`       // constants of its runs
	Behind    []string          `yaml:"behind"`    // harms beside which it has no news
	Likely    Likely            `yaml:"likely"`
	Probes    []Budgets         `yaml:"probes"` // the fewest events first
	Covers    []Budgets         `yaml:"covers"` // to look within where no probe shows it
	Apart     map[string]string `yaml:"apart"`  // puts it right, and nothing else
	By        []string          `yaml:"by"`     // harms that may lead to it, and are not put right in its runs

	Scenarios []string          `yaml:"scenarios"` // steps that lead to the risk, or close to it
	Fix       map[string]string `yaml:"fix"`       // identifies the cause like Apart, but is not applied to other searches
	Switch    string            `yaml:"switch"`    // the constant that a fixed release changes; default: the only key of Apart
	Bug       bool              `yaml:"bug"`       // a defect, as opposed to a limit of the design
	Origin    string            `yaml:"origin"`    // who found a bug that has no ticket

	Evidence     string `yaml:"evidence"`      // cluster, classes or model; the default for a bug is model
	EvidenceNote string `yaml:"evidence_note"` // the releases and the limits of the test

	Refs     []string `yaml:"refs"`
	Ported   string   `yaml:"ported"` // patch releases that have the remedy as well
	Spec     string   `yaml:"spec"`   // tells it step by step
	Story    string   `yaml:"story"`
	Shows    []string `yaml:"shows"` // in a cluster
	Remedies []Remedy `yaml:"remedies"`
}

// Budgets are limits by constant.
type Budgets map[string]int

// Likely is how much a harm leaves to chance.
type Likely string

const (
	Always Likely = "always" // no race is needed
	Often  Likely = "often"  // the events may do it in the usual order
	Window Likely = "window" // a moment has to be met
	Rare   Likely = "rare"   // several have
)

// Remedy is what helps today, or is said to.
type Remedy struct {
	Name   string            `yaml:"name"`
	Says   string            `yaml:"says"`
	Set    map[string]string `yaml:"set"`
	Within []string          `yaml:"within"` // variants in which it can be had; none: all

	Needs    []string `yaml:"needs"`    // conditions under which the remedy is available
	Optional bool     `yaml:"optional"` // goes beyond the recommended configuration; the loss does not count as avoidable
	Proposed bool     `yaml:"proposed"` // an unreleased code change, as opposed to a setting
}

// Of the files, beside the specs of a suite.
const (
	configurationFile = names.SettingsFile
	harmsFile         = "assess/harms.yml"
)

// Read reads what a suite knows, and holds every name in it against the model.
func Read(s *suite.Suite) (*Know, error) {
	var keys configurationKeys
	if err := readFile(s, configurationFile, &keys); err != nil {
		return nil, err
	}
	k := &Know{Models: s.Models, suite: s, Configuration: keys.Configuration, recommended: keys.Recommended, unmodeled: keys.Unmodeled}
	if err := readFile(s, harmsFile, &k.Harms); err != nil {
		return nil, err
	}
	entry, known := s.Models.Find(k.Model)
	if !known {
		return nil, fmt.Errorf("%s: there is no model %q", configurationFile, k.Model)
	}
	k.Entry = entry.WithFiles(s.Specs.Files)
	constants, err := entry.Constants(nil)
	if err != nil {
		return nil, err
	}
	for i := range k.Harms {
		h := &k.Harms[i]
		h.citeFix(entry.Profile(nil), constants)
		if h.Likely == "" {
			h.Likely = Often
		}
		if h.Bug && h.Evidence == "" {
			h.Evidence = modelOnly
		}
		if h.Shows == nil {
			h.Shows = []string{}
		}
	}
	return k, k.sound()
}

// citeFix takes a bug's tickets and origin from the constant that fixes it, unless the risk has its own.
func (h *Harm) citeFix(facts *profile.Profile, constants []model.Constant) {
	for _, c := range constants {
		fix := collect.Merged(h.Apart, h.Fix)
		value, fixes := fix[c.Name]
		if !fixes || !h.Bug || len(fix) > 1 {
			continue
		}
		if h.Refs == nil && c.Ref != "" {
			h.Refs = strings.Split(c.Ref, ", ")
		}
		if _, found := facts.Proposal(c.Name, value); found && h.Origin == "" {
			h.Origin = wording.FoundByMC
		}
	}
}

func readFile(s *suite.Suite, file string, into any) error {
	text, err := s.Specs.Data(file)
	if err != nil {
		return fmt.Errorf("assess: this program brings no %s: %w", file, err)
	}
	if err := specfile.Beside(text, into); err != nil {
		return fmt.Errorf("assess: %s: %w", file, err)
	}
	return nil
}

// event finds the event that a budget bounds.
func (k *Know) event(budget string) (*Event, bool) {
	for i := range k.Events {
		if k.Events[i].Budget == budget {
			return &k.Events[i], true
		}
	}
	return nil, false
}

// Newest is the newest variant.
func (k *Know) Newest() string {
	names := k.Entry.Variants().Names()
	if len(names) == 0 {
		return ""
	}
	return names[len(names)-1]
}

// Releases are those that can be asked about, the newest last: the members of the last
// family, which vary what comes before.
func (k *Know) Releases() (names []string) {
	v := k.Entry.Variants()
	if v == nil || len(v.Families) == 0 {
		return nil
	}
	for _, one := range v.Families[len(v.Families)-1].List {
		names = append(names, one.Name)
	}
	return names
}

// Usual is what a cluster is asked to survive if nobody says, as Survives reads it.
func (k *Know) Usual() string {
	var words []string
	for _, e := range k.Events {
		switch {
		case e.Usual == 1:
			words = append(words, "1 "+e.Name)
		case e.Usual > 1:
			words = append(words, fmt.Sprintf("%d %s", e.Usual, e.plural()))
		}
	}
	return strings.Join(words, ", ")
}
