package fair

import "math"

// accepted marks the number of a component in which a fair run can go on.
const accepted = 1 << 31

// closed is the index of a state that is outside the region, or whose component is complete.
// It exceeds every other index, so a step to such a state lowers no link.
const closed = math.MaxUint32

// finder takes a graph apart into components.
type finder struct {
	g     Graph
	asked Demands

	part  []uint32 // by state: the part it belongs to; 0 is none
	index []uint32 // by state: when it was first met; 0 is not yet; or closed

	stopped bool   // the caller needs no more components
	parts   uint32 // numbers given to parts
	clock   uint32
	stack   []uint32 // states whose component is not closed
	frames  []frame
	edges   []uint32   // the rows of the frames, without the states that were met before
	again   [][]uint32 // what is left of components, to be taken apart
}

// frame is a state under way in a depth-first search.
type frame struct {
	state      uint32
	index, low uint32
	from       int // its row in edges
}

// newFinder prepares to take the states of region apart.
func newFinder(g Graph, asked Demands, region Region) *finder {
	n := g.Len()
	f := &finder{g: g, asked: asked, part: make([]uint32, n), index: make([]uint32, n)}
	whole := f.newPart()
	for s := range n {
		if region == nil || region(s) {
			f.part[s] = whole
		} else {
			f.index[s] = closed
		}
	}
	return f
}

func (f *finder) newPart() uint32 {
	f.parts++
	return f.parts
}

// exists reports whether a label is of steps that exist.
func (f *finder) exists(label uint16) bool {
	return f.asked.Ban == 0 || f.g.Served(label)&f.asked.Ban == 0
}

// components calls visit for each component of the part that root is in and
// that can be reached from it. They belong to a part of their own by then.
func (f *finder) components(root uint32, visit func(states []uint32, part uint32)) {
	f.enter(root)
	for len(f.frames) > 0 && !f.stopped {
		top := &f.frames[len(f.frames)-1]
		if len(f.edges) > top.from {
			t := f.edges[len(f.edges)-1]
			f.edges = f.edges[:len(f.edges)-1]
			if f.index[t] == 0 {
				f.enter(t)
			} else {
				top.low = min(top.low, f.index[t])
			}
			continue
		}
		done := *top
		f.frames = f.frames[:len(f.frames)-1]
		if n := len(f.frames); n > 0 {
			f.frames[n-1].low = min(f.frames[n-1].low, done.low)
		}
		if done.low == done.index {
			f.close(done.state, visit)
		}
	}
}

// enter begins with a state.
func (f *finder) enter(s uint32) {
	f.clock++
	index, edges, low := f.index, f.edges, f.clock
	index[s] = f.clock
	to, by := f.g.Row(s)
	for i, t := range to {
		switch met := index[t]; {
		case f.asked.Ban != 0 && !f.exists(by[i]):
		case met == 0:
			edges = append(edges, t)
		default:
			low = min(low, met)
		}
	}
	f.frames = append(f.frames, frame{s, f.clock, low, len(f.edges)})
	f.stack, f.edges = append(f.stack, s), edges
}

// close takes the component of s off the stack.
func (f *finder) close(s uint32, visit func([]uint32, uint32)) {
	i := len(f.stack) - 1
	for f.stack[i] != s {
		i--
	}
	states := f.stack[i:]
	part := f.newPart()
	for _, t := range states {
		f.part[t], f.index[t] = part, closed
	}
	visit(states, part)
	f.stack = f.stack[:i]
}
