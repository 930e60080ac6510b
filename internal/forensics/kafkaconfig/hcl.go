package kafkaconfig

// This file converts Terraform's syntax tree to nodes. A block becomes one nested node for
// its type and each label. A reference becomes the text ${name}.

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"mc/internal/base/bounded"
	"mc/internal/base/lazyregexp"
)

// computed is the text of an expression that mc does not evaluate.
const computed = "${...}"

// transparent functions return their only argument, as far as settings are concerned.
var transparent = []string{"tostring", "tonumber", "tobool", "tomap", "toset", "tolist", "trimspace", "chomp", "yamlencode", "jsonencode"}

// hclFile is the content of a Terraform file.
type hclFile []byte

// parseHCL returns the body of a file. Errors do not quote the file, which may contain secrets.
func parseHCL(file, text string) (*node, error) {
	if len(text) > bounded.MiB {
		return nil, fmt.Errorf("%s: %w", file, bounded.TooLarge(bounded.MiB))
	}
	f := hclFile(text + "\n") // A heredoc must end with a newline.
	if err := f.checkNesting(file); err != nil {
		return nil, err
	}
	parsed, diagnostics := hclsyntax.ParseConfig(f, file, hcl.InitialPos)
	if diagnostics.HasErrors() {
		first := diagnostics[0]
		return nil, fmt.Errorf("%s: this is not valid Terraform syntax (%s); check the file with terraform validate",
			place(file, first.Subject.Start.Line), strings.ToLower(first.Summary))
	}
	return f.body(parsed.Body.(*hclsyntax.Body)), nil
}

// checkNesting bounds the parser's recursion, and the work of merging the members of an object.
func (f hclFile) checkNesting(file string) error {
	tokens, _ := hclsyntax.LexConfig(f, file, hcl.InitialPos) // The parser reports invalid tokens.
	var members [maxDepth + 2]int
	depth, operators := 0, 0
	for _, t := range tokens {
		switch t.Type {
		case hclsyntax.TokenOBrace, hclsyntax.TokenOBrack, hclsyntax.TokenOParen, hclsyntax.TokenTemplateInterp:
			depth++
			members[depth] = 0
		case hclsyntax.TokenTemplateControl:
			depth++
			operators++
		case hclsyntax.TokenCBrace, hclsyntax.TokenCBrack, hclsyntax.TokenCParen, hclsyntax.TokenTemplateSeqEnd:
			depth = max(0, depth-1)
		case hclsyntax.TokenBang, hclsyntax.TokenMinus, hclsyntax.TokenQuestion, hclsyntax.TokenStar:
			operators++
		case hclsyntax.TokenEqual, hclsyntax.TokenColon:
			members[depth]++
		}
		if depth > maxDepth || max(operators, members[depth]) > maxSiblings {
			return fmt.Errorf("%s: the file is too deeply nested or has too many expressions; give only the Kafka resources", place(file, t.Range.Start.Line))
		}
	}
	return nil
}

func nodeAt(r hcl.Range) *node { return &node{file: r.Filename, line: r.Start.Line} }

func (f hclFile) source(e hclsyntax.Expression) string { return string(e.Range().SliceBytes(f)) }

// body converts attributes and blocks, in the order of the file.
func (f hclFile) body(b *hclsyntax.Body) *node {
	n := nodeAt(b.SrcRange)
	for name, attribute := range b.Attributes {
		child := f.expression(attribute.Expr)
		child.key = name
		n.children = append(n.children, child)
	}
	for _, block := range b.Blocks {
		child := f.body(block.Body)
		for _, label := range slices.Backward(block.Labels) {
			child.key = label
			child = &node{file: child.file, line: child.line, children: []*node{child}}
		}
		child.key = block.Type
		n.children = append(n.children, child)
	}
	slices.SortStableFunc(n.children, func(a, b *node) int { return a.line - b.line })
	return n
}

