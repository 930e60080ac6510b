package browser

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// wantLogsInView checks that a number of logs, or at least two if it is 0, lie inside the
// window with nothing on top of them.
func (p *tab) wantLogsInView(where string, logs int) {
	p.t.Helper()
	for _, problem := range value[[]string](p, `(want) => {
		const logs = [...document.querySelectorAll("[data-log]")], problems = [];
		if (want ? logs.length !== want : logs.length < 2) problems.push("there are " + logs.length + " logs");
		for (const log of logs) {
			const box = log.getBoundingClientRect(), name = log.closest("[data-lane]").dataset.lane;
			if (box.top < 0 || box.left < 0 || box.bottom > innerHeight || box.right > innerWidth) problems.push(name + " is at " + JSON.stringify(box));
			else if (!log.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2))) problems.push(name + " is covered");
		}
		return problems;
	}`, logs) {
		p.t.Errorf("%s: %s", where, problem)
	}
}

// onStep waits until the player shows a step.
func (p *tab) onStep(step int) {
	p.t.Helper()
	p.until(fmt.Sprint("the player shows step ", step), `(n) => document.querySelector('[data-field="step"]')?.valueAsNumber === n`, step)
}

func (p *tab) playerStep() int {
	p.t.Helper()
	return value[int](p, `() => document.querySelector('[data-field="step"]').valueAsNumber`)
}

// openNode clicks a node and waits for its steps.
func (p *tab) openNode(name string) {
	p.t.Helper()
	p.click(`[data-action="node"][data-name="`+name+`"]`, "")
	p.until("the steps of "+name+" are offered", `() => document.querySelector('[data-chooser]:not([hidden]) [data-action="choose"]')`)
}

// choose clicks a node and then one of its steps.
func (p *tab) choose(node, action string) {
	p.t.Helper()
	before := p.playerStep()
	p.openNode(node)
	p.click(`[data-action="choose"][data-name="`+action+`"]`, "")
	p.onStep(before + 1)
}

// goOn lets the cluster take steps by itself.
func (p *tab) goOn(steps int) {
	p.t.Helper()
	for range steps {
		before := p.playerStep()
		p.click(`[data-action="go-on"]`, "")
		p.onStep(before + 1)
	}
}

func (p *tab) wantVerdicts(want ...string) {
	p.t.Helper()
	if got := p.names("[data-world]", "data-verdict"); !slices.Equal(got, want) {
		p.t.Errorf("got the verdicts %q, want %q", got, want)
	}
}

// TestLogsInView checks that no reader has to scroll to see a broker's log.
func TestLogsInView(t *testing.T) {
	h := explore(t)
	for _, size := range [][2]int{{1366, 768}, {390, 844}} {
		t.Run(fmt.Sprint(size[0]), func(t *testing.T) {
			p := blank(t)
			p.size(size[0], size[1], "light")
			for _, c := range []struct {
				name    string
				brokers int
			}{{"kip-101", 2}, {"kip-966", 3}} {
				p.to(h, "start", url.Values{"tab": {c.name}})
				for step := range p.lastStep() + 1 {
					p.onStep(step)
					p.wantLogsInView(fmt.Sprintf("tab %s, step %d", c.name, step), 2*c.brokers)
					p.press(kb.ArrowRight)
				}
				p.wantVerdicts("lost", "safe")
				value[bool](p, `() => document.querySelector('[data-action="node"][data-name="b2"]').click() ?? true`)
				p.until("the steps are offered", `() => document.querySelector('[data-action="choose"]')`)
				p.wantLogsInView("while choosing a fault in "+c.name, 2*c.brokers)

				p.to(h, "lesson", url.Values{"lesson": {c.name}})
				shown := 0
				for ; len(p.visible("[data-complete]")) == 0; p.next() {
					if shown++; len(p.visible("[data-picture]")) == 0 {
						t.Errorf("%s has no picture", value[string](p, "() => location.hash"))
					}
					value[bool](p, "() => { scrollTo(0, 0); return true }") // The test's clicks center the button.
					p.wantLogsInView(value[string](p, "() => location.hash"), 0)
				}
				if shown < 20 {
					t.Errorf("the lesson %s has only %d steps", c.name, shown)
				}

				p.to(h, "run", spec(c.name+"-data-loss"))
				p.click(`[data-action="seek"]`, "Find data loss")
				p.until("a trace is found", `() => document.querySelector('[data-sought="found"]') && !document.body.hasAttribute("data-busy")`)
				p.wantLogsInView("after the search in "+c.name, c.brokers)
				steps := len(p.names("[data-way-step]", "data-name"))
				p.click(`[data-action="take-all"]`, "")
				p.stands(steps)
				p.wantLogsInView("at the end of the trace of "+c.name, c.brokers)
				p.wantText(`[data-state="lost"]`, "r1")
				p.refuseText("[data-sought]", "0 steps", "is missing from leader")
			}
			p.quiet(h)
		})
	}
}

