package tla

// This file finds the constants that a permutation of SYMMETRY changes.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/tla/builtin"
	"mc/internal/tla/eval"
	"mc/internal/tla/flow"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
	"mc/internal/tla/value"
)

// These limits apply to the evaluation of constants. The parts of a constant that exceeds them are examined instead.
const (
	asymmetryMemory = 64 << 20
	asymmetryPolls  = 16
)

// restrictSymmetry removes the permutations that change a constant of the steps or the properties,
// because they would merge states with different futures. The initial states need not be symmetric.
// It then plans the audit of the other permutations.
func (s *Spec) restrictSymmetry() error {
	r := s.resolved
	if s.symmetry == nil || r.Next == nil || s.options.ForProof {
		return nil
	}
	var formulas []*ir.Expr
	for _, f := range slices.Concat([]ir.Formula{*r.Next}, r.Invariants, r.Predicates, r.Properties, r.Constraints, r.ActionConstraints) {
		formulas = append(formulas, f.Expr)
	}
	a, err := newAsymmetry(s, formulas)
	if err != nil {
		return err
	}
	var changed []*changedConstant
	chooses, unevaluated := false, false
	hidden := a.hiddenConstants(s.program, r, formulas)
	for _, f := range formulas {
		d := a.examine(f)
		changed, chooses = union(changed, d.changed), chooses || d.choice != nil
		unevaluated = unevaluated || d.unevaluated
	}
	ordered := a.orderedValues(r, formulas, chooses, unevaluated)
	if unevaluated { // Otherwise such a choice is usually unique, and the audit decides.
		changed = append(changed, ordered...)
	}
	changed = union(union(changed, a.recursive), hidden)
	if len(changed) > 0 && s.options.LikeTLC { // The whole group gives TLC's counts.
		s.asymmetry = "a permutation changes " + changed[0].String()
		return nil
	}
	if len(changed) > 0 {
		s.symmetry = s.symmetry.Subgroup(func(permutation int) bool {
			return !slices.ContainsFunc(changed, func(c *changedConstant) bool { return a.changes(permutation, c.value) })
		})
		const effect = "so mc uses only the permutations that change no constant; TLC can miss violations with this configuration"
		r.Warnings = append(r.Warnings, ir.Warning{Span: r.Symmetry.Use, Message: fmt.Sprintf("a permutation of SYMMETRY %s changes %s, %s", r.Symmetry.Name, changed[0], effect)})
	}
	if ordered != nil {
		s.planAudit(formulas, a.exempt, a.dead)
	}
	return nil
}

// orderedValues returns the permuted model values whose order or names can matter outside the
// evaluated constants. The argument chooses decides if the formulas are too large to analyze.
// If locates is set, the first value has the operators that it reaches.
func (a *asymmetry) orderedValues(r *ir.Spec, formulas []*ir.Expr, chooses, locates bool) (changed []*changedConstant) {
	if r.Init != nil {
		formulas, a.exempt[r.Init.Expr] = append(formulas, r.Init.Expr), true
	}
	names, ok := flow.Ordered(formulas, a.exempt, a.dead)
	if !ok && chooses {
		names = r.ModelValues
	}
	var permuted []string
	for _, name := range names {
		if v := a.machine.Heap().Model(name); a.isPermuted(v) {
			changed = append(changed, &changedConstant{name: name + ", which the model may single out", value: v})
			permuted = append(permuted, name)
		}
	}
	if changed != nil && locates {
		sites, _ := flow.Sites(formulas, a.exempt, a.dead, permuted[:1])
		changed[0].choices = orderSitesIn(&ir.Expr{Op: ir.Tuple, Args: formulas}, sites)
	}
	return changed
}

func (a *asymmetry) isPermuted(v value.Value) bool {
	return slices.ContainsFunc(a.group.Generators(), func(permutation int) bool { return a.changes(permutation, v) })
}

type changedConstant struct {
	name    string
	value   value.Value
	defined bool        // name is that of a definition
	choices []orderSite // the operators that single out the value, if any do
}

func (c *changedConstant) String() string { return c.name + throughSites(c.choices) }

// A dependence says how an expression can tell the permuted values apart.
type dependence struct {
	changed []*changedConstant
	choice  *ir.Expr // a part that has not been evaluated and may depend on the order of values, or nil
	free    []any    // the parameters and local definitions that the expression needs from its context

	unevaluated bool // such a part is a constant, for example one that uses local definitions
}

// A scratch evaluates constants in its own table, because a saved run depends on the table of the search.
type scratch struct {
	spec    *Spec
	machine *eval.Machine
	polls   int // of the current evaluation
}

func newScratch(r *ir.Spec) (*scratch, error) {
	c, constants := new(scratch), *r
	constants.Init, constants.Next = nil, nil
	program, err := eval.Compile(&constants, eval.Options{Memory: asymmetryMemory, Cancelled: func() bool { c.polls++; return c.polls > asymmetryPolls }})
	if err != nil {
		return nil, err
	}
	c.spec, c.machine = &Spec{program: program}, program.NewMachine()
	return c, nil
}

// evaluate is knownValue within the limits for one constant. It refuses even the effects that a constant
// has only once, because the search may draw another number or read another environment.
func (c *scratch) evaluate(e *ir.Expr, k known) value.Value {
	isImpure := func(x *ir.Expr) bool {
		if x.Op != ir.Builtin {
			return false
		}
		_, isPure := builtin.Lookup(x.Text)
		return !isPure
	}
	if ir.Contains(e, isImpure) {
		return value.None
	}
	c.polls = 0
	return c.spec.knownValue(c.machine, e, k, nil)
}

