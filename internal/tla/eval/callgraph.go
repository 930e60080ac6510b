package eval

// This file finds the named actions that an Action calls, such as A and B in IF x > 0 THEN A ELSE B.
// Unlike inner.go, which gives each step one name, it follows every call through which a step can pass.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/tla/ir"
)

// A CallGraph relates the Actions of a Program to the named actions inside them.
type CallGraph struct {
	program *Program
	origins ir.Origins
	fired   []uint64                // by Action, the steps of a search
	outer   map[*ir.Def]bool        // the definitions that Program.split enters
	taken   map[string]bool         // the names of those definitions, and of the relation, through which a step has passed
	hidden  map[string]bool         // the actions with a call that the graph cannot follow
	parts   [][]*ir.Expr            // by Action, the parts of the relation that have its name
	beside  [][]*ir.Expr            // by Action, the other effects of the wrappers around those parts
	users   map[*ir.Expr][]*ir.Expr // the inverse of operands
	callees map[*ir.Def]*Callee
}

// A Callee is a named action inside an Action. It stands for every definition with that name.
type Callee struct {
	Name   string
	calls  []*ir.Expr
	bodies []*ir.Expr
}

// Calls lists the outermost named actions inside an action.
type Calls struct {
	All    []*Callee
	Always []*Callee // some of those through which every step of the action passes
}

// CallGraph analyzes the next-state relation after a search that took the given number of steps of each Action.
// An Action without a step is also a Callee, because another Action may call its definition.
func (p *Program) CallGraph(fired []uint64) *CallGraph {
	root := p.spec.Next.Expr
	g := &CallGraph{program: p, origins: ir.OriginsIn(root), outer: map[*ir.Def]bool{}, parts: make([][]*ir.Expr, len(p.actions)),
		beside: make([][]*ir.Expr, len(p.actions)), users: map[*ir.Expr][]*ir.Expr{}, callees: map[*ir.Def]*Callee{}, fired: fired, taken: map[string]bool{}, hidden: map[string]bool{}}
	g.addParts(p.Relation(), map[Part][]int{})
	opaque := g.addUsers(root)
	// The graph cannot tell when a step passes through a call in a recursion or a function, for example.
	g.origins.Walk(&ir.Expr{Op: ir.Tuple, Args: opaque}, func(e *ir.Expr) bool {
		if c := g.calleeOf(e); c != nil {
			g.hidden[c.Name] = true
			maps.DeleteFunc(g.callees, func(_ *ir.Def, other *Callee) bool { return other == c })
		}
		onlyTests := e.Op == ir.Enabled || e.Op == ir.Not || e.Op == ir.Eq // No step passes through their operands.
		return !onlyTests
	})
	return g
}

// addParts returns the actions in a part. The map has the results for the parts that it has visited.
func (g *CallGraph) addParts(part Part, visited map[Part][]int) (actions []int) {
	if actions, ok := visited[part]; ok {
		return actions
	}
	parts, action := g.program.Split(part)
	if parts == nil {
		actions, g.parts[action] = []int{action}, collect.AppendNew(g.parts[action], part.Expr)
	} else if part.Expr.Op == ir.Call {
		g.outer[part.Expr.Def] = true
	}
	for _, inner := range parts {
		actions = collect.AppendNew(actions, g.addParts(inner, visited)...)
	}
	if parts != nil && part.Expr.Op == ir.And {
		others := slices.DeleteFunc(effectsOf(part.Expr), func(e *ir.Expr) bool { return e == parts[0].Expr })
		for _, action := range actions {
			g.beside[action] = append(g.beside[action], others...)
		}
	}
	isTaken := slices.ContainsFunc(actions, func(action int) bool { return g.fired[action] > 0 })
	visited[part], g.taken[part.name.Name] = actions, g.taken[part.name.Name] || isTaken
	return actions
}

// addUsers adds the edges and the callees below root. It returns the expressions at which the edges end.
func (g *CallGraph) addUsers(root *ir.Expr) (opaque []*ir.Expr) {
	byName := map[string]*Callee{}
	var visit func(e *ir.Expr, within string)
	visit = func(e *ir.Expr, within string) {
		if e.Op == ir.Call && !e.Def.Local {
			within = e.Def.Name
		}
		if name := g.calleeName(e, within); name != "" {
			c := cmp.Or(g.callees[e.Def], byName[name], &Callee{Name: name})
			if c.calls = append(c.calls, e); g.callees[e.Def] == nil {
				g.callees[e.Def], byName[c.Name], c.bodies = c, c, append(c.bodies, e.Def.Body)
			}
		}
		operands := g.operands(e)
		if operands == nil {
			opaque = append(opaque, e)
		} else if e.Op == ir.ParamRef {
			opaque = append(opaque, e.Args...)
		}
		for _, operand := range operands {
			if g.users[operand] = append(g.users[operand], e); len(g.users[operand]) == 1 {
				visit(operand, within)
			}
		}
	}
	visit(root, "")
	return opaque
}

