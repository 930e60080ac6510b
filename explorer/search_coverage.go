package explorer

import (
	"fmt"
	"strings"

	"mc/model"
)

// Coverage is how much of the model a run came to. All of it is over complete
// levels, as the other counts are, and the same for any number of workers.
type Coverage struct {
	Rules    []RuleCoverage    // one per rule, in the model's order
	Premises []PremiseCoverage // one per property that has a premise, in the order of the properties

	// Conjuncts has the conjuncts of the actions of a TLA+ specification, in the order of the source.
	// If their counts omit expanded states, or if they cannot be counted, ConjunctsOmitted says why.
	Conjuncts        []ConjunctCoverage
	ConjunctsOmitted string
}

// ConjunctCoverage counts the evaluations of a conjunct of an action.
type ConjunctCoverage struct {
	Rule      string `json:"action"`
	Text      string `json:"text"`
	Location  string `json:"location"`
	Depth     int    `json:"depth"` // the number of conjuncts that contain it
	Evaluated uint64 `json:"evaluated"`
	True      uint64 `json:"true"`
}

// RuleCoverage is what a rule came to; how often it fired in all is in
// Result.Actions.
type RuleCoverage struct {
	Rule    string
	Absent  bool   // the run's constants rule it out
	Enabled uint64 // expanded states in which it has a step
	Stopped uint64 // expanded states in which budgets kept it from one, whether or not it has others

	// First and Last are the levels of the first and last states that it led out of;
	// 0 if there are none, and in an order that has no levels.
	First, Last int

	// By level of the states that it led out of: steps, and states credited to it,
	// which are in the level behind. An order without levels has none.
	Fired, New []uint64
}

// PremiseCoverage tells in how many of the distinct states a premise was true.
type PremiseCoverage struct {
	Property string
	True     uint64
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
