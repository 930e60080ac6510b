// Package notes words the protocol state that diagrams show beside the logs:
// membership of sets such as the ISR, pending changes, and the epoch cache.
// The model selects that state with a [wording.Diagram].
package notes

import (
	"slices"
	"strings"

	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/profile/wording"
	"mc/model/view"
	"mc/model/view/diagram"
	"mc/model/view/effects"
)

// Notes produces the notes of one trace.
type Notes struct {
	diagram    wording.Diagram
	derived    bool // each view of a TLA+ module determines its own settings
	truncation bool // the trace's outcome depends on where replicas truncate
}

// New returns the notes for a trace of a model. The truncation field is shown only if it
// can matter: a replica truncates in one of the steps, two logs conflict in the last
// state, or the description of the property mentions the field.
func New(vocab *wording.Vocabulary, property string, steps int, turns func(step int) []model.Turn, last model.View) Notes {
	d := vocab.Diagram
	truncation := conflicting(last) || strings.Contains(property, d.Truncation.Label)
	for i := range steps {
		truncation = truncation || slices.ContainsFunc(turns(i), func(t model.Turn) bool { return t.Kind == model.Truncation })
	}
	return Notes{diagram: d, truncation: truncation}
}

// OfModule returns the notes for a TLA+ trace. The truncation field is shown only if
// a running replica shortens its log, or two logs conflict in the last state.
func OfModule(steps int, shown func(step int) model.View) Notes {
	last := shown(steps)
	n := Notes{diagram: ofModule(last), derived: true, truncation: conflicting(last)}
	for i := 0; i < steps && view.HasLogs(last); i++ {
		n.truncation = n.truncation || slices.ContainsFunc(shown(i+1).Lanes, func(l model.Lane) bool {
			return !l.Off && len(view.Log(l).Cells) < len(view.Log(view.Lane(shown(i), l.Name)).Cells)
		})
	}
	return n
}

// of returns the settings for one view.
func (n Notes) of(v model.View) *wording.Diagram {
	if n.derived {
		return new(ofModule(v))
	}
	return &n.diagram
}

// ofModule derives the settings from the diagram of a TLA+ module. The authority is the
// participant without a log that has the most sets of replicas. A set with a name in capitals decides.
func ofModule(v model.View) wording.Diagram {
	d := wording.Diagram{Pending: diagram.Pending, Truncation: wording.Labeled{Field: diagram.Epochs, Label: "epoch cache"}}
	if !view.HasLogs(v) {
		return d
	}
	for _, lane := range v.Lanes {
		var sets []wording.Set
		for _, f := range lane.Fields {
			set := tlatext.Parse(f.Value, 0)
			if set.Kind != tlatext.Set || slices.ContainsFunc(set.Items, func(name string) bool { return view.Lane(v, name).Log == nil }) {
				continue
			}
			if f.Name == strings.ToUpper(f.Name) {
				sets = append(sets, wording.Set{Field: f.Name, Member: "in " + f.Name, Decides: true})
			} else {
				sets = append(sets, wording.Set{Field: f.Name, Member: f.Name})
			}
		}
		if lane.Log == nil && len(sets) > len(d.Sets) {
			d.Authority, d.Sets = lane.Name, sets
		}
	}
	return d
}

// conflicting reports whether two logs have different records at one offset.
func conflicting(v model.View) bool {
	seen := map[int]model.Cell{}
	for _, lane := range v.Lanes {
		for offset, cell := range view.Log(lane).Cells {
			if cell.Text == "" {
				continue
			}
			if first, ok := seen[offset]; ok && first != cell {
				return true
			}
			seen[offset] = cell
		}
	}
	return false
}

// Membership returns a note for each set that a replica belongs to, such as "in ISR".
func (n Notes) Membership(v model.View, name string) (notes []string) {
	for _, set := range n.of(v).Sets {
		if n.Has(v, set.Field, name) {
			notes = append(notes, set.Member)
		}
	}
	return notes
}

// Replica returns the notes beside one log, such as "in ISR" and "pending: add {b2}".
// A replica's own copy of a set appears only if it differs from the authority's.
func (n Notes) Replica(v model.View, name string) []string {
	d, lane, notes := n.of(v), view.Lane(v, name), n.Membership(v, name)
	for _, set := range d.Sets {
		if own := view.Field(lane, set.Field); own != "" && own != view.Field(view.Lane(v, d.Authority), set.Field) {
			notes = append(notes, "believes "+set.Field+" "+own)
		}
	}
	if pending := view.Field(lane, d.Pending); pending != "" {
		notes = append(notes, "pending: "+pending)
	}
	if value := view.Field(lane, d.Truncation.Field); value != "" && n.truncation {
		notes = append(notes, d.Truncation.Label+" "+value)
	}
	return notes
}

// DecidingSets returns the names of the sets that decide elections, those with more members in v first.
func (n Notes) DecidingSets(v model.View) (names []string) {
	for _, set := range n.of(v).Sets {
		if set.Decides {
			names = append(names, set.Field)
		}
	}
	slices.SortStableFunc(names, func(a, b string) int { return len(n.Members(v, b)) - len(n.Members(v, a)) })
	return names
}

// Members returns the replicas in the named set.
func (n Notes) Members(v model.View, set string) (members []string) {
	value := strings.Trim(view.Field(view.Lane(v, n.of(v).Authority), set), "{}")
	for member := range strings.FieldsFuncSeq(value, func(r rune) bool { return r == ',' }) {
		members = append(members, strings.TrimSpace(member))
	}
	return members
}

// Has reports whether a replica belongs to the named set.
func (n Notes) Has(v model.View, set, name string) bool {
	return slices.Contains(n.Members(v, set), name)
}

// Moves returns the changes of the deciding sets in a step, except that of a new leader.
func (n Notes) Moves(before, after model.View) []effects.Move {
	var replicas []string
	for _, lane := range after.Lanes {
		replicas = append(replicas, lane.Name)
	}
	elected := diagram.LeaderIn(after)
	if elected == diagram.LeaderIn(before) {
		elected = ""
	}
	has := func(v model.View) func(set, replica string) bool {
		return func(set, replica string) bool { return n.Has(v, set, replica) }
	}
	return effects.Moves(replicas, n.DecidingSets(after), elected, has(before), has(after))
}

// Shows reports whether Replica reports a field of a replica.
func (n Notes) Shows(field string) bool {
	d := &n.diagram
	return field == d.Pending || field == d.Truncation.Field && n.truncation ||
		slices.ContainsFunc(d.Sets, func(s wording.Set) bool { return s.Field == field })
}
