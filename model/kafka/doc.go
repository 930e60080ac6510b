// Package kafka models how Kafka replicates one partition on one to five brokers.
//
//	m, values, err := kafka.Template.Build(map[string]string{"generation": "kip-101", "records": "2"})
//	result, err := explorer.Check(ctx, m, explorer.Options{MaxStates: 1e6})
//
// [Template] has no properties. The template in package invariants/kafka adds them.
//
// This package assembles the model and holds its public names. The model itself is in
// four internal packages:
//
//	internal/protocol  the state and the actions; start reading at its doc.go
//	internal/catalog   one entry per constant: names, tickets, releases and phrases
//	internal/narrate   the English descriptions of steps and states
//	internal/reduce    symmetry, renumbering and the bits that a search stores
//
// The files of this package:
//
//	kafka.go         Template, and the model that it builds
//	actions.go       each action's name, function and description (with actionparams.go)
//	validate.go      the unsupported combinations of constants
//	state.go         the public names of the state's types
//	constants.go     the public names of versions and switches
//	protocol.go      the conditions that properties can evaluate
//	glossary.go      the terms that mc explain defines
//	migration.go     support for traces from mc's first release (with corrections.go)
package kafka