// TestCompareAfterSearch checks that the comparison uses the trace that a search found.
func TestCompareAfterSearch(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "run", spec(lossSpec))
	p.click(`[data-action="seek"]`, "Find data loss")
	p.until("the trace can be replayed", `() => !document.querySelector('[data-action="redo"]').disabled`)
	p.click(`[data-action="worlds"]`, "")
	p.until("step 7 is shown", `() => document.querySelector('[data-step="7"][data-parting][aria-current]')`)
	p.wantText(`[data-world="0"] [data-gone]`, "r1")
	p.quiet(h)
}

// TestBreakItYourself loses a record on each tab with clicks alone.
func TestBreakItYourself(t *testing.T) {
	each(t, func(t *testing.T, h *host) {
		p := laptop(t, h, "start", url.Values{"step": {"9"}})
		p.choose("b2", "Kill b2")
		p.wantText("main", "lost before you took over")
		p.click(`[data-action="challenge"]`, "")
		p.onStep(4)
		p.openNode("b1")
		if hint := p.visible(".prompt .own"); len(hint) != 1 {
			t.Errorf("got the hints %q while choosing a fault, want one", hint)
		}
		p.choose("b2", "Kill b2")
		p.choose("b2", "Restart b2")
		p.goOn(1)
		p.choose("b1", "Kill b1")
		p.goOn(2)
		p.wantVerdicts("lost", "safe")
		p.wantText(`[data-world="0"] [data-lane="b2"] [data-state="lost"]`, "r1")
		p.click(`[data-action="leave-run"]`, "")
		p.onStep(4)
		p.wantVerdicts("safe", "safe")

		p.to(h, "start", url.Values{"step": {"1"}})
		p.openNode("b2")
		p.wantText("[data-chooser]", "Crash it", "Cut its power", "Let it lag")

		p.to(h, "start", url.Values{"tab": {"kip-966"}})
		p.click(`[data-action="challenge"]`, "")
		p.onStep(7)
		p.choose("b2", "Fence b2")
		p.choose("b3", "Fence b3")
		p.choose("b1", "LossyCrash b1")
		p.choose("b1", "Fence b1")
		p.choose("b1", "Restart b1")
		p.goOn(1)
		p.wantVerdicts("lost", "")
		p.choose("b3", "Unfence b3")
		p.choose("b3", "Learn b3")
		p.wantVerdicts("lost", "safe")
		step := p.playerStep()
		p.click(`[data-action="open-run"]`, "")
		p.stands(step)
		p.wantText(`[data-state="lost"]`, "r1")

		p.to(h, "lesson", url.Values{"lesson": {"kip-101"}, "page": {"3"}})
		p.choose("b1", "Kill b1")
		p.goOn(2)
		p.wantText(`[data-state="lost"]`, "a")
		p.quiet(h)
	})
}

