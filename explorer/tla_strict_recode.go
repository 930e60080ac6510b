package explorer

// This file lets a breadth-first search in strict order change the encoding of its states
// between levels (see transition.Recoder).
//
// Invariants:
//   - The set, the stepper, the checker and the recorded graph use the current encoding.
//   - Paths, and all states that the model or transition.Effects receives from the search, use the
//     original encoding.

import "mc/model/transition"

const onlyBreadthFirst = "this search order does not support them; breadth-first search does"

// strictRecoding is the part of a strictSearch that concerns its encoding.
type strictRecoding struct {
	recoder  transition.Recoder // may be nil
	depth    int32              // of the level before which the Recoder was last asked
	restorer *converter         // nil in the original encoding
	tooLarge bool               // the search has ignored a change of encoding, and no longer asks
	failure  error              // of a conversion to the original encoding
}

// recode changes the encoding if state n is the first of its level, and the Recoder wants that.
func (q *strictSearch) recode(n int) error {
	s, r := q.s, &q.recoding
	if r.recoder == nil || r.tooLarge || q.depths[n] == r.depth {
		return nil
	}
	r.depth = q.depths[n]
	old, states := q.set, uint64(q.set.Len())
	p := s.recoderProgress(states, states-uint64(n), int(r.depth))
	p.State = func(rank uint64, to transition.Ptr) { q.m.Copy(to, old.At(int(rank))) }
	next := r.recoder.Recode(p)
	if next == nil {
		return nil
	} else if next.Err != nil {
		return s.wrongEncoding(next.Err)
	}
	growth := 8 * states * uint64(next.System.Words()+s.keyWords(next.System))
	if memory := s.stateMemory(); memory > 0 && q.bytes()+old.Bytes()+growth > memory {
		r.tooLarge = true
		return nil
	}
	s.unlimitValues() // A conversion cannot stop halfway.
	if err := q.convertTo(next); err != nil {
		return modelError(err)
	}
	if r.restorer = nil; next.System != s.m {
		r.restorer = s.newConverter(&transition.Recoding{System: s.m, NewConverter: r.recoder.Restore().NewConverter}, q.m.Words())
	}
	s.limitValues(s.withoutValues(q.bytes()))
	return nil
}

// convertTo converts all states, which keep their numbers. After an error, the encoding is unchanged.
func (q *strictSearch) convertTo(next *transition.Recoding) error {
	m, stepper, checker, old := q.m, q.stepper, q.checker, q.set
	q.use(next.System)
	convert, state := next.NewConverter(), q.m.New()
	converted := func(from transition.Ptr) transition.Ptr {
		clear(q.m.WordsOf(state))
		convert(from, state)
		return state
	}
	if err := q.stepper.Guard(func() {
		for n := range old.Len() {
			parent, action := old.Parent(n)
			if _, added := q.set.Add(converted(old.At(n)), parent, action); !added {
				transition.Fail(transition.ErrRecoding)
			}
		}
		if g := q.graph; g != nil {
			reals := make([]transition.State, len(g.reals))
			for i, real := range g.reals {
				reals[i] = q.m.State(converted(real.Ptr()))
			}
			g.reals = reals
		}
	}); err != nil {
		q.m, q.stepper, q.checker, q.set = m, stepper, checker, old
		return err
	}
	q.checker.Tally = checker.Tally
	copy(q.checker.Finds, checker.Finds)
	q.checker.Begin(q.s.open)
	return nil
}

// original returns a state of the current encoding in the original one.
func (q *strictSearch) original(state transition.Ptr) transition.State {
	s, r := q.s, &q.recoding
	if r.restorer == nil {
		return s.m.State(state)
	}
	s.unlimitValues() // A trace must not fail for lack of memory.
	defer func() { s.limitValues(s.withoutValues(q.bytes())) }()
	words, err := r.restorer.apply(q.m.WordsOf(state))
	if err != nil {
		r.failure = modelError(err)
	}
	return s.m.State(transition.PtrOf(&words[0]))
}

// path returns the path to state n, in the original encoding.
func (q *strictSearch) path(n int) *transition.Path {
	path := q.set.Path(n)
	path.Start = q.original(path.Start.Ptr())
	for i := range path.Steps {
		path.Steps[i].After = q.original(path.Steps[i].After.Ptr())
	}
	return &path
}

func (q *strictSearch) encodingNotes() []string {
	if q.recoding.tooLarge {
		return []string{"The search kept the encoding of its states, because converting them would have exceeded the memory limit."}
	}
	return q.s.m.EncodingNotes(q.recoding.recoder, onlyBreadthFirst)
}
