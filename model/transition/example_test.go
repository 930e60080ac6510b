package transition_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"

	"mc/explorer"
	"mc/model/tla"
	"mc/traces"
)

// This example passes the System of a TLA+ specification to a search. The counterexample consists
// of opaque States, which the same System turns into a readable trace.
func Example() {
	dir, err := os.MkdirTemp("", "counter")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	for name, text := range map[string]string{
		"Counter.tla": `---- MODULE Counter ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Add(k) == n' = n + k
Next == \E k \in {1, 2} : Add(k)
Small == n < 3
====`,
		"Counter.cfg": "INIT Init NEXT Next INVARIANT Small",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			log.Fatal(err)
		}
	}
	spec, err := tla.Load(filepath.Join(dir, "Counter.tla"), tla.Options{})
	if err != nil {
		log.Fatal(err)
	}

	system := spec.System() // a *transition.System
	result, err := explorer.CheckSystem(context.Background(), system, explorer.Options{Check: []string{"Small"}})
	if err != nil {
		log.Fatal(err)
	}
	p := result.Properties[0] // p.Path holds values of type transition.State.
	fmt.Println(p.Name, p.Verdict)

	trace, err := traces.RecordSystem(system, p.Path, traces.Meta{Property: p.Name, Verdict: p.Verdict})
	if err != nil {
		log.Fatal(err)
	}
	for _, step := range trace.Steps {
		fmt.Println(step.Title)
	}
	// Output:
	// Small violated
	// Add(1)
	// Add(2)
}