// TestExercisesByClicking solves each kind of exercise without editing YAML.
func TestExercisesByClicking(t *testing.T) {
	h := explore(t)
	page := func(lesson, title string) *tab {
		p := laptop(t, h, "lesson", url.Values{"lesson": {lesson}})
		p.change(`[data-field="page"]`, value[string](p, `(title) => [...document.querySelectorAll("option")].find((o) => o.text.startsWith(title)).value`, title))
		p.until("the exercise is shown", `() => document.querySelector('[data-action="grade"]') && !document.body.hasAttribute("data-busy")`)
		return p
	}
	grade := func(p *tab, want ...string) {
		t.Helper()
		p.click(`[data-action="grade"]`, "")
		p.until("the answer is graded", `() => document.querySelector("[data-grade]")`)
		p.wantText("[data-grade]", want...)
	}

	p := page("kip-966", "Exercise 1")
	p.choose("b2", "Fence b2")
	p.choose("b1", "LossyCrash b1")
	grade(p, "Incorrect", "Any two brokers must leave the ISR")
	p.click(`[data-action="step-back"]`, "")
	p.onStep(givenSteps + 1)
	for _, step := range [][2]string{{"b3", "Fence b3"}, {"b1", "LossyCrash b1"}, {"b1", "Restart b1"}, {"b1", "Learn b1"}} {
		p.choose(step[0], step[1])
	}
	grade(p, "Correct")
	p.quiet(h)

	p = page("kip-101", "Exercise 2")
	for _, step := range []string{"Fetch b2", "Elect b2", "Elect b1", "Learn b2", "Elect b2", "Learn b2"} {
		p.choose(step[len(step)-2:], step)
	}
	grade(p, "Correct")
	p.quiet(h)

	p = page("kip-101", "Exercise 1")
	for i, digit := range []string{"3", "2", "3", "2"} {
		p.click(fmt.Sprintf(`[data-blank="%d"]`, i), "")
		p.do(chromedp.Do(p.ctx, chromedp.KeyEvent(digit)))
	}
	grade(p, "Correct")
	p.quiet(h)

	p = page("kip-966", "Exercise 2")
	p.change(`[data-constant="min_insync_replicas"]`, "3")
	grade(p, "Correct")
	p.quiet(h)

	for _, c := range []struct {
		lesson, title string
		constants     int
	}{{"kip-279", "Exercise 1", 3}, {"kip-320", "Exercise 2", 3}, {"kip-903", "Exercise 1", 4}, {"kip-966", "Exercise 2", 3}} {
		page(c.lesson, c.title).until(c.lesson+" lists only the offered constants", `(n) => document.querySelectorAll("[data-constant]").length === n`, c.constants)
	}
}

// TestMotion checks that the start page plays and moves, unless the reader prefers reduced motion.
func TestMotion(t *testing.T) {
	// stepAndCount takes a step and counts the animations of records and messages.
	const stepAndCount = `() => {
		document.querySelector('[data-action="step"]').click();
		return ["[data-cell]", "[data-arrow]"].map((s) => document.getAnimations().filter((a) => a.effect.target.matches(s)).length);
	}`
	h := explore(t)
	p := laptop(t, h, "start", nil)
	p.wantText(`[data-action="play"]`, "Play")
	if moving := value[[]int](p, stepAndCount); !slices.Equal(moving, []int{0, 0}) {
		t.Errorf("with reduced motion, %v records and messages move", moving)
	}

	p.do(chromedp.Do(p.ctx, chromedp.Func(func(ctx context.Context, s *chromedp.Target) error {
		_, err := cdp.Call(ctx, s, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Features: []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "no-preference"}}})
		return err
	})))
	p.to(h, "start", nil)
	p.until("the page plays by itself", `() => document.querySelector('[data-field="step"]').valueAsNumber > 0`)
	p.to(h, "start", url.Values{"step": {"2"}})
	if moving := value[[]int](p, stepAndCount); !slices.Equal(moving, []int{2, 2}) {
		t.Errorf("%v records and messages move, want one of each on each side", moving)
	}
	p.press(" ")
	p.until("the space bar starts the player", `() => document.querySelector('[data-field="step"]').valueAsNumber > 3`)
	p.press(kb.ArrowLeft)
	p.refuseText(`[data-action="play"]`, "Pause")
	p.quiet(h)
}

// TestPictureBeforeEngine withholds the engine from both forms of the exported page.
func TestPictureBeforeEngine(t *testing.T) {
	whole, err := os.ReadFile(filepath.Join(made(t), "explorer.html"))
	if err != nil {
		t.Fatal(err)
	}
	engine := bytes.Index(whole, []byte(`id="mc-engine"`)) + 1000
	release := make(chan struct{})
	files := http.FileServer(http.Dir(filepath.Join(made(t), "site")))
	h := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/one.html":
			_, _ = w.Write(whole[:engine])
			_ = http.NewResponseController(w).Flush()
			<-release
		case enginePath:
			<-release
		default:
			files.ServeHTTP(w, r)
		}
	}))
	defer close(release)
	for _, page := range []string{"", "one.html"} {
		p := blank(t)
		p.size(1366, 768, "light")
		value[bool](p, `(address) => { setTimeout(() => location.assign(address)); return true }`, h.URL+page)
		for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
			// The evaluation fails while the page is being replaced.
			if shown, _ := evaluate[bool](p, `() => document.querySelectorAll("[data-log]").length === 4`); shown {
				break
			}
		}
		p.click(`[data-action="step"]`, "")
		p.onStep(1)
		p.wantText("[data-cell]", "r1")
		p.wantText("[data-modes]", "fails in")
		p.wantText(`[data-group="Lessons"]`, "The last replica standing")
	}
}
