// Command mc checks models of Kafka's partition replication, and any other
// model written in the vocabulary of package model, by exploring every state
// they can reach.
package main

import (
	"mc/cmd/mc/internal/bundled"
	"mc/run"
)

func main() { run.Main(bundled.Models(), bundled.Specs) }
