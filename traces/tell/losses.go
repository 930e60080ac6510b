package tell

import (
	"fmt"

	"mc/model/view"
	"mc/traces"
)

// Losses returns one paragraph for each group of committed records that a replica loses in f. The
// paragraph says when the records were committed, when the replica lost them or that it never had
// them, and which replicas still have them. The result is nil if [traces.Analysis.Losses] is empty.
func Losses(f *traces.File) (out []string) {
	f = drawn(f)
	for _, l := range f.Analysis().Losses {
		out = append(out, loss{l, f}.text())
	}
	return out
}

// loss tells one loss of a trace.
type loss struct {
	traces.Loss
	f *traces.File
}

func (l loss) text() string {
	what, they, them := fmt.Sprintf("Record %s at offset %d was", view.RecordName(l.Records[0]), l.Offset), "the record was", "the record"
	if n := len(l.Records); n > 1 {
		what = fmt.Sprintf("The %d records at offsets %d to %d, %s, were", n, l.Offset, l.Offset+n-1, view.Records(l.Records))
		they, them = "the records were", "the records"
	}
	told := fmt.Sprintf("%s committed in step %d, when %s's high watermark advanced.", what, l.Committed, l.By)
	if l.Committed == 0 {
		told = fmt.Sprintf("%s committed in the initial state, below %s's high watermark.", what, l.By)
	}
	told += l.whoWasTold()
	end := len(l.f.Steps)
	switch {
	case l.Cut > 0:
		told += fmt.Sprintf(" %s lost %s in step %d%s.", l.From, them, l.Cut, l.title(l.Cut))
	case l.Early > 0:
		told += fmt.Sprintf(" %s had already removed %s in step %d%s. The violation occurs in step %d%s.",
			l.From, them, l.Early, l.title(l.Early), end, l.title(end))
	case end == 0:
		told += fmt.Sprintf(" %s does not have %s.", l.From, them)
	default:
		told += fmt.Sprintf(" %s never replicated %s. The violation occurs in step %d%s.", l.From, them, end, l.title(end))
	}
	if len(l.Also) > 0 {
		also := make([]string, len(l.Also))
		for i, c := range l.Also {
			also[i] = fmt.Sprintf("%s in step %d", c.From, c.Step)
		}
		told += fmt.Sprintf(" Later, %s also removed from %s.", they, view.List(also))
	}
	return told + l.whoHas(them)
}

// whoWasTold says when the producer of the last of the lost records had its
// acknowledgement, if the model follows those.
func (l loss) whoWasTold() string {
	name := l.Names[len(l.Names)-1]
	for _, m := range l.f.Analysis().Timeline {
		if m.What != traces.MomentAcked {
			continue
		}
		for _, r := range m.Records {
			if r == name {
				return fmt.Sprintf(" The producer received the acknowledgment in step %d.", m.Step)
			}
		}
	}
	return ""
}

// whoHas says where the records are at the end.
func (l loss) whoHas(them string) string {
	switch len(l.Holders) {
	case 0:
		return " At the end of the trace, no replica has " + them + "."
	case 1:
		return fmt.Sprintf(" At the end of the trace, only %s still has %s.", l.Holders[0], them)
	}
	return fmt.Sprintf(" At the end of the trace, only %s still have %s.", view.List(l.Holders), them)
}

// title names a step inside a sentence.
func (l loss) title(step int) string {
	if l.f.Source != nil { // The title is the name of an action.
		return " (" + l.f.Title(step) + ")"
	}
	return ", when " + l.f.Title(step)
}
