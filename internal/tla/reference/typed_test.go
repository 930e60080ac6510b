package reference

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
)

// The typed generator derives expressions of these types. Unlike those of the generator in
// generate_test.go, they have many kinds of values, and their evaluation can fail.
//
//	I  an integer     B  a Boolean     N  a string     R  a record     P  a pair of I and B
//	M  a process      O  a process or None             X  a value of any of several types
//	St  a set of t    Qt  a sequence of t
//	Ft  a function from some integers to t             Gt  a function from the processes to t
//
// In a rule, ~ precedes a type. T is the type of the result, or of its elements, and U is a
// random type. $ and $$ precede the type of a bound identifier, which the expressions for
// lower-case types can use, and _ is a fresh name. A rule that starts with ? can fail.
var typedRules = map[string][]string{
	"T": {`IF ~B THEN ~T ELSE ~T`, `CASE ~B -> ~T [] ~B -> ~T [] OTHER -> ~T`, `?CASE ~B -> ~T [] ~B -> ~T`,
		`CHOOSE $T \in ~ST \cup {~T} : TRUE`, `CHOOSE $T \in {~T, ~T, ~T} : TRUE`, `?CHOOSE $T \in ~ST : ~b`,
		`LET _ == {$T \in ~ST : ~b} IN IF _ = {} THEN ~T ELSE CHOOSE _e \in _ : TRUE`,
		`?~QT[~I]`, `?~FT[~I]`, `~GT[~M]`, `?~GT[~O]`, `?Head(~QT)`, `LET $U == ~U IN ~t`, `LET _($U) == ~t IN IF ~B THEN _(~U) ELSE _(~U)`,
		`LET _ == ~FT $I == ~I IN IF $I \in DOMAIN _ THEN _[$I] ELSE ~T`, `Repeat(LAMBDA $T : ~t, ~T, ~I % 3)`,
		`FoldSet(LAMBDA $U, $$T : ~t, ~T, ~SU)`, `FoldLeft(LAMBDA $$T, $U : ~t, ~T, ~QU)`, `FoldFunction(LAMBDA $U, $$T : ~t, ~T, ~FU)`,
		`Reduce(LAMBDA $U, $$T : ~t, ~SU, ~T)`, `LET _[$I \in 0..2] == IF $I = 0 THEN ~T ELSE IF ~b THEN _[$I - 1] ELSE ~t IN _[~I % 3]`},
	"I": {`~I + ~I`, `~I - ~I`, `~I * ~I`, `-~I`, `~I % 3`, `~I \div 2`, `~I \div 3`, `?~I \div ~I`, `?~I % ~I`, `?~I ^ (~I % 3)`,
		`?(~I * 1073741824) \div 1073741824`, `?~X + 0`, `Cardinality(~SU)`, `Len(~QU)`, `~R.size`, `~P[1]`, `?Max(~SI)`, `?Min(~SI)`,
		`Max(~SI \cup {~I})`, `FoldSet(LAMBDA $I, $$I : $I - $$I, 0, ~SI)`, `Sum(~QI)`, `Part!Value(~I)`, `With(~I, ~SI)!Value(~I)`,
		`?LET _[$I \in 0..2] == IF $I = 0 THEN 1 ELSE _[$I - 1] + ~i IN _[~I]`, `?LET _[$I \in Nat] == IF $I = 0 THEN 1 ELSE _[$I - 1] + 2 IN _[(~I % 4) - 1]`,
		`LET _[$SI \in SUBSET (0..2)] == IF $SI = {} THEN 0 ELSE LET $$I == CHOOSE _e \in $SI : TRUE IN ~i + _[$SI \ {$$I}] IN _[~SI \cap (0..2)]`},
	"B": {`~U = ~U`, `~U = ~U`, `~U # ~U`, `~I < ~I`, `~I <= ~I`, `~I > ~I`, `~I >= ~I`, `~U \in ~SU`, `~U \in ~SU`, `~U \notin ~SU`, `~SU \subseteq ~SU`,
		`~B /\ ~B`, `~B \/ ~B`, `~B => ~B`, `~B <=> ~B`, `\lnot ~B`, `\A $U \in ~SU : ~b`, `\E $U \in ~SU : ~b`, `~P[2]`,
		`\E $I \in 0..1, $$U \in ~SU : ~b`, `\A $B \in BOOLEAN, $$I \in ~SI : ~b`, `\E <<$I, $$B>> \in ~SP : ~b`, `~I \in Nat`, `~QI \in Seq(Nat)`,
		`~QU \in Seq(~SU)`, `~SU \in SUBSET ~SU`, `~FI \in [~SI -> Nat]`, `~GI \in [Procs -> {~I, ~I}]`, `~R \in [size : Nat, hue : ~SN]`,
		`~P \in ~SI \X {~B}`, `~O = ~U`, `~O \in Procs`, `?~X = ~X`, `?~X \in {0, 1, None}`, `?<<~I, ~X>> = <<~I, ~X>>`, `?{~X} = {~X}`, `?~X \in Nat`,
		`Part!Test`, `With(~I, ~SI)!Test`, `ENABLED ~A`, `ENABLED ~A`},
	"X":  {`~I`, `~N`, `~B`, `~O`, `~SI`, `~QI`},
	"N":  {`?~R.hue`, `?~R["hue"]`},
	"O":  {`~M`, `~M`, `~M`},
	"R":  {`[size |-> ~I, hue |-> ~N]`, `[hue |-> ~N, size |-> ~I]`, `[size |-> ~I]`, `[~R EXCEPT !.size = @ + ~I]`, `[~R EXCEPT !.hue = ~N]`},
	"P":  {`<<~I, ~B>>`, `[~P EXCEPT ![2] = \lnot @, ![1] = ~I]`},
	"SI": {`((~I % 3) - 1)..(~I % 3)`, `DOMAIN ~QU`, `DOMAIN ~FU`, `{$I + $$I : $I \in 0..1, $$I \in ~SI}`},
	"SN": {`DOMAIN ~R`},
	"SM": {`Procs`, `Procs \ {~M}`, `{$M \in Procs : ~b}`},
	"SP": {`~SI \X ~SB`},
	"SR": {`[size : ~SI, hue : ~SN]`},
	"ST": {`{~T}`, `{~T, ~T}`, `~ST \cup ~ST`, `~ST \cup {~T}`, `~ST \cap ~ST`, `~ST \ ~ST`, `~ST \ {~T}`, `{$T \in ~ST : ~b}`, `{~t : $U \in ~SU}`,
		`UNION ~SST`, `UNION {~st : $U \in ~SU}`, `Range(~QT)`, `Range(~GT)`},
	"SSI": {`SUBSET (~SI \cap (0..2))`},
	"SFI": {`[~SI \cap (0..1) -> {~I, ~I}]`},
	"SGI": {`[Procs -> {0, ~I}]`},
	"QT": {`<<~T>>`, `<<~T, ~T>>`, `Append(~QT, ~T)`, `~QT \o ~QT`, `?Tail(~QT)`, `?SubSeq(~QT, ~I, ~I)`, `SelectSeq(~QT, LAMBDA $T : ~b)`,
		`LET _ == ~QT IN SubSeq(_, 1 + (~I % 2), Len(_))`, `[~QT EXCEPT ![~I] = ~T]`, `[$I \in 1..(~I % 3) |-> ~t]`},
	"FT":  {`~QT`, `[$I \in ~SI |-> ~t]`, `[~FT EXCEPT ![~I] = ~T]`, `(~I :> ~T) @@ ~FT`, `~FT @@ ~FT`},
	"GT":  {`[$M \in Procs |-> ~t]`, `[~GT EXCEPT ![~M] = ~T]`, `[~GT EXCEPT ![~O] = ~T, ![~M] = ~T]`, `(~M :> ~T) @@ ~GT`},
	"FI":  {`[~FI EXCEPT ![~I] = @ + 1, ![~I] = 2 * @]`},
	"GI":  {`[~GI EXCEPT ![~M] = 1 - @]`},
	"QR":  {`[~QR EXCEPT ![~I].size = @ + ~I]`},
	"GQI": {`[~GQI EXCEPT ![~M][~I] = ~I]`, `[~GQI EXCEPT ![~M] = Append(@, ~I)]`},
}

