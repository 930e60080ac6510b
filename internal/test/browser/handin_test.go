package browser

// This file checks that a student hands in the answer on screen, and that today's rules grade it.

import (
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// typeNumber replaces the value of a field with the keyboard, and leaves the focus there.
func (p *tab) typeNumber(selector, text string) {
	p.t.Helper()
	value[bool](p, `(s) => { const field = document.querySelector(s); field.focus(); field.select(); return true }`, selector)
	p.do(chromedp.Do(p.ctx, chromedp.KeyEvent(text)))
}

func (p *tab) copyLink() string {
	p.t.Helper()
	value[bool](p, `() => Boolean(navigator.clipboard.writeText = async (text) => (window.copied = text)) && delete window.copied`)
	p.click(`[data-action="copy"]`, "")
	return value[string](p, `() => window.copied ?? ""`)
}

func TestHandInIsTheAnswerOnScreen(t *testing.T) {
	each(t, func(t *testing.T, h *host) {
		const field, buttons = `[data-constant="min_insync_replicas"]`, `.hand-in button, [data-action="grade"]`
		dir := t.TempDir()
		wantGrade := func(answer, want string) {
			t.Helper()
			if stdout, stderr := mcIn(t, dir, "learn", "check", answer); !strings.Contains(stdout, ": "+want+"\n") {
				t.Errorf("%s is not %s: %s%s", answer, want, stdout, stderr)
			}
		}
		p := laptop(t, h, "lesson", url.Values{"lesson": {"kip-966"}, "page": {"11"}})
		p.catchDownloads()
		position := func() []float64 {
			return value[[]float64](p, `(s) => [...document.querySelectorAll(s)].flatMap((e) => [e.offsetLeft, e.offsetTop])`, buttons)
		}
		start := position()
		for _, c := range []struct{ value, grade string }{{"1", "incorrect"}, {"3", "correct"}, {"1", "incorrect"}} {
			p.typeNumber(field, c.value)
			if grades := p.visible("[data-grade]"); len(grades) > 0 {
				t.Errorf("the grade %q stays beside the value %s", grades, c.value)
			}
			wantGrade(p.copyLink(), c.grade)
			copied := position()
			write(t, filepath.Join(dir, "answer.yaml"), p.download("download-answer"))
			wantGrade("answer.yaml", c.grade)
			if got := p.grade(); !strings.EqualFold(got, c.grade) || !slices.Equal(start, copied) || !slices.Equal(start, position()) {
				t.Errorf("%s is %s, and the buttons move from %v to %v and %v", c.value, got, start, copied, position())
			}
		}
		p.typeNumber(field, kb.Backspace)
		if got := p.grade(); got != "Incorrect" {
			t.Errorf("an empty field is %s", got)
		}
		p.wantText("[data-grade]", "min_insync_replicas needs a whole number from 1 to 5")

		p.to(h, "lesson", lastReplicaLink())
		p.move(lastReplicaSteps...)
		p.wantCorrect()
		wantGrade(p.copyLink(), "correct")
		p.quiet(h)
	})
}

func TestStoredSolutionsAreGradedAgain(t *testing.T) {
	const file = "name: kip-903-exercise-2\nmodel: kafka\ngeneration: kip-903\nset: {replicas: 2, min_insync_replicas: 1, process_crashes: 0, planned_elections: 0}\n" +
		"steps: [produce to=b1 values=a, fence b2, learn b1, "
	h := explore(t)
	for steps, isCorrect := range map[string]bool{
		"fence b1, unfence b2, elect-unclean, learn b2]":    false,
		"power-failure b1, fence b1, restart b1, learn b1]": true,
	} {
		p := laptop(t, h, "start", nil)
		value[bool](p, `(text) => localStorage.setItem("mc-solved kip-903-exercise-2", text) ?? true`, "#lesson?"+url.Values{"yaml": {file + steps}}.Encode())
		p.to(h, "lesson", url.Values{"lesson": {"kip-903"}})
		p.openExercise(2)
		p.idle()
		if got := p.answerFile(); got != file+steps || len(p.visible("[data-solved]")) > 0 != isCorrect {
			t.Errorf("the page shows %q, and says %q", got, p.visible("[data-solved]"))
		}
		if !isCorrect {
			p.until("the answer is graded", `() => document.querySelector("[data-grade]")`)
			p.wantText("[data-grade]", "Incorrect", "admin_unclean_elections=0")
		}
		p.quiet(h)
	}
}
