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

// sitesOf returns the audited operators of a formula.
func (s *Spec) sitesOf(f *eval.Formula) []orderSite { return orderSitesIn(f.Expr(), s.auditedSites) }

// decisiveSites returns the operators of f whose result depends on the order in a state or step.
// For the next-state relation, only one action is evaluated.
func (a *auditor) decisiveSites(f *eval.Formula, action int, s, next eval.State) []orderSite {
	return slices.DeleteFunc(a.spec.sitesOf(f), func(site orderSite) bool {
		return a.machine.PassesAudit(eval.NewAudit([]*ir.Expr{f.Expr()}, site.sites, a.spec.exemptFromAudit), f, action, s, next)
	})
}
