package unbounded_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
)

// A grammar has the forms of each type: Boolean, Integer, seQuence, Set of integers, set of
// Records, Function on P, Element of P, sUbset of P, and Mixed. In a form, $T is an expression
// of the type T. The form may bind an integer %i or an element %e, which only &T can use.
// A form without operands is a leaf.
type grammar map[byte][]string

func forms(text string) []string { return regexp.MustCompile(`\s*;\s*`).Split(text, -1) }

var valueGrammar = grammar{
	'I': forms(`x; y; x; 0; 1; 2; 4; $I + $I; $I - $I; $I + 1; $I * $I; $I % $I; $I \div $I; Len($Q); $Q[$I]; Head($Q); Least($S); Greatest($S);
		IF $B THEN $I ELSE $I; CASE $B -> $I [] $B -> $I; Len(SelectSeq($Q, LAMBDA %i : &B)); CHOOSE %i \in $S : &B; [%i \in $S |-> &I][$I];
		Cardinality({$I, $I, $I}); Cardinality($I..$I); Cardinality($U); $F[$E]; LET %i == $I IN &I; $M + 1; ($I :> $I @@ $Q)[$I]`),
	'Q': forms(`s; s; <<>>; <<$I, $I>>; Append($Q, $I); $Q \o $Q; SubSeq($Q, $I, $I); Tail($Q); [$Q EXCEPT ![$I] = @ + $I];
		IF $B THEN $Q ELSE $Q; [%i \in 1..$I |-> &I]; SelectSeq($Q, LAMBDA %i : &B)`),
	'S': forms(`t; t; {x, y}; {}; {%i.a : %i \in $R}; $I..$I; $S \cup $S; $S \ $S; $S \cap $S; $S \cap Nat; {%i \in $S : &B}; {&I : %i \in $S};
		DOMAIN $Q; IF $B THEN $S ELSE $S; UNION {$S, $S}; UNION {&S : %i \in $S}; {$M, $I} \ {None}`),
	'R': forms(`r; $R \cup {[a |-> $I, b |-> $I]}; {%i \in $R : %i.b < $I}; [a : $S, b : {$I}]`),
	'F': forms(`f; [$F EXCEPT ![$E] = $I]; [%e \in P |-> &I]; [%e \in $U |-> &I]`),
	'E': forms(`a; CHOOSE %e \in $U : &B; IF $B THEN $E ELSE None`),
	'U': forms(`P; {a}; P \ {$E}; {%e \in $U : &B}`),
	'M': forms(`x; None; IF $B THEN $I ELSE None; IF $B THEN $I ELSE "text"`),
	'B': forms(`x < y; x > 3; TRUE; $I < $I; $I <= $I; $I >= $I; $I = $I; $I \in $S; $Q = $Q; [a |-> $I, b |-> $I] \in $R; $S = $S; $S \subseteq $S;
		\A %i \in $S : &B; \E %i \in $S : &B; \A %e \in P : &B; $B => $B; $B \/ $B; $B /\ $B; ~$B; $Q \in Seq($S); $I \in Nat; $I \in Int \ $S;
		$S \in SUBSET Nat; $F \in [P -> $S]; $F = $F; $E = $E; $M = $M; $M \in Nat; <<$I, $I>> \in $S \X Nat`),
}

// counterGrammar gives invariants that often fail only for large values.
var counterGrammar = grammar{
	'I': forms(`x; y; x; y; 0; 1; 4; 5; Len(s); $I + 1; $I + 1; $I - 1; $I + $I; $Q[$I]; Greatest($S \cup {0}); IF $I < 5 THEN $I ELSE $I; CHOOSE %i \in $S : &B`),
	'Q': forms(`s; Append($Q, $I); Tail($Q); SubSeq($Q, 1, $I)`),
	'S': forms(`t; $S \cup {$I}; $S \ {$I}; 0..$I; {%i \in $S : &B}`),
	'B': forms(`x <= y; x < 5; Len(s) < 5; TRUE; $I < $I; $I <= $I; $I # $I; $I \notin $S; \A %i \in $S : %i <= $I; \A %i \in DOMAIN s : s[%i] <= $I; $B \/ $B; $I \in Nat \ {5}`),
}

// processGrammar gives invariants whose truth depends on P and N.
var processGrammar = grammar{
	'I': forms(`0; 1; 2; 3; N; x; Cardinality(u); Cardinality(w); Cardinality(P); Cardinality($U); Cardinality($U); Cardinality($U \cup {None}); $I + 1; $F[$E]; Greatest({f[%e] : %e \in $U})`),
	'U': forms(`u; w; u; P; {}; {$E}; $U \cup {$E}; u \cup {$E}; w \cup {$E, $E}; $U \ {$E}; $U \cup $U; $U \cap $U; $U \ $U; {%e \in $U : &B}; IF $B THEN $U ELSE $U`),
	'E': forms(`a; b; a; b; CHOOSE %e \in $U : &B`),
	'F': forms(`f; [$F EXCEPT ![$E] = $I]`),
	'B': forms(`a \in u; a # b; TRUE; $I < $I; $I <= $I; $I # $I; Cardinality($U) <= $I; Cardinality($U) >= $I; $E \in $U; $E \notin $U; $E = $E; $U \subseteq $U; $U # $U;
		\A %e \in $U : &B; \E %e \in $U : &B; $B => $B; $B \/ $B; Cardinality($U) < 3; Cardinality($U) < 4; Cardinality($U) < 5;
		Cardinality($U) # 3; Cardinality($U) <= N; Cardinality($U) <= Cardinality($U); Cardinality($U) <= Cardinality($U) + 1; Cardinality($U) > 1`),
}

