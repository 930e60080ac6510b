package datadir

import "slices"

// compare returns the offsets at which two replicas have different records, and
// those at which they have the same records with different leader epochs. It
// compares the content from the offset from on, between the run boundaries that
// the replicas share; skipped reports that it left out some of that content.
// Everywhere, it compares the epochs and the boundaries of the runs' last batches,
// which compaction preserves.
//
// The last offset to which both replicas give the same epoch precedes common.
// A follower truncates by epochs, so it keeps every difference before common.
func compare(a, b []run, from int64) (different, relabeled spans, common int64, skipped bool) {
	var byEpoch, same, wanted []span
	bySum := compareOriginals(a, b)
	// The sums cover the runs since the common boundary start, unless start is -1.
	start, sumA, sumB := int64(-1), uint64(0), uint64(0)
	var previous int64
	for len(a) > 0 && len(b) > 0 {
		x, y := a[0], b[0]
		if both := x.within(y.span); !both.empty() {
			if x.epoch != y.epoch {
				byEpoch = append(byEpoch, both)
			} else {
				common, wanted = both.end, append(wanted, span{max(both.base, from), both.end})
			}
			switch {
			case x.sparse || y.sparse || both.base < from:
				start = -1
			case x.base == y.base:
				start, sumA, sumB = x.base, 0, 0
			case both.base != previous:
				start = -1
			}
			previous = both.end
			if x.epoch == y.epoch && (x.splits(y) || y.splits(x)) {
				if start >= 0 {
					both.base = start
				}
				bySum = append(bySum, both)
			}
		} else {
			start = -1
		}
		if x.end <= y.end {
			a, sumA = a[1:], sumA+x.sum
		}
		if y.end <= x.end {
			b, sumB = b[1:], sumB+y.sum
		}
		if x.end == y.end && start >= 0 && sumA == sumB {
			same = append(same, span{start, x.end})
		} else if x.end == y.end && start >= 0 {
			bySum = append(bySum, span{start, x.end})
		}
	}
	epochs, equal := union(byEpoch), union(same)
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
	for _, s := range union(wanted) {
		_, outside := compared.split(s)
		skipped = skipped || outside != nil
	}
	return union(different), relabeled, common, skipped
}

// compareOriginals finds differences in the batches that no cleaner has rewritten. It compares
// the runs between two common boundaries if both replicas kept the same batches there,
// and otherwise only the last batch.
func compareOriginals(a, b []run) (different []span) {
	var start int64
	var inA, inB digest // since start
	for len(a) > 0 && len(b) > 0 {
		x, y := a[0], b[0]
		if x.base == y.base {
			start, inA, inB = x.base, digest{}, digest{}
		}
		if x.end <= y.end {
			a, inA = a[1:], inA.plus(x.originals)
		}
		if y.end <= x.end {
			b, inB = b[1:], inB.plus(y.originals)
		}
		if x.end != y.end {
			continue
		}
		if inA.contradicts(inB) {
			different = append(different, span{start, x.end})
		} else if x.lastOriginal.contradicts(y.lastOriginal) {
			different = append(different, span{x.last, x.end})
		}
		start, inA, inB = x.end, digest{}, digest{}
	}
	return different
}

// splits reports whether r ends inside the last batch of o.
func (r run) splits(o run) bool { return o.last < r.end && r.end < o.end }