// typedLeaves has the rules that end a derivation.
var typedLeaves = map[string][]string{
	"I": {`0`, `1`, `1`, `2`, `-1`}, "B": {`TRUE`, `FALSE`}, "N": {`"red"`, `"green"`, `"blue"`}, "M": {`m1`, `m2`, `CHOOSE _ \in Procs : TRUE`},
	"O": {`None`, `~M`}, "X": {`~I`, `~I`, `~N`, `~B`, `None`}, "R": {`[size |-> ~I, hue |-> ~N]`}, "P": {`<<~I, ~B>>`},
	"S": {`{}`, `{~T}`, `{~T, ~T}`, `{~T, ~T}`}, "Q": {`<<>>`, `<<~T>>`, `<<~T, ~T>>`}, "F": {`<<~T>>`, `0 :> ~T @@ 1 :> ~T`, `2 :> ~T`}, "G": {`[$M \in Procs |-> ~t]`},
}

// typeSets has the sets that the type condition of a variable can use.
var typeSets = map[string][]string{
	"I": {`0..1`, `0..2`, `-1..1`, `Nat`, `Nat`, `Int`, `Nat \ {0}`, `Nat \cup {-1}`, `{0, 2}`}, "B": {`BOOLEAN`}, "N": {`{"blue", "red"}`, `{"blue", "green", "red"}`},
	"M": {`Procs`}, "O": {`Procs \cup {None}`}, "P": {`~I \X ~B`},
	"R": {`[size : ~I, hue : ~N]`, `[size : {0, 1}, hue : {"green"}] \cup [size : {1}]`, `[hue : {"red", "green"}, size : {0, 1}]`},
	"S": {`SUBSET ~T`}, "Q": {`Seq(~T)`, `Seq(~T)`, `[1..2 -> ~T]`}, "G": {`[Procs -> ~T]`},
	"F": {`[{0, 1} -> ~T]`, `[{0} -> ~T] \cup [{1} -> ~T] \cup {<<>>}`},
}

