package driver

import (
	"cmp"
	"fmt"
	"slices"

	"mc/model"
	"mc/model/kafka"
	"mc/model/schedule"
	"mc/model/transition"
)

// Drive makes a driver file of a run.
func Drive(m *model.Model[kafka.State], v model.Values, run *model.Path[kafka.State], about schedule.Course) (string, error) {
	protocol, err := kafka.NewProtocol(v)
	if err != nil {
		return "", err
	}
	p := &plan{model: m, protocol: protocol, path: run, memo: map[[2]uint64][]kafka.State{}, seen: map[place]bool{}}
	if err := p.prepare(about.Property); err != nil {
		return "", err
	}
	p.system = transition.Of(m)
	p.stepper = p.system.NewStepper(transition.Exact)
	for i, r := range m.Rules {
		if !r.Absent && rules[r.Name].kind == silent {
			p.silentRules = append(p.silentRules, i)
		}
	}
	end := p.seek()
	if end == nil || p.err != nil {
		why := p.why()
		return "", cmp.Or(p.err, why)
	}
	w := &writer{plan: p, about: about}
	return w.text(end), nil
}

// prepare finds the operations, and refuses what no driver can do.
func (p *plan) prepare(property string) error {
	var known bool
	switch p.property, known = p.model.Property(property); {
	case !known:
		return &schedule.Undriven{Why: "the trace has no property to check on a cluster; use a counterexample"}
	case p.property.Kind.Subject() != model.OfStates:
		return &schedule.Undriven{Why: fmt.Sprintf("%s is an action or liveness property, which a cluster's final state cannot show; use a counterexample to an invariant", property)}
	case p.model.Start != nil:
		return &schedule.Undriven{Why: "the trace has a custom initial state, but a new cluster starts empty; use a trace without init"}
	}
	for i, t := range p.path.Steps {
		name := p.name(t.Action)
		switch r := rules[name]; {
		case r.kind == impossible:
			return p.undriven(i+1, fmt.Sprintf("no cluster operation can trigger %s; minimize the trace, or disable the action", name))
		case r.kind == operation && r.client:
			p.clients = append(p.clients, i+1)
		case r.kind == operation:
			p.others = append(p.others, i+1)
		}
		// Even after a clean shutdown, the controller rejects a registration until the old session expires.
		p.brief = p.brief || slices.Contains([]string{"Fence", "Restart", "Start"}, name)
	}
	return nil
}

func (p *plan) undriven(step int, why string) error {
	return &schedule.Undriven{Step: step, Name: p.model.Text(p.path.Steps[step-1].Action), Why: why}
}

// state is that before a step.
func (p *plan) state(step int) *kafka.State {
	if step == 1 {
		return &p.path.Start
	}
	return &p.path.Steps[step-2].After
}

// why says why there is no plan: the first step in which a process does something on one
// link while it would have done something else on another, or else how far one comes.
func (p *plan) why() error {
	for i, t := range p.path.Steps {
		if b, whom := p.onOneLink(i+1, t.Action); b >= 0 {
			return p.undriven(i+1, fmt.Sprintf("%[1]s must communicate with %[2]s while its metadata updates are delayed, but the driver can only pause whole processes. Reordering the operations does not help; try another counterexample",
				kafka.NodeOf(b), whom))
		}
	}
	for i := range p.path.Steps {
		if y, since := p.silentLonger(i + 1); y >= 0 {
			x := kafka.NodeOf(int(p.path.Steps[i].Action.Args[0]))
			return p.undriven(i+1, fmt.Sprintf("%[1]s's session must expire, but %[2]s has been paused since step %[3]d, so %[2]s's session would expire first. Try a trace with a controlled shutdown or an election instead of a session expiry", x, kafka.NodeOf(y), since))
		}
	}
	step := p.nextOf(p.furthest)
	if p.cut {
		return p.undriven(cmp.Or(step, len(p.path.Steps)), fmt.Sprintf("no driver plan was found within the limit of %d search states; minimize the trace, or use one with fewer operations", len(p.seen)))
	}
	if p.overflow != "" {
		return p.undriven(cmp.Or(step, len(p.path.Steps)), "the search for a driver plan is incomplete: "+p.overflow)
	}
	if step == 0 {
		return p.undriven(len(p.path.Steps), "all operations can run, but the violation is transient or a race, and pausing processes cannot preserve it; use a trace with a lasting violation")
	}
	return p.undriven(step, "pausing processes cannot reproduce this step: background activity on the brokers precedes it or races with it")
}

// onOneLink is the broker that a step takes part of while it has news, and who else does;
// -1: nobody has.
func (p *plan) onOneLink(step int, a model.Action) (b int, whom string) {
	before := p.state(step)
	switch p.name(a) {
	case "Fetch", "FetchEarly":
		f := int(a.Args[0])
		if l := before.Brokers[f].Leader; l != kafka.Nobody && p.hasNews(before, l.Index()) {
			return l.Index(), kafka.NodeOf(f).String()
		}
		if p.hasNews(before, f) {
			return f, before.Brokers[f].Leader.String()
		}
	case "Produce":
		if l := int(a.Args[0]); p.hasNews(before, l) {
			return l, "its producers"
		}
	}
	return -1, ""
}

// silentLonger is, of a session that expires, a broker that has had news for longer than
// whose session it is has been silent, and since which step; -1: there is none.
func (p *plan) silentLonger(step int) (y, since int) {
	if p.name(p.path.Steps[step-1].Action) != "Fence" {
		return -1, 0
	}
	x := p.path.Steps[step-1].Action.Args[0]
	for y := range p.protocol.Brokers {
		before := p.state(step)
		if y == int(x) || before.Controller.Fenced.Has(y) || before.Brokers[y].Down() || !p.hasNews(before, y) {
			continue
		}
		since, acts := step, false
		for ; since > 1 && p.hasNews(p.state(since-1), y); since-- {
			acts = acts || p.path.Steps[since-2].Action.Args[0] == x
		}
		if acts {
			return y, since - 1
		}
	}
	return -1, 0
}

// hasNews reports whether a broker could learn something.
func (p *plan) hasNews(s *kafka.State, b int) (has bool) {
	if learn := p.model.Rule("Learn"); learn >= 0 && !p.model.Rules[learn].Absent {
		p.successors(learn, s, func(st *transition.Step) { has = has || int(st.Action.Args[0]) == b })
	}
	return has
}

// nextOf is the first step of the trace that is an operation and not done at n; 0 if all are.
func (p *plan) nextOf(n *node) int {
	next := 0
	for i, steps := range [2][]int{p.clients, p.others} {
		if n != nil && n.done[i] < len(steps) && (next == 0 || steps[n.done[i]] < next) {
			next = steps[n.done[i]]
		}
	}
	return next
}
