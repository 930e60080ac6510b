package kafkaconfig

import (
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"mc/internal/base/bounded"
	"mc/internal/base/lazyregexp"
	"mc/internal/base/yamldoc"
)

// Limits of a YAML file.
const (
	maxYAML     = 2 * bounded.MiB
	maxExpanded = 4 * maxYAML // bytes after aliases are resolved
	maxDepth    = 100
	maxSiblings = 5_000 // keys of one mapping or items of one list
)

// node is a value of YAML, JSON or Terraform. The aliases and merge keys of YAML are resolved.
type node struct {
	key      string // in the parent mapping
	text     string // of a scalar
	children []*node
	file     string
	line     int  // 0 if the node does not exist
	block    bool // the text starts on the next line
	merged   bool // the children are mappings to be merged
	size     int  // approximate bytes, including the children
}

// get follows a path of keys. It returns an empty node if a key is missing.
func (n *node) get(path ...string) *node {
	for _, key := range path {
		i := slices.IndexFunc(n.children, func(c *node) bool { return strings.EqualFold(c.key, key) })
		if i < 0 {
			return &node{}
		}
		n = n.children[i]
	}
	return n
}

func (n *node) has(keys ...string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return n.get(key).line > 0 })
}

func (n *node) place() string { return place(n.file, n.line) }

// items returns the elements of a list, or a scalar as a list of one.
func (n *node) items() []*node {
	if n.text != "" {
		return []*node{n}
	}
	return n.children
}

// as returns the node as the value of a setting.
func (n *node) as(name string) Property { return Property{name, n.text, n.place()} }

var (
	templateLine = lazyregexp.New(`(?m)^[^#"'\n]*\{[{%]`)
	tabIndent    = lazyregexp.New(`\A((?:.*\n)*?) *\t[ \t]*[^\s#]`)
	codeFence    = lazyregexp.New("(?m)^(```|~~~)")
)

// converter turns the parser's syntax tree into nodes.
type converter struct {
	file    string
	size    int // of the earlier documents
	anchors map[string]*node
	err     error
}

// parseYAML returns the documents of a YAML or JSON file. Errors do not quote the
// file, which may contain secrets. For isValid, see [yamldoc.Parse].
func parseYAML(file, text string, isValid bool) (documents []*node, err error) {
	if len(text) > maxYAML {
		return nil, fmt.Errorf("%s: %w", file, bounded.TooLarge(maxYAML))
	}
	bodies, failure := yamldoc.Parse(text, isValid, newYAMLLimit())
	if failure != nil {
		return nil, fmt.Errorf("%s: %s", place(file, max(1, failure.Line)), describeYAMLError(text, failure))
	}
	c := &converter{file: file, anchors: map[string]*node{}}
	for _, body := range bodies {
		n := c.convert(body)
		if c.err != nil {
			return nil, c.err
		}
		c.size += n.size
		documents = append(documents, n)
	}
	return documents, nil
}

// newYAMLLimit returns the limits for one file.
func newYAMLLimit() yamldoc.Limit {
	var siblings [maxDepth + 2]int
	return func(t *token.Token, depth int) string {
		if depth > maxDepth || siblings[depth] > maxSiblings {
			return "the YAML is too deeply nested or has too many keys or items; give only the Kafka resources"
		}
		if clear(siblings[depth+1:]); t.Type == token.MappingValueType || t.Type == token.SequenceEntryType {
			siblings[depth]++
		}
		return ""
	}
}

func describeYAMLError(text string, e *yamldoc.Error) string {
	switch {
	case !e.IsSyntax:
		return e.Message
	case templateLine.MatchString(text):
		return "this is a template, not valid YAML; render it first, for example with helm template"
	case codeFence.MatchString(text):
		return "the file contains a Markdown code fence, which is not YAML; remove the fence lines"
	case tabIndent.MatchString(text):
		return fmt.Sprintf("line %d is indented with a tab, which YAML does not allow; use spaces", 1+strings.Count(tabIndent.FindStringSubmatch(text)[1], "\n"))
	}
	return "this is not valid YAML or JSON; check the indentation, quotes and brackets"
}

func (c *converter) fail(line int, why string) {
	if c.err == nil {
		c.err = fmt.Errorf("%s: %s", place(c.file, line), why)
	}
}

func (c *converter) convert(syntax ast.Node) *node {
	if syntax == nil || c.err != nil {
		return &node{}
	}
	line := syntax.GetToken().Position.Line
	n := &node{file: c.file, line: line}
	switch v := syntax.(type) {
	case *ast.AnchorNode:
		n = c.convert(v.Value)
		c.anchors[v.Name.GetToken().Value] = n
		return n
	case *ast.AliasNode:
		if target := c.anchors[v.Value.GetToken().Value]; target != nil {
			alias := *target
			if alias.key = ""; alias.text != "" && !alias.block {
				alias.line = n.line // The setting is defined here, wherever its value comes from.
			}
			return &alias
		}
		c.fail(line, "this alias has no anchor before it; give the complete file")
	case *ast.TagNode:
		return c.convert(v.Value)
	case *ast.MappingNode:
		n.children = c.mapping(v.Values)
	case *ast.MappingValueNode:
		n.children = c.mapping([]*ast.MappingValueNode{v})
	case *ast.SequenceNode:
		for _, item := range v.Values {
			n.children = append(n.children, c.convert(item))
		}
	case *ast.LiteralNode:
		n.text, n.block = v.Value.Value, true
	case *ast.NullNode:
	default:
		n.text = v.GetToken().Value // The token keeps a version such as 3.10 intact.
	}
	n.size = 16 + len(n.text)
	for _, child := range n.children {
		n.size += len(child.key) + child.size
	}
	if c.size+n.size > maxExpanded {
		c.fail(line, "the YAML expands to too much data; give only the Kafka resources")
	}
	return n
}

// mapping converts key-value pairs. A repeated key has its last value, and a merge never replaces a key.
func (c *converter) mapping(pairs []*ast.MappingValueNode) (children []*node) {
	index := map[string]int{}
	put := func(child *node, replace bool) {
		if i, repeated := index[child.key]; !repeated {
			index[child.key] = len(children)
			children = append(children, child)
		} else if replace {
			children[i] = child
		}
	}
	for _, pair := range pairs {
		value := c.convert(pair.Value)
		if !pair.Key.IsMergeKey() {
			value.key = c.convert(pair.Key).text
			put(value, true)
			continue
		}
		for _, merged := range value.children {
			if merged.key != "" {
				put(merged, false)
				continue
			}
			for _, child := range merged.children {
				put(child, false)
			}
		}
	}
	return children
}
