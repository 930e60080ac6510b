package browser

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func (p *tab) lastStep() int {
	p.t.Helper()
	p.until("the player is shown", `() => document.querySelector('[data-field="step"]')`)
	return value[int](p, `() => Number(document.querySelector('[data-field="step"]').max)`)
}

// reopen opens the current address of the start page in a new tab.
func (p *tab) reopen(t *testing.T, h *host) *tab {
	t.Helper()
	query, err := url.ParseQuery(value[string](p, `() => location.hash.split("?")[1]`))
	if err != nil {
		t.Fatal(err)
	}
	return laptop(t, h, "start", query)
}

// TestHints loses a record by clicking only the hint button, and shares the run by its address.
func TestHints(t *testing.T) {
	h := explore(t)
	for _, name := range []string{"kip-101", "kip-966"} {
		p := laptop(t, h, "start", url.Values{"tab": {name}})
		p.click(`[data-action="challenge"]`, "")
		step := p.playerStep()
		p.choose("clients", "Produce b1 all")
		p.wantCoach("outside", "exceeds the faults and writes")
		p.click(".prompt .primary", "Go back")
		p.onStep(step)
		var hints []string
		for len(p.visible(`[data-action="hint"]`)) > 0 {
			hint := p.takeHint()
			if slices.Contains(hints, hint) {
				t.Fatalf("%s repeats the hint %q", name, hint)
			}
			hints, step = append(hints, hint), step+1
			p.onStep(step)
		}
		p.wantVerdicts("lost", "safe")
		p = p.reopen(t, h)
		p.onStep(step)
		p.wantText(".prompt", "You lost a record in one version")
		p.wantExplanation("Committed offsets are never lost", "Cause (step", strings.ToUpper(name))
		p.quiet(h)
	}
}

// TestStartPageReasons checks what the page says about a loss on both sides, a missing fault and a wrong link.
func TestStartPageReasons(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", url.Values{"step": {"4"}, "do": {"LossyCrash b2", "Restart b2", "Fence b1", "Learn b2"}})
	p.onStep(8)
	p.wantText(".prompt", "both versions", "KIP-101 changes only")
	p.wantExplanation("power failure of step 5", "is missing from leader b2")

	p.to(h, "start", url.Values{"step": {"4"}, "do": {"LossyCrash b2", "LossyCrash b1"}})
	p.onStep(6)
	p.wantExplanation("Cause (step 6)", "committed-somewhere")

	p.to(h, "start", url.Values{"tab": {"kip-966"}, "step": {"7"}})
	p.wantText(`[data-lane="controller"]`, "min ISR 2")
	p.wantText(`[data-lane="b1"] [data-cell]`, "unflushed")
	p.openNode("b2")
	p.wantText("[data-chooser]", "b2 cannot lag while it has every record")
	p.choose("clients", "Produce b1 all")
	p.openNode("b2")
	p.wantText("[data-chooser]", "Let it lag")
	p.quiet(h)

	p.to(h, "start", url.Values{"do": {"Restart b2"}})
	p.until("the step is refused", `() => document.querySelector("[data-error]")?.textContent.includes("not enabled")`)
}

// TestStartPageLayout checks every step of every tab: labels stay inside their broker, clear of
// each other and of messages, no box is blank, and the notes are in view.
func TestStartPageLayout(t *testing.T) {
	h := explore(t)
	for _, size := range [][2]int{{1280, 800}, {390, 844}} {
		p := blank(t)
		p.size(size[0], size[1], "light")
		for _, name := range []string{"kip-101", "kip-101-divergence", "kip-966"} {
			p.to(h, "start", url.Values{"tab": {name}})
			for step := range p.lastStep() + 1 {
				p.onStep(step)
				for _, problem := range value[[]string](p, layoutProblems) {
					t.Errorf("%s at %d pixels, step %d: %s", name, size[0], step, problem)
				}
				p.press(kb.ArrowRight)
			}
			if bottom := slices.Max(p.edges("[data-note]", "bottom")); int(bottom) > size[1] {
				t.Errorf("%s at %d pixels: the conclusion ends at %v", name, size[0], bottom)
			}
		}
		p.quiet(h)
	}
}

const layoutProblems = `() => [...document.querySelectorAll("[data-lane]:has([data-log])")].flatMap((lane) => {
	const card = lane.getBoundingClientRect(), problems = [];
	const parts = [...lane.querySelectorAll("[data-mark] > span, [data-unflushed], [data-field-name], [data-badge]")].filter((e) => e.checkVisibility());
	const messages = [...lane.parentElement.querySelectorAll("[data-arrow]")];
	parts.forEach((part, i) => {
		const a = part.getBoundingClientRect();
		if (a.left < card.left || a.right > card.right || a.bottom > card.bottom) problems.push(part.innerText + " leaves its broker");
		for (const other of [...parts.slice(i + 1), ...messages]) {
			const b = other.getBoundingClientRect();
			if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) problems.push(part.innerText + " overlaps " + other.innerText);
		}
	});
	const [role, mark] = [".pic-role", "[data-mark] > span"].map((s) => lane.querySelector(s).getBoundingClientRect());
	if (mark.left < role.right && mark.bottom - role.top > 3) problems.push("the high watermark overprints the role");
	if ([...lane.querySelector("[data-log]").children].some((cell) => !cell.textContent)) problems.push("a box is blank");
	return problems;
})`

