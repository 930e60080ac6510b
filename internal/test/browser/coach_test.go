package browser

import (
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// wantCoach waits for the end of the coach's search, and checks the advice.
func (p *tab) wantCoach(status string, phrases ...string) {
	p.t.Helper()
	p.until("the coach has answered", `() => document.querySelector("body:not([data-busy]) [data-coach]:not([data-coach=pending])")`)
	if got := p.names("[data-coach]", "data-coach"); !slices.Contains(got, status) {
		p.t.Errorf("the coach has the status %q, want %q", got, status)
	}
	p.wantText(`[data-coach="`+status+`"]`, phrases...)
}

// takeHint requests a hint, which must be hidden until then, and takes its step. It returns the hint.
func (p *tab) takeHint(whileShown ...func()) string {
	p.t.Helper()
	if hints := p.visible("[data-hint]"); len(hints) > 0 {
		p.t.Errorf("the hints %q appear without a request", hints)
	}
	p.until("the search has ended", `() => !document.querySelector("[data-coach=pending]")`)
	p.click(`[data-action="hint"]`, "Hint")
	hint := value[string](p, `() => document.querySelector("[data-hint]").textContent`)
	for _, check := range whileShown {
		check()
	}
	p.click(`[data-action="hint"]`, "")
	return hint
}

// move takes steps whose last argument names their node.
func (p *tab) move(steps ...string) {
	p.t.Helper()
	for _, step := range steps {
		p.choose(step[strings.LastIndex(step, " ")+1:], step)
	}
}

// reloadLesson loads the current address again.
func (p *tab) reloadLesson() {
	p.t.Helper()
	address := value[string](p, "() => location.href")
	p.visit("about:blank")
	p.visit(address)
	p.settled("lesson")
}

func (p *tab) wantCorrect() {
	p.t.Helper()
	p.click(`[data-action="grade"]`, "")
	p.until("the answer is graded", `() => document.querySelector("[data-grade]")`)
	p.wantText("[data-grade]", "Correct")
}

// openExercise selects the nth exercise of the open lesson.
func (p *tab) openExercise(n int) {
	p.t.Helper()
	p.change(`[data-field="page"]`, value[string](p, `(n) => [...document.querySelectorAll("option")].find((o) => o.text.startsWith("Exercise " + n)).value`, n))
	p.until("the exercise is shown", `() => document.querySelector('body:not([data-busy]) [data-action="grade"]')`)
}

// wantFit checks that the page fits a phone and a laptop.
func (p *tab) wantFit(name string) {
	p.t.Helper()
	for _, size := range [][2]int{{390, 844}, {1280, 720}} {
		p.size(size[0], size[1], "light")
		if value[bool](p, "() => (scrollTo(0, 0), document.documentElement.scrollWidth > innerWidth)") {
			p.t.Errorf("%s overflows at %d pixels", name, size[0])
		}
		p.wantInView("h1, [data-coach], [data-action=hint], [data-action=go-back]")
		p.picture(fmt.Sprint("coach-", name, "-", size[0]))
	}
}

// TestCoachedExercises solves exercises by clicks, with a wrong move, a reload and a hint.
func TestCoachedExercises(t *testing.T) {
	each(t, func(t *testing.T, h *host) {
		for _, c := range []struct {
			lesson, wrong string
			exercise      int
			before, after []string // the wrong move; the last step comes from a hint
		}{
			{"kip-101", "Respond b2", 2, []string{"Fetch b2"}, []string{"Elect b2", "Elect b1", "Learn b2", "Elect b2"}},
			{"kip-966", "LossyCrash b2", 1, []string{"Fence b1", "Fence b2"}, []string{"LossyCrash b3", "Restart b3"}},
		} {
			p := laptop(t, h, "lesson", url.Values{"lesson": {c.lesson}})
			p.openExercise(c.exercise)
			p.move(c.before...)
			good := p.playerStep()
			p.move(c.wrong)
			p.reloadLesson()
			p.onStep(good + 1)
			p.wantCoach("dead-end", "can no longer be reached")
			p.wantFit(c.lesson + "-dead-end")
			p.click(`[data-action="go-back"]`, "")
			p.onStep(good)
			for i, step := range c.after {
				p.wantCoach("reachable", fmt.Sprintf("The goal is %d steps away.", len(c.after)+1-i))
				p.move(step)
			}
			p.wantCoach("reachable", "1 step away")
			p.refuseText("[data-coach]", "Next")
			p.click(`[data-action="hint"]`, "Hint")
			p.wantText("[data-hint]", "becomes leader")
			p.wantFit(c.lesson + "-hint")
			p.click(`[data-action="hint"]`, "Take this step")
			p.wantCoach("reached", "You have reached the goal.")
			p.wantCorrect()
			p.quiet(h)
			p.visit("about:blank") // The workers would slow the next page.
		}
	})
}

// TestAnswersSurviveAReload covers the answers that are not clicked steps.
func TestAnswersSurviveAReload(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "lesson", url.Values{"lesson": {"kip-966"}})
	p.openExercise(2)
	p.change(`[data-constant="min_insync_replicas"]`, "3")
	p.reloadLesson()
	p.wantCorrect()

	p.openExercise(1)
	solve := addSteps("fence: b3", "fence: b1", "power-failure: b2", "restart: b2", "learn: b2")
	p.fill("answer", solve(value[string](p, `() => document.querySelector("textarea").value`)))
	p.reloadLesson()
	p.wantCorrect()

	p.to(h, "lesson", url.Values{"lesson": {"kip-497"}})
	p.openExercise(1)
	p.fillBlanks("1", "1", "3")
	p.reloadLesson()
	p.wantCorrect()
	p.quiet(h)
}