// calleeName returns the name of the Callee that e calls, or "". The name of a LET definition starts with that of its owner.
func (g *CallGraph) calleeName(e *ir.Expr, within string) string {
	if e.Op != ir.Call {
		return ""
	}
	if g.outer[e.Def] {
		if _, isAction := g.program.actionIndex[e.Def.Name]; isAction && !g.taken[e.Def.Name] {
			return e.Def.Name
		}
		return ""
	}
	if isAction := e.Def.DisabledAction || isNamedAction(e) && !onlyKeepsVariables(e); !isAction {
		return ""
	}
	lacksOwner := e.Def.Local && !strings.Contains(e.Def.Name, "!")
	if lacksOwner && within != "" {
		return within + "!" + e.Def.Name
	}
	return e.Def.Name
}

// onlyKeepsVariables is keepsVariables for any number of conjuncts.
func onlyKeepsVariables(e *ir.Expr) bool {
	if e.Op == ir.And {
		return !slices.ContainsFunc(e.Args, func(a *ir.Expr) bool { return !onlyKeepsVariables(a) })
	}
	return isUnchanged(e) || isNamedAction(e) && onlyKeepsVariables(e.Def.Body)
}

// operands returns the expressions through which a step of e can pass.
func (g *CallGraph) operands(e *ir.Expr) (operands []*ir.Expr) {
	switch e.Op {
	case ir.And, ir.Or, ir.Exists, ir.Forall, ir.Let, ir.InLambda:
		return e.Args
	case ir.BoxAction, ir.AngleAction:
		return e.Args[:1]
	case ir.Implies:
		return e.Args[1:]
	case ir.If, ir.Case:
		for arm := range slices.Chunk(e.Args, 2) {
			operands = append(operands, arm[len(arm)-1])
		}
	case ir.ParamRef:
		return g.origins[e.Param]
	case ir.Call, ir.Lambda:
		if !e.Def.Recursive && !e.Def.Library {
			return []*ir.Expr{e.Def.Body}
		}
	}
	return operands
}

// CallsOfAction returns the calls in the action with an index in Program.Actions.
func (g *CallGraph) CallsOfAction(action int) Calls {
	calls := g.callsIn(g.parts[action])
	calls.All = collect.AppendNew(calls.All, g.callsIn(g.beside[action]).All...)
	return calls
}

// CallsOf returns the calls in the definitions of c.
func (g *CallGraph) CallsOf(c *Callee) Calls { return g.callsIn(c.bodies) }

// IsTaken reports whether a step has passed through the definition of an Action. That can be so although the
// Action has no step, because a disjunct that calls another definition takes the name of that one.
func (g *CallGraph) IsTaken(name string) bool { return g.taken[name] }

// IsHidden reports whether a step may pass through a named action in a place that a StepFinder cannot examine.
func (g *CallGraph) IsHidden(name string) bool { return g.hidden[name] }

// HasCalls reports whether a step of e can pass through a Callee.
func (g *CallGraph) HasCalls(e *ir.Expr) bool { return g.callsIn([]*ir.Expr{e}).All != nil }

// PartsOf returns the parts of the relation that have the name of an Action.
func (g *CallGraph) PartsOf(action int) []*ir.Expr { return g.parts[action] }

// Uses returns the calls of c.
func (c *Callee) Uses() []*ir.Expr { return c.calls }

// PathsTo returns the expressions from which a step can reach one of the given ones.
func (g *CallGraph) PathsTo(targets []*ir.Expr) map[*ir.Expr]bool {
	reaches := map[*ir.Expr]bool{}
	for pending := slices.Clone(targets); len(pending) > 0; pending = pending[1:] {
		if e := pending[0]; !reaches[e] {
			reaches[e], pending = true, append(pending, g.users[e]...)
		}
	}
	return reaches
}

func (g *CallGraph) callsIn(alternatives []*ir.Expr) Calls {
	calls := Calls{All: g.outermost(alternatives, func(*ir.Expr) bool { return true })}
	if len(alternatives) == 1 {
		calls.Always = g.outermost(alternatives, needsEveryOperand)
	}
	return calls
}

// needsEveryOperand reports whether each step of e passes through all of its operands.
func needsEveryOperand(e *ir.Expr) bool {
	return e.Op == ir.And || e.Op == ir.Exists || e.Op == ir.Let || e.Op == ir.Call
}

// outermost returns the first callee on each path from the roots that passes only accepted expressions.
func (g *CallGraph) outermost(roots []*ir.Expr, accepts func(*ir.Expr) bool) (found []*Callee) {
	seen := map[*ir.Expr]bool{}
	var visit func([]*ir.Expr)
	visit = func(list []*ir.Expr) {
		for _, e := range list {
			if c := g.calleeOf(e); c != nil && !slices.Contains(found, c) {
				found = append(found, c)
			} else if c == nil && !seen[e] && accepts(e) {
				seen[e] = true
				visit(g.operands(e))
			}
		}
	}
	visit(roots)
	return found
}

func (g *CallGraph) calleeOf(e *ir.Expr) *Callee {
	if e.Op != ir.Call {
		return nil
	}
	return g.callees[e.Def]
}
