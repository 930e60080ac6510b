package builtin

import (
	"os"
	"slices"
	"strings"
	"testing"

	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/internal/tla/value"
)

// interpreter evaluates literals and applications of operators.
type interpreter struct {
	heap   *heap
	unused map[string]bool // the native operators that have not been applied
	defs   map[string]*syntax.OperatorDef
	bound  map[string]val
}

func newInterpreter() interpreter {
	in := interpreter{heap: value.NewTable(nil).NewHeap(), unused: map[string]bool{}, defs: map[string]*syntax.OperatorDef{}}
	for _, name := range Names() {
		in.unused[name] = true
	}
	return in
}

type definition struct {
	interpreter
	*syntax.OperatorDef
}

func (d definition) Call(a, b val) val {
	d.bound = map[string]val{}
	for i, param := range d.Params {
		d.bound[param.Name] = []val{a, b}[i]
	}
	return d.eval(d.Body)
}

func (in interpreter) all(exprs []syntax.Expr) (values []val) {
	for _, e := range exprs {
		values = append(values, in.eval(e))
	}
	return values
}

func (in interpreter) eval(e syntax.Expr) val {
	h := in.heap
	switch e := e.(type) {
	case *syntax.Number:
		return h.Int(int(e.Value.Int64()))
	case *syntax.String:
		return h.String(e.Value)
	case *syntax.Tuple:
		return h.Tuple(in.all(e.Elems)...)
	case *syntax.SetEnum:
		return h.Set(in.all(e.Elems)...)
	case *syntax.Record:
		record := value.EmptyTuple
		for _, field := range e.Fields {
			record = h.Merge(record, h.MapsTo(h.String(field.Name.Name), in.eval(field.Value)))
		}
		return record
	case *syntax.Qualified:
		return in.native(e.Parts[0].Name+"!"+e.Parts[1].Name, e.Parts[1].Args)
	}
	call := e.(*syntax.Apply)
	for _, name := range Names() {
		if strings.HasSuffix(name, "!"+call.Op.Name) {
			return in.native(name, call.Args)
		}
	}
	args := append(in.all(call.Args), value.None, value.None)
	switch name := call.Op.Name; {
	case name == "TRUE" || name == "FALSE":
		return value.Bool(name == "TRUE")
	case name == "=":
		return value.Bool(h.Intern(args[0]) == h.Intern(args[1]))
	case name == `\in`:
		return value.Bool(h.Member(args[0], args[1]))
	case in.bound[name] != value.None:
		return in.bound[name]
	default:
		return definition{in, in.defs[name]}.Call(args[0], args[1])
	}
}

func (in interpreter) native(name string, exprs []syntax.Expr) val {
	delete(in.unused, name)
	op, _ := Lookup(name)
	var operator Operator
	args := make([]val, 0, 3)
	for i, arity := range op.Params {
		if arity == 0 {
			args = append(args, in.eval(exprs[i]))
		} else {
			operator = definition{in, in.defs[exprs[i].(*syntax.Apply).Op.Name]}
		}
	}
	args = args[:3]
	return op.Func(in.heap, args[0], args[1], args[2], operator)
}

func (in interpreter) evalText(t *testing.T, text string) (v val, err error) {
	e, err := syntax.ParseExpr(source.NewFile("expression", []byte(text)))
	if err != nil {
		t.Fatal(err)
	}
	err = value.Catch(func() { v = in.eval(e) })
	return v, err
}

func TestEveryOperator(t *testing.T) {
	text, err := os.ReadFile("testdata/Natives.tla")
	if err != nil {
		t.Fatal(err)
	}
	module, err := syntax.Parse(source.NewFile("Natives.tla", text))
	if err != nil {
		t.Fatal(err)
	}
	in := newInterpreter()
	var output []string
	in.heap.Output = func(line string) { output = append(output, line) }
	for _, unit := range module.Units {
		switch unit := unit.(type) {
		case *syntax.OperatorDef:
			in.defs[unit.Name.Name] = unit
		case *syntax.Assume:
			if in.eval(unit.Body) != value.True {
				t.Errorf("%v: the assumption is false", unit.Span)
			}
		}
	}
	if want := []string{`"a"  1`, "{2}"}; !slices.Equal(output, want) {
		t.Errorf("the output is %q, want %q", output, want)
	}
	// These operators are LOCAL, so the module cannot apply them.
	if v, err := in.evalText(t, "InverseOfInjection(<<2, 3, 1>>) = <<3, 1, 2>>"); v != value.True {
		t.Errorf("InverseOfInjection has a wrong result: %v", err)
	}
	if v, err := in.evalText(t, "Reduce([num |-> -6, den |-> 8]) = [num |-> -3, den |-> 4]"); v != value.True {
		t.Errorf("Reduce has a wrong result: %v", err)
	}
	if v, err := in.evalText(t, "pointOnCircle([x |-> 10, y |-> 20], 100, <<1, 8>>) = [x |-> 80, y |-> 90]"); v != value.True {
		t.Errorf("pointOnCircle has a wrong result: %v", err)
	}
	if len(in.unused) > 0 {
		t.Errorf("these operators have no example: %v", in.unused)
	}
}

func TestErrors(t *testing.T) {
	in := newInterpreter()
	for text, want := range map[string]string{
		`2147483647 + 1`:       "overflow: 2147483647 + 1",
		`-(-2147483647 - 1)`:   "overflow",
		`2 ^ 2000000000`:       "overflow",
		`choose(99, 40)`:       "overflow",
		`0 ^ 0`:                "undefined",
		`1 \div 0`:             "division by zero",
		`1 % (-2)`:             "must be positive",
		`1 < "a"`:              `expected an integer, but found the string "a"`,
		`Head(<<>>)`:           "empty sequence",
		`SubSeq(<<7>>, 1, 2)`:  "1..2 is outside the domain 1..1 of <<7>>",
		`Assert(FALSE, "why")`: `"why"`,
		`7 \div (-5)`:          "the divisor must be positive",
		`Permutations(1..20)`:  "more than 10 elements",
	} {
		if _, err := in.evalText(t, text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

type always val

func (v always) Call(_, _ val) val { return val(v) }

// For arguments of any type, an operator returns a value or a *value.Error.
func TestArgumentsOfEveryType(t *testing.T) {
	h := value.NewTable([]string{"m"}).NewHeap()
	one := h.Int(1)
	samples := []val{
		one, value.True, h.String("s"), h.Model("m"), value.EmptySet, value.EmptyTuple, value.Nat,
		h.Tuple(one), h.Set(one), h.Set(one, value.True), h.MapsTo(value.True, value.Nat), h.PowerSet(one),
	}
	for _, name := range Names() {
		op, _ := Lookup(name)
		n, cases := len(samples), 1
		for _, arity := range op.Params {
			if arity == 0 {
				cases *= n
			}
		}
		for i := range cases {
			var v val
			err := value.Catch(func() { v = op.Func(h, samples[i%n], samples[i/n%n], samples[i/n/n], always(value.True)) })
			if err == nil && strings.Contains(h.Format(v), "?") {
				t.Errorf("%s returns the incomplete value %s", name, h.Format(v))
			}
		}
	}
}
