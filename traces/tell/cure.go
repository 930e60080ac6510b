package tell

import (
	"fmt"
	"slices"

	"mc/internal/result/explanation"
	"mc/internal/view/views"
	"mc/internal/view/words"
	"mc/traces"
)

// Cure says what the other rules make of the schedule, or nil if it breaks
// the property under them as well. refs are what the other rules go back to: if
// the spec is about one of them, that is what closed the hole.
//
// A schedule that the other rules do not allow has not been put to the test;
// it counts as cured only where the spec is about them.
func Cure(c *traces.Comparison, refs ...string) *traces.Cure {
	out := Control(c)
	if out == nil {
		return nil
	}
	for _, ref := range refs {
		if slices.Contains(c.File.Spec.Refs, ref) {
			out.Ref = ref
			out.Words = fmt.Sprintf("Fixed by %s: under %s, the same steps %s", ref, explanation.Version(c.Label(1)), Effect(c))
			return out
		}
	}
	if c.Pairs[c.Parting].Kind == traces.NotTaken {
		return nil
	}
	return out
}

// Control says the same of rules that nobody has put to the test: who asks has searched
// for other schedules.
func Control(c *traces.Comparison) *traces.Cure {
	if c.Parting < 1 || !c.Broken[0] || c.Broken[1] {
		return nil
	}
	return &traces.Cure{Rules: c.Names[1], Step: c.Pairs[c.Parting].Step,
		Words: fmt.Sprintf("Under %s, the same steps %s", explanation.Version(c.Label(1)), Effect(c))}
}

// Effect completes the sentence "Under the second version, the same steps ...", for a
// comparison in which only the first version violates the property.
func Effect(c *traces.Comparison) string {
	for _, l := range c.File.Analysis().Losses {
		if l.Cut > 0 && keeps(c, l) {
			what := fmt.Sprintf("record %s", words.Name(l.Names[0]))
			if len(l.Records) > 1 {
				what = "records " + words.Records(l.Names)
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
			if views.At(views.Log(views.Lane(c.Pairs[step].Frame.View, l.From)), l.Offset+i) != record {
				return false
			}
		}
	}
	return true
}
