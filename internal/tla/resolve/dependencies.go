package resolve

import "slices"

// dependsOn reports whether s, or a symbol that its definition uses at any depth, satisfies a condition. s may be nil.
func (s *symbol) dependsOn(condition func(*symbol) bool) bool {
	seen := map[*term]bool{nil: true}
	var inTerm func(*term) bool
	inSymbol := func(s *symbol) bool { return s != nil && (condition(s) || inTerm(s.origin().body)) }
	inTerm = func(t *term) bool {
		if seen[t] {
			return false
		}
		seen[t] = true
		return inSymbol(t.symbol) || slices.ContainsFunc(t.args, inTerm) ||
			slices.ContainsFunc(t.bounds, func(b bound) bool { return inTerm(b.set) }) ||
			slices.ContainsFunc(t.updates, func(u update) bool { return inTerm(u.value) || slices.ContainsFunc(u.path, inTerm) })
	}
	return inSymbol(s)
}
