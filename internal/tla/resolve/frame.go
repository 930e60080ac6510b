package resolve

import (
	"slices"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
)

// A frame is one layer of the context in which a term is lowered: a binder, a
// LET or an instance. The frames around an instance are those of its INSTANCE
// statement, not those of the expression that uses it.
type frame struct {
	outer *frame

	// A frame inherits these fields.
	owner     *ir.Expr     // the Let that receives new definitions; nil at the top level
	prefix    string       // the names of the enclosing instances
	depth     int          // the number of enclosing definitions
	instances int          // the number of enclosing instances
	within    *ir.Instance // the innermost of them

	names     []*symbol // bound to params, or else to arguments
	params    []*ir.Param
	arguments []closure
	let       *scope
	instance  *instance

	entered map[*instance]*frame
}

// A closure is a symbol in a context. Each distinct closure of a definition
// becomes one ir.Def.
type closure struct {
	symbol *symbol
	frame  *frame
}

func (f *frame) child() *frame {
	return &frame{outer: f, owner: f.owner, prefix: f.prefix, depth: f.depth, instances: f.instances, within: f.within}
}

// bind returns a frame with a new ir.Param for each name.
func (f *frame) bind(names ...*symbol) *frame {
	inner := f.child()
	inner.names = names
	for _, s := range names {
		inner.params = append(inner.params, &ir.Param{Name: s.name, Arity: len(s.params), Span: s.span})
	}
	return inner
}

// enter returns the frame of an instance whose statement lies in f.
func (f *frame) enter(in *instance) *frame {
	if inner := f.entered[in]; inner != nil {
		return inner
	}
	inner := f.child()
	inner.instance, inner.prefix = in, f.prefix+in.prefix
	inner.within = &ir.Instance{Statement: in.number, Outer: f.within}
	if inner.instances++; inner.instances > maxNesting {
		panic(source.Errorf(source.Limit, in.span, "instances are nested more than %d deep", maxNesting))
	}
	if f.entered == nil {
		f.entered = map[*instance]*frame{}
	}
	f.entered[in] = inner
	return inner
}

// home returns the outermost frame in which the definition s means what it
// means in f. Instances therefore share the definitions that they do not affect.
func (f *frame) home(s *symbol) *frame {
	for ; f.outer != nil; f = f.outer {
		if s.let != nil && f.let == s.let || s.let == nil && f.instance != nil && f.instance.affects(s.module) {
			break
		}
	}
	return f
}

// meaning applies substitutions and overrides to a symbol that is used in f. It stops at
// an abstract variable, and then returns the frame of its instance.
func (o *overrides) meaning(s *symbol, f *frame) closure {
	switch s.kind {
	case languageSymbol, argumentSymbol:
		return closure{s, f}
	case definitionSymbol:
		if replacement := o.names[s]; replacement != nil {
			s = replacement
		}
		return o.definition(s, f)
	}
	for ; f.outer != nil; f = f.outer {
		if f.instance != nil && f.instance.substitutes[s] != nil {
			if f.instance.abstracts(s) {
				return closure{s, f}
			}
			return o.meaning(f.instance.substitutes[s], f.outer)
		}
		if i := slices.Index(f.names, s); i >= 0 {
			if f.arguments != nil {
				return f.arguments[i]
			}
			return closure{s, f}
		}
	}
	if replacement := o.names[s]; replacement != nil {
		s = replacement
	}
	return closure{s, f}
}

// definition follows the imports of s until it reaches a symbol with a body.
func (o *overrides) definition(s *symbol, f *frame) closure {
	for {
		if replacement := o.bodies[s]; replacement != nil {
			s = replacement
		}
		f = f.home(s)
		if s.body != nil {
			return closure{s, f}
		}
		s, f = s.target, f.enter(s.via)
	}
}
