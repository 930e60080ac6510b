package reference

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
)

const rootModule = "Root"

// liveness names the properties of a specification other than Inv and the action property Step.
var liveness = []string{"Live", "Refines"}

// A specification is a root module that defines Init, Next, Fair, Spec, Inv and the properties.
type specification struct {
	modules     map[string]string
	constants   map[string]any // the values that the configuration gives to constants
	constraints []string       // lines of the configuration, which can name Within and Allowed
}

// The configuration of a specification can have these lines.
const (
	stateConstraint  = "CONSTRAINT Within"
	actionConstraint = "ACTION_CONSTRAINT Allowed"
)

// settings returns the lines of the configuration that set constants and constraints.
func (s specification) settings() (lines string) {
	for _, name := range slices.Sorted(maps.Keys(s.constants)) {
		lines += "CONSTANT " + name + " = " + text(s.constants[name]) + "\n"
	}
	for _, line := range s.constraints {
		lines += line + "\n"
	}
	return lines
}

func (s specification) String() string {
	return s.modules["Inner"] + s.modules["Mid"] + s.modules[rootModule] + s.settings()
}

// The generator derives text for these symbols. No expression that it derives can fail,
// and each reads a primed variable only after a conjunct that assigns the variable.
//
//	I  an integer from 0 to 2         K  a constant I          N  an I without primes
//	V  an I that can be primed        W  a variable            U  the tuple of all variables
//	P  a predicate                    G  a P without primes    Q  a P after all assignments
//	S  a set of integers              R  a P that can be primed  H  an S that can be primed
//	X  an action that assigns the variable #
//	A  an action that assigns all variables of the module
//	B  an action that needs no earlier assignment      E  a B under ENABLED   D  a B as an argument
//	O  an operator from I to I        C  an operator from A to B
//	F  a fairness condition           L  a subscript with all or some variables
//	M  a condition on the constants of the configuration
//
// In a rule, ~ precedes a symbol and $ is a fresh name, which a lower-case symbol can use.
// A rule that starts with ' needs assigned primes, and TLC misreads one that starts with !.
var rules = map[byte][]string{
	'I': {"(~I + ~I) % 3", "IF ~P THEN ~I ELSE ~I", "~I \\div 2", "Cardinality(~S) % 3", "[$ \\in 0..2 |-> ~i][~I]",
		"CASE ~P -> ~I [] OTHER -> ~I", "CHOOSE $ \\in 0..2 : $ = 2 \\/ ~p", "[p |-> ~I, q |-> ~I].q",
		"[<<~I, ~I>> EXCEPT ![2] = (@ + ~I) % 3][2]", "Twice(~O, ~N)", "Reduce(LAMBDA $, $z : (~i + $z) % 3, ~S, ~I)",
		"LET $f[$ \\in 0..2] == IF $ = 0 THEN ~I ELSE ($f[$ - 1] + ~i) % 3 IN $f[~I]",
		"LET RECURSIVE $r(_) $r($) == IF $ = 0 THEN ~I ELSE (~i + $r($ - 1)) % 3 IN $r(~I)",
		"!Compose(~O, ~N)", "'~V'", "'~V'", "'After(~V)", "'[<<~V>> EXCEPT ![1] = After(@)][1]", "'!Later(~V, ~V, ~I)"},
	'S': {"{~I, ~I}", "1..~I", "~S \\cup ~S", "~S \\ {~I}", "~S \\cap ~S", "{$ \\in ~S : ~p}", "{~i : $ \\in ~S}", "(0..2) \\ ~S", "{$ \\in 0..2 : $ \\in ~S}", "'~H'"},
	'P': {"~I # ~I", "~I <= ~I", "~I = ~I", "~I \\in ~S", "~S \\subseteq ~S", "~S # ~S", "~P /\\ ~P", "~P \\/ ~P", "~P => ~P", "\\lnot ~P",
		"\\A $ \\in ~S : ~p", "\\E $ \\in ~S : ~p", "ENABLED ~E", "ENABLED ~E", "ENABLED ~E", "!Can(~E)", "!CanBe(~W, ~N)", "!CanAll(~E, ~E, ~N)",
		"'UNCHANGED ~V", "'~R'", "'~B", "'Grows(~V) /\\ \\lnot Grows(~V)", "'Grows(~V) \\/ Grows(~V)", "'<<~P>>_<<~V>>"},
	'X': {"#' = ~N", "#' \\in 0..2", "#' \\in 0..2", "#' \\in ~T", "UNCHANGED #", "~X \\/ ~X", "~G /\\ ~X", "Set(#, ~N)",
		"\\E $ \\in ~T : ~x", "\\A $ \\in {0, ~N} : ~x", "IF ~G THEN ~X ELSE ~X", "AnyOf(LAMBDA $ : #' = $, ~N, ~X)", "!Each(LAMBDA $ : ~x, ~N)",
		"LET $f == [$ \\in 0..2 |-> #' = $ \\/ ~x \\/ #' = ($ + 1) % 3] IN $f[~N] /\\ \\lnot $f[~N]",
		"LET $a == \\E $ \\in ~T : #' = $ \\/ #' = 2 - $ IN $a /\\ (\\lnot $a \\/ $a)"},
	'A': {"~Y", "~Y", "~Y /\\ ~Q", "~Y /\\ ~Q", "~G /\\ ~A", "~A \\/ ~A", "\\E $ \\in ~T : ~a", "IF ~G THEN ~A ELSE ~A", "~B /\\ ~Z",
		"~Z /\\ Grows(~W) /\\ \\lnot Grows(~W)"},
	'B': {"~A", "~A", "~A", "~B \\/ ~B", "~B /\\ ~B"},
	'F': {"WF_<<~U>>(~A)", "SF_<<~U>>(~A)", "WF_<<~V>>(~A)", "\\A $ \\in 0..1 : ~f", "~F /\\ ~F", "!Weak(~U, ~A)",
		"!Apply(LAMBDA $ : WF_<<~U>>(~Z /\\ $), ~A)"},
	'O': {"LAMBDA $ : ~n"},
	'C': {"LAMBDA $ : ~Z /\\ $", "LAMBDA $ : ~Z /\\ ($ \\/ ~G)", "LAMBDA $ : ENABLED (~Z /\\ $)"},
}

