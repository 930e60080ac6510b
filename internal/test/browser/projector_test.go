package browser

import (
	"fmt"
	"net/url"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// wantInView checks that the matching elements need no scrolling, and that nothing covers them.
func (p *tab) wantInView(selector string) {
	p.t.Helper()
	for _, problem := range value[[]string](p, `(selector) => {
		scrollTo(0, 0);
		const all = [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility());
		if (!all.length) return ["nothing matches " + selector];
		return all.flatMap((e) => {
			const box = e.getBoundingClientRect();
			if (box.bottom <= innerHeight && box.right <= innerWidth && e.contains(document.elementFromPoint(box.x + box.width / 2, box.bottom - 2))) return [];
			return location.hash + ": " + JSON.stringify(e.innerText) + " is hidden; it ends at " + box.bottom + " of " + innerHeight;
		});
	}`, selector) {
		p.t.Error(problem)
	}
}

// TestControlsInView checks every step and every hint of the start page.
func TestControlsInView(t *testing.T) {
	const controls = ".player > *, .prompt [data-action], [data-chooser] button"
	const all = controls + ", [data-caption], [data-lane], [data-note]:not(:empty)"
	h := explore(t)
	for _, size := range [][2]int{{1280, 720}, {1920, 1080}} {
		p := blank(t)
		p.size(size[0], size[1], "light")
		for _, name := range []string{"kip-101", "kip-101-divergence", "kip-966"} {
			p.to(h, "start", url.Values{"tab": {name}})
			for step := range p.lastStep() + 1 {
				p.onStep(step)
				p.wantInView(all)
				p.press(kb.PageDown)
			}
			if name == "kip-101-divergence" { // This tab has no hints.
				continue
			}
			p.click(`[data-action="challenge"]`, "")
			p.wantInView(all)
			p.picture(fmt.Sprintf("hint-%s-%d", name, size[0]))
			for step := p.playerStep(); len(p.visible(`[data-action="hint"]`)) > 0; step++ {
				p.takeHint(func() { p.wantInView(all) })
				p.onStep(step + 1)
				p.wantInView(all)
			}
			p.openNode("b2")
			p.wantInView(controls + ", [data-log]")
		}
		p.size(1280, 600, "light") // The browser's own bars take the rest of the screen.
		p.wantInView(controls)
		p.quiet(h)
	}
}

// TestLabelsGrow checks the smallest text of the pictures on a projector.
func TestLabelsGrow(t *testing.T) {
	h := explore(t)
	p := blank(t)
	for name, query := range map[string]url.Values{
		"start":  {"tab": {"kip-966"}, "step": {"9"}},
		"lesson": {"lesson": {"kip-101"}, "page": {"4"}},
		"worlds": course(spec(lossSpec), lossSteps),
	} {
		p.to(h, name, query)
		for _, c := range []struct{ width, height, want int }{{390, 844, 8}, {1280, 720, 10}, {1920, 940, 13}, {1920, 1080, 15}} {
			p.size(c.width, c.height, "light")
			p.wantInView("[data-log]")
			got := value[float64](p, `() => Math.min(...[...document.querySelectorAll("[data-picture] *")]
				.filter((e) => e.innerText && e.checkVisibility()).map((e) => parseFloat(getComputedStyle(e).fontSize) * e.currentCSSZoom))`)
			if int(got) < c.want {
				t.Errorf("%s at %d×%d: the smallest label has %v pixels, want at least %d", name, c.width, c.height, got, c.want)
			}
			p.picture(fmt.Sprintf("labels-%s-%d-%d", name, c.width, c.height))
		}
	}
	p.quiet(h)
}

// TestPageKeys checks that a presenter's remote control takes steps and does not scroll.
func TestPageKeys(t *testing.T) {
	h := explore(t)
	trace := course(spec(lossSpec), lossSteps)
	trace.Set("at", "2")
	for name, query := range map[string]url.Values{
		"start": {"step": {"2"}}, "lesson": {"lesson": {"kip-101"}, "page": {"3"}}, "worlds": trace, "run": trace,
	} {
		p := laptop(t, h, name, query)
		value[bool](p, `() => { addEventListener("keydown", (e) => window.scrolls ||= !e.defaultPrevented); return true }`)
		step := p.playerStep()
		p.press(kb.PageDown)
		p.onStep(step + 1)
		// A slider that has the focus would move in the opposite direction by itself.
		value[bool](p, `() => document.querySelector('[data-field="step"]').focus() ?? true`)
		p.do(chromedp.Do(p.ctx, chromedp.KeyEvent(kb.PageUp)))
		p.onStep(step)
		if value[bool](p, "() => window.scrolls") {
			t.Errorf("%s: the keys also scroll", name)
		}
		if name == "start" {
			value[bool](p, "() => { scrollTo(0, 1000); return true }")
			if p.press(kb.PageDown); p.playerStep() != step || !value[bool](p, "() => window.scrolls") {
				t.Error("PageDown does not scroll the catalog")
			}
		}
		p.quiet(h)
	}
}
