package explorer

import (
	"fmt"
	"strings"

	"mc/model"
)

// Coverage says which parts of a model a search exercised. Use it to find actions that are never
// enabled, and properties that hold vacuously. Set Options.Coverage to get it. It covers the same
// part of the search as [States], and does not depend on the number of workers.
type Coverage struct {
	// Rules has one entry for each action, in the model's order.
	Rules []RuleCoverage
	// Premises has one entry for each checked property that has a premise (a precondition), in the
	// order of the properties.
	Premises []PremiseCoverage

	// Conjuncts has one entry for each conjunct of the actions of a TLA+ specification, in source
	// order. It omits the actions that are absent.
	Conjuncts []ConjunctCoverage
	// ConjunctsOmitted explains why the counts in Conjuncts are missing, or omit some expanded
	// states. It is empty if they are complete.
	ConjunctsOmitted string
}

// ConjunctCoverage says how often a search evaluated one conjunct of a TLA+ action, and how often
// the conjunct was true. A conjunct that is never true can explain why its action is never taken.
type ConjunctCoverage struct {
	// Rule is the name of the action.
	Rule string `json:"action"`
	// Text is the source text of the conjunct.
	Text string `json:"text"`
	// Location is the conjunct's position in the source files.
	Location string `json:"location"`
	// Depth is the number of other conjuncts that contain this one.
	Depth int `json:"depth"`
	// Evaluated is the number of evaluations.
	Evaluated uint64 `json:"evaluated"`
	// True is the number of evaluations with the result TRUE.
	True uint64 `json:"true"`
}

// RuleCoverage says in how many states, and at which depths, one action was enabled. Result.Actions
// has the action's total number of steps.
type RuleCoverage struct {
	// Rule is the name of the action.
	Rule string
	// Absent is true if the action is disabled, for example by the model's constants.
	Absent bool
	// Enabled is the number of expanded states in which the action has a step.
	Enabled uint64
	// Stopped is the number of expanded states in which a bound blocked a step of the action. The
	// action may have other steps in those states.
	Stopped uint64

	// First and Last are the lowest and the highest level of a state from which the action took a
	// step. They are 0 if the action took no step, or if Fired is empty.
	First, Last int

	// Fired and New have one entry for each level. Fired counts the action's steps from the states
	// of that level. New counts the states of the next level that those steps reached first. Both
	// are empty if the search order has no levels, or if Result.StrictOrder is set.
	Fired, New []uint64
}

// PremiseCoverage says how often the premise (the precondition) of one property was true. If the
// premise was never true, the property holds vacuously.
type PremiseCoverage struct {
	// Property is the name of the property.
	Property string
	// True is the number of distinct states in which the premise was true.
	True uint64
}

// atDepth is what rules did in the states of one level.
type atDepth struct{ Fired, New []uint64 }

// coverage puts together what was counted, if it was.
func (s *search) coverage(byDepth []atDepth) *Coverage {
	if !s.opt.Coverage {
		return nil
	}
	c := &Coverage{}
	for i := range s.m.Rules {
		rule := &s.m.Rules[i]
		r := RuleCoverage{Rule: rule.Name, Absent: rule.Absent, Enabled: s.total.Enabled[i], Stopped: s.total.Held[i]}
		for level, at := range byDepth {
			r.Fired, r.New = append(r.Fired, at.Fired[i]), append(r.New, at.New[i])
			if at.Fired[i] > 0 {
				r.Last = level + 1
			}
			if r.First == 0 {
				r.First = r.Last
			}
		}
		c.Rules = append(c.Rules, r)
	}
	for i, d := range s.decisions {
		if d.Property.Premise != nil {
			c.Premises = append(c.Premises, PremiseCoverage{d.Property.Name, s.total.Premises[i]})
		}
	}
	s.coverConjuncts(c)
	return c
}

func (s *search) coverConjuncts(c *Coverage) {
	if s.m.Conjuncts == nil {
		return
	}
	list, counters, err := s.m.Conjuncts()
	if err != nil {
		c.ConjunctsOmitted, _, _ = strings.Cut(err.Error(), "\n")
		return
	}
	counts := make([]uint64, 1+counters)
	copy(counts, s.total.Conjuncts)
	if counts[0] < s.total.Expanded { // An earlier release began the run, or an evaluation failed.
		c.ConjunctsOmitted = fmt.Sprintf("the counts cover only %d of the %d explored states", counts[0], s.total.Expanded)
	}
	for _, d := range s.decisions {
		// The counts omit the level in which the search stopped, but the actions were evaluated in its deadlock.
		if d.Property.Kind == model.Deadlock && d.path != nil && s.total.Deadlocks == 0 {
			s.m.ForWorker().CountConjuncts(d.path.Last().Ptr(), counts[1:])
		}
	}
	for _, one := range list {
		if rule := s.m.Rule(one.Rule); rule >= 0 && s.m.Rules[rule].Absent {
			continue
		}
		c.Conjuncts = append(c.Conjuncts, ConjunctCoverage{one.Rule, one.Text, one.Location, one.Depth, counts[1+one.Counter], counts[2+one.Counter]})
	}
}

// fitsCoverage tells whether a checkpoint has what rules did in each level that
// was expanded: all that it has, or all but the last.
func (s *search) fitsCoverage(c *checkpoint) bool {
	if !s.opt.Coverage {
		return len(c.ByDepth) == 0
	}
	for _, at := range c.ByDepth {
		if len(at.Fired) != len(s.m.Rules) || len(at.New) != len(s.m.Rules) {
			return false
		}
	}
	return len(c.ByDepth) == len(c.Sizes) || len(c.ByDepth) == len(c.Sizes)-1
}