// configuredRules are further rules for a root module that has the constants Mode and On.
var configuredRules = map[byte][]string{
	'I': {"IF ~M THEN ~I ELSE ~I", "CASE ~M -> ~I [] ~M -> ~I [] OTHER -> ~I"},
	'P': {"~M /\\ ~P", "~P /\\ ~M", "~M \\/ ~P", "~M => ~P", "IF ~M THEN ~P ELSE ~P", "'UNCHANGED ~L", "'UNCHANGED ~L \\/ ~P"},
	'X': {"IF ~M THEN ~X ELSE ~X", "(~M /\\ ~X) \\/ ~X"},
	'A': {"IF ~M THEN ~A ELSE ~A", "CASE ~M -> ~A [] ~M -> ~A [] OTHER -> ~A", "(~M /\\ ~A) \\/ ~A", "(~M \\/ ~G) /\\ ~A",
		"(On => ~A) /\\ (\\lnot On => ~A)", "~Y /\\ (~M => ~Q)"},
	'F': {"WF_~L(~A)", "SF_~L(~A)", "~M => ~F", "IF ~M THEN ~F ELSE ~F"},
}

const util = `---- MODULE Util ----
EXTENDS Integers, FiniteSets
Twice(Op(_), n) == Op(Op(n))
After(v) == v'
Grows(v) == v' > v
Set(v, n) == v' = n
Can(A) == ENABLED A
CanBe(v, n) == ENABLED (v' = n)
Weak(v, A) == WF_v(A)
Apply(Op(_), A) == Op(A)
RECURSIVE Reduce(_, _, _), Compose(_, _), AnyOf(_, _, _), Each(_, _), CanAll(_, _, _)
Reduce(Op(_, _), S, sum) == IF S = {} THEN sum ELSE LET e == CHOOSE e \in S : TRUE IN Reduce(Op, S \ {e}, Op(e, sum))
Compose(Op(_), n) == IF n = 0 THEN Op(1) ELSE Compose(LAMBDA k : Op((k + n) % 3), n - 1)
AnyOf(Op(_), n, A) == IF n = 0 THEN A ELSE AnyOf(Op, n - 1, A \/ Op(n))
Each(Op(_), n) == IF n = 0 THEN Op(0) ELSE Each(LAMBDA k : Op(k) \/ Op(n), n - 1)
CanAll(A, B, n) == IF n = 0 THEN ENABLED A ELSE ENABLED B /\ CanAll(B, A \/ B, n - 1)
`

