package traces

import (
	"fmt"
	"strings"
)

// Words describes the moment in one line.
func (m Moment) Words() string {
	records := strings.Join(m.Records, ", ")
	if n := len(m.Records); n > 4 {
		records = fmt.Sprintf("%s to %s (%d records)", m.Records[0], m.Records[n-1], n)
	}
	switch m.What {
	case MomentCut:
		return fmt.Sprintf("%s removed from %s", records, m.Lane)
	case MomentAcked:
		return fmt.Sprintf("%s acknowledged to the producer", records)
	}
	return fmt.Sprintf("%s committed: below the high watermark of %s", records, m.Lane)
}

// Wrong returns the step to look at first: the first truncation of a committed
// record, else the step at which c diverges, else the last step. c may be nil.
func Wrong(f *File, c *Comparison) int {
	if cuts := f.Analysis().Cuts; len(cuts) > 0 {
		return cuts[0].Cut
	}
	if c != nil && c.Parting > 0 {
		return c.Parting
	}
	return len(f.Steps)
}
