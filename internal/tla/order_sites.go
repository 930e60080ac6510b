package tla

// This file names the operators that make a formula depend on the order or the names of permuted values.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
)

// An orderSite is a CHOOSE, a fold or a ToString in the user's text, or a call of a built-in definition that has some.
type orderSite struct {
	at    *ir.Expr
	sites map[*ir.Expr]bool
}

// orderSitesIn returns the places at which a formula uses some sites, in the order of the formula.
func orderSitesIn(formula *ir.Expr, sites map[*ir.Expr]bool) (list []orderSite) {
	ir.Walk(formula, func(e *ir.Expr) bool {
		found := orderSite{e, map[*ir.Expr]bool{}}
		if sites[e] {
			found.sites[e] = true
		} else if e.Op == ir.Call && e.Def.Library && !resolve.InLibrary(e) {
			ir.Walk(e.Def.Body, func(inner *ir.Expr) bool {
				if sites[inner] {
					found.sites[inner] = true
				}
				return true
			})
		}
		if len(found.sites) > 0 && !resolve.InLibrary(e) {
			list = append(list, found)
		}
		return true
	})
	return list
}

// describeChoice returns a phrase such as "the CHOOSE at Raft.tla:12".
func describeChoice(e *ir.Expr) string {
	_, name, _ := strings.Cut(e.Text, "!")
	switch e.Op {
	case ir.Choose:
		name = "CHOOSE"
	case ir.Call:
		name = e.Def.Name
	}
	return fmt.Sprintf("the %s at %s", name, location(e.Span))
}

// throughSites returns a phrase such as " through the CHOOSE at Raft.tla:12", or "" if the list is empty.
func throughSites(list []orderSite) string {
	const most = 3
	var places []string
	for _, site := range list {
		places = collect.AppendNew(places, describeChoice(site.at))
	}
	if len(places) == 0 {
		return ""
	}
	return " through " + english.List(places[:min(most, len(places))], "or")
}

// tieRemedy says how an action can keep the symmetry, if its decisive operators are only ties that \E can replace.
// Otherwise it returns "". The steps of \E are symmetric, and include those of every winner.
func (s *Spec) tieRemedy(decisive []orderSite) string {
	needsOrder := func(site orderSite) bool { return site.at.Op != ir.Choose || !s.choosesOnce(site.at) }
	if len(decisive) == 0 || slices.ContainsFunc(decisive, needsOrder) {
		return ""
	}
	return `; to keep the symmetry, the action can choose with \E instead, which checks every winner of the tie`
}

// choosesOnce reports whether an action makes a choice once, and the model only takes that action. If a formula
// tested the action, further winners could remove a step or satisfy a property, and so hide a violation.
func (s *Spec) choosesOnce(choice *ir.Expr) bool {
	r := s.resolved
	formulas := slices.Concat(r.Invariants, r.Predicates, r.Constraints, r.Properties, r.ActionConstraints)
	if s.liveness != nil {
		formulas = append(formulas, r.Temporal...)
	}
	isChoice := func(e *ir.Expr) bool { return e == choice }
	usesAction := func(e *ir.Expr) bool {
		isAction := e.Op == ir.Enabled || e.Op == ir.Call && e.Level == ir.ActionLevel
		return isAction && ir.Contains(e, isChoice)
	}
	isUnfit := func(operand *ir.Expr) bool { return ir.Contains(operand, usesAction) || isIterated(operand, choice) }
	return !slices.ContainsFunc(operandsOfAction(r.Next.Expr), isUnfit) &&
		!slices.ContainsFunc(formulas, func(f ir.Formula) bool { return ir.Contains(f.Expr, usesAction) })
}

// operandsOfAction takes an action apart at the forms in which a weaker part can only add steps.
func operandsOfAction(action *ir.Expr) (operands []*ir.Expr) {
	seen := map[*ir.Def]bool{}
	var split func(parts ...*ir.Expr)
	split = func(parts ...*ir.Expr) {
		for _, e := range parts {
			switch {
			case e.Op == ir.And, e.Op == ir.Or, e.Op == ir.Let:
				split(e.Args...)
			case e.Op == ir.Exists:
				for _, bound := range e.Bounds {
					if bound.Set != nil {
						operands = append(operands, bound.Set)
					}
				}
				split(e.Args...)
			case e.Op == ir.If:
				operands = append(operands, e.Args[0])
				split(e.Args[1:]...)
			case e.Op == ir.Call && !e.Def.Recursive:
				if operands = append(operands, e.Args...); !seen[e.Def] {
					seen[e.Def] = true
					split(e.Def.Body)
				}
			default:
				operands = append(operands, e)
			}
		}
	}
	split(action)
	return operands
}

// isIterated reports whether a recursion, a fold or a binder may make a choice anew for each of its values.
func isIterated(formula, choice *ir.Expr) bool {
	return ir.Contains(formula, func(e *ir.Expr) (found bool) {
		var body *ir.Expr
		switch {
		case e.Op == ir.Call && e.Def.Recursive, e.Op == ir.Lambda:
			body = e.Def.Body
		case len(e.Bounds) > 0:
			body = e.Args[0]
		default:
			return false
		}
		var inner []*ir.Def
		ir.Walk(body, func(x *ir.Expr) bool {
			found, inner = found || x == choice, append(inner, x.Defs...)
			hasOneValue := x.Op == ir.Call && len(x.Args) == 0 && !slices.Contains(inner, x.Def)
			return !found && !hasOneValue
		})
		return found
	})
}

// sitesOf returns the audited operators of a formula.
func (s *Spec) sitesOf(f *eval.Formula) []orderSite { return orderSitesIn(f.Expr(), s.auditedSites) }

// decisiveSites returns the operators of f whose result depends on the order in a state or step.
// For the next-state relation, only one action is evaluated.
func (a *auditor) decisiveSites(f *eval.Formula, action int, s, next eval.State) []orderSite {
	return slices.DeleteFunc(a.spec.sitesOf(f), func(site orderSite) bool {
		return a.machine.PassesAudit(eval.NewAudit([]*ir.Expr{f.Expr()}, site.sites, a.spec.exemptFromAudit), f, action, s, next)
	})
}
