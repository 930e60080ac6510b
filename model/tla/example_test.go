package tla_test

import (
	"context"
	"fmt"
	"log"

	"mc/explorer"
	"mc/model/tla"
)

// Clock.cfg checks the invariant InRange with Hours = 12. The example overrides that constant.
func Example() {
	spec, err := tla.Load("testdata/Clock.tla", tla.Options{Set: map[string]string{"Hours": "24"}})
	if err != nil {
		log.Fatal(err)
	}
	result, err := explorer.CheckSystem(context.Background(), spec.System(), explorer.Options{Check: spec.Checks()})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(spec.Checks(), result.Verdict, "in", result.States.Distinct, "states")
	// Output: [InRange deadlock] holds in 24 states
}
