package explain

import "mc/model"

// concepts are model checking terms, which belong to no particular model.
var concepts = []model.Term{
	{Names: []string{"invariant", "invariants", "safety", "safety property"},
		Sentence: "An invariant is a condition that must be true in every reachable state.",
		Doc: "If a state violates an invariant, mc prints a trace that leads to that state. " +
			"A passing result applies only within the spec's bounds. To list the invariants, run: mc list invariants",
		See: []string{"counterexample", "liveness"}},
	{Names: []string{"liveness", "liveness property"},
		Sentence: "A liveness property requires something to happen eventually, such as a follower catching up.",
		Doc: "A liveness counterexample ends in steps that repeat forever, or in a state that the system never leaves. mc " +
			"checks liveness under a fairness assumption, which says which actions must eventually run. To list the " +
			"properties, run: mc list properties",
		See: []string{"fairness", "invariant"}},
	{Names: []string{"counterexample", "counterexamples"},
		Sentence: "A counterexample is a sequence of steps from an initial state that violates a property.",
		Doc:      "When an invariant is violated, breadth-first search finds a shortest counterexample.",
		See:      []string{"invariant", "liveness"}},
	{Names: []string{"fairness", "fairness assumption"},
		Sentence: "A fairness assumption says that an action that can run is not postponed forever.",
		Doc: "Under weak fairness, an action that stays enabled is eventually taken. " +
			"Under strong fairness, an action that is enabled infinitely often is eventually taken. " +
			"To list the assumptions, run: mc list fairness",
		See: []string{"liveness"}},
}
