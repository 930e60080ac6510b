package report

import (
	"slices"

	"mc/model"
	"mc/model/profile/wording"
)

// violations counts the violated properties.
func (o *Outcome) violations() (n int) {
	for _, p := range o.Properties {
		if p.Verdict == model.Violated {
			n++
		}
	}
	return n
}

func assignments(vocab *wording.Vocabulary, keys []Key) (list []string) {
	for _, key := range keys {
		list = append(list, vocab.Setting(key.Name, key.Value))
	}
	return list
}

// foundByMC reports whether a bug found by mc is the only known cause of the violation.
func (p *Property) foundByMC() bool {
	return len(p.Known) > 0 && !slices.ContainsFunc(p.Known, func(k Known) bool { return k.Finding == "" })
}
