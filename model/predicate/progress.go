package predicate

// This file turns a predicate into the claim that it becomes true and stays true.

import (
	"errors"
	"fmt"
	"strings"

	"mc/model"
	"mc/model/transition"
)

// A conjunct is a part of a progress claim. Its negation finds the values that make it false.
type conjunct struct {
	text     string
	negation *Predicate
}

// splitClaim checks that p is a condition on one state, and compiles its conjuncts.
func (p *Predicate) splitClaim(v *Vocabulary) *Problem {
	t, err := parse(p.Text)
	if err != nil {
		return err
	}
	for _, r := range v.Roles {
		if use := firstFreeUse(t.root, r.Name); use != nil {
			return &Problem{At: use.from, Message: fmt.Sprintf("%s has no quantifier, so it would mean only some member of %s; "+
				"write all %[1]s in %[2]s: or any %[1]s in %[2]s: before it", r.Name, r.Among)}
		}
	}
	switch {
	case p.Steps:
		return &Problem{At: t.root.from, Message: "a progress claim describes one state, so it cannot use a prime, rises, falls or changes; compare two terms instead"}
	case len(p.memory) > 0:
		return &Problem{At: t.root.from, Message: "a progress claim describes one state, so it cannot use once or later; state the condition that must last"}
	}
	p.reading.Equations = t.equations(v)
	for _, n := range conjuncts(t.root) {
		negated := *t
		negated.root = &node{op: "not", kids: []*node{n}, from: n.from, to: n.to}
		negation, err := compileTree(v, &negated, "")
		if err != nil {
			return err
		}
		p.conjuncts = append(p.conjuncts, conjunct{strings.Join(strings.Fields(t.of(n)), " "), negation})
	}
	return nil
}

// firstFreeUse returns the first use of a name that no quantifier binds, or nil.
func firstFreeUse(n *node, name string) *node {
	if !mentions(n, name) {
		return nil
	}
	for i, kid := range n.kids {
		isBound := i == 0 && (n.op == "any" || n.op == "all") && n.name == name
		if use := firstFreeUse(kid, name); use != nil && !isBound {
			return use
		}
	}
	return n
}

// persistence returns the property of a progress claim. It assumes the model's first fairness, if there is one.
func persistence(q Question, p *Predicate, v *Vocabulary, fairness []*transition.Fairness) transition.Property {
	out := transition.Property{Name: q.Name, Family: transition.UserFamily, Asked: q.Text, Kind: model.EventuallyAlways, Needs: p.needs,
		Doc: fmt.Sprintf("This predicate becomes true and stays true: %s.", q.Text)}
	out.To = func(s transition.Ptr) bool { return p.In(State(s), 0) }
	out.Tell = func(s transition.Ptr) error { return p.falsePart(State(s)) }
	if len(fairness) > 0 {
		out.Fair = fairness[0]
	}
	transition.SetNeededChanges(&out, func(s transition.Ptr) []transition.NeededChange { return p.wants(v, State(s)) })
	return out
}

// falsePart describes the first conjunct that is false in s, with the values of its terms.
func (p *Predicate) falsePart(s State) error {
	for _, c := range p.conjuncts {
		if !c.negation.In(s, 0) {
			continue
		}
		text := "'" + c.text + "' is false"
		if values := c.negation.witness(s, nil, 0).Error(); values != "" {
			text += ": " + values
		}
		return errors.New(text)
	}
	return errors.New("the predicate is false")
}
