package explorer

// This file tells users which variables make a state space too large.

import (
	"cmp"
	"slices"

	"mc/explorer/internal/distinct"
	"mc/model/transition"
)

// VariableCounts says how many distinct values each variable of a TLA+ specification had when a
// limit stopped the search. Use it to find the variables that make the state space too large.
type VariableCounts struct {
	// Sample is the number of states that were examined, or 0 if all states were examined.
	Sample uint64
	// Variables has the count of each variable, with the highest count first.
	Variables []VariableCount
}

// VariableCount is the number of distinct values that one TLA+ variable had in a search.
type VariableCount struct {
	// Name is the name of the variable.
	Name string
	// Values is the number of distinct values.
	Values uint64
	// Estimated is true if Values is an estimate, and not an exact count.
	Estimated bool
}

// maxSample bounds the time that counting takes after a search in memory has stopped.
const maxSample = 100_000

// wantsValues reports whether the result should have VariableCounts.
func (s *search) wantsValues() bool {
	return len(s.cut.Reasons) > 0 && s.m.Source != nil && len(s.m.Source.Names) > 0
}

// countValues returns the counts of a search that a limit has stopped, and otherwise nil.
// The sample is the number of examined states, or zero if all were examined.
func (s *search) countValues(values distinct.Sketches, sample uint64) *VariableCounts {
	if !s.wantsValues() || len(values) != len(s.m.Source.Names) {
		return nil
	}
	counts := &VariableCounts{Sample: sample}
	for i, name := range s.m.Source.Names {
		n, estimated := values.Count(i)
		counts.Variables = append(counts.Variables, VariableCount{name, n, estimated})
	}
	slices.SortStableFunc(counts.Variables, func(a, b VariableCount) int { return cmp.Compare(b.Values, a.Values) })
	return counts
}

// sampleBytes returns the memory for the values that reading a sample of compiled states creates.
func (s *search) sampleBytes() uint64 {
	const least, share = 4 << 20, 32
	if !s.footprint.IsShort() {
		return max(least, cmp.Or(s.limits.Memory, NoLimit)/3)
	}
	return max(least, s.limits.Memory/share)
}

// sampleValues is countValues for evenly spaced states of m, which read returns by number.
// A state that cannot be read ends the sample, because the result matters more than this hint.
func (s *search) sampleValues(m *transition.System, states uint64, read func(number uint64) ([]uint64, error)) *VariableCounts {
	if !s.wantsValues() {
		return nil
	}
	if m = m.ForWorker(); m.Digest == nil {
		return nil
	}
	s.unlimitValues()
	var values distinct.Sketches
	var added distinct.Cache
	var digest []byte
	var sample uint64
	const stride = 1_000_003 // This prime exceeds maxSample, so each part of the order is spread over all states.
	mostBytes := s.valueBytes() + s.sampleBytes()
	for n := min(states, maxSample); sample < n && s.valueBytes() <= mostBytes; sample++ {
		i := sample * stride % n
		state, err := read(i*(states/n) + i*(states%n)/n)
		if err != nil {
			break
		}
		digest = m.Digest(transition.PtrOf(&state[0]), digest[:0])
		values.Add(digest, &added)
	}
	if sample == states {
		sample = 0
	}
	return s.countValues(values, sample)
}
