package model

import (
	"fmt"
	"slices"
	"strings"
	"unsafe"
)

// Without returns a copy of m in which the named actions are disabled. A name is a whole rule
// ("Elect"), or one instance of a rule as [Model.Text] prints it ("LossyCrash b1"). If a name is a
// single instance, the copy has no symmetry reduction. An unknown name is an error.
//
// If m.Claims is set, Without rebuilds the properties that came from it. A property that the caller
// added, replaced or removed stays that way.
func (m *Model[S]) Without(names ...string) (*Model[S], error) {
	out, err := without(unsafe.Pointer(m), names)
	return (*Model[S])(out), err
}

func without(untyped unsafe.Pointer, names []string) (unsafe.Pointer, error) {
	m := (*untypedModel)(untyped)
	out := *m
	out.Rules = slices.Clone(m.Rules)
	if len(names) > 0 {
		out.abstraction = nil // It may rely on any action.
	}
	banned := map[string]map[string]bool{}
	for _, name := range names {
		rule, instance, _ := strings.Cut(strings.Join(strings.Fields(name), " "), " ")
		i := m.Rule(rule)
		if i < 0 {
			return nil, fmt.Errorf("%s has no action %q%s", m.Name, rule, DidYouMean(rule, ruleNames(m)))
		}
		if banned[rule] == nil {
			banned[rule] = map[string]bool{}
		}
		if n := len(strings.Fields(instance)); n != 0 && n != len(m.Rules[i].Params) {
			return nil, fmt.Errorf("%q names %d arguments, but %s takes %d; give all of them or none", name, n,
				rule, len(m.Rules[i].Params))
		}
		if err := checkInstance(&m.Rules[i], instance); err != nil {
			return nil, fmt.Errorf("there is no %q: %w", name, err)
		}
		banned[rule][instance] = true
		if instance != "" && out.Canonical != nil {
			out.Canonical, out.Asymmetric = nil, fmt.Sprintf("disabling only %q makes the model asymmetric", name)
		}
	}
	kept := out.Rules[:0]
	for _, r := range out.Rules {
		if banned[r.Name][""] {
			out.leftOut = append(out.leftOut[:len(out.leftOut):len(out.leftOut)], r.Name)
			continue
		}
		if b := banned[r.Name]; b != nil {
			r.Expand = filtered(r, b)
		}
		kept = append(kept, r)
	}
	out.Rules = kept
	if m.Claims != nil {
		out.Properties = rebuildProperties(m, &out)
	}
	return unsafe.Pointer(&out), nil
}

// checkInstance rejects arguments that the rule never has.
func checkInstance(r *Rule[raw], arguments string) error {
	for i, word := range strings.Fields(arguments) {
		p := r.Params[i]
		known := make([]string, len(p.Values))
		for k, v := range p.Values {
			known[k] = p.Text(v)
		}
		if p.Values != nil && !slices.Contains(known, word) {
			return fmt.Errorf("%s must be one of %s", p.Name, strings.Join(known, ", "))
		}
	}
	return nil
}

// filtered wraps a rule so that the banned instances are not emitted.
func filtered(r Rule[raw], banned map[string]bool) func(*raw, *Steps[raw]) {
	skip := func(a Action) bool {
		words := make([]string, len(r.Params))
		for i, p := range r.Params {
			words[i] = p.Text(a.Args[i])
		}
		return banned[strings.Join(words, " ")]
	}
	expand := r.Expand
	return func(s *raw, out *Steps[raw]) {
		outer, named := out.buffer.skip, out.buffer.named
		out.buffer.skip, out.buffer.named = skip, true
		if outer != nil { // A later call of Without has filtered the same rule.
			out.buffer.skip = func(a Action) bool { return outer(a) || skip(a) }
		}
		expand(s, out)
		out.buffer.skip, out.buffer.named = outer, named
	}
}

func ruleNames(m *untypedModel) []string {
	names := make([]string, len(m.Rules))
	for i := range m.Rules {
		names[i] = m.Rules[i].Name
	}
	return names
}
