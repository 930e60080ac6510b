package eval

// This file estimates the memory of code and of machines, for the memory limit of a search.

import (
	"errors"
	"slices"
	"unsafe"

	"mc/internal/tla/value"
)

// ErrCodeSize reports that a Specializer has exceeded the limit of LimitCode.
var ErrCodeSize = errors.New("the compiled code would not fit in the memory limit")

const (
	// nodeBytes includes the node's closures and its entries in the maps of a compilation.
	nodeBytes = int(unsafe.Sizeof(node{})) + 256
	// operationBytes is the memory of an operation of the compiler that uses a Specializer.
	operationBytes = 256
	pointerBytes   = 8
)

// CodeBytes returns the memory of the code of p. It is safe for concurrent use.
func (p *Program) CodeBytes() uint64 { return p.codeBytes.Load() }

// CodeBytes returns the memory of the terms and their code. It is safe for concurrent use.
func (sp *Specializer) CodeBytes() uint64 { return sp.l.program.CodeBytes() }

// LimitCode makes the methods of sp fail once CodeBytes exceeds a limit. Zero means no limit.
func (sp *Specializer) LimitCode(bytes uint64) { sp.l.program.maxCodeBytes = bytes }

func (p *Program) chargeNode(n *node) {
	pointers := cap(n.args) + cap(n.free)
	sharesPaths := func(a *node) bool { return unsafe.SliceData(a.paths) == unsafe.SliceData(n.paths) }
	if !slices.ContainsFunc(n.args, sharesPaths) {
		pointers += cap(n.paths)
	}
	p.chargeCode(nodeBytes + pointerBytes*pointers)
}

func (p *Program) chargeCode(bytes int) {
	if p.codeBytes.Add(uint64(bytes)) > p.maxCodeBytes && p.maxCodeBytes > 0 {
		panic(abort{ErrCodeSize})
	}
}

// Bytes returns the memory of m that Program.LimitCaches does not limit.
func (m *Machine) Bytes() uint64 {
	return uint64(value.HeapBytes + m.firstCacheBytes + cap(m.memos)*int(unsafe.Sizeof(memoTable{})))
}
