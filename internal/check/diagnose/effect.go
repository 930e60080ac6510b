package diagnose

import (
	"fmt"

	"mc/model/view"
	"mc/traces"
)

// effectOfFix completes the sentence "Under the second version, the same steps ...", for a
// comparison in which only the first version violates the property.
func effectOfFix(c *traces.Comparison) string {
	for _, l := range c.File.Analysis().Losses {
		if l.Cut > 0 && keeps(c, l) {
			what := fmt.Sprintf("record %s", view.Name(l.Names[0]))
			if len(l.Records) > 1 {
				what = "records " + view.Records(l.Names)
			}
			return fmt.Sprintf("no longer remove %s from %s in step %d.", what, l.From, l.Cut)
		}
	}
	if c.Parting < 1 {
		return fmt.Sprintf("no longer violate %s.", c.File.Property.Name)
	}
	p := &c.Pairs[c.Parting]
	if p.Kind == traces.NotTaken {
		return fmt.Sprintf("cannot all occur, because step %d (%s) is impossible.", p.Step, c.File.Title(p.Step))
	}
	return fmt.Sprintf("no longer violate %s. The outcome first changes in step %d.", c.File.Property.Name, p.Step)
}

// keeps reports that the replica has the lost records under the other rules
// at the end as well as where they were cut.
func keeps(c *traces.Comparison, l traces.Loss) bool {
	for i, record := range l.Records {
		for _, step := range []int{l.Cut, len(c.Pairs) - 1} {
			if view.At(view.Log(view.Lane(c.Pairs[step].Frame.View, l.From)), l.Offset+i) != record {
				return false
			}
		}
	}
	return true
}
