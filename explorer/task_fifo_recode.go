package explorer

// This file lets tasks expand states in another encoding (see transition.Recoder). The files keep
// the original encoding, so each process chooses its own. A worker encodes each state that it
// visits, and decodes only the successors that it has not just written.

import (
	"slices"
	"sync"
	"sync/atomic"

	"mc/model/transition"
)

const (
	// The Recoder is asked before each task, and whenever the visits have doubled, but by at least leastRound.
	// More calls would not pay, because a change of encoding makes the workers forget what they have written.
	leastRound = 256
	// A worker keeps at most maxSamples states of about the latest half of its visits, at least sampleInterval apart.
	sampleInterval, maxSamples = 7, 1024
)

// taskEncoding is the encoding of one copy of the model.
type taskEncoding struct {
	recoder   transition.Recoder   // may be nil
	system    *transition.System   // nil for the original encoding
	restoring *transition.Recoding // from that of system
	seed      uint64               // for the hashes of its keys

	visited  atomic.Uint64
	roundEnd uint64 // a value of visited
}

// savedNotes describes the encoding of one copy of the model after some visits.
type savedNotes struct {
	Visited uint64
	Notes   []string
}

// describe returns nil if e is nil or has no Recoder.
func (e *taskEncoding) describe() *savedNotes {
	if e == nil || e.recoder == nil {
		return nil
	}
	return &savedNotes{e.visited.Load(), e.recoder.Notes()}
}

// busier returns the notes that describe more visits. Either may be nil.
func busier(a, b *savedNotes) *savedNotes {
	if a == nil || b != nil && b.Visited >= a.Visited {
		return b
	}
	return a
}

// notes describes the encoding of a search in files. The receiver may be nil.
func (n *savedNotes) notes(m *transition.System) []string {
	if n == nil {
		return m.EncodingNotes(nil, "no task has reported a compilation")
	}
	return append([]string{"The files hold ordinary values, and each process compiles for itself. The busiest process reported:"}, n.Notes...)
}

// recode asks the Recoder for the encoding of the next visits. No worker may run.
func (t *visitTask) recode(workers []*visitor) error {
	e := t.encoding
	visited := e.visited.Load()
	e.roundEnd = visited + max(leastRound, visited)
	var samples [][]uint64
	frontier := uint64(len(t.positions)) * uint64(t.slices-min(t.slices, int(t.taken.Load()))) / uint64(t.slices)
	for _, w := range workers {
		samples, frontier = append(samples, w.samples.states...), frontier+uint64(len(w.rest))
	}
	if e.recoder == nil || len(samples) == 0 || frontier == 0 || !t.expands {
		return nil
	}
	encode := func(from, to transition.Ptr) { t.model.Copy(to, from) }
	if e.system != nil {
		encode = e.restoring.NewInverse()
	}
	ahead := sync.OnceValue(func() [][]uint64 {
		return workers[0].sampleAhead(t.positions[len(t.positions)-min(len(t.positions), int(frontier)):])
	})
	state := func(rank uint64, to transition.Ptr) {
		from := samples
		if rank >= visited && len(ahead()) > 0 {
			from = ahead()
		}
		encode(transition.PtrOf(&from[rank%uint64(len(from))][0]), to)
	}
	var next *transition.Recoding
	err := t.model.NewStepper(transition.Exact).Guard(func() {
		next = e.recoder.Recode(transition.Progress{States: visited + frontier, Frontier: frontier, Workers: len(workers), State: state, Halted: t.aborted.Load})
	})
	switch {
	case err != nil: // The table of values is full.
		e.recoder = nil
	case next == nil:
	case next.Err != nil:
		return t.s.wrongEncoding(next.Err)
	case next.System == t.model:
		e.system = nil
	default:
		if e.system, e.restoring, e.seed = next.System, e.recoder.Restore(), seed(); e.restoring.NewInverse == nil {
			e.system, e.recoder = nil, nil
		}
	}
	return nil
}

// sampleAhead reads evenly spaced runs of the states at some positions. The states of a level resemble
// their neighbors, so a layout that fits only the visited ones would miss much of a task.
func (w *visitor) sampleAhead(positions []uint64) (states [][]uint64) {
	const maxRuns, runLength, leastDistance = 32, 32, 4096 // Each run needs a block.
	t, runs := w.task, min(maxRuns, len(positions)/leastDistance)
	defer w.in.Close()
	for i := 0; i < runs && w.codec != nil && t.model.SideData.Bytes() < t.threshold.Load()/2; i++ {
		for _, position := range positions[(2*i+1)*len(positions)/(2*runs):][:runLength] {
			state, _, err := w.in.State(w.codec, position)
			if err != nil { // The visit of that state reports the error.
				return states
			}
			states = append(states, slices.Clone(state))
		}
	}
	return states
}

// visitSamples is a ring of visited states in the original encoding.
type visitSamples struct {
	states     [][]uint64
	added, due int // due is a number of visits
}

func (s *visitSamples) add(state []uint64, visits int) {
	if len(s.states) < maxSamples {
		s.states = append(s.states, slices.Clone(state))
	} else {
		copy(s.states[s.added%maxSamples], state)
	}
	s.added, s.due = s.added+1, visits+max(sampleInterval, visits/(2*maxSamples))
}

// recodedVisitor is the part of a visitor that depends on the encoding.
type recodedVisitor struct {
	of             *transition.System // the taskEncoding.system that the other fields belong to
	system         *transition.System
	encode, decode func(from, to transition.Ptr)
	state          []uint64 // encoded
	successor      []uint64 // decoded
}

// adoptEncoding returns the worker's System for the current encoding.
func (w *visitor) adoptEncoding() *transition.System {
	switch e := w.task.encoding; {
	case e.system == nil:
		w.recoded = nil
		return w.m
	case w.recoded == nil || w.recoded.of != e.system:
		w.recoded = &recodedVisitor{of: e.system, system: e.system.ForWorker(), encode: e.restoring.NewInverse(), decode: e.restoring.NewConverter(),
			state: make([]uint64, e.system.Words()), successor: make([]uint64, w.m.Words())}
		w.recoded.system.SetInterrupt(w.task.aborted.Load)
	}
	return w.recoded.system
}

// encoded returns a state that the worker visits in the current encoding.
func (w *visitor) encoded(state []uint64) []uint64 {
	if w.visits >= w.samples.due {
		w.samples.add(state, w.visits)
	}
	if w.visits++; w.recoded == nil {
		return state
	}
	clear(w.recoded.state)
	w.recoded.encode(transition.PtrOf(&state[0]), transition.PtrOf(&w.recoded.state[0]))
	return w.recoded.state
}

// decoded returns a state in the original encoding. The result is valid until the next call.
func (w *visitor) decoded(state []uint64) []uint64 {
	if w.recoded == nil {
		return state
	}
	clear(w.recoded.successor)
	w.recoded.decode(transition.PtrOf(&state[0]), transition.PtrOf(&w.recoded.successor[0]))
	return w.recoded.successor
}
