package browser

// This file checks that the address of an exercise keeps the student's answer.

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// lastReplicaSteps solve the first exercise of the KIP-966 lesson, which comes with givenSteps steps.
var lastReplicaSteps = []string{"Fence b2", "Fence b3", "LossyCrash b1", "Restart b1", "Learn b1"}

const givenSteps = 7

func lastReplicaLink(steps ...string) url.Values {
	return url.Values{"lesson": {"kip-966"}, "page": {"10"}, "do": steps}
}

// link returns the parameters in the address.
func (p *tab) link() url.Values {
	p.t.Helper()
	query, err := url.ParseQuery(value[string](p, `() => location.hash.split("?")[1]`))
	p.do(err)
	return query
}

// paste opens a link to a lesson without loading the page again.
func (p *tab) paste(link url.Values) {
	p.t.Helper()
	value[string](p, "(hash) => location.hash = hash", "#lesson?"+link.Encode())
	p.settled("lesson")
}

func (p *tab) grade() string {
	p.t.Helper()
	p.click(`[data-action="grade"]`, "")
	p.until("the answer is graded", `() => document.querySelector("[data-grade]")`)
	return p.names("[data-grade]", "data-grade")[0]
}

func (p *tab) answerFile() string {
	p.t.Helper()
	return value[string](p, `() => document.querySelector("textarea").value`)
}

// idle waits until no search can move the controls.
func (p *tab) idle() {
	p.t.Helper()
	p.until("the searches have ended", `() => !document.querySelector("[data-busy], [data-coach=pending], [data-fix=pending]")`)
}

// student edits an answer, and knows what it must be: a prefix of lastReplicaSteps.
type student struct {
	*tab
	random *rand.Rand
	start  string // the exercise file
	length int
}

func (s *student) isDone() bool { return s.length == len(lastReplicaSteps) }

func (s *student) slide(step int) { s.fill("step", fmt.Sprint(step)) }

// edit changes the answer. Typing sets any length that leaves room for an undo and two moves.
func (s *student) edit(kind string) {
	s.slide(givenSteps + s.length)
	switch kind {
	case "move":
		s.tapRepeatedly()
	case "finish":
		for !s.isDone() {
			s.tapRepeatedly()
		}
	case "undo":
		s.click(`[data-action="step-back"]`, "Undo")
		s.length--
	case "type":
		s.length = 1 + s.random.IntN(3)
		s.fill("answer", addSteps([]string{"fence: b2", "fence: b3", "power-failure: b1"}[:s.length]...)(s.start))
	case "reset":
		s.click(`[data-action="reset-answer"]`, "")
		s.length = 0
	}
}

// looks returns the controls that must not change the answer.
func (s *student) looks() map[string]func() {
	last := givenSteps + s.length
	from := func(step int, action, label string) func() {
		return func() {
			s.slide(step)
			s.click(`[data-action="`+action+`"]`, label)
		}
	}
	turnPage := func(meanwhile func()) func() {
		return func() {
			s.next()
			meanwhile()
			s.click(`[data-action="previous"]`, "")
		}
	}
	looks := map[string]func(){
		"slider":                 func() { s.slide(s.random.IntN(last)) },
		"arrow key":              func() { s.press(kb.ArrowLeft) },
		"Back":                   from(last-1, "step-back", "Back"),
		"Step":                   from(s.random.IntN(last), "step", ""),
		"Play":                   from(s.random.IntN(last), "play", "Play"),
		"Replay":                 from(last, "play", "Replay"),
		"broker":                 func() { s.openNode("b1"); s.press(kb.Escape) },
		"skip link":              func() { value[bool](s.tab, `() => document.querySelector('[href="#screen"]').click() ?? true`) },
		"reload":                 s.reloadLesson,
		"page turn":              turnPage(func() {}),
		"reload of another page": turnPage(s.reloadLesson),
	}
	if s.isDone() {
		looks["Back"] = from(last, "step-back", "Back")
		looks["cause"] = func() {
			s.slide(last) // Playback could move the link during the click.
			s.click(`[data-action="to-step"]`, "Cause")
			s.onStep(last - 1)
		}
	}
	return looks
}

// wantAnswer checks that the player and the coach describe the whole answer.
func (s *student) wantAnswer(after string) {
	s.t.Helper()
	s.idle()
	want := fmt.Sprintf("The goal is %d step", len(lastReplicaSteps)-s.length)
	if s.isDone() {
		want = "You have reached the goal."
	}
	if got := s.visible("[data-exercise-status]")[0]; strings.Count(got, want) != 1 || s.lastStep() != givenSteps+s.length {
		s.t.Fatalf("after %s: got %d steps and %q, want %d steps and %q", after, s.lastStep(), got, givenSteps+s.length, want)
	}
}

