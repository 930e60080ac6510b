package mctest_test

import (
	"flag"
	"fmt"
	"testing"

	"mc/mctest"
	"mc/model"
)

type wallClock struct{ Hour uint8 }

func newWallClock() *model.Model[wallClock] {
	return &model.Model[wallClock]{
		Name: "clock",
		Init: func(add func(wallClock)) { add(wallClock{}) },
		Rules: []model.Rule[wallClock]{{
			Name: "Tick", Doc: "An hour passes.",
			Expand: func(s *wallClock, out *model.Steps[wallClock]) { out.Step().Hour = (s.Hour + 1) % 12 },
		}},
		Properties: []model.Property[wallClock]{
			model.Invariant("in-range", "The hour is below 12.", func(s *wallClock) error {
				if s.Hour >= 12 {
					return fmt.Errorf("the hour is %d", s.Hour)
				}
				return nil
			}),
		},
	}
}

// A test file needs one line to check a model, and one to benchmark it:
//
//	func TestClock(t *testing.T)      { mctest.Check(t, newWallClock()) }
//	func BenchmarkClock(b *testing.B) { mctest.Bench(b, newWallClock()) }
//
// An example has no *testing.T, so this one runs the benchmark, for one iteration.
func Example() {
	benchtime := flag.Lookup("test.benchtime").Value
	defer benchtime.Set(benchtime.String())
	benchtime.Set("1x")

	result := testing.Benchmark(func(b *testing.B) { mctest.Bench(b, newWallClock()) })
	for _, metric := range []string{"states/s", "bytes/state"} {
		_, isReported := result.Extra[metric]
		fmt.Println(metric, isReported)
	}
	// Output:
	// states/s true
	// bytes/state true
}
