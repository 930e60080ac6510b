package main

import (
	"testing"

	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model/transition"
)

func TestExplainGuarantees(t *testing.T) {
	testtier.Long(t)
	for _, property := range []string{"committed-on-leader", "every-hw-within-isr", "log-matching-below-hw"} {
		sentences := transition.DeclaredProfile(kafka.Template).Guarantees[property]
		if sentences == nil {
			t.Errorf("%s has no sentence", property)
		}
		for _, sentence := range sentences {
			matchOutput(t, []string{"explain", sentence}, 0, `\A`+property)
		}
	}
}