// asymmetry finds the constants and the choices of some formulas.
type asymmetry struct {
	*scratch
	group    *value.Group
	permuter *value.Permuter
	defs     map[*ir.Def]dependence
	exempt   map[*ir.Expr]bool // the evaluated constants and the initial predicate
	dead     map[*ir.Expr]bool // see deadBranches

	recursive []*changedConstant // of recursive definitions, which defs may lack for the other members of a cycle
}

func newAsymmetry(s *Spec, formulas []*ir.Expr) (*asymmetry, error) {
	c, err := newScratch(s.resolved)
	if err != nil {
		return nil, err
	}
	a := &asymmetry{scratch: c, defs: map[*ir.Def]dependence{}, exempt: map[*ir.Expr]bool{}, dead: deadBranches(s.resolved, formulas)}
	a.group = a.machine.Heap().CopyGroup(s.symmetry, s.program.Table().NewHeap())
	a.permuter = a.machine.Heap().NewPermuter(a.group)
	return a, nil
}

// changes reports whether a permutation changes a value, or may do so.
func (a *asymmetry) changes(permutation int, v value.Value) (differs bool) {
	return value.Catch(func() { differs = a.permuter.Image(permutation, v) != v }) != nil || differs
}

// examine evaluates a constant expression only if its parts are not symmetric, as in {a, b}.
func (a *asymmetry) examine(e *ir.Expr) dependence {
	if a.dead[e] {
		return dependence{}
	}
	d := a.examineParts(e)
	isParam := func(x any) bool { _, ok := x.(*ir.Param); return ok }
	if d.choice != nil && e.Level == ir.ConstantLevel && e.Op != ir.Lambda && !slices.ContainsFunc(d.free, isParam) {
		d.unevaluated = true
	}
	isConstant := e.Level == ir.ConstantLevel && e.Op != ir.Lambda && len(d.free) == 0
	mayBeAsymmetric := len(d.changed) > 0 || d.choice != nil || e.Op == ir.ModelValue
	if !isConstant || !mayBeAsymmetric {
		return d
	}
	a.polls = 0
	h := a.machine.Heap()
	v, ok := a.spec.constantValue(a.machine, e)
	if e.Op == ir.ModelValue {
		v, ok = h.Model(e.Text), true
	}
	if !ok || value.Catch(func() { v = h.Intern(v) }) != nil {
		return d
	}
	if a.exempt[e] = true; !a.isPermuted(v) {
		return dependence{}
	}
	c := &changedConstant{name: "the value " + h.Brief(v), value: v}
	if len(d.changed) > 0 {
		c.choices = d.changed[0].choices
	} else if d.choice != nil {
		c.choices = []orderSite{{at: d.choice}}
	}
	if len(d.changed) > 0 && d.changed[0].defined {
		c.name, c.defined = d.changed[0].name, true
	} else if e.Op == ir.Call {
		c.name, c.defined = e.Def.Name, true
	}
	return dependence{changed: []*changedConstant{c}}
}

func (a *asymmetry) examineParts(e *ir.Expr) dependence {
	var d dependence
	add := func(part dependence) {
		d = dependence{union(d.changed, part.changed), cmp.Or(d.choice, part.choice), union(d.free, part.free), d.unevaluated || part.unevaluated}
	}
	for child := range e.Children() {
		add(a.examine(child))
	}
	switch e.Op {
	case ir.ParamRef, ir.InLambda:
		add(dependence{free: []any{e.Param}})
	case ir.Call:
		add(a.examineDefinition(e.Def))
	case ir.Lambda:
		d.free = unbound(d.free, e.Def.Params...)
	case ir.Let:
		d.free = unbound(d.free, e.Defs...)
	}
	callsBuiltInChoice := d.choice != nil && resolve.InLibrary(d.choice) && !resolve.InLibrary(e)
	if e.Op == ir.Choose || callsBuiltInChoice || d.choice == nil && e.Op == ir.Builtin && !ignoresOrder(e.Text) {
		d.choice = e
	}
	for _, b := range e.Bounds {
		d.free = unbound(d.free, b.Params...)
	}
	for _, u := range e.Updates {
		d.free = unbound(d.free, u.At)
	}
	return d
}

func (a *asymmetry) examineDefinition(def *ir.Def) dependence {
	d, seen := a.defs[def]
	if !seen {
		if def.Local {
			d.free = []any{def}
		}
		a.defs[def] = d // for recursive calls
		body := a.examine(def.Body)
		d = dependence{body.changed, body.choice, union(d.free, unbound(body.free, def.Params...)), body.unevaluated}
		if a.defs[def] = d; def.Recursive {
			a.recursive = union(a.recursive, d.changed)
		}
	}
	return d
}

// ignoresOrder reports whether a native operator is known not to depend on the order of a set's elements.
func ignoresOrder(native string) bool {
	module, _, _ := strings.Cut(native, "!")
	return native != "TLC!ToString" && slices.Contains([]string{"Naturals", "Integers", "Sequences", "FiniteSets", "Bags", "TLC"}, module)
}

func union[T comparable](a, b []T) []T {
	return append(slices.Clip(a), slices.DeleteFunc(slices.Clone(b), func(x T) bool { return slices.Contains(a, x) })...)
}

func unbound[T comparable](free []any, bound ...T) []any {
	return slices.DeleteFunc(slices.Clone(free), func(x any) bool { name, ok := x.(T); return ok && slices.Contains(bound, name) })
}
