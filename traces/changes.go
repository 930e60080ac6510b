package traces

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/profile/wording"
	"mc/model/view"
)

// Change is one difference between two views of a state, usually those before and after a step.
// [Diff] returns the changes. Each belongs to one lane, which is one participant of the system.
type Change struct {
	Lane   string `json:"lane"`   // the participant, such as "b1"
	Field  string `json:"field"`  // a field's name, "role", "HW" or "offset 3"
	Before string `json:"before"` // the old value; empty if there was none
	After  string `json:"after"`  // the new value; empty if there is none

	// What classifies the change for programs. A trace file does not store it, so [Read] recomputes
	// it from the views.
	What Aspect `json:"-"`

	// Offset is the position of the record in the log, if What is RecordChanged.
	Offset int `json:"-"`
}

// Aspect identifies the part of a lane that a [Change] affects.
type Aspect uint8

// The values of [Change.What].
const (
	FieldChanged     Aspect = iota // the value of a named field
	RoleChanged                    // the lane's role, such as leader or follower
	WatermarkChanged               // the high watermark of the lane's log
	RecordChanged                  // the record at one offset of the lane's log
	LaneChanged                    // the lane is absent from the second view
	ValueChanged                   // a TLA+ variable, or the part of it that Field selects
)

// OfReplica reports whether c changes a lane's role, a record in its log or its high watermark. It
// returns false for a change of any other field.
func (c Change) OfReplica() bool {
	return c.What == RoleChanged || c.What == WatermarkChanged || c.What == RecordChanged
}

// In words as files have them.
const (
	wordRole = "role"
	wordHW   = "HW"
)

// Diff lists the differences between two views. Use it to show what a step has changed. The changes
// follow the order of the lanes in the second view, and removed lanes come last.
func Diff(before, after model.View) []Change {
	var out []Change
	for _, lane := range after.Lanes {
		out = append(out, DiffLane(view.Lane(before, lane.Name), lane)...)
	}
	for _, lane := range before.Lanes {
		if view.Lane(after, lane.Name).Name == "" {
			out = append(out, Change{Lane: lane.Name, Field: "lane", Before: "there", What: LaneChanged})
		}
	}
	return out
}

// DiffLane is [Diff] for one lane. It lists the differences between the old and the new role, log
// and fields of one participant.
func DiffLane(was, is model.Lane) []Change {
	d := laneDiff{lane: is.Name}
	d.note(RoleChanged, wordRole, view.Role(was), view.Role(is))
	d.logs(view.Log(was), view.Log(is))
	for _, f := range is.Fields {
		if f.Kind == model.TLAValue {
			d.changes = append(d.changes, diffValues(is.Name, f.Name, view.Field(was, f.Name), f.Value)...)
			continue
		}
		d.note(FieldChanged, f.Name, view.Field(was, f.Name), f.Value)
	}
	for _, f := range was.Fields {
		if view.Field(is, f.Name) == "" {
			d.note(FieldChanged, f.Name, f.Value, "")
		}
	}
	return d.changes
}

// diffValues lists the parts in which two values of a TLA+ variable differ.
func diffValues(lane, variable, before, after string) (changes []Change) {
	for _, c := range tlatext.Diff(variable, before, after) {
		changes = append(changes, Change{Lane: lane, Field: c.Path, Before: c.Before, After: c.After, What: ValueChanged})
	}
	return changes
}

// Formula returns a change of kind ValueChanged in TLA+ syntax, such as pc[p1]' = "done".
func (c Change) Formula() string {
	if c.Before == "" {
		return c.Field + " = " + c.After
	}
	return tlatext.Change{Path: c.Field, Before: c.Before, After: c.After}.Formula()
}

// laneDiff gathers the changes of one lane.
type laneDiff struct {
	lane    string
	changes []Change
}

// note adds a change, unless the view told it before: a high watermark may be
// the log's and a field of the same name.
func (d *laneDiff) note(what Aspect, field, before, after string) {
	c := Change{Lane: d.lane, Field: field, Before: before, After: after, What: what}
	if before != after && !slices.ContainsFunc(d.changes, c.saysTheSame) {
		d.changes = append(d.changes, c)
	}
}

