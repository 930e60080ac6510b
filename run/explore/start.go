package explore

// This file reads the comparisons of the start page, and the rules by which readers break them.

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"strconv"

	"mc/run/specfile"
)

const playgroundFile = "help/start.yml"

// playground is the content of playgroundFile.
type playground struct {
	Model     string         `yaml:"model"`
	Limits    map[string]int `yaml:"limits"`    // the least values of the constants that limit faults
	Bounded   map[string]int `yaml:"bounded"`   // values for the constants that are unlimited in a script
	WhenDown  []string       `yaml:"when_down"` // the rules that apply by themselves only to a node that is down; first, unless Automatic lists them
	Automatic []string       `yaml:"automatic"` // the rules that apply by themselves, in order
	Tabs      []struct {
		Name      string         `yaml:"name"`
		Lesson    string         `yaml:"lesson"` // the default is Name
		Label     string         `yaml:"label"`
		Title     string         `yaml:"title"`
		Spec      string         `yaml:"spec"`
		Against   string         `yaml:"against"` // a protocol version
		Hide      []string       `yaml:"hide"`    // fields that do not matter to the comparison
		Sides     [2]filmSide    `yaml:"sides"`
		Start     string         `yaml:"start"` // the caption of the initial state
		Challenge string         `yaml:"challenge"`
		From      int            `yaml:"challenge_from"` // the step at which the challenge starts
		Hints     []hint         `yaml:"hints"`          // the steps of the challenge
		Limit     string         `yaml:"limit"`          // what the fix does not prevent
		Note      string         `yaml:"note"`           // how the comparison relates to the table of modes
		Steps     []scriptedStep `yaml:"steps"`
		Ending    string         `yaml:"ending"` // the caption when the replicas start to catch up
		End       scriptedStep   `yaml:"end"`    // the text of the last picture
	} `yaml:"tabs"`
}

type scriptedStep struct {
	Do      string   `yaml:"do"`
	Caption string   `yaml:"caption"`
	Notes   []string `yaml:"notes"` // one for each side
}

// hint tells a reader to take a step.
type hint struct {
	Do     string `json:"do" yaml:"do"`
	Text   string `json:"text" yaml:"text"`
	Button string `json:"button" yaml:"button"`
	Early  bool   `json:"early,omitempty" yaml:"early"` // the step also works before that of the previous hint
}

// startTab is a comparison of the start page. The response to askStart is a list of them.
type startTab struct {
	Name      string   `json:"name"`
	Lesson    string   `json:"lesson"`
	Label     string   `json:"label"`
	Title     string   `json:"title"`
	Challenge string   `json:"challenge"`
	Hide      []string `json:"hide,omitempty"`
	From      int      `json:"from"`
	Hints     []hint   `json:"hints,omitempty"`
	Limit     string   `json:"limit,omitempty"`
	Note      string   `json:"note,omitempty"`
	Captions  []string `json:"captions"`
	Film      *film    `json:"film"`
}

// playground returns the rules for a model, or for any model if its name is empty. They
// are empty if the suite has none.
func (e *Engine) playground(model string) (*playground, error) {
	g := &playground{}
	data, err := e.suite.Specs.Data(playgroundFile)
	if errors.Is(err, fs.ErrNotExist) {
		return g, nil
	}
	if err == nil {
		err = specfile.Beside(data, g)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", e.suite.Specs.Shown(playgroundFile), err)
	}
	if _, known := e.suite.Models.Find(g.Model); !known || model != "" && model != g.Model {
		return &playground{}, nil
	}
	return g, nil
}

// raised returns the limits that exceed the constants of a resolved spec.
func (g *playground) raised(spec *specfile.Spec) map[string]string {
	set, constants := map[string]string{}, spec.Constants()
	for name, limit := range g.Limits {
		if value, _ := strconv.Atoi(constants[name]); value < limit {
			set[name] = strconv.Itoa(limit)
		}
	}
	return set
}

// sandbox returns a place with room for a reader's faults, and the same with another
// protocol version and constants if either is given.
func (e *Engine) sandbox(base Place, version string, set map[string]string) (own Place, other *Place, err error) {
	p, err := e.at(base)
	if err != nil {
		return own, nil, err
	}
	g, err := e.playground(p.entry.Name())
	if err != nil {
		return own, nil, err
	}
	own = base.with(g.raised(p.spec))
	own.Property = ""
	if version == "" && len(set) == 0 {
		return own, nil, nil
	}
	if other = new(own.with(set)); version != "" {
		other.Set[p.entry.Variants().Key()] = version
	}
	return own, other, nil
}

// startTabs plays the comparisons of the start page.
func (e *Engine) startTabs() ([]startTab, error) {
	g, err := e.playground("")
	if err != nil {
		return nil, err
	}
	tabs := []startTab{}
	for _, t := range g.Tabs {
		own, other, err := e.sandbox(Place{Spec: t.Spec}, t.Against, nil)
		if err == nil && other == nil {
			err = errors.New("the key against is required")
		}
		if err != nil {
			return nil, fmt.Errorf("%s: tab %s: %w", playgroundFile, t.Name, err)
		}
		tab := startTab{Name: t.Name, Lesson: cmp.Or(t.Lesson, t.Name), Label: t.Label, Title: t.Title, Challenge: t.Challenge, From: t.From, Hide: t.Hide,
			Hints: t.Hints, Limit: t.Limit, Note: t.Note, Captions: []string{t.Start}}
		q := Question{Place: own, Other: *other}
		for _, step := range t.Steps {
			q.Steps = append(q.Steps, step.Do)
		}
		p, err := e.at(own)
		if err == nil {
			tab.Film, err = e.film(p, q, true)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: tab %s: %w", playgroundFile, t.Name, err)
		}
		if added := len(tab.Film.Sides[0].Frames) - 1 - len(t.Steps); added > 0 {
			ending := make([]scriptedStep, added) // A step without a caption has the model's title.
			ending[0].Caption = t.Ending
			ending[added-1] = t.End
			t.Steps = append(t.Steps, ending...)
		}
		for _, step := range t.Steps {
			tab.Captions = append(tab.Captions, step.Caption)
		}
		for n := range tab.Film.Sides {
			side := &tab.Film.Sides[n]
			side.Title, side.Subtitle = t.Sides[n].Title, t.Sides[n].Subtitle
			for i, step := range t.Steps {
				if n < len(step.Notes) {
					side.Frames[i+1].Note = step.Notes[n]
				}
			}
		}
		tabs = append(tabs, tab)
	}
	return tabs, nil
}
