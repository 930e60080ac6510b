package traces

import (
	"fmt"

	"mc/model/view"
)

// Words describes the moment in one line of English, such as "record r1 is acknowledged to the
// producer".
func (m Moment) Words() string {
	names := view.Records(m.Records)
	records := "records " + names + " are"
	switch n := len(m.Records); {
	case n == 1:
		records = "record " + names + " is"
	case n > 4:
		records = fmt.Sprintf("%d records, %s, are", n, names)
	}
	switch m.What {
	case MomentRemoved:
		return fmt.Sprintf("%s removed from %s", records, m.Lane)
	case MomentLost:
		if m.Lane == "" {
			return fmt.Sprintf("%s lost: no replica has a copy", records)
		}
		return fmt.Sprintf("%s lost: the leader %s has no copy", records, m.Lane)
	case MomentAcked:
		return fmt.Sprintf("%s acknowledged to the producer", records)
	}
	if m.Step == 0 {
		return fmt.Sprintf("%s already committed, below %s's high watermark", records, m.Lane)
	}
	return fmt.Sprintf("%s committed when %s's high watermark advances", records, m.Lane)
}
