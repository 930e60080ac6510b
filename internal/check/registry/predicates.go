package registry

// This file recovers the questions of a check from its trace.

import (
	"mc/model"
	"mc/model/predicate"
	"mc/model/transition"
	"mc/traces"
)

// PredicatesOf returns the predicates that the check of a trace added to its model.
func PredicatesOf(f *traces.File) (list []predicate.Question) {
	for _, q := range f.Asked {
		isGoal := q.Kind == model.Reachable.String() || q.Kind == model.ReachableStep.String()
		list = append(list, predicate.Question{Name: q.Name, Goal: isGoal, Text: q.Text, EventuallyAlways: transition.IsLivenessKind(q.Kind)})
	}
	return list
}
