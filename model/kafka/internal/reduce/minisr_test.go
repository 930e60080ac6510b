package reduce_test

import (
	"testing"

	"mc/internal/test/testtier"
	invariants "mc/invariants/kafka"
	"mc/model/kafka/internal/catalog"
	"mc/model/kafka/internal/reduce"
	"mc/model/transition"
)

var changingMinIsr = constants{"elr": "on", "min_isr_changes": "1", "fence_min_isr_change": "on"}

func TestMinIsrReductionAgreesWithTheModel(t *testing.T) {
	testtier.Long(t)
	r, limit := newRand(), testtier.Pick(5_000, 60_000)
	for i := range testtier.Pick(12, 60) {
		set, m := randomReducibleWith(r, changingMinIsr, constants{"min_isr_changes": []string{"1", "1", "2"}[i%3]})
		if err := transition.Of(m).Abstraction().Audit(uint64(limit), 4); err != nil {
			t.Errorf("%v: %v", set, err)
		}
		if problem := unsimulated(t, m, limit); problem != "" {
			t.Errorf("%v: %s", set, problem)
		}
		if difference, _, _ := compareVerdicts(t, m, reducible(m), uint64(limit)); difference != "" {
			t.Errorf("%v: %s", set, difference)
		}
	}
}

func TestLeaderKeepsItsOwnMinIsr(t *testing.T) {
	testtier.Long(t)
	m, values, err := invariants.Template.Build(merged(design, changingMinIsr, constants{"replicas": "2", "min_insync_replicas": "2"}))
	if err != nil {
		t.Fatal(err)
	}
	transition.SetAbstraction(m, reduce.WrongAbstractions(catalog.Configure(values), m.Rules)["a leader forgets a new min ISR"])
	if unsimulated(t, m, 20_000) == "" {
		t.Error("no comparison shows the mistake")
	}
}

func TestUnfencedMinIsrChangeHasNoReduction(t *testing.T) {
	m, _, err := invariants.Template.Build(merged(design, changingMinIsr, constants{"fence_min_isr_change": "off"}))
	if err != nil {
		t.Fatal(err)
	}
	if transition.Of(m).Abstraction() != nil {
		t.Error("the model has an abstraction, although a new leader can use an outdated min ISR")
	}
}
