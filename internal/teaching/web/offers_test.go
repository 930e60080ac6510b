package web_test

// This file searches for answers that reach the goal of an exercise against the words of its task.

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"mc/explorer"
	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/teaching/lesson"
	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
	"mc/model"
)

const powerFailures = " LossyCrash PartialCrash LoadingCrash"

// excludedActions has the actions that the words of each task exclude, by lesson. The words permit all others.
var excludedActions = map[string]string{
	"kip-101": "Kill Fence Unfence ElectUnclean ReplaceDisk" + powerFailures,
	"kip-320": "Kill Fence Unfence" + powerFailures,
	"kip-903": "Kill Elect ElectUnclean ChangeMinIsr",
	"kip-966": "Kill LoadingCrash ElectUnclean ReplaceDisk",
}

// setupConstants are the numbers that configure the cluster. The other numbers only limit steps.
var setupConstants = []string{"replicas", "initial_replicas", "min_insync_replicas", "broker_min_insync_replicas", "unclean_elections"}

type change struct {
	name, value string
	isBound     bool
}

// otherValues returns every other value of each switch and choice, and the neighbors of each number.
func otherValues(t *testing.T, set map[string]string) (bounds, settings []change) {
	constants, err := kafkaSuite.Models[0].Constants(set)
	if err != nil {
		t.Fatal(err)
	}
	values, err := model.Resolve(constants, set)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range constants {
		now, isNumber := values[c.Name], !c.Switch && c.Choices == nil
		first, last := 0, max(len(c.Choices)-1, 1)
		if isNumber {
			first, last = max(now-1, c.Min), min(now+1, c.Max)
		}
		for v := first; v <= last; v++ {
			switch {
			case v == now || c.NotThere:
			case isNumber && !slices.Contains(setupConstants, c.Name):
				bounds = append(bounds, change{c.Name, c.Text(v), true})
			default:
				settings = append(settings, change{c.Name, c.Text(v), false})
			}
		}
	}
	return bounds, settings
}

// statedIn returns an answer file that has the change.
func (c change) statedIn(file string) string {
	present := regexp.MustCompile(`\b` + c.name + `: [\w-]+`)
	if constants, _, _ := strings.Cut(file, "\nsteps:"); present.MatchString(constants) {
		return present.ReplaceAllString(constants, c.name+": "+c.value) + file[len(constants):]
	}
	return strings.Replace(file, "set: {", "set: {"+c.name+": "+strconv.Quote(c.value)+", ", 1)
}

var openBook = sync.OnceValues(func() (*lesson.Book, error) { return lesson.Open(kafkaSuite) })

func kafkaBook(t *testing.T) *lesson.Book {
	book, err := openBook()
	if err != nil {
		t.Fatal(err)
	}
	return book
}

// verdictOn grades an answer file without hints.
func verdictOn(t *testing.T, file string) lesson.Grade {
	spec, err := specfile.Parse("answer.yaml", []byte(file))
	if err != nil {
		t.Fatal(err)
	}
	return kafkaBook(t).GradeAll(t.Context(), []lesson.Submission{{Spec: spec}})[0]
}

// seek runs mc's search from the position after some steps. It returns nil if they are impossible.
func seek(t *testing.T, session *registry.Session, steps []string, goal string, limits explorer.Options) *registry.Way {
	if session.Follow(steps) != nil {
		return nil
	}
	search, err := session.Seek([]string{goal})
	if err != nil {
		t.Fatal(err)
	}
	limits.Workers = 1
	way, err := search(t.Context(), limits)
	if err != nil {
		t.Fatal(err)
	}
	return way
}

// answerAfter returns a shortest answer that starts with some steps and is not too long, or nil.
func (x *exercise) answerAfter(t *testing.T, session *registry.Session, steps []string, maxStates uint64) []string {
	way := seek(t, session, steps, x.goal, explorer.Options{MaxDepth: max(x.Most-len(steps), 0) + 1, MaxStates: maxStates})
	if way == nil || way.Property == "" || len(steps)+len(way.Names) > x.Most {
		return nil
	}
	return slices.Concat(steps, way.Names)
}

// excludedIn returns the first action of some steps that the task excludes, or "".
func (x *exercise) excludedIn(steps []string) string {
	for _, step := range steps {
		if action, _, _ := strings.Cut(step, " "); slices.Contains(strings.Fields(excludedActions[x.lesson]), action) {
			return action
		}
	}
	return ""
}

// TestShortestAnswersWithEveryFault allows the main faults together. It disables the excluded action
// of each answer that it finds, until the search finds an answer that obeys the task.
func TestShortestAnswersWithEveryFault(t *testing.T) {
	eachExercise(t, func(t *testing.T, x *exercise) {
		set := collect.Merged(x.Film.Place.Set)
		for name := range strings.FieldsSeq("process_crashes power_failures session_expirations planned_elections admin_unclean_elections disk_replacements min_isr_changes") {
			set[name] = "3"
		}
		solution := followHints(t, x.adviser(t), x.Film.Steps)
		position := solution[:max(len(x.Film.Steps), len(solution)-testtier.Pick(5, 7))]
		var without []string
		for {
			session, err := kafkaSuite.Models[0].Begin(set, without)
			if err != nil {
				t.Fatal(err)
			}
			answer := x.answerAfter(t, session, position, 1_000_000)
			if answer == nil {
				t.Fatalf("the search finds no answer without %q", without)
			}
			excluded, got := x.excludedIn(answer), verdictOn(t, x.file(answer))
			if t.Log(answer[len(x.Film.Steps):], got.Says); got.Right != (excluded == "") {
				t.Errorf("%q has the grade %+v", answer, got)
			}
			if excluded == "" {
				return
			}
			without = append(without, excluded)
		}
	})
}

