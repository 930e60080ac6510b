package kafkatest_test

import (
	"fmt"
	"testing"

	"mc/kafkatest"
	"mc/model"
	"mc/model/kafka"
)

func isrComplete(s *kafka.State) error {
	for b := range 3 { // the number of replicas; s.Brokers also has unused slots
		if s.Controller.Isr.Has(b) && s.Brokers[b].Log.End < s.Ghosts.Committed.End {
			return fmt.Errorf("ISR member b%d lacks a committed offset", b+1)
		}
	}
	return nil
}

func guideTest(t *testing.T) {
	belief := model.Invariant("isr-complete", "ISR members have every committed offset.", isrComplete)
	kafkatest.Check(t, kafkatest.Mode("elr"), kafkatest.Records(1), kafkatest.Crashes(0), kafkatest.Invariants(belief))
}
