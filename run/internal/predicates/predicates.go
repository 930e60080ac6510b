// Package predicates recovers the questions of a check from its trace.
package predicates

import (
	"mc/internal/core"
	"mc/model"
	"mc/model/ask"
	"mc/traces"
)

// Of returns the predicates that the check of a trace added to its model.
func Of(f *traces.File) (list []ask.Question) {
	for _, q := range f.Asked {
		isGoal := q.Kind == model.Reachable.String() || q.Kind == model.ReachableStep.String()
		list = append(list, ask.Question{Name: q.Name, Goal: isGoal, Text: q.Text, EventuallyAlways: core.IsProgressKind(q.Kind)})
	}
	return list
}
