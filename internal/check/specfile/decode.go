package specfile

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"mc/internal/base/lazyregexp"
	"mc/internal/base/textenc"
	"mc/internal/base/yamldoc"
	"mc/model"
)

// Parse reads a spec. The error, if any, is Problems: all that is wrong with
// its form.
func Parse(file string, data []byte) (*Spec, error) {
	if len(data) > maxFile {
		return nil, &Problem{Place: Place{File: file}, Message: fmt.Sprintf("is larger than %d KiB, the limit for a spec file", maxFile>>10)}
	}
	text := textenc.Decode(data)
	d := newDecoder(file, text)
	body, problem := d.body(text, textenc.IsValid(data))
	if problem != nil {
		return nil, problem
	}
	spec := New("", Place{File: file})
	delete(spec.places, "model")
	spec.Text = text
	spec.Hash = "sha256:" + textenc.Digest(data)
	d.spec = spec
	d.mapping("", body, keys(spec))
	if len(d.problems) == 0 {
		d.problems = spec.validate()
	}
	d.nameMisplacedCharacter()
	if err := d.problems.Err(); err != nil {
		return nil, err
	}
	if err := spec.ConvertNames(spec.Model); err != nil {
		return nil, err
	}
	spec.resolveModulePaths()
	return spec, nil
}

// decoder walks the syntax tree and collects complaints.
type decoder struct {
	file     string
	lines    []string
	spec     *Spec
	problems Problems
}

func newDecoder(file, text string) *decoder {
	return &decoder{file: file, lines: strings.Split(text, "\n")}
}

// body returns the only document of a text. Repeated keys pass, so that entries reports them with the other problems.
func (d *decoder) body(text string, isValid bool) (ast.Node, *Problem) {
	documents, failure := yamldoc.Parse(text, isValid, newLimit())
	switch {
	case failure != nil:
		return nil, d.refusal(failure)
	case len(documents) == 0:
		return nil, &Problem{Place: Place{File: d.file}, Message: "is empty; a spec needs at least name: and model:"}
	case len(documents) > 1:
		return nil, &Problem{Place: d.place(documents[1]), Message: "starts a second YAML document; put each spec in its own file"}
	}
	return documents[0], nil
}

// refusal adds the likely cause to a syntax error.
func (d *decoder) refusal(e *yamldoc.Error) *Problem {
	at := d.placeAt(e.Line, e.Column)
	if !e.IsSyntax {
		return &Problem{Place: at, Message: e.Message}
	}
	if problem := misplacedCharacter(d.file, d.lines); problem != nil {
		return problem
	}
	return &Problem{Place: at, Message: "invalid YAML: " + cmp.Or(d.stepSyntax(at.Line), predicateSyntax(at.Excerpt, e.Message), e.Message)}
}

// QuotingRemedy names the forms in which YAML leaves an expression unchanged.
const QuotingRemedy = "put it in single quotes and double each prime, or write it on the lines below a |"

// unquotedQuantifier matches a line with a quantifier outside double quotes and comments.
var unquotedQuantifier = lazyregexp.New(`^[^"#]*(\b(any|all) +\w+( +in [^:]+)? *|(\\[AE]|\bCHOOSE|\{ *\w+ +\\in) [^:]+):( |$)`)

// predicateSyntax explains the parser's message about a line, if an expression is its cause.
func predicateSyntax(line, message string) string {
	switch {
	case strings.Contains(message, "escape"):
		return "in double quotes, a backslash starts an escape sequence; if the value is an expression, " + QuotingRemedy
	case unquotedQuantifier.MatchString(line):
		return "the predicate contains a colon; " + QuotingRemedy
	}
	return ""
}

func (d *decoder) place(n ast.Node) Place {
	if t := start(n); t != nil && t.Position != nil {
		return d.placeAt(t.Position.Line, t.Position.Column)
	}
	return Place{File: d.file}
}

func (d *decoder) placeAt(line, column int) Place {
	p := Place{File: d.file, Line: line, Column: column}
	if line >= 1 && line <= len(d.lines) {
		p.Excerpt = strings.TrimRight(d.lines[line-1], " \t")
	}
	return p
}

// start is the first token of a node; for a block mapping the parser gives
// its first colon.
func start(n ast.Node) *token.Token {
	switch n := n.(type) {
	case *ast.MappingNode:
		if !n.IsFlowStyle && len(n.Values) > 0 {
			return start(n.Values[0])
		}
	case *ast.MappingValueNode:
		return start(n.Key)
	}
	return n.GetToken()
}

