package tell

import (
	"fmt"
	"slices"
	"strings"

	"mc/model"
	"mc/model/view"
	"mc/traces"
)

// supposed names the fairness under which a run that goes on for ever counts.
func supposed(f *traces.File) []string {
	if f.Loop == nil || f.Loop.Fairness == "" {
		return nil
	}
	if f.Loop.Fairness == "none" {
		return []string{"The check assumes no fairness, so no action is required to happen."}
	}
	return []string{fmt.Sprintf("The check assumes that certain actions eventually happen (the fairness assumption named %q).", f.Loop.Fairness)}
}

// Evidence returns sentences that show that a liveness counterexample is fair. They say how the
// trace satisfies each fairness condition, with one sentence for all conditions that have the same
// reason. A last sentence warns if a shorter cycle may exist. The result is nil for a finite trace.
func Evidence(f *traces.File) (out []string) {
	if f.Loop == nil {
		return nil
	}
	var reasons []string // in the order of the conditions
	of, met := map[string][]string{}, map[string]bool{}
	for _, e := range f.Loop.Evidence {
		if of[e.Words] == nil {
			reasons = append(reasons, e.Words)
		}
		of[e.Words] = append(of[e.Words], e.Condition)
		met[e.Words] = e.Met
	}
	for _, reason := range reasons {
		out = append(out, view.Sentence(verdictOn(strings.Join(brief(GroupFairness(of[reason])), "; "), reason, met[reason])))
	}
	if f.Loop.Longer {
		out = append(out, "The steps before the cycle are as few as possible, but a shorter cycle may exist.")
	}
	return out
}

// verdictOn introduces fairness conditions that the trace meets, or fails, for one reason.
func verdictOn(conditions, reason string, met bool) string {
	verdict := "satisfies"
	if !met {
		verdict = "does not satisfy"
	}
	return fmt.Sprintf("The trace %s %s (%s)", verdict, conditions, reason)
}

// brief says what is asked of runs only when it changes.
func brief(conditions []string) []string {
	out := slices.Clone(conditions)
	before := ""
	for i, text := range conditions {
		if demand := model.ConditionPrefix(text); demand == before {
			out[i] = strings.TrimPrefix(text, demand)
		} else {
			before = demand
		}
	}
	return out
}

// GroupFairness shortens a list of fairness conditions. It merges adjacent conditions on the same
// action that differ in one argument. For example, "weak fairness of Fetch b1" and "weak fairness
// of Fetch b2" become "weak fairness of Fetch b1, b2".
func GroupFairness(conditions []string) (out []string) {
	for _, g := range alike(conditions) {
		out = append(out, g.String())
	}
	return out
}

// family are conditions on one rule, of as many words, that differ in one place at
// most.
type family struct {
	rule  int      // which word of the first names it
	words []string // of the first
	place int      // where they differ; -1 while there is one
	there []string // what stands there in each
}

func (g *family) String() string {
	if g.place < 0 {
		return strings.Join(g.words, " ")
	}
	all := slices.Clone(g.words)
	all[g.place] = strings.Join(g.there, ", ")
	return strings.Join(all, " ")
}

// takes adds a condition, if it differs where the others do, and nowhere else.
func (g *family) takes(text []string) bool {
	if len(text) != len(g.words) {
		return false
	}
	place := -1
	for i := range text {
		switch {
		case text[i] == g.words[i]:
		case place >= 0:
			return false
		default:
			place = i
		}
	}
	if place <= g.rule || g.place >= 0 && g.place != place {
		return false
	}
	if g.place < 0 {
		g.place, g.there = place, []string{g.words[place]}
	}
	g.there = append(g.there, text[place])
	return true
}

// alike gathers neighbours into families.
func alike(texts []string) (out []*family) {
	for _, text := range texts {
		split := strings.Fields(text)
		if len(out) == 0 || !out[len(out)-1].takes(split) {
			rule := len(strings.Fields(model.ConditionPrefix(text)))
			out = append(out, &family{rule: rule, words: split, place: -1})
		}
	}
	return out
}
