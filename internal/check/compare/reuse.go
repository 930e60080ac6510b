package compare

// This file lets one cell answer another cell of its column. More faults only add traces,
// so a failure extends to the rows with more faults, and a pass to those with fewer.

import (
	"context"
	"slices"

	"mc/internal/check/modes"
	"mc/model"
)

// sharesVerdicts reports whether the output needs nothing from the cell's own search.
func (c *Cell) sharesVerdicts() bool {
	return c.VerdictsOnly && c.Module == "" && !c.HasPredicates() && len(c.Predicates.Set) == 0
}

// inOrderOfSearch is Searches, except that a cell comes last if the expected pass of another cell would contain it.
// Under a time limit, that larger search may not finish, so the rows keep their order.
func (t Table) inOrderOfSearch(ctx context.Context) []*Cell {
	cells := t.Searches()
	if _, hasTimeLimit := ctx.Deadline(); hasTimeLimit {
		return cells
	}
	var first, last []*Cell
	for _, c := range cells {
		if slices.ContainsFunc(cells, c.passesWith) {
			last = append(last, c)
		} else {
			first = append(first, c)
		}
	}
	slices.Reverse(last) // Later rows have more faults.
	return append(first, last...)
}

// decidedBy returns the earlier cell that decides every guarantee of c, or nil.
func (c *Cell) decidedBy(earlier []*Cell) *Cell {
	for _, other := range earlier {
		fails := c.isComparable(other) && other.isWithin(c) && c.hasOnly(model.Violated, other)
		passes := c.passesWith(other) && c.hasOnly(model.Holds, other) && len(other.Report.Outcome.Omissions()) == 0
		if fails || passes {
			return other
		}
	}
	return nil
}

// passesWith reports whether a complete search of another cell is expected to pass, and has every trace of c.
// Without a theorem, a cell also needs its own limited searches with higher bounds.
func (c *Cell) passesWith(other *Cell) bool {
	haveTheorems := c.Scenario.Proof() != nil && other.Scenario.Proof() != nil
	isSearchedInFull := !other.IsLarge() && (other.Smaller() == nil || other.Catalog.Affordable.Hold(other.Values))
	hasEveryTrace := c.isComparable(other) && c.isWithin(other)
	return haveTheorems && isSearchedInFull && hasEveryTrace
}

// isComparable reports whether c may take its verdicts from another cell, which must have the same protocol and invariants.
func (c *Cell) isComparable(other *Cell) bool {
	if c == other || !c.sharesVerdicts() || other.Column() != c.Column() {
		return false
	}
	return !slices.ContainsFunc(c.Guarantees(), func(g modes.Guarantee) bool { return other.Property(g) != c.Property(g) })
}

// hasOnly reports whether every guarantee of c has the verdict v in another cell.
func (c *Cell) hasOnly(v model.Verdict, other *Cell) bool {
	return !slices.ContainsFunc(c.Guarantees(), func(g modes.Guarantee) bool { return other.Result(g).Verdict != v })
}

// isWithin reports whether no parameter of c exceeds that of another cell.
func (c *Cell) isWithin(other *Cell) bool {
	return !slices.ContainsFunc(c.Catalog.Parameters, func(p modes.Parameter) bool { return c.Values[p.Name] > other.Values[p.Name] })
}