// beyondTLC is the part of module Util that TLC rejects.
const beyondTLC = `RECURSIVE Later(_, _, _)
Later(v, w, n) == IF n = 0 THEN v' ELSE Later(w, (v + 1) % 3, n - 1)
`

// An operator is a name that an expression can use. Its text has a symbol for each argument.
type operator struct {
	text   string
	result byte // J stands for an I with primes, and Y for an action that assigns some variables
	local  bool // it is a parameter, whose variables an ENABLED of this module may not assign
	fixed  bool // it is a parameter that cannot be primed
}

// A context describes what an expression may use.
type context struct {
	depth     int
	variables []string // the integer variables
	operators []operator
	target    string // of X
	constant  bool
	assigned  bool // all primed variables have values
	primed    bool
	tested    bool // the expression cannot assign variables
}

type generator struct {
	*rand.Rand
	forTLC     bool
	configured bool // the generator also uses configuredRules
	names      int
}

func (g *generator) pick(choices ...string) string { return choices[g.IntN(len(choices))] }

func (g *generator) fresh(prefix string) string {
	g.names++
	return fmt.Sprint(prefix, g.names)
}

func (c context) with(op operator) context {
	c.operators = append(slices.Clip(c.operators), op)
	return c
}

// expand replaces the symbols of a rule.
func (g *generator) expand(rule string, c context) string {
	c.depth--
	fresh := g.fresh("v")
	rule = strings.ReplaceAll(rule, "$", fresh)
	bound := operator{text: fresh, result: 'K'}
	if strings.Contains(rule, "LAMBDA") || strings.Contains(rule, "RECURSIVE") { // A parameter is not a constant.
		bound = operator{fresh, map[bool]byte{false: 'I', true: 'J'}[c.assigned], true, true}
	}
	var out strings.Builder
	for i := 0; i < len(rule); i++ {
		switch {
		case rule[i] == '#' && !strings.HasPrefix(rule[i:], "# "):
			out.WriteString(c.target)
		case rule[i] != '~':
			out.WriteByte(rule[i])
		case rule[i+1] >= 'a':
			i++
			out.WriteString(g.derive(rule[i]-'a'+'A', c.with(bound)))
		default:
			i++
			out.WriteString(g.derive(rule[i], c))
		}
	}
	return out.String()
}

// usable returns the operators that can stand for a symbol.
func (c context) usable(symbol byte) (texts []string) {
	results := map[byte]string{'I': "KI", 'P': "P", 'S': "S", 'A': "A", 'B': "BY", 'F': "F"}[symbol]
	if c.assigned {
		results += map[byte]string{'I': "J", 'P': "QAB"}[symbol]
	}
	for _, op := range c.operators {
		if strings.IndexByte(results, op.result) >= 0 && !(c.primed && op.fixed) && !(c.tested && op.local && op.result == 'B') && (!c.constant || op.result == 'K') &&
			(c.depth > 0 || !strings.Contains(op.text, "~")) {
			texts = append(texts, op.text)
		}
	}
	return texts
}

