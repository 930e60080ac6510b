package tla

// This file finds the asymmetric constants whose values the text of the formulas does not give:
// random draws and the contents of registers.

import (
	"slices"

	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
)

// hiddenConstants returns the draws and register contents that a permutation changes. It must precede
// other calls of a.examine, which then evaluate constants with the draws of the search.
func (a *asymmetry) hiddenConstants(search *eval.Program, r *ir.Spec, formulas []*ir.Expr) (changed []*changedConstant) {
	stored := registerContents(r, formulas)
	seen := map[*ir.Def]bool{}
	ir.Walk(&ir.Expr{Op: ir.Tuple, Args: slices.Concat(formulas, stored)}, func(e *ir.Expr) bool {
		if a.dead[e] {
			return false
		}
		isDrawn := isConstantDefinition(e) && search.HasValue(e.Def) && draws(e.Def.Body)
		if !isDrawn || seen[e.Def] {
			return true
		}
		seen[e.Def] = true
		if v, ok := a.spec.program.CopyValue(search, e.Def); !ok {
			changed = append(changed, a.possibleDraws(e.Def.Body)...)
		} else if a.isPermuted(v) {
			changed = append(changed, &changedConstant{name: e.Def.Name, value: v, defined: true})
		}
		return true
	})
	for _, e := range stored {
		if changed = union(changed, a.examine(e).changed); draws(e) {
			changed = append(changed, a.possibleDraws(e)...)
		}
	}
	return changed
}

func isConstantDefinition(e *ir.Expr) bool {
	callsTopLevel := e.Op == ir.Call && !e.Def.Local
	hasOneValue := len(e.Args) == 0 && e.Level == ir.ConstantLevel
	return callsTopLevel && hasOneValue
}

// draws reports whether e makes a random choice outside the constant definitions that it uses.
func draws(e *ir.Expr) (found bool) {
	ir.Walk(e, func(x *ir.Expr) bool {
		found = found || hasEffect(x, effect.Random)
		return !found && !isConstantDefinition(x)
	})
	return found
}

func hasEffect(e *ir.Expr, effects effect.Set) bool {
	op, _ := effect.Lookup(e.Text)
	return e.Op == ir.Builtin && op.Effects&effects != 0
}

// possibleDraws returns the permuted model values that e mentions, for a draw whose result is unknown.
func (a *asymmetry) possibleDraws(e *ir.Expr) (changed []*changedConstant) {
	ir.Walk(e, func(x *ir.Expr) bool {
		if x.Op != ir.ModelValue {
			return true
		}
		if v := a.machine.Heap().Model(x.Text); a.isPermuted(v) {
			changed = append(changed, &changedConstant{name: x.Text + ", which a random choice may single out", value: v})
		}
		return true
	})
	return changed
}

// registerContents returns the expressions that the assumptions and the initial predicate may store
// in a register, if the formulas use one.
func registerContents(r *ir.Spec, formulas []*ir.Expr) (stored []*ir.Expr) {
	uses := func(e *ir.Expr, effects effect.Set) bool {
		return ir.Contains(e, func(x *ir.Expr) bool { return hasEffect(x, effects) })
	}
	if !uses(&ir.Expr{Op: ir.Tuple, Args: formulas}, effect.Register) {
		return nil
	}
	for _, f := range append(slices.Clip(r.Assumptions), *r.Init) {
		ir.Walk(f.Expr, func(e *ir.Expr) bool {
			if isCall := e.Op == ir.Call || e.Op == ir.Builtin; isCall && uses(e, effect.Assign) {
				stored = append(stored, e.Args...)
			}
			return true
		})
	}
	return stored
}
