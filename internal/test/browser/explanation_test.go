package browser

import (
	"encoding/json"
	"fmt"
	"net/url"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// wantExplanation waits until the search for a fix has ended, and checks the explanation.
func (p *tab) wantExplanation(texts ...string) {
	p.t.Helper()
	p.until("the trace is explained", `() => document.querySelector("[data-explanation] > *") && !document.querySelector('[data-fix="pending"], [data-busy]')`)
	p.wantText("[data-explanation]", texts...)
}

// checkResult has the parts of a JSON result that the page must show.
type checkResult struct {
	Cause, Fix struct {
		Step int
		Text string
	}
}

func resultOfCheck(t *testing.T, args ...string) (r checkResult) {
	t.Helper()
	out, _ := exec.Command(program(t), append([]string{"check", "--json"}, args...)...).Output() // A violation has its own exit code.
	if err := json.Unmarshal(out, &r); err != nil || r.Cause.Step == 0 || r.Fix.Text == "" {
		t.Fatalf("mc check %q has no cause or no fix: %v\n%s", args, err, out)
	}
	return r
}

// TestRoutesShowCauseAndFix takes each route to a counterexample on a phone and on a laptop.
func TestRoutesShowCauseAndFix(t *testing.T) {
	file := filepath.Join(t.TempDir(), "trace.json")
	legacy := resultOfCheck(t, "--mode", "legacy", "-o", file)
	restart := resultOfCheck(t, lossSpec)
	sandbox := restart // The start page raises the bounds, so it cannot complete the check with the fix.
	sandbox.Fix.Text = strings.Replace(restart.Fix.Text, "With version kip-101, no run within these bounds violates committed-on-leader.",
		"mc tested version kip-101 only with this trace's faults and requests, in the same order.", 1)
	h := explore(t, file)
	for name, route := range map[string]struct {
		hash string
		want checkResult
	}{
		"saved":   {"", legacy},
		"cell":    {"#start?tab=legacy-1-crash.committed-on-leader", legacy},
		"catalog": {"#play?example=late-metadata-update", resultOfCheck(t, "late-metadata-update")},
		"own":     {"#start?" + url.Values{"step": {"4"}, "do": lossSteps[4:]}.Encode(), sandbox},
		"steps":   {"#run?" + course(spec(lossSpec), lossSteps).Encode(), restart},
	} {
		t.Run(name, func(t *testing.T) {
			p := blank(t)
			p.size(1280, 800, "light")
			p.visit(h.URL + route.hash)
			p.wantExplanation(route.want.Cause.Text, route.want.Fix.Text)
			p.click(`[data-explains="Cause"] button`, "")
			p.onStep(route.want.Cause.Step)
			for _, width := range []int{1280, 390} {
				p.size(width, 1100, "light")
				p.wantExplanation(route.want.Cause.Text, route.want.Fix.Text)
				if value[bool](p, "() => (scrollTo(0, 0), document.documentElement.scrollWidth > innerWidth)") {
					t.Errorf("the page overflows at %d pixels", width)
				}
				p.picture(fmt.Sprint("route-", name, "-", width))
			}
			if name != "steps" {
				p.wantText("[data-marked]", "Cause")
				p.wantText(`[data-world="1"]`, "epoch cache")
				p.choose("b2", "Kill b2")
			}
			p.quiet(h)
		})
	}
}

// TestModeInAddress follows a mode from a cell of the table to the other screens.
func TestModeInAddress(t *testing.T) {
	each(t, func(t *testing.T, h *host) {
		p := laptop(t, h, "start", url.Values{"tab": {"epoch-1-power-failure.committed-on-leader"}, "step": {"2"}})
		p.onStep(2)
		p.wantText(`[data-world="0"] [data-lane="b1"]`, "pending ISR change", "maximal ISR", "epoch cache")
		p.click("header nav a", "Compare versions")
		p.settled("worlds")
		p.wantText(`[data-world="1"] h2`, "Elr mode", "no violation")
		p.wantText("[data-sentence]", "Step 11 under epoch mode")
		p.whole("mode-compare")

		p.click("header nav a", "Step by step")
		p.settled("run")
		p.wantText(".head", "Mode: epoch", "power_failures=1")
		p.refuseText(".head", "kip-966", "truncation=")
		p.wantExplanation("Cause (step 11)", "KIP-966")
		p.whole("mode-run")
		p.change(`[data-constant="mode"]`, "elr")
		p.until("the address has the mode", `() => location.hash.startsWith("#run?mode=elr&") && !document.querySelector("[data-busy]")`)
		p.wantText(".head", "Mode: elr")

		p.visit(h.URL + "#run?mode=lagacy")
		p.until("the mode is refused", `() => document.querySelector("[data-error]")`)
		p.wantText("[data-error]", "legacy")
		p.quiet(h)
	})
}
