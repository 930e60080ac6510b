package syntax

import "strings"

// Canonical names of operators that the parser treats specially.
const (
	And    = `\land`
	Or     = `\lor`
	Times  = `\times`
	Negate = "-."
)

type fixity uint8

const (
	prefix fixity = iota
	postfix
	infix     // not associative
	infixLeft // left-associative
)

// An operator has a range of precedences. Two operators whose ranges overlap
// need parentheses, unless they are the same left-associative operator.
type operator struct {
	name      string
	fixity    fixity
	low, high int
}

func (op *operator) isPrefix() bool  { return op != nil && op.fixity == prefix }
func (op *operator) isPostfix() bool { return op != nil && op.fixity == postfix }
func (op *operator) isInfix() bool   { return op != nil && op.fixity >= infix }

// tighterThan reports whether op binds more tightly than other. A prefix operator wins a tie, so SUBSET S \ T
// means (SUBSET S) \ T, as in TLC 1.7.4. Current TLC rejects that expression, but public models use it.
func (op *operator) tighterThan(other *operator) bool {
	return op.low > other.high || op.isPrefix() && op.low == other.high
}

// precedences lists the operators, separated by commas. The first spelling of
// each operator is canonical.
var precedences = []struct {
	low, high int
	fixity    fixity
	operators string
}{
	{1, 1, infix, `=> ⇒`},
	{2, 2, infix, `\equiv <=> ≡ ⇔, ~> ↝, -+-> ⇸`},
	{3, 3, infixLeft, `\land /\ ∧, \lor \/ ∨`},
	{4, 4, prefix, `\lnot ~ \neg ¬`},
	{4, 15, prefix, `[] □, <> ◇, ENABLED, UNCHANGED`},
	{5, 5, infix, `=, /= # ≠, <, >, \leq <= =< ≤, \geq >= ≥, \in ∈, \notin ∉,
		\subset ⊂, \subseteq ⊆, \supset ⊃, \supseteq ⊇,
		\sqsubset ⊏, \sqsubseteq ⊑, \sqsupset ⊐, \sqsupseteq ⊒,
		\prec ≺, \preceq ⪯, \succ ≻, \succeq ⪰, \ll ≪, \gg ≫,
		\approx ≈, \asymp ≍, \cong ≅, \doteq ≐, \propto ∝, \sim ∼, \simeq ≃,
		|- ⊢, |= ⊨, -| ⊣, =| ⫤, := ≔, ::= ⩴`},
	{5, 14, infixLeft, `\cdot ⋅`},
	{6, 6, infixLeft, `@@`},
	{7, 7, infix, `:>, <:`},
	{8, 8, prefix, `SUBSET, UNION`},
	{8, 8, infix, `\`},
	{8, 8, infixLeft, `\intersect \cap ∩, \union \cup ∪`},
	{9, 9, prefix, `DOMAIN`},
	{9, 9, infix, `.. ‥, ... …`},
	{9, 13, infix, `!! ‼`},
	{9, 13, infixLeft, `##, $, $$, ?? ⁇, \sqcap ⊓, \sqcup ⊔, \uplus ⊎`},
	{9, 14, infix, `\wr ≀`},
	{10, 10, infixLeft, `+, ++, \oplus (+) ⊕`},
	{10, 11, infix, `%`},
	{10, 11, infixLeft, `%%, |, || ‖`},
	{10, 13, infixLeft, `\times \X ×`},
	{11, 11, infixLeft, `-, --, \ominus (-) ⊖`},
	{12, 12, prefix, `-.`},
	{13, 13, infix, `/, //, \div ÷, \oslash (/) ⊘`},
	{13, 13, infixLeft, `*, **, &, &&, \o \circ ∘, \odot (.) ⊙, \otimes (\X) ⊗, \bigcirc ◯, \bullet ●, \star ⋆`},
	{14, 14, infix, `^, ^^`},
	{15, 15, postfix, `', ^+ ⁺, ^*, ^#`},
}

// Canonical returns the name that the syntax tree uses for a spelling of an
// operator. It returns other names unchanged.
func Canonical(spelling string) string {
	if op := lexemes[spelling].op; op != nil {
		return op.name
	}
	return spelling
}

// synonyms splits a table into its entries, and each entry into its spellings.
func synonyms(table string) [][]string {
	var entries [][]string
	for entry := range strings.SplitSeq(table, ",") {
		entries = append(entries, strings.Fields(entry))
	}
	return entries
}