func (g *generator) derive(symbol byte, c context) string {
	switch symbol {
	case 'K', 'N', 'V', 'G', 'T', 'R', 'H':
		c.assigned, c.constant, c.primed = false, c.constant || symbol == 'K', c.primed || symbol == 'V' || symbol == 'R' || symbol == 'H'
		if symbol == 'V' && g.IntN(2) == 0 {
			return g.pick(c.variables...)
		}
		return g.derive("IIIPSPS"[strings.IndexByte("KNVGTRH", symbol)], c)
	case 'Q':
		c.assigned, c.tested = true, true
		return g.derive('P', c)
	case 'E', 'D':
		c.tested = c.tested && symbol == 'D'
		c.operators = slices.DeleteFunc(slices.Clone(c.operators), func(op operator) bool { return c.primed && op.fixed })
		for i := range c.operators {
			c.operators[i].fixed = c.operators[i].local
		}
		c.assigned, c.primed = false, false
		return g.derive('B', c)
	case 'W':
		return g.pick(c.variables...)
	case 'U':
		return "<<" + strings.Join(c.all(), ", ") + ">>"
	case 'L':
		all := c.all()
		return g.pick("<<"+strings.Join(all, ", ")+">>", "<<"+strings.Join(all[1:], ", ")+">>", "("+g.pick(all...)+")")
	case 'M':
		return "(" + g.pick("On", "\\lnot On", "Mode = 0", "Mode # 1", "Mode < 2", "Mode \\in {1, 2}") + ")"
	case 'Y', 'Z':
		return g.assignAll(c, symbol == 'Z')
	case 'O', 'C':
		return g.expand(g.pick(rules[symbol]...), c)
	case 'A', 'B':
		c.assigned = false
	}
	if known := c.usable(symbol); len(known) > 0 && (g.IntN(5) < 2 || c.depth <= 0 && g.IntN(4) > 0) {
		return g.expand(g.pick(known...), c)
	}
	if c.depth <= 0 || c.constant || g.IntN(5) == 0 {
		leaves := map[byte][]string{'I': {"0", "1", "2"}, 'S': {"0..2", "{~I}"}, 'P': {"~I # ~I", "~I <= ~I"},
			'X': {"#' = ~N", "#' \\in 0..2", "UNCHANGED #"}, 'A': {"~Y"}, 'B': {"~Y"}, 'F': {"WF_<<~U>>(~A)"}}[symbol]
		return "(" + g.expand(g.pick(leaves...), c) + ")"
	}
	choices := rules[symbol]
	if g.configured && configuredRules[symbol] != nil && g.IntN(3) == 0 {
		choices = configuredRules[symbol]
	}
	for {
		if rule := g.pick(choices...); (rule[0] != '\'' || c.assigned) && (!strings.Contains(rule[:2], "!") || !g.forTLC) {
			return "(" + g.expand(strings.TrimLeft(rule, "'!"), c) + ")"
		}
	}
}

// structured has the assignments of the variables that are not integers. The first allows any value.
var structured = map[string][]string{
	"f": {"\\E $ \\in 0..3 : f' = <<$ % 2, $ \\div 2>>", "f' = f", "f' = [f EXCEPT ![1 + (~N % 2)] = 1 - @]", "f' = [$ \\in 1..2 |-> ~n % 2]"},
	"h": {"\\E $ \\in 0..3 : h' = [$k \\in 0..1 |-> ($ \\div ($k + 1)) % 2]", "UNCHANGED h", "h' = [h EXCEPT ![~N % 2] = 1 - @]",
		"h' = [$ \\in 0..1 |-> ~n % 2]", "h' = [$ \\in 0..1 |-> (x + h[0] * h[1] + ~n + $) % 2]"},
	"s": {"s' \\subseteq {0, 1}", "UNCHANGED s", "s' = s \\cup {~N % 2}", "s' = s \\ {~N}", "s' = ~T \\cap {0, 1}"},
}

