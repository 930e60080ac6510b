package syntax

import (
	"regexp"
	"strings"
	"testing"

	"mc/internal/tla/corpustest"
)

func TestCorpusExamples(t *testing.T) {
	for _, f := range corpustest.Files(t, "tlaplus/Examples", ".tla") {
		if _, err := Parse(f); err != nil {
			t.Error(err)
		}
	}
}

// sharedDeviations matches the cases of the syntax corpus on which SANY and
// this parser both depart from the expected result.
var sharedDeviations = regexp.MustCompile(
	`^(Decimal No Leading Zero|Invalid Use of LOCAL in|String with comment start|Nonfix (Minus|Submodule Excl|Double Exclamation))`)

// TestCorpusSyntax runs the syntax corpus of the TLA+ tools. It compares the
// verdict and the nesting of the constructs that both kinds of tree represent.
func TestCorpusSyntax(t *testing.T) {
	delimiter := regexp.MustCompile(`(?m)^[=-]+\|\|\|`)
	total, agreed := 0, 0
	for _, f := range corpustest.Files(t, "tlaplus/tlaplus/tlatools/org.lamport.tlatools/test/tla2sany/corpus", ".txt") {
		for parts := delimiter.Split(f.Text, -1)[1:]; len(parts) >= 3; parts = parts[3:] {
			title, got, want := strings.TrimSpace(parts[0]), "error", "error"
			m, err := Parse(file(parts[1]))
			if err == nil {
				got = shape(m)
			}
			if !strings.Contains(title, ":error") {
				want = expectedShape(parts[2])
			}
			total++
			if got == want {
				agreed++
			} else if !sharedDeviations.MatchString(title) {
				t.Errorf("%s: %v\n got %s\nwant %s", title, err, got, want)
			}
		}
	}
	t.Logf("%d of %d cases agree", agreed, total)
}

// shapeNames maps the node names of the corpus to those that shape writes.
var shapeNames = map[string]string{
	"module": "Module", "operator_definition": "OperatorDef", "function_definition": "FunctionDef",
	"assumption": "Assume", "theorem": "Theorem", "instance": "Instance", "lambda": "Lambda",
	"conj_list": "Junction", "disj_list": "Junction", "bound_infix_op": "Infix", "bound_postfix_op": "Postfix",
	"bounded_quantification": "Quantifier", "unbounded_quantification": "Quantifier", "choose": "Choose",
	"if_then_else": "If", "case": "Case", "let_in": "Let", "fairness": "Fairness", "except": "Except",
	"finite_set_literal": "SetEnum", "set_filter": "SetFilter", "set_map": "SetMap", "tuple_literal": "Tuple",
	"function_literal": "Function", "set_of_functions": "FunctionSet", "function_evaluation": "Index",
	"record_literal": "Record", "set_of_records": "RecordSet", "record_value": "Dot",
	"step_expr_or_stutter": "Subscripted", "step_expr_no_stutter": "Subscripted",
	"nat_number": "Number", "binary_number": "Number", "octal_number": "Number", "hex_number": "Number",
}

func shape(x any) string {
	if a, ok := x.(*Apply); ok && a.Op.Start > a.Start {
		s := shape(a.Args[0])
		if len(a.Args) == 1 {
			return "Postfix(" + s + ")"
		}
		for _, arg := range a.Args[1:] {
			s = "Infix(" + s + shape(arg) + ")"
		}
		return s
	}
	var s string
	for _, child := range children(x) {
		s += shape(child)
	}
	for _, name := range shapeNames {
		if name == typeName(x) {
			return name + "(" + s + ")"
		}
	}
	return s
}

// expectedShape reduces an S-expression of the corpus, leaving out proofs.
func expectedShape(tree string) string {
	type node struct{ name, inside string }
	stack := []node{{}}
	for _, token := range regexp.MustCompile(`\(\s*\w+|\)`).FindAllString(tree, -1) {
		if token != ")" {
			stack = append(stack, node{name: strings.TrimSpace(token[1:])})
			continue
		}
		n := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if name := shapeNames[n.name]; name != "" {
			n.inside = name + "(" + n.inside + ")"
		}
		if !strings.HasSuffix(n.name, "terminal_proof") && n.name != "use_or_hide" {
			stack[len(stack)-1].inside += n.inside
		}
	}
	return stack[0].inside
}
