package lesson

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/english"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/internal/teaching/coach"
	"mc/model"
	"mc/model/predicate"
	"mc/model/schedule"
	"mc/traces/explanation"
)

// Grade is what a run says of a reader's file.
type Grade struct {
	Schema   string   `json:"schema"`
	Exercise string   `json:"exercise"`
	Title    string   `json:"title"`
	Right    bool     `json:"right"`
	Says     []string `json:"says"` // what was found, and, where it is not right, what to look at

	// Progress says how far the goal is. Only an exercise with steps has it, and only if the steps are valid.
	Progress *coach.Advice `json:"progress,omitempty"`

	// Source names the answer among several. Error says why that answer could not be graded.
	Source string `json:"source,omitempty"`
	Error  string `json:"error,omitempty"`

	reason string // why the answer is incorrect, without any hint
}

const correct, incorrect, notGraded = "correct", "incorrect", "not graded"

func (g *Grade) word() string {
	switch {
	case g.Error != "":
		return notGraded
	case g.Right:
		return correct
	}
	return incorrect
}

// Schema names the JSON form of a grade.
const Schema = "mc.grade/1"

// Text writes the grade, a sentence to a line.
func (g *Grade) Text(w io.Writer) error {
	_, err := fmt.Fprintf(w, "%s: %s\n%s\n", g.Exercise, g.word(), strings.TrimSpace(strings.Join(g.Says, "\n")))
	return err
}

// grader grades one answer.
type grader struct {
	book     *Book
	exercise *Exercise
	start    *specfile.Spec // the exercise's own file, as written
	answer   *specfile.Spec // as written
	out      Grade

	// The method admit sets these fields.
	entry         *registry.Entry
	constants     map[string]model.Constant
	offeredBounds map[string]string // the constants that a script with each offered action needs
	prescribed    map[string]string // the constants that start sets
	changes       map[string]string // the offered constants that the answer changes
	omitted       []string          // the settings of the exercise that the answer lacks, and that apply to it anyway

	spec        *specfile.Spec  // start with the changes and the steps of the answer, resolved
	played      *report.Outcome // nil unless the answer consists of valid steps
	reachesGoal bool            // even if the answer is too long
}

// Grade runs the spec of a reader. The error is of a file that cannot be run at all.
func (b *Book) Grade(spec *specfile.Spec) (*Grade, error) {
	return b.GradeContext(context.Background(), spec)
}

// GradeContext is like Grade, but stops searching when ctx is canceled.
func (b *Book) GradeContext(ctx context.Context, spec *specfile.Spec) (*Grade, error) {
	g, err := b.grade(ctx, spec)
	if err != nil {
		return nil, err
	}
	if g.played != nil {
		err = g.advise(ctx)
	}
	if g.omitted != nil {
		g.say("The file omits %s, which the exercise applies to every answer.", english.List(g.omitted, "and"))
	}
	return &g.out, err
}

// grade decides whether an answer is correct.
func (b *Book) grade(ctx context.Context, spec *specfile.Spec) (*grader, error) {
	l, n, err := b.Exercise(spec.Name)
	if err != nil {
		return nil, spec.Complain("name", "%v", err)
	}
	g := &grader{book: b, exercise: &l.Exercises[n-1], answer: spec}
	g.out = Grade{Schema: Schema, Exercise: spec.Name, Title: g.exercise.Title, Says: []string{}}
	if g.start, err = l.start(n); err != nil {
		return nil, err
	}
	if isAdmitted, err := g.admit(); err != nil || !isAdmitted {
		return g, err
	}
	return g, g.run(ctx)
}

// run grades an admitted answer.
func (g *grader) run(ctx context.Context) error {
	if err := g.prepare(); err != nil {
		return err
	}
	switch g.exercise.Kind {
	case Schedule:
		return g.schedule()
	case Setting:
		return g.setting(ctx)
	}
	return g.numbers()
}

func (g *grader) say(format string, args ...any) {
	g.out.Says = append(g.out.Says, fmt.Sprintf(format, args...))
}

