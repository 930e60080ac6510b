package specfile

import (
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"mc/internal/base/lazyregexp"
)

// Expression is a value that a TLA+ module would parse: a predicate, a lemma or the value of a constant.
type Expression struct {
	Place Place
	Text  string // as YAML decodes it

	// Written is the text with its line breaks and columns in the file. It keeps each
	// backslash that may belong to a TLA+ operator.
	Written string

	Comment    string // the YAML comment that ends an unquoted value, with its #
	HasEscape  bool   // YAML has taken the backslash of an operator for an escape sequence
	IsConstant bool
}

// Expressions returns the expressions of the spec's file.
func (s *Spec) Expressions() []Expression { return s.expressions }

// expression reads a scalar that may be TLA+, and records how the file has it.
func (d *decoder) expression(path string, n ast.Node, what string, isConstant bool) (string, bool) {
	text, ok := d.want(path, n, what)
	if !ok {
		return "", false
	}
	t := n.GetToken()
	e := Expression{Place: d.place(n), Text: text, IsConstant: isConstant}
	margin := strings.Repeat(" ", max(0, e.Place.Column-1))
	switch block, isBlock := n.(*ast.LiteralNode); {
	case isBlock && block.Value != nil:
		e.Written = block.Value.GetToken().Origin
	case t.Type == token.SingleQuoteType:
		quoted := strings.TrimSpace(t.Origin)
		e.Written = margin + " " + strings.ReplaceAll(quoted[1:len(quoted)-1], "''", "'")
	case t.Type == token.DoubleQuoteType:
		e.Written, e.HasEscape = d.doubleQuoted(t)
		e.Written = margin + " " + e.Written
	default:
		plain := strings.TrimSpace(t.Origin)
		e.Written = margin + plain
		lastLine := e.Place.Line + strings.Count(plain, "\n")
		if next := t.Next; next != nil && next.Type == token.CommentType && next.Position.Line == lastLine {
			e.Comment = strings.TrimSpace("#" + next.Value)
		}
	}
	d.spec.expressions = append(d.spec.expressions, e)
	return text, true
}

var (
	escapeSequence = lazyregexp.New(`(?s)/\\\n|\\\n[ \t]*(\\ )?|\\(notin|neg|times|.)`)

	// intendedEscapes are the escape sequences that cannot start a TLA+ operator.
	intendedEscapes = map[string]string{`\\`: `\`, `\"`: `"`, `\n`: "\n", `\r`: "\r", `\t`: "\t"}
)

// doubleQuoted returns the text between the quotes of t, in which only the intended escape sequences
// are decoded, and continued lines are joined. It also reports whether any backslash may belong to an operator.
func (d *decoder) doubleQuoted(t *token.Token) (written string, hasEscape bool) {
	quoted := strings.TrimSpace(t.Origin)
	if isCopy := strings.Contains(d.spec.Text, quoted); !isCopy { // The lexer omits the digits of \u2227, which only programs write.
		return t.Value, false
	}
	written = escapeSequence.ReplaceAllStringFunc(quoted[1:len(quoted)-1], func(sequence string) string {
		if character, ok := intendedEscapes[sequence]; ok {
			return character
		}
		hasEscape = true
		if rest, isContinued := strings.CutPrefix(sequence, "\\\n"); isContinued { // A line may also end in /\, which stays.
			_, escapedSpace, _ := strings.Cut(rest, `\`)
			return escapedSpace
		}
		return sequence
	})
	return written, hasEscape
}