func (f hclFile) expression(syntax hclsyntax.Expression) *node {
	n := nodeAt(syntax.Range())
	switch e := syntax.(type) {
	case *hclsyntax.ParenthesesExpr:
		return f.expression(e.Expression)
	case *hclsyntax.TemplateWrapExpr:
		return f.expression(e.Wrapped)
	case *hclsyntax.LiteralValueExpr:
		if !e.Val.IsNull() {
			n.text = f.source(e) // The source keeps a version such as 3.10 intact.
		}
	case *hclsyntax.UnaryOpExpr:
		if n.text = computed; f.source(e) == "-1" {
			n.text = "-1"
		}
	case *hclsyntax.ScopeTraversalExpr:
		n.text = "${" + f.source(e) + "}"
	case *hclsyntax.TemplateExpr:
		n.text, n.block = f.template(e), strings.HasPrefix(f.source(e), "<<")
	case *hclsyntax.TupleConsExpr:
		n.children = f.expressions(e.Exprs)
	case *hclsyntax.ObjectConsExpr:
		for _, item := range e.Items {
			child := f.expression(item.ValueExpr)
			child.key = f.key(item.KeyExpr.(*hclsyntax.ObjectConsKeyExpr))
			n.children = append(n.children, child)
		}
	case *hclsyntax.FunctionCallExpr:
		return call(n, e.Name, f.expressions(e.Args))
	default:
		n.text = computed
	}
	return n
}

func (f hclFile) expressions(all []hclsyntax.Expression) (nodes []*node) {
	for _, e := range all {
		nodes = append(nodes, f.expression(e))
	}
	return nodes
}

func (f hclFile) key(e *hclsyntax.ObjectConsKeyExpr) string {
	if name, bare := e.Wrapped.(*hclsyntax.ScopeTraversalExpr); bare {
		return f.source(name)
	}
	return f.expression(e.Wrapped).text
}

// template returns the text of a string or a heredoc.
func (f hclFile) template(e *hclsyntax.TemplateExpr) string {
	var text strings.Builder
	omitted := 0 // the line breaks within the unevaluated expressions since the last literal
	for i, part := range e.Parts {
		source := f.source(part)
		if literal, ok := part.(*hclsyntax.LiteralValueExpr); ok && literal.Val.Type().FriendlyName() == "string" {
			// The text around a directive of several lines keeps its lines, even if ~ has removed a line break.
			value := literal.Val.AsString()
			lost := max(0, strings.Count(source, "\n")-strings.Count(value, "\n"))
			if lost > 0 && f.isLongDirective(e.Parts, i-1) && strings.HasPrefix(source, "\n") {
				omitted, lost = omitted+1, lost-1
			}
			text.WriteString(strings.Repeat("\n", omitted) + value)
			if omitted = 0; f.isLongDirective(e.Parts, i+1) {
				text.WriteString(strings.Repeat("\n", lost))
			}
		} else if strings.HasPrefix(source, "%{") {
			text.WriteString(directiveText(source))
		} else if n := f.expression(part); n.text != "" && n.text != computed {
			text.WriteString(n.text)
		} else {
			text.WriteString(computed)
			omitted += strings.Count(source, "\n")
		}
	}
	return text.String()
}

// isLongDirective reports whether a template has a directive of several lines at an index.
func (f hclFile) isLongDirective(parts []hclsyntax.Expression, i int) bool {
	if i < 0 || i >= len(parts) {
		return false
	}
	source := f.source(parts[i])
	return strings.HasPrefix(source, "%{") && strings.Contains(source, "\n")
}

// conditionalSetting matches a line of a directive that defines a setting.
var conditionalSetting = lazyregexp.New(`^\s*(?:%\{[^{}]*\}\s*)*([a-z]+\.[\w.-]+)\s*=`)

// directiveText returns the lines of an if or for directive. It keeps only the settings, each with an unknown value.
func directiveText(source string) string {
	lines := strings.Split(source, "\n")
	for i, line := range lines {
		switch m := conditionalSetting.FindStringSubmatch(line); {
		case m != nil:
			lines[i] = m[1] + "=" + computed
		case i == 0:
			lines[i] = computed
		default:
			lines[i] = ""
		}
	}
	return strings.Join(lines, "\n")
}

// call returns the value of a function call in n, if the function only arranges its arguments.
func call(n *node, function string, arguments []*node) *node {
	switch {
	case len(arguments) == 1 && slices.Contains(transparent, function):
		return arguments[0]
	case function == "merge":
		n.children, n.merged = arguments, true
	case function == "join" && len(arguments) == 2 && arguments[0].text == "\n":
		return arguments[1]
	default:
		n.text = computed
	}
	return n
}