var (
	anyTypes     = strings.Fields("I I I B N O R P SI SI SN SR SSI QI QI QN QR FI FB GI GB SQI FSI GQI")
	processTypes = strings.Fields("O O M SM SM GI GB GB GO QM GSM I B")
)

// helpers is a module for both evaluators.
const helpers = `---- MODULE Helpers ----
EXTENDS Constants
RECURSIVE Repeat(_, _, _), Reduce(_, _, _), Sum(_)
Repeat(Op(_), v, n) == IF n = 0 THEN v ELSE Repeat(Op, Op(v), n - 1)
Reduce(Op(_, _), S, v) == IF S = {} THEN v ELSE LET e == CHOOSE e \in S : TRUE IN Reduce(Op, S \ {e}, Op(e, v))
Sum(q) == IF q = <<>> THEN 0 ELSE Head(q) + Sum(Tail(q))
Assign(v, n) == v' = n
====
`

// An operand is a text with a type.
type operand struct{ text, kind string }

// A variable has the set of its type condition.
type variable struct {
	operand
	set string
}

// A typedContext describes what an expression may use.
type typedContext struct {
	depth     int
	operands  []operand
	variables []variable // those that an action can assign
	instances bool       // the instances Part and With are in scope
}

func (c typedContext) with(text, kind string) typedContext {
	c.operands = append(slices.Clip(c.operands), operand{text, kind})
	return c
}

type typedGenerator struct {
	generator
	risk  float64 // the probability of accepting a rule that can fail
	types []string
	avoid *regexp.Regexp // if set, it matches the rules that must not be used
}

func newTypedGenerator(seed int) *typedGenerator {
	g := &typedGenerator{generator: generator{Rand: rand.New(rand.NewPCG(uint64(seed), 62))}, types: anyTypes}
	g.risk = []float64{0, 0.3, 1}[g.IntN(3)]
	return g
}

var typedSymbol = regexp.MustCompile(`~[A-Za-z]+|\$\$?[A-Z]+|_e?`)

