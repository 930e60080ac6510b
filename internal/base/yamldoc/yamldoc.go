// Package yamldoc parses YAML text into documents. It is the only caller of go-yaml's
// parser, and works around the parser's faults: the parser drops the documents after an
// empty one, refuses some valid input, and panics on some invalid input.
package yamldoc

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"mc/internal/base/textenc"
)

// Error says why a text was refused.
type Error struct {
	Line, Column int // 0 if the place is unknown
	Message      string
	IsSyntax     bool // Message is the parser's, and may quote the text
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Message) }

// A Limit receives every token with its nesting depth before the parser does. It returns
// the reason to refuse the text, or "". The parser needs memory in proportion to the square
// of the depth, and time in proportion to the square of the keys in a mapping.
type Limit func(t *token.Token, depth int) string

// Parse returns the documents of a text from [textenc.Decode], except for the empty ones.
// The documents have no comments, and may repeat a key. isValid is the result of [textenc.IsValid] for the file.
func Parse(text string, isValid bool, limit Limit) (documents []ast.Node, failure *Error) {
	defer func() {
		if recover() != nil {
			documents, failure = nil, &Error{Message: "check the indentation and brackets", IsSyntax: true}
		}
	}()
	if i := strings.IndexByte(text, 0); i >= 0 {
		return nil, encodingError(text, i)
	}
	tokens := lexer.Tokenize(text)
	var n nesting
	for i, t := range tokens {
		if why := limit(t, n.after(tokens, i)); why != "" {
			return nil, &Error{Line: t.Position.Line, Column: t.Position.Column, Message: why}
		}
		if line := undecodedLine(t); line != "" && !isValid {
			return nil, encodingError(text, max(0, strings.Index(text, line)))
		}
	}
	for _, document := range split(tokens) {
		file, err := parser.Parse(withoutEmptyTags(document), 0, parser.AllowDuplicateMapKey())
		if err != nil {
			return nil, syntaxError(err)
		}
		for _, parsed := range file.Docs {
			if parsed.Body != nil {
				documents = append(documents, parsed.Body)
			}
		}
	}
	return documents, nil
}

// undecodedLine returns the first line of a token that is in another encoding, or "".
// Comments are exempt, including those of a file that a block scalar embeds.
func undecodedLine(t *token.Token) string {
	for line := range strings.Lines(t.Origin) {
		line = strings.TrimSpace(line)
		isComment := t.Type == token.CommentType || strings.HasPrefix(line, "#")
		if !isComment && textenc.Check(line) != nil {
			return line
		}
	}
	return ""
}

func encodingError(text string, offset int) *Error {
	return &Error{Line: 1 + strings.Count(text[:offset], "\n"), Column: 1, Message: textenc.ErrNotUTF8.Error()}
}

func syntaxError(err error) *Error {
	if located, ok := errors.AsType[yaml.Error](err); ok && located.GetToken() != nil {
		at := located.GetToken().Position
		return &Error{at.Line, at.Column, located.GetMessage(), true}
	}
	return &Error{Message: err.Error(), IsSyntax: true}
}

// split returns the tokens of each document that has content, without comments, directives and markers.
func split(tokens token.Tokens) (documents []token.Tokens) {
	var current token.Tokens
	directiveLine := 0
	for i, t := range tokens {
		switch {
		case isMarker(t):
			documents, current = append(documents, current), nil
		case t.Type == token.DirectiveType && current == nil:
			directiveLine = t.Position.Line
		case t.Type == token.CommentType, t.Position.Line == directiveLine, isBlankAfterEmptyBlock(tokens, i):
		default:
			current = append(current, t)
		}
	}
	return slices.DeleteFunc(append(documents, current), func(d token.Tokens) bool { return d == nil })
}

// isMarker reports whether t starts or ends a document.
func isMarker(t *token.Token) bool {
	return t.Type == token.DocumentHeaderType || t.Type == token.DocumentEndType
}

// isBlankAfterEmptyBlock reports whether token i holds the blank lines after an empty block
// scalar. The lexer emits them as a second scalar if a comment follows (go-yaml issue 824).
func isBlankAfterEmptyBlock(tokens token.Tokens, i int) bool {
	isBlank := func(t *token.Token) bool { return t.Type == token.StringType && strings.TrimSpace(t.Value) == "" }
	return i > 0 && isBlank(tokens[i-1]) && isBlank(tokens[i])
}

// withoutEmptyTags removes each tag that has no value, as in "ports: !reset". The parser
// would take the following keys for its value.
func withoutEmptyTags(tokens token.Tokens) (kept token.Tokens) {
	var n nesting
	for i, t := range tokens {
		n.after(tokens, i)
		if t.Type != token.TagType || hasValue(tokens, i, &n) {
			kept = append(kept, t)
		}
	}
	return kept
}

// hasValue reports whether a value follows the tag at i, whose nesting is n.
func hasValue(tokens token.Tokens, i int, n *nesting) bool {
	if i+1 == len(tokens) {
		return false
	}
	next := tokens[i+1]
	return i == 0 || next.Position.Line == tokens[i].Position.Line || n.continues(tokens[i-1], next)
}