func (d *decoder) complain(n ast.Node, format string, args ...any) {
	d.problems = append(d.problems, &Problem{Place: d.place(n), Message: fmt.Sprintf(format, args...)})
}

// reader decodes the value at path.
type reader func(d *decoder, path string, value ast.Node)

// mapping decodes a node whose keys are known, each by its reader.
func (d *decoder) mapping(path string, n ast.Node, known map[string]reader) {
	d.entries(path, n, func(path, key string, at ast.Node, value ast.Node) {
		read, ok := known[key]
		if !ok {
			d.unknown(path, key, at, value, slices.Sorted(maps.Keys(known)))
			return
		}
		read(d, path, value)
	})
}

// unknown complains of a key, unless it may be one that the model of the spec
// knows.
func (d *decoder) unknown(path, key string, at, value ast.Node, known []string) {
	if _, isScalar := text(value); path == key && key == releaseKey && !isScalar {
		d.complain(value, "%s must be a version, got %s", key, kind(value))
		return
	} else if path == key && key != releaseKey && model.DidYouMean(key, []string{releaseKey}) != "" {
		known = append(known, releaseKey)
	}
	near := model.DidYouMean(key, known) != ""
	mistake := &Problem{Place: d.place(at), Message: unknownKey(key, known)}
	if word, ok := text(value); ok && path == key && !near {
		d.spec.foreign = append(d.spec.foreign, foreign{key, word, mistake})
		return
	}
	d.problems = append(d.problems, mistake)
}

func unknownKey(key string, known []string) string {
	sameLetters := func(other string) bool {
		return slices.Equal(slices.Sorted(slices.Values([]byte(key))), slices.Sorted(slices.Values([]byte(other))))
	}
	if i := slices.IndexFunc(known, sameLetters); i >= 0 { // By edit distance, "modle" is nearer to "mode" than to "model".
		return fmt.Sprintf("unknown key %q, did you mean %q?", key, known[i])
	}
	return fmt.Sprintf("unknown key %q%s", key, cmp.Or(model.DidYouMean(key, known), "; valid keys are "+strings.Join(known, ", ")))
}

// entries calls each for the pairs of a mapping, and notes their places.
func (d *decoder) entries(path string, n ast.Node, each func(path, key string, at, value ast.Node)) {
	pairs, ok := n.(ast.MapNode)
	if !ok {
		d.complain(n, "%s must be a mapping (key: value), got %s", cmp.Or(path, "a spec"), kind(n))
		return
	}
	seen := map[string]bool{}
	for it := pairs.MapRange(); it.Next(); {
		pair := it.KeyValue()
		key, ok := text(pair.Key)
		if !ok {
			d.complain(pair.Key, "a key must be a plain word, got %s", kind(pair.Key))
			continue
		}
		if seen[key] {
			d.complain(pair.Key, "key %q is repeated; keep one of them", key)
			continue
		}
		seen[key] = true
		inner := key
		if path != "" {
			inner = path + "." + key
		}
		d.spec.places[inner] = d.place(pair.Value)
		each(inner, key, pair.Key, pair.Value)
	}
}

// text is the text of a scalar node.
func text(n ast.Node) (string, bool) {
	switch n := n.(type) {
	case *ast.StringNode:
		return n.Value, true
	case *ast.LiteralNode:
		if n.Value == nil {
			return "", true
		}
		return strings.TrimSpace(n.Value.Value), true
	case *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode:
		return n.GetToken().Value, true
	}
	return "", false
}

// kind says what a node is, for complaints.
func kind(n ast.Node) string {
	switch n.(type) {
	case nil, *ast.NullNode:
		return "nothing"
	case *ast.StringNode, *ast.LiteralNode:
		return "text"
	case *ast.IntegerNode, *ast.FloatNode:
		return "a number"
	case *ast.BoolNode:
		return "true or false"
	case ast.MapNode:
		return "a mapping"
	case *ast.SequenceNode:
		return "a list"
	case *ast.AnchorNode, *ast.AliasNode, *ast.MergeKeyNode:
		return "a YAML anchor or alias, which is not supported"
	}
	return "a " + strings.ToLower(n.Type().String())
}