// TestAnswersWithEachFaultAndSetting changes one constant, takes each action that the change adds, and searches for the goal.
func TestAnswersWithEachFaultAndSetting(t *testing.T) {
	eachExercise(t, func(t *testing.T, x *exercise) {
		if x.Film.Place.Without != nil {
			t.Errorf("the exercise does not offer the explorer's moves %q", x.Film.Place.Without)
		}
		solution := followHints(t, x.adviser(t), x.Film.Steps)
		bounds, settings := otherValues(t, x.Film.Place.Set)
		if !testtier.Full() {
			bounds = []change{{"min_isr_changes", "1", true}, {"process_crashes", "1", true}, {"disk_replacements", "1", true}}
			settings = append(testtier.Sample(settings, 2), change{"unclean_elections", "1", false})
		}
		rejected := 0
		for _, c := range slices.Concat(bounds, settings) {
			for _, answer := range x.answersWith(t, c, solution) {
				files := []string{c.statedIn(x.file(answer))}
				switch {
				case x.excludedIn(answer) != "":
					files = append(files, x.file(answer)) // mc derives the bound of the step.
				case c.isBound:
					continue
				}
				for _, file := range files {
					if rejected++; verdictOn(t, file).Right {
						t.Errorf("this answer is accepted:\n%s", file)
					}
				}
			}
		}
		if t.Log(rejected, "answers are rejected"); rejected < 3 {
			t.Errorf("the search finds only %d answers", rejected)
		}
	})
}

// answersWith returns answers that leave the solution near its end, in the model with a change.
// If the change is a bound, it also checks that the exercise offers exactly the actions that its task permits.
func (x *exercise) answersWith(t *testing.T, c change, solution []string) (answers [][]string) {
	entry, set := kafkaSuite.Models[0], collect.Merged(x.Film.Place.Set, map[string]string{c.name: c.value})
	session, err := entry.Begin(set, nil)
	if err != nil {
		return nil // The model refuses this combination of constants.
	}
	vocabulary, err := entry.Vocabulary(set)
	if err != nil {
		t.Fatal(err)
	}
	for _, rule := range vocabulary.Rules {
		isPermitted := x.excludedIn([]string{rule.Name}) == ""
		if c.isBound && !rule.Absent && slices.Contains(x.Offers, rule.Name) != isPermitted {
			t.Errorf("the task and the offers disagree on %s", rule.Name)
		}
	}
	position := slices.Clip(solution[:len(solution)-testtier.Pick(2, 4)])
	if session.Follow(position) != nil {
		return nil
	}
	starts := [][]string{position}
	for _, step := range session.Enabled() {
		if x.excludedIn([]string{step.Name}) != "" {
			starts = append(starts, append(position, step.Name))
		}
	}
	for _, start := range starts {
		if answer := x.answerAfter(t, session, start, 20_000); answer != nil {
			answers = append(answers, answer)
		}
	}
	return answers
}

// TestSettingsThatAreNotOffered searches for other constants with which the property of a setting exercise holds.
func TestSettingsThatAreNotOffered(t *testing.T) {
	testtier.Long(t)
	found := 0
	for _, l := range kafkaBook(t).Lessons {
		for i, e := range l.Exercises {
			if e.Kind != lesson.Setting {
				continue
			}
			file := l.File(i+1, 0)
			spec, err := specfile.Parse("start.yaml", []byte(file))
			if err == nil {
				_, err = kafkaSuite.Resolve(spec)
			}
			if err != nil {
				t.Fatal(err)
			}
			bounds, settings := otherValues(t, spec.Constants())
			for _, c := range slices.Concat(testtier.Sample(bounds, 3), testtier.Sample(settings, 3)) {
				if slices.Contains(e.Offers, c.name) {
					continue
				}
				if got := verdictOn(t, c.statedIn(file)); got.Error == "" && !rejectsConstant(got, c.name) {
					t.Errorf("%s with %s=%s has the grade %+v", spec.Name, c.name, c.value, got)
				}
				session, err := kafkaSuite.Models[0].Begin(collect.Merged(spec.Constants(), map[string]string{c.name: c.value}), spec.Without)
				if err == nil && seek(t, session, nil, e.Musts[0].Claim, explorer.Options{MaxStates: 20_000}).Result.Whole {
					found++
				}
			}
		}
	}
	if t.Log(found, "rejected changes make the property hold"); found == 0 {
		t.Error("the search finds no change that makes a property hold")
	}
}

func rejectsConstant(g lesson.Grade, name string) bool {
	text := strings.Join(g.Says, " ")
	return !g.Right && (strings.Contains(text, "requires "+name+"=") || strings.Contains(text, "a change of "+name+"."))
}

func TestPageDoesNotPlayOtherActions(t *testing.T) {
	testtier.Long(t)
	x := exerciseOf(t, "kip-903", 2)
	if _, err := kafkaEngine().Answer(t.Context(), web.Question{Op: "answer", Text: x.typed("min-isr: 2")}, func(web.Progress) {}); err == nil {
		t.Error("the page draws a step that the exercise does not offer")
	}
}

// The task of the release says nothing against a reassignment.
func TestAnswerWithAReassignmentKeepsItsGrade(t *testing.T) {
	testtier.Long(t)
	answer := exerciseOf(t, "kip-966", 1).typed("reassign: {remove: [b2, b3]}; power-failure: b1; restart: b1; learn: b1")
	if got := verdictOn(t, answer); !got.Right {
		t.Errorf("the answer has the grade %+v", got)
	}
}
