package explorer

// This file handles the cycles of a search in which a variable that the VIEW omits keeps changing.

import (
	"slices"

	"mc/model"
	"mc/model/transition"
)

// withdrawOpenLassos withdraws each counterexample whose cycle changes a variable on which its property depends. The search
// of r had the given variables in its view. A search with the others may then find a real cycle, or refute this one.
func (v *viewSearches) withdrawOpenLassos(r *Result[transition.State], variables []string) error {
	views := v.m.Source.Views.Further
	for i, p := range r.Properties {
		hasCycle := p.Run != nil && p.Run.Lasso.Loop < len(p.Run.Lasso.Steps)
		own := slices.IndexFunc(views, func(view transition.View) bool { return !view.IsProbe && v.belongsTo(p.Name, view) })
		if !hasCycle || own < 0 || slices.Equal(views[own].Variables, variables) {
			continue
		}
		_, closes, err := v.m.WithView(views[own].Variables...).ExactClosingStep(p.Run.Lasso)
		if err != nil {
			return err
		}
		if !closes {
			v.withdrawn = append(v.withdrawn, p)
			r.Properties[i].withdraw("")
		}
	}
	return nil
}

// restoreLassos reports each withdrawn counterexample that no exhaustive search has refuted.
// A constraint on an added variable, for example, cuts off every cycle in which that variable grows.
func (v *viewSearches) restoreLassos() {
	r := v.result
	for _, p := range v.withdrawn {
		own := r.property(p.Name)
		isRefuted := slices.Contains(v.exhausted, p.Name) && own.Verdict != model.Inconclusive
		if !isRefuted && !own.isFinding() {
			own.replace(p)
		}
	}
}
