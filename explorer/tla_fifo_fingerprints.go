package explorer

// This file rebuilds the traces of a search that has kept only fingerprints. The search
// keeps the first successor with a given key, so replaying the model finds the same states.

import (
	"slices"

	"mc/explorer/internal/expand"
	"mc/explorer/internal/runs"
	"mc/explorer/internal/shards"
	"mc/model/transition"
)

// A trail takes the place of the state in a find. It names a stored state by the first word of
// its fingerprint, its level and the position of its parent. The fingerprint of a successor
// that a constraint excludes may follow. At level 0, that successor is an initial state.
type trail []uint64

func (t trail) key() uint64        { return t[0] }
func (t trail) level() int         { return int(t[1]) }
func (t trail) parent() uint64     { return t[2] }
func (t trail) excluded() []uint64 { return t[3:] }

func (t trail) withExcluded(fingerprint [2]uint64) trail { return append(t, fingerprint[:]...) }

// failure locates an error of the model. Evaluating the state again gives the error itself.
type failure struct {
	Trail   trail
	Keys    []uint64 // of the path to the state
	Lengths []int    // of the decisions before the level of the state
}

// unhash replaces the fingerprints of the traces by states. If a failure ended the search, unhash returns its error.
func (s *search) unhash(f *failure) (err error) {
	s.unlimitValues()
	if f != nil {
		return s.reproduce(f)
	}
	for _, d := range s.decisions {
		if d.Length > 0 {
			if d.states, err = s.replayKeys(d.states[0], d.states[1]); err != nil {
				return err
			}
		}
	}
	return nil
}

// replayKeys returns the path whose states have the given keys, followed by the excluded state if there is one.
func (s *search) replayKeys(keys, excluded []uint64) (states [][]uint64, err error) {
	m := s.m.ForWorker()
	g, codec := m.NewStepper(s.reduction()), m.NewCodec()
	step := func(wanted func(transition.Ptr) bool) error {
		before := len(states)
		visit := func(st *transition.Step) {
			if wanted(st.State) {
				states = append(states, slices.Clone(m.WordsOf(st.State)))
				g.Abandon()
			}
		}
		var err error
		if before == 0 {
			err = g.Initial(visit)
		} else {
			err = g.Successors(transition.PtrOf(&states[before-1][0]), visit)
		}
		switch {
		case len(states) > before:
			return nil
		case err == nil:
			return s.unrepeatable()
		}
		return modelError(err)
	}
	for i := 0; i < len(keys) && err == nil; i++ {
		err = step(func(to transition.Ptr) bool {
			return g.Within(to) && (i == 0 || g.Allows(to)) && codec.Fingerprint(g.Identity(to))[0] == keys[i]
		})
	}
	if len(excluded) > 0 && err == nil {
		err = step(func(to transition.Ptr) bool { return codec.Fingerprint(m.WordsOf(to)) == [2]uint64(excluded) })
	}
	return states, err
}

func (s *search) unrepeatable() error {
	return &ModelError{s.m.Name, "a step of the search cannot be repeated; the model must give the same successors every time"}
}

// reproduce returns the error of a failure, with its trace.
func (s *search) reproduce(f *failure) error {
	states, err := s.replayKeys(f.Keys, nil)
	if err != nil {
		return err
	}
	o := s.expanderOptions(s.m)
	o.Stop = nil
	o.Model.SetInterrupt(nil)
	for i, d := range s.decisions {
		o.Decisions[i] = &expand.Decision{Property: d.Property, Length: f.Lengths[i]}
	}
	x := expand.NewFIFO(o, expand.Output{Offer: func(_, _ []uint64, _ uint16) {}, Decided: func(int, expand.Where) {}})
	x.Begin(expand.Open(o.Decisions, s.counts()))
	if len(states) == 0 {
		err = x.Start()
	} else {
		err = x.Guard(func() {
			x.Load(&states[len(states)-1][0], 0)
			x.Check()
			x.Expand()
		})
	}
	if err == nil {
		return s.unrepeatable()
	}
	return s.traceFailure(err, states, s.replayReal)
}

// planLinks plans one task, which follows the links of all traces.
func (r *sharded) planLinks(p *plan) *plan {
	return r.finalPlan(&plan{Number: p.Number, Segments: p.Segments, Work: shards.Seek, Level: len(r.sizes), Tasks: []shards.Task{{}}})
}

// trails returns the ends of the traces, and of the path to the error if there is one.
func (r *sharded) trails() (list []trail) {
	for _, t := range r.paths {
		list = append(list, t.d.Find.State)
	}
	if f := r.state.Failure; f != nil {
		list = append(list, f.Trail)
	}
	return list
}

func (r *sharded) followLinks(p *plan) (*report, error) {
	made := &report{Attempt: shards.Attempt{Plan: p.Number}}
	for _, t := range r.trails() {
		keys, err := r.folder.Ancestors(p.Segments, t.level(), t.key())
		if err != nil {
			return nil, err
		}
		made.Search.Least = append(made.Search.Least, keys)
	}
	return made, nil
}

func (r *sharded) addLinks(p *plan, done []*report) (*plan, error) {
	keys := done[0].Search.Least
	if len(keys) != len(r.trails()) {
		return nil, &runs.Damaged{Path: r.dir, What: "the traces in a task report do not match the plan"}
	}
	for i, t := range r.paths {
		t.back, t.next = [][]uint64{trail(t.d.Find.State).excluded(), keys[i]}, 0
	}
	if f := r.state.Failure; f != nil {
		r.state.Failure = &failure{Trail: f.Trail, Lengths: f.Lengths, Keys: keys[len(r.paths)]}
	}
	return r.finalPlan(&plan{Number: p.Number + 1, Segments: p.Segments, Work: shards.Ended}), nil
}
