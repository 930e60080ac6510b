package browser

import (
	"slices"
	"strings"
	"testing"
)

// TestSearch checks that common Kafka phrases find the relevant specs and omit others.
func TestSearch(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", nil)
	p.picture("home")
	if got := p.names(`[data-action="open"]`, "data-name"); len(got) > 160 || !slices.Contains(got, "kafka-7128-broken") || slices.Contains(got, "kafka-7128-fixed") {
		t.Errorf("the start page should list one spec for each bug or lesson, but lists %v", got)
	}
	for _, c := range []struct {
		query  string
		least  int
		want   []string
		absent string
	}{
		{"data loss", 100, []string{lossSpec, "last-replica-standing-broken", "kafka-14139-broken"}, "lesson-happy-path"},
		{"unclean leader election", 20, []string{"unclean-election-by-default-broken", "jepsen-2013-broken"}, "lesson-kip-101"},
		{"unclean.leader.election.enable", 20, []string{"unclean-election-by-default-broken"}, "lesson-kip-101"},
		{"ISR expansion", 10, []string{"isr-expansion-conditions", "kafka-7128-broken", "kafka-14139-broken"}, lossSpec},
		{"legacy", 2, []string{lossSpec}, "kafka-14139-broken"},
		{"epoch mode", 2, []string{"kip-101-fixed"}, "kafka-14139-broken"},
		{"KIP-966 data loss", 2, []string{"lesson-kip-966"}, lossSpec},
	} {
		p.fill("search", c.query)
		p.until("the results are shown", `(q) => document.querySelector("[data-query]").dataset.query === q`, c.query)
		got := p.names(`[data-action="open"]`, "data-name")
		t.Logf("%q: %d results", c.query, len(got))
		if len(got) < c.least || slices.Contains(got, c.absent) {
			t.Errorf("%q: got %v, want at least %d results without %s", c.query, got, c.least, c.absent)
		}
		for _, name := range c.want {
			if !slices.Contains(got, name) {
				t.Errorf("%q does not find %s", c.query, name)
			}
		}
		p.picture("search-" + strings.ReplaceAll(c.query, " ", "-"))
	}
	p.quiet(h)
}

// TestFirstView checks what each screen shows before any click or scrolling.
func TestFirstView(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "run", spec("lesson-kip-966"))
	buttons := p.visible(`[data-action="take"]`)
	if len(buttons) < 3 || len(slices.Compact(slices.Sorted(slices.Values(buttons)))) != len(buttons) {
		t.Errorf("the step buttons are not distinct: %q", buttons)
	}
	if got := p.visible(`[data-action="take"][data-name="Produce b1 1"]`); len(got) != 1 || !strings.Contains(got[0], "acks=1") {
		t.Errorf("got the button %q, want it to name acks=1", got)
	}
	p.picture("first-run")

	p.to(h, "run", spec(lossSpec))
	if got, want := p.visible("[data-claim] > summary"), 2; len(got) != want || len(p.names("[data-claim] .chip", "class")) > 0 {
		t.Errorf("got the properties %q, want %d without an impact", got, want)
	}

	p.to(h, "worlds", course(spec(lossSpec), lossSteps))
	bottoms := value[[]float64](p, `() => [...document.querySelectorAll("[data-log], [data-differences]")].map((e) => e.getBoundingClientRect().bottom)`)
	if len(bottoms) != 5 || slices.Max(bottoms) > 768 {
		t.Errorf("four logs and the difference table must fit in the window; they end at %v", bottoms)
	}
	p.picture("first-comparison")

	p.to(h, "cluster", nil)
	releases := strings.Join(p.names(`[data-field="release"] option`, "value"), " ")
	if want := "4.4 4.3.1 4.3 4.2.1 4.2 4.1.2 4.1.1 4.1 4.0.2 4.0.1 4.0-elr 4.0 3.9.2 3.9.1 3.9 3.8.1 3.8 3.7.2"; !strings.Contains(releases, want) {
		t.Errorf("got the releases %s, want them to include %s", releases, want)
	}
	p.quiet(h)
}

// TestSearchResults checks that results use the words of the step buttons and state each count once.
func TestSearchResults(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "run", spec(lossSpec))
	p.click(`[data-action="seek"]`, "Find data loss")
	p.until("a trace is found", `() => document.querySelector('[data-sought="found"]')`)
	p.wantText("[data-way-step]", "b2 truncates to its stale high watermark (0)")
	p.refuseText("[data-way-step]", "Learn b2")
	p.click(`[data-action="check"]`, "")
	p.until("the check is done", `() => document.querySelector("[data-checked]")`)
	if got := p.visible("[data-checked]")[0]; strings.Count(strings.ToLower(got), "distinct") != 1 {
		t.Errorf("got %q, want the number of distinct states once", got)
	}
	p.quiet(h)
}
