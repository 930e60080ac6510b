package tell

import (
	"strconv"
	"strings"

	"mc/model"
	"mc/model/view"
)

// Row is one line of a table that shows a participant before and after a step. Name labels a value,
// such as "role" or "HW". Was is the value before the step, and Is is the value after it.
type Row struct{ Name, Was, Is string }

// Rows returns a row for each value that a lane (one participant in a view) shows after a step,
// whether or not the value has changed. The arguments are the lane before and after the step. The
// role, the log, the high watermark and the log end offset come first, and then the lane's fields.
func Rows(was, is model.Lane) (rows []Row) {
	add := func(name string, value func(l model.Lane) string) {
		rows = append(rows, Row{name, value(was), value(is)})
	}
	if view.Role(is)+view.Role(was) != "" {
		add("role", view.Role)
	}
	if is.Log != nil {
		add("log", ofLog(records))
		add(rowHW, ofLog(func(l *model.Log) string { return strconv.Itoa(l.HighWatermark) }))
		if !view.HasField(is, rowLEO) {
			add(rowLEO, ofLog(func(l *model.Log) string { return strconv.Itoa(len(l.Cells)) }))
		}
	}
	for _, f := range is.Fields {
		if f.Name == rowHW && is.Log != nil {
			continue
		}
		add(f.Name, func(l model.Lane) string { return view.Field(l, f.Name) })
	}
	return rows
}

// The rows of a log beside its records.
const (
	rowHW  = "HW"
	rowLEO = "LEO"
)

// ofLog is the value of a row about a lane's log; "" if it keeps none.
func ofLog(value func(l *model.Log) string) func(model.Lane) string {
	return func(l model.Lane) string {
		if l.Log == nil {
			return ""
		}
		return value(l.Log)
	}
}

func records(l *model.Log) string {
	cells := make([]string, len(l.Cells))
	for i, c := range l.Cells {
		cells[i] = view.Record(c)
	}
	return strings.Join(cells, " ")
}
