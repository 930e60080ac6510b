package starter_test

// This file makes the mutants of the Kafka module. Each differs from the module in one place.

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A mutant is named DEFINITION.KIND.N, so an edit of another definition does not rename it.
type mutant struct {
	name, change, module string
}

type token struct {
	text       string
	start, end int
}

// A definition has the tokens from its == to its end.
type definition struct {
	name   string
	tokens []token
}

// A mutation replaces some tokens by a text.
type mutation struct {
	kind   string
	tokens []token
	text   string
}

const and, or = `/\`, `\/`

var (
	// The group matches a comment or a separator.
	tokenPattern = regexp.MustCompile(`(\\\*.*|\(\*.*\*\)|-{4,})|"[^"]*"|\|->|<<|>>|==|=>|<=|>=|/\\|\\/|\\?\w+|\S`)

	opposites = map[string]string{"<": "<=", "<=": "<", ">": ">=", ">=": ">", "=": "#", "#": "=",
		`\cup`: `\cap`, `\cap`: `\cup`, "Min": "Max", "Max": "Min"}
	nesting = map[string]int{"(": 1, "[": 1, "{": 1, "<<": 1, "IF": 1, "LET": 1, ")": -1, "]": -1, "}": -1, ">>": -1, "ELSE": -1, "IN": -1}

	// updaters are the operators that only assign variables.
	updaters = []string{"AdoptIsr", "ClearRequest", "AdvanceHw", "RecordCommit", "TruncateTo", "AppendRecord"}
)

// ofCleanStop matches the definitions and the expressions of the clean stop, which is off by default.
var ofCleanStop = regexp.MustCompile(`Clean|^Restart controller' \\in Unfenced\(controller`)

// mutantsOf mutates the protocol. It keeps Init, the fault bounds, the clean stop, the properties and the diagram.
func mutantsOf(source string) (all []mutant) {
	assigned := map[string][]string{} // the variables of each definition so far
	for _, d := range protocolOf(source) {
		assigned[d.name] = d.variables(assigned)
		if d.name == "Spend" || d.name == "Init" {
			continue
		}
		count := map[string]int{}
		for i := 1; i < len(d.tokens); i++ {
			mutations := d.replacements(i, assigned)
			if d.startsGuard(i, assigned) {
				mutations = append(mutations, mutation{"guard", d.operand(i), "TRUE"})
			}
			for _, m := range mutations {
				start, end := m.tokens[0].start, m.tokens[len(m.tokens)-1].end
				if ofCleanStop.MatchString(d.name + " " + source[start:end]) {
					continue
				}
				count[m.kind]++
				all = append(all, mutant{
					name:   fmt.Sprintf("%s.%s.%d", d.name, m.kind, count[m.kind]),
					change: strings.Join(strings.Fields(source[start:end]+" becomes "+m.text), " "),
					module: source[:start] + m.text + source[end:],
				})
			}
		}
	}
	return all
}

// protocolOf returns the definitions from EffectiveMinIsr to Next.
func protocolOf(source string) (all []definition) {
	first, last := strings.Index(source, "\nEffectiveMinIsr =="), strings.Index(source, "\nSpec ==")
	for _, match := range tokenPattern.FindAllStringSubmatchIndex(source[:last], -1) {
		t, isComment := token{source[match[0]:match[1]], match[0], match[1]}, match[2] >= 0
		if t.start < first || isComment {
			continue
		}
		if source[t.start-1] == '\n' {
			all = append(all, definition{})
		}
		switch d := &all[len(all)-1]; {
		case d.name == "" || d.name == "LOCAL":
			d.name = t.text
		case d.tokens != nil || t.text == "==":
			d.tokens = append(d.tokens, t)
		}
	}
	return all
}

// is reports whether token i exists and has one of the texts.
func (d definition) is(i int, texts ...string) bool {
	return i >= 0 && i < len(d.tokens) && slices.Contains(texts, d.tokens[i].text)
}