// all returns the variables of the module.
func (c context) all() []string {
	all := slices.Clone(c.variables)
	if slices.Contains(c.operators, operator{text: "f[1]", result: 'I'}) {
		all = append(all, "f")
	}
	if slices.Contains(c.operators, operator{text: "h[0]", result: 'I'}) {
		all = append(all, "h")
	}
	if slices.Contains(c.operators, operator{text: "s", result: 'S'}) {
		all = append(all, "s")
	}
	return all
}

// assignAll returns a conjunction that assigns each variable, with any value if free is set.
func (g *generator) assignAll(c context, free bool) string {
	all, free := c.all(), free || g.IntN(4) == 0
	g.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	var parts []string
	if !free && len(all) > 1 && g.IntN(4) == 0 {
		parts, all = []string{"UNCHANGED <<" + strings.Join(all[1:], ", ") + ">>"}, all[:1]
	}
	for _, c.target = range all {
		switch choices := structured[c.target]; {
		case choices != nil && free:
			parts = append(parts, "("+g.expand(choices[0], c)+")")
		case choices != nil:
			parts = append(parts, "("+g.expand(g.pick(choices...), c)+")")
		case free:
			parts = append(parts, c.target+"' \\in 0..2")
		default:
			parts = append(parts, g.derive('X', c))
		}
	}
	return "(" + strings.Join(parts, " /\\ ") + ")"
}

// A module is a generated module as its importers see it.
type module struct {
	name      string
	variables []string
	inherits  bool // its last variable is that of module Base
	operators []operator
	lines     []string
	context
}

func (g *generator) newModule(name string, inherits bool, variables ...string) *module {
	m := &module{name: name, inherits: inherits, lines: []string{"EXTENDS Util", "VARIABLES " + strings.Join(variables, ", ")}}
	if inherits {
		m.lines[0] += ", Base"
		variables = append(variables, "b")
	}
	for _, v := range variables {
		switch v {
		case "f":
			m.context = m.with(operator{text: "f[1]", result: 'I'}).with(operator{text: "f[1 + (~I % 2)]", result: 'I'})
		case "h": // Unlike f, it is not a sequence, so the compiler stores it differently.
			m.context = m.with(operator{text: "h[0]", result: 'I'}).with(operator{text: "h[~I % 2]", result: 'I'})
		case "s":
			m.context = m.with(operator{text: "s", result: 'S'})
		default:
			m.variables = append(m.variables, v)
			m.context = m.with(operator{text: v, result: 'I'}).with(operator{text: v, result: 'I'})
		}
	}
	m.context.variables, m.depth = m.variables, 2+g.IntN(2)
	if name != rootModule {
		m.lines = append(m.lines, "CONSTANTS Size, Shift(_)")
		m.context = m.with(operator{text: "Size", result: 'K'}).with(operator{text: "Shift(~I)", result: 'K'})
	}
	return m
}

func (m *module) export(op operator) { m.operators, m.context = append(m.operators, op), m.with(op) }

func (m *module) text() string {
	return "---- MODULE " + m.name + " ----\n" + strings.Join(m.lines, "\n") + "\n====\n"
}

// define adds a random definition.
func (g *generator) define(m *module, result byte) {
	name, c, kinds := g.fresh("D"), m.context, "KNNO"
	if result == 'Q' || result == 'J' {
		kinds += "VVV"
	}
	if !g.forTLC {
		kinds += "DDC"
	}
	var params, symbols []string
	for range g.IntN(3) {
		kind, p := kinds[g.IntN(len(kinds))], g.fresh("p")
		op := operator{p + map[byte]string{'O': "(~N)", 'C': "(~A)"}[kind], "KIIIBB"[strings.IndexByte("KNOVDC", kind)], kind != 'K', kind != 'K' && kind != 'V'}
		if c = c.with(op).with(op); kind == 'O' || kind == 'C' {
			p += "(_)"
		}
		params, symbols = append(params, p), append(symbols, "~"+string(kind))
	}
	head, call := name, name
	if len(params) > 0 {
		head, call = name+"("+strings.Join(params, ", ")+")", name+"("+strings.Join(symbols, ", ")+")"
	}
	symbol := result
	if c.assigned = result == 'J'; c.assigned {
		symbol, c.tested = 'I', true
	}
	m.lines = append(m.lines, head+" == "+g.derive(symbol, c))
	m.export(operator{text: call, result: result})
}

