package tla_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/txtar"
)

// A production lists the ways to write an expression of one type.
type production struct{ literals, variables, rules []string }

// A boundName is a name in scope and the letter of its type.
type boundName struct{ name, kind string }

// A generator writes random expressions from testdata/expressions/grammar.txt.
type generator struct {
	random    *rand.Rand
	grammar   map[string]production
	readState bool // the current expression may read variables
	mistakes  int  // the number of ill-typed operands that it may still get
}

var (
	placeholder = regexp.MustCompile(`\$([A-Z])(?:\(([^)]*)\))?`)
	freshName   = regexp.MustCompile(`\b_([a-z])\b`)
)

// randomExpressions returns the same distinct expressions for the same seed.
func randomExpressions(seed uint64, count int) (expressions []string) {
	g := generator{random: rand.New(rand.NewPCG(seed, 0)), grammar: map[string]production{}}
	for _, section := range must(txtar.ParseFile(expressionData + "grammar.txt")).Files {
		lines := strings.Split(strings.TrimSpace(string(section.Data)), "\n")
		g.grammar[section.Name[:1]] = production{strings.Split(lines[0], "; "), strings.Split(lines[1], "; "), lines[2:]}
	}
	for seen := map[string]bool{}; len(expressions) < count; {
		g.readState, g.mistakes = g.random.IntN(3) > 0, g.random.IntN(4)/3
		kind := g.pick(strings.Split("IIIIBBBBBSSQQFGRHPWXXAAAT", ""))
		if e := g.expand(kind, 1+g.random.IntN(4), nil); !seen[e] {
			seen[e], expressions = true, append(expressions, e)
		}
	}
	return expressions
}

func (g *generator) pick(choices []string) string { return choices[g.random.IntN(len(choices))] }

// expand applies a rule of the given type.
func (g *generator) expand(kind string, depth int, scope []boundName) string {
	rule := freshName.ReplaceAllString(g.pick(g.grammar[kind].rules), fmt.Sprint("${1}_", depth))
	return placeholder.ReplaceAllStringFunc(rule, func(text string) string {
		parts, inner := placeholder.FindStringSubmatch(text), slices.Clone(scope)
		for binding := range strings.FieldsSeq(parts[2]) {
			name, kind, _ := strings.Cut(binding, ":")
			inner = slices.DeleteFunc(inner, func(b boundName) bool { return b.name == name }) // An inner @ hides the outer one.
			inner = append(inner, boundName{name, kind})
		}
		return "(" + g.operand(parts[1], depth-1, inner) + ")"
	})
}

func (g *generator) operand(kind string, depth int, scope []boundName) string {
	if g.mistakes > 0 && g.random.IntN(4) == 0 {
		g.mistakes--
		kind = g.pick(strings.Split("DBTMSNUPQFR", "")) // A large integer could make an interval huge.
	}
	if depth > 0 && g.random.IntN(4) > 0 {
		return g.expand(kind, depth, scope)
	}
	var names []string
	for _, b := range scope {
		if b.kind == kind || b.kind == "D" && kind == "I" {
			names = append(names, b.name)
		} else if b.kind == "I" && kind == "B" {
			names = append(names, b.name+" > 1", b.name+" % 2 = 1")
		}
	}
	switch {
	case len(names) > 0 && g.random.IntN(4) > 0:
		return g.pick(names)
	case g.readState && g.random.IntN(2) == 0:
		return g.pick(g.grammar[kind].variables)
	}
	return g.pick(g.grammar[kind].literals)
}
