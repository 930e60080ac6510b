package tell

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/traceview/words"
	"mc/internal/wording"
	"mc/traces"
)

// Lesson says in one paragraph where the two of a comparison part, why, and
// what it leads to.
func Lesson(c *traces.Comparison) string { return lesson{c}.text() }

// lesson draws the lesson of a comparison.
type lesson struct{ *traces.Comparison }

func (c lesson) side(i int) string { return side(c.Comparison, i) }

func (c lesson) text() string {
	if c.File.Source != nil {
		told := slices.Concat([]string{comparisonAnswer(c.Comparison)}, divergence(c.Comparison), objections(c.Comparison), survivors(c.Comparison), choices(c.Comparison), []string{c.Evidence})
		if c.Parting > 0 {
			told = append(told, fmt.Sprintf("The two versions first differ in step %d, %s.", c.Parting, c.File.Title(c.Parting)))
		}
		return strings.Join(slices.DeleteFunc(told, func(s string) bool { return s == "" }), " ")
	}
	if c.Parting < 0 {
		return fmt.Sprintf("The steps have the same effect under %s as under %s. %s", c.side(1), c.side(0), c.ending())
	}
	p := &c.Pairs[c.Parting]
	told := []string{fmt.Sprintf("The two versions behave identically through step %d, and first differ in step %d (%s).", p.Step-1, p.Step,
		c.File.Title(p.Step))}
	if p.Step == 0 {
		told = []string{"The two runs start from different states."}
	}
	if p.Step == 1 {
		told = []string{fmt.Sprintf("The two versions first differ in step 1 (%s).", c.File.Title(1))}
	}
	var shared, own, other string
	if p.Step > 0 {
		own = Account(&c.File.Steps[p.Step-1])
	}
	if p.Other != nil {
		other = Account(p.Other)
	}
	if p.Other != nil && len(p.Extra) == 0 {
		shared, own, other = Factor(own, other)
	}
	if shared != "" {
		told = append(told, "In both versions: "+shared)
	}
	if own != "" {
		told = append(told, "Under "+c.side(0)+": "+own)
	}
	told = append(told, c.otherWay(p, other)...)
	if left := c.leftOut(c.Parting + 1); left != "" {
		told = append(told, left)
	}
	told = append(told, divergence(c.Comparison)...)
	return strings.TrimSpace(strings.Join(append(told, c.ending(), recoverySentences(c.Comparison)), " "))
}

// Account is a step in words, whatever its rule tells.
func Account(e *traces.Event) string {
	if e.Words != "" {
		return words.Sentence(e.Words)
	}
	return words.Sentence(e.Title)
}

// Factor splits two accounts of a step into the opening sentences that they share and
// the rest of each. It keeps a sentence with the previous one if it starts with "It".
func Factor(a, b string) (shared, restA, restB string) {
	as, bs := strings.SplitAfter(a+" ", ". "), strings.SplitAfter(b+" ", ". ")
	n := 0
	for n < min(len(as), len(bs))-1 && as[n] == bs[n] {
		n++
	}
	refersBack := func(s string) bool { return strings.HasPrefix(s, "It ") || strings.HasPrefix(s, "Its ") }
	for n > 0 && (refersBack(as[n]) || refersBack(bs[n])) {
		n--
	}
	join := func(sentences []string) string { return strings.TrimSpace(strings.Join(sentences, "")) }
	return join(as[:n]), join(as[n:]), join(bs[n:])
}

// by names the proposal that a step's rule goes back to, unless the set of
// rules is called after it.
func by(e *traces.Event, rules string) string {
	if e.Ref == "" || strings.EqualFold(e.Ref, rules) {
		return ""
	}
	return " (" + e.Ref + ")"
}

