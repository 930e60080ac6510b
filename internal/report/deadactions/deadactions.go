// Package deadactions names the actions that were never possible in a search.
package deadactions

import (
	"slices"

	"mc/explorer"
	"mc/model/transition"
)

// Finished reports whether a search of sys has expanded every state within the model's constraints.
// Only such a search shows that an action is dead.
func Finished(sys *transition.System, r *explorer.Result[transition.State]) bool {
	hasStatesLeft := r.Cut.Frontier > 0 // The model has ended the search.
	followsOneDraw := sys.Source != nil && sys.Source.Draws
	omitsStates := r.Restriction != "" || hasStatesLeft || followsOneDraw
	return r.Exhaustive || r.Complete && !omitsStates
}

// Of returns the dead actions of a finished search, except the rules that the constants of a Go model disable.
// A step counts even if a constraint excludes it, so such an action is not dead.
func Of(actions []explorer.ActionCount, inner transition.InnerActions) (names []string) {
	for _, a := range actions {
		isExcused := slices.Contains(inner.Exempt, a.Rule) || slices.Contains(inner.Undecided, a.Rule)
		if !IsTaken(a, inner) && !a.Absent && !isExcused {
			names = append(names, a.Rule)
		}
	}
	return append(names, inner.Dead...)
}

// IsTaken reports whether a search took an action, under its own name or inside the step of another.
func IsTaken(a explorer.ActionCount, inner transition.InnerActions) bool {
	return a.Fired > 0 || slices.Contains(inner.Possible, a.Rule)
}

// WithoutSwitchedOff returns a finding for which [Of] omits the actions that the constants rule out.
func WithoutSwitchedOff(inner transition.InnerActions) transition.InnerActions {
	inner.Exempt = slices.Concat(inner.Exempt, inner.SwitchedOff)
	inner.Dead = slices.DeleteFunc(slices.Clone(inner.Dead), func(name string) bool { return slices.Contains(inner.SwitchedOff, name) })
	return inner
}

// SwitchedOff returns the actions that the constants rule out in each of several searches.
func SwitchedOff(searches []transition.InnerActions) []string {
	return slices.DeleteFunc(slices.Clone(searches[0].SwitchedOff), func(name string) bool {
		return slices.ContainsFunc(searches, func(other transition.InnerActions) bool { return !slices.Contains(other.SwitchedOff, name) })
	})
}

// StillDead returns the dead inner actions of one finished search that another has not taken either.
func StillDead(first, other transition.InnerActions) []string {
	return slices.DeleteFunc(slices.Clone(first.Dead), func(name string) bool {
		return slices.Contains(other.Possible, name) || slices.Contains(other.Undecided, name)
	})
}

// Undecided returns the inner actions that one of several searches has left undecided, and that none has taken.
func Undecided(searches []transition.InnerActions) (names []string) {
	for _, search := range searches {
		for _, name := range search.Undecided {
			takes := func(other transition.InnerActions) bool { return slices.Contains(other.Possible, name) }
			if !slices.Contains(names, name) && !slices.ContainsFunc(searches, takes) {
				names = append(names, name)
			}
		}
	}
	return names
}

// AnyState is the scope of a warning about one search.
const AnyState = "in any explored state"

// Warning returns the sentence for a list of dead actions.
func Warning(scope, list string) string {
	return "these actions were never possible " + scope + ": " + list
}

// UndecidedWarning returns the sentence for a list of inner actions that may be dead.
func UndecidedWarning(list string) string {
	return "these actions may never have been possible, but mc could not examine every state for them: " + list
}
