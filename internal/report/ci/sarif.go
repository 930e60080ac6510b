package ci

import (
	"cmp"
	"encoding/json"
	"io"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/term"
	"mc/traces"
	"mc/traces/explanation"
)

// What is used of SARIF 2.1.0, by the names that it has there.
type (
	sarifLog struct {
		Version string     `json:"version"`
		Schema  string     `json:"$schema"`
		Runs    []sarifRun `json:"runs"`
	}
	sarifRun struct {
		Tool        sarifTool         `json:"tool"`
		ColumnKind  string            `json:"columnKind"`
		Invocations []sarifInvocation `json:"invocations"`
		Results     []sarifResult     `json:"results"`
	}
	sarifTool struct {
		Driver sarifDriver `json:"driver"`
	}
	sarifInvocation struct {
		ExecutionSuccessful bool                `json:"executionSuccessful"`
		Notifications       []sarifNotification `json:"toolExecutionNotifications,omitempty"`
	}
	sarifNotification struct {
		Level   string    `json:"level"`
		Message sarifText `json:"message"`
	}
	sarifDriver struct {
		Name    string      `json:"name"`
		Version string      `json:"version,omitempty"`
		Rules   []sarifRule `json:"rules"`
	}
	sarifRule struct {
		ID    string    `json:"id"`
		Short sarifText `json:"shortDescription"`
		Full  sarifText `json:"fullDescription"`
		Help  sarifText `json:"help"`
	}
	sarifText struct {
		Text string `json:"text"`
	}
	sarifResult struct {
		Rule      string          `json:"ruleId"`
		Index     int             `json:"ruleIndex"`
		Level     string          `json:"level"`
		Message   sarifText       `json:"message"`
		Locations []sarifLocation `json:"locations"`
		Flows     []sarifFlow     `json:"codeFlows,omitempty"`
	}
	sarifLocation struct {
		Physical *sarifPhysical `json:"physicalLocation,omitempty"`
		Logical  []sarifLogical `json:"logicalLocations,omitempty"`
		Message  *sarifText     `json:"message,omitempty"`
	}
	sarifPhysical struct {
		Artifact sarifArtifact `json:"artifactLocation"`
		Region   *sarifRegion  `json:"region,omitempty"`
	}
	sarifArtifact struct {
		URI string `json:"uri"`
	}
	sarifRegion struct {
		StartLine int `json:"startLine"`
	}
	sarifLogical struct {
		Name string `json:"fullyQualifiedName"`
		Kind string `json:"kind"`
	}
	sarifFlow struct {
		Threads []sarifThread `json:"threadFlows"`
	}
	sarifThread struct {
		Steps []sarifStep `json:"locations"`
	}
	sarifStep struct {
		Location   sarifLocation `json:"location"`
		Importance string        `json:"importance,omitempty"`
	}
)

const sarifSchema = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"

// Limits of GitHub code scanning.
const (
	maxDescription = 1024 // characters
	maxFlowSteps   = 10_000
)

var doubleBraces = strings.NewReplacer("{", "{{", "}", "}}")

// sarifMessage doubles the braces in text, because single ones mark a placeholder (SARIF 3.11.5).
func sarifMessage(text string) sarifText { return sarifText{doubleBraces.Replace(text)} }

// sarifDescription is sarifMessage for as much of text as fits in a rule's description.
func sarifDescription(text string) sarifText {
	length := 0
	for i, r := range text {
		if length++; r == '{' || r == '}' {
			length++
		}
		if length > maxDescription {
			return sarifMessage(text[:i])
		}
	}
	return sarifMessage(text)
}

// notChecked is the rule of a spec that could not be checked.
const notChecked = "not-checked"