// ask makes a spec check the conditions of the exercise, and nothing else.
func (e *Exercise) ask(spec *specfile.Spec) {
	spec.Check, spec.Questions, spec.Expect = []string{}, nil, map[string]specfile.Expectation{}
	for i, m := range e.Musts {
		if m.Ask != "" {
			name := fmt.Sprint("must-", i+1)
			spec.Questions = append(spec.Questions, predicate.Question{Name: name, Goal: true, Text: m.Ask})
			spec.Check = append(spec.Check, name)
		} else if !slices.Contains(spec.Check, m.Claim) {
			spec.Check = append(spec.Check, m.Claim)
		}
	}
}

// hasBlanks names each number field of the explorer that the answer leaves without a valid number.
func (g *grader) hasBlanks() bool {
	for _, name := range slices.Sorted(maps.Keys(g.answer.Set)) {
		c, isKnown := g.constants[name]
		isField := isKnown && isNumber(c) && g.exercise.Kind == Setting
		if _, err := c.Parse(g.answer.Set[name]); isField && err != nil {
			g.say("The constant %s needs a whole number from %d to %d.", name, c.Min, c.Max)
		}
	}
	for i, s := range g.answer.Steps {
		for _, w := range s.Expect {
			if slices.Contains(w.Values, blank) {
				g.say("The value for %s is still blank (__). Replace the blank with a number.", seen(i+1, w))
			}
		}
	}
	return len(g.out.Says) > 0
}

// seen names what is expected of a step.
func seen(step int, w schedule.Want) string {
	return strings.TrimPrefix(fmt.Sprintf("%s's %q after step %d", w.Of, w.Key, step), "'s ")
}

func (g *grader) job() registry.Job { return suite.Job(g.spec, suite.Options(g.spec), "") }

// numbers plays the schedule with each of the numbers alone, so that one which is not
// right hides no other.
func (g *grader) numbers() error {
	right := 0
	for i, s := range g.start.Steps {
		for _, w := range s.Expect {
			if !slices.Contains(w.Values, blank) {
				continue
			}
			ok, err := g.number(i, w)
			if err != nil {
				return err
			}
			if ok {
				right++
			}
		}
	}
	if g.out.Right = len(g.out.Says) == 0; g.out.Right {
		g.say("All %d values that you filled in are correct.", right)
	}
	return nil
}

// number reports whether the run shows after a step what the reader says.
func (g *grader) number(step int, of schedule.Want) (bool, error) {
	i := slices.IndexFunc(g.answer.Steps[step].Expect, func(w schedule.Want) bool { return w.Key == of.Key && w.Of == of.Of })
	if i < 0 {
		g.say("The value for %s is missing from your answer.", seen(step+1, of))
		return false, nil
	}
	alone := schedule.Script{Clock: g.spec.Clock, Init: g.spec.Init}
	for _, s := range g.spec.Steps {
		alone.Steps = append(alone.Steps, schedule.Step{Command: s.Command})
	}
	answer := g.answer.Steps[step].Expect[i]
	if n, err := strconv.Atoi(strings.Join(answer.Values, ",")); err == nil { // 01 means 1.
		answer.Values = []string{strconv.Itoa(n)}
	}
	alone.Steps[step].Expect = []schedule.Want{answer}
	out, err := g.entry.Play(g.job(), alone)
	if err != nil || out.Properties[0].Verdict == model.Holds {
		return err == nil, err
	}
	g.say("The value for %s is wrong. %s", seen(step+1, of), g.exercise.Hints[strings.TrimSpace(fmt.Sprintf("%d %s %s", step+1, of.Key, of.Of))])
	return false, nil
}

// schedule plays the reader's steps.
func (g *grader) schedule() error {
	out, err := g.entry.Play(g.job(), g.script())
	if err != nil {
		return err
	}
	if g.takesOtherAction(out.Script) {
		return nil
	}
	if script := out.Properties[0]; script.Verdict != model.Holds {
		g.out.reason = strings.TrimSuffix(script.Witness, ".")
		g.say("Your answer contains a step that is impossible at that point in the trace. See %s.", g.out.reason)
		return nil
	}
	g.played = out
	for _, i := range g.conditions(out) {
		ok, err := g.must(out, i)
		if err != nil || !ok {
			return err
		}
	}
	if g.lacksRequiredAction() {
		return nil
	}
	g.reachesGoal = true
	if n := out.Script.Actions; g.exercise.Most > 0 && n > g.exercise.Most {
		g.say("%s", g.tooLong())
		return nil
	}
	g.out.Right = true
	g.say("Your answer reaches the goal of the exercise with %s.%s", g.addedSteps(out.Script.Actions), g.witnesses(out))
	return nil
}

