package kafka_test

import (
	"fmt"
	"log"

	"mc/model/kafka"
	"mc/model/modeltest"
)

// This example searches for the first state with a committed record, and reads that state's fields.
func Example() {
	m, values, err := kafka.Template.Build(map[string]string{"generation": "kip-966", "replicas": "2"})
	if err != nil {
		log.Fatal(err)
	}
	p, err := kafka.NewProtocol(values)
	if err != nil {
		log.Fatal(err)
	}
	s := modeltest.Search(m, func(s *kafka.State) bool { return s.Ghosts.Committed.End > 0 }).Last()

	fmt.Println("committed:", s.Ghosts.Committed.Records[0])
	fmt.Println("leader:", s.Controller.Leader, "ISR:", s.Controller.Isr)
	for b := range p.Brokers {
		broker := &s.Brokers[b]
		fmt.Println(kafka.NodeOf(b), broker.Role, broker.Log.String(), "HW", broker.HW)
	}
	leader := &s.Brokers[s.Controller.Leader.Index()]
	fmt.Println("b2's last fetch offset:", leader.Remotes[1].End.Value())
	// Output:
	// committed: r1@e0
	// leader: b1 ISR: {b1, b2}
	// b1 Leader [r1@e0] HW 1
	// b2 Follower [r1@e0] HW 0
	// b2's last fetch offset: 1
}
