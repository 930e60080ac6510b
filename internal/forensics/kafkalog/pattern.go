package kafkalog

import (
	"strings"
	"sync"
)

// A pattern is a compiled Template.
type pattern struct {
	template  *Template
	component string
	prefix    string
	steps     []step
}

// A step reads one placeholder and the literal text after it.
type step struct {
	placeholder
	literal string
}

// patternIndex groups patterns by their first four bytes, so that most
// irrelevant messages are compared with no pattern.
type patternIndex [1024][]*pattern

func bucket(b []byte) uint32 {
	lower := uint32(b[0]) | uint32(b[1])<<8 | uint32(b[2])<<16 | uint32(b[3])<<24 | 0x20202020
	return lower * 0x9e3779b1 >> 22
}

var patterns = sync.OnceValue(func() *patternIndex {
	var index patternIndex
	for _, t := range Templates() {
		pat := compile(&t)
		i := bucket([]byte(pat.prefix))
		index[i] = append(index[i], pat)
	}
	return &index
})

func compile(t *Template) *pattern {
	pat := &pattern{template: t}
	text := t.Pattern
	if text[0] == '[' {
		pat.component, text, _ = strings.Cut(text[1:], "] ")
	}
	parts := strings.Split(text, "{")
	pat.prefix = parts[0]
	for _, part := range parts[1:] {
		name, literal, _ := strings.Cut(part, "}")
		reader, ok := placeholders[name]
		if !ok {
			panic("kafkalog: unknown placeholder " + name)
		}
		pat.steps = append(pat.steps, step{reader, literal})
	}
	return pat
}

// match reads the text after the pattern's prefix into p.event. It also returns
// the number of literal bytes that matched.
func (pat *pattern) match(p *Parser, b []byte) (matched int, ok bool) {
	matched = len(pat.prefix)
	for i := range pat.steps {
		s := &pat.steps[i]
		if s.token != nil {
			b, ok = s.token(p, b)
		} else {
			end := len(b)
			if s.literal != "" {
				if end = indexLiteral(b, s.literal); end < 0 {
					return matched, false
				}
			}
			b, ok = b[end:], s.span(p, b[:end])
		}
		if ok {
			b, ok = cutLiteral(b, s.literal)
		}
		if !ok {
			return matched, false
		}
		matched += len(s.literal)
		if i == len(pat.steps)-1 && s.literal == "" && len(b) > 0 && isLetter(b[0]) {
			return matched, false // The last value is damaged.
		}
	}
	return matched, true
}
