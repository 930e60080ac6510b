package value

// This file applies the limits on time and memory to operations that work outside the
// arena, such as reading a file or building a text.

const (
	// loanUnit is the granularity of Borrow, so that small operations share no counter.
	loanUnit = 64 << 10
	// maxBorrowed applies even if the table has no limit.
	maxBorrowed = 2 * arenaBytes
	// paceBytes is the amount of text between two checks for cancellation.
	paceBytes = 1 << 16
)

// CheckCancelled lets Poll end the operation if the evaluation was cancelled.
func (h *Heap) CheckCancelled() {
	if h.paced = 0; h.Poll != nil {
		h.Poll(0)
	}
}

// Pace accounts for processing some bytes, and periodically calls CheckCancelled.
func (h *Heap) Pace(bytes int) {
	if h.paced += bytes; h.paced >= paceBytes {
		h.CheckCancelled()
	}
}

// Borrowed returns the argument with which Repay undoes all later calls of Borrow.
func (h *Heap) Borrowed() int64 { return h.borrowed }

// Borrow counts memory that the caller is about to allocate against the limit of the table.
// The caller must have deferred Repay.
func (h *Heap) Borrow(bytes int) {
	if h.Pace(bytes); h.borrowed+int64(bytes) > maxBorrowed {
		FailAs(Limit, "the intermediate text of one operator needs more than %d MiB", maxBorrowed>>20)
	}
	h.Repay(h.borrowed + int64(bytes))
}

// Repay returns the memory that was borrowed since the call of Borrowed that gave total.
func (h *Heap) Repay(total int64) {
	if units := total/loanUnit - h.borrowed/loanUnit; units != 0 {
		h.table.charge(units * loanUnit)
	}
	h.borrowed = total
}

// Grow is slices.Grow with borrowed memory. A buffer that it replaces stays counted,
// because the garbage collector may not free it soon.
func (h *Heap) Grow(text []byte, n int) []byte {
	if h.Pace(n); len(text)+n <= cap(text) {
		return text
	}
	size := max(len(text)+n, 2*cap(text), 64)
	h.Borrow(size)
	return append(make([]byte, 0, size), text...)
}

// Append is append with borrowed memory.
func (h *Heap) Append(text []byte, s string) []byte { return append(h.Grow(text, len(s)), s...) }

// TextLimit returns the length of a text that fits in the remaining memory even if it is
// copied several times. The result does not exceed most.
func (h *Heap) TextLimit(most int) int {
	if limit := h.table.limit.Load(); limit > 0 {
		return int(min(int64(most), max(1<<20, (limit-h.table.Bytes())/8)))
	}
	return most
}
