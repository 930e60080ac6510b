package tla

// This file describes a property by digests that two versions of a specification can compare.
// Traces store the digests, so a change to them needs a new trace format.

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"mc/internal/tla/ir"
	"mc/model/transition"
)

// These keys stand for formulas that have a digest as a property does, because they can hide a violation.
const (
	scopeKey       = "CONSTRAINT or VIEW"
	assumptionsKey = "the temporal assumptions" // other than fairness
)

// propertyDigests implements [transition.Source.PropertyDigests].
func (s *Spec) propertyDigests(others ...string) map[string][]transition.PropertyDigest {
	all := map[string][]transition.PropertyDigest{}
	for _, name := range slices.Concat(s.Checks(), others, []string{scopeKey, assumptionsKey}) {
		if m := s.meaningOf(name); len(m.digests) > 0 {
			all[name] = m.digests
		}
	}
	return all
}

// meaning has a digest of each conjunct of a property, after those of the definitions that the conjunct uses.
type meaning struct {
	digests   []transition.PropertyDigest
	defs      map[string]*ir.Def // the definitions that the property uses
	behavior  map[*ir.Def]bool   // those that the initial predicate and the actions use
	switches  map[*ir.Def]bool   // those in the constant conditions of the property
	calls     map[*ir.Def]string // the text that stands for a definition in the digests of its callers
	visited   map[aliasUse]bool
	actions   map[*ir.Def]bool // the definitions of which the next-state action consists
	reads     []string         // the variables that the property uses
	variables int
}

// meaningOf describes a definition or a predicate. A goal, deadlock or an unknown name has no digests.
func (s *Spec) meaningOf(property string) *meaning { return s.meaningWith(property, nil) }

// meaningWith is meaningOf for a module that was loaded without its behavior.
// It takes the names of the actions from a copy of that module.
func (s *Spec) meaningWith(property string, actionsOfCopy map[*ir.Def]bool) *meaning {
	m := &meaning{nil, map[string]*ir.Def{}, map[*ir.Def]bool{}, map[*ir.Def]bool{}, map[*ir.Def]string{}, map[aliasUse]bool{}, map[*ir.Def]bool{}, nil, len(s.resolved.Variables)}
	if s.HasBehavior() {
		markUses(s.resolved.Init.Expr, m.behavior)
		markUses(s.resolved.Next.Expr, m.behavior)
		m.markActions(s.resolved.Next.Expr)
	}
	for action := range actionsOfCopy {
		if e, err := s.scope.Definition(action.Name); err == nil {
			m.markActions(e)
		}
	}
	if formulas, limits := s.limits(property); limits {
		text := ""
		for _, f := range formulas {
			text += m.variablesDigest(f.Expr)
		}
		if view := s.resolved.View; property == scopeKey && view != nil && m.variablesDigest(view.Expr) != allVariables {
			text += fmt.Sprint(" of ", m.variables) // The view also omits a new variable.
		}
		m.add(property, text, true)
	} else if _, claim := s.progressClaim(property); claim != nil {
		m.split(claim, property, "")
	} else if i := slices.IndexFunc(s.asked, func(p predicate) bool { return p.Name == property }); i < 0 {
		for _, name := range definitionNames([]string{property}) {
			if e, err := s.scope.Definition(name); err == nil {
				m.split(e, property, "")
			}
		}
	} else if !s.asked[i].Goal {
		m.split(&ir.Expr{Op: ir.Not, Args: []*ir.Expr{s.asked[i].expr}}, property, "")
	}
	return m
}

func markUses(e *ir.Expr, used map[*ir.Def]bool) {
	ir.Walk(e, func(e *ir.Expr) bool { used[e.Def] = true; return true })
}

// limits returns the formulas of scopeKey or assumptionsKey.
func (s *Spec) limits(key string) (formulas []ir.Formula, ok bool) {
	if key == assumptionsKey {
		return slices.DeleteFunc(slices.Clone(s.resolved.Temporal), isFairness), true
	}
	formulas = slices.Concat(s.resolved.Constraints, s.resolved.ActionConstraints)
	if s.resolved.View != nil {
		formulas = append(formulas, *s.resolved.View)
	}
	return formulas, key == scopeKey
}

// isFairness reports whether WF and SF are the only temporal operators in f.
func isFairness(f ir.Formula) bool {
	other := false
	ir.Walk(f.Expr, func(e *ir.Expr) bool {
		other = other || e.Op == ir.Always || e.Op == ir.Eventually || e.Op == ir.LeadsTo
		return e.Op != ir.WeakFair && e.Op != ir.StrongFair
	})
	return !other
}

const allVariables = "all variables"

// variablesDigest is digest, but a tuple of all variables stays the same when a fix adds one.
func (m *meaning) variablesDigest(e *ir.Expr) string {
	listed, isTuple := map[string]bool{}, true
	ir.Walk(e, func(e *ir.Expr) bool {
		if e.Op == ir.Var {
			listed[e.Var.Name] = true
		}
		isTuple = isTuple && (e.Op == ir.Var || e.Op == ir.Tuple || isAlias(e))
		return true
	})
	if isTuple && len(listed) == m.variables {
		return allVariables
	}
	return m.digest(e, false)
}

// markActions marks the definitions that describe a whole step, and not only a condition or a part of one.
func (m *meaning) markActions(e *ir.Expr) {
	parts := slices.DeleteFunc(slices.Clone(e.Args), func(a *ir.Expr) bool { return a.Level != ir.ActionLevel || a.Op == ir.Unchanged })
	if e.Op == ir.Call && e.Def.Body.Level == ir.ActionLevel && !m.actions[e.Def] {
		m.actions[e.Def] = true
		m.markActions(e.Def.Body)
	}
	if e.Op == ir.Or || len(parts) == 1 && slices.Contains([]ir.Op{ir.And, ir.Exists, ir.Let, ir.InLambda, ir.Substituted}, e.Op) {
		for _, part := range parts {
			m.markActions(part)
		}
	}
}

