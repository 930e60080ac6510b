package stateview

import (
	"fmt"
	"strings"
	"testing"

	"mc/model"
)

// replica returns a lane whose records are single letters of epoch 0. A dot is an expired record.
func replica(name, role, records string, hw int) model.Lane {
	log := &model.Log{HighWatermark: hw}
	for _, r := range records {
		log.Cells = append(log.Cells, model.Cell{Text: strings.Trim(string(r), ".")})
	}
	return model.Lane{Name: name, Badge: role, Off: role == "down", Log: log}
}

func participant(fields ...string) model.Lane {
	lane := model.Lane{Name: "controller"}
	for i := 0; i < len(fields); i += 2 {
		lane.Fields = append(lane.Fields, model.Field{Name: fields[i], Value: fields[i+1]})
	}
	return lane
}

// logsOf paints some states, and summarizes the logs of the last one.
func logsOf(states ...[]model.Lane) string {
	var painter Painter
	var picture *Picture
	for _, lanes := range states {
		picture = painter.Next(model.View{Lanes: lanes}, nil)
	}
	var logs []string
	for _, node := range picture.Nodes {
		if node.Log == nil {
			continue
		}
		text := node.Name + ":"
		for _, r := range node.Log.Records {
			text += fmt.Sprintf(" %s/%s", r.Text, r.State)
		}
		logs = append(logs, text)
	}
	return fmt.Sprint(strings.Join(logs, "; "), " ", picture.Lost)
}

func TestRecordStates(t *testing.T) {
	type state = []model.Lane
	const first, second, follower = "leader (epoch 0)", "leader (epoch 1)", "follower"
	b1, b2 := participant("leader", "b1", "leader epoch", "0"), participant("leader", "b2", "leader epoch", "1")
	committed := state{b1, replica("b1", first, "a", 1), replica("b2", follower, "a", 0)}
	lost := state{b2, replica("b1", first, "a", 1), replica("b2", second, "", 0)}
	for name, c := range map[string]struct {
		states []state
		want   string
	}{
		"a follower does not know of the commit": {[]state{committed}, "b1: a/committed; b2: a/committed []"},
		"a follower deletes its copy": {[]state{committed, {b1, replica("b1", first, "a", 1), replica("b2", follower, "", 0)}},
			"b1: a/committed; b2: a/deleted []"},
		"the elected leader does not lead yet": {[]state{committed, {b2, replica("b1", first, "a", 1), replica("b2", follower, "", 0)}},
			"b1: a/committed; b2: a/deleted []"},
		"the leader is down": {[]state{committed, {b1, replica("b1", "down", "", 0), replica("b2", follower, "a", 0)}},
			"b1: a/deleted; b2: a/committed []"},
		"the leader lacks the record": {[]state{committed, lost}, "b1: a/committed; b2: a/lost [a]"},
		"the leader never had the record": {[]state{{b1, replica("b1", first, "a", 1), replica("b2", follower, "", 0)}, lost},
			"b1: a/committed; b2: a/lost [a]"},
		"the loss outlasts its leader": {[]state{committed, lost, {b2, replica("b1", first, "a", 1), replica("b2", "down", "", 0)}},
			"b1: a/committed; b2: a/lost [a]"},
		"another record takes the offset": {[]state{committed, lost, {b2, replica("b1", follower, "", 0), replica("b2", second, "b", 0)}},
			"b1: a/lost; b2: b/uncommitted a/lost [a]"},
		"a later leader has the record": {[]state{committed, lost, {b1, replica("b1", first, "a", 1), replica("b2", follower, "", 0)}},
			"b1: a/committed; b2: a/deleted []"},
		"no copy is left": {[]state{committed, {b1, replica("b1", "down", "", 0), replica("b2", "down", "", 0)}}, "b1: a/lost; b2: a/lost [a]"},
		"a deposed leader lacks the record": {[]state{{b2, replica("b1", first, "", 0), replica("b2", second, "a", 1)}},
			"b1:; b2: a/committed []"},
		"without a controller, the newest leader counts": {[]state{{replica("b1", "leader (epoch 9)", "a", 1), replica("b2", "Leader (epoch 10)", "", 0)}},
			"b1: a/committed; b2: a/lost [a]"},
		"retention is no loss": {[]state{committed, {b1, replica("b1", first, ".", 1), replica("b2", follower, ".", 1)}}, "b1: /expired; b2: /expired []"},
		"an uncommitted record is truncated": {[]state{{replica("b1", follower, "ab", 1)}, {replica("b1", follower, "a", 1)}},
			"b1: a/committed b/truncated []"},
		"the model's committed log outranks a high watermark": {[]state{{participant("committed", "[a@e0]"), replica("b1", first, "a", 1), replica("b2", follower, "x", 1)}},
			"b1: a/committed; b2: x/uncommitted []"},
		"a leader commits another record at the offset of a lost one": {[]state{
			{participant("committed", "[a@e0]"), replica("b1", first, "a", 1), replica("b2", follower, "a", 0)},
			{participant("committed", "[a@e0]"), replica("b1", "down", "a", 1), replica("b2", second, "b", 0)},
			{participant("committed", "[a@e0]"), replica("b1", "down", "a", 1), replica("b2", second, "b", 1)}},
			"b1: a/committed; b2: b/committed a/lost [a]"},
		"long logs fold at the same offsets": {[]state{{replica("b1", first, "abcdefgh", 5), replica("b2", follower, "abcdef", 3)}},
			"b1: a…c/committed d…e/committed f/uncommitted g…h/uncommitted; b2: a…c/committed d…e/committed f/uncommitted []"},
	} {
		if got := logsOf(c.states...); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}
