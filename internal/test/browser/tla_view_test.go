package browser

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// nested has one behavior of Steps steps. Its strings look like markup and like TLA+ brackets.
const nested = `---- MODULE Nested ----
EXTENDS Naturals, Sequences
CONSTANTS Procs, Steps
VARIABLES clock, node, inbox
Text == "<img src=x onerror=alert(1)>, }>> \" ]"
Init == /\ clock = 0
        /\ node = [p \in Procs |-> [role |-> "follower", note |-> Text, log |-> [end |-> 0, note |-> Text]]]
        /\ inbox = {}
Tick(p) == /\ p = CHOOSE q \in Procs : TRUE
           /\ clock < Steps
           /\ clock' = clock + 1
           /\ node' = [node EXCEPT ![p].log.end = clock']
           /\ inbox' = {[at |-> clock', note |-> Text]}
Next == \E p \in Procs : Tick(p)
Early == clock < Steps
====
---- CONFIG Nested ----
CONSTANTS Procs = {a, b} Steps = 1000
INIT Init NEXT Next INVARIANT Early
====
`

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// nestedTrace returns the paths of the module and of its counterexample.
func nestedTrace(t *testing.T) (module, trace string) {
	dir := t.TempDir()
	module, trace = filepath.Join(dir, "Nested.tla"), filepath.Join(dir, "trace.json")
	write(t, module, nested)
	if out, _ := exec.Command(program(t), "check", module, "-o", trace).CombinedOutput(); !strings.Contains(string(out), "violated") {
		t.Fatalf("mc check printed %.500s", out)
	}
	return module, trace
}

func (p *tab) watch(text, want string) {
	p.t.Helper()
	p.change(`[data-field="watch"]`, text)
	p.click(`[data-action="watch"]`, "")
	p.until("the watch shows "+want, `(s) => [...document.querySelectorAll("[data-watch]")].at(-1)?.innerText.includes(s)`, want)
}

// usesStateView checks the view that the explorer and the export share, at the end of the trace of nested.
func (p *tab) usesStateView() {
	p.t.Helper()
	p.stands(1000)
	for _, selector := range []string{`[data-story] [aria-current]`, `[data-changes]`} {
		if top, bottom := p.edges(selector, "top")[0], p.edges(selector, "bottom")[0]; top < 0 || bottom > 768 {
			p.t.Errorf("%s reaches from %v to %v, outside the window", selector, top, bottom)
		}
	}
	if got, want := p.names("[data-change]", "data-change"), []string{"clock", "node[a].log.end", "inbox", "inbox"}; !slices.Equal(got, want) {
		p.t.Errorf("got the changes %v, want %v", got, want)
	}
	p.wantText(`[data-variable="node"]`, "end: 999 → 1000", `note: "<img src=x onerror=alert(1)>, }>> \" ]"`)
	if n := len(p.names("main img", "src")); n > 0 {
		p.t.Errorf("a string became %d images", n)
	}

	p.watch("node[a].log.end", "999 → 1000")
	p.wantText(`[data-step="998"]`, "node[a].log.end = 998")
	p.click(`[data-step-to="500"]`, "")
	p.stands(500)
	p.wantText("[data-watch]", "499 → 500")

	p.change(`[data-field="layout"]`, "{a, b}")
	p.wantText("[data-processes]", ".role", `"follower"`, "end: 499 → 500")
	value[bool](p, `() => { const e = document.querySelector('[data-field="variables"]'); e.value = "CLO"; return e.dispatchEvent(new Event("input")) }`)
	if got := p.names("[data-variable]", "data-variable"); !slices.Equal(got, []string{"clock"}) {
		p.t.Errorf("the filter leaves %v", got)
	}
	p.wantText("[data-changes]", "hides 2 changed variables")
}

func TestStateViewOfExport(t *testing.T) {
	_, trace := nestedTrace(t)
	page := filepath.Join(filepath.Dir(trace), "trace.html")
	run(t, nil, program(t), "show", trace, "-o", page, "--watch", "clock % 7")
	p := blank(t)
	p.size(1366, 768, "light")
	p.visit("file://" + page)
	p.wantText(`[data-watch="clock % 7"]`, "5 → 6")
	p.click(`[data-action="unwatch"]`, "")
	p.usesStateView()
	p.watch("clock + 1", "mc show --watch")
	p.quiet(&host{URL: "file://" + page})
}

// TestEditModule edits a module while the explorer shows a trace of it.
func TestEditModule(t *testing.T) {
	module, trace := nestedTrace(t)
	p, h := openModule(t, trace)
	p.usesStateView()
	p.watch("clock' * 2 - clock", "500 → 501")
	made := filepath.Join(filepath.Dir(module), "made.json")
	p.watch(`LET J == INSTANCE Json IN J!JsonSerialize("`+filepath.ToSlash(made)+`", 1)`, "JsonSerialize")
	if _, err := os.Stat(made); err == nil {
		t.Error("an expression wrote a file")
	}

	write(t, module, strings.Replace(nested, `/\ clock < Steps`, `/\ clock < 40`, 1))
	p.stands(40)
	p.wantText(`[data-halt="41"]`, "clock < 40 is false, where clock = 40 (Nested.tla:10)")
	write(t, module, strings.Replace(nested, `/\ clock < Steps`, `/\ clock < Stepss`, 1))
	p.until("the error is shown", `() => document.querySelector("[data-error]")?.innerText.includes("Stepss is not defined")`)
	write(t, module, nested)
	p.stands(500)
	p.wantText("[data-reloaded]", "Every step of the trace is still enabled")
	p.quiet(h)
}
