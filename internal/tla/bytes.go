package tla

// This file estimates the memory of the workers, and limits that of compiled code.

// codeBytesWithin returns the memory that compiled code may take of the free memory. Zero means no limit.
func codeBytesWithin(memory uint64) uint64 {
	const share, least = 3, 8 << 20
	if memory == 0 {
		return 0
	}
	return max(least, memory/share)
}

// bytes implements transition.System.WorkerBytes. The worker may be nil.
func (w *worker) bytes() uint64 {
	if w == nil {
		return 0
	}
	bytes := w.permuter.Bytes() + w.examiner.bytes()
	for _, m := range w.machines {
		bytes += m.Bytes()
	}
	if a := w.auditor; a != nil {
		bytes += a.machine.Bytes() + a.permuter.Bytes()
	}
	return bytes
}

// bytes implements transition.System.WorkerBytes.
func (w *flatWorker) bytes() uint64 {
	return w.machine.Bytes() + w.examiner.bytes() + w.base.WorkerBytes()
}

// codeBytes implements transition.System.CodeBytes.
func (c *compilation) codeBytes() uint64 { return c.spec.program.CodeBytes() + c.program.CodeBytes() }
