package matrix

import (
	"mc/internal/check/diagnose"
	"mc/internal/check/diagnose/known"
)

// bugs groups the safety scenarios of a model by their fix. Smaller fixes come first.
func (o *Owners) bugs(model string) (list []diagnose.Bug) {
	for _, one := range o.list {
		if one.model == model && !one.runs {
			list = known.AddBug(list, one.own, one.spec, one.refs)
		}
	}
	return known.SmallestFirst(list)
}
