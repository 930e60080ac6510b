package traces

// This file records and repeats the random choices of a simulated TLA+ specification; see Source.Draws.

import (
	"slices"

	"mc/model/transition"
)

// nonce returns the nonce of state i, or zero if the trace has none.
func (f *File) nonce(i int) uint64 {
	if f.Source == nil || i >= len(f.Source.Draws) {
		return 0
	}
	return f.Source.Draws[i]
}

// drawsOf returns the nonces of the steps of a path, followed by last. It returns nil if all are zero.
func drawsOf(m *executor, path *transition.Path, last uint64) (draws []uint64) {
	for i, step := range path.Steps {
		draws = append(draws, m.Effects.StepNonce(stateAt(path, i), step))
	}
	if draws = append(draws, last); slices.Max(draws) == 0 {
		return nil
	}
	return draws
}

// recordDraws stores the nonces of a path that decides p or, if p is nil, ends in an error.
func recordDraws(m *executor, p *transition.Property, path *transition.Path, f *File) {
	if m.Effects == nil || m.Source == nil {
		return
	}
	name := ""
	if p != nil {
		name = p.Name
	}
	f.Source.Draws = drawsOf(m, path, m.Effects.VerdictNonce(name, path.Last()))
}

// recordCycleDraws stores the nonces of a lasso.
func recordCycleDraws(m *executor, lasso *transition.Lasso, f *File) error {
	if m.Effects == nil || !m.Source.Draws || f.Loop.Stays() {
		return nil
	}
	step, _, err := m.ClosingStep(lasso)
	f.Source.Draws = drawsOf(m, &lasso.Path, m.Effects.StepNonce(lasso.Last(), step))
	return err
}

// drawEnd prepares m to judge the end of f in the state last. The evaluation of a cycle visits
// several states, so it relies on the noted steps and not on one nonce.
func (m *executor) drawEnd(f *File, last transition.State) {
	nonce := f.nonce(len(f.Steps))
	if m.SetNonce(nonce); f.Loop == nil || nonce == 0 {
		return
	}
	if !f.Loop.Stays() {
		for _, step := range m.successors(last.Ptr()) {
			m.Effects.NoteStep(last, step, nonce)
		}
	}
	m.SetNonce(0)
}
