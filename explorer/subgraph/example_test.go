package subgraph_test

import (
	"context"
	"fmt"
	"log"

	"gonum.org/v1/gonum/graph/topo"

	"mc/explorer/subgraph"
	"mc/model/examples/diehard"
)

func ExampleRegion_Directed() {
	m, _, err := diehard.Template.Build(nil)
	if err != nil {
		log.Fatal(err)
	}
	r, err := subgraph.Explore(context.Background(), m, subgraph.Options[diehard.Jugs]{MaxStates: 1000})
	if err != nil {
		log.Fatal(err)
	}
	g := r.Directed()
	fmt.Println("complete:", !r.Cut)
	fmt.Println("states:", g.Nodes().Len())
	fmt.Println("components:", len(topo.TarjanSCC(g)))
	fmt.Println("successors of the initial state:", g.From(0).Len())
	// Output:
	// complete: true
	// states: 16
	// components: 1
	// successors of the initial state: 3
}
