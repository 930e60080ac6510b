package browser

// This file checks the page while the user edits a TLA+ module.

import (
	"path/filepath"
	"strings"
	"testing"
)

// counting fails its assertion when n reaches Limit.
const counting = `---- MODULE Counting ----
EXTENDS Naturals, TLC
CONSTANT Limit
VARIABLE n
Init == n = 0
Next == Assert(n < Limit, "too large") /\ n' = n + 1
Natural == n >= 0
====
---- CONFIG Counting ----
CONSTANT Limit = 3
INIT Init NEXT Next INVARIANT Natural
====
`

func openCounting(t *testing.T) (p *tab, file string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "Counting.tla")
	write(t, file, counting)
	p, _ = openModule(t, file)
	return p, file
}

func (p *tab) waitFor(selector string) {
	p.t.Helper()
	p.until("the page shows "+selector, `(s) => !document.querySelector("[data-busy]") && document.querySelector(s)`, selector)
}

func TestFailedAssertionHasATrace(t *testing.T) {
	for _, search := range []string{"check", "seek"} {
		p, _ := openCounting(t)
		p.click(`[data-action="`+search+`"]`, "")
		p.waitFor(".search [data-error]")
		p.click(`[data-action="show-failure"]`, "3-step trace")
		p.stands(3)
		p.wantText(".alerts [data-error]", "too large")
	}
}

func TestRenamedConstantLosesItsValue(t *testing.T) {
	p, file := openCounting(t)
	p.change(`[data-constant="Limit"]`, "2")
	p.settled("run")
	p.click(`[data-action="check"]`, "")
	p.waitFor(`[data-action="show-failure"]`)
	write(t, file, strings.ReplaceAll(counting, "Limit", "Largest"))
	p.waitFor(`[data-constant="Largest"]`)
	p.wantText("[data-reloaded]", "no longer has Limit")
	p.refuseText("body", "has an error", "2-step trace")
}

func TestMalformedConstantIsNoErrorOfTheModule(t *testing.T) {
	p, _ := openCounting(t)
	revision := func() string {
		return value[string](p, `async () => (await fetch("ask", { method: "POST", headers: { "Content-Type": "application/json" }, body: '{"op":"revision"}' })).text()`)
	}
	before := revision()
	p.change(`[data-constant="Limit"]`, "{1,")
	p.waitFor("[data-error]")
	if after := revision(); after != before {
		t.Errorf("the revision of the module changes from %s to %s", before, after)
	}
	p.click(`.alerts [data-action="reset-rules"]`, "")
	p.until("the error is gone", `() => !document.querySelector("[data-error]")`)
}

func TestSyntaxErrorEndsASearch(t *testing.T) {
	p, file := openCounting(t)
	p.change(`[data-constant="Limit"]`, "1000000000")
	p.settled("run")
	p.click(`[data-action="check"]`, "")
	p.waitFor("[data-progress]")
	write(t, file, strings.Replace(counting, "n = 0", "n = = 0", 1))
	p.waitFor(".alerts [data-error]")
	p.wantText(".alerts", "The edited module has an error")
	p.refuseText("body", "Cancel")
}
