package browser

// This file checks that the page never shows another run as the same one.

import (
	"fmt"
	"math"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
)

const picking = `---- MODULE Picking ----
VARIABLE x
Init == x = 0
Next == x' \in {10, 20, 30}
NotTwenty == x # 20
====
---- CONFIG Picking ----
INIT Init NEXT Next INVARIANT NotTwenty
====
`

func TestEditKeepsTheOutcome(t *testing.T) {
	file := filepath.Join(t.TempDir(), "Picking.tla")
	write(t, file, picking)
	p, h := openModule(t, file)
	p.take("Next #2")
	link := value[string](p, "() => location.href")
	edit := func(choices, step string) {
		write(t, file, strings.Replace(picking, "10, 20, 30", choices, 1))
		p.until("the step is "+step, `(step) => new URLSearchParams(location.hash).get("do") === step`, step)
		p.stands(1)
	}

	edit("1, 10, 20, 30", "Next #3")
	p.wantText(".alerts", "has the same outcome", "violates the property NotTwenty")
	earlier := open(t, link)
	earlier.settled("run")
	earlier.wantText(".alerts", "violates the property NotTwenty")

	edit("10", "Next")
	p.wantText(`[data-changed-steps="1"]`, "Step 1 now has another outcome")
	p.refuseText(".alerts", "same outcome")
	p.picture("changed-outcome")

	edit("10, 20, 30", "Next #2")
	p.refuseText(".alerts", "no longer the same run")
	p.quiet(h)
}

func TestSearchesOpenTheirOwnConstants(t *testing.T) {
	h := explore(t)
	small := url.Values{"mode": {"legacy"}, "set.replicas": {"2"}, "set.records": {"1"}}
	for _, width := range []int{1400, 390} {
		p := screen(t, h, "run", small)
		p.size(width, 844, "light")
		p.click(`[data-action="seek"]:not([data-claim-name])`, "")
		p.waitFor(`[data-sought="found"]`)
		p.wantText("[data-sought]", "with planned_elections=1")
		p.wantText(".head", "planned_elections=1")

		const next = `[data-action="take-one"]`
		value[found](p, find, next, "")
		left, top := p.edges(next, "left")[0], p.edges(next, "top")[0]
		for step := 1; step <= 6; step++ {
			value[bool](p, `(s) => document.querySelector(s).click() ?? true`, next)
			p.stands(step)
			const rounding = 4 // The browser scrolls by whole pixels.
			if moved := math.Hypot(p.edges(next, "left")[0]-left, p.edges(next, "top")[0]-top); moved > rounding {
				t.Errorf("at %d pixels, step %d has moved the button by %.0f pixels", width, step, moved)
			}
		}
		p.picture(fmt.Sprint("found-", width))
		p.quiet(h)
	}

	p := screen(t, h, "run", small)
	p.click(`[data-action="check"]`, "")
	p.waitFor("[data-checked]")
	p.picture("checked")
	p.click(`[data-action="show-result"][data-name="`+lossClaim+`"]`, "")
	p.waitFor(`[data-alert="` + lossClaim + `"]`)
	p.quiet(h)
}
