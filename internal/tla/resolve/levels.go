package resolve

import (
	"slices"

	"mc/internal/tla/ir"
)

// A levelInfo says that the level of an expression is the maximum of level and
// of the levels of the arguments for params.
type levelInfo struct {
	level  ir.Level
	params []*ir.Param
}

func (a levelInfo) join(b levelInfo) levelInfo {
	return levelInfo{max(a.level, b.level), union(a.params, b.params)}
}

func (a levelInfo) without(params ...*ir.Param) levelInfo {
	bound := func(p *ir.Param) bool { return slices.Contains(params, p) }
	if slices.ContainsFunc(a.params, bound) {
		a.params = slices.DeleteFunc(slices.Clone(a.params), bound)
	}
	return a
}

// levels computes Expr.Level, following section 17.2 of Specifying Systems.
type levels struct {
	callGraph
	bodies map[*ir.Def]levelInfo
	// limits has the highest level of the argument for each restricted parameter.
	// It is nil unless level errors are to be reported.
	limits map[*ir.Param]ir.Level
	primed map[*ir.Param]bool // the parameters that may be primed; nil if limits is
	errors *errorList
}

func newLevels() *levels {
	return &levels{
		callGraph: callGraph{depth: map[*ir.Def]int{}, callees: map[*ir.Def][]*ir.Def{}, index: map[*ir.Def]int{}},
		bodies:    map[*ir.Def]levelInfo{},
	}
}

// analyze sets the levels in e and in the definitions that it reaches.
func (ls *levels) analyze(e *ir.Expr) {
	for _, def := range appendCallees(nil, e) {
		ls.visit(def, ls.group)
	}
	ls.expr(e)
}

// group finds the least levels of mutually recursive definitions.
func (ls *levels) group(defs []*ir.Def, cyclic bool) {
	for changed := true; changed; {
		changed = false
		for _, def := range slices.Backward(defs) {
			old := ls.bodies[def]
			info := old.join(ls.expr(def.Body))
			ls.bodies[def] = info
			changed = changed || cyclic && (info.level != old.level || len(info.params) != len(old.params))
		}
	}
}

func (ls *levels) expr(e *ir.Expr) levelInfo {
	var info levelInfo
	if e.Op == ir.Call {
		info = ls.bodies[e.Def].without(e.Def.Params...)
	}
	position := 0
	for child := range e.Children() {
		operand := ls.expr(child)
		if ls.limits != nil {
			ls.checkOperand(e, position, child, operand)
		}
		if e.Op != ir.Call || slices.Contains(ls.bodies[e.Def].params, e.Def.Params[position]) {
			info = info.join(operand)
		}
		position++
	}
	for _, b := range e.Bounds {
		info = info.without(b.Params...)
	}
	for _, u := range e.Updates {
		info = info.without(u.At)
	}
	switch e.Op {
	case ir.ParamRef:
		info.params = union(info.params, []*ir.Param{e.Param})
	case ir.Lambda:
		info = info.without(e.Def.Params...)
	case ir.Var, ir.Enabled:
		info = levelInfo{level: ir.StateLevel}
	case ir.Prime, ir.Unchanged, ir.BoxAction, ir.AngleAction, ir.Compose:
		info = levelInfo{level: ir.ActionLevel}
	case ir.Always, ir.Eventually, ir.LeadsTo, ir.WhilePlus, ir.WeakFair, ir.StrongFair, ir.TemporalForall, ir.TemporalExists:
		info = levelInfo{level: ir.TemporalLevel}
	}
	e.Level = info.level
	if ls.limits != nil && e.Level == ir.TemporalLevel {
		ls.checkTemporal(e)
	}
	return info
}
