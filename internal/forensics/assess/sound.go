package assess

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/base/collect"
	"mc/model"
	"mc/model/predicate"
)

// sound holds every name in the files against the model.
func (k *Know) sound() error {
	list, err := k.Entry.Constants(nil)
	if err != nil {
		return err
	}
	v, err := k.Entry.Vocabulary(nil)
	if err != nil {
		return err
	}
	c := &complaints{constants: list}
	impacts := k.Entry.Impacts()
	if impacts.Rank(k.Lost) == len(impacts) {
		c.say("%s: lost: there is no impact %q", configurationFile, k.Lost)
	}
	c.set("base", k.Base)
	for i := range k.Settings {
		c.setting(&k.Settings[i])
	}
	for _, e := range k.Events {
		c.set("event "+e.Name, map[string]string{e.Budget: itoa(e.Usual)})
	}
	for _, g := range k.Guarantees {
		c.set(g.Property, g.Set)
		if _, known := v.Property(g.Property); !known {
			c.say("%s: guarantees: there is no property %q", configurationFile, g.Property)
		}
	}
	for _, r := range k.recommended {
		c.set(r.Name, r.Set)
		c.needs(r.Name, r.Needs)
	}
	for _, d := range k.Derived {
		c.set("derived", d.Set)
		c.needs("derived", d.Needs)
	}
	for _, w := range k.Workloads {
		c.set(w.Name, w.Set)
	}
	c.needs("internal", k.Internal)
	actions := v.RuleNames()
	for i := range k.Harms {
		h := &k.Harms[i]
		c.harm(h)
		for _, scenario := range h.Scenarios {
			c.steps(h.Name, k.expand(scenario, 0), actions)
		}
		if _, known := v.Property(h.Property); h.Goal == "" && !known {
			c.say("%s: %s: there is no property %q", harmsFile, h.Name, h.Property)
		}
		if h.Goal != "" {
			q := predicate.Question{Name: h.Name, Goal: true, Text: h.Goal}
			if wrong, err := k.Entry.CheckQuestion(nil, q); err != nil {
				return err
			} else if wrong != nil {
				c.say("%s: %s: %w", harmsFile, h.Name, wrong)
			}
			if impacts.Rank(h.Impact) == len(impacts) {
				c.say("%s: %s: there is no impact %q", harmsFile, h.Name, h.Impact)
			}
		}
	}
	return errors.Join(c.all...)
}

// complaints are collected before any is told.
type complaints struct {
	constants []model.Constant
	all       []error
}

func (c *complaints) say(format string, args ...any) {
	c.all = append(c.all, fmt.Errorf(format, args...))
}

// set holds constants and their values against the model.
func (c *complaints) set(where string, set map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(set)) {
		i := slices.IndexFunc(c.constants, func(one model.Constant) bool { return one.Name == name })
		if i < 0 {
			c.say("assess: %s: there is no constant %q", where, name)
		} else if _, err := c.constants[i].Parse(set[name]); err != nil {
			c.say("assess: %s: %w", where, err)
		}
	}
}

func (c *complaints) setting(s *Setting) {
	for _, set := range s.Values {
		c.set(s.Names[0], set)
	}
	for _, at := range s.At {
		for _, set := range at {
			c.set(s.Names[0], set)
		}
	}
	if s.Sets != "" {
		c.set(s.Names[0], map[string]string{s.Sets: s.Usual})
	}
}

func (c *complaints) harm(h *Harm) {
	if !slices.Contains([]Likely{Always, Often, Window, Rare}, h.Likely) {
		c.say("%s: %s: likely is %q", harmsFile, h.Name, h.Likely)
	}
	if h.Evidence != "" && evidenceTexts[h.Evidence] == "" {
		c.say("%s: %s: evidence must be cluster, classes or model, not %q", harmsFile, h.Name, h.Evidence)
	}
	fix := collect.Merged(h.Fix)
	maps.DeleteFunc(fix, func(_, value string) bool { return value == "" })
	for _, set := range []map[string]string{h.Set, h.Apart, fix, h.Otherwise} {
		c.set(h.Name, set)
	}
	for _, r := range h.Remedies {
		c.set(h.Name+": "+r.Name, r.Set)
		c.needs(h.Name+": "+r.Name, r.Needs)
	}
	c.needs(h.Name, h.Needs)
	for _, probe := range slices.Concat(h.Probes, h.Covers) {
		for budget, n := range probe {
			c.set(h.Name, map[string]string{budget: itoa(n)})
		}
	}
}

func (c *complaints) needs(where string, needs []string) {
	for _, need := range needs {
		for _, name := range model.ConstantsOf(need) {
			if !slices.ContainsFunc(c.constants, func(one model.Constant) bool { return one.Name == name }) {
				c.say("assess: %s: needs: there is no constant %q", where, name)
			}
		}
	}
}

// steps rejects unknown actions, which a scenario would skip without notice.
func (c *complaints) steps(where string, steps, actions []string) {
	for _, step := range steps {
		for choice := range strings.SplitSeq(step, orElse) {
			if action, _, _ := strings.Cut(choice, " "); !slices.Contains(actions, action) {
				c.say("%s: %s: there is no action or macro %q", harmsFile, where, action)
				return
			}
		}
	}
}
