package schedule

// This file has the parts of the plain language that are specific to TLA+: labels such as Fetch(b2, b1), and values in TLA+ syntax.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/tlatext"
	"mc/model"
	"mc/model/transition"
)

// actionOf returns the text of the action that a do command names.
func actionOf(sys *transition.System, c Command) string {
	if sys.Source == nil {
		return c.words()
	}
	return strings.TrimSpace(strings.TrimPrefix(c.String(), c.Name))
}

func fitsModule(sys *transition.System, sc Script) (problems []Problem) {
	for i, step := range sc.Steps {
		var errs []error
		if step.Command.Name == "do" {
			errs = append(errs, fitsLabel(sys, actionOf(sys, step.Command)))
		}
		for _, w := range step.Expect {
			errs = append(errs, fitsVariable(sys, w))
		}
		for _, err := range errs {
			if err != nil {
				problems = append(problems, Problem{Step: i + 1, Message: err.Error()})
			}
		}
	}
	return problems
}

func fitsLabel(sys *transition.System, label string) error {
	name, args, hasArgs := strings.Cut(label, "(")
	if name = strings.TrimSpace(name); strings.ContainsAny(name, " ,") || hasArgs && !strings.HasSuffix(args, ")") {
		return fmt.Errorf("%q is not the label of an action; write its arguments in parentheses, as in Send(a, 1)", label)
	}
	return fitsName(sys, name)
}

func fitsVariable(sys *transition.System, w Want) error {
	switch {
	case !slices.Contains(sys.Source.Names, w.Key):
		return fmt.Errorf("unknown variable %q%s", w.Key, model.DidYouMean(w.Key, sys.Source.Names))
	case len(w.Values) != 1:
		return fmt.Errorf(`%s needs one value in TLA+ syntax; put a set, a sequence or a record in quotes, as in "{a, b}"`, w.Name())
	}
	return nil
}

// outcomesInModule is outcomes for a TLA+ model. A label without parentheses stands for all arguments.
func outcomesInModule(sys *transition.System, stepper *transition.Stepper, from transition.State, label string) (steps []transition.Transition, err error) {
	label = tlatext.Respace(label)
	name, _, hasArgs := strings.Cut(label, "(")
	matches := func(a model.Action) bool {
		if sys.Rules[a.Rule].Name == name && (!hasArgs || transition.SameAction(tlatext.Respace(sys.Text(a)), label)) {
			return true
		}
		return sys.HadLabel(a, label)
	}
	seen := map[transition.Transition]bool{}
	err = stepper.Successors(from.Ptr(), func(st *transition.Step) {
		if !matches(st.Action) {
			return
		}
		if t := (transition.Transition{Action: st.Action, After: sys.State(st.State)}); !seen[t] {
			seen[t], steps = true, append(steps, t)
		}
		if len(steps) > maxChoices {
			stepper.Abandon()
		}
	})
	if len(steps) > maxChoices {
		return nil, errTooManyChoices
	}
	return steps, err
}

func missesOfModule(sys *transition.System, s transition.State, expect []Want) (list []Miss) {
	variables := sys.Source.Variables(s.Ptr())
	for _, w := range expect {
		if seen := valueOf(variables, w); !denotes(w.Values[0], seen) {
			list = append(list, Miss{w.Name(), w.Values[0], cmp.Or(seen, "no such entry")})
		}
	}
	return list
}

// valueOf returns the variable, or the entry of a variable, that w names. It returns "" if there is none.
func valueOf(variables []model.Field, w Want) string {
	i := slices.IndexFunc(variables, func(v model.Field) bool { return v.Name == w.Key })
	if i < 0 {
		return ""
	}
	if w.Of == "" {
		return variables[i].Value
	}
	for key, item := range tlatext.Entries(variables[i].Value) {
		if denotes(w.Of, key) {
			return item
		}
	}
	return ""
}

// denotes reports whether a text of a script stands for a value. YAML removes the quotes of a string, and has its own Booleans.
func denotes(text, value string) bool {
	isBoolean := value == "TRUE" || value == "FALSE"
	return value != "" && tlatext.Equal(tlatext.Respace(text), tlatext.Respace(value)) || strconv.Quote(text) == value || isBoolean && strings.EqualFold(text, value)
}

// Selections returns the expectations that distinguish each state of a path from the other initial states,
// or from the other outcomes of its action. The system must be a labelled TLA+ model.
func Selections(sys *transition.System, path transition.Path) ([][]Want, error) {
	p := &plainPlayer{sys: sys, stepper: sys.NewStepper(transition.Exact)}
	if err := p.start(); err != nil {
		return nil, err
	}
	var starts []transition.Transition
	for _, c := range p.choices {
		starts = append(starts, c.Transition)
	}
	all, from := [][]Want{distinguish(sys, path.Start, starts)}, path.Start
	for _, step := range path.Steps {
		steps, err := outcomesInModule(sys, p.stepper, from, sys.Text(step.Action))
		if err != nil {
			return nil, err
		}
		all, from = append(all, distinguish(sys, step.After, steps)), step.After
	}
	return all, nil
}

// distinguish returns a few short expectations that s meets and the other outcomes do not.
func distinguish(sys *transition.System, s transition.State, outcomes []transition.Transition) (chosen []Want) {
	var candidates []Want
	variables := sys.Source.Variables(s.Ptr())
	for _, v := range variables {
		candidates = append(candidates, Want{Key: v.Name, Values: []string{v.Value}})
		for key, item := range tlatext.Entries(v.Value) {
			candidates = append(candidates, Want{Key: v.Name, Of: key, Values: []string{item}})
		}
	}
	const short = 30 // bytes; the short values keep the order of the declarations
	slices.SortStableFunc(candidates, func(a, b Want) int { return max(len(a.Values[0]), short) - max(len(b.Values[0]), short) })
	for _, other := range outcomes {
		theirs := sys.Source.Variables(other.After.Ptr())
		excludes := func(w Want) bool { return !denotes(w.Values[0], valueOf(theirs, w)) }
		if other.After == s || slices.ContainsFunc(chosen, excludes) {
			continue
		}
		if i := slices.IndexFunc(candidates, excludes); i >= 0 {
			chosen = append(chosen, candidates[i])
		}
	}
	// A mapping has one key for each variable, so a whole variable replaces its entries.
	whole := slices.DeleteFunc(slices.Clone(chosen), func(w Want) bool { return w.Of != "" })
	chosen = slices.DeleteFunc(chosen, func(w Want) bool {
		return w.Of != "" && slices.ContainsFunc(whole, func(v Want) bool { return v.Key == w.Key })
	})
	slices.SortStableFunc(chosen, func(a, b Want) int { return cmp.Compare(a.Key, b.Key) })
	return chosen
}
