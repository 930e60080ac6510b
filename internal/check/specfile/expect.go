package specfile

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/lazyregexp"
	"mc/model"
	"mc/traces/explanation/page"
)

// Expectation is the verdict that a spec expects of one property.
type Expectation struct {
	Verdict model.Verdict // one of model.Expectable
	Length  int           // states in the trace of a breadth-first run; 0: any

	// AnyPart means that the expectation is about a guarantee with several invariants, so that
	// a violation of any of them meets it. Resolving the spec sets it.
	AnyPart bool `json:",omitempty"`

	// NotSeen means that the user wrote "not seen", which Verdict renders only for a property
	// that is no goal. Resolving the spec rejects it for a goal, and clears it.
	NotSeen bool `json:"-"`
}

// expectationsByWord has the meaning of each verdict that results print or that JSON contains.
var expectationsByWord = func() map[string]Expectation {
	all := map[string]Expectation{
		string(page.Proved):         {Verdict: model.Holds},
		string(page.ProvedInBounds): {Verdict: model.HoldsWithinBounds},
		string(page.NotSeen):        {Verdict: model.Holds, NotSeen: true},
	}
	for _, v := range model.Expectable() {
		all[string(v)] = Expectation{Verdict: v}
		all[string(page.Of(v))] = Expectation{Verdict: v}
	}
	return all
}()

// Verdicts returns the words that an expectation may use.
func Verdicts() []string { return slices.Sorted(maps.Keys(expectationsByWord)) }

// HasTrace reports whether the verdict comes with a trace, whose length can be
// part of the expectation.
func (e Expectation) HasTrace() bool { return e.Verdict.HasTrace() }

func (e Expectation) String() string {
	if e.NotSeen {
		return string(page.NotSeen)
	}
	if e.Length > 0 {
		return fmt.Sprintf("%s: %d", e.Verdict, e.Length)
	}
	return string(e.Verdict)
}

// labelWithSteps matches a verdict with the length of its trace, as a row of a result prints it.
var labelWithSteps = lazyregexp.New(`(?i)^([^(]*)\(\s*(\d+)\s*steps?\s*\)\s*$`)

// ParseExpectation reads a verdict as a result prints it, such as "FAILS (9 steps)", or
// as JSON spells it, with an optional number of states, such as "violated:10".
func ParseExpectation(text string) (Expectation, error) {
	if match := labelWithSteps.FindStringSubmatch(text); match != nil {
		return expectSteps(match[1], match[2])
	}
	word, states, isCounted := strings.Cut(text, ":")
	if isCounted {
		return expectStates(word, strings.TrimSpace(states))
	}
	if strings.ContainsAny(text, "()") {
		return Expectation{}, fmt.Errorf("cannot read the length of the trace in %q; write it as in FAILS (9 steps)", text)
	}
	return expectVerdict(text)
}

// spelling removes the differences of case, spaces and hyphens from a verdict.
func spelling[Word ~string](word Word) string {
	return strings.Join(strings.Fields(strings.ToLower(string(word))), "-")
}

func expectVerdict(word string) (Expectation, error) {
	word = strings.TrimSpace(word)
	for name, e := range expectationsByWord {
		if spelling(name) == spelling(word) {
			return e, nil
		}
	}
	if s := spelling(word); s == spelling(page.Incomplete) || s == spelling(model.Inconclusive) {
		return Expectation{}, errors.New("an incomplete check cannot pass; to accept a limit on states or depth, expect holds-within-bounds")
	}
	var printed []string
	for _, v := range model.Expectable() {
		printed = append(printed, string(page.Of(v)))
	}
	return Expectation{}, fmt.Errorf("%q is not a verdict%s (%s)", word, model.DidYouMean(word, Verdicts()), strings.Join(printed, ", "))
}

// expectTrace reads a verdict that is followed by a length.
func expectTrace(word string) (Expectation, error) {
	word = strings.TrimSpace(word)
	e, err := expectVerdict(word)
	if err == nil && !e.HasTrace() {
		return e, fmt.Errorf("the verdict %s has no trace, so it takes no length; write only %s", word, word)
	}
	return e, err
}

func expectSteps(word, steps string) (Expectation, error) {
	e, err := expectTrace(word)
	if err != nil {
		return e, err
	}
	n, err := strconv.ParseInt(steps, 10, 32)
	if err != nil {
		return e, fmt.Errorf("no trace can have %s steps", steps)
	}
	e.Length = int(n) + 1
	return e, nil
}

func expectStates(word, states string) (Expectation, error) {
	e, err := expectTrace(word)
	if err != nil {
		return e, err
	}
	// Results count steps and JSON counts states, so a bare number after a printed verdict could mean either.
	if states == "" || spelling(word) != spelling(e.Verdict) {
		return e, fmt.Errorf("write the length of the trace in parentheses and with its unit, as in %s (9 steps)", page.Of(e.Verdict))
	}
	n, err := strconv.Atoi(states)
	if err != nil || n < 1 {
		return e, fmt.Errorf("%s: the number of states in the trace must be a positive integer, got %q", e.Verdict, states)
	}
	e.Length = n
	return e, nil
}
