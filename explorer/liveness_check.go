package explorer

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"mc/explorer/internal/fair"
	"mc/explorer/internal/graph"
	"mc/internal/base/parallel"
	"mc/model"
	"mc/model/transition"
)

// A claim about what goes on for ever is decided when the exploration has ended,
// on the graph of the states that were expanded. Claims under the same fairness
// share one labelling of it.

// fate is what was found of a claim about runs, or of one of those that it is made
// of.
type fate struct {
	p        *transition.Property
	part     bool                 // of a claim that is made of several
	fairness *transition.Fairness // what is supposed of runs
	broken   *RunResult[transition.State]
	excused  *Excuse[transition.State]
	excuse   string // the sentence for excused, with the current names of the bounds
	witness  string
	vacuous  bool   // none ever waits
	noFair   bool   // no run is fair
	open     string // why nothing can be said; "" if something can
	unsound  string // what may have hidden a violation; "" if nothing did

	stoppedBy *Reason // see PropertyResult.StoppedBy

	skipped     bool // some fairness conditions were not evaluated in every state
	early       bool // a periodic check found the violation
	unconfirmed bool // a cycle violates the property, but it may exist only because states are merged
}

// RunResult is a counterexample to a liveness property. The counterexample is an infinite trace,
// which consists of a prefix and a cycle that repeats forever.
type RunResult[S comparable] struct {
	// Lasso holds the prefix and the cycle.
	Lasso *model.Lasso[S]
	// Evidence explains how the cycle satisfies each fairness condition.
	Evidence []model.Evidence
	// Shortest is true if the check has shown that no counterexample with an equally short prefix
	// has a shorter cycle.
	Shortest bool
}

// Excuse explains why a liveness property holds only within bounds. The model has an infinite trace
// that makes no progress, but only because a fault bound or the state constraint blocks a step that
// fairness requires. The search does not count such a trace as a counterexample. With larger
// bounds, the trace may either make progress or become a real counterexample.
type Excuse[S comparable] struct {
	// Sets is the number of strongly connected components of the state graph in which such traces
	// cycle. It is 0 if the search has not counted them.
	Sets int
	// Budgets names the constants of the bounds that block the required steps.
	Budgets []string
	// Constraint is true if a required step leads to a state outside the state constraint.
	Constraint bool
	// RunResult is one such trace.
	RunResult[S]
}

// GraphUse gives the size and the cost of the state graph on which a search has checked its
// liveness properties.
type GraphUse struct {
	// Edges is the number of pairs of different states that a step connects.
	Edges uint64
	// Kept is true if the edges were stored in memory. Otherwise the check generated them again
	// whenever it needed them.
	Kept bool
	// Bytes is the memory that the graph used.
	Bytes uint64
	// Elapsed is the time that building the graph and checking the properties took.
	Elapsed time.Duration
}

// PerEdge returns Bytes divided by Edges, or Bytes if the graph has no edges.
func (u *GraphUse) PerEdge() float64 { return float64(u.Bytes) / float64(max(1, u.Edges)) }

// temporal are the claims about runs to be decided, and what these are made of.
func (s *search) temporal() (list []*fate) {
	for _, d := range s.decisions {
		list = append(list, d.fates...)
	}
	return list
}

// suppose finds the fairness of each claim about runs, and refuses what cannot
// be decided soundly.
func (s *search) suppose() error {
	for _, d := range s.decisions {
		if !d.Property.Kind.Temporal() {
			continue
		}
		f, err := s.supposed(d.Property)
		if err != nil {
			return err
		}
		for _, one := range d.Property.Instances() {
			d.fates = append(d.fates, &fate{p: &one, part: len(d.Property.Each) > 0, fairness: f})
		}
		if s.opt.Symmetry && d.Property.Kind != model.TemporalFormula { // As in TLC, a formula gets a caveat instead.
			return fmt.Errorf("%s is a liveness property, and symmetry reduction is unsound "+
				"for liveness; run with symmetry off, or omit the property",
				d.Property.Name)
		}
	}
	return nil
}

// supposed is what a claim about runs supposes of them: what the run is given, or
// the claim itself. A claim that has a set of the model anew has that of the model,
// so that one labelling serves all that do.
func (s *search) supposed(p *transition.Property) (*transition.Fairness, error) {
	name, own := s.opt.Fairness, p.Fair
	switch {
	case name != "":
		own = nil
	case own != nil:
		name = own.Name
	default:
		name = model.NoFairness
	}
	f, known := s.m.FairnessNamed(name)
	switch {
	case own == nil && !known:
		return nil, fmt.Errorf("%s has no fairness assumption %q%s; it has %s", s.m.Name, name,
			model.DidYouMean(name, s.m.FairnessNames()), listed(s.m.FairnessNames()))
	case !known:
		return own, nil
	case own != nil && !own.Says(f):
		return nil, &ModelError{s.m.Name, fmt.Sprintf("%s defines fairness %q with different conditions than the model does; rename the assumption, or use the model's", p.Name, name)}
	}
	return f, nil
}

