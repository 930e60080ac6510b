package sat

const (
	activityDecay = 0.95
	maxActivity   = 1e100
)

// activityHeap orders variables by how often they took part in recent conflicts.
type activityHeap struct {
	activity  []float64
	position  []int32 // in heap, or -1
	heap      []int32
	increment float64
}

// add adds a new variable.
func (h *activityHeap) add() {
	h.activity, h.position = append(h.activity, 0), append(h.position, -1)
	h.increment = max(h.increment, 1)
	h.push(int32(len(h.position) - 1))
}

// push inserts v, unless the heap has it.
func (h *activityHeap) push(v int32) {
	if h.position[v] < 0 {
		h.heap = append(h.heap, v)
		h.raise(v, int32(len(h.heap)-1))
	}
}

// pop removes the most active variable.
func (h *activityHeap) pop() int32 {
	top, n := h.heap[0], int32(len(h.heap)-1)
	last, i := h.heap[n], int32(0)
	for child := int32(1); child < n; child = 2*i + 1 {
		if child+1 < n && h.activity[h.heap[child+1]] > h.activity[h.heap[child]] {
			child++
		}
		if h.activity[h.heap[child]] <= h.activity[last] {
			break
		}
		h.place(h.heap[child], i)
		i = child
	}
	h.place(last, i)
	h.heap, h.position[top] = h.heap[:n], -1
	return top
}

func (h *activityHeap) place(v, i int32) { h.heap[i], h.position[v] = v, i }

// raise moves v from position i toward the root.
func (h *activityHeap) raise(v, i int32) {
	for ; i > 0 && h.activity[h.heap[(i-1)/2]] < h.activity[v]; i = (i - 1) / 2 {
		h.place(h.heap[(i-1)/2], i)
	}
	h.place(v, i)
}

func (h *activityHeap) bump(v int32) {
	h.activity[v] += h.increment
	if h.position[v] >= 0 {
		h.raise(v, h.position[v])
	}
}

// decay makes later bumps count more than earlier ones.
func (h *activityHeap) decay() {
	h.increment /= activityDecay
	if h.increment > maxActivity {
		for v := range h.activity {
			h.activity[v] /= maxActivity
		}
		h.increment /= maxActivity
	}
}
