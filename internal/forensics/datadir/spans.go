package datadir

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
)

// span is the offsets from base up to, but excluding, end.
type span struct{ base, end int64 }

func (s span) empty() bool { return s.base >= s.end }

func (s span) within(o span) span { return span{max(s.base, o.base), min(s.end, o.end)} }

func (s span) String() string {
	if s.end-s.base == 1 {
		return fmt.Sprintf("offset %d", s.base)
	}
	return fmt.Sprintf("offsets %d to %d", s.base, s.end-1)
}

// spans is a set of offsets. Its spans are sorted, and neither empty nor adjacent.
type spans []span

// union returns the set of the offsets in list, whose storage it reuses.
func union(list []span) spans {
	slices.SortFunc(list, func(a, b span) int { return cmp.Compare(a.base, b.base) })
	set := spans(list[:0])
	for _, s := range list {
		set = set.with(s)
	}
	return set
}

// with adds s, which must not begin before the last span of the set.
func (set spans) with(s span) spans {
	switch n := len(set); {
	case s.empty():
	case n > 0 && s.base <= set[n-1].end:
		set[n-1].end = max(set[n-1].end, s.end)
	default:
		set = append(set, s)
	}
	return set
}

// split returns the parts of s that are inside and outside the set.
func (set spans) split(s span) (inside, outside spans) {
	first := sort.Search(len(set), func(i int) bool { return set[i].end > s.base })
	for _, o := range set[first:] {
		if o = o.within(s); o.empty() {
			break
		}
		if s.base < o.base {
			outside = append(outside, span{s.base, o.base})
		}
		inside, s.base = append(inside, o), o.end
	}
	if !s.empty() {
		outside = append(outside, s)
	}
	return inside, outside
}
