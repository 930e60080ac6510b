package resolve

import (
	"iter"
	"maps"
	"slices"

	"mc/internal/tla/ir"
)

// A scope holds the names of a module, LET, parameter list or binder. The names
// from a named instance are stored whole, as "I!Op".
type scope struct {
	outer     *scope
	symbols   map[string]*symbol
	order     []string
	strengths map[string]strength // of the names that are not firm
}

// A strength says how a name resists another definition with the same name.
type strength uint8

const (
	firm strength = iota
	// A weak name came from a built-in community module. These modules
	// gain names with each release, so a user's definition may hide one.
	weak
	// A retired name is one that only older versions of TLC export: those of module TLC through Bags, and
	// TLCExt!Trace. A model may use it, and any other definition or import takes its place.
	retired
)

func newScope(outer *scope) *scope {
	return &scope{outer: outer, symbols: map[string]*symbol{}}
}

// find returns the symbol with the name, or nil, and the strength of the name.
func (sc *scope) find(name string) (*symbol, strength) {
	for ; sc != nil; sc = sc.outer {
		if s := sc.symbols[name]; s != nil {
			return s, sc.strengths[name]
		}
	}
	return nil, firm
}

func (sc *scope) lookup(name string) *symbol {
	s, _ := sc.find(name)
	return s
}

func (sc *scope) put(s *symbol, held strength) {
	if sc.symbols[s.name] == nil {
		sc.order = append(sc.order, s.name)
	}
	sc.symbols[s.name] = s
	delete(sc.strengths, s.name)
	if held != firm {
		if sc.strengths == nil {
			sc.strengths = map[string]strength{}
		}
		sc.strengths[s.name] = held
	}
}

// all yields the symbols of this scope alone, in the order of their insertion.
func (sc *scope) all() iter.Seq[*symbol] {
	return func(yield func(*symbol) bool) {
		for _, name := range sc.order {
			if !yield(sc.symbols[name]) {
				return
			}
		}
	}
}

// names returns the visible names, innermost first.
func (sc *scope) names() []string {
	var names []string
	for ; sc != nil; sc = sc.outer {
		names = append(names, sc.order...)
	}
	return names
}

// moduleKey is the name of a nested module in a scope. Modules and operators
// have separate name spaces.
func moduleKey(name string) string { return "MODULE " + name }

// languageOperators lists the operators that need no module, by arity.
var languageOperators = [...]map[string]ir.Op{
	{"TRUE": ir.Bool, "FALSE": ir.Bool, "BOOLEAN": ir.Booleans, "STRING": ir.Strings},
	{
		`\lnot`: ir.Not, "SUBSET": ir.PowerSet, "UNION": ir.BigUnion, "DOMAIN": ir.Domain,
		"'": ir.Prime, "UNCHANGED": ir.Unchanged, "ENABLED": ir.Enabled, "[]": ir.Always, "<>": ir.Eventually,
	},
	{
		`\land`: ir.And, `\lor`: ir.Or, "=>": ir.Implies, `\equiv`: ir.Equiv, "=": ir.Eq, "/=": ir.NotEq,
		`\in`: ir.In, `\notin`: ir.NotIn, `\subseteq`: ir.SubsetEq, `\union`: ir.Union,
		`\intersect`: ir.Intersect, `\`: ir.Difference, `\times`: ir.Product,
		"~>": ir.LeadsTo, "-+->": ir.WhilePlus, `\cdot`: ir.Compose,
	},
}

func languageScope() *scope {
	sc := newScope(nil)
	for arity, operators := range languageOperators {
		params := placeholders(arity)
		for _, name := range slices.Sorted(maps.Keys(operators)) {
			sc.put(&symbol{kind: languageSymbol, name: name, params: params, primitive: true, body: &term{op: operators[name]}}, firm)
		}
	}
	sc.symbols["TRUE"].body.number = 1
	return sc
}
