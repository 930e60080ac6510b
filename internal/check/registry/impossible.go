package registry

import (
	"fmt"
	"math/bits"
	"slices"
	"strconv"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/model"
	"mc/model/schedule"
	"mc/model/transition"
)

// Impossible is an action that cannot be taken now, for a person who looks for it.
type Impossible struct {
	Action string // "Fetch b2"
	Rule   string
	Doc    string // what the rule does

	// Why is the first condition that fails, in the model's words, or the bound that is
	// used up. It is empty where nobody can tell more than Doc.
	Why string

	// Spent are the constants that set the bound, if that is all that stands in the way.
	Spent []string
}

// Impossible lists the actions that cannot be taken now, rule by rule in the model's
// order. Of those that concern the same participant there are as many as there are
// reasons, and none that nobody would think of.
func (s *Session) Impossible() (all []Impossible) {
	if s.m.Source != nil {
		return s.disabled()
	}
	now, g := s.path.Last().Ptr(), s.m.NewStepper(transition.Exact)
	can := map[model.Action]bool{}
	g.NoteStops(true)
	mustExpand(g.Successors(now, func(st *transition.Step) { can[st.Action] = true }))
	lanes := s.m.Describe(now).Lanes
	for i := range s.m.Rules {
		r := &s.m.Rules[i]
		if r.Absent && !r.Spent || !listable(r.Params) {
			continue
		}
		if r.Absent {
			mustExpand(g.RuleSuccessors(i, now, func(*transition.Step) {}))
		}
		for _, one := range s.refusals(i, now, can, g.Stops(), lanes) {
			all = append(all, Impossible{s.m.Text(one.action), r.Name, r.Doc, one.Why, s.constants(one.spent)})
		}
	}
	return all
}

// instances bounds how many actions of a rule are looked at: more than five brokers have
// sets of followers that lag.
const instances = 256

// refused is an action that is not enabled.
type refused struct {
	action model.Action
	schedule.Refusal
	spent model.Budgets
}

// listable reports whether all instances of a rule with these parameters are known.
func listable(params []model.Param) bool {
	return !slices.ContainsFunc(params, func(p model.Param) bool { return len(p.Values) == 0 })
}

// refusals are the instances of a rule that are worth listing.
func (s *Session) refusals(rule int, now transition.Ptr, can map[model.Action]bool, stops []model.BlockedStep, lanes []model.Lane) (list []refused) {
	groups, order := map[string][]refused{}, []string{}
	able := map[string]bool{}
	for _, a := range actions(rule, s.m.Rules[rule].Params) {
		about := s.participant(a, lanes)
		if can[a] {
			able[about] = true
			continue
		}
		one := s.refusal(a, now, stops)
		if _, known := groups[about]; !known {
			order = append(order, about)
		}
		if !slices.ContainsFunc(groups[about], func(o refused) bool { return o.Refusal == one.Refusal && o.spent == one.spent }) {
			groups[about] = append(groups[about], one)
		}
	}
	for _, about := range order {
		list = append(list, thinkable(groups[about], able[about])...)
	}
	return list
}

// thinkable leaves out what nobody would think of; if that is all there is and none of
// the group can be taken, one stays.
func thinkable(group []refused, able bool) []refused {
	some := slices.DeleteFunc(slices.Clone(group), func(one refused) bool { return one.Absurd })
	if len(some) == 0 && !able {
		return group[:1]
	}
	return some
}

// actions are the instances of a rule, at most so many.
func actions(rule int, params []model.Param) (all []model.Action) {
	all = []model.Action{{Rule: uint16(rule)}}
	for i, p := range params {
		var longer []model.Action
		for _, a := range all {
			for _, v := range p.Values {
				a.Args[i] = v
				longer = append(longer, a)
			}
		}
		all = longer
	}
	return all[:min(len(all), instances)]
}

// participant is whom an action concerns: its first argument that is a lane, or nobody.
func (s *Session) participant(a model.Action, lanes []model.Lane) string {
	for i, p := range s.m.Rules[a.Rule].Params {
		name := p.Text(a.Args[i])
		if slices.ContainsFunc(lanes, func(l model.Lane) bool { return l.Name == name }) {
			return name
		}
	}
	return ""
}

// refusal is why an action is not enabled: what its model says, or else the budgets that
// stand in its way.
func (s *Session) refusal(a model.Action, now transition.Ptr, stops []model.BlockedStep) refused {
	one := refused{action: a}
	if s.whyNot != nil {
		one.Refusal = s.whyNot(now, a)
	}
	if one.Why == "" {
		one.spent = s.spent(a, now, stops)
		one.Why = s.usedUp(one.spent)
	}
	one.Absurd = one.Absurd || one.Why == "" // another has more to say
	return one
}

// spent are the fewest budgets of which one more each makes an action possible, by what
// its rule says. A rule may say that it would take some step, and not which; so it is
// tried.
func (s *Session) spent(a model.Action, now transition.Ptr, stops []model.BlockedStep) (least model.Budgets) {
	for _, stop := range stops {
		mine := stop.Action == a || stop.Any && stop.Action.Rule == a.Rule
		if !mine || least != 0 && bits.OnesCount32(uint32(stop.By)) >= bits.OnesCount32(uint32(least)) {
			continue
		}
		if m := s.withMore(stop.By); m != nil {
			if _, enabled := m.Successor(now, a); enabled {
				least = stop.By
			}
		}
	}
	return least
}

// withMore is the model with one more of each of some budgets; nil if it cannot be built.
func (s *Session) withMore(of model.Budgets) *transition.System {
	if m, known := s.more[of]; known {
		return m
	}
	set := collect.Merged(s.set)
	for i, b := range s.m.Budgets {
		if of.Has(i) {
			set[b.Constant] = strconv.Itoa(b.Limit + 1)
		}
	}
	m, _, err := s.entry.build(set, s.without)
	if err != nil {
		m = nil
	}
	s.more[of] = m
	return m
}

// usedUp says of some budgets, as a result does, that nothing is left of them.
func (s *Session) usedUp(spent model.Budgets) string {
	var words []string
	for i, b := range s.m.Budgets {
		if spent.Has(i) {
			words = append(words, fmt.Sprintf("%s=%d", b.Constant, b.Limit))
		}
	}
	switch {
	case words == nil:
		return ""
	case len(words) > 1:
		return "this action would exceed the limits set by " + english.List(words, "and")
	case s.m.Budgets[spent.First()].Limit == 0:
		return "the setting " + words[0] + " disables this action"
	}
	return "this action would exceed the limit set by " + words[0]
}

// constants are the names of budgets.
func (s *Session) constants(of model.Budgets) (names []string) {
	for i, b := range s.m.Budgets {
		if of.Has(i) {
			names = append(names, b.Constant)
		}
	}
	return names
}
