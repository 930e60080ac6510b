package tla

import "mc/internal/tla/ir"

// sizes implements [transition.Source.Sizes].
func (s *Spec) sizes() (all map[string]int) {
	constants := s.Constants()
	for d := range s.meaningOf("").behavior {
		if d == nil || d.Library || !isConstant(d) || constants[d.Name] != "" {
			continue
		}
		if n, ok := literalSize(d.Body); ok {
			if all == nil {
				all = map[string]int{}
			}
			all[d.Name] += n // The instances of a module share its names.
		}
	}
	return all
}

// literalSize returns the value of a number, or the size of a set that is written as {a, b} or 1..3.
func literalSize(e *ir.Expr) (int, bool) {
	switch {
	case e.Op == ir.Int:
		return int(e.Int), true
	case e.Op == ir.SetEnum:
		return len(e.Args), true
	case e.Op == ir.Builtin && unqualified(e.Text) == ".." && e.Args[0].Op == ir.Int && e.Args[1].Op == ir.Int:
		return int(e.Args[1].Int) - int(e.Args[0].Int) + 1, true
	}
	return 0, false
}