// fill replaces the symbols of a rule. It returns "" if a type would be too large.
func (g *typedGenerator) fill(rule, t string, c typedContext) string {
	u := g.pick(g.types...)
	if len(c.operands) > 0 && g.IntN(3) > 0 {
		if u = c.operands[g.IntN(len(c.operands))].kind; len(u) > 1 && strings.Contains(rule, "U") && g.IntN(3) > 0 {
			u = u[1:]
		}
	}
	kind := func(symbol string) string {
		return strings.NewReplacer("T", t, "U", u).Replace(strings.ToUpper(strings.TrimLeft(symbol, "~$")))
	}
	c.depth--
	inner, names := c, map[string]string{}
	for _, symbol := range typedSymbol.FindAllString(rule, -1) {
		if k := kind(symbol); len(k) > 3 || len(k) > 1 && strings.HasSuffix(k, "X") {
			return ""
		}
		if symbol[0] != '~' && names[symbol] == "" {
			if names[symbol] = g.fresh("v"); symbol[0] == '$' {
				inner = inner.with(names[symbol], kind(symbol)).with(names[symbol], kind(symbol))
			}
		}
	}
	return "(" + typedSymbol.ReplaceAllStringFunc(rule, func(symbol string) string {
		switch {
		case symbol[0] != '~':
			return names[symbol]
		case symbol == "~A":
			return g.action(c, c.variables[:1+g.IntN(len(c.variables))], "'")
		case symbol[1] >= 'a':
			return g.expression(kind(symbol), inner)
		}
		return g.expression(kind(symbol), c)
	}) + ")"
}

func (g *typedGenerator) expression(t string, c typedContext) string {
	var known []string
	for _, o := range c.operands {
		if o.kind == t {
			known = append(known, o.text)
		}
	}
	if len(known) > 0 && (g.IntN(4) == 0 || c.depth <= 0 && (g.IntN(4) > 0 || t == "M" && g.IntN(8) > 0)) {
		return g.pick(known...)
	}
	if c.depth == 0 && len(c.operands) > 0 && (t == "B" || len(known) == 0 && g.IntN(2) == 0) {
		c.depth--
		if t == "B" {
			return g.comparison(c)
		}
		return fmt.Sprintf("(IF %s THEN %s ELSE %s)", g.comparison(c), g.expression(t, c), g.expression(t, c))
	}
	if c.depth <= 0 {
		return g.fill(g.pick(typedLeaves[t[:1]]...), t[1:], c)
	}
	for {
		rules, parameter := typedRules[t], t
		switch n := g.IntN(5); {
		case n < 2:
			rules = typedRules["T"]
		case len(t) > 1 && (n < 4 || rules == nil):
			rules, parameter = typedRules[t[:1]+"T"], t[1:]
		}
		if rules == nil {
			continue
		}
		rule := g.pick(rules...)
		if rule[0] == '?' && g.Float64() >= g.risk || strings.Contains(rule, "~A") && c.variables == nil ||
			(strings.HasPrefix(rule, "Part") || strings.HasPrefix(rule, "With")) && !c.instances || g.avoid != nil && g.avoid.MatchString(rule) {
			continue
		}
		if text := g.fill(strings.TrimPrefix(rule, "?"), parameter, c); text != "" {
			return text
		}
	}
}

// comparison returns a small predicate that depends on an operand.
func (g *typedGenerator) comparison(c typedContext) string {
	o := c.operands[g.IntN(len(c.operands))]
	c.operands = slices.DeleteFunc(slices.Clone(c.operands), func(other operand) bool { return other == o })
	rules := map[byte][]string{'I': {`@ < ~I`, `@ % 2 = 0`}, 'S': {`~T \in @`, `Cardinality(@) = 1`}, 'Q': {`Len(@) = 1`, `~T \in Range(@)`},
		'F': {`1 \in DOMAIN @`, `~T \in Range(@)`}, 'G': {`@[~M] = ~T`, `@[~M] # ~T`}, 'R': {`@.size = ~I`}, 'P': {`@[2]`}}[o.kind[0]]
	return g.fill(strings.ReplaceAll(g.pick(append(rules, "@ = ~"+o.kind)...), "@", o.text), o.kind[1:], c)
}

