package assess

// This file lists the actions that carry out the recommended changes in a Kafka cluster.

import (
	"strings"

	"mc/internal/base/collect"
	"mc/internal/forensics/kafkaconfig"
)

// Step is one action of an operator.
type Step struct {
	Text    string `json:"text"`
	Command string `json:"command,omitempty"`
}

// changes returns the recommended settings that avoid the losses of an answer.
func (k *Know) changes(a *Answer) (names []string) {
	for _, f := range a.Found {
		if change := f.change(); change != "" && k.sectionOf(&f) == avoidableLosses {
			names = collect.AppendNew(names, change)
		}
	}
	return names
}

// steps returns the actions that solve the problems and avoid the losses of an answer.
func (k *Know) steps(a *Answer) (steps []Step) {
	if k.Model != kafkaconfig.Model {
		return nil
	}
	s := a.Setup
	var ofCluster, ofTopics []string
	var actions []kafkaconfig.Step
	for i, p := range s.Problems {
		switch {
		case i == 0 && s.tooFewReplicas:
			ofTopics = append(ofTopics, p.Change)
		case p.Topic != "":
			actions = append(actions, kafkaconfig.TargetOf(p.Topic).Steps(s.deployment(), "", p.Change)...)
		default:
			ofCluster = append(ofCluster, p.Change)
		}
	}
	ofTopics = append(ofTopics, k.changes(a)...)
	actions = append(actions, s.target.Steps(s.deployment(), strings.Join(ofCluster, " "), strings.Join(ofTopics, " "))...)
	for _, step := range actions {
		steps = append(steps, Step(step))
	}
	return steps
}

func (s *Setup) deployment() kafkaconfig.Deployment {
	release, _ := kafkaconfig.ParseRelease(s.Release) // The name of a protocol version gives the unknown release.
	d := kafkaconfig.Deployment{Release: release, KRaft: s.Controller == kafkaconfig.KRaft, ELR: s.Value(kafkaconfig.ELR)}
	if d.ELR == "" && s.asked == nil {
		d.ELR = "0"
	}
	return d
}

// steps writes the actions in order. Commands are not wrapped, so that they can be copied.
func (t *writer) steps(steps []Step) {
	for _, step := range steps {
		t.field("How", step.Text)
		if step.Command != "" {
			t.WriteString(strings.Repeat(" ", labelWidth) + step.Command + "\n")
		}
	}
}
