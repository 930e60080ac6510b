package wording

import (
	"path"
	"slices"
)

// FoundByMC labels a bug that mc found, where other bugs show their ticket.
const FoundByMC = "found by mc, no upstream ticket"

// Finding is a bug that mc found in the modeled system and that no release fixes.
type Finding struct {
	Summary         string   // the faulty behavior, as a clause
	Constant, Value string   // the proposed fix
	Page            string   // the page of the manual that describes the bug
	Spec            string   // the main spec that reproduces the bug
	Related         []string // path.Match patterns for all specs about the bug
}

// Fix returns the proposed fix as "constant=value".
func (f Finding) Fix() string { return f.Constant + "=" + f.Value }

// FindingFixedBy returns the finding whose proposed fix is setting, which has the form
// "constant=value" with either name of the constant.
func (v *Vocabulary) FindingFixedBy(setting string) (Finding, bool) {
	for _, f := range v.Findings {
		if setting == f.Fix() || setting == v.Setting(f.Constant, f.Value) {
			return f, true
		}
	}
	return Finding{}, false
}

// Title returns the title of a spec, with a label if the spec is about a finding.
func (v *Vocabulary) Title(spec, title string) string {
	for _, f := range v.Findings {
		if title != "" && slices.ContainsFunc(f.Related, func(pattern string) bool { matches, _ := path.Match(pattern, spec); return matches }) {
			return title + " [" + FoundByMC + "]"
		}
	}
	return title
}
