package model

import (
	"fmt"
	"slices"
	"strings"
	"unsafe"
)

// Fairness is a named fairness assumption for liveness properties, such as "every broker restarts,
// and every follower fetches". An infinite trace is fair if it satisfies all of the conditions. mc
// ignores unfair traces when it checks a liveness property.
//
// A step that leaves the state unchanged counts as neither enabled nor taken. A step that only a
// bound blocks counts as enabled; see [Steps.Stopped].
type Fairness[S comparable] struct {
	Name       string         // the name by which a check selects the assumption
	Doc        string         // one sentence that states the assumption
	Conditions []Condition[S] // the conditions, all of which a fair trace satisfies
}

// ConditionKind says what a fairness [Condition] requires of an infinite trace.
type ConditionKind uint8

const (
	// WeakCondition is weak fairness: if the condition's steps eventually stay enabled, they are
	// taken infinitely often.
	WeakCondition ConditionKind = iota

	// StrongCondition is strong fairness: if the condition's steps are enabled infinitely often,
	// they are taken infinitely often.
	StrongCondition

	// InfinitelyOftenCondition requires the predicate Condition.At to be true infinitely often.
	InfinitelyOftenCondition

	// FinitelyOftenCondition requires the condition's steps to be taken only finitely often.
	FinitelyOftenCondition
)

var demands = [...]string{"weak fairness of ", "strong fairness of ", "infinitely often: ", "only finitely often: "}

// Condition is one requirement of a [Fairness] assumption, such as weak fairness of an action.
// Create one with [Weak], [Strong], [InfinitelyOften] or [FinitelyOften].
type Condition[S comparable] struct {
	// Demand says what the condition requires.
	Demand ConditionKind

	// Steps names the actions to which the condition applies. An entry is a rule ("Fetch") or a
	// rule with all of its arguments ("Fetch b2"). A star matches any argument ("Send * b2").
	// Several entries form a disjunction, so a step of any of them counts. An empty list means
	// every action of the model.
	Steps []string

	// When, if set, restricts the condition to the steps for which it returns true. A step that a
	// bound blocks has no resulting state, so When then receives before as both states.
	When func(before *S, a Action, after *S) bool

	// At is the state predicate of an [InfinitelyOftenCondition].
	At func(s *S) bool

	// Name describes the condition in results. If Name is empty, results list the Steps.
	Name string
}

// Weak returns weak fairness of the named actions: if they eventually stay enabled, they are taken
// infinitely often. Several actions count as their disjunction. Without arguments, Weak applies to
// the whole next-state relation. [Condition.Steps] describes the names.
func Weak[S comparable](steps ...string) Condition[S] {
	return Condition[S]{Demand: WeakCondition, Steps: steps}
}

// Strong returns strong fairness of the named actions: if they are enabled infinitely often, they
// are taken infinitely often. The arguments are as for [Weak].
func Strong[S comparable](steps ...string) Condition[S] {
	return Condition[S]{Demand: StrongCondition, Steps: steps}
}

// InfinitelyOften returns the assumption that at is true infinitely often. Results call it by name.
func InfinitelyOften[S comparable](name string, at func(s *S) bool) Condition[S] {
	return Condition[S]{Demand: InfinitelyOftenCondition, Name: name, At: at}
}

// FinitelyOften returns the assumption that the named actions are taken only finitely often, as in
// "crashes eventually stop". The arguments are as for [Weak].
func FinitelyOften[S comparable](steps ...string) Condition[S] {
	return Condition[S]{Demand: FinitelyOftenCondition, Steps: steps}
}

// While returns a copy of c that applies only to steps from states that satisfy when. The argument
// words describes those states in results, as in "b2 is in the ISR". While replaces c.When and
// c.Name.
func (c Condition[S]) While(words string, when func(before *S) bool) Condition[S] {
	c.Name = stepsText(c.Steps) + " while " + words
	c.When = func(before *S, _ Action, _ *S) bool { return when(before) }
	return c
}

// String returns the condition as results print it, such as "weak fairness of Fetch".
func (c Condition[S]) String() string { return conditionText(c.Demand, c.Name, c.Steps) }

func conditionText(d ConditionKind, name string, steps []string) string {
	if name != "" {
		return demands[d] + name
	}
	return demands[d] + stepsText(steps)
}

func stepsText(steps []string) string {
	if len(steps) == 0 {
		return "any step"
	}
	return strings.Join(steps, " or ")
}

// ConditionPrefix returns the beginning of a condition's text that names its kind, such as "weak
// fairness of ". It returns "" if the text has no such beginning. Only mc's own packages need it,
// to shorten lists of conditions.
func ConditionPrefix(condition string) string {
	for _, demand := range demands {
		if strings.HasPrefix(condition, demand) {
			return demand
		}
	}
	return ""
}

// NoFairness is the name of the fairness assumption without conditions, under which a trace may
// stutter forever in any state. Every model has this assumption.
const NoFairness = "none"