func sarif(w io.Writer, s *Suite) error {
	name, version, _ := strings.Cut(s.Program, " ")
	run := sarifRun{Tool: sarifTool{sarifDriver{Name: name, Version: version, Rules: []sarifRule{}}},
		ColumnKind: "unicodeCodePoints", Results: []sarifResult{}}
	rules := map[string]int{}
	_, count := s.claims()
	invocation := sarifInvocation{ExecutionSuccessful: count[failed] == 0}
	invocation.Notifications = []sarifNotification{{"note", sarifMessage(s.Summary())}}
	for _, text := range s.warnings(isUnmarked) {
		invocation.Notifications = append(invocation.Notifications, sarifNotification{"note", sarifMessage(text)})
	}
	for _, c := range s.findings() {
		if c.state == skipped { // A result would open an alert.
			invocation.Notifications = append(invocation.Notifications, sarifNotification{"note", sarifMessage(c.title() + " was skipped: " + c.said)})
			continue
		}
		id, doc := c.rule()
		index, known := rules[id]
		if !known {
			index = len(run.Tool.Driver.Rules)
			rules[id] = index
			description := sarifDescription(doc)
			run.Tool.Driver.Rules = append(run.Tool.Driver.Rules, sarifRule{id, description, description, sarifMessage(doc)})
		}
		run.Results = append(run.Results, c.sarif(id, index))
	}
	run.Invocations = []sarifInvocation{invocation}
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(sarifLog{Version: "2.1.0", Schema: sarifSchema, Runs: []sarifRun{run}})
}

// rule is what a claim is an instance of, and what that says.
func (c claim) rule() (id, doc string) {
	switch {
	case c.state == failed:
		return notChecked, "A spec could not be checked."
	case c.isAssertion:
		return "assertion", "Every assertion of the specification holds."
	case c.name == translationRule:
		return c.name, "A PlusCal translation has the same meaning as its algorithm."
	case c.isWarning:
		return c.name, "The inputs of a check contain no likely mistake."
	case c.omission != "", c.name == completeness:
		return c.name, "A result leaves out no part of its check."
	case strings.HasPrefix(c.name, controlPrefix):
		return "control", "The check fails under each of its controls, so its bounds are large enough to detect their bugs."
	case c.name == "":
		return "explored", "The search visits every reachable state."
	case c.trace != nil && c.trace.Property.Doc != "":
		return c.name, c.trace.Property.Doc
	}
	return c.name, c.name
}

func (c claim) sarif(rule string, index int) sarifResult {
	level := "error"
	if c.isHarmless {
		level = "note"
	} else if c.state == open || c.state == observed {
		level = "warning"
	}
	text := c.said
	if c.details != "" {
		text = c.text(maxCounterexample, bytesOf)
	}
	r := sarifResult{Rule: rule, Index: index, Level: level, Message: sarifMessage(c.title() + ": " + text),
		Locations: []sarifLocation{c.place()}}
	if c.trace == nil {
		return r
	}
	t := explanation.OfTrace(c.trace)
	if len(c.trace.Steps) > maxFlowSteps {
		r.Message.Text += " (the trace is too long for a code flow; save it with -o)"
	} else if len(c.trace.Steps) > 0 {
		r.Flows = []sarifFlow{{[]sarifThread{{c.steps(t)}}}}
	}
	for _, paragraph := range t.Conclusion() {
		r.Message.Text += "\n" + sarifMessage(term.Visible(paragraph)).Text
	}
	return r
}

// place is where it is said what is expected.
func (c claim) place() sarifLocation {
	at := sarifLocation{Logical: []sarifLogical{{c.title(), "object"}}}
	// GitHub rejects the whole log if one result has no file.
	file := cmp.Or(c.file, strings.TrimLeft(c.of.Name, "./"), "spec")
	at.Physical = &sarifPhysical{sarifArtifact{address(file)}, &sarifRegion{max(c.line, 1)}}
	return at
}

// steps places the steps of a trace at their TLA+ actions, or else at the claim.
func (c claim) steps(t *explanation.Trace) (steps []sarifStep) {
	source := c.source()
	events := slices.Clip(t.File.Steps)
	if loop := t.File.Loop; loop != nil {
		events = append(events, traces.Event{Ref: loop.Ref})
	}
	for i, action := range t.Actions() {
		own, step := c, events[i]
		if source != nil {
			file, line, _ := source.Position(step.Ref)
			own.moveTo(file, line)
		}
		at := own.place()
		text := action.String()
		if step.Words != "" {
			text += ": " + step.Words
		}
		at.Message = new(sarifMessage(term.Visible(text)))
		steps = append(steps, sarifStep{Location: at})
		if action.Marks != nil {
			steps[i].Importance = "essential"
		}
	}
	return steps
}

// address is a file as a URI reference.
func address(file string) string {
	u := url.URL{Path: filepath.ToSlash(file)}
	if filepath.IsAbs(file) {
		u.Scheme = "file"
	}
	return u.String()
}
