package eval

// This file applies the substitution rule of package ir.

import "mc/internal/tla/ir"

// A use is one entry into an instance, such as one expansion of I!Op. The uses that
// lead to an expression form a stack. An argument keeps the stack of its caller.
type use struct {
	id       int
	instance *ir.Instance
	outer    *use
}

// A viewpoint is what the node of an expression depends on besides its environment.
type viewpoint struct {
	bank int // of the unprimed variables
	// Within A \cdot B, next is the bank of the primed variables. Otherwise it is 0.
	next, compositions int
	// enabled has, for each bank that an ENABLED assigns, the uses that lead to the ENABLED.
	enabled [bankCount]*use
}

// nextBank returns the bank of the primed variables.
func (v viewpoint) nextBank() int {
	switch {
	case v.next != 0:
		return v.next
	case v.bank >= bankCount:
		return 1
	}
	return v.bank + 1
}

// primed returns the viewpoint within a prime, and whether there is a bank for it.
func (v viewpoint) primed() (_ viewpoint, ok bool) {
	ok = v.next != 0 || v.bank+1 != bankCount
	v.bank, v.next = v.nextBank(), 0
	return v, ok
}

// enabling returns the viewpoint within an ENABLED that u leads to, and whether there is a bank for it.
func (v viewpoint) enabling(u *use) (_ viewpoint, ok bool) {
	if v.next >= bankCount { // ENABLED does not assign an intermediate state.
		v.next = 0
	}
	if _, ok = v.primed(); ok {
		v.enabled[v.nextBank()] = u
	}
	return v, ok
}

// assigner returns the uses that lead to the ENABLED that assigns the unprimed variables, if any.
func (v viewpoint) assigner() *use {
	if v.bank >= bankCount {
		return nil
	}
	return v.enabled[v.bank]
}

// enter returns the stack for an expression of an instance.
func (l *lowerer) enter(u *use, in *ir.Instance) *use {
	if in == nil || len(l.program.spec.Abstract) == 0 {
		return u
	}
	for known := u; known != nil; known = known.outer {
		if known.instance == in {
			return u
		}
	}
	outer := l.enter(u, in.Outer)
	return &use{l.newID(), in, outer}
}

// declaring returns the innermost use of the instance that declares v, or nil.
func (u *use) declaring(v *ir.Variable) *use {
	for u != nil && u.instance.Statement != v.Instance {
		u = u.outer
	}
	return u
}

// keeps reports whether the abstract variable v stands for itself in s.
func (s scope) keeps(v *ir.Variable) bool {
	own := s.use.declaring(v)
	for u := s.assigner(); u != nil; u = u.outer {
		if u == own {
			return true
		}
	}
	return false
}

// before returns v without the uses that are younger than id. They cannot affect an
// expression that already existed then.
func (v viewpoint) before(id int) viewpoint {
	for bank := range v.enabled {
		for v.enabled[bank] != nil && v.enabled[bank].id > id {
			v.enabled[bank] = v.enabled[bank].outer
		}
	}
	return v
}
