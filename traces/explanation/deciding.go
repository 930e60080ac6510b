package explanation

// This file describes the steps that decide a comparison.

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"mc/model/view"
	"mc/traces"
	"mc/traces/explanation/contrast"
)

// decidingSteps says what each run does in the marked step, and where else the change acts.
func decidingSteps(c *traces.Comparison, table contrast.Table) (paragraphs []string) {
	marked := cmp.Or(table.Cause.Step, table.Turn)
	first, second := accounts(c, table, marked)
	if table.Cause.Step > 0 {
		first = cmp.Or(table.Cause.Text, first)
	}
	if !table.Steps[marked].Differs() {
		second = "The step has the same outcome."
	}
	under := func(step, run int, text string) string {
		return fmt.Sprintf("Step %d under %s: %s", step, Side(c, run), text)
	}
	paragraphs = []string{under(marked, 0, first), under(marked, 1, second)}
	const earlier = "The change already acts in step %d: %s"
	switch instead := table.Steps[table.First].Instead; {
	case table.Turn < marked && c.Pairs[table.Turn].Other == nil:
		paragraphs = append(paragraphs, fmt.Sprintf("The change already prevents step %d.", table.Turn))
	case table.Turn < marked:
		_, text := accounts(c, table, table.Turn)
		paragraphs = append(paragraphs, fmt.Sprintf(earlier, table.Turn, text))
	case table.First < marked && instead != "":
		paragraphs = append(paragraphs, fmt.Sprintf(earlier, table.First, view.Sentence(instead)))
	}
	if table.Turn > marked {
		_, text := accounts(c, table, table.Turn)
		paragraphs = append(paragraphs, under(table.Turn, 1, text))
	}
	return paragraphs
}

// accounts describes a step in each run. The second account omits the sentences with which both start.
func accounts(c *traces.Comparison, table contrast.Table, step int) (first, second string) {
	own, p, s := &c.File.Steps[step-1], &c.Pairs[step], table.Steps[step]
	first, second = view.Sentence(cmp.Or(s.Outcomes[0], own.Title)), view.Sentence(s.Outcomes[1])
	if c.File.Source == nil {
		first = Account(own)
	}
	switch {
	case p.Other == nil:
		return first, "The model has no such step here, so the replay skips it."
	case c.File.Source != nil || len(p.Extra) > 0:
		return first, second
	}
	other := Account(p.Other)
	if other == first && s.Differs() {
		return first + " " + view.Sentence(s.Outcomes[0]), second
	}
	if strings.HasPrefix(first, other) { // The second run only omits something.
		return first, second
	}
	_, _, second = Factor(first, other)
	if s.Avoided != nil {
		second += " " + view.Sentence(view.List(s.Avoided))
	}
	return first, second
}

// firstDifference describes what the second run does in step c.Parting, which must not be the start.
func firstDifference(c *traces.Comparison) string {
	p, account := &c.Pairs[c.Parting], "the replay skips this step."
	if len(p.Extra) > 0 {
		account = Account(&p.Extra[0])
	} else if p.Other != nil {
		account = Account(p.Other)
	}
	return fmt.Sprintf("Step %d under %s: %s", p.Step, Side(c, 1), account)
}

// Account describes a step in sentences.
func Account(e *traces.Event) string {
	if e.Words != "" {
		return view.Sentence(e.Words)
	}
	return view.Sentence(e.Title)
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

// Sides describes what each run does in a step.
func (x *Comparison) Sides(step int) (paragraphs []string) {
	c, p := x.Runs, &x.Runs.Pairs[step]
	under := func(run int, text string) string { return "Under " + Side(c, run) + ": " + text }
	if c.File.Source != nil { // Both runs have the same label, and no other description.
		if p.Reason == "" {
			return nil
		}
		return []string{"Under " + Side(c, 1) + ", the replay skips this step, because " + p.Reason + "."}
	}
	first := Account(&c.File.Steps[step-1])
	if p.Other != nil && len(p.Extra) == 0 && Account(p.Other) == first {
		return []string{"In both versions: " + first}
	}
	paragraphs = append([]string{under(0, first)}, extraSteps(c, step)...)
	if p.Other == nil {
		return append(paragraphs, "Under "+Side(c, 1)+", the model has no such step here, so the replay skips it.")
	}
	return append(paragraphs, under(1, Account(p.Other)))
}

// extraSteps describes the steps that only the second run takes before a given one.
func extraSteps(c *traces.Comparison, step int) (sentences []string) {
	for i := range c.Pairs[step].Extra {
		sentences = append(sentences, "Under "+Side(c, 1)+", an extra step comes first: "+Account(&c.Pairs[step].Extra[i]))
	}
	return sentences
}

// skippedSteps names the steps that the second run cannot take, or returns "".
func skippedSteps(c *traces.Comparison) string {
	var steps []string
	last := 0
	for _, p := range c.Pairs {
		if p.Kind == traces.NotTaken {
			steps, last = append(steps, strconv.Itoa(p.Step)), p.Step
		}
	}
	switch n := len(steps); {
	case n == 0:
		return ""
	case n == 1:
		return fmt.Sprintf("The replay skips step %d (%s), which is not enabled under %s.", last, c.File.Title(last), Side(c, 1))
	case n > maxListed:
		return fmt.Sprintf("The replay skips %d steps, which are not enabled under %s.", n, Side(c, 1))
	}
	return fmt.Sprintf("The replay skips steps %s, which are not enabled under %s.", view.List(steps), Side(c, 1))
}