// group are claims under the same fairness that one labelling serves.
type group struct {
	fairness   *transition.Fairness
	conditions []transition.Condition
	claims     []*fate
	asked      []fair.Demands // by claim
	own        []uint64       // by claim: the condition that is the claim itself, if any
	banned     uint64         // steps that the fairness lets come to an end

	// What claims have in common while they are decided.
	look     sync.Once
	surveyed *fair.Survey
	mu       sync.Mutex
	fair     map[fair.Demands]bool
}

// grouped puts claims together.
func grouped(claims []*fate) (groups []*group) {
	for _, one := range claims {
		i := slices.IndexFunc(groups, func(g *group) bool { return g.takes(one) })
		if i < 0 {
			i = len(groups)
			f := one.fairness
			groups = append(groups, &group{fairness: f, conditions: slices.Clone(f.Conditions)})
		}
		groups[i].add(one)
	}
	return groups
}

// takes reports whether there is room for a claim.
func (g *group) takes(f *fate) bool {
	none := g.fairness.Name == model.NoFairness && f.fairness.Name == model.NoFairness
	return (none || g.fairness == f.fairness) && len(g.claims) < graph.MostClaims &&
		len(g.conditions)+len(f.p.Given)+1 <= model.MaxConditions
}

// add adds a claim, with the conditions that only it has.
func (g *group) add(f *fate) {
	p, asked, own := f.p, fair.Demands{}, uint64(0)
	for i, c := range g.fairness.Conditions {
		demand(&asked, c.Demand, 1<<i)
	}
	g.banned = asked.Ban
	for _, c := range p.Given {
		demand(&asked, c.Demand, 1<<len(g.conditions))
		g.conditions = append(g.conditions, c)
	}
	mine := uint64(1) << len(g.conditions)
	switch p.Kind {
	case model.EventuallyAlways:
		asked.Visit, own = asked.Visit|mine, mine
		g.conditions = append(g.conditions, model.InfinitelyOften(p.Name, func(s transition.Ptr) bool { return !p.To(s) }))
	case model.AlwaysEventuallyHas:
		asked.Ban, own = asked.Ban|mine, mine
	case model.EventuallyNeverHas:
		asked.Take, own = asked.Take|mine, mine
	}
	if p.Taken != nil && own != 0 {
		g.conditions = append(g.conditions, transition.Condition{Demand: model.FinitelyOftenCondition, When: p.Taken, Name: p.Name})
	}
	g.claims, g.asked, g.own = append(g.claims, f), append(g.asked, asked), append(g.own, own)
}

// demand adds a condition to those of its kind.
func demand(to *fair.Demands, d model.ConditionKind, bit uint64) {
	switch d {
	case model.WeakCondition:
		to.Weak |= bit
	case model.StrongCondition:
		to.Strong |= bit
	case model.InfinitelyOftenCondition:
		to.Visit |= bit
	case model.FinitelyOftenCondition:
		to.Ban |= bit
	}
}

// decide labels the graph for the claims and decides each.
func (g *group) decide(s *search, of *graph.Graph) error {
	conditions, err := s.m.Obligations(g.conditions)
	if err != nil {
		return err
	}
	q := &graph.Questions{Conditions: conditions}
	for _, f := range g.claims {
		q.Claims = append(q.Claims, f.p)
	}
	if err := of.Label(q); err != nil {
		return err
	}
	g.fair = map[fair.Demands]bool{}
	return parallel.Do(of.Readers(), len(g.claims), func(_, i int) error {
		c := &claim{s: s, g: of, i: i, fate: g.claims[i], asked: g.asked[i], group: g}
		return c.decide()
	})
}

// String returns a sentence that names the bounds or the constraint that block progress.
func (e *Excuse[S]) String() string { return excuseText(e.Budgets, e.Constraint, e.Sets) }

func excuseText(budgets []string, constraint bool, sets int) string {
	var by []string
	switch len(budgets) {
	case 0:
	case 1:
		by = append(by, "the bound "+budgets[0])
	default:
		by = append(by, "the bounds "+strings.Join(budgets, ", "))
	}
	if constraint {
		by = append(by, "the state constraint")
	}
	text := "progress stops only where it is blocked by " + strings.Join(by, " and ")
	if sets == 0 { // The search has not counted them.
		return text
	}
	return fmt.Sprintf("%s (%d sets of states)", text, sets)
}
