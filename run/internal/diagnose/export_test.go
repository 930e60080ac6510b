package diagnose

// Within returns c with a budget of states.
func (c Counterexample) Within(states int) Counterexample {
	c.states = states
	return c
}
