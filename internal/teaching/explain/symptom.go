package explain

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"mc/internal/base/program"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/forensics/procedure"
	"mc/model/view/display"
)

// Symptom is what somebody sees of a running system, a line of a log or a
// metric, or a word of theirs, with what it means. Symptoms are the suite's, in
// files *.yml of a directory symptoms, each of a kind.
type Symptom struct {
	Name     string   `yaml:"name" json:"name"`
	Kind     string   `yaml:"-" json:"kind"`
	Words    []string `yaml:"words" json:"words"`                 // as they stand; <...> stands for what differs
	By       string   `yaml:"by" json:"by"`                       // who says it, or whose it is
	Is       Nature   `yaml:"is" json:"is"`                       //
	Means    string   `yaml:"means" json:"means"`                 // with what is lost, if anything is
	Releases string   `yaml:"releases" json:"releases,omitempty"` // that it is met in
	LeftOut  string   `yaml:"left_out" json:"left_out,omitempty"` // what of its subject the models do not have
	Next     string   `yaml:"next" json:"next,omitempty"`         // what to look at
	See      []string `yaml:"see" json:"see"`                     // topics, the most telling first
	Commands []string `yaml:"-" json:"commands,omitempty"`        // that show it

	// Procedure names the steps that carry out Next; see [procedure.Named].
	Procedure string           `yaml:"procedure" json:"-"`
	Steps     []procedure.Step `yaml:"-" json:"steps,omitempty"`

	// Templates are the IDs of the log parser's templates that the symptom explains.
	Templates []string `yaml:"templates" json:"-"`
	// Details state the values in the log lines that matched.
	Details []string `yaml:"-" json:"details,omitempty"`

	related  map[string][]string // See, as displayed, by element of topicKinds
	examples []Mention           // the specs in related
}

// Nature is whether a symptom is bad.
type Nature string

// The natures.
const (
	Harm      Nature = "harm"     // something is lost, or does not go on
	Remedy    Nature = "remedy"   // what keeps from harm is at work
	Normal    Nature = "normal"   // nothing is wrong
	Depends   Nature = "depends"  // on what else is seen
	Setting   Nature = "setting"  // it is no event
	Elsewhere Nature = "left out" // the models have nothing of it
)

// natures in the words of an article.
var natures = map[Nature]string{Harm: "This indicates a problem.", Remedy: "This is intended behavior that protects your data.", Normal: "This is normal.",
	Depends: "Whether this is a problem depends on the cause.", Setting: "", Elsewhere: "mc does not model this, so it cannot find related bugs."}

// readSymptoms reads those of a suite, in the order of its files, which may be
// packed. A suite without has none.
func readSymptoms(s suite.Specs) (all []Symptom, err error) {
	if s.Files == nil {
		return nil, nil
	}
	last := ""
	err = fs.WalkDir(s.Files, ".", func(file string, d fs.DirEntry, err error) error {
		file = strings.TrimSuffix(file, ".gz")
		if err != nil || d.IsDir() || path.Base(path.Dir(file)) != "symptoms" || path.Ext(file) != ".yml" || file == last {
			return err
		}
		last = file
		data, err := s.Data(file)
		if err != nil {
			return err
		}
		some, err := parseSymptoms(data)
		if err != nil {
			return fmt.Errorf("%s: %w", s.Shown(file), err)
		}
		all = append(all, some...)
		return nil
	})
	return all, err
}

// parseSymptoms reads one file: a kind, and the symptoms of that kind.
func parseSymptoms(data []byte) ([]Symptom, error) {
	var file struct {
		Kind    string    `yaml:"kind"`
		Entries []Symptom `yaml:"entries"`
	}
	if err := specfile.Beside(data, &file); err != nil {
		return nil, err
	}
	var problems []error
	if file.Kind == "" {
		problems = append(problems, errors.New("the key kind is missing; set it to the type of the entries, such as \"log line\""))
	}
	for i := range file.Entries {
		e := &file.Entries[i]
		e.Kind = file.Kind
		if e.Name == "" || len(e.Words) == 0 || e.By == "" || e.Means == "" {
			problems = append(problems, fmt.Errorf("entry %d, %q: the keys name, words, by and means are required", i+1, e.Name))
		}
		var isNamed bool
		if e.Steps, isNamed = procedure.Named(e.Procedure); !isNamed && e.Procedure != "" {
			problems = append(problems, fmt.Errorf("entry %d, %q: there is no procedure %q", i+1, e.Name, e.Procedure))
		}
		if _, known := natures[e.Is]; !known {
			problems = append(problems, fmt.Errorf("entry %d, %q: is: %q must be one of harm, remedy, normal, depends, setting, left out", i+1, e.Name, e.Is))
		}
	}
	return file.Entries, errors.Join(problems...)
}

// symptom finds a symptom by its name.
func (l *Library) symptom(name string) *Symptom {
	i := slices.IndexFunc(l.Symptoms, func(s Symptom) bool { return strings.EqualFold(s.Name, name) })
	if i < 0 {
		return nil
	}
	return &l.Symptoms[i]
}

// symptomOf is the symptom that a topic of a kind is; nil if it is another thing.
func (l *Library) symptomOf(topic, kind string) *Symptom {
	if s := l.symptom(topic); s != nil && s.Kind == kind {
		return s
	}
	return nil
}

