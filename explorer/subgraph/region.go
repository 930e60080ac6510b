// Package subgraph collects a part of the state graph of a model, small enough to
// be drawn: the first states in breadth-first order, or those around a run.
//
//	r, err := subgraph.ExploreSystem(ctx, m, subgraph.Options{MaxStates: 200, Check: claims})
//	r, err := subgraph.AroundSystem(ctx, m, run, subgraph.Options{MaxStates: 200, Steps: 1})
//
// A region stores every state unpacked, so it suits only small graphs. It merges
// states as the model's Forgets says, but does not use symmetry.
package subgraph

import (
	"mc/model"
)

// Options say how much is collected.
type Options[S comparable] struct {
	MaxStates int                  // at least one state is collected, and a run whole
	Steps     int                  // of Around: how far from the run a state may be
	Check     []*model.Property[S] // what states and steps are judged by
}

// Region is a part of a state graph.
type Region[S comparable] struct {
	States []State[S] // by number, in the order in which they were found
	Edges  []Edge     // by From, then in the order of the model's rules
	Beyond int        // states one step away that there was no room for
	Cut    bool       // the room, not the distance, ended it
}

// State is one state and what is said of it.
type State[S comparable] struct {
	State    S
	Level    int      // steps from an initial state; around a run, its column
	Parent   int      // the state that it was found from; -1 for none
	Initial  bool     // the model can start here
	OnRun    bool     // the run goes through it
	Deadlock bool     // no rule is enabled
	Beyond   int      // steps that lead out of the region
	Outside  int      // steps that lead out of the model's constraint
	Decided  []string // properties that it decides: broken or, of a goal, reached
}

// Edge is all steps from one state to another.
type Edge struct {
	From, To int
	Actions  []model.Action // each once
	Decided  []string       // properties that one of them decides
	OnRun    bool           // the run takes one of them
}
