package predicate

// This file evaluates terms in the states of a trace.

import (
	"fmt"
	"slices"
	"strings"

	"mc/model/transition"
)

// scope compiles expressions of any type.
type scope struct {
	words  Vocabulary
	labels map[string]string
}

// NewScope returns the scope in which users evaluate the terms of v. The labels map
// names of the model to those that a script has chosen.
func NewScope(v *Vocabulary, labels map[string]string) transition.Scope {
	s := &scope{words: *v, labels: labels}
	s.words.Memory = func(State) *Memory { return nil } // The trace supplies the history.
	s.words.Terms = slices.Clone(v.Terms)
	for i := range s.words.Terms {
		s.words.Terms[i].Forgotten = false // Only a search merges states.
	}
	return s
}

// Define implements [transition.Scope]. The language has no definitions.
func (s *scope) Define(_, _ string) (bool, error) { return false, nil }

// Compile implements [transition.Scope].
func (s *scope) Compile(_, text string) (*transition.Expression, error) {
	x, wrong := s.compile(text)
	if wrong != nil {
		return nil, fmt.Errorf("column %d of %q: %w", wrong.Column(text), text, wrong)
	}
	return x, nil
}

func (s *scope) compile(text string) (_ *transition.Expression, err *Problem) {
	t, err := parse(text)
	if err != nil {
		return nil, err
	}
	defer recovered(&err)
	c := &compiler{v: &s.words, tree: t, slots: map[*node]*slot{}, noting: -1, choices: 1, scope: s}
	value := c.value(s.words.free(t.root), t.root)
	x, seen := &transition.Expression{States: 1}, uint64(0)
	if c.steps {
		x.States = 2
	}
	if c.memory != nil {
		x.Follow = func(trace []transition.State) { seen = history(c.memory, trace) }
	}
	x.Value = func(now, next transition.Ptr) (string, error) {
		return value(&frame{now: State(now), next: State(next), seen: seen}), nil
	}
	return x, nil
}

// history returns the bits that the once operators have set at the end of a trace.
func history(slots []*slot, trace []transition.State) uint64 {
	var x frame
	for _, state := range trace {
		x.now = State(state.Ptr())
		for _, slot := range slots {
			slot.look(&x, 0)
		}
	}
	return x.seen
}

// value compiles the text of a value. The node n is body inside the quantifiers of its free roles.
// Unlike a predicate, a term such as hw(b) has one value for each choice of a role.
func (c *compiler) value(n, body *node) func(*frame) string {
	if n == body {
		k := c.part(n, nil)
		return func(x *frame) string { return c.scope.text(k, x) }
	}
	if k, notPredicate := c.attempt(n, nil); notPredicate == nil {
		return func(x *frame) string { return c.scope.text(k, x) }
	}
	role, among := c.among(n)
	role.name = n.name
	at := len(c.names)
	c.names = append(c.names, role)
	inner := c.value(n.kids[0], body)
	return func(x *frame) string {
		var values []string
		among(x, func(x *frame, v int) bool {
			x.names[at] = v
			values = append(values, c.scope.label(role.typ.words(v))+": "+inner(x))
			return false
		})
		return "(" + strings.Join(values, ", ") + ")"
	}
}

// text returns the value of k with the labels of the script.
func (s *scope) text(k code, x *frame) string {
	text, _ := k.labeledWords(x, s.label)
	return text
}

func (s *scope) label(name string) string {
	if label, ok := s.labels[name]; ok {
		return label
	}
	return name
}

// unlabeled returns the model's name for a label, or "". The scope may be nil.
func (s *scope) unlabeled(label string) string {
	if s != nil {
		for name, own := range s.labels {
			if own == label {
				return name
			}
		}
	}
	return ""
}
