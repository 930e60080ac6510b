package coach

import (
	"fmt"
	"maps"
	"strconv"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
)

// File is the path of the rules among the specs of a suite.
const File = "help/start.yml"

// Rules is the content of File.
type Rules struct {
	Model     string         `yaml:"model"`
	Limits    map[string]int `yaml:"limits"`    // the least values of the constants that limit faults
	Bounded   map[string]int `yaml:"bounded"`   // values for the constants that are unlimited in a script
	Exercise  map[string]int `yaml:"exercise"`  // further least values for an exercise
	WhenDown  []string       `yaml:"when_down"` // the rules that apply by themselves only to a node that is down; first, unless Automatic lists them
	Automatic []string       `yaml:"automatic"` // the rules that apply by themselves, in order
	Tabs      []struct {
		Name      string   `yaml:"name"`
		Lesson    string   `yaml:"lesson"` // the default is Name
		Label     string   `yaml:"label"`
		Title     string   `yaml:"title"`
		Spec      string   `yaml:"spec"`
		Against   string   `yaml:"against"` // a protocol version
		Hide      []string `yaml:"hide"`    // fields that do not matter to the comparison
		Sides     [2]Side  `yaml:"sides"`
		Start     string   `yaml:"start"` // the caption of the initial state
		Challenge string   `yaml:"challenge"`
		From      int      `yaml:"challenge_from"` // the step at which the challenge starts
		Hints     []Hint   `yaml:"hints"`          // the steps of the challenge
		Limit     string   `yaml:"limit"`          // what the fix does not prevent
		Note      string   `yaml:"note"`           // how the comparison relates to the table of modes
		Steps     []Step   `yaml:"steps"`
		Ending    string   `yaml:"ending"` // the caption when the replicas start to catch up
		End       Step     `yaml:"end"`    // the text of the last picture

		Faults map[string]string `yaml:"faults"` // the fault bounds of the challenge, where the spec has others
	} `yaml:"tabs"`
}

// Side names a version in a comparison.
type Side struct {
	Title    string `yaml:"title"`
	Subtitle string `yaml:"subtitle"`
}

// Step is an action with its text.
type Step struct {
	Do      string   `yaml:"do"`
	Caption string   `yaml:"caption"`
	Notes   []string `yaml:"notes"` // one for each side
}

// Hint tells a reader to take a step.
type Hint struct {
	Do     string `json:"do" yaml:"do"`
	Text   string `json:"text" yaml:"text"`
	Button string `json:"button" yaml:"button"`
	Early  bool   `json:"early,omitempty" yaml:"early"` // the step also works before that of the previous hint
}

// Read returns the rules for a model, or for any model if its name is empty. They
// are empty if the suite has none.
func Read(s *suite.Suite, model string) (*Rules, error) {
	g := &Rules{}
	if err := registry.DecodeData(s.Specs.Files, File, specfile.Beside, g); err != nil {
		return nil, fmt.Errorf("%s: %w", s.Specs.Shown(File), err)
	}
	if _, known := s.Models.Find(g.Model); !known || model != "" && model != g.Model {
		return &Rules{}, nil
	}
	return g, nil
}

// Raised returns the limits that exceed the constants of a resolved spec.
func (g *Rules) Raised(spec *specfile.Spec) map[string]string { return raised(g.Limits, spec) }

func raised(limits map[string]int, spec *specfile.Spec) map[string]string {
	set, constants := map[string]string{}, spec.Constants()
	for name, limit := range limits {
		if value, _ := strconv.Atoi(constants[name]); value < limit {
			set[name] = strconv.Itoa(limit)
		}
	}
	return set
}

// Finite returns the bounds that replace the unlimited ones of a script.
func (g *Rules) Finite() map[string]string {
	set := map[string]string{}
	for name, value := range g.Bounded {
		set[name] = strconv.Itoa(value)
	}
	return set
}

// ExerciseConstants returns the constants of a resolved exercise file with room for more steps.
// The constants that the file itself gives keep their values.
func ExerciseConstants(s *suite.Suite, entry *registry.Entry, spec *specfile.Spec, given map[string]string) (map[string]string, error) {
	g, err := Read(s, entry.Name())
	if err != nil {
		return nil, err
	}
	set := maps.Clone(spec.Constants())
	for _, bounds := range []map[string]string{g.Raised(spec), raised(g.Exercise, spec), g.Finite()} {
		for name, value := range bounds {
			if _, isFixed := given[name]; !isFixed {
				set[name] = value
			}
		}
	}
	return set, nil
}
