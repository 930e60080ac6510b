package prove

// This file lists what a proof leaves out.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/program"
	"mc/internal/prover/proof"
	"mc/internal/report/judge"
	"mc/model/transition"
)

// omissions returns what the result leaves out.
func (r *Report) omissions(result *proof.Result[transition.State]) (list judge.Omissions) {
	if r.bounded() && (result.Proved() || result.Vacuous && len(result.Excesses) > 0) {
		list = append(list, r.exceededBound(result.Excesses))
	}
	list = append(list, r.skippedAssumptions()...)
	if result.Proved() && r.lacksAny() {
		list = append(list, r.fixedConstants())
	}
	if n := len(r.request.Spec.Grid); n > 0 {
		text := "the proof skipped " + english.Count(n, "grid point")
		list = append(list, judge.Omission{Kind: judge.SkippedGridPoint, Scope: judge.UnlessStrict, Text: text,
			Detail: text + program.Hint(", because it uses only the spec's own constants; search the grid with mc check")})
	}
	unanswered := r.unanswered()
	for _, name := range r.uncheckable() {
		if !slices.Contains(unanswered, strings.TrimPrefix(name, "PROPERTY ")) {
			list = append(list, judge.Omission{Kind: judge.UncheckedProperty, Scope: judge.UnlessStrict, Text: name + " was not checked"})
		}
	}
	for _, name := range unanswered {
		list = append(list, judge.Omission{Kind: judge.UncheckedProperty, Separate: true, Text: name + " was not checked",
			Accept: "A proof checks only the listed invariants, so it has no result for " + english.List(unanswered, "and") + program.Hint("; use mc check for that.")})
	}
	slips := judge.OfSlipsInActions(r.source)
	return slices.Concat(list, judge.OfTranslations(r.source.TranslationWarnings), slips, judge.OfSettings(r.source))
}

// exceededBound returns one omission for all the ways to leave the bounds.
func (r *Report) exceededBound(excesses []proof.Excess) judge.Omission {
	m := judge.Omission{Kind: judge.ExceededBound, Text: "an execution may leave the bounds"}
	switch q := r.request; {
	case r.atLimit: // The result depends on the machine.
		m.Separate, m.Accept = true, "A limit stopped the check of values beyond the bounds."
	case q.ExplicitBounds, q.AcceptsBounds:
		m.Scope = judge.UnlessStrict
	case q.Flags.SetsBounds:
		m.Accept = "To accept a result within bounds, choose them with " + q.Flags.MaxInt + " or " + q.Flags.MaxLength + "."
	}
	if len(excesses) == 0 {
		return m
	}
	var effects []string
	actions := map[string][]string{}
	for _, x := range excesses {
		effect := " may take " + x.Variable + " beyond the bounds"
		if x.Choice || x.Action == "" {
			effect = " may choose " + x.Variable + " beyond the bounds"
		}
		if actions[effect] == nil {
			effects = append(effects, effect)
		}
		actions[effect] = append(actions[effect], cmp.Or(x.Action, "the initial predicate"))
	}
	at := r.formula(excesses[0].Action)
	m.Text, m.File, m.Line = actions[effects[0]][0]+effects[0], at.File, at.Line
	if len(excesses) > 1 {
		m.Text += fmt.Sprintf(" (and %s)", english.Count(len(excesses)-1, "more action"))
		for i, effect := range effects {
			effects[i] = english.List(actions[effect], "and") + effect
		}
		m.Detail = strings.Join(effects, "; ")
	}
	return m
}
