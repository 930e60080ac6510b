package main

import (
	"context"
	"testing"

	"mc/internal/check/suite"
	"mc/internal/teaching/web"
)

// BenchmarkClick is a click of the explorer on the flagship with five brokers, some
// steps in: what happened, what can be done next, what cannot and why, and all claims.
func BenchmarkClick(b *testing.B) {
	e := web.New(&suite.Suite{Models: models(), Specs: shippedSpecs}, "test")
	place := web.Place{Model: "kafka", Set: map[string]string{"replicas": "5"}}
	var steps []string
	ask := func(from int) *web.At {
		got, err := e.Answer(context.Background(), web.Question{Op: web.AskAt, Place: place, Steps: steps, From: from}, func(web.Progress) {})
		if err != nil {
			b.Fatal(err)
		}
		return got.(*web.At)
	}
	for i := range 20 {
		here := ask(i)
		steps = append(steps, here.Possible[i%len(here.Possible)].Name)
	}
	b.ResetTimer()
	for b.Loop() {
		ask(len(steps))
	}
}
