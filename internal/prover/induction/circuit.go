package induction

// A bit is the output of a gate of the circuit, or the negation of that output.
type bit uint32

const (
	no  bit = 0
	yes bit = 1
)

func (b bit) not() bit      { return b ^ 1 }
func (b bit) gate() int     { return int(b >> 1) }
func (b bit) negated() bool { return b&1 == 1 }

func bitOf(b bool) bit {
	if b {
		return yes
	}
	return no
}

// A gate is the conjunction of two earlier bits. The zero gate is an input.
type gate struct{ left, right bit }

func (g gate) isInput() bool { return g == gate{} }

// A circuit is an and-inverter graph in which equal gates are shared.
type circuit struct {
	gates []gate  // gate 0 is the constant no
	uses  []uint8 // for each gate, the number of gates that read it, up to 2
	index map[gate]bit

	onGate func() // runs before a gate is added, and may panic
}

func newCircuit() circuit {
	return circuit{gates: make([]gate, 1), uses: make([]uint8, 1), index: map[gate]bit{}}
}

func (c *circuit) add(g gate) bit {
	c.onGate()
	c.gates, c.uses = append(c.gates, g), append(c.uses, 0)
	return bit(2 * (len(c.gates) - 1))
}

func (c *circuit) and(a, b bit) bit {
	a, b = min(a, b), max(a, b)
	switch {
	case a == no || a == b.not():
		return no
	case a == yes || a == b:
		return b
	}
	switch g := c.gates[b.gate()]; {
	case g.left == a.not() || g.right == a.not():
		return c.choice(bitOf(b.negated()), a, no)
	case !b.negated() && (g.left == a || g.right == a):
		return b
	}
	result, known := c.index[gate{a, b}]
	if !known {
		result = c.add(gate{a, b})
		c.index[gate{a, b}] = result
		c.uses[a.gate()], c.uses[b.gate()] = min(c.uses[a.gate()]+1, 2), min(c.uses[b.gate()]+1, 2)
	}
	return result
}

func (c *circuit) or(a, b bit) bit      { return c.and(a.not(), b.not()).not() }
func (c *circuit) implies(a, b bit) bit { return c.or(a.not(), b) }
func (c *circuit) iff(a, b bit) bit     { return c.choice(a, b, b.not()) }

func (c *circuit) choice(condition, then, otherwise bit) bit {
	if then == otherwise {
		return then
	}
	return c.or(c.and(condition, then), c.and(condition.not(), otherwise))
}

// thresholds returns a bit for each k from 0 to the number of given bits, which tells
// whether at least k of them are true.
func (c *circuit) thresholds(bits []bit) []bit {
	atLeast, certain := []bit{yes}, 0
	for _, b := range bits {
		if b == yes {
			certain++
			continue
		}
		atLeast = append(atLeast, no)
		for k := len(atLeast) - 1; k > 0; k-- {
			atLeast[k] = c.or(atLeast[k], c.and(atLeast[k-1], b))
		}
	}
	all := make([]bit, certain, len(bits)+1)
	for k := range all {
		all[k] = yes
	}
	return append(all, atLeast...)
}
