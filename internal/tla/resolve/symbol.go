package resolve

import (
	"fmt"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
)

// A module is a bound module, top-level or nested.
type module struct {
	name        string
	tree        *syntax.Module
	scope       *scope
	library     bool      // built in
	declared    []*symbol // constants and variables, including those from EXTENDS
	assumptions []*symbol // including those from EXTENDS
	instances   []*instance
	// A top-level module lists the files that it and its nested modules import.
	extends, instantiates []string
}

type symbolKind uint8

const (
	definitionSymbol symbolKind = iota
	constantSymbol
	variableSymbol
	parameterSymbol // also a bound identifier or @
	languageSymbol  // an operator of the language itself
	argumentSymbol  // an unnamed definition for a LAMBDA or substituted expression
	instanceSymbol  // the I of I == INSTANCE M
	moduleSymbol    // a nested module
)

// A symbol is something that a name can denote.
type symbol struct {
	kind   symbolKind
	name   string
	span   source.Span // of the name
	module *module     // that contains the symbol; for a moduleSymbol, the nested module
	let    *scope      // the LET that contains the symbol, if any
	params []*symbol
	// body is nil for a RECURSIVE operator that is not yet defined, and for an
	// import from an instance without parameters.
	body   *term
	extent source.Span // of the whole definition
	unit   syntax.Unit // of an operator or function definition

	// An instance imports the definition target as a new symbol.
	via    *instance
	target *symbol

	local     bool // LOCAL
	function  bool // defined as f[x \in S]
	replaced  bool // the body calls a replacement from the configuration
	disabled  bool // the configuration has replaced an action by FALSE
	recursive bool // declared RECURSIVE
	theorem   bool
	primitive bool // body is one node that takes the arguments as its own
	shadows   bool // hides a name from a community module
	used      bool // tracked for @, and for a RECURSIVE operator before its definition
}

// origin returns the definition that s imports through any number of instances.
func (s *symbol) origin() *symbol {
	for s.target != nil {
		s = s.target
	}
	return s
}

func (s *symbol) isDeclared() bool { return s.kind == constantSymbol || s.kind == variableSymbol }

// firstOrder reports whether no parameter of s is an operator.
func (s *symbol) firstOrder() bool {
	for _, p := range s.params {
		if len(p.params) > 0 {
			return false
		}
	}
	return true
}

// placeholders returns the parameters of an operator declared as F(_, _).
func placeholders(arity int) []*symbol {
	params := make([]*symbol, arity)
	for i := range params {
		params[i] = &symbol{kind: parameterSymbol, name: fmt.Sprintf("arg%d", i+1)}
	}
	return params
}

// A term is a bound expression before instantiation. It has the shape of an
// ir.Expr, except that ir.Call stands for the use of any symbol. Terms may be shared.
type term struct {
	op      ir.Op
	number  int32
	span    source.Span
	text    string
	symbol  *symbol // ir.Call, ir.Lambda and instanceOp
	let     *scope
	args    []*term
	bounds  []bound
	fields  []string
	updates []update
}

// The kinds of term that the IR lacks.
const (
	labelOp    = ir.Unsupported + 1 + iota // text(bounds[0].names) :: args[0]
	instanceOp                             // symbol.target applied to args within symbol.via
	sequentOp                              // ASSUME args[:n-1] PROVE args[n-1], or a NEW with its set
)

type bound struct {
	names []*symbol
	tuple bool
	set   *term
}

type update struct {
	path  []*term
	at    *symbol
	value *term
}

func call(at source.Span, s *symbol, args ...*term) *term {
	return &term{op: ir.Call, span: at, symbol: s, args: args}
}

// references returns arguments that pass params on unchanged.
func references(at source.Span, params []*symbol) []*term {
	args := make([]*term, len(params))
	for i, p := range params {
		args[i] = call(at, p)
	}
	return args
}

func (t *term) unlabeled() *term {
	for t.op == labelOp {
		t = t.args[0]
	}
	return t
}

func (t *term) boundNames() []*symbol {
	var names []*symbol
	for _, b := range t.bounds {
		names = append(names, b.names...)
	}
	return names
}

// passesOperator reports whether t is an operator that is passed by name.
func (t *term) passesOperator() bool {
	return t.op == ir.Call && len(t.args) < len(t.symbol.params)
}
