package analysis

import (
	"mc/internal/tla/flow"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
	"slices"
)

// FindSymmetry returns the sets of two or more untyped model values that can be permuted.
// The result does not depend on the configured values of the arbitrary constants.
func FindSymmetry(h *value.Heap, names []string, arbitrary []*ir.Def, formulas ...*ir.Expr) [][]value.Value {
	return findLiveSymmetry(h, names, arbitrary, nil, formulas)
}

// findLiveSymmetry is FindSymmetry for the formulas without their dead expressions.
func findLiveSymmetry(h *value.Heap, names []string, arbitrary []*ir.Def, dead map[*ir.Expr]bool, formulas []*ir.Expr) (classes [][]value.Value) {
	literals, known := map[value.Value]bool{}, map[*ir.Expr]value.Value{}
	for _, def := range arbitrary {
		known[def.Body] = value.None
	}
	for _, f := range formulas {
		ir.Walk(f, func(x *ir.Expr) bool {
			if dead[x] {
				return false
			}
			v := literalSet(h, x, known)
			if v != value.None {
				literals[v] = true
			}
			return v == value.None
		})
	}
	for _, name := range names {
		a := h.Model(name)
		i := slices.IndexFunc(classes, func(class []value.Value) bool {
			exchange := map[value.Value]value.Value{a: class[0], class[0]: a}
			for v := range literals {
				if Rename(h, v, exchange, nil) != v {
					return false
				}
			}
			return true
		})
		switch {
		case !h.IsUntypedModel(a):
		case i < 0:
			classes = append(classes, []value.Value{a})
		default:
			classes[i] = append(classes[i], a)
		}
	}
	return slices.DeleteFunc(classes, func(class []value.Value) bool { return len(class) < 2 })
}

// literalSet returns the value of a literal or of an enumeration of such expressions, and otherwise None.
func literalSet(h *value.Heap, x *ir.Expr, known map[*ir.Expr]value.Value) value.Value {
	if v, ok := known[x]; ok {
		return v
	}
	v := Literal(h, x)
	switch {
	case x.Op == ir.Call && len(x.Args) == 0 && !x.Def.Recursive:
		v = literalSet(h, x.Def.Body, known)
	case x.Op == ir.SetEnum:
		elements := make([]value.Value, len(x.Args))
		for i, element := range x.Args {
			elements[i] = literalSet(h, element, known)
		}
		if !slices.Contains(elements, value.None) {
			v = SortedSet(h, elements)
		}
	}
	known[x] = v
	return v
}

// SortedSet returns the canonical set of canonical values, even if they are not comparable.
// It overwrites its argument.
func SortedSet(h *value.Heap, elements []value.Value) value.Value {
	defer h.Release(h.Mark())
	slices.SortFunc(elements, h.Order)
	base := h.Begin()
	h.PushAll(slices.Compact(elements))
	return h.Intern(h.EndSortedSet(base))
}

// Rename replaces the model values in v. If visit is not nil, it sees each of them first.
func Rename(h *value.Heap, v value.Value, names map[value.Value]value.Value, visit func(value.Value)) value.Value {
	each := func(values []value.Value) []value.Value {
		renamed := make([]value.Value, len(values))
		for i, x := range values {
			renamed[i] = Rename(h, x, names, visit)
		}
		return renamed
	}
	switch {
	case h.IsSet(v):
		return SortedSet(h, each(h.Items(v)))
	case h.IsFunc(v): // The result only needs to identify the function.
		pairs := each(h.Items(h.Intern(h.Domain(v))))
		for i, item := range each(h.Items(v)) {
			pairs[i] = h.Intern(h.Tuple(pairs[i], item))
		}
		return h.Intern(h.Tuple(SortedSet(h, pairs)))
	case visit != nil:
		visit(v)
	}
	if renamed, ok := names[v]; ok {
		return renamed
	}
	return v
}

// A SymmetricSet is a definition whose value is a set of interchangeable model values.
type SymmetricSet struct {
	Name string
	Size int
}

// SymmetricSets returns disjoint sets whose elements occur in the state, and whose permutations
// preserve the formulas. Unlike a proof, a search has no type invariant with which to decide
// doubts, so a set is omitted if its order could matter outside the dead expressions.
//
// The function lookup returns the meaning of a name in the root module, or nil.
func SymmetricSets(spec *ir.Spec, formulas []*ir.Expr, dead map[*ir.Expr]bool, lookup func(name string) *ir.Expr) (sets []SymmetricSet) {
	h := value.NewTable(spec.Names).NewHeap() // The table of a search must not change.
	classes := findLiveSymmetry(h, flow.Unordered(formulas, spec.Next.Expr, dead), nil, dead, formulas)
	var names []string
	for _, c := range spec.Constants {
		names = append(names, c.Name)
	}
	known := map[*ir.Expr]value.Value{}
	for _, f := range formulas {
		ir.Walk(f, func(x *ir.Expr) bool {
			if x.Op == ir.Call && h.IsSet(literalSet(h, x, known)) && !slices.Contains(names, x.Def.Name) {
				names = append(names, x.Def.Name)
			}
			return true
		})
	}
	for _, class := range classes {
		set := SortedSet(h, class)
		for _, name := range names {
			if x := lookup(name); x != nil && literalSet(h, x, known) == set {
				sets = append(sets, SymmetricSet{name, len(class)})
				break
			}
		}
	}
	return sets
}

// Literal returns the value of an expression without operands.
func Literal(h *value.Heap, x *ir.Expr) value.Value {
	switch x.Op {
	case ir.Bool:
		return value.Bool(x.Int != 0)
	case ir.Int:
		return h.Int(int(x.Int))
	case ir.String:
		return h.String(x.Text)
	case ir.ModelValue:
		return h.Model(x.Text)
	case ir.Booleans:
		return value.Booleans
	}
	return value.None
}