func isAlias(e *ir.Expr) bool {
	return e.Op == ir.Call && len(e.Args) == 0 && !e.Def.Recursive && !e.Def.Library
}

// isLiterally reports whether Boolean constants alone give e the value.
func isLiterally(value bool, e *ir.Expr) bool {
	switch {
	case isAlias(e) && len(e.Def.Body.Args) <= 1:
		return isLiterally(value, e.Def.Body)
	case e.Op == ir.Not:
		return isLiterally(!value, e.Args[0])
	case e.Op == ir.Implies:
		return value && isLiterally(false, e.Args[0])
	case e.Op == ir.Or && value, e.Op == ir.And && !value:
		return slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return isLiterally(value, a) })
	}
	return e.Op == ir.Bool && value == (e.Int == 1)
}

// split adds the conjuncts of e, which is in the named definition and below the operators of outer.
func (m *meaning) split(e *ir.Expr, name, outer string) {
	switch {
	case isAlias(e):
		if key := (aliasUse{e.Def, outer}); !m.visited[key] {
			m.defs[e.Def.Name], m.visited[key] = e.Def, true
			m.split(e.Def.Body, e.Def.Name, outer)
		}
	case isLiterally(true, e):
	case e.Op == ir.And || e.Op == ir.Let:
		for _, part := range e.Args {
			m.split(part, name, outer)
		}
	case e.Op == ir.Forall || e.Op == ir.Always: // Both distribute over a conjunction.
		m.split(e.Args[0], name, outer+m.digest(&ir.Expr{Op: e.Op, Bounds: e.Bounds}, false))
	default:
		m.add(name, outer+m.digest(e, false), true)
	}
}

// aliasUse is a definition without parameters, below some operators.
type aliasUse struct {
	def   *ir.Def
	outer string
}

func shortDigest(text string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(text))) }

func (m *meaning) add(name, text string, conjunct bool) string {
	m.digests = append(m.digests, transition.PropertyDigest{Name: name, Digest: shortDigest(text), Conjunct: conjunct})
	return shortDigest(text)
}

// digest covers the structure of e. If e only selects steps, as the operand of ENABLED does,
// the digest has only the names of the specification's actions, because a fix changes them.
func (m *meaning) digest(e *ir.Expr, selects bool) string {
	text := fmt.Sprintf("%v %d %+q %+q", e.Op, e.Int, e.Text, e.Fields)
	children := slices.Collect(e.Children())
	switch e.Op {
	case ir.Let, ir.InLambda, ir.Substituted, ir.And, ir.Or:
		if len(children) == 1 {
			return m.digest(children[0], selects)
		}
	case ir.Var:
		text, m.reads = text+e.Var.Name, append(m.reads, e.Var.Name)
	case ir.ParamRef:
		text += e.Param.Name
	case ir.Lambda:
		text += paramNames(e.Def.Params)
	case ir.Enabled:
		children, selects = children[:1], true
	case ir.WeakFair, ir.StrongFair, ir.AngleAction, ir.BoxAction:
		text, children, selects = text+m.variablesDigest(e.Args[1]), children[:1], e.Op != ir.BoxAction
	case ir.Builtin:
		text = "library " + unqualified(e.Text)
	case ir.Call:
		if text = "action " + e.Def.Name; !selects || !m.actions[e.Def] {
			text = m.call(e.Def)
		}
	}
	for _, b := range e.Bounds {
		text += fmt.Sprint(paramNames(b.Params), b.Tuple)
	}
	for _, u := range e.Updates {
		text += fmt.Sprint("!", len(u.Path))
	}
	parts := []string{text}
	for i, child := range children {
		isCondition := slices.Contains([]ir.Op{ir.And, ir.Or, ir.Implies, ir.Equiv}, e.Op) || (e.Op == ir.If || e.Op == ir.Case) && i%2 == 0 && i+1 < len(children)
		if isCondition && child.Level == ir.ConstantLevel && !usesParam(child) {
			markUses(child, m.switches)
		}
		parts = append(parts, m.digest(child, selects || e.Op == ir.Implies && i == 0))
	}
	return shortDigest(strings.Join(parts, " "))
}

// call adds the digest of d. Callers cover that digest, but only the name of a constant or a recursive definition.
func (m *meaning) call(d *ir.Def) string {
	if d.Library { // A later version of mc may define the operator differently, or natively.
		return "library " + unqualified(d.Name)
	}
	if m.calls[d] == "" {
		m.defs[d.Name], m.calls[d] = d, "name "+d.Name
		if text := paramNames(d.Params) + m.digest(d.Body, false); d.Recursive || d.Function || isConstant(d) {
			m.add(d.Name, m.calls[d]+text, false)
		} else {
			m.calls[d] = m.add(d.Name, text, false)
		}
	}
	return m.calls[d]
}

func isConstant(d *ir.Def) bool {
	return !d.Local && len(d.Params) == 0 && d.Body.Level == ir.ConstantLevel
}

func usesParam(e *ir.Expr) bool {
	return e.Op == ir.ParamRef || slices.ContainsFunc(slices.Collect(e.Children()), usesParam)
}

func unqualified(name string) string { return name[strings.LastIndex(name, "!")+1:] }

func paramNames(params []*ir.Param) (text string) {
	for _, p := range params {
		text += p.Name + ","
	}
	return "(" + text + ")"
}
