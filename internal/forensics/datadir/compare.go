package datadir

import "slices"

// compare returns the offsets at which two replicas have different records, and
// those at which they have the same records with different leader epochs. It
// compares the original batches between two common run boundaries if both replicas
// kept the same ones there, and otherwise only the last batch; skipped reports that
// it left out some content from the offset from on.
// Everywhere, it compares the epochs and the boundaries of the runs' last batches,
// which compaction preserves.
//
// The last offset to which both replicas give the same epoch precedes common.
// A follower truncates by epochs, so it keeps every difference before common.
func compare(a, b []run, from int64) (different, relabeled spans, common int64, skipped bool) {
	var epochs, bySum, equal, wanted spans
	if len(a) == 0 || len(b) == 0 {
		return nil, nil, 0, false
	}
	start := max(a[0].base, b[0].base) // the last common boundary
	var inA, inB digest                // since start
	for len(a) > 0 && len(b) > 0 {
		x, y := a[0], b[0]
		both := x.within(y.span)
		if x.base == y.base {
			start, inA, inB = both.base, digest{}, digest{}
		}
		if x.epoch != y.epoch {
			epochs = epochs.with(both)
		} else if !both.empty() {
			common, wanted = both.end, wanted.with(span{max(both.base, from), both.end})
			if x.splits(y) || y.splits(x) {
				bySum = append(bySum, span{start, both.end})
			}
		}
		if x.end <= y.end {
			a, inA = a[1:], inA.plus(x.originals)
		}
		if y.end <= x.end {
			b, inB = b[1:], inB.plus(y.originals)
		}
		switch s := (span{start, x.end}); {
		case x.end != y.end:
			continue
		case inA == inB && inA.covers(s):
			equal = equal.with(s)
		case inA.contradicts(inB):
			bySum = append(bySum, s)
		case x.lastOriginal.contradicts(y.lastOriginal):
			bySum = append(bySum, span{x.last, x.end})
		}
		start, inA, inB = x.end, digest{}, digest{}
	}
	for _, s := range epochs {
		inside, outside := equal.split(s)
		relabeled, different = append(relabeled, inside...), append(different, outside...)
	}
	for _, s := range bySum {
		// Epochs locate a difference exactly, and sums only to within a stride.
		if inside, _ := epochs.split(s); inside == nil {
			different = append(different, s)
		}
	}
	compared := union(slices.Concat(equal, different))
	for _, s := range wanted {
		_, outside := compared.split(s)
		skipped = skipped || outside != nil
	}
	return union(different), relabeled, common, skipped
}

// splits reports whether r ends inside the last batch of o.
func (r run) splits(o run) bool { return o.last < r.end && r.end < o.end }
