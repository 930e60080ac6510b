package transition

// Versions relates a TLA+ specification to another version of it. Package stepcheck uses it.
type Versions struct {
	// Original loads the built-in module of which the specification is an edited copy, with the same constants.
	// It returns nil if the specification is no such copy, or if only its comments and layout differ.
	Original func() *Original

	// Import returns the state in which the variables have some values in TLA+ syntax. It ignores, and
	// lists, the variables and the record fields that the specification does not have.
	Import func(values map[string]string) (s State, ignored []string, err error)

	// BlockingGuard finds a false guard without which an action would have a step from s that wanted accepts.
	// It tries the named action if the specification has it, and otherwise every action. It may return nil.
	BlockingGuard func(s Ptr, rule string, wanted func(next Ptr) bool) *Disabled

	// Changes lists the definitions that a part of the specification uses and that differ in other.
	// The other Versions must also belong to a TLA+ specification.
	Changes func(other *Versions, part Part) []ChangedDefinition

	// Spec identifies the specification for Changes.
	Spec any
}

// Original is the built-in form of an edited specification.
type Original struct {
	System  *System // nil if Err is set
	Release string  // empty for the current release
	Err     error
}

// Part selects formulas of a specification. The zero Part is the initial predicate.
type Part struct {
	Action   string
	Property string // without the actions that it names
	Fairness bool   // likewise
}

// ChangedDefinition is a definition that differs between two specifications.
type ChangedDefinition struct {
	Name     string // empty for the list of fairness conditions
	Location string // of the first difference, in a file of the user if possible
	IsNew    bool   // the other specification lacks it
	Edits    []ChangedExpression
}

// ChangedExpression has the text of an expression in both specifications. One is empty if only the other has it.
type ChangedExpression struct {
	Own, Other    string
	OtherLocation string // if Own is empty
}
