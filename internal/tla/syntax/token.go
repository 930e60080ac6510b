package syntax

import "mc/internal/tla/source"

// A TokenKind classifies tokens.
type TokenKind uint8

// The kinds of tokens.
const (
	EndOfInput TokenKind = iota
	Identifier
	Keyword
	Punctuation
	Operator
	NumberLiteral
	DecimalLiteral
	StringLiteral
	StepName // <1>a in a proof

	invalid  // the place of a lexical error
	boundary // stands for a token that the current expression may not consume
)

// A Token is a lexical unit of a module or configuration.
type Token struct {
	Span source.Span
	Text string // the canonical spelling; a string literal keeps its quotes
	Kind TokenKind

	startsDefinition bool
	column           int32     // for aligning bullets; see lexer.advance
	op               *operator // nil unless Kind is Operator
}

// IsWord reports whether t is an identifier or a reserved word.
func (t Token) IsWord() bool {
	return t.Kind == Identifier || t.Kind == Keyword || t.Kind == Operator && isLetter(t.Text[0])
}

// String describes t for an error message.
func (t Token) String() string {
	switch t.Kind {
	case EndOfInput:
		return "the end of the input"
	case StringLiteral:
		return "the string " + t.Span.Summary(40)
	}
	if t.Text == moduleEnd {
		return "the end of the module"
	}
	return `"` + t.Span.Summary(40) + `"`
}

func (t Token) ident() Ident { return Ident{t.Span, t.Text} }

// isBullet reports whether t can start a list item. The spellings \land and
// \lor cannot.
func (t Token) isBullet() bool {
	return (t.Text == And || t.Text == Or) && t.Span.Text() != t.Text
}

// Canonical spellings of the tokens that vary in length.
const (
	moduleStart = "---- MODULE"
	moduleEnd   = "===="
	separator   = "----"
)

// These tables have the same format as those in precedences.
const (
	keywords = `ACTION ACTIONS, ASSUME, ASSUMPTION, AXIOM, BY, CASE, CHOOSE, CONSTANT CONSTANTS,
		DEF DEFS, DEFINE, ELSE, EXCEPT, EXTENDS, HAVE, HIDE, IF, IN, INSTANCE, LAMBDA, LET, LOCAL,
		MODULE, NEW, OBVIOUS, OMITTED, ONLY, OTHER, PICK, PROOF, PROVE, QED, RECURSIVE, SF_, STATE,
		SUFFICES, TAKE, TEMPORAL TEMPORALS, THEN, THEOREM COROLLARY LEMMA PROPOSITION, USE,
		VARIABLE VARIABLES, WF_, WITH, WITNESS`
	punctuation = `(, ), [, ], ]_, {, }, << ⟨, >> ⟩, >>_ ⟩_, :, :: ∷, ., _, !, @, == ≜,
		-> →, <- ←, |-> ↦, \A \forall ∀, \E \exists ∃, \AA, \EE`
	numberSets = `Nat ℕ, Int ℤ, Real ℝ`
)

// lexemes maps each fixed spelling to its token. It is never modified.
var lexemes = func() map[string]Token {
	table := make(map[string]Token, 320)
	add := func(kind TokenKind, op *operator, entries ...[]string) {
		for _, spellings := range entries {
			for _, s := range spellings {
				table[s] = Token{Text: spellings[0], Kind: kind, op: op}
			}
		}
	}
	add(Keyword, nil, synonyms(keywords)...)
	add(Keyword, nil, []string{"ASSUME", "[]ASSUME"}, []string{"PROVE", "[]PROVE"})
	add(Punctuation, nil, synonyms(punctuation)...)
	add(Punctuation, nil, []string{","})
	add(Identifier, nil, synonyms(numberSets)...)
	for _, row := range precedences {
		for _, spellings := range synonyms(row.operators) {
			add(Operator, &operator{spellings[0], row.fixity, row.low, row.high}, spellings)
		}
	}
	return table
}()
