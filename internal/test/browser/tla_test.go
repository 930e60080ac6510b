package browser

import (
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
)

const module = "testdata/Truncation.tla"

// openModule starts mc explore with a file, and opens the screen that mc chooses.
func openModule(t *testing.T, file string) (*tab, *host) {
	t.Helper()
	h, p := explore(t, file), blank(t)
	p.size(1366, 768, "light")
	p.visit(h.URL)
	p.settled("run")
	return p, h
}

// TestModule explores a TLA+ module, and opens its saved counterexample.
func TestModule(t *testing.T) {
	const leader, violation = `[data-variable="leader"]`, "Prefix(log[leader], Len(committed)) = committed is false"
	p, h := openModule(t, module)
	p.refuseText("body", "Compare versions", "My cluster", "data loss", "Protocol options")
	if formats := p.names("[data-format]", "data-format"); !slices.Contains(formats, "json") || slices.Contains(formats, "script") {
		t.Errorf("got the export formats %v, want json but not script", formats)
	}
	p.wantText(leader, "b1")
	p.click("summary", "Disabled actions")
	p.until("the disabled actions are listed", `() => document.querySelector("[data-refused]")`)
	if got, want := p.names("[data-refused]", "data-refused"), []string{"Commit", "Truncate(b2)"}; !slices.Equal(got, want) {
		t.Errorf("got the disabled actions %v, want %v", got, want)
	}
	p.wantText(`[data-refused="Commit"]`, "Len(log[r]) > hw[leader] is false for r = b1, where Len(log[r]) = 0, hw[leader] = 0")
	p.take("Produce")
	p.wantText("[data-changes]", "log[b1]: <<>> → <<0>>")
	p.click(`[data-action="undo"]`, "")
	p.stands(0)

	p.change(`[data-field="start"]`, "2")
	p.settled("run")
	p.wantText(leader, "b2")
	p.click(`[data-action="seek"]`, "Find a violation")
	p.until("a trace is found", `() => document.querySelector('[data-sought="found"]')`)
	p.click(`[data-action="take-all"]`, "")
	p.stands(6)
	p.wantText("[data-alert]", violation)

	// A full check finds its counterexample from the first initial state.
	p.click(`[data-action="check"]`, "")
	p.until("the check is done", `() => document.querySelector("[data-checked]")`)
	p.click(`[data-action="show-result"]`, "")
	p.stands(6)
	p.wantText(leader, "b1 → b2")
	p.wantText("[data-alert]", violation)
	p.picture("tla-violation")

	p.change(`[data-constant="UseLeaderEpoch"]`, "TRUE")
	p.stands(6)
	if got := p.visible("[data-alert], [data-error]"); len(got) > 0 {
		t.Errorf("with the fix, the same steps show %q", got)
	}
	p.quiet(h)

	trace := filepath.Join(t.TempDir(), "trace.json")
	if out, _ := exec.Command(program(t), "check", module, "-o", trace).CombinedOutput(); len(out) == 0 {
		t.Fatal("mc check printed nothing")
	}
	p, h = openModule(t, trace)
	p.stands(6)
	p.wantText("[data-alert]", violation)
	p.quiet(h)
}

// TestModuleDiagram checks that a module with a TraceDiagram shows its logs above its variables.
func TestModuleDiagram(t *testing.T) {
	trace := filepath.Join(t.TempDir(), "trace.json")
	if out, err := exec.Command(program(t), "check", "tla-kip-101-data-loss", "-o", trace).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	p, h := openModule(t, trace)
	p.wantText(`[data-diagram] [data-lane="b1"] [data-cell="0"]`, "r1")
	p.wantText(`[data-diagram] [data-lane="b2"] [data-gone="0"]`, "r1")
	p.wantText(`[data-variable="hw"]`, "b1")
	p.picture("tla-diagram")
	p.quiet(h)
}

// TestModuleCycle opens a liveness counterexample, whose cycle consists of steps 7 to 10.
func TestModuleCycle(t *testing.T) {
	trace := filepath.Join(t.TempDir(), "trace.json")
	module, err := filepath.Abs("../../cli/testdata/authors/cycle/Outbox.tla")
	if err != nil {
		t.Fatal(err)
	}
	if out, _ := exec.Command(program(t), "check", module, "-o", trace).CombinedOutput(); len(out) == 0 {
		t.Fatal("mc check printed nothing")
	}
	p, _ := openModule(t, trace)
	p.stands(10)
	p.wantText(`[data-cycle="7"]`, "steps 7 to 10 repeat forever")
	p.wantText("body", "7 Ack #2 cycle starts")
	p.wantText("body", "10 Consume cycle ends")
	p.refuseText("body", "none violated in this state")
}
