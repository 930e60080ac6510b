package syntax

import (
	"math/big"

	"mc/internal/tla/source"
)

// A Node is a part of the syntax tree.
type Node interface{ Where() source.Span }

// A Unit is a statement of a module or a LET.
type Unit interface {
	Node
	unit()
}

// An Expr is an expression or an operator argument.
type Expr interface {
	Node
	expr()
}

// An Ident is an identifier, or the canonical spelling of an operator symbol.
type Ident struct {
	source.Span
	Name string
}

// A Param declares a name with an arity: x, F(_, _) or _ + _.
type Param struct {
	Ident
	Arity int
}

// A Bound introduces bound variables: x, y \in S or <<x, y>> \in S.
type Bound struct {
	source.Span
	Names []Ident
	Tuple bool
	Set   Expr // nil if the variables are unbounded
}

// Units.
type (
	// A Module is a top-level or nested module.
	Module struct {
		source.Span
		Name    Ident
		Extends []Ident
		Units   []Unit

		// Words lists the distinct identifiers, keywords, numerals and symbols
		// of a top-level module by first appearance, and Strings lists the
		// values of its string literals. Both include proofs. TLC's order of
		// strings and record fields derives from these two lists.
		Words, Strings []string
		// Misaligned is set only in a top-level module.
		Misaligned []Misaligned
	}

	// Variables is a VARIABLE statement.
	Variables struct {
		source.Span
		Names []Ident
	}

	// Constants is a CONSTANT statement.
	Constants struct {
		source.Span
		Params []Param
	}

	// Recursive is a RECURSIVE statement.
	Recursive struct {
		source.Span
		Params []Param
	}

	// An OperatorDef is Name(Params) == Body, or a definition of a symbol.
	OperatorDef struct {
		source.Span
		Local  bool
		Name   Ident
		Params []Param
		Body   Expr
	}

	// A FunctionDef is Name[Bounds] == Body.
	FunctionDef struct {
		source.Span
		Local  bool
		Name   Ident
		Bounds []Bound
		Body   Expr
	}

	// An Instance is Name(Params) == INSTANCE Module WITH With.
	Instance struct {
		source.Span
		Local  bool
		Name   Ident // zero for an unnamed instance
		Params []Param
		Module Ident
		With   []Substitution
	}

	// An Assume is an ASSUME, ASSUMPTION or AXIOM statement.
	Assume struct {
		source.Span
		Axiom bool  // TLC does not check axioms
		Name  Ident // may be zero
		Body  Expr
	}

	// A Theorem is a THEOREM, LEMMA, PROPOSITION or COROLLARY. The tree omits
	// its proof, as it omits USE and HIDE statements.
	Theorem struct {
		source.Span
		Name Ident // may be zero
		Body Expr  // may be an *AssumeProve
	}
)

// A Substitution is Name <- Value.
type Substitution struct {
	Name  Ident
	Value Expr
}

