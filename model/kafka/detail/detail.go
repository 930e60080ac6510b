// Package detail names the parts of a Kafka state that the reductions of model/kafka/internal/reduce erase.
// A term of predicates or a liveness property declares the details that it reads, and the search keeps them.
package detail

// These are the bits of a transition.Details. Each comment names the reduction that the detail turns off.
const (
	PastEpochs      = 1 << iota // the coarse model, which ends deposed leaders and moves their steps
	LateResponses               // the urgent responses of selectResponses
	FollowerRoles               // eraseOrphan and selectMetadataUpdates
	DeposedChanges              // eraseDeposed
	FetchOffsets                // eraseOffsets and eraseDeposed
	FailedShrinks               // the refund in eraseRequest
	LeaderEpochs                // renumberLeaderEpochs
	PartitionEpochs             // renumber
	BrokerEpochs                // renumberBrokerEpochs
	Acknowledgments             // the coarse model, and eraseDeposed unless preservesAcknowledgments
	CommitOrder                 // none, but the coarse model gives up at hasConflictingCommits

	// OtherFields turns off no reduction, but is outside the observable state. Expected counts
	// and saved runs depend on the terms for which the ordinary search is reduced.
	OtherFields
)

// None is the declaration of a term that every reduction preserves.
const None = 0
