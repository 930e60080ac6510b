package browser

// This file takes random actions. After each, the address must open the same state, and no solution may be lost.

import (
	"flag"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

var (
	walkSeed    = flag.Uint64("seed", 1, "the seed of TestRandomActions and TestChoicesAgreeWithReplay")
	walkActions = flag.Int("actions", 4, "the number of random actions from each address of TestRandomActions")
)

// walkStarts are the addresses at which the random actions begin.
var walkStarts = []string{
	"lesson?lesson=kip-101&page=9&blank=3&blank=2&blank=3&blank=2",
	"lesson?" + lastReplicaLink(lastReplicaSteps...).Encode(),
	"run?spec=" + lossSpec + "&do=Kill+b1&do=Restart+b1",
	"start?tab=kip-101&step=2",
	"lesson?lesson=kip-101&page=3",
	"worlds?" + course(spec(lossSpec), lossSteps).Encode(),
}

// walkControls are the kinds of control that the test clicks.
var walkControls = []string{"take", "undo", "redo", "restart", "seek", "take-one", "take-all", "to-search", "worlds", "run", "jump",
	"play", "step", "step-back", "node", "choose", "go-on", "leave-run", "challenge", "hint", "go-back",
	"grade", "reset-answer", "show-solution", "next", "previous"}

const usableControls = `(kind) => [...document.querySelectorAll('[data-action="' + kind + '"]:enabled')]
	.filter((e) => e.checkVisibility() && !e.closest("[inert]") && !e.dataset.claimName)`

// A snapshot is what a page shows at one moment.
type snapshot struct {
	Address, State string
	Search         string // the outcome of a search, and the number of steps that remain
	Solved         string // the lesson whose first exercise the page calls solved
}

// snapshot waits until the page is idle. The page may be playing, so one call reads everything.
func (p *tab) snapshot() snapshot {
	p.t.Helper()
	return value[snapshot](p, `async () => {
		const pending = "[data-busy], [data-coach=pending], [data-progress]";
		while (document.querySelector(pending) || !document.querySelector("h1")) await new Promise((done) => setTimeout(done, 10));
		const all = (s) => [...document.querySelectorAll(s)];
		const parts = '#heading-lesson, [data-lane], [data-alert], [data-action="take"], [data-error], [data-blank], [data-field="step"]';
		const text = (e) => (e.matches("input") ? e.value : e.textContent);
		const sought = document.querySelector(".search:not([hidden]) [data-sought]");
		const isSolved = all("[data-solved]").length > 0 && all("#heading-lesson")[0].textContent.startsWith("Exercise 1");
		return {
			Address: location.href,
			State: all(parts).filter((e) => e.checkVisibility()).map(text).join("\n"),
			Search: sought ? sought.dataset.sought + " " + all("[data-way-step]:not(.taken)").length : "",
			Solved: isSolved ? new URLSearchParams(location.hash.split("?")[1]).get("lesson") : "",
		};
	}`)
}

// sibling opens an empty tab that shares the persistent storage of p.
func (p *tab) sibling() *tab {
	other := &tab{t: p.t}
	ctx, cancel := chromedp.NewContext(p.ctx, chromedp.WithListener(other.hear))
	p.t.Cleanup(cancel)
	other.ctx = ctx
	p.do(chromedp.Do(ctx))
	other.size(1366, 768, "light")
	return other
}

// load opens an address in a new document.
func (p *tab) load(address string) {
	p.visit("about:blank")
	p.visit(address)
}

// A walker takes the random actions.
type walker struct {
	*tab
	host   *host
	random *rand.Rand

	stranger *tab            // loads each address in another profile
	witness  *tab            // shows the summaries in the same profile
	solved   map[string]bool // by lesson
	log      []string
}

// act takes one random action. Each kind of action on screen is equally likely.
func (w *walker) act() {
	kinds := value[[]string](w.tab, `(kinds) => kinds.filter((kind) => (`+usableControls+`)(kind).length > 0)`, walkControls)
	kinds = append(kinds, "reload", "new tab", "plain link")
	if value[bool](w.tab, "() => navigation.canGoBack") {
		kinds = append(kinds, "Back")
	}
	kind := kinds[w.random.IntN(len(kinds))]
	if slices.Contains(kinds, "choose") { // Otherwise few menus would lead to a step.
		kind = "choose"
	} else if slices.Contains(kinds, "seek") && len(w.log) == 1 { // The later actions then move away from a result.
		kind = "seek"
	}
	w.log = append(w.log, kind)
	switch address := value[string](w.tab, "() => location.href"); kind {
	case "reload":
		w.reload()
	case "new tab":
		w.visit("about:blank")
		w.quiet(w.host)
		w.tab = w.sibling()
		w.visit(address)
	case "plain link":
		value[string](w.tab, `() => location.hash = location.hash.replace(/&(do|blank|step|fork|at)=[^&]*/g, "")`)
	case "Back":
		value[bool](w.tab, `() => new Promise((done) => (addEventListener("popstate", () => done(true), { once: true }), history.back()))`)
	default:
		value[bool](w.tab, `(kind, n) => {
			const controls = (`+usableControls+`)(kind);
			return controls[n % controls.length]?.click() ?? true;
		}`, kind, w.random.IntN(1000))
	}
}

func (w *walker) verify() {
	w.t.Helper()
	shown := w.snapshot()
	w.stranger.load(shown.Address)
	if fresh := w.stranger.snapshot(); fresh.State != shown.State || shown.State == "" {
		w.t.Fatalf("after %q, the page shows\n%s\nbut %s opens\n%s", w.log, shown.State, shown.Address, fresh.State)
	}
	if shown.Search != "" {
		w.stranger.click(`[data-action="seek"]:not([data-claim-name])`, "")
		if fresh := w.stranger.snapshot(); fresh.Search != shown.Search {
			w.t.Fatalf("after %q, the search panel says %q, but a search from %s gives %q", w.log, shown.Search, shown.Address, fresh.Search)
		}
	}
	if shown.Solved != "" {
		w.solved[shown.Solved] = true
	}
	for _, lesson := range slices.Sorted(maps.Keys(w.solved)) {
		for _, page := range []string{"0", "999"} { // The last page is the summary.
			value[string](w.witness, "(hash) => location.hash = hash", "#lesson?lesson="+lesson+"&page="+page)
			w.witness.settled("lesson")
		}
		summary := w.witness.visible("[data-page] p")
		isSolved := func(line string) bool {
			return strings.HasPrefix(line, "Exercise 1") && strings.HasSuffix(line, ": solved")
		}
		if !slices.ContainsFunc(summary, isSolved) {
			w.t.Fatalf("after %q, the summary of %s says %q", w.log, lesson, summary)
		}
	}
}

func TestRandomActions(t *testing.T) {
	each(t, func(t *testing.T, h *host) {
		w := &walker{tab: blank(t), host: h, random: rand.New(rand.NewPCG(*walkSeed, 0)), stranger: blank(t), solved: map[string]bool{}}
		w.size(1366, 768, "light")
		w.stranger.size(1366, 768, "light")
		w.witness = w.sibling()
		w.witness.visit(h.URL + "#lesson?lesson=words")
		for i, start := range walkStarts {
			w.load(h.URL + "#" + start)
			w.log = []string{start}
			if w.snapshot(); i == 0 {
				value[bool](w.tab, `() => document.querySelector('[data-action="grade"]').click() ?? true`)
			}
			w.snapshot()
			value[bool](w.tab, `() => document.querySelector('[data-action="adopt-answer"]')?.click() ?? true`)
			w.verify()
			for range *walkActions {
				w.act()
				w.verify()
			}
			t.Logf("seed %d: %q", *walkSeed, w.log)
		}
		if len(w.solved) < 2 {
			t.Errorf("only %v were solved", w.solved)
		}
		w.quiet(h)
	})
}
