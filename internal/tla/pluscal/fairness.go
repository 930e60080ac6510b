package pluscal

import (
	"slices"
	"strings"
)

// closeCalls extends each unit's list of called procedures to those that it calls indirectly.
func closeCalls(a *algorithm, b *budget) {
	byName := a.proceduresByName()
	indirect := map[string][]string{}
	for _, u := range a.procedures {
		reached := map[string]bool{}
		for todo := slices.Clone(u.calls); len(todo) > 0; todo = todo[1:] {
			if callee := byName[todo[0]]; callee != nil && !reached[callee.name] {
				reached[callee.name] = true
				b.spend(len(callee.calls), Place{Pos: u.pos})
				todo = append(todo, callee.calls...)
			}
		}
		for _, p := range a.procedures {
			if reached[p.name] {
				indirect[u.name] = append(indirect[u.name], p.name)
			}
		}
	}
	for _, u := range a.procedures {
		u.calls = indirect[u.name]
	}
	for _, u := range a.processes {
		for _, name := range u.calls {
			b.spend(len(indirect[name]), Place{Pos: u.pos})
			for _, name := range indirect[name] {
				u.addCall(name)
			}
		}
	}
}

// applyFairnessOption changes the fairness of the processes as the options ask.
func applyFairnessOption(a *algorithm, option Fairness) {
	for _, u := range a.processes {
		switch {
		case option == WeakFairness && u.fairness == unfair:
			u.fairness = weak
		case option == StrongFairness && u.fairness == unfair:
			u.fairness = strong
		}
	}
}

// spec writes the definition of Spec.
func (g *emitter) spec() {
	a, option := g.alg, g.opts.Fairness
	fairNext := option == FairNext || a.fair && option != NoFairness
	if a.main != nil {
		fairNext = a.fair || a.fairBody || option != "" && option != NoFairness
	}
	fair := slices.DeleteFunc(slices.Clone(a.processes), func(u *unit) bool { return u.fairness == unfair || option == NoFairness })
	g.write("Spec == ")
	left := g.col
	if fairNext || len(fair) > 0 {
		g.write(`/\ `)
	}
	g.write(`Init /\ [][Next]_vars`)
	if fairNext {
		g.newline(left)
		g.write(`/\ WF_vars(Next)`)
	}
	procedures := a.proceduresByName()
	for _, u := range fair {
		g.at = u.pos
		g.newline(left)
		g.write(`/\ `)
		g.processFairness(u, procedures)
	}
	g.endDefinition()
}

// condition is the fairness of a process in its own body or in one procedure.
type condition struct {
	main   string // covers all labels without the modifier -
	strong string // covers the labels with the modifier +; can be empty
}

func (c condition) String() string {
	if c.strong == "" {
		return c.main
	}
	return c.main + ` /\ ` + c.strong
}

func (g *emitter) condition(u *unit, f fairness, self string) condition {
	arg := ""
	if g.takesSelf(u) {
		arg = "(" + self + ")"
	}
	action := u.name + arg
	if labels := `"` + strings.Join(u.minus, `", "`) + `"`; len(u.minus) == 1 {
		action = "(pc[" + self + "] # " + labels + `) /\ ` + action
	} else if len(u.minus) > 1 {
		action = "(pc[" + self + `] \notin {` + labels + `}) /\ ` + action
	}
	if f == strong {
		return condition{main: "SF_vars(" + action + ")"}
	}
	var plus []string
	for _, label := range u.plus {
		plus = append(plus, "SF_vars("+label+arg+")")
	}
	return condition{"WF_vars(" + action + ")", strings.Join(plus, ` /\ `)}
}

func (g *emitter) processFairness(u *unit, procedures map[string]*unit) {
	left, self := g.col, "self"
	switch id := u.id.render(); {
	case u.isSet:
		g.write(`\A self \in `)
		g.expr(u.id)
		g.write(" : ")
	case len(id) > 1:
		g.write("LET self == ")
		g.expr(u.id)
		g.newline(left)
		g.write("IN ")
	default:
		self = id[0]
	}
	conditions := []condition{g.condition(u, u.fairness, self)}
	total := len(conditions[0].main) + len(conditions[0].strong)
	for _, name := range u.calls {
		c := g.condition(procedures[name], u.fairness, self)
		conditions = append(conditions, c)
		total += len(c.String())
	}
	if left+total <= g.opts.LineWidth || len(conditions) == 1 && conditions[0].strong == "" {
		for i, c := range conditions {
			if i > 0 {
				g.write(` /\ `)
			}
			g.write(c.String())
		}
		return
	}
	left = g.col
	for i, c := range conditions {
		fits := left+len(`/\ `+c.String()) <= g.opts.LineWidth
		if fits || c.strong == "" {
			g.write(`/\ ` + c.String())
		} else {
			g.write(`/\ ` + c.main)
			g.newline(left)
			g.write(`/\ ` + c.strong)
		}
		switch {
		case i == len(conditions)-1:
		case fits || i == 0:
			g.newline(left)
		default:
			// pcal.trans omits this line break, and the checksum depends on the layout.
			g.write(strings.Repeat(" ", left))
		}
	}
}