// TestModeTable plays each failing cell to its end.
func TestModeTable(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", nil)
	p.wantText("[data-modes]", "Committed offsets are never lost", "holds", "fails in")
	fatalToNextMode := map[string]string{"legacy": "power", "epoch": "crash"}
	for _, name := range p.names("[data-result]", "data-result") {
		p.click(`[data-result="`+name+`"]`, "")
		p.until(name+" plays", `(name) => document.querySelector("[data-result][aria-current]")?.dataset.result === name && document.querySelector("[data-log]")`, name)
		copies := value[[]int](p, `() => {
			const slider = document.querySelector('[data-field="step"]');
			slider.value = slider.max;
			slider.dispatchEvent(new Event("input"));
			return [...document.querySelectorAll("[data-world]")].map((side) => side.querySelectorAll("[data-cell]").length);
		}`)
		p.wantText("h1", "In "+strings.Split(name, "-")[0]+" mode, ")
		heading := "Fixed by"
		mode, faults, _ := strings.Cut(name, "-")
		if strings.HasSuffix(name, ".log-matching-below-hw") {
			heading = "ixed by " // Both headings occur.
		} else if fault := fatalToNextMode[mode]; fault != "" && strings.Contains(faults, fault) {
			heading = "Only this trace is fixed by"
		}
		p.wantExplanation("Cause (step", heading)
		if strings.HasSuffix(name, ".committed-on-leader") && !slices.Equal(copies, []int{0, 3}[:len(copies)]) {
			t.Errorf("%s ends with %v copies", name, copies)
		}
	}
	p.quiet(h)
}

// TestRestartHappensOnBothSides checks that the broker restarts in elr mode, although it is not elected.
func TestRestartHappensOnBothSides(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", url.Values{"tab": {"epoch-1-power-failure.committed-on-leader"}, "step": {"11"}})
	p.onStep(11)
	p.wantText(`[data-world="0"] [data-note]`, "b1 restarts", "elects b1")
	p.wantText(`[data-world="1"] [data-note]`, "b1 restarts")
	p.refuseText(`[data-world="1"] [data-lane="b1"]`, "DOWN", "ELR", "elected")
	p.quiet(h)
}

// TestKIP101Scenario injects only the three faults of KIP-101's first scenario, and then follows either button.
func TestKIP101Scenario(t *testing.T) {
	h := explore(t)
	for _, button := range []string{"go-on", "hint"} {
		p := laptop(t, h, "start", url.Values{"step": {"4"}})
		advance := func() { p.click(`[data-action="go-on"]`, "") }
		if button == "hint" {
			p.click(`[data-action="challenge"]`, "")
			advance = func() { p.takeHint() }
		}
		p.choose("b2", "Kill b2")
		p.choose("b2", "Restart b2")
		p.choose("b1", "Kill b1")
		p.refuseText(".prompt", "left the hinted steps", "truncates")
		for step := 8; step <= 10; step++ {
			advance()
			p.onStep(step)
		}
		p.wantVerdicts("lost", "safe")
		p.quiet(h)
		p = p.reopen(t, h)
		p.onStep(10)
		p.wantVerdicts("lost", "safe")
	}
}

// TestCaptionsMatchPanels checks that a statement about one version is below its picture, or names it.
func TestCaptionsMatchPanels(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", url.Values{"tab": {"kip-966"}, "step": {"9"}})
	p.refuseText("[data-caption]", "commit")
	p.wantText(`[data-world="0"] [data-note]`, "forgets that b3 has every committed record")
	p.wantText(`[data-world="1"] [data-note]`, "Nothing can commit")
	p.press(kb.ArrowRight)
	p.choose("clients", "Produce b1 1")
	p.wantText(`[data-world="0"] [data-lane="b1"] [data-state="committed"]`, "r2")
	p.wantText(`[data-world="1"] [data-lane="b1"] [data-state="uncommitted"]`, "r2")

	p.to(h, "start", url.Values{"step": {"12"}})
	p.wantText("[data-caption]", "Without KIP-101, b1 must delete r1")

	const cell = "epoch-1-power-failure.committed-on-leader"
	last := value[string](p, `(s) => document.querySelector(s).textContent.match(/\d+/)[0]`, `[data-result="`+cell+`"]`)
	p.to(h, "start", url.Values{"tab": {cell}, "step": {last}})
	p.wantText("[data-caption]", "Violation")
	p.wantText("h1", "In epoch mode")
	p.wantExplanation("Committed record r1")
	p.quiet(h)
}
