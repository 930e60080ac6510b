package cause

// This file selects the stalls on which a violated liveness property depends.

import (
	"cmp"
	"slices"

	"mc/model/profile/wording"
	"mc/model/transition"
	"mc/traces"
)

// A goal is the progress that a property waits for.
type goal struct {
	progress wording.Progress
	replica  string   // "" if any replica's progress will do
	records  []string // the records that the replica lacks, if the property names them
}

// risingTerms has the progress that raises each term of predicates, and fallingTerms the progress that lowers it.
var (
	risingTerms = map[string]wording.Progress{
		"leader": wording.Election, "true_leader": wording.Election,
		"isr": wording.Expansion, "known_isr": wording.Expansion, "maximal_isr": wording.Expansion,
		"log": wording.Replication, "leo": wording.Replication, "epochs": wording.Replication,
		"hw": wording.Commit, "sees": wording.Commit, "committed": wording.Commit, "acked": wording.Commit,
		"epoch": wording.Metadata, "follows": wording.Metadata,
		"pending": wording.ISRChange, // Its value none is a kind of change, so that reaching it counts as a rise.
	}
	fallingTerms = map[string]wording.Progress{
		"under_replicated": wording.Expansion, "under_min_isr": wording.Expansion,
		"lag": wording.Replication, "waiting": wording.Commit, "pending": wording.ISRChange,
	}
)

// serviceProperties are the liveness properties of the built-in modules. Each one waits for a partition that serves writes.
var serviceProperties = []string{"PartitionServes", "PartitionRecovers", "Progress"}

// stallCause returns the first obstacle to the progress that the property waits for.
func (t *trace) stallCause(decisions []decision) Cause {
	harms := slices.DeleteFunc(decisions, func(d decision) bool { return d.blame < hazard })
	slices.SortStableFunc(harms, func(a, b decision) int { return cmp.Or(int(b.blame-a.blame), a.Step-b.Step) })
	if c := t.livelock(harms); c.Text != "" {
		return c
	}
	for _, g := range t.goals() {
		for _, c := range t.obstacles(g, harms) {
			if c.Text != "" {
				return c
			}
		}
	}
	// Each built-in property fails only through a fault or a bug, so its shortest trace has no needless bug.
	if bugs := reportedDefects(harms); bugs != nil && t.awaited() != "" {
		return bugs[0]
	}
	return Cause{}
}

// awaited returns the progress that a built-in property waits for, or "".
func (t *trace) awaited() wording.Progress {
	if slices.ContainsFunc(t.file.Asked, func(q traces.UserProperty) bool { return q.Name == t.file.Property.Name }) {
		return ""
	}
	return traces.WordsOf(t.file).Stalls[t.file.Property.Name].Awaits
}

// awaitedReplicas returns the replicas on which the violated property depends, or nil if mc does not know the property.
// The state of a leader or of the controller depends on every replica.
func (t *trace) awaitedReplicas() []string {
	hasProgress := func(g goal) bool { return g.progress != "" }
	if t.file.Loop.Wants == nil && !slices.ContainsFunc(t.goals(), hasProgress) {
		return nil
	}
	var named []string
	for _, w := range t.file.Loop.Wants {
		for _, name := range slices.Concat(w.Args, w.Elements) {
			if name = t.file.Labelled(name); slices.Contains(t.names, name) {
				named = append(named, name)
			}
		}
	}
	if named == nil || slices.Contains(named, t.end().leader) {
		named = append(named, t.names...)
	}
	return named
}

// awaitsLostRecord reports whether the property waits for a record that no follower can fetch.
func (t *trace) awaitsLostRecord() bool {
	return slices.ContainsFunc(t.goals(), func(g goal) bool {
		_, isLost := t.missingFromLeader(g.records)
		return isLost
	})
}

// goals returns the progress that the property of the trace waits for, as far as mc knows it.
func (t *trace) goals() (goals []goal) {
	f := t.file
	awaited := []wording.Progress{t.awaited()}
	isViolated := func(name string) bool {
		return f.Property.Name == name || f.Property.Name == transition.PartName(name, transition.LivenessPart)
	}
	if f.Source != nil && slices.ContainsFunc(serviceProperties, isViolated) {
		awaited = []wording.Progress{wording.Commit, wording.Expansion, wording.ISRChange, wording.Metadata}
	}
	replica := ""
	for _, w := range f.Loop.Wants {
		if w.Term != "" {
			goals = append(goals, goalsOf(w)...)
		} else if replica == "" {
			replica = f.Labelled(w.Args[0])
		}
	}
	for _, progress := range awaited {
		goals = append(goals, goal{progress: progress, replica: replica})
	}
	return goals
}

// goalsOf returns the goals that a change of a term stands for.
func goalsOf(w transition.NeededChange) (goals []goal) {
	g := goal{progress: risingTerms[w.Term], records: w.Elements}
	if !w.Rises {
		g = goal{progress: fallingTerms[w.Term]}
	}
	switch {
	case g.progress == "":
		return nil
	case g.progress == wording.Expansion:
		for _, name := range w.Elements {
			goals = append(goals, goal{progress: g.progress, replica: name})
		}
	case w.Term == "lag":
		g.replica = w.Args[len(w.Args)-1]
	case w.Args != nil:
		g.replica = w.Args[0]
	}
	if goals == nil {
		return []goal{g}
	}
	return goals
}
