package resolve

import (
	"cmp"
	"math"
	"slices"
)

// variableOrder returns the variables of m in TLC's order. SYMMETRY picks the
// least state in that order and VIEW then projects it, so the order can change
// the number of states.
//
// SANY keeps all names of a module in a java.util.Hashtable, and TLC reverses
// its enumeration. That sorts the variables by bucket, oldest first within a
// bucket. Growing the table inserts the entries again in enumeration order.
func variableOrder(m *module) []*symbol {
	// Every table starts with SANY's 72 built-in operators.
	count, buckets := 72, uint32(191)
	var variables []*symbol
	sort := func() {
		slices.SortStableFunc(variables, func(a, b *symbol) int {
			return cmp.Compare(javaHash(a.name)%buckets, javaHash(b.name)%buckets)
		})
	}
	for s := range m.scope.all() {
		if count >= int(buckets*3/4) {
			sort()
			slices.Reverse(variables)
			buckets = 2*buckets + 1
		}
		count++
		if s.kind == variableSymbol {
			variables = append(variables, s)
		}
	}
	sort()
	return variables
}

// javaHash is String.hashCode without its sign bit.
func javaHash(s string) uint32 {
	var h uint32
	for _, r := range s {
		h = 31*h + uint32(r)
	}
	return h & math.MaxInt32
}
