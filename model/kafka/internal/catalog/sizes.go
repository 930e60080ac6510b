package catalog

import (
	"strconv"

	"mc/model"
	"mc/model/kafka/internal/protocol"
	"mc/model/profile/wording"
)

// Sizes are the constants that size the cluster and its logs.
var Sizes = declare(model.OfBounds, []Entry{
	{
		Name:    "replicas",
		Doc:     "Number of brokers, each with one replica of the partition.",
		Field:   number(func(p *config) *int { return &p.Brokers }, 1, protocol.MaxBrokers),
		Default: "3",
	},
	{
		Name: "initial_replicas",
		Doc: "Number of replicas in the initial assignment. For example, 2 assigns the partition to brokers b1 and b2. With " +
			"the value 0, every broker starts with a replica.",
		Field:   number(func(p *config) *int { return &p.Bounds().InitialReplicas }, 0, protocol.MaxBrokers),
		Default: "0",
		Needs:   []string{withStepwiseReassignment},
	},
	{
		Name:    "min_insync_replicas",
		Doc:     "Minimum ISR size at which the leader accepts acks=all writes.",
		Field:   number(func(p *config) *int { return &p.MinIsr }, 1, protocol.MaxBrokers),
		Default: "2",
	},
	{
		Name: "broker_min_insync_replicas",
		Doc: "Overrides min.insync.replicas on the brokers only, so that they disagree with the controller (KAFKA-16540). With " +
			"the value 0, the brokers use the same min.insync.replicas as the controller.",
		Field:   number(func(p *config) *int { return &p.BrokerMinIsr }, 0, protocol.MaxBrokers),
		Default: "0",
		Values: map[string]Phrases{
			"0": {Fix: "the brokers and the controller must use the same min.insync.replicas"},
		},
	},
	{
		Name:    "records",
		Doc:     "Maximum number of records that producers send.",
		Field:   number(func(p *config) *uint8 { return &p.Bounds().Records }, 0, protocol.Capacity),
		Default: "1",
		Noun:    wording.Noun{"record", "records"},
	},
	{
		Name:    "fetch_records",
		Doc:     "Maximum number of records in one fetch response.",
		Field:   number(func(p *config) *protocol.Offset { return &p.Bounds().FetchRecords }, 1, protocol.Capacity),
		Default: "1",
	},
	{
		Name:    "max_leader_epoch",
		Doc:     "Highest leader epoch that the search explores. This bound limits the number of leader changes.",
		Field:   number(func(p *config) *protocol.LeaderEpoch { return &p.Bounds().MaxLeaderEpoch }, 0, protocol.MaxLeaderEpoch),
		Default: "2",
		// Versions use different numbers of epochs for the same events, so a comparison lifts this bound.
		Compared: model.ComparisonOverride{Use: strconv.Itoa(protocol.MaxLeaderEpoch)},
		Noun:     wording.Noun{"leader epoch increase", "leader epoch increases"},
	},
})
