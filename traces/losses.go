package traces

import (
	"slices"

	"mc/model"
	"mc/model/view"
	"mc/model/view/stateview"
)

// Loss describes committed records at consecutive offsets that one replica lacks at the end of a
// trace. Either a step removed them from that replica's log, or the property's witness reports that
// they are missing there. [Analysis] lists the losses of a trace.
type Loss struct {
	Records   []string // the records with their epochs, such as "m0@e0"
	Names     []string // the records without their epochs, such as "m0"
	Offset    int      // the offset of the first record
	Committed int      // the step in which a high watermark first passed the records
	By        string   // the replica with that high watermark
	Cut       int      // the step that removed the records after they were committed, or 0

	// Early applies if Cut is 0. It is the step that removed the records before they were
	// committed, or 0 if the replica never had them.
	Early int

	From string       // the replica that lacks the records
	Also []Truncation // later removals of the same records from other replicas

	// Holders lists the replicas that have the first record at the end. The name of a stopped
	// replica is followed by its role in parentheses.
	Holders []string
}

// Truncation is an element of [Loss.Also]: a step that removes the lost records from a further
// replica.
type Truncation struct {
	Step int    // the number of the step
	From string // the replica that loses the records
}

// once merges the cuts of the same records from one replica after the other.
func once(all []Loss) (out []Loss) {
	for _, l := range all {
		if i := slices.IndexFunc(out, l.within); i >= 0 {
			out[i].Also = append(out[i].Also, Truncation{l.Cut, l.From})
			continue
		}
		out = append(out, l)
	}
	return out
}

// within reports that all records of l are among those of k.
func (l Loss) within(k Loss) bool {
	for i, record := range l.Records {
		if at := l.Offset + i - k.Offset; at < 0 || at >= len(k.Records) || k.Records[at] != record {
			return false
		}
	}
	return true
}

// absent finds the committed records that the violation's witness speaks of
// and that a replica of which it speaks does not have.
func absent(f *File, ledger *stateview.Ledger) (out []Loss) {
	about := &f.Property.About
	if f.Verdict != model.Violated || len(about.Lanes) == 0 {
		return nil
	}
	for _, lane := range f.Last().View.Lanes {
		if lane.Log == nil || !slices.Contains(about.Lanes, lane.Name) {
			continue
		}
		for _, c := range ledger.Commits {
			record, told := view.Record(c.Cell), slices.Contains(about.Records, c.Cell.Text) || slices.Contains(about.Offsets, c.Offset)
			if told && c.By != lane.Name && !view.Deleted(*lane.Log, c.Offset) && view.At(*lane.Log, c.Offset) != record {
				l := f.lossOf(c, lane.Name)
				l.Early = f.lastCut(lane.Name, c.Offset, record)
				out = append(out, l)
			}
		}
	}
	return out
}

func (f *File) lossOf(c *stateview.Commit, from string) Loss {
	record := view.Record(c.Cell)
	return Loss{Records: []string{record}, Names: []string{c.Cell.Text}, Offset: c.Offset, Committed: c.Step, By: c.By,
		From: from, Holders: f.holders(c.Offset, record)}
}

// lastCut is the last step that took a record from a replica; 0 if none did.
func (f *File) lastCut(lane string, offset int, record string) int {
	has := func(i int) bool { return view.At(view.Log(view.Lane(f.Frame(i).View, lane)), offset) == record }
	for i := len(f.Steps); i > 0; i-- {
		if has(i-1) && !has(i) {
			return i
		}
	}
	return 0
}

// cutFrom returns the committed records that a step removes from a replica for good.
// The ledger has the states before the step.
func (f *File) cutFrom(is model.Lane, step int, ledger *stateview.Ledger) (out []Loss) {
	for o, cell := range view.Log(view.Lane(f.Frame(step-1).View, is.Name)).Cells {
		c, record := ledger.Find(o, cell), view.Record(cell)
		if c == nil || view.Deleted(view.Log(is), o) || view.At(view.Log(is), o) == record ||
			view.At(view.Log(view.Lane(f.Last().View, is.Name)), o) == record {
			continue
		}
		if n := len(out); n > 0 && out[n-1].Committed == c.Step && out[n-1].Offset+len(out[n-1].Records) == o {
			out[n-1].Records, out[n-1].Names = append(out[n-1].Records, record), append(out[n-1].Names, cell.Text)
			continue
		}
		l := f.lossOf(c, is.Name)
		l.Cut = step
		out = append(out, l)
	}
	return out
}

// holders are the replicas that have the record at the end.
func (f *File) holders(o int, record string) (out []string) {
	for _, lane := range f.Last().View.Lanes {
		if view.At(view.Log(lane), o) == record {
			name := lane.Name
			if lane.Off {
				name += " (" + view.Role(lane) + ")"
			}
			out = append(out, name)
		}
	}
	return out
}
