package ahead

// This file divides the workers and the memory among the running tasks.

import (
	"cmp"
	"context"
	"runtime"
)

// leastMemory is the smallest share with which a task starts beside others.
const leastMemory = 32 << 20

// Limits are the resources that all tasks of a command share.
type Limits struct {
	Workers int    // 0 means one for each CPU
	Tasks   int    // the number that may run at a time; 0 means one for each worker
	Memory  uint64 // bytes; 0 means no limit
}

// Within returns a context whose queues may start tasks early. Only one goroutine may use it for a queue.
func Within(ctx context.Context, l Limits) context.Context {
	p := &pool{workers: cmp.Or(l.Workers, runtime.GOMAXPROCS(0)), busy: 1}
	p.changed.L, p.slots = &p.mutex, cmp.Or(l.Tasks, p.workers)
	counted := l.Memory - HeapPart(l.Memory)
	if l.Memory > 0 {
		p.slots = int(min(uint64(p.slots), counted/leastMemory))
	}
	if p.slots <= 1 {
		return ctx
	}
	p.memory = counted / uint64(p.slots)
	return context.WithValue(ctx, contextKey{}, &attempt{pool: p, isAwaited: true})
}

// HeapPart returns the part of a memory limit that is left for the tasks that do not count their memory, such as proofs.
// They watch the heap of the whole process, so they have that part together.
func HeapPart(memory uint64) uint64 { return memory / 2 }

// A Share is the part of the machine that one task may use. The zero Share is the whole machine.
type Share struct{ attempt *attempt }

// ShareOf returns the share of the task that ctx belongs to.
func ShareOf(ctx context.Context) Share {
	if a := attemptOf(ctx); a != nil && a.isShared && !a.isOver.Load() {
		return Share{a}
	}
	return Share{}
}

// IsWhole reports whether no other task runs before this one ends.
func (s Share) IsWhole() bool { return s.attempt == nil }

// IsDue reports whether the outermost loop waits for the task, so that its progress matters to the user.
func (s Share) IsDue() bool {
	if s.IsWhole() {
		return true
	}
	s.attempt.pool.mutex.Lock()
	defer s.attempt.pool.mutex.Unlock()
	return s.attempt.firstEarly() == nil
}

// Memory lowers a limit in bytes to the share. Zero means no limit.
func (s Share) Memory(limit uint64) uint64 {
	if s.IsWhole() || s.attempt.pool.memory == 0 {
		return limit
	}
	return min(s.attempt.pool.memory, cmp.Or(limit, s.attempt.pool.memory))
}

// Workers returns how many of the wanted workers the task may use now. It should ask again for each step of its work.
// The task that is due can claim half of the workers, so that the first result comes soon.
func (s Share) Workers(wanted int) int {
	if s.IsWhole() {
		return wanted
	}
	p := s.attempt.pool
	p.mutex.Lock()
	defer p.mutex.Unlock()
	isDue := s.attempt.firstEarly() == nil
	if isDue {
		p.claimed = min(wanted, p.workers/2)
		p.startEarly()
	}
	if p.busy <= 1 {
		return min(wanted, p.workers)
	}
	others := p.busy - 1
	each := max(1, (p.workers-max(p.claimed, p.workers/p.busy))/others)
	if isDue {
		return min(wanted, max(1, p.workers-others*each))
	}
	return min(wanted, each)
}

// GiveUp cancels a task that has only a part of the machine, so that it runs again alone. It reports whether it has done so.
// Work calls it when a limit on time or memory stops it, and before an effect that must happen only once.
func (s Share) GiveUp() bool {
	if s.IsWhole() {
		return false
	}
	s.attempt.giveUp()
	return true
}
