package tla

// This file decides which environment variables the value of IOEnv has. A value can reach any
// output, so it has only the variables that the specification can name. IOEnv[name] and
// name \in DOMAIN IOEnv read one variable without that value, so they work for every name.

import (
	"strings"
	"sync"

	"mc/internal/base/lazyregexp"
	"mc/internal/tla/ir"
	"mc/internal/tla/syntax"
)

// mentions holds the text from which a specification can make the name of an environment variable.
type mentions struct {
	spec *ir.Spec

	mutex       sync.Mutex
	expressions []*ir.Expr // those that have not been read yet
	texts       map[string]bool
	fields      map[string]bool
	joins       bool // the specification concatenates
	splits      bool // the specification can test the start of a string
}

// include adds an expression that is not part of the specification.
func (m *mentions) include(e *ir.Expr) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.expressions = append(m.expressions, e)
}

// canName reports whether the specification can name an environment variable.
func (m *mentions) canName(name string) bool {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.read()
	return m.texts[name] || m.fields[name] || m.joins && m.canJoin(name) || m.splits && m.hasPrefixOf(name)
}

// read reads the text that has not been read yet. The caller holds the mutex.
func (m *mentions) read() {
	if m.texts == nil {
		m.readSpec()
	}
	for _, e := range m.expressions {
		ir.Walk(e, m.readExpression)
	}
	m.expressions = nil
}

var quotedText = lazyregexp.New(`"([^"]*)"`)

// readSpec reads whole modules, so that a state does not depend on which properties are checked.
// The formulas add the predicates of the command line.
func (m *mentions) readSpec() {
	m.texts, m.fields = map[string]bool{}, map[string]bool{}
	for _, source := range m.spec.Sources {
		if source.Module != "" {
			m.readModule(source)
		}
	}
	for _, constant := range m.spec.Constants {
		for _, match := range quotedText.FindAllStringSubmatch(constant.Text, -1) {
			m.texts[match[1]] = true
		}
	}
	for _, f := range m.spec.Formulas() {
		m.expressions = append(m.expressions, f.Expr)
	}
}

func (m *mentions) readModule(source ir.Source) {
	module, err := syntax.Parse(source.File)
	if err != nil { // The formulas still have the names in use.
		return
	}
	for _, text := range module.Strings {
		m.texts[text] = true
	}
	tokens, _ := syntax.Tokenize(module.Span) // The parser has accepted these tokens.
	for i := 1; i < len(tokens); i++ {
		switch previous, token := tokens[i-1].Text, tokens[i].Text; {
		case previous == ".":
			m.fields[token] = true
		case token == "|->":
			m.fields[previous] = true
		default:
			m.readOperator(token)
		}
	}
}

func (m *mentions) readExpression(e *ir.Expr) bool {
	switch e.Op {
	case ir.String:
		m.texts[e.Text] = true
	case ir.Field:
		m.fields[e.Text] = true
	case ir.Record:
		for _, name := range e.Fields {
			m.fields[name] = true
		}
	case ir.Builtin:
		_, name, _ := strings.Cut(e.Text, "!")
		m.readOperator(name)
	}
	return true
}

func (m *mentions) readOperator(name string) {
	switch name {
	case `\o`, `\circ`:
		m.joins = true
	case "SubSeq", "IsPrefix", "IsStrictPrefix":
		m.splits = true
	case "ToString":
		for _, value := range m.spec.ModelValues {
			m.texts[value] = true
		}
	}
}

// canJoin reports whether name is a concatenation of strings of the specification and digits.
func (m *mentions) canJoin(name string) bool {
	reached := make([]bool, len(name)+1)
	reached[0] = true
	for end := 1; end <= len(name); end++ {
		isDigit := '0' <= name[end-1] && name[end-1] <= '9'
		reached[end] = isDigit && reached[end-1]
		for start := 0; start < end && !reached[end]; start++ {
			reached[end] = reached[start] && m.texts[name[start:end]]
		}
	}
	return reached[len(name)]
}

// hasPrefixOf reports whether name starts with a string of the specification such as "NODE_".
func (m *mentions) hasPrefixOf(name string) bool {
	for end := 2; end < len(name); end++ {
		if name[end-1] == '_' && m.texts[name[:end]] {
			return true
		}
	}
	return false
}
