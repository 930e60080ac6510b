package explorer

// This file divides a level among workers.

import (
	"runtime"
	"sync/atomic"

	"mc/explorer/internal/store"
)

// maxPortion is the largest number of states that a worker takes at a time.
const maxPortion = 1024

// portions is a queue of the parts of one level. Workers call take concurrently.
type portions struct {
	level store.Level
	list  []store.Portion
	next  atomic.Int64
}

// fill cuts a level into about 32 portions for each worker, so that the workers finish at nearly the same time.
func (p *portions) fill(level store.Level, workers int) {
	p.set(level, level.Cut(min(maxPortion, max(16, level.Size()/uint64(32*workers)))))
}

func (p *portions) set(level store.Level, list []store.Portion) {
	p.level, p.list = level, list
	p.next.Store(0)
}

// finished reports whether the workers have taken every portion.
func (p *portions) finished() bool { return p.next.Load() >= int64(len(p.list)) }

// take returns the next portion, if there is one.
func (p *portions) take() (store.Portion, bool) {
	if runtime.GOOS == "js" {
		runtime.Gosched() // A browser has one thread, which must also report progress and notice the timeout.
	}
	i := p.next.Add(1) - 1
	if i >= int64(len(p.list)) {
		return store.Portion{}, false
	}
	return p.list[i], true
}
