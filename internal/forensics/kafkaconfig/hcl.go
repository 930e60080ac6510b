package kafkaconfig

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/lazyregexp"
)

// computed is the text of an expression that mc does not evaluate.
const computed = "${...}"

// hclParser reads the structure and the literals of a file in Terraform's syntax. A block
// becomes one nested node for its type and each label. A reference becomes the text ${name}.
type hclParser struct {
	file  string
	rest  string
	line  int
	depth int
	err   error
}

var (
	hclWord      = lazyregexp.New(`^[\pL\d_.-]+`)
	hclFor       = lazyregexp.New(`^[\[{]\s*for\s`)
	heredocStart = lazyregexp.New(`^<<-?([\w-]+)[ \t]*\n`)
	hclEscapes   = strings.NewReplacer(`\n`, "\n", `\r`, "", `\t`, " ", `\"`, `"`, `\\`, `\`)

	// transparent functions return their only argument, as far as settings are concerned.
	transparent = []string{"", "tostring", "tonumber", "tobool", "tomap", "toset", "tolist", "trimspace", "chomp", "yamlencode", "jsonencode"}
)

// parseHCL returns the body of a file. Errors do not quote the file, which may contain secrets.
func parseHCL(file, text string) (*node, error) {
	if len(text) > bounded.MiB {
		return nil, fmt.Errorf("%s: %w", file, bounded.TooLarge(bounded.MiB))
	}
	p := &hclParser{file: file, rest: text, line: 1}
	body := p.newNode()
	body.children = p.sequence("", p.member)
	return body, p.err
}

func (p *hclParser) newNode() *node { return &node{file: p.file, line: p.line} }

func (p *hclParser) fail() {
	if p.err == nil {
		p.err = fmt.Errorf("%s: this is not valid Terraform syntax; check the quotes and brackets", place(p.file, p.line))
	}
	p.rest = ""
}

// take consumes and returns n bytes.
func (p *hclParser) take(n int) string {
	text := p.rest[:min(n, len(p.rest))]
	p.rest, p.line = p.rest[len(text):], p.line+strings.Count(text, "\n")
	return text
}

func (p *hclParser) at(prefix string) bool { return strings.HasPrefix(p.rest, prefix) }

func (p *hclParser) atAny(characters string) bool {
	return p.rest != "" && strings.IndexByte(characters, p.rest[0]) >= 0
}

// skip consumes comments and the given characters.
func (p *hclParser) skip(characters string) {
	for {
		switch {
		case p.atAny(characters):
			p.take(1)
		case p.at("#"), p.at("//"):
			comment, _, _ := strings.Cut(p.rest, "\n")
			p.take(len(comment))
		case p.at("/*"):
			comment, _, closed := strings.Cut(p.rest, "*/")
			if !closed {
				p.fail()
			}
			p.take(len(comment) + 2)
		default:
			return
		}
	}
}

// sequence parses items up to and including a closing bracket, or up to the end if closer is empty.
func (p *hclParser) sequence(closer string, item func() *node) (items []*node) {
	if p.depth++; p.depth > maxDepth {
		p.fail()
	}
	defer func() { p.depth-- }()
	for p.skip(" \t\n,"); p.rest != ""; p.skip(" \t\n,") {
		if closer != "" && p.at(closer) {
			p.take(1)
			return items
		}
		before := len(p.rest)
		if items = append(items, item()); len(p.rest) == before || len(items) > maxSiblings {
			p.fail()
		}
	}
	if closer != "" {
		p.fail()
	}
	return items
}

// member parses an attribute or a block.
func (p *hclParser) member() *node {
	var names []string
	line := p.line
	for p.skip(" \t"); !p.atAny("=:{"); p.skip(" \t") {
		before := len(p.rest)
		if p.atAny(`"(`) {
			names = append(names, p.operand().text)
		} else {
			names = append(names, p.word())
		}
		if len(p.rest) == before || len(names) > 3 {
			p.fail()
			return &node{}
		}
	}
	n := p.newNode()
	if len(names) == 0 {
		p.fail()
		return n
	} else if p.take(1) == "{" {
		n.children = p.sequence("}", p.member)
	} else {
		n = p.expression()
	}
	for _, name := range slices.Backward(names[1:]) {
		n.key = name
		n = &node{file: p.file, line: line, children: []*node{n}}
	}
	n.key = names[0]
	return n
}

func (p *hclParser) word() string {
	if m := hclWord.FindStringSubmatch(p.rest); m != nil {
		return p.take(len(m[0]))
	}
	return ""
}

// expression parses up to the end of the line, a comma or a closing bracket.
func (p *hclParser) expression() *node {
	p.skip(" \t")
	n := p.operand()
	for p.skip(" \t"); p.rest != "" && !p.atAny("\n,)]}"); p.skip(" \t") {
		p.token()
		n = &node{text: computed, file: n.file, line: n.line}
	}
	return n
}

// token consumes one element of an expression that is not evaluated.
func (p *hclParser) token() *node {
	switch {
	case p.atAny("([{"):
		p.sequence(map[string]string{"(": ")", "[": "]", "{": "}"}[p.take(1)], p.token)
	case p.atAny(")]}"):
		p.fail()
	case p.at(`"`), heredocStart.MatchString(p.rest):
		p.operand()
	case p.word() == "":
		p.take(1)
	}
	return nil
}

func (p *hclParser) operand() *node {
	n := p.newNode()
	switch {
	case p.at(`"`):
		n.text = hclEscapes.Replace(p.quoted())
	case heredocStart.MatchString(p.rest):
		n.text, n.block = p.heredoc(), true
	case hclFor.MatchString(p.rest):
		p.token()
		n.text = computed
	case p.at("["):
		p.take(1)
		n.children = p.sequence("]", p.expression)
	case p.at("{"):
		p.take(1)
		n.children = p.sequence("}", p.member)
	default:
		switch word := p.word(); {
		case p.at("("):
			p.take(1)
			return call(n, word, p.sequence(")", p.expression))
		case word == "null":
		case word == "true", word == "false", word != "" && strings.Trim(word, "-.0123456789") == "":
			n.text = word
		default:
			n.text = "${" + word + "}"
		}
	}
	return n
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

// quoted consumes a string and returns its content. An interpolation may contain further strings.
func (p *hclParser) quoted() string {
	p.take(1)
	start := p.rest
	for !p.at(`"`) {
		switch {
		case p.rest == "", p.at("\n"):
			p.fail()
			return ""
		case p.at("$${"), p.at("%%{"):
			p.take(3)
		case p.at(`\`):
			p.take(2)
		case p.at("${"), p.at("%{"):
			p.take(1)
			p.token()
		default:
			p.take(1)
		}
	}
	content := start[:len(start)-len(p.rest)]
	p.take(1)
	return content
}

func (p *hclParser) heredoc() string {
	m := heredocStart.FindStringSubmatch(p.rest)
	size := len(m[0])
	for line := range strings.Lines(p.rest[size:]) {
		if strings.TrimSpace(line) == m[1] {
			text := p.take(size)[len(m[0]):]
			p.take(len(strings.TrimSuffix(line, "\n")))
			return text
		}
		size += len(line)
	}
	p.fail()
	return ""
}
