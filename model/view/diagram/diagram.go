// Package diagram converts the value of a TLA+ module's TraceDiagram operator to the view that
// a Go model with replicated logs gives. docs/reference/tla.md describes the value.
package diagram

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/term"
	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/transition"
	"mc/model/view"
)

// Operator is the name of the definition.
const Operator = transition.DiagramOperator

// The fields of a view that have a fixed meaning.
const (
	Leader  = "leader"  // the replica that must have every committed record
	Pending = "pending" // a change that a replica has requested
	Epochs  = "epochs"  // the first offset of each epoch
)

// recordedLEOs is a leader's function from followers to offsets. The view has one field for each follower.
const recordedLEOs = "LEO_of"

// maxOffset limits the length of a log and its high watermark.
const maxOffset = 1000

// Parse converts a value in TLA+ syntax. The view has the other participants first, then the replicas.
func Parse(text string) (model.View, error) {
	whole, err := record("the value", text)
	if err != nil {
		return model.View{}, err
	}
	replicas, ok := entries(whole["replicas"])
	if !ok || len(replicas) == 0 {
		return model.View{}, expected("replicas", whole["replicas"], "a function from one or more replicas to records")
	}
	delete(whole, "replicas")
	var view model.View
	add := func(name, text string, convert func(path, text string) (model.Lane, error), path string) {
		lane, problem := convert(path, text)
		if lane.Name = name; name == "" || slices.ContainsFunc(view.Lanes, func(l model.Lane) bool { return l.Name == name }) {
			problem = fmt.Errorf("%s needs a name that no other participant has", path)
		}
		view.Lanes, err = append(view.Lanes, lane), cmp.Or(err, problem)
	}
	for _, key := range sortedKeys(whole) {
		add(label(key), whole[key], participant, key)
	}
	for _, key := range sortedKeys(replicas) {
		add(display(key), replicas[key], replica, "replicas["+key+"]")
	}
	return view, err
}

// LeaderIn returns the replica that a participant without a log names as the leader, or "".
func LeaderIn(v model.View) string {
	for _, lane := range v.Lanes {
		if name := view.Field(lane, Leader); lane.Log == nil && view.Lane(v, name).Log != nil {
			return name
		}
	}
	return ""
}

// participant converts a participant without a log, such as a controller.
func participant(path, text string) (lane model.Lane, err error) {
	fields, err := record(path, text)
	if err != nil {
		return lane, err
	}
	if text, given := fields["committed"]; given {
		cells, err := records(path+".committed", text)
		if err != nil {
			return lane, err
		}
		var names []string
		for _, c := range cells {
			names = append(names, fmt.Sprintf("%s@e%d", c.Text, c.Epoch))
		}
		fields["committed"] = `"[` + strings.Join(names, ", ") + `]"`
	}
	lane.Fields = others(fields)
	return lane, nil
}

func replica(path, text string) (lane model.Lane, err error) {
	fields, err := record(path, text)
	if err != nil {
		return lane, err
	}
	take := func(name string) string {
		defer delete(fields, name)
		return fields[name]
	}
	lane.Log = &model.Log{}
	if lane.Log.Cells, err = records(path+".log", take("log")); err != nil {
		return lane, err
	}
	hw := take("hw")
	if lane.Log.HighWatermark, err = strconv.Atoi(hw); err != nil || lane.Log.HighWatermark < 0 || lane.Log.HighWatermark > maxOffset {
		return lane, expected(path+".hw", hw, fmt.Sprintf("a number of records from 0 to %d", maxOffset))
	}
	lane.Badge = display(take("role"))
	if epoch := take("epoch"); epoch != "" && !strings.HasPrefix(epoch, "-") {
		lane.Badge = strings.TrimSpace(lane.Badge + " (epoch " + display(epoch) + ")")
	}
	switch up := take("up"); up {
	case "", "TRUE":
	case "FALSE":
		lane.Off, lane.Badge = true, "down"
	default:
		return lane, expected(path+".up", up, "TRUE or FALSE")
	}
	if text := fields[Epochs]; display(text) != "" {
		if fields[Epochs], err = epochs(path+"."+Epochs, text); err != nil {
			return lane, err
		}
	}
	if followers, ok := entries(fields[recordedLEOs]); ok {
		delete(fields, recordedLEOs)
		for follower, leo := range followers {
			if strings.HasPrefix(leo, "-") {
				leo = "unknown"
			}
			fields[recordedLEOs+"_"+display(follower)] = leo
		}
	}
	delete(fields, "LEO")
	delete(fields, "HW")
	lane.Fields = append([]model.Field{{Name: "LEO", Value: strconv.Itoa(len(lane.Log.Cells))}, {Name: "HW", Value: hw}}, others(fields)...)
	return lane, nil
}

// records converts a log. A record without a value is named after its position: r1, r2.
func records(path, text string) (cells []model.Cell, err error) {
	log := tlatext.Parse(text, 0)
	if log.Kind != tlatext.Sequence || len(log.Items) > maxOffset {
		return nil, expected(path, text, fmt.Sprintf("a sequence of at most %d records", maxOffset))
	}
	for i, item := range log.Items {
		cell, epoch := model.Cell{Text: fmt.Sprint("r", i+1)}, item
		hasOthers := false // Ignoring another field would make different records look alike.
		if fields, err := record(path, item); err == nil {
			cell.Text, epoch = cmp.Or(display(fields["value"]), cell.Text), fields["epoch"]
			delete(fields, "epoch")
			delete(fields, "value")
			hasOthers = len(fields) > 0
		}
		if cell.Epoch, err = strconv.Atoi(epoch); err != nil || cell.Epoch < 0 || hasOthers {
			return nil, expected(fmt.Sprintf("%s[%d]", path, i+1), item, "an epoch in Nat, or a record [epoch |-> e, value |-> v]")
		}
		cells = append(cells, cell)
	}
	return cells, nil
}

// epochs converts a set of [epoch, start] records to a string such as "0:0 2:1".
func epochs(path, text string) (string, error) {
	set, problem := tlatext.Parse(text, 0), expected(path, text, "a set of records [epoch |-> e, start |-> offset]")
	if set.Kind != tlatext.Set {
		return "", problem
	}
	var pairs []string
	for _, item := range set.Items {
		fields, _ := record(path, item) // The fields of any other value are missing.
		if !tlatext.IsInteger(fields["epoch"]) || !tlatext.IsInteger(fields["start"]) {
			return "", problem
		}
		pairs = append(pairs, fields["epoch"]+":"+fields["start"])
	}
	slices.SortFunc(pairs, func(a, b string) int {
		x, _, _ := strings.Cut(a, ":")
		y, _, _ := strings.Cut(b, ":")
		return natural(x, y)
	})
	return `"` + cmp.Or(strings.Join(pairs, " "), "empty") + `"`, nil
}

// others converts fields to text, and omits those whose value is the empty string.
func others(fields map[string]string) (list []model.Field) {
	for _, key := range sortedKeys(fields) {
		if value := display(fields[key]); value != "" {
			list = append(list, model.Field{Name: label(key), Value: value})
		}
	}
	return list
}

func expected(path, text, want string) error {
	if text == "" {
		return fmt.Errorf("%s is missing; it must be %s", path, want)
	}
	return fmt.Errorf("%s is %s; it must be %s", path, term.Clip(term.Visible(text), 60), want)
}
