package effect

// This file implements ToJsonObject. TLC converts a sequence that it stores as a tuple to an
// object with the keys "0", "1" and so on, and one that it stores as a function to an array.
// mc stores both alike, so it infers the form from the expression that built the sequence.

import (
	"slices"
	"strconv"
	"strings"

	"mc/internal/tla/ir"
	"mc/internal/tla/value"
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
	f := formFinder{spec: spec, seen: map[part]bool{}, arguments: map[*ir.Param][]*ir.Expr{}}
	switch f.visit(call.Args[0], ""); {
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
	seen            map[part]bool
	arguments       map[*ir.Param][]*ir.Expr
	tuple, function bool
}

// A part is what a path selects in the value of an expression. Each step of a path is
// a field name, or nothing for any argument, followed by a period.
type part struct {
	expr *ir.Expr
	path string
}

var tupleOperators = strings.Fields(`Sequences!Append Sequences!Tail Sequences!SubSeq Sequences!SelectSeq Sequences!\o TLC!SortSeq
	SequencesExt!SetToSeq CSV!CSVRead`)

func (f *formFinder) visit(e *ir.Expr, path string) {
	const maxParts = 2000 // A recursive definition can select ever deeper parts.
	if e == nil || f.seen[part{e, path}] || len(f.seen) > maxParts {
		return
	}
	f.seen[part{e, path}] = true
	field, rest, _ := strings.Cut(path, ".")
	switch e.Op {
	case ir.Tuple, ir.Function, ir.Record:
		f.tuple, f.function = f.tuple || path == "" && e.Op == ir.Tuple, f.function || path == "" && e.Op == ir.Function
		for i, item := range e.Args {
			if path != "" && (e.Op != ir.Record || field == "" || field == e.Fields[i]) {
				f.visit(item, rest)
			}
		}
	case ir.Builtin:
		if e.Text == "Sequences!Head" {
			f.visit(e.Args[0], "."+path)
		}
		fromJSON := e.Text == ReadLog || e.Text == "Json!JsonDeserialize"
		f.tuple = f.tuple || fromJSON || path == "" && slices.Contains(tupleOperators, e.Text)
	case ir.Apply, ir.Field:
		f.visit(e.Args[0], e.Text+"."+path)
	case ir.Let, ir.InLambda, ir.Except, ir.Prime, ir.Substituted:
		f.visit(e.Args[0], path)
	case ir.If:
		f.visit(e.Args[1], path)
		f.visit(e.Args[2], path)
	case ir.Call:
		for i, arg := range e.Args {
			f.arguments[e.Def.Params[i]] = []*ir.Expr{arg}
		}
		f.visit(e.Def.Body, path)
	case ir.ParamRef:
		for _, arg := range f.argumentsFor(e.Param) {
			f.visit(arg, path)
		}
	case ir.Var:
		f.visitInitialValues(e.Var, path)
	}
}

// argumentsFor returns the argument of the call that is being visited, or else of every call.
func (f *formFinder) argumentsFor(p *ir.Param) []*ir.Expr {
	args, known := f.arguments[p]
	if known {
		return args
	}
	for _, formula := range f.spec.Formulas() {
		ir.Walk(formula.Expr, func(e *ir.Expr) bool {
			if e.Op == ir.Call {
				if i := slices.Index(e.Def.Params, p); i >= 0 && i < len(e.Args) {
					args = append(args, e.Args[i])
				}
			}
			return true
		})
	}
	f.arguments[p] = args
	return args
}

func (f *formFinder) visitInitialValues(v *ir.Variable, path string) {
	if f.spec.Init == nil {
		return
	}
	ir.Walk(f.spec.Init.Expr, func(e *ir.Expr) bool {
		if e.Op == ir.Eq && e.Args[0].Op == ir.Var && e.Args[0].Var == v {
			f.visit(e.Args[1], path)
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
