package tla

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"mc/explorer"
	"mc/explorer/simulate"
	"mc/internal/test/testtier"
	"mc/internal/tla/compiler"
	"mc/model/transition"
)

// The clocks stand still unless a test replaces them, so compiled code is never slower than the evaluator.
func init() {
	defaultClocks = clocks{func() time.Duration { return 0 }, func() time.Time { return time.Time{} }}
}

// withRecoder returns a System whose searches use the result of change as their Recoder.
func withRecoder(sys *transition.System, change func(*recoder) transition.Recoder) *transition.System {
	return sys.Edit(func(sys *transition.System) {
		if newRecoder := sys.NewRecoder; newRecoder != nil {
			sys.NewRecoder = func(original *transition.System, r transition.Reduction) transition.Recoder {
				return change(newRecoder(original, r).(*recoder))
			}
		}
	})
}

// slowInTrials gives r a clock on which the evaluator takes no time.
func slowInTrials(r *recoder) *recoder {
	var now time.Time
	var evaluated int64
	r.clocks.wall = func() time.Time {
		if work := r.sampler.rival.work(); work == evaluated {
			now = now.Add(time.Millisecond)
		} else {
			evaluated = work
		}
		return now
	}
	return r
}

func withSlowTrials(sys *transition.System) *transition.System {
	return withRecoder(sys, func(r *recoder) transition.Recoder { return slowInTrials(r) })
}

func TestTimeDecidesWhereCountedWorkCannot(t *testing.T) {
	testtier.Long(t)
	search := func(sys *transition.System) (result, notes string) {
		r, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1})
		if err != nil || r.Properties[0].Path == nil {
			t.Fatal(r, err)
		}
		return fmt.Sprint(r.States, r.Actions, len(r.Properties[0].Path.Steps)), strings.Join(r.Encoding, " ")
	}
	histories := func(o Options) *transition.System { return loadHistories(t, costlyInvariant, o) }
	want, _ := search(histories(Options{NoCompile: true}))
	if got, notes := search(histories(Options{})); got != want || !strings.Contains(notes, "was compiled") {
		t.Errorf("fast code: got %s with the notes %q, want %s", got, notes, want)
	}
	if got, notes := search(withSlowTrials(histories(Options{}))); got != want || !strings.Contains(notes, slowerCode) {
		t.Errorf("slow code: got %s with the notes %q, want %s", got, notes, want)
	}
	if _, notes := search(withSlowTrials(loadCounters(t, Options{}).System())); !strings.Contains(notes, "was compiled") {
		t.Errorf("flat code that saves work was dropped: %s", notes)
	}
}

// paced is a Recoder of a simulation whose CPU clock advances by a fixed time for each step.
type paced struct {
	*recoder
	evaluated, compiled time.Duration // for each step
	now                 time.Duration
	switches            []string
}

func (p *paced) Recode(progress transition.Progress) *transition.Recoding {
	perStep, wasCompiled := p.evaluated, p.current != nil
	if wasCompiled {
		perStep = p.compiled
	}
	p.now += time.Duration(progress.Frontier) * perStep
	p.clocks.cpu = func() time.Duration { return p.now }
	next := p.recoder.Recode(progress)
	if isCompiled := p.current != nil; isCompiled && !wasCompiled {
		p.switches = append(p.switches, "compile")
	} else if wasCompiled && !isCompiled {
		p.switches = append(p.switches, "drop")
	}
	return next
}

func TestSimulationDropsCodeThatLosesTime(t *testing.T) {
	testtier.Long(t)
	walk := func(sys *transition.System) string {
		r, err := simulate.WalkSystem(t.Context(), sys, simulate.Options{Walks: 30_000, Depth: 20, Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprint(r.Rules, r.Steps)
	}
	want := walk(loadCounters(t, Options{NoCompile: true}).System())
	const step = 100 * time.Microsecond
	for name, c := range map[string]struct {
		compiled time.Duration
		want     []string
	}{
		"faster":               {step / 2, []string{"compile"}},
		"within the tolerance": {step + step/6, []string{"compile"}},
		"slower":               {5 * step, []string{"compile", "drop", "compile", "drop"}},
	} {
		p := &paced{evaluated: step, compiled: c.compiled}
		got := walk(withRecoder(loadCounters(t, Options{}).System(), func(r *recoder) transition.Recoder {
			p.recoder = r
			return p
		}))
		if diff := cmp.Diff(c.want, p.switches); diff != "" || got != want {
			t.Errorf("%s: got %s, want %s\n%s", name, got, want, diff)
		}
	}
}

func TestGainsPayForALaterLoss(t *testing.T) {
	var w stopwatch
	var now time.Duration
	lap := func(took time.Duration, compiled bool) {
		w.began, now = now, now+took
		w.endLap(now, w.steps+1000, compiled)
	}
	lap(9*time.Second, false)
	lap(time.Second, false)
	w.openAccount(1)
	for i, c := range []struct {
		took   time.Duration
		isLost bool
	}{{1400 * time.Millisecond, false}, {200 * time.Millisecond, false}, {2000 * time.Millisecond, false}, {1300 * time.Millisecond, true}} {
		if lap(c.took, true); w.hasLostTooMuch() != c.isLost {
			t.Errorf("after lap %d, the code has lost %v of %v", i+1, w.lost, w.allowance)
		}
	}
}

// rationed is a Recoder that gives later compilation a budget only from a number of states on.
type rationed struct {
	*recoder
	from  uint64
	first int64 // the cost of the first compilation
}

func (r *rationed) Recode(p transition.Progress) (next *transition.Recoding) {
	if r.current == nil {
		next, _ = r.CompileNow(p, 1, 300, compiler.Variation{})
		r.first = r.current.program.Cost()
		r.current.program.Allow(0)
	}
	if p.States >= r.from {
		r.current.program.Allow(1 << 40)
	}
	return next
}

func TestLaterCompilationWaitsForItsBudget(t *testing.T) {
	search := func(from uint64) (states string, spent int64) {
		spec := loadWithInvariant(t, `VARIABLES at, f
Init == at = 1 /\ f = [i \in 1..12 |-> 0]
Next == \/ at' \in 1..12 /\ f' = f
        \/ f' = [f EXCEPT ![at] = (@ + f[(at % 12) + 1] + 1) % 4] /\ at' = at
Sound == f[at] < 4`)
		r := &rationed{from: from}
		sys := withRecoder(spec.System(), func(original *recoder) transition.Recoder {
			r.recoder = original
			return r
		})
		result, err := explorer.CheckSystem(t.Context(), sys, explorer.Options{Workers: 1, MaxDepth: 7, Check: spec.Checks()})
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprint(result.States), r.current.program.Cost() - r.first
	}
	want, unlimited := search(0)
	if got, spent := search(math.MaxUint64); got != want || spent > unlimited/4 {
		t.Errorf("without a budget: got %s after %d units of work, want %s after far less than %d", got, spent, want, unlimited)
	}
	if got, spent := search(50); got != want || spent < unlimited/2 {
		t.Errorf("with a late budget: got %s after %d units of work, want %s after about %d", got, spent, want, unlimited)
	}
}