// instantiate adds an instance of inner to m.
func (g *generator) instantiate(m, inner *module) {
	name, c := g.fresh("M"), m.context
	c.depth, c.operators = 1, slices.DeleteFunc(slices.Clone(c.operators), func(op operator) bool { return op.text[0] == 'D' || strings.Contains(op.text, "!") })
	head, prefix, shared := name, name+"!", g.pick("0", "1", g.pick(m.variables...), g.derive('N', c))
	if g.IntN(4) == 0 {
		param := g.fresh("p")
		head, prefix, shared = name+"("+param+")", name+"(~V)!", param
	}
	with := []string{"Size <- " + g.derive('K', c), "Shift <- " + g.expand("LAMBDA $ : ($ + ~K) % 3", c)}
	renames, targets, style := true, []string{}, g.IntN(3)
	for i, v := range inner.variables {
		by := g.pick(shared, shared, g.pick(m.variables...), g.derive('N', c))
		if style == 0 && i < len(m.variables) {
			by = m.variables[i]
		}
		if v == "b" && m.inherits && g.IntN(3) > 0 {
			by = v
		} else {
			with = append(with, v+" <- "+by)
		}
		renames, targets = renames && slices.Contains(m.variables, by) && !slices.Contains(targets, by), append(targets, by)
	}
	statement, suffix := " == INSTANCE "+inner.name+" WITH "+strings.Join(with, ", "), ""
	if head == name && g.IntN(6) == 0 && !g.forTLC {
		prefix, suffix = "(LET $m"+statement+" IN $m!", ")"
	} else {
		m.lines = append(m.lines, head+statement)
	}
	for _, op := range inner.operators {
		if op.result == 'A' && renames && head == name {
			op.result = 'Y'
		} else if op.result == 'A' || op.result == 'Y' {
			op.result = 'Q'
		}
		if op.text = prefix + op.text + suffix; suffix == "" {
			m.export(op)
		} else {
			m.context = m.with(op)
		}
	}
}

func (g *generator) defineSome(m *module, results string) {
	for _, result := range []byte(results) {
		if g.IntN(4) > 0 {
			g.define(m, result)
		}
	}
}

func newGenerator(seed int) *generator {
	return &generator{Rand: rand.New(rand.NewPCG(uint64(seed), 45)), forTLC: seed%2 == 0}
}

// newRoot returns a root module, and the other modules. If nested is set, the root module has instances.
// Its variables are x, one of second, and sometimes that of module Base.
func (g *generator) newRoot(nested bool, second ...string) (*module, specification) {
	spec := specification{modules: map[string]string{
		"Util": util + map[bool]string{false: beyondTLC}[g.forTLC] + "====\n", "Base": "---- MODULE Base ----\nVARIABLE b\n====\n"}}
	base := nested && g.IntN(4) == 0
	var inner, mid *module
	if nested {
		inner = g.newModule("Inner", base, []string{"m", "n"}[:1+g.IntN(2)]...)
		g.defineSome(inner, "IJQAAPPF")
		mid = g.newModule("Mid", base && g.IntN(3) > 0, []string{"c", "d"}[:1+g.IntN(2)]...)
		g.instantiate(mid, inner)
		g.defineSome(mid, "QAPPFF")
		spec.modules["Inner"], spec.modules["Mid"] = inner.text(), mid.text()
	}
	variables := []string{"x", g.pick(second...)}
	root := g.newModule(rootModule, base && g.IntN(3) > 0, variables...)
	if nested {
		g.instantiate(root, mid)
		g.instantiate(root, []*module{inner, mid}[g.IntN(2)])
		g.defineSome(root, "IA")
	}
	var initial []string
	for _, v := range root.all() {
		initial = append(initial, v+map[string]string{"f": " = <<0, 1>>", "h": " = [k \\in 0..1 |-> k]", "s": " = {}"}[v])
		if structured[v] == nil {
			initial[len(initial)-1] += g.pick(" = 0", " \\in 0..2", " \\in {1, 2}")
		}
	}
	root.lines = append(root.lines, "Init == "+strings.Join(initial, " /\\ "))
	return root, spec
}

