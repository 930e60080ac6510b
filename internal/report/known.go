package report

import (
	"fmt"
	"slices"
	"strings"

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

// String names the failure, and what closes it.
func (k Known) String() string {
	keys := assignments(wording.None, k.Keys)
	setting := strings.Join(keys, " ")
	if f, ok := wording.StoredWithFix(setting).FindingFixedBy(setting); ok {
		return "a Kafka bug (" + wording.FoundByMC + " or fix). In that bug, " + f.Summary + " (see " + f.Page + "). To check the rest of the protocol, apply the proposed fix by setting " + keys[0]
	}
	text, specs := "a known bug", "The spec %s reproduces"
	if refs := wording.Refs(k.Refs); len(refs) > 0 {
		text = "the bug described in " + listed(refs)
	}
	if len(k.Specs) > 1 {
		specs = "The specs %s reproduce"
	}
	return fmt.Sprintf("%s. "+specs+" that bug. In the model, %s fixes it", text, listed(k.Specs), listed(keys))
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