// A variable has a type of the grammars, the set of its type condition, and a few initial values.
type variable struct {
	kind         byte
	set, initial string
}

var variables = map[string]variable{
	"x": {'I', "Nat", "0..1"}, "y": {'I', "Int", "0..1"}, "s": {'Q', "Seq(Int)", "{<<>>, <<1>>}"}, "t": {'S', "SUBSET Int", "{{}, {1}}"},
	"r": {'R', "SUBSET [a : Int, b : Int]", "{{}}"}, "f": {'F', "[P -> Int]", "[P -> {0}]"},
	"a": {'E', "P", "P"}, "b": {'E', "P", "P"}, "u": {'U', "SUBSET P", "{{}, P}"}, "w": {'U', "SUBSET P", "{{}, P}"},
}

var (
	operandPattern = regexp.MustCompile(`[$&][A-Z]`)
	wordPattern    = regexp.MustCompile(`[.\\]?\w+`)
)

// variablesOf lists the variables that a text mentions.
func variablesOf(text string) []string {
	words := wordPattern.FindAllString(strings.ReplaceAll(text, "..", " "), -1)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(variables)), func(name string) bool { return !slices.Contains(words, name) })
}

type generator struct {
	*rand.Rand
	grammar grammar
	names   int
}

func newGenerator(g grammar, seed int) *generator {
	return &generator{Rand: rand.New(rand.NewPCG(uint64(seed), 0)), grammar: g}
}

func (g *generator) pick(options ...string) string { return options[g.IntN(len(options))] }

// expression returns an expression of a type. The name of each bound identifier starts with its type.
func (g *generator) expression(kind byte, depth int, bound ...string) string {
	for _, name := range slices.Backward(bound) {
		if name[0] == kind && g.IntN(2) == 0 {
			return name
		}
	}
	form := g.pick(g.grammar[kind]...)
	for depth <= 0 && operandPattern.MatchString(form) {
		form = g.pick(g.grammar[kind]...)
	}
	if kind == 'B' && depth <= 0 && len(bound) > 0 && bound[len(bound)-1][0] == 'I' {
		form = bound[len(bound)-1] + g.pick(" < $I", " > $I", " # $I")
	}
	g.names++
	name := fmt.Sprint("I", g.names)
	if strings.Contains(form, "%e") {
		name = fmt.Sprint("E", g.names)
	}
	form = strings.ReplaceAll(strings.ReplaceAll(form, "%i", name), "%e", name)
	return "(" + operandPattern.ReplaceAllStringFunc(form, func(operand string) string {
		if operand[0] == '&' {
			return g.expression(operand[1], depth-1, append(slices.Clip(bound), name)...)
		}
		return g.expression(operand[1], depth-1, bound...)
	}) + ")"
}

// literal returns a value for a variable, which often exceeds the default bounds.
func (g *generator) literal(kind byte) string {
	list := func(item byte, most int) string {
		var items []string
		for range g.IntN(most + 1) {
			items = append(items, g.literal(item))
		}
		return strings.Join(items, ", ")
	}
	switch kind {
	case 'Q':
		return "<<" + list('I', 5) + ">>"
	case 'S':
		return "{" + list('I', 4) + "}"
	case 'R':
		return "{" + list('r', 2) + "}"
	case 'r':
		return fmt.Sprintf("[a |-> %d, b |-> %d]", g.IntN(6), g.IntN(3))
	case 'F':
		return fmt.Sprintf(`[p \in P |-> %d]`, g.IntN(6))
	}
	return fmt.Sprint(g.IntN(6))
}

// action returns a step that changes a variable. It leaves the tuple Others unchanged.
func (g *generator) action(name string, depth int) string {
	var bound []string
	prefix := g.pick("", `\E E0 \in P : `, `\E I0 \in 0..5 : `, `\E E0, E00 \in P : `)
	for _, word := range wordPattern.FindAllString(prefix, -1) {
		if word[0] == 'E' || word[0] == 'I' {
			bound = append(bound, word)
		}
	}
	update := func() string { return name + "' = " + g.expression(variables[name].kind, depth, bound...) }
	guard := func() string { return g.expression('B', depth, bound...) }
	return prefix + g.pick(update(), update(), guard()+` /\ `+update(), guard()+` /\ `+update(),
		`TRUE /\ (`+update()+` \/ `+update()+")", "(IF "+guard()+" THEN "+update()+" ELSE "+update()+")") + ` /\ UNCHANGED Others`
}

// declare returns the declarations of the variables, with TypeOK and the tuple of all but the changed one.
func declare(names []string, changed string) string {
	others := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == changed })
	return fmt.Sprintf("VARIABLES %s\nOthers == <<%s>>\nTypeOK == %s\n", strings.Join(names, ", "), strings.Join(others, ", "),
		conjunction(names, func(name string) string { return name + ` \in ` + variables[name].set }))
}

func conjunction(names []string, conjunct func(name string) string) string {
	var conjuncts []string
	for _, name := range names {
		conjuncts = append(conjuncts, conjunct(name))
	}
	return strings.Join(conjuncts, ` /\ `)
}

// claim returns an expression that mentions a variable, and an action that changes that variable.
func (g *generator) claim(kind byte, depth int) (claim, changed, action string) {
	for len(variablesOf(claim)) == 0 {
		claim = g.expression(kind, depth)
	}
	changed = g.pick(variablesOf(claim)...)
	return claim, changed, g.action(changed, 1)
}