// commands are what a reader may type about a symptom: those of the first topic's
// scenario that breaks something, or else of the first. Of several it is the one with
// the shortest name: others say what they vary.
func (l *Library) commands(s *Symptom) []string {
	if l.Commands == nil {
		return nil
	}
	var first *Scenario
	for _, topic := range s.See {
		named, related := l.about(topic)
		var shortest *Scenario
		for _, scenario := range append(named, related...) {
			if _, breaks := scenario.broken(); breaks && (shortest == nil || len(scenario.Spec.Name) < len(shortest.Spec.Name)) {
				shortest = scenario
			}
			if first == nil {
				first = scenario
			}
		}
		if shortest != nil {
			return l.Commands(shortest, true)
		}
	}
	if first == nil {
		return nil
	}
	return l.Commands(first, false)
}

// topicKinds are the kinds of related topics, in the order in which they are printed.
var topicKinds = []string{"tickets and KIPs", "example specs", "model constants", "model actions", "model properties", "other names"}

// byKind groups topics by element of topicKinds, under their displayed names.
func (l *Library) byKind(topics []string) map[string][]string {
	groups := map[string][]string{}
	for _, topic := range topics {
		kind, name := l.classify(topic)
		groups[kind] = append(groups[kind], name)
	}
	return groups
}

// classify returns the kind and the displayed name of a topic.
func (l *Library) classify(topic string) (kind, name string) {
	switch {
	case reference.MatchString(topic):
		return "tickets and KIPs", topic
	case l.scenario(topic) != nil:
		return "example specs", topic
	}
	for _, k := range l.keys(topic) {
		if topic == k.Name {
			return "model constants", topic
		}
	}
	for _, e := range l.Models {
		var a Article
		switch l.vocabulary(&a, e, topic); {
		case len(a.Rules) > 0:
			return "model actions", topic
		case len(a.Properties) > 0:
			return "model properties", topic
		}
	}
	return "other names", topic
}

// shownName returns the displayed name of a search result: a
// spec's name instead of a lookup code.
func (l *Library) shownName(f Found) string {
	if f.of.kind == "constant" {
		return f.Topic
	}
	if l == nil || len(display.Refs([]string{f.Topic})) > 0 {
		return f.Topic
	}
	named, related := l.about(f.Topic)
	for _, s := range slices.Concat(named, related) {
		if strings.HasPrefix(f.Title, strings.TrimSuffix(s.Spec.Title, ".")) {
			return s.Spec.Name
		}
	}
	return f.Topic
}

// kindNames are the displayed names of the kinds whose own names say too little.
var kindNames = map[string]string{"log line": "Kafka log message", "phrase": "troubleshooting entry"}

// symptom tells a symptom in full. A guess omits the verdict.
func (t *writer) symptom(s *Symptom, match Match) {
	t.head(s.Words[0], article(cmp.Or(kindNames[s.Kind], s.Kind)))
	switch s.Kind {
	case "configuration", "subject", "phrase":
		t.Paragraph("", "Applies to: "+s.By+".")
	case "log line":
		t.Paragraph("", "Logged by: "+s.By+".")
	case "metric":
		t.Paragraph("", "Reported by: "+s.By+".")
	case "error code":
		t.Paragraph("", "Returned by: "+s.By+".")
	default:
		t.Paragraph("", "Source: "+s.By+".")
	}
	verdict := natures[s.Is]
	if match == MatchGuess && s.Is != Elsewhere {
		verdict = ""
	}
	t.Paragraph("", strings.TrimSpace(verdict+" "+s.Means))
	for _, detail := range s.Details {
		t.Paragraph("", "In your log: "+detail)
	}
	if s.LeftOut != "" {
		t.Paragraph("", "Not modeled by mc: "+strings.TrimSuffix(s.LeftOut, ".")+".")
	}
	if s.Releases != "" {
		t.Paragraph("", "Kafka releases: "+strings.TrimSuffix(s.Releases, ".")+".")
	}
	if s.Next != "" {
		t.Paragraph("", "Advice: "+s.Next)
	}
	for i, step := range s.Steps {
		t.Paragraph(fmt.Sprintf("  %d. ", i+1), step.Text)
		if step.Command != "" {
			t.line("     %s", step.Command)
		}
	}
	t.relatedNames(s)
	t.exampleCommands(s.Commands)
}

// relatedNames lists a symptom's related topics. Except in a summary, specs have their titles.
func (t *writer) relatedNames(s *Symptom) {
	heading := program.Hint("For details, run mc explain with one of these names:")
	for _, kind := range topicKinds {
		names := s.related[kind]
		if names == nil || kind == "example specs" && !t.short {
			continue
		}
		t.Paragraph("", heading)
		heading = ""
		t.Paragraph("  "+kind+": ", strings.Join(names, ", "))
	}
	if t.short || len(s.examples) == 0 {
		return
	}
	t.line("%s", program.Hint("Example specs (scenarios that you can run with mc check NAME):"))
	for _, m := range s.examples {
		t.Paragraph("  * ", m.Name)
		t.Paragraph("    ", strings.TrimSuffix(m.Title, "."))
	}
}

// exampleCommands prints the commands under their captions. A summary has only the first.
func (t *writer) exampleCommands(commands []string) {
	for i, command := range commands {
		if i == 0 {
			t.line("To run an example:")
		} else if t.short {
			return
		}
		t.Paragraph("", t.hints.Captions[i])
		t.line("  %s", command)
	}
}
