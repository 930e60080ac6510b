// Package effects decides and words what a step does to a replicated partition: which replicas
// move between sets such as the ISR, which one is elected, and which records are committed.
//
// A Go model applies it to its own states when it writes the title of a step.
// For a TLA+ step and for a comparison, package contrast applies it to the views of the states.
package effects

import (
	"slices"

	"mc/internal/base/english"
)

// Move is a change of the set to which some replicas belong. Either set may be "".
type Move struct {
	Replicas []string
	From, To string
}

// Moves returns the changes of membership in the named sets, except that of a new leader, which may be "".
// The functions report whether a set has a replica before and after the step.
func Moves(replicas, sets []string, elected string, before, after func(set, replica string) bool) (moves []Move) {
	for _, replica := range replicas {
		var m Move
		for _, set := range sets {
			switch was, is := before(set, replica), after(set, replica); {
			case was && !is:
				m.From = set
			case is && !was:
				m.To = set
			}
		}
		isSame := func(other Move) bool { return other.From == m.From && other.To == m.To }
		switch i := slices.IndexFunc(moves, isSame); {
		case m.From == m.To, replica == elected:
		case i >= 0:
			moves[i].Replicas = append(moves[i].Replicas, replica)
		default:
			m.Replicas = []string{replica}
			moves = append(moves, m)
		}
	}
	return moves
}

// String returns a clause such as "b1 and b2 leave the ISR".
func (m Move) String() string {
	verb, object := "move", "from the "+m.From+" to the "+m.To
	switch {
	case m.To == "":
		verb, object = "leave", "the "+m.From
	case m.From == "":
		verb, object = "join", "the "+m.To
	}
	if len(m.Replicas) == 1 {
		verb += "s"
	}
	return english.List(m.Replicas, "and") + " " + verb + " " + object
}

// Clauses returns a clause for each move.
func Clauses(moves []Move) (clauses []string) {
	for _, m := range moves {
		clauses = append(clauses, m.String())
	}
	return clauses
}

// Election returns the clause for a change of the leader, or "". An empty name means that there is no leader.
// The elector is the participant that chooses the leader, or "" if the clause need not name it.
func Election(before, after, elector string) string {
	switch {
	case after == before:
		return ""
	case after == "":
		return "the partition goes offline"
	case elector == "":
		return after + " is elected"
	}
	return elector + " elects " + after
}

// Commit returns the clause for a leader that commits some records.
func Commit(leader, records string) string { return leader + " commits " + records }
