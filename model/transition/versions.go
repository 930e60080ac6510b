package transition

// Versions has the functions that compare a TLA+ specification with another version of it. Package
// stepcheck uses them to explain which edit makes two versions take different steps.
type Versions struct {
	// Original loads the built-in module of which the specification is an edited copy, with the same constants.
	// It returns nil if the specification is no such copy, or if only its comments and layout differ.
	Original func() *Original

	// Import builds a state from the values of variables in TLA+ syntax. It ignores the variables
	// and the record fields that the specification does not have, and lists them in ignored.
	Import func(values map[string]string) (s State, ignored []string, err error)

	// BlockingGuard finds a false guard that prevents a step from s to a state that wanted accepts.
	// It tries the named action if the specification has it, and otherwise every action. It returns
	// nil if it finds no such guard.
	BlockingGuard func(s Ptr, rule string, wanted func(next Ptr) bool) *Disabled

	// Changes lists the definitions that a part of the specification uses and that differ in other.
	// The other Versions must also belong to a TLA+ specification.
	Changes func(other *Versions, part Part) []ChangedDefinition

	// Spec identifies the specification for Changes.
	Spec any
}

// Original is the built-in TLA+ specification of which a user's specification is an edited copy.
// [Versions.Original] loads it.
type Original struct {
	// System is the built-in specification. It is nil if Err is set.
	System *System
	// Release names the release of mc that the original comes from. It is empty for the current
	// release.
	Release string
	// Err says why the original could not be loaded.
	Err error
}

// Part selects the formulas of a TLA+ specification that [Versions.Changes] compares. The zero Part
// selects the initial predicate.
type Part struct {
	// Action selects the action with this name.
	Action string
	// Property selects the property with this name, without the actions that it mentions.
	Property string
	// Fairness selects the fairness conditions, without the actions that they mention.
	Fairness bool
}

// ChangedDefinition is a definition that differs between two versions of a TLA+ specification.
type ChangedDefinition struct {
	// Name is the name of the definition. It is empty for the list of fairness conditions.
	Name string
	// Location is the position of the first difference, in one of the user's files if possible.
	Location string
	// IsNew is true if the other version lacks the definition.
	IsNew bool
	// Edits lists the expressions that differ.
	Edits []ChangedExpression
}

// ChangedExpression is an expression that differs between two versions of a TLA+ specification.
type ChangedExpression struct {
	// Own and Other are the expression's text in this version and in the other one. A text is empty
	// if that version lacks the expression.
	Own, Other string
	// OtherLocation is the expression's position in the other version. It is set if Own is empty.
	OtherLocation string
}