// Expressions. Parentheses have no node.
type (
	// An Apply is a name with its arguments, if any: x, TRUE, F(a), a + b, ~a,
	// x', UNCHANGED x, or a bare symbol passed as an operator argument. The
	// product A \X B \X C is one Apply with three arguments. Infix /\ and \/
	// have two.
	Apply struct {
		source.Span
		Op   Ident
		Args []Expr
	}

	// A Qualified is a name with at least two parts: I(a)!Op(b), or a
	// subexpression name such as Inv!2 or Next!lab(x).
	Qualified struct {
		source.Span
		Parts []Selector
	}

	// A Number is a natural number in any radix.
	Number struct {
		source.Span
		Value *big.Int
	}

	// A Decimal is a number with a fraction.
	Decimal struct{ source.Span }

	// A String is a string literal with its escape sequences decoded.
	String struct {
		source.Span
		Value string
	}

	// At is the @ of an EXCEPT.
	At struct{ source.Span }

	// A Junction is a bulleted list.
	Junction struct {
		source.Span
		Op    string // And or Or
		Items []Expr
	}

	// A Quantifier is Op Bounds : Body.
	Quantifier struct {
		source.Span
		Op     string // `\A`, `\E`, `\AA` or `\EE`
		Bounds []Bound
		Body   Expr
	}

	// A Choose is CHOOSE Bound : Body.
	Choose struct {
		source.Span
		Bound Bound
		Body  Expr
	}

	// An If is IF Cond THEN Then ELSE Else.
	If struct {
		source.Span
		Cond, Then, Else Expr
	}

	// A Case is CASE Arms [] OTHER -> Other.
	Case struct {
		source.Span
		Arms  []Arm
		Other Expr // may be nil
	}

	// A Let is LET Defs IN Body.
	Let struct {
		source.Span
		Defs []Unit // *OperatorDef, *FunctionDef, *Recursive or named *Instance
		Body Expr
	}

	// A Lambda is LAMBDA Params : Body.
	Lambda struct {
		source.Span
		Params []Param
		Body   Expr
	}

	// A SetEnum is {Elems}.
	SetEnum struct {
		source.Span
		Elems []Expr
	}

	// A SetFilter is {Bound : Pred}.
	SetFilter struct {
		source.Span
		Bound Bound
		Pred  Expr
	}

	// A SetMap is {Body : Bounds}.
	SetMap struct {
		source.Span
		Body   Expr
		Bounds []Bound
	}

	// A Tuple is <<Elems>>.
	Tuple struct {
		source.Span
		Elems []Expr
	}

	// A Function is [Bounds |-> Body].
	Function struct {
		source.Span
		Bounds []Bound
		Body   Expr
	}

	// A FunctionSet is [Domain -> Range].
	FunctionSet struct {
		source.Span
		Domain, Range Expr
	}

	// An Index is Func[Args].
	Index struct {
		source.Span
		Func Expr
		Args []Expr
	}

	// A Record is [a |-> x, b |-> y].
	Record struct {
		source.Span
		Fields []Field
	}

	// A RecordSet is [a : S, b : T].
	RecordSet struct {
		source.Span
		Fields []Field
	}

	// A Dot is Record.Field.
	Dot struct {
		source.Span
		Record Expr
		Field  Ident
	}

	// An Except is [Func EXCEPT Updates].
	Except struct {
		source.Span
		Func    Expr
		Updates []Update
	}

	// A Subscripted is [Action]_Sub, or <<Action>>_Sub if Angle is set.
	Subscripted struct {
		source.Span
		Angle       bool
		Action, Sub Expr
	}

	// A Fairness is WF_Sub(Action), or SF_Sub(Action) if Strong is set.
	Fairness struct {
		source.Span
		Strong      bool
		Sub, Action Expr
	}

	// A Label is Name(Params) :: Body.
	Label struct {
		source.Span
		Name   Ident
		Params []Ident
		Body   Expr
	}

	// An AssumeProve is the statement ASSUME Assumptions PROVE Goal.
	AssumeProve struct {
		source.Span
		Assumptions []Expr // may include *New and *AssumeProve
		Goal        Expr
	}

	// A New declares a name in an AssumeProve.
	New struct {
		source.Span
		Kind  string // "CONSTANT", "VARIABLE", "STATE", "ACTION" or "TEMPORAL"
		Param Param
		Set   Expr // may be nil
	}
)

// A Selector is one part of a Qualified name. Its Name is an identifier, an
// operator symbol, a decimal numeral, one of "<<", ">>", ":" and "@", or empty
// for a bare argument list as in Op!(a, b).
type Selector struct {
	Ident
	Args []Expr
}

// An Arm is Guard -> Value in a CASE.
type Arm struct{ Guard, Value Expr }

// A Field is one component of a Record or RecordSet.
type Field struct {
	Name  Ident
	Value Expr
}

// An Update is !Path = Value in an EXCEPT. In Path, .a becomes a *String and
// [x, y] becomes a *Tuple.
type Update struct {
	source.Span
	Path  []Expr
	Value Expr
}

func (*Module) unit()      {}
func (*Variables) unit()   {}
func (*Constants) unit()   {}
func (*Recursive) unit()   {}
func (*OperatorDef) unit() {}
func (*FunctionDef) unit() {}
func (*Instance) unit()    {}
func (*Assume) unit()      {}
func (*Theorem) unit()     {}

func (*Apply) expr()       {}
func (*Qualified) expr()   {}
func (*Number) expr()      {}
func (*Decimal) expr()     {}
func (*String) expr()      {}
func (*At) expr()          {}
func (*Junction) expr()    {}
func (*Quantifier) expr()  {}
func (*Choose) expr()      {}
func (*If) expr()          {}
func (*Case) expr()        {}
func (*Let) expr()         {}
func (*Lambda) expr()      {}
func (*SetEnum) expr()     {}
func (*SetFilter) expr()   {}
func (*SetMap) expr()      {}
func (*Tuple) expr()       {}
func (*Function) expr()    {}
func (*FunctionSet) expr() {}
func (*Index) expr()       {}
func (*Record) expr()      {}
func (*RecordSet) expr()   {}
func (*Dot) expr()         {}
func (*Except) expr()      {}
func (*Subscripted) expr() {}
func (*Fairness) expr()    {}
func (*Label) expr()       {}
func (*AssumeProve) expr() {}
func (*New) expr()         {}
