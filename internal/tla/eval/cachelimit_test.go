package eval

import (
	"testing"

	"mc/internal/test/testtier"
)

func TestCachesStayWithinLimit(t *testing.T) {
	testtier.Long(t)
	spec := modelOf(`Next == \E d \in 1..20 : x' = (x + d * d + Cardinality({i \in 1..9 : i < x})) % 100000 /\ UNCHANGED <<y, z>>`, "")
	grown := func(limit int64) (bytes int) {
		p := must(Compile(spec, Options{}))
		p.LimitCaches(limit)
		for range 8 {
			m := p.NewMachine()
			s := initial(m)
			for i := range 20_000 {
				s[0] = m.heap.Int(i / 4)
				must(0, m.Next(s, func(int, State) bool { return true }))
			}
			bytes += m.memoBytes
		}
		return bytes
	}
	if free, limited := grown(0), grown(1); free <= minCacheBytes || limited > minCacheBytes {
		t.Errorf("the caches grew by %d bytes without a limit, and by %d bytes with a limit of %d", free, limited, minCacheBytes)
	}
}