// FairnessNamed returns the entry of m.Fairness with the given name, and reports whether it exists.
// The name [NoFairness] always exists.
func (m *Model[S]) FairnessNamed(name string) (*Fairness[S], bool) {
	f, known := fairnessNamed(unsafe.Pointer(m), name)
	return (*Fairness[S])(f), known
}

//go:noinline
func fairnessNamed(untyped unsafe.Pointer, name string) (unsafe.Pointer, bool) {
	m := (*untypedModel)(untyped)
	for _, f := range m.Fairness {
		if f.Name == name {
			return unsafe.Pointer(f), true
		}
	}
	return unsafe.Pointer(&Fairness[raw]{Name: NoFairness, Doc: "No fairness: the system may stutter forever in any state."}), name == NoFairness
}

// Says reports whether f and other have the same name and the same conditions. It compares
// conditions by their text, because functions cannot be compared.
func (f *Fairness[S]) Says(other *Fairness[S]) bool {
	return sameFairness(unsafe.Pointer(f), unsafe.Pointer(other))
}

func sameFairness(first, second unsafe.Pointer) bool {
	f, other := (*Fairness[raw])(first), (*Fairness[raw])(second)
	return f.Name == other.Name && slices.EqualFunc(f.Conditions, other.Conditions,
		func(a, b Condition[raw]) bool { return a.String() == b.String() })
}

// FairnessOf is like [Model.FairnessNamed], but also finds the property's own assumption, p.Fair.
// Use it to look up the assumption that a result or a trace names for p.
func (m *Model[S]) FairnessOf(p *Property[S], name string) (*Fairness[S], bool) {
	if f, known := m.FairnessNamed(name); known || p.Fair == nil || p.Fair.Name != name {
		return f, known
	}
	return p.Fair, true
}

// FairnessNames returns the names of the model's fairness assumptions, followed by [NoFairness].
func (m *Model[S]) FairnessNames() []string { return fairnessNames(unsafe.Pointer(m)) }

//go:noinline
func fairnessNames(untyped unsafe.Pointer) []string {
	m := (*untypedModel)(untyped)
	names := make([]string, len(m.Fairness))
	for i, f := range m.Fairness {
		names[i] = f.Name
	}
	return append(names, NoFairness)
}

// MaxConditions is the maximum number of fairness conditions for one liveness property. The
// conditions of its [Fairness] and those of Property.Given count together.
const MaxConditions = 64

// CompiledConditions is a list of fairness conditions, prepared for fast evaluation on steps and
// states. [Model.Obligations] creates it. Its methods return sets of conditions as bit masks, in
// which bit i stands for condition i. Only a liveness checker, such as mc's own, needs this type.
type CompiledConditions[S comparable] struct{ table conditionTable }

// conditionTable implements CompiledConditions for states of any type.
type conditionTable struct {
	model  unsafe.Pointer
	list   []tableEntry
	byRule [][]pattern
	spent  []int // rules that only a budget of 0 rules out, and that a condition is about
	at     []int // conditions about states
	masks  [len(demands)]uint64
}

// tableEntry is what a conditionTable keeps of a Condition besides its patterns.
type tableEntry struct {
	demand ConditionKind
	text   string
	at     func(s *raw) bool
}

// pattern is a condition as a rule's steps are held against it.
type pattern struct {
	bit  uint64
	args [len(Args{})]int16 // -1 is any
	when func(before *raw, a Action, after *raw) bool
}

// Obligations prepares fairness conditions for evaluation on the steps of m. It returns an error if
// a condition names an unknown action, has invalid arguments or lacks a predicate that it needs.
// More than [MaxConditions] conditions are also an error. A condition may name an action that
// [Model.Without] has removed.
func (m *Model[S]) Obligations(conditions []Condition[S]) (*CompiledConditions[S], error) {
	o, err := newConditionTable(unsafe.Pointer(m), unsafe.Pointer(&conditions))
	return (*CompiledConditions[S])(unsafe.Pointer(o)), err
}

func newConditionTable(untyped, list unsafe.Pointer) (*conditionTable, error) {
	m, conditions := (*untypedModel)(untyped), *(*[]Condition[raw])(list)
	if len(conditions) > MaxConditions {
		return nil, fmt.Errorf("model: %d fairness conditions exceed the limit of %d; combine interchangeable actions in one condition", len(conditions), MaxConditions)
	}
	o := &conditionTable{model: untyped, byRule: make([][]pattern, len(m.Rules))}
	for i, c := range conditions {
		o.list = append(o.list, tableEntry{c.Demand, c.String(), c.At})
		o.masks[c.Demand] |= 1 << i
		if c.Demand == InfinitelyOftenCondition {
			if c.At == nil {
				return nil, fmt.Errorf("model: the condition %q has no At; set At to a state predicate", c)
			}
			o.at = append(o.at, i)
			continue
		}
		if err := addPatterns(o, c, 1<<i); err != nil {
			return nil, err
		}
	}
	for i := range m.Rules {
		if m.Rules[i].Spent && len(o.byRule[i]) > 0 {
			o.spent = append(o.spent, i)
		}
	}
	return o, nil
}

