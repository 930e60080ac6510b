// Package invariants keeps the former names of the property constructors in
// package model. Its subpackages hold the properties of particular models.
package invariants

import "mc/model"

// Always returns an invariant.
//
// Deprecated: Use [model.Invariant].
func Always[S comparable](name, doc string, check func(s *S) error) model.Property[S] {
	return model.Invariant(name, doc, check)
}

// Step returns an action property.
//
// Deprecated: Use [model.ActionProperty].
func Step[S comparable](name, doc string, check func(before *S, a model.Action, after *S) error) model.Property[S] {
	return model.ActionProperty(name, doc, check)
}

// Reachable returns a reachability goal.
//
// Deprecated: Use [model.Goal].
func Reachable[S comparable](name, doc string, goal func(s *S) bool) model.Property[S] {
	return model.Goal(name, doc, goal)
}
