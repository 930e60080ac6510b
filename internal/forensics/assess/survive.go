package assess

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/english"
	"mc/model"
)

// Survive are the events that a cluster is to survive, how many of each budget.
type Survive Budgets

var counted = regexp.MustCompile(`^(\d+|no|an?|one|two|three)\s+(.+)$`)

// Survives reads what a cluster is to survive: "2 power failures, 1 session
// expiry". An event that is not named may happen as often as usual; "nothing else"
// leaves out all that are not named.
func (k *Know) Survives(text string) (Survive, error) {
	most, named := Survive{}, map[string]bool{}
	for _, e := range k.Events {
		most[e.Budget] = e.Usual
	}
	only := false
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' || r == ';' }) {
		for one := range strings.SplitSeq(strings.Join(strings.Fields(strings.ToLower(part)), " "), " and ") {
			switch one {
			case "":
				continue
			case "nothing else":
				only = true
				continue
			}
			e, n, err := k.counted(one)
			if err != nil {
				return nil, err
			}
			most[e.Budget], named[e.Budget] = n, true
		}
	}
	for budget := range most {
		if only && !named[budget] {
			most[budget] = 0
		}
	}
	return most, nil
}

// counted reads one event with its number.
func (k *Know) counted(text string) (*Event, int, error) {
	n, name := 1, text
	if m := counted.FindStringSubmatch(text); m != nil {
		word := map[string]int{"no": 0, "a": 1, "an": 1, "one": 1, "two": 2, "three": 3}
		var known bool
		if n, known = word[m[1]]; !known {
			n, _ = strconv.Atoi(m[1])
		}
		name = m[2]
	}
	for i := range k.Events {
		if e := &k.Events[i]; slices.Contains(e.words(), name) {
			if e.All != "" && strings.TrimSuffix(name, "s") == e.All {
				n *= e.Usual
			}
			const most = 7
			if n > most {
				return nil, 0, &Mistake{fmt.Sprintf("%d %s: mc can search at most %d faults of one kind", n, e.plural(), most)}
			}
			return e, n, nil
		}
	}
	words := " " + strings.ReplaceAll(name, "-", " ") + " "
	for _, fault := range k.unmodeled {
		if slices.ContainsFunc(fault.Names, func(w string) bool { return strings.Contains(words, " "+w+" ") || strings.Contains(words, " "+w+"s ") }) {
			return nil, 0, &Mistake{fmt.Sprintf("cannot assess %q: %s", name, fault.Why)}
		}
	}
	var all []string
	for i := range k.Events {
		all = append(all, k.Events[i].words()...)
	}
	return nil, 0, &Mistake{fmt.Sprintf("unknown fault %q%s; write a count and a kind of fault, as in \"2 %s\". The kinds are: %s",
		name, model.DidYouMean(name, all), k.Events[0].plural(), strings.Join(k.eventNames(), ", "))}
}

// words are all that the event may be called.
func (e *Event) words() (all []string) {
	for _, name := range append([]string{e.Name}, e.Also...) {
		all = append(all, name, name+"s")
	}
	if e.All != "" {
		all = append(all, e.All, e.All+"s")
	}
	return append(all, e.plural())
}

func (e *Event) plural() string {
	if e.Plural != "" {
		return e.Plural
	}
	return e.Name + "s"
}

func (k *Know) eventNames() (all []string) {
	for i := range k.Events {
		all = append(all, k.Events[i].plural())
	}
	return all
}

// said are events with their numbers, in words.
func (k *Know) said(of Budgets) string {
	var words []string
	for i := range k.Events {
		e := &k.Events[i]
		switch n := of[e.Budget]; {
		case n == 1:
			words = append(words, "1 "+e.Name)
		case n > 1:
			words = append(words, fmt.Sprintf("%d %s", n, e.plural()))
		}
	}
	if len(words) == 0 {
		return "no faults"
	}
	return english.List(words, "and")
}

// has reports whether budgets are within what is to be survived.
func (s Survive) has(b Budgets, k *Know) bool {
	for budget, n := range b {
		if _, event := k.event(budget); event && n > s[budget] {
			return false
		}
	}
	return true
}

// weight is how much has to come together.
func (k *Know) weight(b Budgets) (sum int) {
	for budget, n := range b {
		if e, event := k.event(budget); event {
			sum += n * max(1, e.Weight)
		}
	}
	return sum
}

// count is the total number of faults.
func (k *Know) count(b Budgets) (sum int) {
	for _, e := range k.Events {
		sum += b[e.Budget]
	}
	return sum
}
