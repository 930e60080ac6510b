package wording

// Diagram selects the state that trace diagrams show beside each replica's log.
// All names are those of the lanes and fields in the model's view. The zero value shows only logs.
type Diagram struct {
	// Authority is the lane that decides which replicas are in each of the Sets.
	Authority string
	Sets      []Set

	// Pending is the field in which a replica holds a change that it has requested.
	Pending string

	// Truncation is the field that decides where a replica truncates its log.
	Truncation Labeled

	// Events describes actions without what the protocol decided in them, as formats of the first argument.
	Events map[string]string

	// Faults has a singular noun for each action that is a fault or an operator's intervention.
	Faults map[string]string

	// Commands describes the commands of a script that no action shows, as formats of their arguments.
	// Observed has the expectations of a script that its result repeats, the most important first.
	Commands map[string]string
	Observed []Labeled

	// Durability returns the number of replicas that a commit needs under the given
	// constants, and whether a replica can lose the records that it has not flushed.
	Durability func(constants map[string]string) (minISR int, volatile bool)
}

// Set is a field that lists replicas, such as "{b1, b2}".
type Set struct {
	Field  string
	Member string // the note beside each member, such as "in ISR"

	// Decides marks a set whose changes appear beside step titles.
	Decides bool
}

// Labeled is a field with its label in diagrams.
type Labeled struct{ Field, Label string }
