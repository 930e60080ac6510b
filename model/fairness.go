package model

import (
	"fmt"
	"slices"
	"strings"
	"unsafe"
)

// Fairness is a set of conditions on runs that go on for ever, with a name:
// "everybody returns, and everybody fetches". A run is fair if it meets all of
// them. A step that repeats the state neither is taken nor enabled in their
// sense, and a step that a budget stopped counts as enabled.
type Fairness[S comparable] struct {
	Name       string
	Doc        string
	Conditions []Condition[S]
}

// ConditionKind is what a condition asks of a run.
type ConditionKind uint8

const (
	// WeakCondition: if such steps are enabled from some moment on, they are taken
	// again and again.
	WeakCondition ConditionKind = iota
	// StrongCondition: if such steps are enabled again and again, they are taken
	// again and again.
	StrongCondition
	// InfinitelyOftenCondition: states of At are met again and again.
	InfinitelyOftenCondition
	// FinitelyOftenCondition: from some moment on, no such step is taken.
	FinitelyOftenCondition
)

var demands = [...]string{"weak fairness of ", "strong fairness of ", "infinitely often: ", "only finitely often: "}

// Condition is one of a Fairness. Weak, Strong, InfinitelyOften and FinitelyOften
// make one.
type Condition[S comparable] struct {
	Demand ConditionKind
	// Steps are the rules it is about, or some of their instances: "Fetch",
	// "Fetch b2", "Send * b2", in which the star is any argument. Several are
	// one condition: any of them will do. None are all steps of the model.
	Steps []string
	// When, if set, keeps it to such steps. Of a step that a budget stopped the
	// state after is not known; the one before is given for both.
	When func(before *S, a Action, after *S) bool
	At   func(s *S) bool
	// Name is what reports call it; without one, its Steps do.
	Name string
}

// Weak is weak fairness of these steps, of all together if there are none.
func Weak[S comparable](steps ...string) Condition[S] {
	return Condition[S]{Demand: WeakCondition, Steps: steps}
}

// Strong is strong fairness of these steps, of all together if there are none.
func Strong[S comparable](steps ...string) Condition[S] {
	return Condition[S]{Demand: StrongCondition, Steps: steps}
}

// InfinitelyOften asks for states of at again and again.
func InfinitelyOften[S comparable](name string, at func(s *S) bool) Condition[S] {
	return Condition[S]{Demand: InfinitelyOftenCondition, Name: name, At: at}
}

// FinitelyOften asks that these steps come to an end.
func FinitelyOften[S comparable](steps ...string) Condition[S] {
	return Condition[S]{Demand: FinitelyOftenCondition, Steps: steps}
}

// While is the condition, kept to steps out of states of when; words say which,
// for reports: "b2 is in the ISR".
func (c Condition[S]) While(words string, when func(before *S) bool) Condition[S] {
	c.Name = stepsText(c.Steps) + " while " + words
	c.When = func(before *S, _ Action, _ *S) bool { return when(before) }
	return c
}

// String is the condition as reports have it.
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

// ConditionPrefix is how the text of a condition begins: what it asks of a run.
func ConditionPrefix(condition string) string {
	for _, demand := range demands {
		if strings.HasPrefix(condition, demand) {
			return demand
		}
	}
	return ""
}

// NoFairness is the name of the set without conditions, which every model has.
const NoFairness = "none"

// FairnessNamed finds a set by name; NoFairness is always there.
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

// Says reports whether two sets have the same name and the same conditions, as far
// as reports tell conditions apart.
func (f *Fairness[S]) Says(other *Fairness[S]) bool {
	return sameFairness(unsafe.Pointer(f), unsafe.Pointer(other))
}

func sameFairness(first, second unsafe.Pointer) bool {
	f, other := (*Fairness[raw])(first), (*Fairness[raw])(second)
	return f.Name == other.Name && slices.EqualFunc(f.Conditions, other.Conditions,
		func(a, b Condition[raw]) bool { return a.String() == b.String() })
}

// FairnessOf finds the set that a claim was decided under, by name: one of the
// model's, or the claim's own.
func (m *Model[S]) FairnessOf(p *Property[S], name string) (*Fairness[S], bool) {
	if f, known := m.FairnessNamed(name); known || p.Fair == nil || p.Fair.Name != name {
		return f, known
	}
	return p.Fair, true
}

// FairnessNames are the names of the sets that the model has.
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

// MaxConditions is how many conditions a fairness set may have together with
// what a claim is given.
const MaxConditions = 64

// CompiledConditions are conditions, made ready to be asked of steps: condition i is
// bit i of a set.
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

// Obligations makes conditions ready. It complains of steps that the model does
// not have.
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

// Len is the number of conditions.
func (o *CompiledConditions[S]) Len() int { return len(o.table.list) }

// Text is condition i as reports have it.
func (o *CompiledConditions[S]) Text(i int) string { return o.table.list[i].text }

// Expand is the model's, and has rules whose budget is 0 tell as well what that
// stops, if a condition is about them.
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

// Served are the conditions that a step is of. It must not repeat the state.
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

// ServedBy are the conditions that a stopped step would be of.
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

// Met are the conditions about states that a state meets.
func (o *CompiledConditions[S]) Met(s *S) (set uint64) { return o.table.met((*raw)(unsafe.Pointer(s))) }

func (o *conditionTable) met(s *raw) (set uint64) {
	for _, i := range o.at {
		if o.list[i].at(s) {
			set |= 1 << i
		}
	}
	return set
}
