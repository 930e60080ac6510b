package tla

// This file describes a property in a form that two versions of a module can compare.

import (
	"crypto/sha256"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/model/tla/internal/ir"
)

// checkedFormulas returns the invariants, properties and predicates of the specification.
func (s *Spec) checkedFormulas() []ir.Formula {
	formulas := slices.Concat(s.resolved.Invariants, s.resolved.Properties)
	for _, p := range s.asked {
		formulas = append(formulas, ir.Formula{Name: p.Name, Expr: p.expr})
	}
	return formulas
}

// propertyDigests implements [core.Source.PropertyDigests].
func (s *Spec) propertyDigests(property string, constants map[string]string) (digests []string, known bool) {
	opaque := map[string]bool{}
	for key := range constants {
		opaque[assignedName(key)] = true
	}
	for _, c := range s.resolved.Constants {
		opaque[assignedName(c.Name)] = true
	}
	var split func(e *ir.Expr, outer []*ir.Expr)
	split = func(e *ir.Expr, outer []*ir.Expr) {
		switch {
		case e.Op == ir.Bool && e.Int == 1:
		case e.Op == ir.And:
			for _, conjunct := range e.Args {
				split(conjunct, outer)
			}
		case e.Op == ir.Forall || e.Op == ir.Always: // Both distribute over a conjunction.
			split(e.Args[0], append(slices.Clip(outer), &ir.Expr{Op: e.Op, Bounds: e.Bounds}))
		case e.Op == ir.Call && len(e.Args) == 0 && !e.Def.Recursive && !opaque[unqualified(e.Def)]:
			split(e.Def.Body, outer)
		default:
			hash := sha256.New()
			w := formulaWriter{hash, opaque, map[*ir.Def]int{}}
			for _, part := range append(slices.Clip(outer), e) {
				w.write(part)
			}
			digests = append(digests, string(hash.Sum(nil)))
		}
	}
	for _, f := range s.checkedFormulas() {
		if f.Name == property {
			split(f.Expr, nil)
			known = true
		}
	}
	return digests, known
}

// unqualified returns the name of a definition without the names of its instances.
func unqualified(d *ir.Def) string { return d.Name[strings.LastIndex(d.Name, "!")+1:] }

// formulaWriter writes the structure of an expression and of the definitions that it uses.
type formulaWriter struct {
	out     io.Writer
	opaque  map[string]bool // the definitions of which only the name counts
	written map[*ir.Def]int
}

func (w formulaWriter) write(e *ir.Expr) {
	fmt.Fprintf(w.out, "(%v %d %q %q", e.Op, e.Int, e.Text, e.Fields)
	defer fmt.Fprint(w.out, ")")
	if e.Var != nil {
		fmt.Fprint(w.out, e.Var.Name)
	}
	if e.Param != nil {
		fmt.Fprint(w.out, e.Param.Name)
	}
	for _, b := range e.Bounds {
		w.writeNames(b.Params)
	}
	switch e.Op {
	case ir.Enabled, ir.WeakFair, ir.StrongFair: // Their operands are the actions that a fix changes.
		return
	case ir.BoxAction, ir.AngleAction: // The subscript grows with every new variable.
		w.write(e.Args[0])
		return
	case ir.Lambda:
		w.writeNames(e.Def.Params)
	case ir.Call:
		if name := unqualified(e.Def); w.opaque[name] {
			fmt.Fprint(w.out, name)
		} else if n, seen := w.written[e.Def]; seen {
			fmt.Fprint(w.out, n)
		} else {
			w.written[e.Def] = len(w.written)
			w.writeNames(e.Def.Params)
			w.write(e.Def.Body)
		}
	}
	for child := range e.Children() {
		w.write(child)
	}
}

func (w formulaWriter) writeNames(params []*ir.Param) {
	for _, p := range params {
		fmt.Fprint(w.out, p.Name, ",")
	}
	fmt.Fprint(w.out, ":")
}
