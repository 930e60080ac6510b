package transition

// Scope compiles the expressions that a user types about a model. It belongs to
// the System that created it, and follows that System's SetInterrupt. No expression can run a
// command or write a file.
type Scope interface {
	// Compile compiles an expression. Errors name origin as the file of the text.
	Compile(origin, text string) (*Expression, error)

	// Define adds the definitions in text to the Scope. It returns false if text does not
	// start with a definition.
	Define(origin, text string) (bool, error)
}

// Expression is a compiled expression.
type Expression struct {
	// States is the number of states that the expression needs: 0 for a constant, 1 for a
	// state expression, and 2 if it has primes.
	States int

	// Follow is set if the expression observes the place of a state in its trace, as TLCGet("level") does.
	// It gives the states up to the first argument of the next Value, which is then needed even if States is 0.
	Follow func(trace []State)

	// Value returns the value in the syntax of the expression. A state that the expression does not need may be nil.
	Value func(s, next Ptr) (string, error)

	// Assign stores the value in a variable of target, by its index in [Source.Names]. The target may be s or next.
	Assign func(s, next, target Ptr, variable int) error
}

// Disabled explains why an action has no step in a state.
type Disabled struct {
	// Label has no arguments if a quantifier or guard around the action allows no instance.
	Label
	Rule string

	// Reason is a clause on the first false conjunct, such as "n[p] < 3 is false, where p = a, n[p] = 3".
	// If the action has alternatives, the conjunct belongs to the one with the most true conjuncts.
	Reason   string
	Location string // of the conjunct
	Passed   int    // the number of true conjuncts before it
}

// Conjunct is a conjunct of an action, for coverage.
type Conjunct struct {
	Rule     string
	Text     string
	Location string
	Depth    int // the number of conjuncts that contain it
	Counter  int // the index of the counter of its evaluations; the next one counts the true ones
}
