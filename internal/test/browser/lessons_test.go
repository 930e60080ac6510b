package browser

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
)

// laptop opens a screen in a 1366x768 window.
func laptop(t *testing.T, h *host, name string, query url.Values) *tab {
	t.Helper()
	p := blank(t)
	p.size(1366, 768, "light")
	p.to(h, name, query)
	return p
}

// fill replaces the content of a form field.
func (p *tab) fill(field, text string) {
	p.t.Helper()
	value[bool](p, `(name, text) => {
		const field = document.querySelector('[data-field="' + name + '"]');
		field.value = text;
		return field.dispatchEvent(new Event("input"));
	}`, field, text)
}

// visible returns the text of the matching elements that are not hidden or folded.
func (p *tab) visible(selector string) []string {
	p.t.Helper()
	return value[[]string](p, `(s) => [...document.querySelectorAll(s)].filter((e) => e.checkVisibility())
		.map((e) => e.innerText.replace(/\s+/g, " "))`, selector)
}

// submit grades an answer and checks the verdict.
func (p *tab) submit(answer, want string) {
	p.t.Helper()
	p.fill("answer", answer)
	p.click(`[data-action="grade"]`, "")
	p.until("the answer is graded", `() => document.querySelector("[data-grade]")`)
	if got := p.names("[data-grade]", "data-grade"); !slices.Equal(got, []string{want}) {
		p.t.Errorf("got %q, want %s for\n%s", p.visible("[data-grade]"), want, answer)
	}
}

// solution turns the starting text of an exercise into a correct answer.
type solution func(start string) string

func addSteps(steps ...string) solution {
	return func(start string) string { return start + "  - " + strings.Join(steps, "\n  - ") + "\n" }
}

func replaceEach(old string, values ...string) solution {
	return func(text string) string {
		for _, v := range values {
			text = strings.Replace(text, old, v, 1)
		}
		return text
	}
}

// TestLessons completes lessons from the home page: every question and every exercise.
func TestLessons(t *testing.T) {
	each(t, func(t *testing.T, h *host) {
		for _, c := range []struct {
			name      string
			questions int
			diagrams  []string
			solutions []solution
		}{
			{"kip-101", 4, []string{"logs diverge", "no divergence", "epoch cache e0 from offset 0", "from b2 to b1: OffsetsForLeaderEpoch"}, []solution{
				replaceEach("__", "3", "2", "3", "2"),
				addSteps("fetch: b2", "elect: b2", "elect: b1", "learn: b2", "elect: b2", "learn: b2")}},
			{"kip-497", 3, []string{"maximal ISR {b1, b2}", "pending ISR change", "AlterPartition"}, []solution{
				replaceEach("__", "1", "1", "3")}},
			{"kip-966", 5, []string{"{b1, b3} ELR {}", "ELR {} → {b3}"}, []solution{
				addSteps("fence: b2", "fence: b3", "crash: b1", "restart: b1", "learn: b1"),
				replaceEach("min_insync_replicas: 2", "min_insync_replicas: 3")}},
		} {
			t.Run(c.name, func(t *testing.T) {
				p := laptop(t, h, "start", nil)
				p.click(`[data-kind="lesson"][data-name="`+c.name+`"]`, "")
				p.settled("lesson")
				questions, diagrams := p.takeLesson(c.name, c.solutions)
				if questions != c.questions {
					t.Errorf("got %d questions, want %d", questions, c.questions)
				}
				for _, want := range c.diagrams {
					if !strings.Contains(diagrams, want) {
						t.Errorf("no diagram shows %q:\n%s", want, diagrams)
					}
				}
				if len(p.visible(`[data-complete="true"]`)) != 1 {
					t.Errorf("the lesson is not complete: %q", p.visible("[data-page]"))
				}
				p.quiet(h)
			})
		}
	})
}

// takeLesson pages to the summary. It returns the number of questions and the text of all diagrams.
func (p *tab) takeLesson(name string, solutions []solution) (questions int, diagrams string) {
	p.t.Helper()
	for n := 0; len(p.visible("[data-complete]")) == 0; n++ {
		page := p.names("[data-page]", "data-page")[0]
		diagrams += strings.Join(p.visible("[data-diagram]"), "\n") + "\n"
		if got := p.names("[data-step-text]", "data-step-text"); len(p.visible(`[data-action="step-through"]`)) > 0 && !slices.Equal(got, p.names("[data-page]", "data-at")) {
			p.t.Errorf("page %s describes the steps %q, want only the current step", page, got)
		}
		if len(p.visible("[data-question]")) > 0 {
			questions++
			before := p.visible("[data-answer]")
			p.click("summary", "Show the answer")
			if after := p.visible("[data-answer]"); len(before) != 0 || len(after) != 1 {
				p.t.Errorf("page %s: the answer is %q before the click and %q after it", page, before, after)
			}
		}
		if len(p.visible(`[data-action="grade"]`)) > 0 {
			p.click("summary", "YAML")
			start := value[string](p, `() => document.querySelector("textarea").value`)
			p.submit("[", "Not graded")
			p.submit(start, "Incorrect")
			p.submit(solutions[0](start), "Correct")
			solutions = solutions[1:]
		}
		if errors := p.visible("[data-error]"); len(errors) > 0 {
			p.t.Fatalf("page %s: %q", page, errors)
		}
		p.picture(fmt.Sprintf("lesson-%s-%02d", name, n))
		p.next()
	}
	return questions, diagrams
}

// next goes to the next step or page of a lesson.
func (p *tab) next() {
	p.t.Helper()
	const where = `() => { const { page, at } = document.querySelector("[data-page]").dataset; return page + " " + at }`
	before := value[string](p, where)
	p.click(`[data-action="next"]`, "")
	p.until("the next step is shown", "(before) => ("+where+")() !== before", before)
	p.settled("lesson")
}