func TestHintsContinueAChallenge(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", url.Values{"tab": {"kip-966"}, "step": {"7"}})
	if p.move("Fence b3"); len(p.visible("[data-coach]")) > 0 {
		t.Error("the page coaches free play")
	}
	p.click(`[data-action="challenge"]`, "")
	p = p.reopen(t, h)
	p.wantCoach("reachable", "6 steps away")
	p.move("Fence b3")
	p = p.reopen(t, h)
	p.wantCoach("reachable", "5 steps away")
	p.size(390, 844, "light")
	if p.edges(".prompt", "bottom")[0] > p.edges(`[data-world="1"]`, "top")[0] {
		t.Error("on a phone, the controls do not end above the second picture")
	}
	p.wantInView(`[data-world="0"] [data-lane]`)
	p.wantFit("challenge")
	for step := 9; step <= 13; step++ {
		p.takeHint()
		p.onStep(step)
	}
	p.wantVerdicts("lost", "")
	if link := value[string](p, "() => location.hash"); !strings.Contains(link, "step=7&do=Fence+b3&") {
		t.Errorf("the hints discarded the student's step: %s", link)
	}
	p.click(`[data-action="leave-run"]`, "")
	if p.move("Fence b3"); len(p.visible("[data-coach]")) > 0 {
		t.Error("the page coaches free play after a challenge")
	}
	p.quiet(h)
}

// TestSearchDoesNotBlockClicks stalls the worker that receives a search.
func TestSearchDoesNotBlockClicks(t *testing.T) {
	p := laptop(t, site(t), "lesson", url.Values{"lesson": {"kip-966"}})
	value[bool](p, `() => {
		const post = Worker.prototype.postMessage;
		Worker.prototype.postMessage = function (message) {
			this.stalled ||= message.text && JSON.parse(message.text).op === "coach";
			if (!this.stalled) post.call(this, message);
		};
		return true;
	}`)
	p.openExercise(1)
	p.move("Fence b2", "Fence b3")
	p.wantText(`[data-coach="pending"]`, "Searching")
}

// TestLessonBeforeEngine withholds the engine, so that a lesson can rely on no more than the start page does.
func TestLessonBeforeEngine(t *testing.T) {
	files := http.FileServer(http.Dir(filepath.Join(made(t), "site")))
	h := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == enginePath {
			<-r.Context().Done()
			return
		}
		files.ServeHTTP(w, r)
	}))
	p := blank(t)
	milliseconds := map[string][]float64{}
	const start, lesson = "#start", "#lesson?lesson=kip-966&page=10"
	for _, link := range slices.Repeat([]string{start, lesson}, 3) {
		p.visit(h.URL + link)
		p.until("the picture is shown", `() => document.querySelector("[data-log]")`)
		milliseconds[link] = append(milliseconds[link], value[float64](p, "() => performance.now()"))
		p.visit("about:blank")
	}
	held(t, "a lesson's picture", slices.Min(milliseconds[lesson])/slices.Min(milliseconds[start]), 2, "times the start page's time")
}

func TestPictureComesFirst(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", url.Values{"tab": {"legacy-1-crash.committed-on-leader"}, "step": {"9"}})
	p.wantExplanation("Cause (step 9)")
	p.wantFit("cell")
	if p.edges("[data-explanation]", "top")[0] < slices.Max(p.edges("[data-picture]", "bottom")) {
		t.Error("the explanation precedes the picture")
	}
	p.refuseText(`[data-lane="b1"]`, "maximal ISR", "epoch start offset", "view of b2's LEO")
	if tables := p.visible("[data-modes] caption"); len(tables) != 1 {
		t.Errorf("got the tables %q, want one", tables)
	}
	p.click("[data-modes] summary", "2 other guarantees")
	p.picture("coach-tables")
	p.wantText("[data-modes]", "Replicas never disagree")
	p.quiet(h)
}
