package effect

// This file implements ToJsonObject. TLC converts a sequence that it stores as a tuple to an
// object with the keys "0", "1" and so on, and one that it stores as a function to an array.
// mc stores both alike, so it infers the form from the expression that built the sequence.

import (
	"slices"
	"strconv"
	"strings"

	"mc/model/tla/internal/ir"
	"mc/model/tla/internal/value"
)

const (
	jsonObject           = "Json!ToJsonObject"
	jsonObjectOfTuple    = "Json!ToJsonObject of a tuple"
	jsonObjectOfFunction = "Json!ToJsonObject of a function"
)

// Variant returns the name under which Lookup finds the operator for a call in a specification.
func Variant(call *ir.Expr, spec *ir.Spec) string {
	if call.Text != jsonObject {
		return call.Text
	}
	f := formFinder{spec: spec, seen: map[*ir.Expr]bool{}, arguments: map[*ir.Param]*ir.Expr{}}
	switch f.visit(call.Args[0]); {
	case f.tuple && !f.function:
		return jsonObjectOfTuple
	case f.function && !f.tuple:
		return jsonObjectOfFunction
	}
	return jsonObject
}

// formFinder notes the constructors from which the value of an expression can come.
type formFinder struct {
	spec            *ir.Spec
	seen            map[*ir.Expr]bool
	arguments       map[*ir.Param]*ir.Expr
	tuple, function bool
}

var tupleOperators = strings.Fields(`Sequences!Append Sequences!Tail Sequences!SubSeq Sequences!SelectSeq Sequences!\o TLC!SortSeq
	SequencesExt!SetToSeq Json!JsonDeserialize Json!ndJsonDeserialize CSV!CSVRead`)

func (f *formFinder) visit(e *ir.Expr) {
	if e == nil || f.seen[e] {
		return
	}
	switch f.seen[e] = true; e.Op {
	case ir.Tuple:
		f.tuple = true
	case ir.Function:
		f.function = true
	case ir.Builtin:
		f.tuple = f.tuple || slices.Contains(tupleOperators, e.Text)
	case ir.Let, ir.InLambda, ir.Except, ir.Prime, ir.Substituted:
		f.visit(e.Args[0])
	case ir.If:
		f.visit(e.Args[1])
		f.visit(e.Args[2])
	case ir.Call:
		for i, arg := range e.Args {
			f.arguments[e.Def.Params[i]] = arg
		}
		f.visit(e.Def.Body)
	case ir.ParamRef:
		f.visit(f.arguments[e.Param])
		f.visitArguments(e.Param)
	case ir.Var:
		f.visitInitialValues(e.Var)
	}
}

// visitArguments visits what the specification passes for a parameter of the enclosing definition.
func (f *formFinder) visitArguments(p *ir.Param) {
	if f.arguments[p] != nil {
		return
	}
	for _, formula := range f.spec.Formulas() {
		ir.Walk(formula.Expr, func(e *ir.Expr) bool {
			if e.Op == ir.Call {
				if i := slices.Index(e.Def.Params, p); i >= 0 && i < len(e.Args) {
					f.visit(e.Args[i])
				}
			}
			return true
		})
	}
}

func (f *formFinder) visitInitialValues(v *ir.Variable) {
	if f.spec.Init == nil {
		return
	}
	ir.Walk(f.spec.Init.Expr, func(e *ir.Expr) bool {
		if e.Op == ir.Eq && e.Args[0].Op == ir.Var && e.Args[0].Var == v {
			f.visit(e.Args[1])
		}
		return true
	})
}

// toJSONObject is for an argument of unknown form. It gives an array for a nonempty sequence.
func toJSONObject(c *Call) val {
	if c.Heap.IsFunc(c.Args[0]) && len(c.Heap.Items(c.Args[0])) == 0 {
		return c.Heap.String("{}")
	}
	return functionToJSON(c)
}

func functionToJSON(c *Call) val {
	if !c.Heap.IsFunc(c.Args[0]) {
		c.Heap.Mismatch("a record or function", c.Args[0])
	}
	return toJSON(c)
}

func tupleToJSON(c *Call) val {
	h := c.Heap
	if h.Kind(c.Args[0]) != value.KindTuple {
		return functionToJSON(c)
	}
	w := jsonWriter{heap: h, limit: value.MaxElements}
	w.list("{}", h.Items(c.Args[0]), strconv.Itoa)
	return h.StringOf(w.text)
}
