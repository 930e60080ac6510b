package explorer

// This file tracks which properties a search has decided.

import (
	"cmp"
	"slices"

	"mc/explorer/internal/expand"
	"mc/model"
	"mc/model/transition"
)

// decision holds the findings about one property.
type decision struct {
	expand.Decision
	states  [][]uint64 // of the trace, as the engine stores them
	path    *transition.Path
	witness string
	fates   []*fate // of a liveness property: one for each of its instances
}

// shared returns the decisions in the form that package expand uses.
func (s *search) shared() []*expand.Decision {
	all := make([]*expand.Decision, len(s.decisions))
	for i, d := range s.decisions {
		all[i] = &d.Decision
		for _, other := range s.decisions {
			if d.Preferred == nil && s.prefers(other, d) {
				d.Preferred = &other.Decision
			}
		}
	}
	return all
}

// roster returns the properties to check from now on.
func (s *search) roster() *expand.Roster { return expand.Open(s.shared(), s.counts()) }

// settled reports whether the search need not continue, because of what it has found.
func (s *search) settled() bool {
	if s.opt.KeepGoing || len(s.decisions) == 0 {
		return false
	}
	for _, d := range s.decisions {
		if d.Length == 0 && !d.violatedEarly() && !s.superseded(d) {
			return s.stoppedAtFirst()
		}
	}
	return true
}

// superseded reports whether the invariant that Options.SupersededBy prefers to d is violated.
func (s *search) superseded(d *decision) bool {
	return slices.ContainsFunc(s.decisions, func(other *decision) bool { return other.Length > 0 && s.prefers(other, d) })
}

// prefers reports whether a violation of first supersedes second.
func (s *search) prefers(first, second *decision) bool {
	by, name := s.opt.SupersededBy, first.Property.Name
	return by[second.Property.Name] == name && by[name] == "" && first.Property.Kind == model.Always && second.Property.Kind == model.Always
}

// over reports whether nothing is left to search.
func (s *search) over() bool { return s.record.Complete || s.settled() }

// stoppedAtFirst reports whether Options.StopAtFirst has ended the search.
func (s *search) stoppedAtFirst() bool {
	return s.opt.StopAtFirst && slices.ContainsFunc(s.decisions, func(d *decision) bool {
		return d.Length > 0 && !d.Property.Kind.IsGoal() || d.violatedEarly()
	})
}

// stopsAt reports whether a find for property i ends the search at once.
func (s *search) stopsAt(i int) bool {
	return s.opt.StopAtFirst && !s.decisions[i].Property.Kind.IsGoal()
}

// decide closes the properties that have a find in the level at the given depth. It returns
// the length of the longest of their traces.
func (s *search) decide(depth int, find func(property int) expand.Find) (longest int) {
	for i, d := range s.decisions {
		f := find(i)
		if f.At == expand.Nowhere || d.Length > 0 {
			continue
		}
		d.Find, d.Length = f, depth
		if f.At != expand.AtState {
			d.Length++
		}
		longest = max(longest, d.Length)
	}
	if longest > 0 {
		s.showViolation()
	}
	return longest
}

// withTraces returns the decisions of the violated safety properties and the reached goals.
func (s *search) withTraces() []*decision {
	return slices.DeleteFunc(slices.Clone(s.decisions), func(d *decision) bool { return d.Length == 0 })
}

// violated returns the violated safety properties, ordered by trace length.
func (s *search) violated() []*decision {
	list := slices.DeleteFunc(s.withTraces(), func(d *decision) bool { return d.Property.Kind.IsGoal() || s.superseded(d) })
	slices.SortStableFunc(list, func(a, b *decision) int {
		return cmp.Or(cmp.Compare(a.Length, b.Length), cmp.Compare(a.Property.Kind, b.Property.Kind),
			cmp.Compare(b.Find.At, a.Find.At), cmp.Compare(a.Find.Rank, b.Find.Rank))
	})
	return list
}