// until returns the tokens from i to a closing bracket, or to a separator outside brackets.
func (d definition) until(i int, separators ...string) []token {
	depth := 0
	for j := i; j < len(d.tokens); j++ {
		depth += nesting[d.tokens[j].text]
		if depth < 0 || depth == 0 && d.is(j, separators...) {
			return d.tokens[i:j]
		}
	}
	return d.tokens[i:]
}

func (d definition) operand(i int) []token { return d.until(i, and, or, ",", "THEN") }

func (d definition) startsAssignment(i int) bool { return d.is(i+1, "'") && d.is(i+2, "=", `\in`) }

// assignsField reports whether token i is the = of an EXCEPT clause.
func (d definition) assignsField(i int) bool {
	previous := i - 1
	for previous > 0 && !d.is(previous, "!", "=") {
		previous--
	}
	return d.is(i, "=") && d.is(previous, "!")
}

func (d definition) count(matches func(int) bool) (n int) {
	for i := range d.tokens {
		if matches(i) {
			n++
		}
	}
	return n
}

// variables returns the variables that d assigns, itself or through earlier definitions.
func (d definition) variables(assigned map[string][]string) (names []string) {
	for i, t := range d.tokens {
		if d.startsAssignment(i) {
			names = append(names, t.text)
		}
		names = append(names, assigned[t.text]...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// startsGuard reports whether token i starts a conjunct that changes no variable.
func (d definition) startsGuard(i int, assigned map[string][]string) bool {
	operand := d.operand(i)
	isFirst := d.is(i-1, "==", "IF", ":", or) && d.is(i+len(operand), and)
	mayAssign := slices.ContainsFunc(operand, func(t token) bool {
		return assigned[t.text] != nil || slices.Contains([]string{"'", "UNCHANGED", "IF", "LET"}, t.text)
	})
	return len(operand) > 0 && (isFirst || d.is(i-1, and)) && !mayAssign
}

// replacements returns the mutations at token i, other than the removal of a guard.
func (d definition) replacements(i int, assigned map[string][]string) []mutation {
	switch text := d.tokens[i].text; {
	case d.name == "Next" && assigned[text] != nil:
		return []mutation{{"action", d.operand(i), "FALSE"}}
	case d.is(i, updaters...):
		return []mutation{{"update", d.operand(i), "UNCHANGED <<" + strings.Join(assigned[text], ", ") + ">>"}}
	case d.startsAssignment(i):
		return []mutation{{"update", d.operand(i), "UNCHANGED " + text}}
	case d.assignsField(i):
		if d.count(d.assignsField) > d.count(d.startsAssignment) { // Otherwise, this repeats the case above.
			return []mutation{{"update", d.operand(i + 1), "@"}}
		}
	case opposites[text] != "" && !d.startsAssignment(i-2):
		return []mutation{{"operator", d.tokens[i : i+1], opposites[text]}}
	case text == "+" && d.is(i+1, "1"):
		return []mutation{{"increment", d.tokens[i : i+2], ""}}
	case text == "IF":
		condition := d.until(i+1, "THEN")
		return []mutation{{"condition", condition, "TRUE"}, {"condition", condition, "FALSE"}}
	}
	return nil
}

func TestMutator(t *testing.T) {
	const source = `
EffectiveMinIsr == 2 \* 1 < 2
LOCAL Step(r) == x < 3 /\ x' = IF r THEN x + 1 ELSE 0
Reset(c) == [c EXCEPT !.a = 0]
Init == x = 0
Next == Step(TRUE)
Spec == x = 1`
	want := []string{
		"Step.guard.1: x < 3 becomes TRUE",
		"Step.operator.1: < becomes <=",
		"Step.update.1: x' = IF r THEN x + 1 ELSE 0 becomes UNCHANGED x",
		"Step.condition.1: r becomes TRUE",
		"Step.condition.2: r becomes FALSE",
		"Step.increment.1: + 1 becomes",
		"Reset.update.1: 0 becomes @",
		"Next.action.1: Step(TRUE) becomes FALSE",
	}
	var got []string
	for _, m := range mutantsOf(source) {
		got = append(got, m.name+": "+m.change)
	}
	if !slices.Equal(got, want) {
		t.Errorf("got the mutants\n%s", strings.Join(got, "\n"))
	}
}
