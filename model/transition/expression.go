package transition

// Scope compiles the expressions that a user types about a model, such as an expression to evaluate
// in each state of a trace. A Scope belongs to the System that created it, and obeys that System's
// SetInterrupt. No expression can run a command or write a file.
type Scope interface {
	// Compile compiles the expression in text. Error messages show origin as the name of its file.
	Compile(origin, text string) (*Expression, error)

	// Define adds the definitions in text to the Scope. It returns false if text does not
	// start with a definition.
	Define(origin, text string) (bool, error)
}

// Expression is a user's expression that a [Scope] has compiled, ready to be evaluated in states.
type Expression struct {
	// States is the number of states that the expression needs: 0 for a constant, 1 for a
	// state expression, and 2 if it has primes.
	States int

	// Follow is set if the expression depends on the position of a state in its trace, as
	// TLCGet("level") does. Before each call of Value, pass it the states of the trace up to and
	// including s. Value then needs s even if States is 0.
	Follow func(trace []State)

	// Value evaluates the expression in state s, with next as the primed state. It formats the
	// result in the language of the expression. A state that the expression does not need may be
	// nil.
	Value func(s, next Ptr) (string, error)

	// Assign evaluates the expression, and stores the result in a variable of the state target. The
	// variable is an index into [Source.Names]. The target may be s or next.
	Assign func(s, next, target Ptr, variable int) error
}

// Disabled explains why an action of a TLA+ specification is not enabled in a state.
type Disabled struct {
	// Label identifies the instance of the action. It has no arguments if a quantifier or a guard
	// around the action allows no instance.
	Label
	// Rule is the name of the action.
	Rule string

	// Reason describes the first false conjunct, as in "n[p] < 3 is false, where p = a, n[p] = 3".
	// If the action has alternatives, the conjunct belongs to the one with the most true conjuncts.
	Reason string
	// Location is the position of that conjunct in the source files.
	Location string
	// Passed is the number of true conjuncts before the false one.
	Passed int
}

// Conjunct identifies one conjunct of a TLA+ action in a coverage report. [System.Conjuncts] lists
// them.
type Conjunct struct {
	// Rule is the name of the action.
	Rule string
	// Text is the source text of the conjunct.
	Text string
	// Location is the conjunct's position in the source files.
	Location string
	// Depth is the number of other conjuncts that contain this one.
	Depth int
	// Counter is the index of the counter in which System.CountConjuncts counts the conjunct's
	// evaluations. The next counter counts the evaluations with the result TRUE.
	Counter int
}
