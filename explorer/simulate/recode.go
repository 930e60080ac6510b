package simulate

// This file lets a model change the encoding of its states between walks, as it can
// between the levels of a search. The walks are the same in every encoding.

import (
	"slices"

	"mc/model/transition"
)

// A walker keeps one in sampleInterval of the states between two calls of the recoder, up to maxSamples.
const sampleInterval, maxSamples = 17, 1024

// canRecode reports whether the walkers may use another encoding. A visitor needs that of the model.
func (s *simulation) canRecode() bool { return s.m.NewRecoder != nil && s.o.Visit == nil }

// needsRecoder reports whether w has taken so many steps that the recoder should not wait for a whole round.
// The interval grows, so a long simulation has no such pauses. It grows slowly, because
// the recoder measures the work of one interval against the steps of the previous one.
func (w *walker) needsRecoder() bool {
	const minInterval, growth = 1 << 13, 4
	return w.sampling && w.tally.steps-w.tally.sampled >= max(minInterval, w.tally.sampled/growth)
}

// recode presents the latest steps to the recoder as the frontier of a search, if there are enough.
func (s *simulation) recode() error {
	if s.next-s.sampledWalks < Round && !slices.ContainsFunc(s.walkers, (*walker).needsRecoder) {
		return nil
	}
	s.sampledWalks = s.next
	var samples []transition.State
	for _, w := range s.walkers {
		samples, w.samples = append(samples, w.samples...), w.samples[:0]
		w.tally.sampled = w.tally.steps
	}
	walks, steps := s.totals()
	if len(samples) == 0 || steps == s.sampled {
		return nil
	}
	planned := float64(1 << 62)
	if s.o.Walks > 0 {
		planned = min(planned, float64(s.o.Walks-s.next)*float64(steps)/float64(walks))
	}
	current, recent := s.walkers[0], steps-s.sampled
	s.sampled = steps
	next := s.recoder.Recode(transition.Progress{States: steps, Frontier: recent, Workers: s.o.Workers, Memory: s.o.Memory, Planned: 1 + uint64(planned),
		State: func(rank uint64, to transition.Ptr) { current.m.Copy(to, samples[rank%uint64(len(samples))].Ptr()) }})
	return s.changeEncoding(next)
}

// changeEncoding starts walkers in the encoding that the recoder has chosen, unless that is nil.
func (s *simulation) changeEncoding(next *transition.Recoding) error {
	if next == nil {
		return nil
	} else if next.Err != nil {
		return next.Err
	}
	states, err := convert(next, s.walkers[0].starts.states...)
	if err != nil {
		return err
	}
	s.restore = nil
	if next.System != s.table.owner && next.System != s.live {
		s.restore = s.recoder.Restore()
	}
	s.startWalkers(next.System, s.starts.with(states))
	return nil
}

func convert(r *transition.Recoding, states ...transition.State) (converted []transition.State, err error) {
	converter := r.NewConverter()
	err = r.System.ForWorker().NewStepper(transition.Exact).Guard(func() {
		for _, state := range states {
			to := r.System.New()
			converter(state.Ptr(), to)
			converted = append(converted, r.System.State(to))
		}
	})
	return converted, err
}

// newDecoder returns the conversion from the encoding of the walkers to that of the model, or nil.
func (s *simulation) newDecoder() func(from, to transition.Ptr) {
	if s.restore == nil {
		return nil
	}
	return s.restore.NewConverter()
}

// original returns a state of the walkers in the encoding and the table of the model.
// If a table has no room for the values of the state, it sets s.failure.
func (s *simulation) original(state transition.State) transition.State {
	var err error
	converted := []transition.State{state}
	if s.restore != nil {
		converted, err = convert(s.restore, state)
	}
	if err == nil && s.usesCopy() {
		converted, err = move(s.table.owner, s.m, converted...)
	}
	if err != nil {
		s.failure = err
		return s.starts.states[0]
	}
	return converted[0]
}

// originalStep is original for a step, which may be nil.
func (s *simulation) originalStep(step *transition.Transition) *transition.Transition {
	if step == nil {
		return nil
	}
	return &transition.Transition{Action: step.Action, After: s.original(step.After)}
}