// addPatterns enters the steps that a condition is about.
func addPatterns(o *conditionTable, c Condition[raw], bit uint64) error {
	m, steps := (*untypedModel)(o.model), c.Steps
	if len(steps) == 0 {
		steps = ruleNames(m)
	}
	for _, name := range steps {
		rule, arguments, _ := strings.Cut(strings.Join(strings.Fields(name), " "), " ")
		i := m.Rule(rule)
		if i < 0 && slices.Contains(m.leftOut, rule) {
			continue // then it is never enabled
		}
		if i < 0 {
			return fmt.Errorf("model: fairness of %q: %s has no action %q%s", name, m.Name, rule, DidYouMean(rule, ruleNames(m)))
		}
		p := pattern{bit: bit, when: c.When}
		if err := p.choose(&m.Rules[i].Params, arguments); err != nil {
			return fmt.Errorf("model: fairness of %q: %w", name, err)
		}
		o.byRule[i] = append(o.byRule[i], p)
	}
	return nil
}

// choose reads the arguments of an instance.
func (p *pattern) choose(params *[]Param, arguments string) error {
	for i := range p.args {
		p.args[i] = -1
	}
	words := strings.Fields(arguments)
	if len(words) != 0 && len(words) != len(*params) {
		return fmt.Errorf("%d arguments given, but the action takes %d; give all of them (* matches any value) or none",
			len(words), len(*params))
	}
	for i, word := range words {
		if word == "*" {
			continue
		}
		if p.args[i] = (*params)[i].value(word); p.args[i] < 0 {
			return fmt.Errorf("%q is not a valid %s", word, (*params)[i].Name)
		}
	}
	return nil
}

// value is the argument that is shown as text, or -1.
func (p Param) value(text string) int16 {
	for v := range int16(256) {
		if p.Values != nil && !slices.Contains(p.Values, uint8(v)) {
			continue
		}
		if p.Text(uint8(v)) == text {
			return v
		}
	}
	return -1
}

// Len returns the number of conditions.
func (o *CompiledConditions[S]) Len() int { return len(o.table.list) }

// Text returns condition i as results print it.
func (o *CompiledConditions[S]) Text(i int) string { return o.table.list[i].text }

// Expand generates the successors of s, as [Model.Expand] does. It also runs each rule that has
// Rule.Spent set and that a condition names, so that out records the steps that a bound of 0
// blocks.
func (o *CompiledConditions[S]) Expand(s *S, out *Gatherer[S]) {
	o.table.expand(unsafe.Pointer(s), &out.buffer)
}

func (o *conditionTable) expand(s unsafe.Pointer, out *stepBuffer) {
	out.gather(o.model, s)
	for _, rule := range o.spent {
		out.gatherRule(o.model, rule, s)
	}
	out.flush()
}

// Served returns the set of conditions whose actions include the step a from before to after. The
// step must change the state.
func (o *CompiledConditions[S]) Served(before *S, a Action, after *S) (set uint64) {
	return o.table.served((*raw)(unsafe.Pointer(before)), a, (*raw)(unsafe.Pointer(after)))
}

func (o *conditionTable) served(before *raw, a Action, after *raw) (set uint64) {
	for i := range o.byRule[a.Rule] {
		if p := &o.byRule[a.Rule][i]; set&p.bit == 0 && p.fits(&a.Args) && (p.when == nil || p.when(before, a, after)) {
			set |= p.bit
		}
	}
	return set
}

// ServedBy is like [CompiledConditions.Served] for a step that a bound blocked in the state s.
func (o *CompiledConditions[S]) ServedBy(s *S, stop BlockedStep) (set uint64) {
	return o.table.servedBy((*raw)(unsafe.Pointer(s)), stop)
}

func (o *conditionTable) servedBy(s *raw, stop BlockedStep) (set uint64) {
	if !stop.Any {
		return o.served(s, stop.Action, s)
	}
	for i := range o.byRule[stop.Action.Rule] {
		if p := &o.byRule[stop.Action.Rule][i]; p.when == nil || p.when(s, stop.Action, s) {
			set |= p.bit
		}
	}
	return set
}

func (p *pattern) fits(args *Args) bool {
	for i, wanted := range p.args {
		if wanted >= 0 && uint8(wanted) != args[i] {
			return false
		}
	}
	return true
}

// Met returns the set of [InfinitelyOften] conditions whose predicate is true in s.
func (o *CompiledConditions[S]) Met(s *S) (set uint64) { return o.table.met((*raw)(unsafe.Pointer(s))) }

func (o *conditionTable) met(s *raw) (set uint64) {
	for _, i := range o.at {
		if o.list[i].at(s) {
			set |= 1 << i
		}
	}
	return set
}
