package browser

// This file checks what the lessons tell a beginner.

import (
	"net/url"
	"slices"
	"testing"
)

func TestFixMarkDescribesTheFix(t *testing.T) {
	h := explore(t)
	p := blank(t)
	for _, c := range []struct{ lesson, page, step, version string }{
		{"kip-101", "5", "7", "With KIP-101:"},
		{"kip-966", "8", "15", "With ELR:"},
	} {
		p.to(h, "lesson", url.Values{"lesson": {c.lesson}, "page": {c.page}, "step": {c.step}})
		p.wantText("[data-caption]", c.version, "The fix acts here")
	}
	p.quiet(h)
}

func TestBeginnerFindsTheTerms(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", nil)
	if shown := p.visible("[data-tab-note]"); len(shown) > 0 {
		t.Errorf("the note is not folded: %q", shown)
	}
	p.picture("first-screen")
	for _, lesson := range []string{"", "kip-101", "kip-966"} {
		if lesson != "" {
			p.to(h, "lesson", url.Values{"lesson": {lesson}})
			p.wantText("[data-page]", "controller:", "session:", "fenced:")
		}
		p.click(`[data-action="basics"]`, "")
		p.until("the basics are shown", `() => document.querySelector("h1")?.textContent === "Replication basics"`)
	}
	p.next()
	p.wantText("[data-page]", "controller:", "session:", "fenced:")
	if tooltips := p.names(`[data-badge="fenced"]`, "title"); len(tooltips) == 0 || slices.Contains(tooltips, "") {
		t.Errorf("the mark of a fenced broker has the tooltips %q", tooltips)
	}
	p.quiet(h)
}

func TestExercisesNeedNoFile(t *testing.T) {
	h := explore(t)
	p := blank(t)
	p.size(1280, 800, "light")
	for lesson, exercise := range map[string]int{"kip-101": 1, "kip-279": 2, "kip-497": 1} {
		p.to(h, "lesson", url.Values{"lesson": {lesson}})
		p.openExercise(exercise)
		p.refuseText("[data-given-steps]", ":", "{")
		p.refuseText("[data-goal]", "file", "__")
		p.picture("prediction-" + lesson)
	}
	p.to(h, "lesson", url.Values{"lesson": {"kip-966"}})
	p.openExercise(2)
	p.wantText("[data-gone]", "LOST")
	p.grade()
	p.refuseText("[data-goal], [data-grade]", "committed-somewhere", "file", `"set"`)
	p.picture("setting")
	p.quiet(h)
}
