// Command mc checks models of Kafka's partition replication, and any other
// model written in the vocabulary of package model, by exploring every state
// they can reach.
package main

import (
	"mc/cmd/mc/internal/bundled"
	"mc/internal/check/suite"
	"mc/internal/cli"
)

func main() {
	cli.RunProcess(suite.Suite{Models: bundled.Models(), Specs: bundled.Specs, IsRecorded: true})
}