func (c Change) saysTheSame(d Change) bool {
	return c.Lane == d.Lane && c.Field == d.Field && c.Before == d.Before && c.After == d.After
}

func (d *laneDiff) logs(was, is model.Log) {
	for i := range max(len(was.Cells), len(is.Cells)) {
		n := len(d.changes)
		d.note(RecordChanged, fmt.Sprintf("offset %d", i), view.At(was, i), view.At(is, i))
		if len(d.changes) > n {
			d.changes[n].Offset = i
		}
	}
	d.note(WatermarkChanged, wordHW, strconv.Itoa(was.HighWatermark), strconv.Itoa(is.HighWatermark))
}

// DiffShared is [Diff] for the views of two different models. It ignores a field or a TLA+ variable
// that only one of the views has.
func DiffShared(before, after model.View) []Change {
	return slices.DeleteFunc(Diff(before, after), func(c Change) bool { return isOneSided(c, before, after) })
}

// isOneSided reports whether only one of two views has the field of a change.
func isOneSided(c Change, before, after model.View) bool {
	was, is := view.Lane(before, c.Lane), view.Lane(after, c.Lane)
	if was.Name == "" || is.Name == "" || c.OfReplica() {
		return false
	}
	if c.What == ValueChanged {
		return c.Before == ""
	}
	return !view.HasField(was, c.Field) || !view.HasField(is, c.Field)
}

// diffRuns is DiffShared for two runs of the trace's model. A view omits an empty or unused set of
// replicas, and a request that is not pending, so these differ even if only one run has them.
func (f *File) diffRuns(first, second model.View) []Change {
	diagram := f.words().Diagram
	return slices.DeleteFunc(Diff(first, second), func(c Change) bool {
		isSet := c.Lane == diagram.Authority && slices.ContainsFunc(diagram.Sets, func(s wording.Set) bool { return s.Field == c.Field })
		hasValue := strings.Trim(c.Before+c.After, "{}") != ""
		isProtocolState := hasValue && (isSet || c.Field == diagram.Pending)
		return !isProtocolState && isOneSided(c, first, second)
	})
}

// recognise finds again what the changes of a file are, of which it has only
// the words.
func recognise(changes []Change, before, after model.View) {
	var told []Change
	for i := range changes {
		if changes[i].After != "" && isVariables(view.Lane(after, changes[i].Lane)) {
			changes[i].What = ValueChanged // Versions of mc divide a value in different ways.
			continue
		}
		if told == nil {
			told = Diff(before, after)
		}
		if n := slices.IndexFunc(told, changes[i].saysTheSame); n >= 0 {
			changes[i].What, changes[i].Offset = told[n].What, told[n].Offset
		}
	}
}

// isVariables reports whether a lane lists the variables of a TLA+ specification.
func isVariables(l model.Lane) bool { return len(l.Fields) > 0 && l.Fields[0].Kind == model.TLAValue }

// Items compares Before and After as lists, so that a display can show only the difference. It
// returns the removed items, the added items and the number of unchanged items.
//
// Semicolons separate the items if either value has any, and otherwise commas do. The results are
// zero if no item is unchanged, or if a list with commas has fewer than three unchanged items. They
// are also zero for an empty value and for a TLA+ value.
func (c Change) Items() (gone, come []string, kept int) {
	least := 1
	was, is := strings.Split(c.Before, "; "), strings.Split(c.After, "; ")
	if len(was)+len(is) < 3 {
		was, is, least = commaItems(c.Before), commaItems(c.After), 3
	}
	if c.Before == "" || c.After == "" || c.What == ValueChanged {
		return nil, nil, 0
	}
	for _, item := range was {
		if !slices.Contains(is, item) {
			gone = append(gone, item)
		}
	}
	for _, item := range is {
		if !slices.Contains(was, item) {
			come = append(come, item)
		}
	}
	if kept = len(is) - len(come); kept < least {
		return nil, nil, 0
	}
	return gone, come, kept
}

// commaItems are the items of a list in brackets or without.
func commaItems(text string) []string {
	for _, brackets := range []string{"[]", "{}"} {
		if inner, ok := strings.CutPrefix(text, brackets[:1]); ok {
			text = strings.TrimSuffix(inner, brackets[1:])
		}
	}
	return strings.Split(text, ", ")
}
