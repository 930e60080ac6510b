package tla_test

import (
	"context"
	"log"
	"os"

	"mc/explorer"
	"mc/internal/tla"
	"mc/traces"
	"mc/traces/tell"
)

// This example checks Lock.tla with Lock.cfg and prints the counterexample.
func Example() {
	spec, err := tla.Load("testdata/Lock.tla", tla.Options{Set: map[string]string{"Clients": "{p, q}"}})
	if err != nil {
		log.Fatal(err)
	}
	result, err := explorer.CheckSystem(context.Background(), spec.System(),
		explorer.Options{Check: spec.Checks(), Symmetry: spec.Symmetry() != ""})
	if err != nil {
		log.Fatal(err)
	}
	for _, p := range result.Properties {
		if p.Path == nil {
			continue
		}
		trace, err := traces.RecordSystem(spec.System(), p.Path, traces.Meta{Property: p.Name, Verdict: p.Verdict})
		if err != nil {
			log.Fatal(err)
		}
		if err := tell.Brief(os.Stdout, trace, tell.Options{}); err != nil {
			log.Fatal(err)
		}
	}
	// Output:
	// Counterexample (Safe): owner = c is false for c = p, where owner = q, although pc[c] =
	// "critical" is true (Lock.tla:23, in Owns).
	//   0  initial state
	//      /\ pc = (p :> "idle" @@ q :> "idle")
	//      /\ owner = Nobody
	//      /\ history = <<>>
	//   1  Test(p)   at Lock.tla:11
	//      /\ pc[p]' = "ready"
	//   2  Test(q)   at Lock.tla:11
	//      /\ pc[q]' = "ready"
	//   3  Set(p)   at Lock.tla:15
	//      /\ pc[p]' = "critical"
	//      /\ owner' = p
	//      /\ history' = <<[client |-> p, seen |-> {"ready"}]>>
	//   4  Set(q)   at Lock.tla:15   <- violation
	//      /\ pc[q]' = "critical"
	//      /\ owner' = q
	//      /\ history' = Append(history, [client |-> q, seen |-> {"ready", "critical"}])
}
