package notes

import (
	"slices"
	"strings"
	"testing"

	"mc/model"
	"mc/model/profile/wording"
	"mc/model/view/effects"
)

var described = &wording.Vocabulary{Diagram: wording.Diagram{
	Authority:  "controller",
	Sets:       []wording.Set{{Field: "ISR", Member: "in ISR", Decides: true}, {Field: "fenced", Member: "fenced"}},
	Pending:    "pending",
	Truncation: wording.Labeled{Field: "epochs", Label: "epoch cache"},
}}

// lane builds a lane from alternating field names and values.
func lane(name string, pairs ...string) model.Lane {
	l := model.Lane{Name: name}
	for i := 0; i < len(pairs); i += 2 {
		l.Fields = append(l.Fields, model.Field{Name: pairs[i], Value: pairs[i+1]})
	}
	return l
}

func lanesView(lanes ...model.Lane) model.View { return model.View{Lanes: lanes} }

func logOf(name string, epoch int) model.Lane {
	return model.Lane{Name: name, Log: &model.Log{Cells: []model.Cell{{Text: "r1", Epoch: epoch}}}}
}

func notesFor(vocab *wording.Vocabulary, property string, kind model.TurnKind, last model.View) Notes {
	return New(vocab, property, 1, func(int) []model.Turn { return []model.Turn{{Kind: kind}} }, last)
}

func TestNotes(t *testing.T) {
	before := lanesView(lane("controller", "ISR", "{b1, b10}"), lane("b1", "ISR", "{b1, b10}", "epochs", "0:0"))
	after := lanesView(lane("controller", "ISR", "{b10}", "fenced", "{b1}"), lane("b1", "ISR", "{b1, b10}", "pending", "add {b2}"))
	plain := notesFor(described, "", model.Election, lanesView(logOf("b1", 0), logOf("b2", 0)))
	for _, c := range []struct {
		got  []string
		want string
	}{
		{plain.Replica(before, "b1"), "in ISR"},
		{plain.Replica(after, "b1"), "fenced; believes ISR {b1, b10}; pending: add {b2}"},
		{plain.Membership(after, "b10"), "in ISR"},
		{effects.Clauses(plain.Moves(before, after)), "b1 leaves the ISR"},
		{effects.Clauses(plain.Moves(after, after)), ""},
		{notesFor(described, "", model.Truncation, before).Replica(before, "b1"), "in ISR; epoch cache 0:0"},
		{notesFor(described, "The epoch cache is sorted.", model.Loss, before).Replica(before, "b1"), "in ISR; epoch cache 0:0"},
		{notesFor(described, "", model.Loss, lanesView(logOf("b1", 0), logOf("b2", 1))).Replica(before, "b1"), "in ISR; epoch cache 0:0"},
		{notesFor(wording.None, "", model.Truncation, before).Replica(after, "b1"), ""},
	} {
		if got := strings.Join(c.got, "; "); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestNotesOfAModule(t *testing.T) {
	before := lanesView(lane("cluster", "ISR", "{b1}", "values", "{x}"), logOf("b1", 0))
	after := lanesView(lane("cluster", "ISR", "{}", "voters", "{b1}"), logOf("b1", 0))
	n := OfModule(0, func(int) model.View { return before })
	got := strings.Join(slices.Concat(n.Replica(before, "b1"), effects.Clauses(n.Moves(before, after)), n.Replica(after, "b1")), "; ")
	if want := "in ISR; b1 leaves the ISR; voters"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