// imported returns a definition of an instance with the given result, or sometimes the fallback.
func (g *generator) imported(m *module, result byte, fallback string) string {
	var texts []string
	for _, op := range m.context.operators {
		if op.result == result && strings.Contains(op.text, "!") {
			texts = append(texts, op.text)
		}
	}
	return g.pick(append(texts, fallback)...)
}

// complete adds the given rules, which define Next and Fair, and then Spec and the properties.
// The subscript is that of Step. The result is the text of the module.
func (g *generator) complete(root *module, subscript string, behavior ...string) string {
	predicate := func() string { return g.imported(root, 'P', "~P") }
	for _, rule := range append(behavior,
		"Spec == Init /\\ [][Next]_<<~U>> /\\ Fair",
		"Inv == "+g.pick("~P", predicate(), predicate()+" = "+predicate())+" \\/ x = 3",
		"Step == [][~Q]_"+subscript, "Live == "+g.pick("[]<>(~P \\/ x = 3)", "<>[](~P \\/ x = 3)", "~F"), "Refines == "+g.imported(root, 'F', "~F"),
	) {
		root.lines = append(root.lines, g.expand(rule, root.context))
	}
	return root.text()
}

// generate returns a specification without constants and constraints. TLC can check those with even seeds.
func generate(seed int) specification {
	g := newGenerator(seed)
	root, spec := g.newRoot(true, "y", "y", "f", "s")
	root.depth++
	spec.modules[rootModule] = g.complete(root, "<<~U>>",
		"Next == ~A \\/ ~A", "Fair == "+g.pick("TRUE", "WF_<<~U>>(Next)", "WF_<<~U>>(Next)", "SF_<<~U>>(Next) /\\ ~F"))
	return spec
}

// partsOfNext names the actions of a configured specification whose steps are all steps of Next.
var partsOfNext = []string{"Next", "First", "Second"}

// generateConfigured is like generate, but adds constants that select branches, constraints,
// and more forms of fairness. Without nested, the result is smaller: it has no instances and only two variables.
func generateConfigured(seed int, nested bool) specification {
	g := newGenerator(seed)
	root, spec := g.newRoot(nested, "y", "y", "f", "h", "s")
	g.configured = true
	root.lines = append(root.lines, "CONSTANTS Mode, On")
	root.context = root.with(operator{text: "Mode", result: 'K'})
	spec.constants = map[string]any{"Mode": g.IntN(3), "On": g.IntN(2) == 0}
	spec.constraints = [][]string{nil, {stateConstraint}, {actionConstraint}, {stateConstraint, actionConstraint}}[g.IntN(4)]
	if nested {
		root.depth++
	}
	fair := func() string { return g.pick("WF", "WF", "SF") + "_~L(" + g.pick(partsOfNext...) + ")" }
	spec.modules[rootModule] = g.complete(root, "~L",
		"First == ~A", "Second == ~A", "Next == First \\/ Second"+g.pick("", "", " \\/ (~M /\\ ~Y)"),
		"Fair == "+g.pick("TRUE", "~F", fair(), fair(), fair()+" /\\ "+fair(), fair()+" /\\ "+fair(), fair()+" /\\ ~F"),
		"Within == "+g.pick("~W < 2", "~W # 1", "~M => ~W # 1", "x = 0 \\/ ~G"),
		"Allowed == "+g.pick("x' >= x", "~W' # ~K", "~M => ~W' <= x", "x' = x \\/ ~Q"))
	return spec
}
