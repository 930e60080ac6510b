package ir

// Origins maps an identifier to the expressions from which it takes its values: the arguments of a
// parameter, the set of a bound identifier, or the function of an @. It lacks the parameters of a Lambda.
type Origins map[*Param][]*Expr

// OriginsIn returns the origins of the identifiers in some formulas and in the definitions that they call.
func OriginsIn(formulas ...*Expr) Origins {
	origins := Origins{}
	Walk(&Expr{Op: Tuple, Args: formulas}, func(e *Expr) bool {
		if e.Op == Call {
			for i, p := range e.Def.Params {
				origins[p] = append(origins[p], e.Args[i])
			}
		}
		for _, b := range e.Bounds {
			for _, p := range b.Params {
				if b.Set != nil {
					origins[p] = append(origins[p], b.Set)
				}
			}
		}
		for _, u := range e.Updates {
			if u.At != nil {
				origins[u.At] = append(origins[u.At], e.Args[0])
			}
		}
		return true
	})
	return origins
}

// Walk is like the function Walk, but also visits the origins of each identifier. It may visit an expression twice.
func (o Origins) Walk(e *Expr, visit func(*Expr) bool) {
	seenParams, seenDefs := map[*Param]bool{}, map[*Def]bool{}
	pending := []*Expr{e}
	var walk func(*Expr)
	walk = func(e *Expr) {
		switch {
		case !visit(e):
			return
		case e.Op == Call && !seenDefs[e.Def]:
			seenDefs[e.Def], pending = true, append(pending, e.Def.Body)
		case e.Op == ParamRef && o != nil && !seenParams[e.Param]:
			seenParams[e.Param], pending = true, append(pending, o[e.Param]...)
		}
		for c := range e.Children() {
			walk(c)
		}
	}
	for i := 0; i < len(pending); i++ {
		walk(pending[i])
	}
}
