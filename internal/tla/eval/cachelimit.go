package eval

import "sync/atomic"

// minCacheBytes is the cache size that a Program may use under any limit.
const minCacheBytes = 2 << 20

// cacheLimit bounds the total growth of the caches of all machines of a Program.
type cacheLimit struct{ limit, used atomic.Int64 }

// LimitCaches limits how much the caches of all machines grow from now on. Zero leaves
// only the limit for each Machine. Caches affect speed, but not results.
func (p *Program) LimitCaches(bytes int64) {
	if bytes > 0 {
		bytes = max(bytes, minCacheBytes)
	}
	p.caches.limit.Store(bytes)
	p.caches.used.Store(0)
}

// reserve reports whether a cache may grow by the given number of bytes.
func (c *cacheLimit) reserve(bytes int) bool {
	limit := c.limit.Load()
	if limit == 0 {
		return true
	}
	used := c.used.Load()
	return used+int64(bytes) <= limit && c.used.CompareAndSwap(used, used+int64(bytes))
}
