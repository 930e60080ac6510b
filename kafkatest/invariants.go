package kafkatest

// This file adds a test's invariants to the Kafka model.

import (
	"slices"

	"mc/invariants/kafka"
	"mc/model"
)

type property = model.Property[kafka.State]

// checkInvariants checks only the invariants of c.
func checkInvariants(c *config) result {
	var (
		panics panicGuard
		added  []property
		names  []string
	)
	for _, p := range c.invariants {
		added, names = append(added, panics.wrap(p)), append(names, p.Name)
	}
	r := runCheck(templateWith(added), c.commandLine("--symmetry="+c.symmetry), names)
	if message := panics.first.Load(); message != nil {
		return result{output: *message}
	}
	return r
}

func templateWith(added []property) model.Template[kafka.State] {
	template := *kafka.Template
	template.New = func(v model.Values) (*model.Model[kafka.State], error) {
		m, err := kafka.Template.New(v)
		if err != nil {
			return nil, err
		}
		m.Properties = slices.Concat(added, m.Properties)
		return m, nil
	}
	return template
}
