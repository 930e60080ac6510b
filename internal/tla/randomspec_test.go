package tla_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// A specWriter writes a small random specification with a random PROPERTY.
type specWriter struct {
	*rand.Rand
	anywhere bool // actions may occur where TLC does not accept them
	names    int
}

func randomSpec(seed int, anywhere bool) (body, config string) {
	w := &specWriter{Rand: rand.New(rand.NewPCG(uint64(seed), 39)), anywhere: anywhere}
	lines := []string{
		"VARIABLES x, y", "vars == <<x, y>>", "Start == " + w.pick(`x = 0 /\ y = 0`, `x \in {0, 1} /\ y = 0`, `x = 0 /\ y \in {0, 1}`),
		"A == " + w.action(""), "B == " + w.action(""), "C(p) == " + w.action("p"),
		`Next == A \/ B \/ \E p \in {0, 1} : C(p)`,
	}
	spec := `Spec == Start /\ [][Next]_vars`
	for range w.IntN(5) {
		spec += ` /\ ` + w.fairness()
	}
	if w.IntN(8) == 0 {
		spec += ` /\ ([]<>` + w.predicate("") + " => []<>" + w.predicate("") + ")"
	}
	lines = append(lines, spec, "Prop == "+w.property(2), "Bound == x + y < 3")
	return strings.Join(lines, "\n"), "SPECIFICATION Spec PROPERTY Prop CHECK_DEADLOCK FALSE" + w.pick("", "", "", "", "", " CONSTRAINT Bound")
}

func (w *specWriter) pick(choices ...string) string { return choices[w.IntN(len(choices))] }

// number returns a constant, which may be the bound identifier p.
func (w *specWriter) number(p string) string {
	if p != "" && w.IntN(2) == 0 {
		return p
	}
	return fmt.Sprint(w.IntN(3))
}

func (w *specWriter) predicate(p string) string {
	return "(" + w.pick("x", "x", "y", "x + y") + w.pick(" = ", " # ", " <= ", " > ") + w.number(p) + ")"
}

func (w *specWriter) action(p string) string {
	return w.pick(w.predicate(p), w.predicate(p), "TRUE") +
		` /\ ` + w.pick("x' = x", "x' = (x + 1) % 3", "x' = (x + 1) % 3", "x' = "+w.number(p), `x' \in {y, 2}`, "x' = (IF x < 2 THEN x + 1 ELSE x)") +
		` /\ ` + w.pick("y' = y", "y' = y", "y' = 1 - y", "y' = x % 2", "y' = 1")
}

func (w *specWriter) step() (action, subscript string) {
	return w.pick("A", "B", "C(0)", "Next", `A \/ B`), w.pick("vars", "vars", "vars", "x", "y")
}

func (w *specWriter) fairness() string {
	action, subscript := w.step()
	if w.IntN(4) == 0 {
		return fmt.Sprintf(`(%s q \in {0, 1} : %s_%s(C(q)))`, w.pick(`\A`, `\A`, `\E`), w.pick("WF", "SF"), subscript)
	}
	return fmt.Sprintf("%s_%s(%s)", w.pick("WF", "SF"), subscript, action)
}

// recurrence returns a formula about steps that TLC accepts in Boolean combinations.
func (w *specWriter) recurrence() string {
	action, subscript := w.step()
	return w.pick(w.fairness(), fmt.Sprintf("([]<><<%s>>_%s)", action, subscript), fmt.Sprintf("(<>[][%s]_%s)", action, subscript))
}

func (w *specWriter) property(depth int) string {
	switch n := w.IntN(12); {
	case n < 3 && depth > 0:
		return "(" + w.property(depth-1) + w.pick(` \/ `, ` \/ `, ` /\ `, " => ") + w.property(depth-1) + ")"
	case n < 5:
		return w.recurrence()
	case n == 5 && depth == 2:
		return w.pick("[][x' >= x]_vars", "[][y' = y \\/ x' # x]_y", w.predicate("")) + ` /\ ` + w.formula(2, "")
	}
	return w.formula(3, "")
}

// formula returns a temporal formula.
func (w *specWriter) formula(depth int, p string) string {
	operand := func() string {
		switch action, subscript := w.step(); {
		case w.anywhere && w.IntN(5) == 0:
			return w.pick(w.recurrence(), fmt.Sprintf("(<><<%s>>_%s)", action, subscript), fmt.Sprintf("([][%s]_%s)", action, subscript))
		case depth > 1 && w.IntN(3) > 0:
			return w.formula(depth-1, p)
		}
		return w.pick(w.predicate(p), w.predicate(p), w.predicate(p), "(ENABLED A)")
	}
	switch n := w.IntN(12); {
	case n < 6 || depth == 1:
		return "(" + w.pick("[]", "<>", "<>", "[]<>", "<>[]") + operand() + ")"
	case n < 8:
		return "(" + operand() + " ~> " + operand() + ")"
	case n < 10:
		return "(" + w.pick("", "~") + operand() + w.pick(` \/ `, ` /\ `, " => ") + w.formula(depth-1, p) + ")"
	case n == 10:
		return "(IF " + w.predicate(p) + " THEN " + w.formula(depth-1, p) + " ELSE " + operand() + ")"
	}
	w.names++
	name := fmt.Sprint("k", w.names)
	return fmt.Sprintf(`(%s %s \in {0, 1} : %s)`, w.pick(`\A`, `\E`), name, w.formula(depth-1, name))
}
