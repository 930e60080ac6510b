package load

// This file keeps the TLA+ specifications of a command out of memory while no search uses them.

import (
	"context"

	"mc/internal/base/budget"
	"mc/internal/check/registry"
	"mc/model/transition"
)

// keeperOf returns the ModuleCache of a TLA+ specification, or one that does nothing.
func keeperOf(entry *registry.Entry) transition.ModuleCache {
	if entry != nil && entry.Keeper() != nil {
		return entry.Keeper()
	}
	return noKeeper{}
}

type noKeeper struct{}

func (noKeeper) Get() (any, error) { return nil, nil }
func (noKeeper) Hold()             {}
func (noKeeper) Release()          {}
func (noKeeper) Discard()          {}

func (noKeeper) Definition(string) (string, int) { return "", 0 }

// Definitions returns [transition.ModuleCache.Definition] of the target's specification.
func (t *Target) Definitions() func(property string) (file string, line int) {
	return keeperOf(t.Entry).Definition
}

// Keeper controls when the target's specification is in memory. It does nothing unless the request has Releases.
func (t *Target) Keeper() transition.ModuleCache {
	if !t.releases {
		return noKeeper{}
	}
	return keeperOf(t.Entry)
}

// Keeper controls when the control's specification is in memory.
func (c Control) Keeper() transition.ModuleCache { return keeperOf(c.Entry) }

// A waitingRoom is the memory for the specifications that are loaded before their search.
// It saves a small suite from loading each of them twice.
type waitingRoom struct{ bytes int64 }

// emptyModuleBytes estimates the memory of a loaded specification, apart from its values.
const emptyModuleBytes = 4 << 20

func newWaitingRoom(ctx context.Context, specs int) *waitingRoom {
	const most, share = 64 << 20, 32
	if specs > 4*most/emptyModuleBytes { // The room would save little.
		return new(waitingRoom)
	}
	if memory := budget.Memory(ctx); memory > 0 {
		return &waitingRoom{int64(min(most, memory/share))}
	}
	return &waitingRoom{most}
}

// admit releases the specification of an entry unless it fits. A nil waitingRoom admits every one.
func (w *waitingRoom) admit(entry *registry.Entry) {
	if w == nil {
		return
	}
	module := entry.Module()
	if module == nil {
		return
	}
	if bytes := emptyModuleBytes + module.System().SideData.Bytes(); bytes <= w.bytes {
		w.bytes -= bytes
	} else {
		keeperOf(entry).Release()
	}
}