// tooLong describes an answer that reaches the goal with too many steps.
func (g *grader) tooLong() string {
	return fmt.Sprintf("Your answer reaches the goal with %s, but the exercise allows at most %s.",
		g.addedSteps(g.played.Script.Actions), g.addedSteps(g.exercise.Most))
}

// addedSteps describes a number of actions as a task does, without those that come with the exercise.
func (g *grader) addedSteps(actions int) string {
	return english.Count(actions-g.actionsBefore(len(g.start.Steps)), "added step")
}

// script returns the steps of the answer, with the constants that it cannot change.
func (g *grader) script() schedule.Script {
	names := slices.DeleteFunc(slices.AppendSeq([]string{}, maps.Keys(g.constants)), g.mayChange)
	return schedule.Script{Steps: g.spec.Steps, Clock: g.spec.Clock, Init: g.spec.Init, Fixed: names}
}

// conditions returns the indexes of the conditions to check. The optional ones apply only if a required one is unmet.
func (g *grader) conditions(out *report.Outcome) []int {
	var all, required []int
	isSolved := true
	for i, m := range g.exercise.Musts {
		all = append(all, i)
		if !m.Optional {
			required = append(required, i)
			isSolved = isSolved && (m.Under != nil || m.isMetBy(g.property(out, i)))
		}
	}
	if isSolved {
		return required
	}
	return all
}

func (m *Must) isMetBy(p *report.Property) bool {
	return p.Verdict == m.Is || p.Verdict == model.Vacuous && m.Is == model.Holds
}

// must holds the outcome of a schedule to one of the conditions.
func (g *grader) must(out *report.Outcome, i int) (bool, error) {
	m := &g.exercise.Musts[i]
	p := g.property(out, i)
	if m.Under != nil {
		if p.Trace == nil {
			return true, nil // an earlier one is about that
		}
		c, err := m.Under.cure().Compare(g.book.suite.Models, p.Trace)
		if err != nil || !c.Broken[1] {
			return err == nil, err
		}
		g.say("Your steps still violate %s when they are replayed with %s. The exercise requires a violation that this protocol version prevents. %s", g.phrase(p), c.Names[1], m.Hint)
		return false, nil
	}
	if m.isMetBy(p) {
		return true, nil
	}
	if p.Verdict == model.Violated {
		g.say("Your steps are valid, but they violate %s.%s %s", g.phrase(p), witness(p.Witness), m.Hint)
	} else {
		g.say("Your steps are valid, but they do not reach the goal of the exercise. %s", m.Hint)
	}
	return false, nil
}

// phrase names a property by its guarantee, if it has one.
func (g *grader) phrase(p *report.Property) string {
	return g.book.propertyPhrase(g.entry.Name(), p.Name)
}

// property is the outcome of what one of the conditions is about.
func (g *grader) property(out *report.Outcome, i int) *report.Property {
	name := g.exercise.Musts[i].Claim
	if name == "" {
		name = fmt.Sprint("must-", i+1)
	}
	for j := range out.Properties {
		if out.Properties[j].Name == name {
			return &out.Properties[j]
		}
	}
	return &report.Property{Name: name, Verdict: model.Inconclusive}
}

// witnesses returns a sentence for each violated property, and the cause of the first violation.
func (g *grader) witnesses(out *report.Outcome) string {
	var text, cause string
	for _, p := range out.Properties {
		if p.Verdict == model.Violated && p.Witness != "" {
			text += fmt.Sprintf(" %s is violated: %s.", capitalize(g.phrase(&p)), p.Witness)
		}
		if p.Verdict == model.Violated && p.Trace != nil && cause == "" {
			cause = explanation.OfTrace(p.Trace).Cause.String()
		}
	}
	return strings.TrimRight(text+" "+cause, " ")
}
