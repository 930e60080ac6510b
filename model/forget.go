package model

// Forgetting normalizes states, so that a search treats states as equal if they differ only in
// numbers that grow without limit. Examples are a version number, or the length of a log prefix
// that every replica has. The model may compare such numbers, but its behavior must not depend on
// their absolute values. Set it in Model.Forgets.
//
// Without normalization, every increase gives a new state, so no cycle contains an increase. A
// liveness property can then hold only because the search does not find such a cycle.
//
// Unlike symmetry reduction, the normalization must not rename nodes, which makes it sound for
// liveness properties too. It must follow these rules, which modeltest.Conform checks:
//
//   - If an action leads from s to t, it leads from the normalized s to a state that normalizes as
//     t does, and to no other state.
//   - Different successors of a state stay different, and a successor that differs from the state
//     does not become that state.
//   - Properties, fairness conditions and bounds give the same results for a state and its
//     normalized form.
type Forgetting[S comparable] struct {
	// Doc says what the normalization ignores. It completes the sentence "states are counted ...",
	// as in "up to the numbers of partition epochs".
	Doc string

	// Apply replaces s with its normalized form.
	Apply func(s *S)

	// Adds describes how much the numbers grew between two states with the same normalized form, as
	// in "2 partition epochs". It returns "" if nothing grew.
	Adds func(before, after *S) string
}

// Alike reports whether two states are equal after m.Forgets has normalized them. If m.Forgets is
// nil, Alike compares the states directly.
func (m *Model[S]) Alike(a, b *S) bool {
	if m.Forgets == nil || *a == *b {
		return *a == *b
	}
	x, y := *a, *b
	m.Forgets.Apply(&x)
	m.Forgets.Apply(&y)
	return x == y
}

// alike is Model.Alike for states of size bytes.
func alike(m *untypedModel, size uintptr, a, b *raw) bool {
	if equal := equalStates(a, b, size); equal || m.Forgets == nil {
		return equal
	}
	a, b = cloneState(a, size), cloneState(b, size)
	m.Forgets.Apply(a)
	m.Forgets.Apply(b)
	return equalStates(a, b, size)
}
