package logic

// This file writes queries in the language SMT-LIB 2.

import (
	"fmt"
	"slices"
	"strings"
)

// maxInline is the length above which the text of a term becomes a definition.
const maxInline = 200

// Obligation returns a script that is unsatisfiable if the query of an answer is proved.
// It has the hypothesis, the negated goal and the axioms of their symbols. SMT-LIB cannot count
// the elements of a sort, so the script also has the comparisons of counts that the proof used.
func (a Answer) Obligation() string {
	w := newScript(true)
	w.assert(slices.Concat(a.premises, a.comparisons)...)
	for i := 0; i < len(w.axioms); i++ { // The list grows.
		w.assert(w.axioms[i])
	}
	return w.String() + "(check-sat)\n"
}

// Refutation returns the unsatisfiable script that the search found, or "" if there is none.
// It has the added facts, and a Boolean constant in place of each quantified formula.
func (a Answer) Refutation() string {
	if !a.Proved {
		return ""
	}
	w := newScript(false)
	w.assert(a.facts...)
	w.WriteString("; The negated goal\n")
	w.assert(a.premises[1])
	return w.String() + "(check-sat)\n"
}

type script struct {
	strings.Builder
	quantified bool
	texts      map[*Term]string
	declared   map[string]bool
	axioms     []*Term
}

func newScript(quantified bool) *script {
	w := &script{quantified: quantified, texts: map[*Term]string{}, declared: map[string]bool{}}
	w.WriteString("(set-logic ALL)\n")
	return w
}

func (w *script) assert(formulas ...*Term) {
	for _, f := range formulas {
		for _, c := range conjuncts(f) {
			text := w.text(c)
			if !c.isClosed() {
				text = call("forall", w.parameters(c.free), text)
			}
			fmt.Fprintf(w, "(assert %s)\n", text)
		}
	}
}

func call(function string, args ...string) string {
	if len(args) == 0 {
		return function
	}
	return "(" + function + " " + strings.Join(args, " ") + ")"
}

func numeral(n int64) string {
	if n < 0 {
		return fmt.Sprintf("(- %d)", -n)
	}
	return fmt.Sprint(n)
}

func (w *script) sortOf(t *Term) string {
	if t.sort < Atom {
		return [...]string{Bool: "Bool", Int: "Int"}[t.sort]
	}
	name := fmt.Sprint("Domain", t.sort-Handle)
	if t.sort == Handle {
		name = "Handle"
	}
	if !w.declared[name] {
		w.declared[name] = true
		fmt.Fprintf(w, "(declare-sort %s 0)\n", name)
	}
	return name
}

func (w *script) parameters(variables []*Term) string {
	return "(" + strings.Join(Map(variables, func(v *Term) string { return call(w.text(v), w.sortOf(v)) }), " ") + ")"
}

func (w *script) text(t *Term) string {
	if w.texts[t] != "" {
		return w.texts[t]
	}
	text := w.spell(t)
	if len(text) > maxInline {
		name := fmt.Sprint("t", t.id)
		fmt.Fprintf(w, "(define-fun %s %s %s %s)\n", name, w.parameters(t.free), w.sortOf(t), text)
		text = call(name, Map(t.free, w.text)...)
	}
	w.texts[t] = text
	return text
}

func (w *script) spell(t *Term) string {
	switch t.op {
	case opVariable:
		return fmt.Sprint("v", t.id)
	case opSum:
		return w.sum(t)
	case opAtMost:
		return call("<=", w.text(t.args[0]), "0")
	case opZero:
		return call("=", w.text(t.args[0]), "0")
	case opApply:
		return call(w.function(t), Map(t.args, w.text)...)
	case opForall:
		if w.quantified {
			return call("forall", w.parameters(t.variables()), w.text(t.body()))
		}
		fmt.Fprintf(w, "(declare-const forall%d Bool)\n", t.id)
		return fmt.Sprint("forall", t.id)
	}
	return call([...]string{opTrue: "true", opNot: "not", opAnd: "and", opIf: "ite", opSame: "="}[t.op], Map(t.args, w.text)...)
}

func (w *script) sum(t *Term) string {
	constant, factors, summands := linear(t)
	parts := Map(summands, w.text)
	for i, factor := range factors {
		if factor != 1 {
			parts[i] = call("*", numeral(factor), parts[i])
		}
	}
	if constant != 0 || len(parts) == 0 {
		parts = append(parts, numeral(constant))
	}
	if len(parts) == 1 {
		return parts[0]
	}
	return call("+", parts...)
}

// function declares the symbol of an application, and returns its name.
func (w *script) function(t *Term) string {
	f := t.symbol
	if f.standard {
		return f.name
	}
	name := fmt.Sprintf("|%s~%d|", strings.Map(func(r rune) rune {
		if r <= ' ' || r > '~' || strings.ContainsRune(`|\"`, r) {
			return -1
		}
		return r
	}, f.name), f.id)
	if !w.declared[name] {
		w.declared[name] = true
		fmt.Fprintf(w, "(declare-fun %s (%s) %s)\n", name, strings.Join(Map(t.args, w.sortOf), " "), w.sortOf(t))
		if f.axiom != nil {
			w.axioms = append(w.axioms, f.axiom)
		}
	}
	return name
}
