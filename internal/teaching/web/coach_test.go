package web_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/teaching/coach"
	"mc/internal/teaching/lesson"
	"mc/internal/teaching/web"
	"mc/internal/test/testtier"
	invariants "mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/specs"
)

var kafkaSuite = &suite.Suite{Models: registry.Models{registry.OfLanguage(*invariants.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files, Dir: "specs"}}

var kafkaEngine = sync.OnceValue(func() *web.Engine { return web.New(kafkaSuite, "") })

// request returns a response as the page receives it.
func request[A any](t *testing.T, q web.Question) (out A) {
	t.Helper()
	response, err := kafkaEngine().Answer(t.Context(), q, func(web.Progress) {})
	if err != nil {
		t.Fatalf("%+v: %v", q, err)
	}
	text, err := json.Marshal(response)
	if err == nil {
		err = json.Unmarshal(text, &out)
	}
	if err != nil {
		t.Fatal(err)
	}
	return out
}

type pageFilm struct {
	Place, Other web.Place
	Steps        []string
}

type exercise struct {
	Start  string
	Most   int
	Film   pageFilm
	Offers []string

	lesson, goal string
	reference    *reference
}

// eachExercise runs a test on every built-in exercise whose answer consists of steps.
func eachExercise(t *testing.T, test func(*testing.T, *exercise)) {
	testtier.Long(t)
	book, err := lesson.Open(kafkaSuite)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range book.Lessons {
		for i, e := range l.Exercises {
			if e.Kind != lesson.Schedule {
				continue
			}
			t.Run(l.Name, func(t *testing.T) {
				x := exerciseOf(t, l.Name, i+1)
				goal := e.Musts[slices.IndexFunc(e.Musts, func(m lesson.Must) bool { return m.Is == model.Violated })]
				x.lesson, x.goal = l.Name, goal.Claim
				x.reference = newReference(t, x.Film.Place.Set, goal.Claim)
				test(t, x)
			})
		}
	}
}

func exerciseOf(t *testing.T, name string, n int) *exercise {
	return request[struct{ Exercises []*exercise }](t, web.Question{Op: web.AskLesson, Lesson: name}).Exercises[n-1]
}

// file returns the answer file for a trace, which starts with the given steps.
func (x *exercise) file(steps []string) string {
	text := x.Start
	for _, step := range steps[len(x.Film.Steps):] {
		text += fmt.Sprintf("  - do: %q\n", step)
	}
	return text
}

func grade(t *testing.T, text string) lesson.Grade {
	t.Helper()
	return request[lesson.Grade](t, web.Question{Op: web.AskGrade, Text: text})
}

type adviser func(steps []string) coach.Advice

func (x *exercise) adviser(t *testing.T) adviser {
	return func(steps []string) coach.Advice {
		return request[coach.Advice](t, web.Question{Op: "coach", Text: x.file(steps)})
	}
}

// followHints checks that each hint brings the goal one step closer, and returns the finished trace.
func followHints(t *testing.T, advise adviser, steps []string) []string {
	t.Helper()
	advice := advise(steps)
	for left := advice.Distance - 1; left >= 0; left-- {
		steps = append(slices.Clip(steps), advice.Next)
		if advice = advise(steps); advice.Distance != left {
			t.Fatalf("after %q: got %+v, want the distance %d", steps, advice, left)
		}
	}
	if advice.Status != coach.Reached {
		t.Fatalf("the hints end after %q: %+v", steps, advice)
	}
	return steps
}

// checkRandomPositions compares the coach with the reference near the hinted solution.
func checkRandomPositions(t *testing.T, r *reference, advise adviser, given []string, maxSteps int) {
	random, solution := rand.New(rand.NewPCG(1, 2)), followHints(t, advise, given)
	first := max(len(given), len(solution)-referenceDepth)
	seen := map[coach.Status]int{}
	for i := range testtier.Pick(10, 60) {
		steps := r.wander(random, solution[:first+random.IntN(len(solution)-first)], i%5)
		advice, shortest := advise(steps), r.solutions(steps, maxSteps, 1)
		seen[advice.Status]++
		if shortest != nil {
			if hinted := followHints(t, advise, steps); len(hinted) != len(shortest[0]) || !r.after(hinted).isGoal {
				t.Errorf("the hints lead to %q, but the reference finds %q", hinted, shortest[0])
			}
			continue
		}
		if advice.Status != coach.DeadEnd || advice.Back == nil {
			t.Fatalf("%q is a dead end, but the advice is %+v", steps, advice)
		}
		if back := *advice.Back; r.solutions(steps[:back], maxSteps, 1) == nil || r.solutions(steps[:back+1], maxSteps, 1) != nil {
			t.Errorf("step %d of %q is not the last one after which the goal is reachable", back, steps)
		}
	}
	if t.Log(solution, seen); seen[coach.Reachable] == 0 || seen[coach.DeadEnd] == 0 {
		t.Errorf("the positions lack a status: %v", seen)
	}
}

// referenceDepth limits how many steps before the goal the slow reference starts.
const referenceDepth = 6

func TestCoachInExercises(t *testing.T) {
	eachExercise(t, func(t *testing.T, x *exercise) {
		checkRandomPositions(t, x.reference, x.adviser(t), x.Film.Steps, x.Most)
	})
}

var brokerOrders = [][3]string{{"b1", "b2", "b3"}, {"b1", "b3", "b2"}, {"b2", "b1", "b3"}, {"b2", "b3", "b1"}, {"b3", "b1", "b2"}, {"b3", "b2", "b1"}}

// inEveryOrder renames the brokers in the student's steps, and returns the traces that still reach the goal.
func (x *exercise) inEveryOrder(answer []string) (answers [][]string) {
	for _, order := range brokerOrders {
		rename := strings.NewReplacer("b1", order[0], "b2", order[1], "b3", order[2])
		steps := slices.Clone(x.Film.Steps)
		for _, step := range answer[len(steps):] {
			steps = append(steps, rename.Replace(step))
			if p := x.reference.after(steps); p != nil && p.isGoal {
				answers = append(answers, steps)
				break
			}
		}
	}
	return answers
}

func TestFoundAnswersAreCorrect(t *testing.T) {
	eachExercise(t, func(t *testing.T, x *exercise) {
		solution := followHints(t, x.adviser(t), x.Film.Steps)
		found := x.reference.solutions(solution[:max(len(x.Film.Steps), len(solution)-referenceDepth)], x.Most, testtier.Pick(60, 3000))
		if t.Log(len(found), "answers"); len(found) < 5 {
			t.Errorf("the search found only %q", found)
		}
		random := rand.New(rand.NewPCG(3, 4))
		random.Shuffle(len(found), func(i, j int) { found[i], found[j] = found[j], found[i] })
		for _, answer := range found[:min(len(found), testtier.Pick(3, 100))] {
			for _, steps := range x.inEveryOrder(answer) {
				if got := grade(t, x.file(steps)); !got.Right {
					t.Errorf("%q is rejected: %s", steps, got.Says)
				}
				if got := grade(t, x.file(steps[:len(steps)-1])); got.Right || !slices.Contains(got.Says, "The goal is 1 step away.") {
					t.Errorf("%q without its last step: %s", steps, got.Says)
				}
			}
			x.checkUnnecessary(t, x.padded(random, answer))
		}
	})
}

// padded inserts random steps into an answer until it is too long.
func (x *exercise) padded(random *rand.Rand, steps []string) []string {
	for len(steps) <= x.Most {
		at := len(x.Film.Steps) + random.IntN(len(steps)-len(x.Film.Steps)+1)
		if p := x.reference.after(slices.Concat(x.reference.wander(random, steps[:at], 1), steps[at:])); p != nil && p.isGoal {
			steps = p.steps
		}
	}
	return steps
}

var namedStep = regexp.MustCompile(`(?:unnecessary:|\),) (\d+) \(`)

// checkUnnecessary checks that a long answer is correct without the steps that its grade names.
func (x *exercise) checkUnnecessary(t *testing.T, long []string) {
	t.Helper()
	advice, steps := grade(t, x.file(long)).Says, slices.Clone(long)
	for _, match := range slices.Backward(namedStep.FindAllStringSubmatch(strings.Join(advice, " "), -1)) {
		n, _ := strconv.Atoi(match[1])
		if n <= len(x.Film.Steps) {
			t.Fatalf("the advice names a given step: %s", advice)
		}
		steps = slices.Delete(steps, n-1, n)
	}
	if got := grade(t, x.file(steps)); !got.Right || len(steps) == len(long) {
		t.Errorf("%q gets the advice %s, and then the grade %s", long, advice, got.Says)
	}
}

func TestLastReplicaStandingExercise(t *testing.T) {
	testtier.Long(t)
	current := exerciseOf(t, "kip-966", 1).Start
	released := regexp.MustCompile(`,\s+unclean_restart_leaves_isr: on, disk_replacements: 0`).ReplaceAllString(current, "")
	const restart = "  - power-failure: %[1]s\n  - restart: %[1]s\n  - learn: %[1]s\n"
	shortcut := fmt.Sprintf(restart, "b1")
	want := map[string]bool{
		released + shortcut: false,
		current + shortcut:  false,
		strings.Replace(current, "leaves_isr: on", "leaves_isr: off", 1) + shortcut:       false,
		strings.Replace(released, "power_failures: 1", "power_failures: 2", 1) + shortcut: false,
	}
	for _, order := range brokerOrders {
		steps := fmt.Sprintf("  - fence: %s\n  - fence: %s\n", order[0], order[1]) + fmt.Sprintf(restart, order[2])
		want[current+steps], want[released+steps] = true, true
	}
	for text, right := range want {
		if got := grade(t, text); got.Right != right {
			t.Errorf("got %s for\n%s", got.Says, text)
		}
	}
}

// TestFaultsOfAnswerFiles covers the faults that the explorer does not offer.
func TestFaultsOfAnswerFiles(t *testing.T) {
	testtier.Long(t)
	const forbidden = "The exercise forbids this step."
	for _, c := range []struct {
		lesson      string
		exercise    int
		steps, want string
	}{
		{"kip-903", 2, "learn: b1; fence: b1; unfence: b2; elect-unclean; learn: b2", forbidden},
		{"kip-966", 1, "fence: b2; fence: b3; replace-disk: b1; restart: b1; learn: b1", forbidden},
		{"kip-101", 2, "fetch: b2; replace-disk: b2", forbidden},
		{"kip-101", 2, "fetch: b2; respond: b2", "within 7 added steps with the actions that the explorer offers."},
		{"kip-903", 2, "learn: b1; replace-disk: b1; fence: b1; restart: b1; learn: b1", "reaches the goal of the exercise"},
	} {
		text := exerciseOf(t, c.lesson, c.exercise).Start + "  - " + strings.ReplaceAll(c.steps, "; ", "\n  - ")
		if got := strings.Join(grade(t, text).Says, " "); !strings.Contains(got, c.want) {
			t.Errorf("%s, %s: got %q, want %q", c.lesson, c.steps, got, c.want)
		}
	}
}

type challenge struct {
	Name  string
	From  int
	Hints []struct{ Do string }
	Coach web.Place
	Film  pageFilm
}

const challengeGoal = "committed-on-leader"

func eachChallenge(t *testing.T, test func(t *testing.T, c challenge, given []string)) {
	testtier.Long(t)
	for _, c := range request[[]challenge](t, web.Question{Op: "start"}) {
		if c.Hints != nil {
			t.Run(c.Name, func(t *testing.T) { test(t, c, slices.Clip(c.Film.Steps[:c.From])) })
		}
	}
}

func TestCoachInChallenges(t *testing.T) {
	eachChallenge(t, func(t *testing.T, c challenge, given []string) {
		spec, err := kafkaSuite.Embedded(c.Coach.Spec)
		if err != nil {
			t.Fatal(err)
		}
		maps.Copy(spec.Set, c.Coach.Set)
		if _, err := kafkaSuite.Resolve(spec); err != nil {
			t.Fatal(err)
		}
		advise := func(steps []string) coach.Advice {
			return request[coach.Advice](t, web.Question{Op: "coach", Place: c.Coach, Steps: steps, From: c.From})
		}
		checkRandomPositions(t, newReference(t, spec.Constants(), challengeGoal), advise, given, math.MaxInt)
		steps := given
		for _, hint := range c.Hints[:advise(given).Distance] {
			steps = append(steps, hint.Do)
		}
		if advice := advise(steps); advice.Status != coach.Reached {
			t.Errorf("the written hints are longer than the stated distance: %+v", advice)
		}
	})
}

// TestFixSurvivesChallenges checks the note that the start page shows below each challenge.
func TestFixSurvivesChallenges(t *testing.T) {
	eachChallenge(t, func(t *testing.T, c challenge, given []string) {
		c.Coach.Set["generation"] = c.Film.Other.Set["generation"]
		got := request[web.Sought](t, web.Question{Op: web.AskSeek, Place: c.Coach, Steps: given, Properties: []string{challengeGoal}})
		if got.Found || !got.Whole {
			t.Error(got.Says)
		}
	})
}

func TestStoppedSearchesClaimNothing(t *testing.T) {
	eachChallenge(t, func(t *testing.T, c challenge, given []string) {
		q := web.Question{Op: "coach", Place: c.Coach, Steps: given, From: c.From, Properties: []string{challengeGoal}}
		distance := request[coach.Advice](t, q).Distance
		for q.Limits.States = 2; ; q.Limits.States *= 2 {
			q.Op = "coach"
			if advice := request[coach.Advice](t, q); advice.Status != coach.Unknown && advice.Distance != distance {
				t.Errorf("with %d states: %+v", q.Limits.States, advice)
			}
			q.Op = web.AskSeek
			got := request[web.Sought](t, q)
			if got.Found {
				break
			}
			if claimed, _ := strconv.Atoi(regexp.MustCompile(`up to (\d+) step`).FindStringSubmatch(got.Says)[1]); claimed >= distance {
				t.Errorf("a loss is %d steps away, but: %s", distance, got.Says)
			}
		}
	})
}

func TestSearchFromAScriptIsBounded(t *testing.T) {
	testtier.Long(t)
	place := web.Place{Spec: "lesson-kip-101-fixed"}
	steps := request[web.Setting](t, web.Question{Op: web.AskPlace, Place: place, Brief: true}).Steps
	got := request[web.Sought](t, web.Question{Op: web.AskSeek, Place: place, Steps: steps, Properties: []string{challengeGoal}})
	if !got.Whole || !strings.Contains(got.Says, "lag_timeouts=14") {
		t.Error(got.Says)
	}
}
