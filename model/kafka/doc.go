// Package kafka models how Kafka replicates one partition on one to five brokers. Import it to read
// the model's [State] in your own properties.
//
//	m, values, err := kafka.Template.Build(map[string]string{"generation": "kip-101", "records": "2"})
//	result, err := explorer.Check(ctx, m, explorer.Options{MaxStates: 1e6})
//
// [Template] has no properties. The template in package invariants/kafka adds them, and package
// kafkatest checks them together with your own.
//
// # Reading a state
//
// A [State] has one [Controller], which holds the authoritative metadata, and a [Broker] for each
// replica. A broker's fields are what that broker believes, and they can be out of date. [Ghosts]
// records past events, such as which records were committed. The methods of [Protocol] evaluate
// conditions that depend on the model's constants.
//
// Brokers are identified in two ways. Arrays, a [Set] and the int parameters of this package use a
// broker's index, which is 0 for b1. A [Node] is a broker's ID, which is 1 for b1.
//
// The model maintains an optional field only if the constants enable the feature or fault that
// needs it. Otherwise the field stays zero. Run mc list constants to see the constants.
//
// The comments use Kafka's abbreviations: ISR (in-sync replicas), ELR (eligible leader replicas)
// and LEO (log end offset). docs/kafka/glossary.md explains these terms.
//
// # Source
//
// The state's types are aliases, so their comments list the fields and main methods. The model itself
// is in four internal packages:
//
//	internal/protocol  the state and the actions; start reading at its doc.go
//	internal/catalog   one entry per constant: names, tickets, releases and phrases
//	internal/narrate   the English descriptions of steps and states
//	internal/reduce    symmetry, renumbering and the bits that a search stores
//
// This package assembles the model and holds its public names:
//
//	kafka.go         Template, and the model that it builds
//	actions.go       each action's name, function and description (with actionparams.go)
//	validate.go      the unsupported combinations of constants
//	state.go         the public names of the state's types
//	constants.go     the public names of versions and of the values of constants
//	protocol.go      the conditions that properties can evaluate
//	glossary.go      the terms that mc explain defines
//	migration.go     support for traces from mc's first release (with corrections.go)
package kafka
