package assess

// This file lists the actions that carry out the recommended changes in a Kafka cluster.

import (
	"fmt"
	"strings"

	"mc/internal/base/term"
	"mc/internal/forensics/kafkaconfig"
	"mc/internal/forensics/procedure"
	"mc/traces/explanation/page"
)

// advice returns the settings that solve the problems of a setup and avoid the losses among its findings.
func (k *Know) advice(s *Setup, found []Finding) (advice []kafkaconfig.Advice) {
	ofGroup := kafkaconfig.Advice{Target: s.target}
	for i, p := range s.Problems {
		switch {
		case i == 0 && s.tooFewReplicas:
			ofGroup.Topics += " " + p.Change
		case p.Topic != "":
			advice = append(advice, kafkaconfig.Advice{Target: s.target.OfTopic(p.Topic), Topics: p.Change})
		default:
			ofGroup.Defaults += " " + p.Change
		}
	}
	for _, f := range found {
		if k.sectionOf(&f) == avoidableLosses {
			ofGroup.Topics += " " + f.change()
		}
	}
	return append(advice, ofGroup)
}

// steps returns one procedure for the answers of one cluster.
func (k *Know) steps(answers ...*Answer) []procedure.Step {
	if k.Model != kafkaconfig.Model {
		return nil
	}
	var advice []kafkaconfig.Advice
	for _, a := range answers {
		advice = append(advice, k.advice(a.Setup, a.Found)...)
	}
	return kafkaconfig.Steps(answers[0].Setup.deployment(), advice...)
}

func (s *Setup) deployment() kafkaconfig.Deployment {
	release, _ := kafkaconfig.ParseRelease(s.Release) // The name of a protocol version gives the unknown release.
	d := kafkaconfig.Deployment{Release: release, KRaft: s.Controller == kafkaconfig.KRaft, ELR: s.Value(kafkaconfig.ELR)}
	switch {
	case s.choice != nil:
		d.ELR = ""
	case d.ELR == "" && s.asked == nil:
		d.ELR = "0"
	}
	return d
}

// steps writes the actions in order. Commands are not wrapped, so that they can be copied.
func (t *writer) steps(steps []procedure.Step) {
	label := "How:"
	for i, step := range steps {
		prefix := term.Pad(label, labelWidth) + fmt.Sprintf("%d. ", i+1)
		t.Paragraph(prefix, page.OneLine(step.Text))
		if step.Command != "" {
			t.WriteString(strings.Repeat(" ", len(prefix)) + step.Command + "\n")
		}
		label = ""
	}
}