// action returns a formula that assigns the variables. The prime is empty for an initial predicate.
func (g *typedGenerator) action(c typedContext, variables []variable, prime string) string {
	inner := c
	inner.depth--
	guard := func() string { return g.expression("B", inner) }
	same := func() string { return g.action(inner, variables, prime) }
	if c.depth > 0 && g.IntN(2) == 0 {
		switch name, u := g.fresh("v"), g.pick("I", "I", g.pick(g.types...), "M"); g.IntN(8) {
		case 0, 1:
			return fmt.Sprintf(`(%s \/ %s)`, same(), same())
		case 2:
			return fmt.Sprintf(`(IF %s THEN %s ELSE %s)`, guard(), same(), same())
		case 3:
			return fmt.Sprintf(`(CASE %s -> %s [] %s -> %s)`, guard(), same(), g.pick("OTHER", "OTHER", guard()), same())
		case 4:
			return fmt.Sprintf(`(%s /\ %s)`, guard(), same())
		case 5:
			return fmt.Sprintf(`(LET %s == %s IN %s)`, name, g.expression(u, inner), g.action(inner.with(name, u), variables, prime))
		default:
			from := g.typeSet(u[len(u)-1:])
			if len(u) < 3 && g.IntN(2) == 0 {
				from = g.expression("S"+u, inner)
			} else {
				u = u[len(u)-1:]
			}
			return fmt.Sprintf(`(\E %s \in %s : %s)`, name, from, g.action(inner.with(name, u).with(name, u), variables, prime))
		}
	}
	var parts []string
	for _, i := range g.Perm(len(variables)) {
		v := variables[i]
		parts = append(parts, g.assignment(c, v, prime))
		if g.IntN(3) == 0 || prime == "" {
			c = c.with(v.text+prime, v.kind)
			c.variables = nil // The operand of ENABLED would read its own variable.
		}
	}
	if g.IntN(6) == 0 {
		c.depth = 1
		parts = append(parts, g.expression("B", c))
	}
	return "(" + strings.Join(parts, ` /\ `) + ")"
}

func (g *typedGenerator) assignment(c typedContext, v variable, prime string) string {
	target := v.text + prime
	c.depth = 1 + g.IntN(2)
	value := func() string { return g.expression(v.kind, c) }
	test := func() string { return g.expression("B", c) }
	typed := fmt.Sprintf(` /\ %s \in %s`, target, v.set)
	if g.IntN(4) == 0 {
		typed = ""
	}
	switch n := g.IntN(24); {
	case n < 6 && prime != "":
		return g.pick("UNCHANGED "+v.text, "UNCHANGED <<"+v.text+">>", target+" = "+v.text)
	case n < 7:
		return fmt.Sprintf(`%s \in %s /\ %s`, target, v.set, g.expression("B", typedContext{depth: 1}.with(target, v.kind)))
	case n < 9 && len(v.kind) < 3:
		return target + ` \in ` + g.expression("S"+v.kind, c) + typed
	case n == 9 && v.kind[0] == 'S':
		return fmt.Sprintf(`%s \subseteq {%s, %s}%s`, target, g.expression(v.kind[1:], c), g.expression(v.kind[1:], c), typed)
	case n == 10: // The second conjunct is an assignment in one branch, and a test in the other.
		return fmt.Sprintf(`(%s \/ %s = %s) /\ %[2]s = %[4]s%s`, test(), target, value(), value(), typed)
	case n == 11:
		return fmt.Sprintf(`(%s => %s = %s) /\ %[2]s \in %[4]s`, test(), target, value(), v.set)
	case n == 12:
		return fmt.Sprintf(`(\A %s \in {0, 1} : %s = %s \/ %[1]s = 1)%[4]s`, g.fresh("v"), target, value(), typed)
	case n == 13 && prime != "":
		return fmt.Sprintf(`Assign(%s, %s)%s`, v.text, value(), typed)
	case n == 14 && g.Float64() < g.risk: // The variable may get no value, or one of another type.
		if v.kind == "I" {
			return target + " = " + g.expression("X", c)
		}
		return fmt.Sprintf(`(%s => %s = %s)%s`, test(), target, value(), g.pick("", ` /\ `+target+` # None`))
	}
	return target + " = " + value() + typed
}

func (g *typedGenerator) typeSet(t string) string {
	return "(" + typedSymbol.ReplaceAllStringFunc(g.pick(typeSets[t[:1]]...), func(symbol string) string {
		return g.typeSet(strings.ReplaceAll(symbol[1:], "T", t[1:]))
	}) + ")"
}