// lookAround tries random looks, or all of them on a finished answer.
func (s *student) lookAround() {
	link, file, looks := s.link(), s.answerFile(), s.looks()
	names := slices.Sorted(maps.Keys(looks))
	s.random.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	if !s.isDone() {
		names = names[:3]
	}
	for _, name := range names {
		looks[name]()
		s.wantAnswer(name)
		got := s.link()
		if !slices.Equal(got["do"], link["do"]) || got.Get("yaml") != link.Get("yaml") || s.answerFile() != file {
			s.t.Fatalf("%s changed the answer from %v to %v", name, link, got)
		}
	}
	s.slide(0) // This stops the playback.
}

func TestLookingKeepsTheAnswer(t *testing.T) {
	each(t, func(t *testing.T, h *host) {
		s := &student{tab: laptop(t, h, "lesson", lastReplicaLink()), random: rand.New(rand.NewPCG(1, 2))}
		s.start = s.answerFile()
		used := laptop(t, h, "lesson", lastReplicaLink(lastReplicaSteps...))
		edits := "move move undo finish reset type move undo finish"
		if strings.HasSuffix(t.Name(), "/wasm") { // Each new page compiles the engine, so each kind of edit occurs once.
			edits = "type undo move finish reset"
		}
		for edit := range strings.FieldsSeq(edits) {
			s.reread()
			s.edit(edit)
			s.wantAnswer(edit)
			if edit != "reset" { // Back would undo it; see TestBackUndoesAReset.
				s.browseHistory()
			}
			s.lookAround()
			want := map[bool]string{true: "Correct", false: "Incorrect"}[s.isDone()]
			used.paste(s.link())
			fresh := laptop(t, h, "lesson", s.link())
			for name, p := range map[string]*tab{"the student's": s.tab, "a used": used, "a new": fresh} {
				p.idle()
				if got := p.grade(); got != want {
					t.Errorf("after %s, %s tab grades %v as %s", edit, name, s.link(), got)
				}
				p.quiet(h)
			}
			fresh.visit("about:blank") // The workers would slow the next page.
		}
	})
}

func TestHintsContinueATypedAnswer(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "lesson", lastReplicaLink())
	typed := addSteps("fence: b2 # my comment", "fence: b3", "power-failure: b1", "restart: b1")(p.answerFile())
	p.fill("answer", typed)
	p.wantCoach("reachable", "1 step away")
	p.takeHint()
	p.wantCoach("reached")
	if got := p.answerFile(); !strings.HasPrefix(got, typed) {
		t.Errorf("the hint changed the typed text:\n%s", got)
	}
	for text, want := range map[string]string{
		typed + "  - restart: b1\n":                           "impossible",
		strings.Replace(typed, "exercise-1", "exercise-2", 1): "restore the line",
	} {
		p.fill("answer", text)
		p.wantCoach("unknown", want)
		if len(p.visible("[inert] [data-picture]")) == 0 {
			t.Errorf("a move can overwrite the text:\n%s", text)
		}
	}
	p.quiet(h)
}

func TestGradeOfAnEarlierAnswerIsDropped(t *testing.T) {
	p := laptop(t, explore(t), "lesson", lastReplicaLink(lastReplicaSteps...))
	value[bool](p, `() => ["grade", "reset-answer"].forEach((name) => document.querySelector("[data-action=" + name + "]").click()) ?? true`)
	p.wantCoach("reachable", "5 steps away")
	p.refuseText("[data-exercise-status]", "Correct", "Not graded")
}

func TestPredictionsHideTheirAnswers(t *testing.T) {
	h := explore(t)
	for _, c := range []struct {
		lesson   string
		exercise int
		values   string
	}{{"kip-101", 1, "3 2 3 2"}, {"kip-279", 2, "4 3 3 1"}, {"kip-497", 1, "1 1 3"}} {
		p := laptop(t, h, "lesson", url.Values{"lesson": {c.lesson}})
		p.openExercise(c.exercise)
		empty, filled, shown := p.link(), p.link(), p.playerStep()
		wantHidden := func(when string) {
			p.fill("step", "99")
			p.press(kb.ArrowRight)
			controls := p.visible(`[data-action="step"]:enabled, [data-action="node"], [data-action="hint"], [data-page] a`)
			if p.playerStep() != shown || p.lastStep() != shown || len(controls) > 0 {
				t.Errorf("%s %s: the player ends at step %d, want %d; controls: %q", c.lesson, when, p.lastStep(), shown, controls)
			}
		}
		wantHidden("at the start")
		p.grade()
		wantHidden("after an incorrect answer")
		filled["blank"] = strings.Fields(c.values)
		cheating := maps.Clone(empty)
		cheating.Set("step", "99")
		p.paste(cheating)
		p.until("the link is graded", `() => document.querySelector("[data-grade]")`)
		wantHidden("for a link to a later step")
		p.paste(filled)
		wantHidden("before grading")
		p.wantCorrect()
		p.click(`[data-action="step"]`, "")
		p.onStep(shown + 1)
		p.paste(empty)
		wantHidden("for the next student")
		p.quiet(h)
	}
}
