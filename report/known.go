package report

import (
	"reflect"
	"slices"
	"strings"

	"mc/internal/wording"
)

// known says which failures on record the violations are, those that are the
// same together.
func (o *Outcome) known() (lines []string) {
	var told []int
	for i, p := range o.Properties {
		if len(p.Known) == 0 || slices.Contains(told, i) {
			continue
		}
		var names []string
		for j := i; j < len(o.Properties); j++ {
			if reflect.DeepEqual(o.Properties[j].Known, p.Known) {
				told, names = append(told, j), append(names, o.Properties[j].Name)
			}
		}
		var words []string
		for _, k := range p.Known {
			words = append(words, wording.Text(o.Model, k.String()))
		}
		subject, more := "the violation of "+listed(names)+" matches ", ". It also matches "
		if len(names) > 1 {
			subject, more = "the violations of "+listed(names)+" match ", ". They also match "
		}
		lines = append(lines, "known bug: "+subject+strings.Join(words, more))
	}
	return lines
}

// String names the failure, and what closes it.
func (k Known) String() string {
	keys := assignments(k.Keys)
	if f, ok := wording.FindingFixedBy(strings.Join(keys, " ")); ok {
		return "a Kafka bug (" + wording.FoundByMC + " or fix): " + f.Summary + " (see " + f.Page + "). To check the rest of the protocol, apply the proposed fix by setting " + f.Fix()
	}
	text := "the bug in " + listed(k.Specs)
	if refs := wording.Refs(k.Refs); len(refs) > 0 {
		text += " (" + strings.Join(refs, ", ") + ")"
	}
	return text + ", which is fixed by " + listed(keys)
}

func assignments(keys []Key) (list []string) {
	for _, key := range keys {
		list = append(list, key.Name+"="+key.Value)
	}
	return list
}

// foundByMC reports whether a bug found by mc is the only known cause of the violation.
func (p *Property) foundByMC() bool {
	return len(p.Known) > 0 && !slices.ContainsFunc(p.Known, func(k Known) bool { return k.Finding == "" })
}
