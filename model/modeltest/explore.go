package modeltest

import (
	"math"

	"mc/model"
)

// Counts has the statistics and violations that [Explore] found. The numbers are defined as in the
// results of package explorer, so a test can compare the two.
type Counts struct {
	// Distinct is the number of different states that satisfy the state constraint. Generated
	// counts every initial state and successor, including duplicates.
	Distinct, Generated int

	// Depth is the number of levels of the search. The initial states are the first level.
	Depth int

	// Levels has the number of distinct states in each level.
	Levels []int

	// Fired maps the name of each rule to the number of steps that it took.
	Fired map[string]int

	// Deadlocks is the number of states without a successor.
	Deadlocks int

	// Stopped maps each set of bounds to the number of states in which exactly that set blocked a
	// step.
	Stopped map[model.Budgets]int

	// Violated maps the name of each violated property, and of each reached goal, to the number of
	// states in the shortest trace that shows it.
	Violated map[string]int

	// Breaks maps each name in Violated to the number of states within the state constraint, or of
	// steps, that violate the property or reach the goal. Astray counts the steps that lead to such
	// a state outside the constraint.
	Breaks, Astray map[string]int

	// ByLevel has the counts of the rules for the states of each level.
	ByLevel []RuleCounts

	// Enabled maps the name of each rule to the number of states in which it has a step. Held maps
	// it to the number of states in which a bound blocked one of its steps. Premises maps the name
	// of each property to the number of states in which its premise is true.
	Enabled, Held, Premises map[string]int
}

// RuleCounts has the statistics of one level of a search, by the name of the rule. Fired counts the
// steps that a rule took from the states of the level. New counts the states of the next level that
// the rule found. If several rules lead to a new state, the first of them in Model.Rules counts it.
type RuleCounts struct{ Fired, New map[string]int }

// credit is where a state was found: behind so many levels, and by the first of
// the rules that lead there from the last of them.
type credit struct{ level, rule int }

// Explore visits every reachable state of m within its state constraint, breadth first, and returns
// the counts. It is a simple reference implementation for small models, which keeps all states in
// memory. It checks invariants, action properties and goals, but no liveness properties.
//
// If symmetry is true, Explore visits only canonical states, and m.Canonical must be set. It always
// applies m.Forgets.
func Explore[S comparable](m *model.Model[S], symmetry bool) Counts {
	return ExploreTo(m, symmetry, math.MaxInt)
}

// ExploreTo is like [Explore], but generates the successors of only the given number of levels. It
// counts and checks the states of the next level too. Counts.Levels and Counts.Depth do not include
// that last level.
func ExploreTo[S comparable](m *model.Model[S], symmetry bool, levels int) Counts {
	c := Counts{Fired: map[string]int{}, Stopped: map[model.Budgets]int{}, Violated: map[string]int{},
		Breaks: map[string]int{}, Astray: map[string]int{},
		Enabled: map[string]int{}, Held: map[string]int{}, Premises: map[string]int{}}
	seen := map[S]credit{}
	var level, next []S
	visit := func(rule int, s *S) {
		c.Generated++
		if symmetry {
			m.Canonical(s)
		}
		if m.Forgets != nil {
			m.Forgets.Apply(s)
		}
		before, known := seen[*s]
		if known && before.level == len(c.Levels) && rule < before.rule {
			seen[*s] = credit{before.level, rule}
		}
		if !known {
			tally := c.Astray
			if m.Within == nil || m.Within(s) {
				seen[*s] = credit{len(c.Levels), rule}
				next = append(next, *s)
				tally = c.Breaks
				c.premises(suppositions(m, s))
			}
			c.judge(len(c.Levels)+1, brokenIn(m, s), tally)
		}
	}
	m.Init(func(s S) { visit(0, &s) })
	var from S
	fired := map[string]int{}
	out := model.NewSteps(func(a model.Action, s *S) {
		fired[m.Rules[a.Rule].Name]++
		n := *s // a step property sees the step as the rule took it
		c.judge(len(c.Levels)+1, brokenBy(m, &from, a, &n), c.Breaks)
		visit(int(a.Rule), s)
	})
	out.NoteStops(true)
	for len(next) > 0 && len(c.Levels) < levels {
		level, next = next, level[:0:0]
		c.Levels = append(c.Levels, len(level))
		at := RuleCounts{map[string]int{}, map[string]int{}}
		for _, from = range level {
			clear(fired)
			s := from
			m.Expand(&s, out)
			c.fired(fired, at)
			c.stopped(m.Budgets, out.Stopped)
			c.held(out.Stops(), func(s model.BlockedStep) string { return m.Rules[s.Action.Rule].Name })
		}
		for _, s := range next {
			at.New[m.Rules[seen[s].rule].Name]++
		}
		c.ByLevel = append(c.ByLevel, at)
	}
	c.Distinct, c.Depth = len(seen), len(c.Levels)
	return c
}

// fired counts a state with so many steps of each rule.
func (c *Counts) fired(steps map[string]int, at RuleCounts) {
	if len(steps) == 0 {
		c.Deadlocks++
	}
	for rule, n := range steps {
		c.Fired[rule] += n
		at.Fired[rule] += n
		c.Enabled[rule]++
	}
}

// stopped counts a state in which budgets stopped steps.
func (c *Counts) stopped(budgets []model.Budget, by func() (model.Budgets, []model.Budgets)) {
	alone, jointly := by()
	for i := range budgets {
		if alone.Has(i) {
			c.Stopped[model.SingleBudget(i)]++
		}
	}
	for _, by := range jointly {
		c.Stopped[by]++
	}
}

// held counts a state in which rules were kept from steps.
func (c *Counts) held(stops []model.BlockedStep, rule func(model.BlockedStep) string) {
	rules := map[string]bool{}
	for _, s := range stops {
		rules[rule(s)] = true
	}
	for name := range rules {
		c.Held[name]++
	}
}

func (c *Counts) premises(names []string) {
	for _, name := range names {
		c.Premises[name]++
	}
}

// suppositions are the properties whose premise is true in a state.
func suppositions[S comparable](m *model.Model[S], s *S) (names []string) {
	for _, p := range m.Properties {
		if p.Premise != nil && p.Premise(s) {
			names = append(names, p.Name)
		}
	}
	return names
}

func (c *Counts) judge(length int, names []string, tally map[string]int) {
	for _, name := range names {
		tally[name]++
		if _, known := c.Violated[name]; !known {
			c.Violated[name] = length
		}
	}
}

func brokenIn[S comparable](m *model.Model[S], s *S) (names []string) {
	for i := range m.Properties {
		if decided, _ := m.Properties[i].DecidedIn(s); decided {
			names = append(names, m.Properties[i].Name)
		}
	}
	return names
}

func brokenBy[S comparable](m *model.Model[S], before *S, a model.Action, after *S) (names []string) {
	for i := range m.Properties {
		if decided, _ := m.Properties[i].DecidedBy(before, a, after); decided {
			names = append(names, m.Properties[i].Name)
		}
	}
	return names
}