// TestLessonAddress checks that skipping to the summary does not complete a lesson, and
// that an unknown lesson is reported.
func TestLessonAddress(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "lesson", url.Values{"lesson": {"kip-101"}, "page": {"99"}})
	if len(p.visible(`[data-complete="false"]`)) != 1 {
		t.Errorf("got %q, want an incomplete summary", p.visible("main"))
	}
	p.to(h, "lesson", url.Values{"lesson": {"kip-0"}})
	if got := p.visible("[data-error]"); len(got) != 1 || !strings.Contains(got[0], "unknown lesson") {
		t.Errorf("got %q, want an error", got)
	}
	p.quiet(h)
}

// TestReleasedLessonLinks checks that the page numbers of release 7e01eacc open the same pages.
func TestReleasedLessonLinks(t *testing.T) {
	h := explore(t)
	p := blank(t)
	for lesson, scenes := range map[string]int{"kip-101": 8, "kip-966": 9} {
		for i, title := range []string{fmt.Sprint(scenes, ". "), "Exercise 1.", "Exercise 2.", "Summary"} {
			p.to(h, "lesson", url.Values{"lesson": {lesson}, "page": {fmt.Sprint(scenes + i)}})
			p.wantText("#heading-lesson", title)
		}
		p.wantText("[data-closing]", "The lemma that", "mc prove KafkaReplication")
	}
	p.to(h, "lesson", url.Values{"lesson": {"kip-101"}, "page": {"8"}})
	p.next()
	p.wantText("#heading-lesson", "9. The second scenario")
	p.quiet(h)
}

// TestLessonStepThrough checks that a scene's link opens the trace at the scene's step.
func TestLessonStepThrough(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "lesson", url.Values{"lesson": {"kip-101"}, "page": {"3"}})
	p.wantText("[data-caption]", "Step 7 b2 truncates")
	p.click(`[data-action="step-through"]`, "")
	p.settled("run")
	p.wantText("main", "Step 7 · b2 truncates")
	p.click(`[data-action="redo"]`, "")
	p.until("the next step is shown", `() => document.querySelector("main").innerText.includes("Step 8 · ")`)
	p.quiet(h)
}

// TestSearchFindsGuarantees checks that the usual statement of a guarantee finds its properties.
func TestSearchFindsGuarantees(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", nil)
	for _, c := range [][2]string{
		{"committed offsets never lost", "committed-on-leader"},
		{"HW never exceeds any ISR LEO", "hw-within-maximal-isr"},
		{"Committed offsets are never lost?", "committed-on-leader"},
		{"the high watermark never exceeds the log end offset of any ISR member", "hw-within-maximal-isr"},
	} {
		p.fill("search", c[0])
		p.until("the results are shown", `(q) => [...document.querySelectorAll("[data-query]")].some((e) => e.dataset.query === q)`, c[0])
		if got := p.names("[data-property]", "data-property"); len(got) != 2 || got[0] != c[1] {
			t.Errorf("%q finds %q, want %s and one more property", c[0], got, c[1])
		}
	}
	p.click("[data-property]", "")
	p.settled("run")
	p.wantText("h1", "KIP-101")
	p.quiet(h)
}

// TestLessonNotation checks that pictures label records and roles, and line
// up in a comparison, and that help text and disabled buttons look as they should.
func TestLessonNotation(t *testing.T) {
	h := explore(t)
	page := func(lesson, n string) url.Values { return url.Values{"lesson": {lesson}, "page": {n}} }
	p := laptop(t, h, "lesson", page("kip-101", "3"))
	p.wantText("[data-gone]", "deleted")
	p.to(h, "lesson", page("kip-101", "4"))
	p.wantText(`[data-lane="b2"] [data-gone]`, "LOST")

	p.to(h, "lesson", page("words", "1"))
	p.wantText("[data-diagram]", "view of b2's LEO")
	p.wantText("[data-mark]", "high watermark")

	p.to(h, "lesson", url.Values{"lesson": {"kip-966"}, "page": {"8"}, "step": {"16"}})
	p.wantText(`[data-lane="b3"]`, "newly elected")
	p.next()
	p.wantAligned("[data-lane]")
	p.to(h, "worlds", spec("lesson-kip-966"))
	p.click(`[data-action="schedule"]`, "")
	p.until("the comparison is shown", `() => document.querySelector("[data-differences]")`)
	p.fill("step", fmt.Sprint(p.lastStep())) // In this step, both versions have as many lines of facts.
	p.settled("worlds")
	p.wantAligned("[data-lane]")

	for _, exercise := range []url.Values{page("kip-101", "10"), page("kip-966", "12")} {
		p.to(h, "lesson", exercise)
		p.refuseText("[data-page]", "`", "docs/")
	}

	p.to(h, "lesson", page("kip-101", "1"))
	const color = `() => getComputedStyle(document.querySelector('[data-action="next"]')).color`
	enabled := value[string](p, color)
	p.to(h, "lesson", page("kip-101", "99"))
	if disabled := value[string](p, color); disabled == enabled {
		t.Errorf("the Next button has the color %s whether or not it is enabled", disabled)
	}
	p.quiet(h)
}

// wantAligned checks that the first and second halves of the matching elements are at the same heights.
func (p *tab) wantAligned(selector string) {
	p.t.Helper()
	tops, bottoms := p.edges(selector, "top"), p.edges(selector, "bottom")
	half := len(tops) / 2
	if half == 0 || !slices.Equal(tops[:half], tops[half:]) || !slices.Equal(bottoms[:half], bottoms[half:]) {
		p.t.Errorf("%s does not line up: tops %v, bottoms %v", selector, tops, bottoms)
	}
}
