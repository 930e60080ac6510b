package kafka

import (
	"slices"
	"testing"

	"mc/model"
	"mc/model/kafka"
	"mc/model/transition"
)

// The state reduction is valid only for the model and the predicates that it was declared for.
func TestEditedModelIsNotReduced(t *testing.T) {
	type kafkaModel = model.Model[State]
	_, values, err := Template.Build(map[string]string{"state_reduction": "on", "fetch_response_hw": "after"})
	if err != nil {
		t.Fatal(err)
	}
	for name, edit := range map[string]func(m *kafkaModel){
		"nothing":       func(m *kafkaModel) { m.Rules = slices.Clone(m.Rules) },
		"replaced rule": func(m *kafkaModel) { m.Rules[m.Rule("Respond")].Expand = func(*State, *model.Steps[State]) {} },
		"added rule":    func(m *kafkaModel) { m.Rules = append(m.Rules, m.Rules[0]) },
		"absent rule":   func(m *kafkaModel) { m.Rules[m.Rule("Respond")].Absent = true },
		"constraint":    func(m *kafkaModel) { m.Within = func(*State) bool { return true } },
		"initial state": func(m *kafkaModel) { m.Init = func(add func(State)) { add(State{}) } },
		"predicate":     func(m *kafkaModel) { m.Properties[0].State = func(*State) error { return nil } },
	} {
		p, err := kafka.NewProtocol(values)
		if err != nil {
			t.Fatal(err)
		}
		m := p.Model()
		m.Properties = Properties(p, func(string) bool { return true })
		edit(m)
		sys := transition.Of(m)
		if reduced := sys.Abstract(sys.Parts("committed-on-leader")) != nil; reduced != (name == "nothing") {
			t.Errorf("%s: reduced is %v", name, reduced)
		}
	}
}
