package simulate

// This file lets a model change the encoding of its states between rounds, as it can
// between the levels of a search. The walks are the same in every encoding.

import "mc/internal/core"

// A walker keeps one in sampleInterval of the states of a round, up to maxSamples.
const sampleInterval, maxSamples = 17, 1024

// recode presents the last round to the recoder as the frontier of a search.
func (s *simulation) recode() error {
	var samples []core.State
	for _, w := range s.walkers {
		samples, w.samples = append(samples, w.samples...), w.samples[:0]
	}
	if len(samples) == 0 {
		return nil
	}
	walks, steps := s.totals()
	planned := float64(1 << 62)
	if s.o.Walks > 0 {
		planned = min(planned, float64(s.o.Walks-s.next)*float64(steps)/float64(walks))
	}
	current, round := s.walkers[0], steps-s.sampled
	s.sampled = steps
	next := s.recoder.Recode(core.Progress{States: steps, Frontier: round, Workers: s.o.Workers, Planned: 1 + uint64(planned),
		State: func(rank uint64, to core.Ptr) { current.m.Copy(to, samples[rank%uint64(len(samples))].Ptr()) }})
	if next == nil {
		return nil
	} else if next.Err != nil {
		return next.Err
	}
	states, err := convert(next, current.starts.states...)
	if err != nil {
		return err
	}
	s.restore = nil
	if next.System != s.m && next.System != s.live {
		s.restore = s.recoder.Restore()
	}
	s.startWalkers(next.System, &starts{states, s.starts.positions, s.starts.total})
	return nil
}

func convert(r *core.Recoding, states ...core.State) (converted []core.State, err error) {
	converter := r.NewConverter()
	err = r.System.ForWorker().NewStepper(core.Exact).Guard(func() {
		for _, state := range states {
			to := r.System.New()
			converter(state.Ptr(), to)
			converted = append(converted, r.System.State(to))
		}
	})
	return converted, err
}

// newDecoder returns the conversion from the encoding of the walkers to that of the model, or nil.
func (s *simulation) newDecoder() func(from, to core.Ptr) {
	if s.restore == nil {
		return nil
	}
	return s.restore.NewConverter()
}

// original returns a state of the walkers in the encoding of the model.
// If the values of the state exceed the memory limit, it sets s.failure.
func (s *simulation) original(state core.State) core.State {
	if s.restore == nil {
		return state
	}
	converted, err := convert(s.restore, state)
	if err != nil {
		s.failure = err
		return s.starts.states[0]
	}
	return converted[0]
}

// originalStep is original for a step, which may be nil.
func (s *simulation) originalStep(step *core.Transition) *core.Transition {
	if step == nil {
		return nil
	}
	return &core.Transition{Action: step.Action, After: s.original(step.After)}
}
