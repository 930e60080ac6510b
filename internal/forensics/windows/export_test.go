package windows

// States returns the number of states that count toward Options.MaxStates so far.
func (c *Checker) States() int { return c.states }