// otherWay tells what the other rules do where the two part.
func (c lesson) otherWay(p *traces.Pair, account string) (told []string) {
	for i := range p.Extra {
		told = append(told, fmt.Sprintf("Under %s, an extra step comes first: %s", c.side(1), Account(&p.Extra[i])))
	}
	switch {
	case p.Kind == traces.NotTaken && len(p.Enabled) > 0:
		told = append(told, fmt.Sprintf("Under %s, that step is not enabled. Enabled actions: %s.",
			c.side(1), strings.Join(p.Enabled[:min(len(p.Enabled), 6)], ", ")))
	case p.Kind == traces.NotTaken:
		told = append(told, fmt.Sprintf("Under %s, no action is enabled at that point.", c.side(1)))
	case account != "":
		told = append(told, fmt.Sprintf("Under %s%s: %s", c.side(1), by(p.Other, c.Label(1)), account))
	}
	if p.Kind == traces.Differs {
		told = append(told, c.contrast(p.Changes))
	}
	return told
}

// contrast names the first differences between the two states, records first:
// they are what the reader cares for.
func (c lesson) contrast(changes []traces.Change) string {
	ordered := make([]traces.Change, 0, len(changes))
	for _, wanted := range []bool{true, false} {
		for _, x := range changes {
			if (x.What == traces.RecordChanged) == wanted {
				ordered = append(ordered, x)
			}
		}
	}
	const few = 3
	told := make([]string, 0, few)
	for _, x := range ordered[:min(len(ordered), few)] {
		if x.What == traces.RecordChanged {
			told = append(told, fmt.Sprintf("At %s, %s has %s under %s, but %s under %s.", x.Field, x.Lane,
				recordOrNone(x.Before), c.side(0), recordOrNone(x.After), c.side(1)))
			continue
		}
		told = append(told, fmt.Sprintf("%s %s is %s under %s but %s under %s.",
			possessive(x.Lane), wording.Field(c.File.Model, x.Field), words.OrNothing(x.Before), c.side(0), words.OrNothing(x.After), c.side(1)))
	}
	if c.Pairs[c.Parting].Step == 0 {
		return strings.Join(told, " ")
	}
	return "The states differ after that step. " + strings.Join(told, " ")
}

// recordOrNone describes a cell of a log inside a sentence.
func recordOrNone(cell string) string {
	if cell == "" || cell == "-" {
		return "no record"
	}
	return "record " + words.Record(cell)
}

// possessive starts a sentence with a lane's name: "b2's", "The controller's", "The clients'".
func possessive(lane string) string {
	switch {
	case strings.ContainsAny(lane, "0123456789"):
		return lane + "'s"
	case strings.HasSuffix(lane, "s"):
		return "The " + lane + "'"
	}
	return "The " + lane + "'s"
}

// leftOut names the later steps that the other rules do not allow.
func (c lesson) leftOut(from int) string {
	var steps []string
	for _, p := range c.Pairs[min(from, len(c.Pairs)):] {
		if p.Kind == traces.NotTaken {
			steps = append(steps, fmt.Sprintf("%d (%s)", p.Step, c.File.Title(p.Step)))
		}
	}
	switch len(steps) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("The second version skips step %s, which is not enabled.", steps[0])
	}
	return fmt.Sprintf("The second version skips steps %s, which are not enabled.", strings.Join(steps, ", "))
}

// ending is the verdict on the property at the end of both.
func (c lesson) ending() string {
	name := c.File.Property.Name
	if name == "" {
		return ""
	}
	verdict := func(i int) string {
		if c.Broken[i] {
			return fmt.Sprintf("is violated under %s: %s", c.side(i), strings.TrimSuffix(c.Witness[i], "."))
		}
		return "is not violated under " + c.side(i) + unharmed(c.Comparison, i)
	}
	text := fmt.Sprintf("At the end of the trace, the property %s %s. The property %s.", name, verdict(0), verdict(1))
	if why := rejection(c.Comparison); why != "" {
		text += " " + why
	}
	for _, sentence := range objections(c.Comparison) {
		text += " " + sentence
	}
	return strings.TrimSpace(text + " " + strings.TrimSpace(c.Evidence+" "+c.Scope))
}
