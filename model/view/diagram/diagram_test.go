package diagram

import (
	"reflect"
	"strings"
	"testing"

	"mc/model"
)

func TestParse(t *testing.T) {
	got, err := Parse(`[controller |-> [ISR |-> {"n2"}, leader |-> "n2", leader_epoch |-> 3, ELR |-> ""], ` +
		`clients |-> [committed |-> <<0>>], ` +
		`replicas |-> [n10 |-> [log |-> <<>>, hw |-> 0, up |-> FALSE, role |-> "leader", epochs |-> {}], ` +
		`n2 |-> [log |-> <<0, [epoch |-> 10, value |-> "a, b"]>>, hw |-> 1, role |-> "leader", epoch |-> 10, pending |-> "add {n10}", ` +
		`epochs |-> {[epoch |-> 10, start |-> 1], [epoch |-> 2, start |-> 0]}]]]`)
	fields := func(pairs ...string) (list []model.Field) {
		for i := 0; i < len(pairs); i += 2 {
			list = append(list, model.Field{Name: pairs[i], Value: pairs[i+1]})
		}
		return list
	}
	want := model.View{Lanes: []model.Lane{
		{Name: "clients", Fields: fields("committed", "[r1@e0]")},
		{Name: "controller", Fields: fields("leader", "n2", "ISR", "{n2}", "leader epoch", "3")},
		{Name: "n2", Badge: "leader (epoch 10)", Fields: fields("LEO", "2", "HW", "1", "epochs", "2:0 10:1", "pending", "add {n10}"),
			Log: &model.Log{Cells: []model.Cell{{Text: "r1"}, {Text: "a, b", Epoch: 10}}, HighWatermark: 1}},
		{Name: "n10", Badge: "down", Off: true, Fields: fields("LEO", "0", "HW", "0", "epochs", "empty"), Log: &model.Log{}},
	}}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v\nwant %+v", got, err, want)
	}
}

func TestReplicasOfAnyDomain(t *testing.T) {
	const one = "[log |-> <<>>, hw |-> 0]"
	for text, name := range map[string]string{"<<" + one + ">>": "1", "(b1 :> " + one + ")": "b1", `("a b" :> ` + one + ")": "a b", "(0 :> " + one + ")": "0"} {
		if v, err := Parse("[replicas |-> " + text + "]"); err != nil || v.Lanes[0].Name != name {
			t.Errorf("%s: got %+v, %v; want the replica %s", text, v, err, name)
		}
	}
}

func TestMalformedValues(t *testing.T) {
	replica := func(fields string) string { return "[replicas |-> (a :> [" + fields + "])]" }
	const valid = "replicas |-> (a :> [log |-> <<>>, hw |-> 0])"
	for text, want := range map[string]string{
		"3":                                             "the value is 3; it must be a record",
		"[logs |-> <<>>]":                               "replicas is missing",
		"[replicas |-> <<>>]":                           "one or more replicas",
		"[replicas |-> {a}]":                            "replicas is {a}",
		"[replicas |-> (a :> <<1>>)]":                   "replicas[a] is <<1>>; it must be a record",
		"[" + valid + ", leader |-> a]":                 "leader is a; it must be a record",
		"[" + valid + ", a |-> [x |-> 1]]":              "no other participant",
		replica("hw |-> 0"):                             "replicas[a].log is missing",
		replica("log |-> {1}, hw |-> 0"):                "replicas[a].log is {1}",
		replica("log |-> <<-1>>, hw |-> 0"):             "replicas[a].log[1] is -1",
		replica("log |-> <<[epoch |-> 1, val |-> 2]>>"): "a record [epoch |-> e, value |-> v]",
		replica("log |-> <<[term |-> 1]>>"):             "a record [epoch |-> e, value |-> v]",
		replica("log |-> <<>>"):                         "replicas[a].hw is missing",
		replica("log |-> <<>>, hw |-> -1"):              "replicas[a].hw is -1",
		replica("log |-> <<>>, hw |-> 999999"):          "from 0 to 1000",

		replica("log |-> <<>>, hw |-> 0, up |-> 1"):       "TRUE or FALSE",
		replica("log |-> <<>>, hw |-> 0, epochs |-> {1}"): "replicas[a].epochs is {1}",
		"[" + valid + ", c |-> [committed |-> 1]]":        "c.committed is 1",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}
