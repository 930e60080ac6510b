package transition

import "mc/model"

// FindStep looks for a step from s with the action and the target state of want, and returns that
// step with its arguments. An action that comes from a search lacks its arguments, and then any
// arguments match. The Stepper's System must have a Source, and must come from [System.Labelled].
func (g *Stepper) FindStep(s Ptr, want Transition) (step Transition, found bool, err error) {
	sys, rule := g.sys, int(want.Action.Rule)
	accept := func(a model.Action) bool {
		if a == want.Action || want.Action == (model.Action{Rule: a.Rule}) {
			step, found = Transition{Action: a, After: want.After}, true
		}
		return found
	}
	if sys.Effects == nil && rule < len(sys.Rules) && !sys.Rules[rule].Absent {
		if sys.Source.StepsTo(s, rule, want.After.Ptr(), accept); found {
			return step, true, nil
		}
	}
	err = g.Successors(s, func(st *Step) {
		if !found && sys.Equal(st.State, want.After.Ptr()) && accept(st.Action) && sys.Effects == nil {
			g.Abandon()
		}
	})
	if found { // A search also reports the steps that precede an error.
		err = nil
	}
	return step, found, err
}
